package persist

import (
	"testing"
	"testing/synctest"

	"raftplayground/raft/sim"
	"raftplayground/session/journal"
)

func TestAKeyframeIsNotBuiltWithoutASlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var journals journal.Memory
		s := open(t, &journals, options())
		kept, err := s.Begin(Origin{Name: "a", Run: someConfig()})
		if err != nil {
			t.Fatal(err)
		}
		cluster, err := sim.New(someConfig(), nil)
		if err != nil {
			t.Fatal(err)
		}
		for range cap(s.encoding) {
			s.encoding <- struct{}{}
		}
		// The cluster is filled in only once there is a slot, so reading it earlier panics.
		late := new(sim.Cluster)
		go kept.Save(Mark{Branch: 1, Speed: 1}, late, View{})
		synctest.Wait()
		*late = *cluster
		<-s.encoding
		synctest.Wait()
		if stored, err := journals.Read(t.Context(), "a"); err != nil || stored.Keyframe == nil || len(s.encoding) != cap(s.encoding)-1 {
			t.Errorf("got the keyframe %v and the error %v, and %d slots are taken", stored.Keyframe, err, len(s.encoding))
		}
	})
}
