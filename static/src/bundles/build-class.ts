// The page on which a teacher grades the files from Build your own Raft.

import { Grading } from "../build/class/grading";
import { open as openBuild } from "./build";

export function open(begin: Parameters<typeof openBuild>[0]): void {
  openBuild(begin, Grading);
}
