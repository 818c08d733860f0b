package puzzle

import "raftplayground/internal/practice"

// Kinds returns the kinds of puzzles.
func Kinds() []practice.Kind {
	return nil
}
