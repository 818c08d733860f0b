package check_test

import (
	"flag"
	"testing"
)

// With -short, the randomized tests try fewer seeds.
func TestMain(m *testing.M) {
	flag.Parse()
	if testing.Short() {
		*schedules, *paxosSchedules = *schedules/10, *paxosSchedules/6
	}
	m.Run()
}
