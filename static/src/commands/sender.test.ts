import assert from "node:assert/strict";
import test from "node:test";

import { state } from "../run/fixtures";
import type { ClassCommand } from "../wire/class";
import type { Command } from "../wire/protocol";
import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import { Sender } from "./sender";

const play: Command = { do: "play" };

function opened({ connected = true, control = true, manual = false } = {}): { readonly sender: Sender; readonly sent: (Command | ClassCommand)[] } {
  const sent: (Command | ClassCommand)[] = [];
  const line = {
    send: (command: Command | ClassCommand) => (connected ? sent.push(command) : undefined),
    state: () => state({ manual }),
    standing: () => ({ connected, control, travels: true }),
  };
  return { sender: new Sender(line, translator(en, "en")), sent };
}

function said({ notice }: Sender): string | undefined {
  return notice?.text;
}

test("what is possible is sent", () => {
  const { sender, sent } = opened();
  assert.equal(sender.send(play), 1);
  assert.deepEqual(sent, [play]);
  assert.equal(sender.notice, undefined);
});

test("what is not possible is not sent, and the page says why", () => {
  const { sender, sent } = opened({ control: false });
  assert.equal(sender.can(play), false);
  assert.equal(said(sender), undefined, "asking says nothing");
  assert.equal(sender.send(play), undefined);
  sender.sequence([play, { do: "pause" }]);
  assert.deepEqual(sent, []);
  assert.equal(said(sender), en["ui.why.readOnly"]);
});

test("what was not possible can be asked about; whether any such is, can't", () => {
  const { sender } = opened();
  const thaw: Command = { do: "thaw", server: "S1" };
  sender.send(thaw);
  assert.deepEqual(sender.notice, { text: "S1 is not frozen.", refused: thaw });
  sender.may(thaw);
  assert.deepEqual(sender.notice, { text: "S1 is not frozen." });
});

test("of several commands only the first is asked about", () => {
  const { sender, sent } = opened();
  const thaw: Command = { do: "thaw", server: "S1" };
  assert.equal(sender.can(thaw), false);
  sender.sequence([{ do: "freeze", server: "S1" }, thaw]);
  assert.deepEqual(sent, [{ do: "freeze", server: "S1" }, thaw]);
});

test("a notice stands until something sent after it takes effect", () => {
  const { sender } = opened();
  const before = sender.send(play) ?? 0;
  sender.notify({ text: "see" });
  sender.answered(before);
  assert.deepEqual(sender.notice, { text: "see" });
  sender.answered(sender.send(play) ?? 0);
  assert.equal(sender.notice, undefined);
  sender.answered(99);
});

test("a refusal is told by its cause, and with the server's own words where the page has none", () => {
  const { sender } = opened();
  const id = sender.send({ do: "crash", server: "S1" }) ?? 0;
  sender.refused({ kind: "refused", id, code: "impossible", cause: "crashedAlready", server: "S1", reason: "S1 is down" });
  assert.deepEqual(sender.notice, { text: "S1 has already crashed.", refused: { do: "crash", server: "S1" } });
  sender.refused({ kind: "refused", code: "badCommand", reason: '"x" must be a number' });
  assert.deepEqual(sender.notice, { text: en["ui.refused.badCommand"], detail: '"x" must be a number' });
  sender.dismiss();
  assert.equal(sender.notice, undefined);
});

test("the speed asked for last counts until it is answered, or the line is cut", () => {
  const { sender } = opened();
  assert.equal(sender.speedAsked, undefined);
  sender.put({ do: "speed", x: 0.1 });
  const second = sender.put({ do: "speed", x: 0.2 }) ?? 0;
  assert.equal(sender.speedAsked, 0.2);
  sender.answered(second);
  assert.equal(sender.speedAsked, 0.1);
  sender.cut();
  assert.equal(sender.speedAsked, undefined);
});

test("whoever waits for an answer of a lost connection is told", () => {
  const { sender } = opened();
  sender.cut();
  assert.equal(said(sender), undefined);
  sender.send(play);
  sender.cut();
  assert.equal(said(sender), en["ui.why.notConnected"]);
});

test("an answer that does not reach the class is said to be lost", () => {
  const answer: ClassCommand = { do: "answer", question: 1, option: 0 };
  const cut = opened({ connected: false });
  cut.sender.tell(answer);
  assert.equal(said(cut.sender), en["ui.why.notConnected"]);

  const { sender, sent } = opened({ control: false });
  sender.tell(answer);
  assert.deepEqual(sent, [answer], "who only follows may answer");
  sender.cut();
  assert.equal(said(sender), en["ui.why.notConnected"]);
  sender.tell(answer);
  sender.answered(2);
  assert.equal(said(sender), undefined);
});

test("reconnecting clears the notice, and repeats only the latest unconfirmed answer", () => {
  const { sender, sent } = opened();
  sender.tell({ do: "name", name: "Ann" });
  sender.answered(1);
  sender.tell({ do: "answer", question: 1, option: 0 });
  sender.tell({ do: "answer", question: 1, option: 2 });
  sender.tell({ do: "ask", prepared: 1 });
  sender.cut();
  sender.reconnected();
  assert.deepEqual(sent.slice(4), [{ do: "answer", question: 1, option: 2 }]);
  assert.equal(said(sender), undefined);
});

test("a refused jump is explained in the page's language only", () => {
  const { sender } = opened();
  const id = sender.send({ do: "jump", to: "election" }) ?? 0;
  sender.refused({ kind: "refused", id, code: "impossible", reason: "there is none" });
  assert.match(said(sender) ?? "", /election/);
  assert.equal(sender.notice?.detail, undefined);
});

test("the notice about a replay ends with it, and doesn't suggest starting again", () => {
  const { sender } = opened();
  sender.stoppedBy("resuming");
  assert.deepEqual(sender.notice, { text: en["ui.refused.resuming"], isLimit: false });
  sender.stoppedBy(undefined);
  assert.equal(said(sender), undefined);
  sender.stoppedBy("memory");
  assert.deepEqual(sender.notice, { text: en["ui.refused.memory"], isLimit: true });
  sender.dismiss();
  sender.stoppedBy("memory");
  assert.equal(said(sender), undefined);
});

test("a step that has nothing to do in manual mode asks for a choice", () => {
  const { sender } = opened({ manual: true });
  const id = sender.send({ do: "step" }) ?? 0;
  sender.refused({ kind: "refused", id, code: "impossible", reason: "no messages are in flight" });
  assert.equal(said(sender), en["ui.why.choose"]);
  assert.equal(sender.notice?.detail, undefined);
});
