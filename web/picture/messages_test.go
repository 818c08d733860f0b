package picture

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

func TestMessagesNeverCoverAServer(t *testing.T) {
	glyphs := regexp.MustCompile(`<g transform="translate\((\S+) (\S+)\)">`)
	for _, servers := range []int{2, 5, 9} {
		run, err := sim.ParseScenario(fmt.Appendf(nil, `{"version":1,"engine":2,"seed":7,"servers":%d,"until":400000,
			"actions":[{"at":300000,"do":"workload","clients":6,"rate":90}]}`, servers))
		if err != nil {
			t.Fatal(err)
		}
		cluster, err := run.Run(nil)
		if err != nil {
			t.Fatal(err)
		}
		seen := 0
		for at := raft.Micros(400_000); at < 500_000; at += 1000 {
			cluster.RunUntil(at)
			state := cluster.State()
			drawn := ring(&state, &Options{Words: i18n.For(i18n.English)})
			for _, found := range glyphs.FindAllStringSubmatch(drawn.String(), -1) {
				x, _ := strconv.ParseFloat(found[1], 64)
				y, _ := strconv.ParseFloat(found[2], 64)
				seen++
				for i, server := range drawn.places {
					if math.Hypot(x-server.x, y-server.y) < drawn.radius+glyphRadius {
						t.Fatalf("%d servers, at %d: the message at (%g, %g) covers S%d", servers, at, x, y, i+1)
					}
				}
			}
		}
		if seen < 100 {
			t.Errorf("%d servers: only %d messages were drawn", servers, seen)
		}
	}
}
