// The ring's name for screen readers.

import { ofHighestTerm } from "../../run/membership";
import { groups } from "../../run/partitions";
import type { State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { standingName } from "../../words/labels";

/** Names every leader, starting with the newest, and any partition. */
export function summary(state: State, words: Translator): string {
  const { t } = words;
  const { servers, cuts } = state;
  const newest = ofHighestTerm(servers);
  const n = servers.length;
  const first = newest
    ? t("ui.ring.summary", { n, leader: newest.server, term: newest.currentTerm })
    : t("ui.ring.summaryNoLeader", { n });
  const role = standingName("leader", "voter", words);
  const others = servers
    .filter((one) => one.role === "leader" && one !== newest)
    .map(({ server, currentTerm: term }) => t("ui.ring.describe", { server, role, term }));
  const names = servers.map(({ server }) => server);
  const sides = groups(names, cuts);
  const key = sides.length === 2 ? "event.network.partition.two" : "event.network.partition";
  return [first, ...others, ...(sides.length > 0 ? [t(key, { groups: sides })] : [])].join(t("ui.separator.long"));
}
