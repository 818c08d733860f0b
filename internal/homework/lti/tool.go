// Package lti connects assignments to course platforms such as Moodle and Canvas. It is a tool in the sense of LTI 1.3, with
// Deep Linking 2.0, the score service of Assignment and Grade Services 2.0, and Dynamic Registration 1.0.
//
// A launch starts in Tool.Login and ends in Tool.Verify. Tool.Open then finds the activity's assignment, and a Sender keeps the
// platform's gradebook up to date. All state is in the record store, so any replica can handle any step.
package lti

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"time"

	"raftplayground/internal/homework/assignment"
	"raftplayground/internal/store/records"
	"raftplayground/internal/store/storeerr"
)

// Tool is this server's side of LTI. It is safe for concurrent use.
type Tool struct {
	entries     []Entry
	records     *records.Store
	assignments *assignment.Store
	library     assignment.Library
	client      *http.Client
	now         func() time.Time

	keySets, tokens sync.Map // *keySet and *accessToken, by platform ID
	// creating keeps a class that opens a new activity at once from creating an assignment for each student.
	creating sync.Mutex
}

// New returns a tool for the platforms that the operator has listed.
func New(entries []Entry, r *records.Store, assignments *assignment.Store, library assignment.Library) *Tool {
	return &Tool{entries: entries, records: r, assignments: assignments, library: library, client: newClient(), now: time.Now}
}

// A Reason says what kind of request was refused, and so what the user can do about it.
type Reason string

// The reasons for a Refusal.
const (
	Unregistered Reason = "unregistered" // the operator hasn't listed the platform, its deployment or one of its hosts
	Invalid      Reason = "invalid"      // the message breaks the specification or isn't authentic
	Expired      Reason = "expired"      // the message is too old or has been used
	OtherBrowser Reason = "browser"      // nothing shows that this browser started the launch
	Unreachable  Reason = "unreachable"  // a request to the platform failed
	NoRole       Reason = "role"         // the user is neither a student nor a teacher of the course
	NotReady     Reason = "notReady"     // the activity has no assignment
	NoInvitation Reason = "invitation"   // the registration link is unknown or used
)

// A Refusal is an error that is caused by a request or a platform, not by this server.
type Refusal struct {
	Reason Reason
	// Detail is for administrators. It contains no secrets, so it can be shown and logged.
	Detail string
}

func (r *Refusal) Error() string { return r.Detail }

func refuse(reason Reason, format string, args ...any) error {
	return &Refusal{reason, fmt.Sprintf(format, args...)}
}

// digest turns any strings into one part of a record key.
func digest(parts ...string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", parts))
	return hex.EncodeToString(sum[:16])
}

// formatVersion is the version of all of this package's records. See docs/reference/formats.md.
const formatVersion = 1

type envelope[T any] struct {
	Version int `json:"version"`
	Value   T   `json:"value"`
}

// decode returns the zero value for a record that doesn't exist.
func decode[T any](r records.Record) (T, error) {
	var e envelope[T]
	if r.Revision == 0 {
		return e.Value, nil
	}
	err := json.Unmarshal(r.Value, &e)
	switch {
	case e.Version > formatVersion:
		err = fmt.Errorf("%w: record %s is from a newer version of the playground", storeerr.ErrUnavailable, r.Key)
	case err != nil:
		err = fmt.Errorf("record %s: %w: %w", r.Key, records.ErrDamaged, err)
	}
	return e.Value, err
}

func encode[T any](value T) ([]byte, error) { return json.Marshal(envelope[T]{formatVersion, value}) }

// load returns the value under a key, or the zero value if there is none.
func load[T any](ctx context.Context, store *records.Store, key string) (value T, err error) {
	r, err := store.Get(ctx, key)
	if err != nil && !errors.Is(err, records.ErrNotFound) {
		return value, err
	}
	return decode[T](r)
}

// update changes the value under a key atomically, and returns the result. change may be applied to its own result.
func update[T any](ctx context.Context, store *records.Store, key string, expires time.Time, change func(*T) error) (value T, err error) {
	err = store.Update(ctx, key, func(r *records.Record) (err error) {
		if value, err = decode[T](*r); err != nil {
			return err
		}
		if err := change(&value); err != nil {
			return err
		}
		r.Expires = expires
		r.Value, err = encode(value)
		return err
	})
	return value, err
}
