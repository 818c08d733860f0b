// Whether the visitor is studying a single event. The card then describes it, in the place of the story's earlier lines.

import { isTabbed, type Panel } from "../browser/panels";
import { commandsOf, type Intent } from "../commands/intent";
import { changesCluster } from "../commands/obstacles";

export class EventFocus {
  /** Whether the visitor has stepped or pointed at a moment since they last played, acted or opened a panel. */
  #hasPicked = false;

  /** `panels` are those that are open before the intent. */
  notice(intent: Intent, panels: readonly Panel[]): void {
    const commands = commandsOf(intent);
    // With such a panel open, another tab is another view of the same event.
    const opensPanel = intent.kind === "panel" && (intent.panel === "timeline" || !panels.some(showsEvents));
    // A rule's switch is reached from the event's caption, and the focus returns there.
    const actions = commands.filter((command) => command.do !== "break" && command.do !== "mend");
    const goesOn = actions.some((command) => command.do === "play" || changesCluster(command));
    const steps = commands.some((command) => ["step", "stepBack", "jump"].includes(command.do));
    if (opensPanel || goesOn) this.#hasPicked = false;
    else if (steps || ["look", "back", "jump", "contradiction"].includes(intent.kind)) this.#hasPicked = true;
  }

  isOnEvent(panels: readonly Panel[]): boolean {
    return this.#hasPicked && panels.some(showsEvents);
  }
}

function showsEvents(panel: Panel): boolean {
  return panel === "timeline" || isTabbed(panel);
}
