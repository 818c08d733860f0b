// The dialogs about rules and the front page's experiments, fetched when one is opened.

import "./deferred"; // all that is there already stays in its files: see static/bundle.ts

import { ExperimentsDialog } from "../views/dialogs/experiments";
import { FailureDialog } from "../views/rules/failure-dialog";
import { RuleDialog } from "../views/rules/rule-dialog";
import { RulesDialog } from "../views/rules/rules-dialog";

for (const [name, dialog] of Object.entries({ experiments: ExperimentsDialog, failure: FailureDialog, rules: RulesDialog, rule: RuleDialog })) {
  customElements.define(`pg-${name}`, dialog);
  document.body.append(document.createElement(`pg-${name}`));
}
