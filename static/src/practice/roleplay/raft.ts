// A Raft message, and the state of the server that it reaches.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";

import type { Cell, Row } from "../../views/picture/log";
import type { Own, Stage } from "./parts";
import { entry, fact, facts, isDecisive, logs, option, tally } from "./parts";
import type { Message } from "./scene";
import { toggled } from "./scene";

export function raftMessage(stage: Stage, message: Message): TemplateResult {
  const { words, scene } = stage;
  const { t } = words;
  const { term = 0, index = 0, logTerm = 0, entries = [], commit = 0, hint = 0, ok = false } = message;
  const fields = (...more: readonly unknown[]): TemplateResult =>
    html`<p class="be-facts">${fact("term", term, stage)}${more}</p>`;
  const drawn = showsLog(stage);
  switch (message.type) {
    case "RequestVote": {
      if (!drawn && scene.ask !== "save") return fields();
      // The request describes only the candidate's last entry, so the others are unknown.
      const cell = (at: number): Cell | undefined => {
        if (at === index) return entry(at, logTerm, { marked: isDecisive(stage, "last") }, words);
        return at < index ? { term: 0, type: "gap", text: "?", label: "?" } : undefined;
      };
      return html`${fields(fact("lastLogIndex", index, stage), fact("lastLogTerm", logTerm, stage))}
        ${drawn ? html`<div aria-hidden="true">${logs(stage, [{ server: t("ui.practice.be.theirLog", message), cell }])}</div>` : nothing}`;
    }
    case "RequestVoteReply":
      return fields(fact("voteGranted", String(ok), stage));
    case "AppendEntries": {
      if (scene.ask === "role") return fields(fact("entries", `[${entries.join(" ")}]`, stage));
      // The entry before the new ones must already be in the log. The message doesn't contain it.
      const text = `${t("ui.log.shortTerm", { term: logTerm })}?`;
      const previous = {
        term: 0,
        type: "gap",
        text,
        label: `prevLogTerm ${logTerm}`,
        marked: isDecisive(stage, "previous"),
      };
      const cell = (at: number): Cell | undefined => {
        const sent = entries[at - index - 1];
        if (sent !== undefined) return entry(at, sent, {}, words);
        return at === index && at > 0 ? previous : undefined;
      };
      const leaderCommit = scene.ask === "append" ? nothing : fact("leaderCommit", commit, stage);
      const label = entries.length === 0 ? t("ui.practice.be.noEntries") : "entries";
      return html`${fields(fact("prevLogIndex", index, stage), fact("prevLogTerm", logTerm, stage), leaderCommit)}
        ${drawn ? logs(stage, [{ server: label, cell }]) : nothing}`;
    }
    default: {
      const says = t(ok ? "ui.practice.be.matches" : "ui.practice.be.rejects", { index, hint });
      return html`${fields(fact("success", String(ok), stage))}${drawn ? html`<p class="be-says">${says}</p>` : nothing}`;
    }
  }
}

/** Logs are left out where they can't matter, because the first lessons haven't introduced them. */
function showsLog({ scene: { ask, state, message } }: Stage): boolean {
  if (ask === "save" || ask === "restart") return false;
  if (ask !== "vote" && ask !== "role") return true;
  return message?.type === "RequestVote" && (state.log !== undefined || message.index !== undefined);
}

export function raftState(stage: Stage): Own {
  const { scene, detail, words } = stage;
  const { t } = words;
  const { state, message } = scene;
  const term = facts(stage, "currentTerm");
  switch (scene.ask) {
    case "append":
      return { beside: term, below: deletableLog(stage) };
    case "learn":
    case "commit":
      return { beside: [term, facts(stage, "commitIndex")], below: committableLog(stage) };
    case "progress":
      return progress(stage);
    default: {
      const below = showsLog(stage) ? logs(stage, [log(stage, state.log, state.commitIndex)]) : undefined;
      if (scene.ask === "vote") return { beside: [term, facts(stage, "votedFor")], below };
      const after = detail?.after;
      if (state.role !== "candidate" || after?.role === "follower") return { beside: term, below };
      const votes =
        after?.role === "leader" ? [...(state.votes ?? []), message?.from] : (after?.votes ?? state.votes ?? []);
      return {
        beside: [term, tally(stage, t("ui.practice.be.votes"), votes.length)],
        notes: (server) => (votes.includes(server) ? `✓ ${t("ui.practice.be.voted")}` : undefined),
        below,
      };
    }
  }
}

