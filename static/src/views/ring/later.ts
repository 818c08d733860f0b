// Plugs in the parts of the ring that the first picture does without.

import { staging } from "../stage/staging";
import { badges } from "./badges";
import { drawLogTails } from "./log-tail";
import { Flights } from "./messages";
import { turningPoints } from "./turning-points";

staging.badges = badges;
staging.logTails = drawLogTails;
staging.turningPoints = turningPoints;
staging.flights = () => new Flights();
