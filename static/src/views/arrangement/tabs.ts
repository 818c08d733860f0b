// pg-tabs: the inspector's tabs, while what is open doesn't fit together.

import { html, nothing, type TemplateResult } from "lit-html";

import { type Inspected, panels } from "../../browser/panels";
import type { Model } from "../model";
import { tabList } from "../shared/tab-list";
import { View } from "../view";

/** A tab keeps its place when it comes to the front. */
const order: readonly Inspected[] = ["question", "choices", ...panels];

export class InspectorTabs extends View {
  protected override inputs({ arrangement, words }: Model): readonly unknown[] {
    return [arrangement?.tabs.join(), words];
  }

  protected override view({ arrangement, words: { t } }: Model): TemplateResult | typeof nothing {
    const front = arrangement?.tabs.at(-1);
    if (front === undefined) return nothing;
    const open = order.filter((one) => arrangement?.tabs.includes(one));
    const tabs = open.map((name) => ({ name, label: t(`ui.panel.${name}`) }));
    return html`${tabList(t("ui.panels"), tabs, front, (inspected) => this.raise({ kind: "front", inspected }))}`;
  }
}
