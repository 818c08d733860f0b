// The tables that say what the picture shows, fetched when they are opened.

import "./deferred"; // all that is there already stays in its files: see static/bundle.ts

import { Table } from "../views/table/table";

customElements.define("pg-table", Table);
