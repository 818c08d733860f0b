package pages

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"raftplayground/internal/budget"
	"raftplayground/internal/web/httpx"
	"raftplayground/internal/web/sessions"
	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/session"
)

// maxRestoreForm allows for URL encoding, which can triple a scenario's size.
const maxRestoreForm = 3*sessions.MaxScenarioBytes + session.MaxCommandBytes

// maxRestoredTime is one day, as in a scenario.
const maxRestoredTime raft.Micros = 24 * 3600 * 1e6

// restore makes a browser's copy of a lost run its current playground. The browser copies the scenario only after an
// action, so "until" says how far the run was played from there.
func (h *Handlers) restore(w http.ResponseWriter, r *http.Request) error {
	text := r.PostForm.Get("scenario")
	if len(text) > sessions.MaxScenarioBytes {
		return &http.MaxBytesError{Limit: sessions.MaxScenarioBytes}
	}
	run, err := sim.ParseScenario([]byte(text))
	if err != nil {
		return fmt.Errorf("%w: %w", session.ErrScenario, err)
	}
	played := run
	if text := r.PostForm.Get("until"); text != "" {
		until, err := strconv.ParseUint(text, 10, 53)
		if err != nil {
			return httpx.BadParam("until", text, "a simulated time in µs")
		}
		if at := min(raft.Micros(until), maxRestoredTime); at > run.Until {
			played.Until, played.Hash = at, ""
		}
	}
	request := session.Request{Scenario: &played, Address: httpx.ClientIP(r), Pace: true}
	err = h.Starter.Start(w, r, request)
	// A cluster that was left playing can outgrow the limit on replays. Its actions are still worth having.
	if n := len(run.Actions); n > 0 && run.Actions[n-1].At < played.Until && isTooLong(err) {
		played.Until, played.Hash = run.Actions[n-1].At, ""
		return h.Starter.Start(w, r, request)
	}
	return err
}

func isTooLong(err error) bool {
	return errors.Is(err, session.ErrTooLong) || errors.Is(err, budget.ErrExceeded)
}
