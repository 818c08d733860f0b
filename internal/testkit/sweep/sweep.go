// Package sweep sizes the long randomized tests. CI tries a fixed sample of each. `make sweep` sets SWEEP=all to run
// them at full size, and SWEEP_SEED to try other seeds. It finds the tests by their import of this package.
package sweep

import (
	"os"
	"strconv"
)

// IsFull reports whether sweeps run at full size.
func IsFull() bool { return os.Getenv("SWEEP") == "all" }

// Size returns how many cases to try: all of them in a full sweep, and otherwise a quarter, rounded up.
func Size[N int | uint64](full N) N {
	if IsFull() {
		return full
	}
	return (full + 3) / 4
}

// FirstSeed returns SWEEP_SEED, or the usual seed if that isn't set.
func FirstSeed[N int | uint64](usual N) N {
	text := os.Getenv("SWEEP_SEED")
	if text == "" {
		return usual
	}
	seed, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		panic("SWEEP_SEED must be a whole number below 2147483648, not " + text)
	}
	return N(seed)
}
