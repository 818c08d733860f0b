// The dialogs by which a run is given away. A file of its own, fetched when one of them is opened for the first time.

import "../page/shared";

import { EmbedDialog } from "../views/share/embed-dialog";
import { ShareDialog } from "../views/share/share-dialog";
import { returnOnClose } from "../views/share/way-back";

customElements.define("pg-share", ShareDialog);
customElements.define("pg-embed", EmbedDialog);
returnOnClose();
