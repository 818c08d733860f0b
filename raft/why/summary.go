package why

import (
	"raftplayground/raft"
	"raftplayground/raft/sim"
)

// Culprit is a fault, setting, broken rule or command that led to an answer's outcome. Servers and Links say where it
// was, At when it began, and Events cites the command behind it, unless the run started with it.
type Culprit struct {
	Code string `json:"code"`
	Facts
	Until    raft.Micros `json:"until,omitempty"`    // when it ended; 0 if it lasts, or was a single command
	Remedies []Remedy    `json:"remedies,omitempty"` // commands that end it, if it lasts
}

// Replay is the run without an answer's culprits. It's the same as the real run before From. From then on, Actions
// replace the real run's commands.
type Replay struct {
	From    raft.Micros  `json:"from"`
	Actions []sim.Action `json:"actions"`
	Until   raft.Micros  `json:"until"`
	Config  *sim.Config  `json:"config,omitempty"` // replaces the initial configuration, if no command can undo a culprit

	// The outcome is absent from Runs replays: this one, and others with different random timers and network delays.
	Runs int `json:"runs"`
	// If the outcome is a wait, Took is its length in this replay, and Longest in the slowest one.
	Took    raft.Micros `json:"took,omitempty"`
	Longest raft.Micros `json:"longest,omitempty"`
}
