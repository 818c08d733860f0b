// The page on which a teacher grades the files from Build your own Raft.

import "../page/shared";

import { Grading } from "../build/class/grading";
import { openBuild } from "../build/page";

await openBuild(Grading);
