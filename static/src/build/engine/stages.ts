// The stages, and what each one checks. A stage also repeats the checks of those before it.
// The lab's scenarios about harmless deviations are left out: resetting the timer on any higher term, as etcd does, and
// not saving a term in which the server has promised nothing.

export const stages = [
  { name: "timeout", handler: "onElectionTimeout", section: "§5.2", lesson: "election", scenarios: "campaign" },
  {
    name: "vote",
    handler: "onRequestVote",
    section: "§5.1, §5.2",
    lesson: "one-vote",
    scenarios: `grant-vote one-vote own-vote new-term-new-vote candidate-yields vote-resets-timer old-candidate`,
  },
  {
    name: "win",
    handler: "onRequestVoteReply",
    section: "§5.2",
    lesson: "a-majority",
    scenarios: `win-election win-of-five need-majority refusals-dont-count votes-start-over old-vote leader-keeps-vote
      vote-after-stepping-down leader-yields-to-candidate candidate-reads-reply old-refusal`,
  },
  {
    name: "heartbeat",
    handler: "onHeartbeatTimeout",
    section: "§5.2",
    lesson: "three-roles",
    scenarios: `heartbeat stable-leader candidate-concedes keep-vote loser-keeps-vote leader-yields-to-leader
      reject-old-leader leader-reads-reply reject-old-candidate old-leader-no-reset replace-leader
      deposed-leader-campaigns`,
  },
  {
    name: "replicate",
    handler: "onClientRequest",
    section: "§5.3",
    lesson: "replication",
    scenarios: "copy follower-refuses catch-up",
  },
  {
    name: "repair",
    handler: "onAppendEntries",
    section: "§5.3",
    lesson: "same-logs",
    scenarios: `previous-term back-up replace-conflict new-leader-continues truncate-tail long-conflict late-request
      late-heartbeat old-leaders-entries mismatch-resets-timer late-rejection deposed-leader-stops`,
  },
  {
    name: "commit",
    handler: "onAppendEntriesReply",
    section: "§5.3, §5.4",
    lesson: "committing-old-entries",
    scenarios: `commit followers-apply commit-with-majority no-commit-without-majority shorter-log older-log newer-log
      refused-candidates-term figure-8 commit-own-term commit-earlier-terms lower-leader-commit no-commit-on-mismatch
      reset-progress count-what-was-sent count-what-was-checked duplicate-acknowledgment old-acknowledgment
      old-heartbeat-reply`,
  },
  {
    name: "restart",
    handler: "onStart",
    section: "§5.2, §5.3",
    lesson: "crash-and-memory",
    scenarios: `save-vote saves-state restart-as-follower save-candidacy save-followers-log
      save-leaders-log save-truncation restart-all`,
  },
] as const;

export type StageName = (typeof stages)[number]["name"];

/** Stages are numbered from 1. */
export function hasReached(stage: number, name: StageName): boolean {
  return stages.findIndex((one) => one.name === name) < stage;
}

/** The stage's two basic scenarios come first. The rest go from easy to hard, so that a bug fails the rule it's about. */
export function scenariosOf(stage: number): readonly string[] {
  const lists = stages.slice(0, stage).map(({ scenarios }) => scenarios.split(/\s+/));
  return [...new Set([...(lists[stage - 1] ?? []).slice(0, 2), ...lists.flat()])];
}
