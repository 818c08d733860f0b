package lms

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"time"
)

// Score is a message to the score service.
type Score struct {
	User             string    `json:"userId"`
	Given            *float64  `json:"scoreGiven"`
	Maximum          float64   `json:"scoreMaximum"`
	ActivityProgress string    `json:"activityProgress"`
	GradingProgress  string    `json:"gradingProgress"`
	Timestamp        time.Time `json:"timestamp"`
	Submission       struct {
		At time.Time `json:"submittedAt"`
	} `json:"submission"`
	Canvas struct {
		KeepAny bool `json:"prioritize_non_tool_grade"`
	} `json:"https://canvas.instructure.com/lti/submission"`

	// Replaced is the percentage that the gradebook showed before.
	Replaced float64 `json:"-"`
}

// Percent returns the score as a percentage.
func (s Score) Percent() float64 { return 100 * *s.Given / s.Maximum }

type cell struct{ activity, user string }

const (
	// points is what an activity is worth, so that results have another scale than scores.
	points   = 7
	pageSize = 2
)

// Scores returns the scores that the gradebook has accepted for a user, the oldest first.
func (p *Platform) Scores(activity, user string) []Score {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.scores[cell{activity, user}])
}

// Grades returns the percentages of Scores.
func (p *Platform) Grades(activity, user string) (all []int) {
	for _, s := range p.Scores(activity, user) {
		all = append(all, int(s.Percent()))
	}
	return all
}

// Shown returns the percentage in the gradebook, or 0 if there is none.
func (p *Platform) Shown(activity, user string) float64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.shown[cell{activity, user}]
}

// Enter puts a grade in the gradebook, as a teacher or the restore of a course does.
func (p *Platform) Enter(activity, user string, percent float64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.shown[cell{activity, user}] = percent
}

// Reset empties an activity's column.
func (p *Platform) Reset(activity string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.shown, func(c cell, _ float64) bool { return c.activity == activity })
}

func (p *Platform) score(r *http.Request) (int, any) {
	var s Score
	switch {
	case p.tokens[r.Header.Get("Authorization")] != scoreScope:
		return http.StatusUnauthorized, nil
	case r.Header.Get("Content-Type") != "application/vnd.ims.lis.v1.score+json", r.URL.RawQuery != "type=1",
		json.NewDecoder(r.Body).Decode(&s) != nil, s.Given == nil, s.Maximum <= 0, s.GradingProgress != "FullyGraded",
		!slices.Contains([]string{"InProgress", "Completed"}, s.ActivityProgress):
		return http.StatusBadRequest, nil
	}
	key := cell{r.PathValue("activity"), s.User}
	if earlier := p.scores[key]; len(earlier) > 0 && earlier[len(earlier)-1].Timestamp.Unix() >= s.Timestamp.Unix() {
		return http.StatusConflict, nil
	}
	s.Replaced = p.shown[key]
	p.scores[key] = append(p.scores[key], s)
	if _, has := p.shown[key]; !has || !s.Canvas.KeepAny {
		p.shown[key] = s.Percent()
	}
	return http.StatusOK, nil
}

// results rounds to five decimals like Moodle, and has pages like Canvas.
func (p *Platform) results(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	query := r.URL.Query()
	switch {
	case p.tokens[r.Header.Get("Authorization")] != resultScope:
		w.WriteHeader(http.StatusUnauthorized)
		return
	case r.Header.Get("Accept") != "application/vnd.ims.lis.v2.resultcontainer+json", query.Get("type") != "1":
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	var users []string
	for c := range p.shown {
		if c.activity == r.PathValue("activity") && (!query.Has("user_id") || query.Get("user_id") == c.user) {
			users = append(users, c.user)
		}
	}
	slices.Sort(users)
	from, _ := strconv.Atoi(query.Get("from")) // 0 on the first page
	if users = users[min(from, len(users)):]; len(users) > pageSize {
		first := p.URL + r.URL.Path + "?type=1"
		w.Header().Set("Link", fmt.Sprintf(`<%s>; rel="first",<%[1]s&from=%d>; rel="next"`, first, from+pageSize))
		users = users[:pageSize]
	}
	page := []Claims{}
	for _, user := range users {
		score := fmt.Sprintf("%.5f", p.shown[cell{r.PathValue("activity"), user}]*points/100)
		page = append(page, Claims{"userId": user, "resultScore": json.Number(score), "resultMaximum": points})
	}
	_ = json.NewEncoder(w).Encode(page) // the tool may have disconnected
}