function lookOf(stage: Stage, index: number, committed: number): Partial<Cell> {
  const { state, message } = stage.scene;
  const marked =
    (isDecisive(stage, "last") && index === state.log?.length) ||
    (isDecisive(stage, "previous") && index === message?.index);
  return { committed: index <= committed, marked };
}

function row(server: string, terms: readonly number[], cell: (index: number, term: number) => Cell): Row {
  return {
    server,
    cell: (index) => {
      const term = terms[index - 1];
      return term === undefined ? undefined : cell(index, term);
    },
  };
}

function log(stage: Stage, terms: readonly number[] = [], committed = 0): Row {
  const { words } = stage;
  return row(words.t("ui.practice.be.log"), terms, (index, term) =>
    entry(index, term, lookOf(stage, index, committed), words),
  );
}

function deletableLog(stage: Stage): TemplateResult {
  const { scene, draft, detail, editable, words } = stage;
  const { t } = words;
  const { log: terms = [], commitIndex = 0 } = scene.state;
  const deleted = (stage.isWrong ? draft : (detail?.answer ?? draft)).delete ?? [];
  const own = row(t("ui.practice.be.log"), terms, (index, term) => {
    const look = deleted.includes(index) ? { struck: true } : lookOf(stage, index, commitIndex);
    const press = (): void => stage.change({ delete: toggled(draft.delete, index) });
    return entry(index, term, look, words, editable ? press : undefined);
  });
  const after = detail?.after.log ?? terms;
  const result = row(t(stage.isWrong ? "ui.practice.be.shouldBe" : "ui.practice.be.afterward"), after, (index, term) =>
    entry(index, term, { committed: index <= (detail?.after.commitIndex ?? 0) }, words),
  );
  return logs(stage, [{ ...own, look: editable ? "tapped" : "" }, ...(after.join() === terms.join() ? [] : [result])]);
}

/** A row of radio buttons under the log. */
function pointer(stage: Stage, field: "commit" | "match" | "next", first: number, last: number): TemplateResult {
  const name = `${field}Index`;
  const cell = (index: number): TemplateResult =>
    html`<span class="be-cell">${index < first || index > last ? nothing : option(stage, field, index, String(index))}</span>`;
  return html`<div class="be-row" role="radiogroup" aria-label=${name}>
    <span class="be-label" aria-hidden="true">${name}</span>${stage.columns.map(cell)}
  </div>`;
}

function committableLog(stage: Stage): TemplateResult {
  const { scene, draft, detail, words } = stage;
  const terms = (scene.handled ?? scene.state).log ?? [];
  const before = scene.state.commitIndex ?? 0;
  const committed = detail === undefined ? (draft.commit ?? before) : detail.answer.commit;
  // The leader knows that a follower has its entries up to matchIndex, but not what the follower knows about them.
  const copies = ((detail?.after ?? scene.state).peers ?? []).map(({ server, match }) => ({
    ...row(words.t("ui.practice.be.copies", { server, match }), terms.slice(0, match), (index, term) =>
      entry(index, term, {}, words),
    ),
    look: "copies",
  }));
  return html`${logs(stage, [log(stage, terms, committed), ...copies])}${pointer(stage, "commit", before, terms.length)}`;
}

function progress(stage: Stage): Own {
  const { scene, detail } = stage;
  const { log: terms = [], commitIndex, peers } = scene.state;
  const { server = "", match = 0, next = 0 } = peers?.find((peer) => peer.server === scene.message?.from) ?? {};
  return {
    beside: [
      fact(`matchIndex[${server}]`, match, stage, detail === undefined ? match : (detail.answer.match ?? 0)),
      fact(`nextIndex[${server}]`, next, stage, detail?.answer.next),
    ],
    below: html`${logs(stage, [log(stage, terms, commitIndex)])}
      ${pointer(stage, "match", 0, terms.length)}${pointer(stage, "next", 1, terms.length + 1)}`,
  };
}
