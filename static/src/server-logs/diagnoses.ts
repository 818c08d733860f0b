// How sure each cause is, and which lesson shows the same thing happening.

import type { Cause, Certainty, Example } from "./account";

const examples = {
  election: "election",
  crash: "one-leader",
  unheard: "three-roles",
  deposed: "former-leader",
  disk: "hanging-disk",
  quorum: "rough-networks",
  disruption: "flapping-server",
  transfer: "slow-leader",
  removal: "members-change",
  noMajority: "election",
  behind: "who-may-lead",
} as const;

const diagnoses: Readonly<Record<Cause, readonly [Certainty, (keyof typeof examples)?]>> = {
  startup: ["logged", "election"],
  alreadyLeader: ["logged"],
  rebuilt: ["inferred"],
  transfer: ["logged", "transfer"],
  likelyTransfer: ["inferred", "transfer"],
  shutdownTransfer: ["logged", "transfer"],
  shutdown: ["logged", "crash"],
  crash: ["logged", "crash"],
  restart: ["inferred", "crash"],
  raftRestart: ["logged", "crash"],
  removed: ["logged", "removal"],
  diskError: ["logged", "crash"],
  slowDisk: ["inferred", "disk"],
  stalled: ["inferred", "unheard"],
  quorumLost: ["logged", "quorum"],
  higherTerm: ["logged", "disruption"],
  unaware: ["inferred", "deposed"],
  lateLeader: ["inferred", "unheard"],
  down: ["inferred", "crash"],
  disconnected: ["open", "crash"],
  unreachable: ["open", "unheard"],
  silent: ["open", "crash"],
  timeout: ["open", "unheard"],
  peerCampaign: ["open", "unheard"],
  noLeader: ["open", "election"],
  noAnswer: ["open", "noMajority"],
  noMajority: ["inferred", "noMajority"],
  votesRefused: ["inferred", "behind"],
  campaign: ["open", "election"],
  unknown: ["open"],
};

export const certaintyOf = (cause: Cause): Certainty => diagnoses[cause][0];

export function exampleOf(cause: Cause): Example | null {
  const [, code] = diagnoses[cause];
  return code === undefined ? null : { code, fields: {}, path: `/lessons/${examples[code]}` };
}

export const causes = Object.keys(diagnoses) as readonly Cause[];
