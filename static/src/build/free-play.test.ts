import assert from "node:assert/strict";
import test from "node:test";
import { ours } from "../testkit/build-fixtures";
import { isShort } from "../testkit/short";
import type { Command } from "../wire/protocol";
import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import { Program } from "./engine/program";
import { replay } from "./engine/replay";
import { Service } from "./engine/service";
import { clientCommands, Player } from "./player";
import { requestTitles, titleAt } from "./request-titles";

const words = translator(en, "en");
const { write, read } = clientCommands;
const play: Command = { do: "play" };
const splitInto = (...groups: string[]): Command => ({ do: "partition", groups: groups.map((one) => one.split(" ")) });
const [split, shatter] = [splitInto("S4 S5", "S1 S2 S3"), splitInto("S4 S5", "S1 S2", "S3")];

function lastTitle(stage: number, ...commands: readonly Command[]): string | undefined {
  const actions = [play, ...commands].map((command, i) => ({ at: i * 900_000, command }));
  const run = replay(new Program(ours(stage)), { stage, size: 5, seed: 2, moves: [], calms: false }, actions);
  return titleAt(requestTitles(run, actions, words), run.end);
}

test("the title says what became of the learner's request, until they do something else", { skip: isShort }, () => {
  assert.equal(lastTitle(9, write, play), "Ann wrote x = 1 and was told OK");
  assert.equal(lastTitle(9, write, split, write), "Ann wrote x = 2 and was told OK");
  assert.equal(lastTitle(10, read), "Bo read x = null");
  assert.equal(lastTitle(10, write, read), "Bo read x = 1");
  assert.equal(lastTitle(10, shatter, read), "Bo's read of x has no answer yet");
  assert.equal(lastTitle(9, shatter, write), "Ann's write of x = 1 has no answer yet");
  assert.equal(lastTitle(9, shatter, write, { do: "healAll" }, play), "Ann wrote x = 1 and was told OK");
  assert.equal(lastTitle(9, shatter, write, write, write, write), "All three clients are still waiting");
  assert.equal(lastTitle(9, write, split), undefined);
  assert.equal(lastTitle(8, write), "S4 committed and applied “a”");
  assert.equal(lastTitle(8, shatter, write), "S4 got the command “a” from a client");
});

test("clicks that come before a replay returns all count, in their order", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval", "setTimeout"] });
  const original = globalThis.matchMedia;
  Object.assign(globalThis, { matchMedia: () => ({ matches: true }) });
  t.after(() => Object.assign(globalThis, { matchMedia: original }));
  const replies: (() => void)[] = [];
  const player = new Player(
    (request) => new Promise((resolve) => replies.push(() => resolve(new Service().answer(request)))),
    words,
    () => {},
  );
  const settled = async (): Promise<string | undefined> => {
    await new Promise(setImmediate);
    for (const reply of replies.splice(0)) reply();
    await new Promise(setImmediate);
    return player.shown?.actions.map(({ command }) => command.do).join();
  };
  for (const first of [write, read]) void player.playFreely(ours(10), 10, first);
  assert.equal(await settled(), "play,write,read");
  const socket = player.line.open();
  for (const [id, command] of [split, write].entries()) socket.send(JSON.stringify({ id, ...command }));
  assert.equal(await settled(), "play,write,read,partition,write");
});
