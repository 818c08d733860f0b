package lesson

// Exercise says what to ask at the end of a lesson: exercises on an idea, exercises of a kind, or one particular exercise.
type Exercise struct {
	// Exactly one of Idea and Kind is set.
	Idea string `json:"idea,omitempty"`
	Kind string `json:"kind,omitempty"`
	// Level is 0 if it adapts to the learner.
	Level int `json:"level,omitempty"`
	// Seed selects one exercise of the kind and level. It is nil if every learner gets their own.
	Seed *uint64 `json:"seed,omitempty"`
}
