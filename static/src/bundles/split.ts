// The picture of a network partition, loaded when the first link is cut.

import "../page/start"; // keeps what the first picture needs in one file: see static/bundle.ts

import { Partition } from "../views/ring/partition";
import { staging } from "../views/stage/staging";

staging.partition = () => new Partition();
