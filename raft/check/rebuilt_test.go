package check_test

import (
	"testing"

	"raftplayground/raft/check"
	"raftplayground/raft/sim"
)

// The cluster is rebuilt from S1, which commits entries 4 to 6. Then it is rebuilt from S3, whose snapshot has other entries there.
const rebuiltTwice = `{"version":1,"engine":4,"seed":13403,"servers":4,"config":{"electionTimeout":[150000,300000],"heartbeat":50000,"snapshotEvery":5,"latency":10000,"jitter":55449,"loss":0,"duplicate":0,"reorder":0,"diskWrite":1000,"sessions":2},
	"actions":[
	{"at":624000,"do":"cas","key":"a","value":"3","expect":"0"},
	{"at":626792,"do":"joint","servers":["S2","S3","S4"]},
	{"at":626792,"do":"delete","key":"a"},
	{"at":626792,"do":"write","to":"S4","key":"a","value":"1"},
	{"at":1226792,"do":"manual","on":true},
	{"at":1226792,"do":"write","key":"c","value":"3"},
	{"at":1226792,"do":"read","key":"b","level":"lease"},
	{"at":1226792,"do":"cas","to":"S2","key":"a","value":"3","expect":"0"},
	{"at":1226792,"do":"write","to":"S4","key":"a","value":"1"},
	{"at":1226792,"do":"force","server":"S1","lose":true},
	{"at":2326792,"do":"manual","on":false},
	{"at":2386792,"do":"force","server":"S3","lose":true}],"until":2540183}`

func TestASecondForcedRecoveryLosesWhatAnOldSnapshotLacks(t *testing.T) {
	s, err := sim.ParseScenario([]byte(rebuiltTwice))
	if err != nil {
		t.Fatal(err)
	}
	lost := 0
	c, err := s.Run(func(e *sim.Event) {
		if e.Kind == sim.Forced {
			lost = e.Lost
		}
	}, check.All())
	if err != nil {
		t.Fatal(err)
	}
	if lost != 3 || len(c.Violations()) > 0 {
		t.Errorf("%d entries were lost, want 3; violations: %+v", lost, c.Violations())
	}
}
