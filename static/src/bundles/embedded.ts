// What an embed's page tells the page around it, fetched where a page is framed.

import "../page/start"; // all that is there already stays in its files: see static/bundle.ts

export { Host } from "../embed/host";
