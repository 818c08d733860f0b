package replicas_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"raftplayground/test/nats/cluster"
)

// shown is what tests read of /cluster/state.
type shown struct {
	Leader   string
	Servers  []struct{ Standing string }
	Replicas []struct{ Sessions int }
	Moved    []struct{ Sessions int }
}

// The page about the replicas shows a fail-over of the NATS servers, and one of the replicas.
func TestPageShowsFailOver(t *testing.T) {
	servers := cluster.Start(t)
	all := start(t, servers, 2)
	id := all[0].create()
	all[0].command("/s/"+id, `{"do":"pause"}`)
	state := func() (c shown) {
		all[1].ask(http.MethodGet, "/cluster/state", "", &c)
		return c
	}

	leader := servers.Leader("playground-journals")
	before := fmt.Sprint("n", leader+1)
	cluster.Wait(t, "the leader", func() bool { return state().Leader == before })
	servers.Crash(leader)
	cluster.Wait(t, "another leader", func() bool {
		c := state()
		return c.Leader != "" && c.Leader != before && c.Servers[leader].Standing == "silent"
	})

	all[0].kill()
	all[1].insist(http.MethodGet, "/s/"+id+"/state", "", nil)
	cluster.Wait(t, "the other replica's session", func() bool {
		c := state()
		return len(c.Replicas) == 1 && c.Replicas[0].Sessions == 1 && len(c.Moved) == 1
	})

	answer, err := http.Get(all[1].url + "/cluster")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	page, err := io.ReadAll(answer.Body)
	if want := state().Leader + " is the leader of the 3 servers"; err != nil || !strings.Contains(string(page), want) {
		t.Errorf("%d, %v: the page does not say %q", answer.StatusCode, err, want)
	}
}
