// Plugs in the parts of the ring that only a simulated run has, once something has happened in it.

import { staging } from "../stage/staging";
import { ArgumentDrawer } from "./argument";
import { drawViewpoint } from "./viewpoint";

staging.argument = () => new ArgumentDrawer();
staging.viewpoint = drawViewpoint;
