package journaltest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplayground/session/journal"
)

type suite struct {
	*testing.T
	journal.Journal
	ctx context.Context
}

// everything calls each method that takes a name, and returns the errors by method.
func (s *suite) everything(name string, token journal.Token) map[string]error {
	_, _, claimed := s.Claim(s.ctx, name)
	_, read := s.Read(s.ctx, name)
	errs := s.byOwner(name, token)
	_, created := s.Create(s.ctx, name, []byte(`{}`))
	errs["Create"] = created
	errs["Claim"] = claimed
	errs["Read"] = read
	return errs
}

// byOwner calls each method that takes a token, and returns the errors by method.
func (s *suite) byOwner(name string, token journal.Token) map[string]error {
	_, appended := s.Append(s.ctx, name, token, 0, []byte(`"mine"`))
	return map[string]error{
		"Append":     appended,
		"Reached":    s.Reached(s.ctx, name, token, 0, []byte(`"mine"`)),
		"Keep":       s.Keep(s.ctx, name, token, 0, []byte(`"mine"`)),
		"Quarantine": s.Quarantine(s.ctx, name, token, "mine"),
		"Release":    s.Release(s.ctx, name, token),
		"Remove":     s.Remove(s.ctx, name, token),
	}
}

func (s *suite) create(name string) journal.Token {
	s.Helper()
	token, err := s.Create(s.ctx, name, fmt.Appendf(nil, `{"name":%q}`, name))
	s.no(err)
	return token
}

func (s *suite) claim(name string) (journal.Token, journal.Contents) {
	s.Helper()
	token, contents, err := s.Claim(s.ctx, name)
	s.no(err)
	return token, contents
}

func (s *suite) owner(name string) journal.Token {
	s.Helper()
	token, _ := s.claim(name)
	return token
}

func (s *suite) append(name string, token journal.Token, at journal.Position, records ...string) journal.Position {
	s.Helper()
	var raw [][]byte
	for _, r := range records {
		raw = append(raw, []byte(r))
	}
	reached, err := s.Append(s.ctx, name, token, at, raw...)
	s.no(err)
	return reached
}

func (s *suite) contents(name string) journal.Contents {
	s.Helper()
	c, err := s.Read(s.ctx, name)
	s.no(err)
	return c
}

func (s *suite) holds(name, header string, records ...string) {
	s.Helper()
	c := s.contents(name)
	var got []string
	for _, r := range c.Records {
		got = append(got, string(r))
	}
	if string(c.Header) != header || !slices.Equal(got, records) {
		s.Errorf("%s holds %s, %.200q; want %s, %.200q", name, c.Header, got, header, records)
	}
}

func (s *suite) note(what string, n *journal.Note, at journal.Position, value string) {
	s.Helper()
	if n == nil || n.At != at || string(n.Data) != value {
		s.Errorf("%s: %.200v, want %.200s at %d", what, n, value, at)
	}
}

func (s *suite) names() []string {
	s.Helper()
	infos, err := s.List(s.ctx)
	s.no(err)
	var names []string
	for _, info := range infos {
		name := info.Name
		if info.Quarantined != "" {
			name += ": " + info.Quarantined
		}
		names = append(names, name)
	}
	return names
}

func (s *suite) no(err error) {
	s.Helper()
	if err != nil {
		s.Error(err)
	}
}

func (s *suite) fails(err, want error) {
	s.Helper()
	if !errors.Is(err, want) {
		s.Errorf("%v, want %v", err, want)
	}
}

func (s *suite) failsIn(what string, err, want error) {
	s.Helper()
	if !errors.Is(err, want) {
		s.Errorf("%s: %v, want %v", what, err, want)
	}
}

// text returns a JSON string of the given length in bytes.
func text(length int) string { return `"` + strings.Repeat("x", length-2) + `"` }
