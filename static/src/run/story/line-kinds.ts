// The kinds of line that a story can have. Each has a text in the catalogs, and a check in words/story.test.ts.

/** "event" is told in the event's own sentence. */
export type Deed =
  | "event"
  | "crash"
  | "crashLeader"
  | "restart"
  | "freeze"
  | "thaw"
  | "timeout"
  | "split"
  | "splitLeader"
  | "heal"
  | "loss"
  | "linkLoss"
  | "drop"
  | "dropEntry"
  | "write"
  | "writeOld"
  | "read"
  | "add"
  | "remove"
  | "reconfigure";

export type LeadershipLine =
  | "campaign"
  | "futile"
  | "denied"
  | "splitVote"
  | "won"
  | "wonJoint"
  | "wonAgain"
  | "steppedDown"
  | "noQuorum"
  | "left"
  | "violation";

export type RequestLine =
  | "appended"
  | "stranded"
  | "retry"
  | "redirected"
  | "committed"
  | "committedJoint"
  | "committedShort"
  | "inherited"
  | "retried"
  | "overwritten"
  | "overwrittenFew"
  | "overwrittenCopy"
  | "overwrittenCommitted"
  | "repaired"
  | "duplicate"
  | "appliedTwice"
  | "gaveUp"
  | "expired"
  | "mismatch"
  | "value"
  | "noValue"
  | "stale";

export type ReplicaLine = "gap" | "overtaken" | "snapshot" | "caughtUp" | "members";
