package replicas_test

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"raftplayground/test/nats/cluster"
)

// submit posts a form and follows the redirect. It returns the path and the text of the page that it arrives at.
func (r *replica) submit(path string, form url.Values) (at, page string) {
	r.t.Helper()
	cluster.Wait(r.t, "an answer to "+path, func() bool {
		request, err := http.NewRequestWithContext(r.t.Context(), http.MethodPost, r.url+path, strings.NewReader(form.Encode()))
		if err != nil {
			r.t.Fatal(err)
		}
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		request.Header.Set("Accept", "text/html") // as a browser does
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			r.t.Fatal(err)
		}
		defer response.Body.Close()
		raw, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode != http.StatusOK && response.StatusCode != http.StatusServiceUnavailable {
			r.t.Fatalf("%s: status %d, %v: %s", path, response.StatusCode, err, raw)
		}
		at, page = response.Request.URL.Path, string(raw)
		return response.StatusCode == http.StatusOK
	})
	return at, page
}

func TestAssignmentIsSharedAndOutlivesItsReplicas(t *testing.T) {
	c := cluster.Start(t)
	all := start(t, c, 2)
	results, page := all[0].submit("/assignments", url.Values{"title": {"Week 1"}, "lesson": {"two-leaders"}})
	if strings.Contains(page, "only in memory") {
		t.Error("the page warns that the assignment isn't stored")
	}
	link := regexp.MustCompile(`/a/\w+`).FindString(page)
	var own []string
	for i, at := range all {
		id := fmt.Sprint(i + 1)
		path, _ := at.submit(link, url.Values{"name": {"Student " + id}, "identifier": {id}, "confirmed": {id}})
		own = append(own, path)
	}

	// The first student gets their code from one replica, and solves the challenge through the other.
	session, _ := all[1].submit("/lessons/two-leaders", url.Values{"learner": {own[0][len(link)+1:]}})
	all[0].command(session, `{"id":1,"do":"partition","groups":[["S1"],["S2","S3"]]}`)
	all[0].command(session, `{"id":2,"do":"seek","at":3000000}`)
	all[0].ask(http.MethodPost, session+"/progress", "{}", nil)
	for _, r := range all {
		r.kill()
	}

	next := start(t, c, 1)[0]
	if page := next.text(own[0]); !strings.Contains(page, `id="grade">100%`) {
		t.Errorf("the student's page: %s", page)
	}
	if got := next.text(results + "/grades.csv?format=moodle-id"); !strings.HasSuffix(got, "Week 1\r\n1,Student 1,100\r\n2,Student 2,0\r\n") {
		t.Errorf("the export: %s", got)
	}
	next.submit(results+"/delete", url.Values{"confirmed": {"on"}})
	if status := next.try(http.MethodGet, own[0], "", nil); status != http.StatusNotFound {
		t.Errorf("after the deletion: status %d", status)
	}
}
