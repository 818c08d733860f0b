package picture

import (
	"slices"
	"strings"
	"testing"

	"raftplayground/raft"
)

// A write is followed from the client to the followers and back. Routine replies stay out of the picture.
func TestMessagesSayWhatIsNew(t *testing.T) {
	run := partitioned(t, 1_300_000, "")
	run.Until, run.Actions = 400_000, run.Actions[:1]
	cluster, err := run.Run(nil)
	if err != nil {
		t.Fatal(err)
	}
	o := english()
	wordsUntil := func(end raft.Micros) (all []string) {
		for cluster.Now() < end {
			cluster.RunUntil(cluster.Now() + 2000)
			state := cluster.State()
			s := newScene(&state, View{}, &o)
			s.ring(wideRing)
			for _, p := range s.said {
				if !slices.Contains(all, p.says) {
					all = append(all, p.says)
				}
			}
			if strings.LastIndex(s.String(), `class="message"`) > strings.Index(s.String(), ">S1<") {
				t.Fatalf("at %d, a message can cover a server", state.Now)
			}
		}
		return all
	}
	writing := wordsUntil(550_000)
	for _, want := range []string{"x=1", "try S3", "saved"} {
		if !slices.Contains(writing, want) {
			t.Errorf("no message says %q: %q", want, writing)
		}
	}
	if idle := wordsUntil(800_000); !slices.Equal(idle, []string{"♥"}) {
		t.Errorf("an idle cluster's messages say %q", idle)
	}
}
