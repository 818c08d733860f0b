// Plugs in the parts of the ring that the first picture does without.

import { staging } from "../stage/staging";
import { badges } from "./badges";
import { Flights } from "./messages";
import { turningPoints } from "./turning-points";
import { drawViewpoint } from "./viewpoint";

staging.badges = badges;
staging.turningPoints = turningPoints;
staging.flights = () => new Flights();
staging.viewpoint = drawViewpoint;
