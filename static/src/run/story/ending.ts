// How the story stands at the moment shown: its headline, and the sentences of its last line.

import type { State } from "../../wire/protocol";
import { workingLeader } from "../reach";
import { isUntouched } from "../situation";
import { lag, outage, routine, unrest } from "./ending-cluster";
import { answer, commit, openRequest, overwrite } from "./ending-data";
import { type Ending, end } from "./ending-kinds";
import type { Plot } from "./plot";
import { harm, rulesOff, unopposed } from "./safety";

/** A violation comes first, then a rule that is off, and then the outcome. */
export function endingOf(plot: Plot, state: State): Ending {
  if (isUntouched(state) && plot.lines.length === 0) return end({ kind: "untouched" });
  const harmed = harm(plot, state);
  if (harmed) return harmed;
  const ending = outcome(plot, state);
  const off = rulesOff(state);
  // Without lines, as in a lesson, only the headline can say what is going on.
  if (off.length === 0 || plot.lines.length === 0) return ending;
  if (ending.isSurprise) return { ...ending, remarks: [...off, ...ending.remarks] };
  return end({ kind: "ruleOff" }, ...off, unopposed(plot, state));
}

/** Lost data and lasting trouble come before what the visitor asked for, and routine comes last. */
function outcome(plot: Plot, state: State): Ending {
  const leader = workingLeader(state);
  const news =
    overwrite(plot) ?? unrest(plot, state, leader) ?? openRequest(plot, state, leader) ?? answer(plot, state, leader);
  if (news) return news;
  if (leader === undefined) return outage(plot, state);
  return lag(plot, state, leader) ?? commit(plot, state, leader) ?? routine(plot, state, leader);
}
