// Build your own Raft.

import "../page/shared";

import { openBuild } from "../build/page";
import { Workshop } from "../build/workshop";

await openBuild(Workshop);
