package replicas_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"raftplayground/test/nats/cluster"
)

// A machine dies with a replica and a NATS server on it. Until the others have recovered, an answer may be a 503, but
// never a 404 or an empty class.
func TestMachineDies(t *testing.T) {
	servers := cluster.Start(t)
	all := start(t, servers, 2)
	id := all[0].openClass("only-student")
	all[0].command("/teach/"+id, `{"do":"ask","question":{"kind":"text","text":"Who wins?","options":["S1","S2"]}}`)
	var link struct{ URL string }
	all[0].insist(http.MethodPost, "/s/"+id+"/link", "", &link)

	all[0].kill()
	servers.Crash(servers.Leader("KV_playground-class-keys"))
	all[1].insist(http.MethodGet, "/teach/"+id+"/state", "", nil) // restores the class
	for range 12 {                                                // NATS would place a third of all consumers on the dead server
		list := all[1].text("/teach/" + id + "/students.csv")
		if !strings.Contains(list, "only-student") || !strings.Contains(list, "Who wins?") {
			t.Fatalf("the list of students: %q", list)
		}
	}
	all[1].text(strings.TrimPrefix(link.URL, all[0].url))

	// The machine's replica starts again elsewhere.
	teacher := start(t, servers, 1)[0]
	var shown room
	cluster.Wait(t, "the teacher's page", func() bool {
		page := teacher.watch(t.Context(), "/teach/"+id+"/stream")
		if page == nil {
			return false
		}
		defer page.Drop()
		for shown.Kind != "class" {
			raw, err := page.Next(t.Context())
			if err != nil {
				return false
			}
			_ = json.Unmarshal(raw, &shown) // other frames have other fields
		}
		return true
	})
	if len(shown.Students) == 0 || shown.Question == nil || !shown.Question.Open {
		t.Errorf("the class came back as %+v", shown)
	}
}
