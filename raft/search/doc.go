// Package search looks for schedules that violate a safety property. Hunt tries random schedules, Explore tries
// all schedules within bounds, and Shrink shortens a schedule that they have found.
//
// A schedule is a list of Steps. Each is written as one word, with the servers named A, B, C and so on. A step
// identifies a message by its type and link, not by its ID, so it keeps its meaning when another step is removed.
// Impossible steps are skipped. A Player runs the steps on a cluster in manual mode, where nothing happens by
// itself. It records the actions, so every schedule can be saved as a scenario.
package search
