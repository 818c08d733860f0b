// Whether the visitor is studying a single event. The card then describes it, in the place of the story's earlier lines.

import { isTabbed, type Panel } from "../browser/panels";
import { commandsOf, type Intent } from "../commands/intent";
import { changesCluster } from "../commands/obstacles";

export class EventFocus {
  /** Whether the visitor has stepped or pointed at a moment since they last played, acted or opened the timeline. */
  #hasPicked = false;

  notice(intent: Intent): void {
    const commands = commandsOf(intent);
    const opensTimeline = intent.kind === "panel" && intent.panel === "timeline";
    const goesOn = commands.some((command) => command.do === "play" || changesCluster(command));
    const steps = commands.some((command) => ["step", "stepBack", "jump"].includes(command.do));
    if (opensTimeline || goesOn) this.#hasPicked = false;
    else if (steps || ["look", "back", "jump", "contradiction"].includes(intent.kind)) this.#hasPicked = true;
  }

  /** Events, State and Rules are about one event anyway. The timeline shows the whole run. */
  isOnEvent(panels: readonly Panel[]): boolean {
    return panels.some(isTabbed) || (this.#hasPicked && panels.includes("timeline"));
  }
}
