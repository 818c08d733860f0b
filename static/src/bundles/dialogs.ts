// The dialogs that change or explain the cluster, loaded when one of them is opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { ClientDialog } from "../views/dialogs/client";
import { LinksDialog } from "../views/dialogs/links";
import { MembersDialog } from "../views/dialogs/members";
import { NetworkDialog } from "../views/dialogs/network";
import { OptionsDialog } from "../views/dialogs/options";
import { PartitionDialog } from "../views/dialogs/partition";
import { WhyDialog } from "../views/dialogs/why";
import { CompareDialog } from "../views/spacetime/comparison-dialog";

const dialogs = {
  client: ClientDialog,
  compare: CompareDialog,
  links: LinksDialog,
  members: MembersDialog,
  network: NetworkDialog,
  options: OptionsDialog,
  partition: PartitionDialog,
  why: WhyDialog,
};
for (const [name, dialog] of Object.entries(dialogs)) {
  customElements.define(`pg-${name}`, dialog);
  // The playground has a place for the answer in its card.
  if (document.querySelector(`pg-${name}`) === null) document.body.append(document.createElement(`pg-${name}`));
}
