// Package recordstest checks the behavior that every kind of record store must have.
package recordstest

import (
	"bytes"
	"errors"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"raftplayground/internal/store/records"
)

// Run tests a store. a and b are two servers' views of the same empty store, or one store twice.
func Run(t *testing.T, a, b *records.Store) {
	t.Run("compare and swap", func(t *testing.T) { compareAndSwap(t, a, b) })
	t.Run("concurrent updates", func(t *testing.T) { concurrentUpdates(t, a, b) })
	t.Run("listing", func(t *testing.T) { listing(t, a, b) })
	t.Run("limits", func(t *testing.T) { limits(t, a, b) })
	t.Run("expiry", func(t *testing.T) { expiry(t, a, b) })
}

func wantErr(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got error %v, want %v", got, want)
	}
}

// Value returns the value of a record that must exist.
func Value(t *testing.T, s *records.Store, key string) string {
	t.Helper()
	r, err := s.Get(t.Context(), key)
	wantErr(t, err, nil)
	return string(r.Value)
}

// Set creates or replaces a record.
func Set(t *testing.T, s *records.Store, key, value string) {
	t.Helper()
	wantErr(t, s.Update(t.Context(), key, func(r *records.Record) error {
		r.Value = []byte(value)
		return nil
	}), nil)
}

func compareAndSwap(t *testing.T, a, b *records.Store) {
	ctx := t.Context()
	_, err := a.Get(ctx, "cas")
	wantErr(t, err, records.ErrNotFound)
	wantErr(t, a.Put(ctx, records.Record{Key: "cas", Value: []byte("one\n")}), nil)
	wantErr(t, b.Put(ctx, records.Record{Key: "cas", Value: []byte("other")}), records.ErrConflict)
	first, err := b.Get(ctx, "cas")
	if err != nil || string(first.Value) != "one\n" || first.Saved.IsZero() {
		t.Fatalf("got %+v, %v", first, err)
	}
	first.Value = []byte("two")
	wantErr(t, b.Put(ctx, first), nil)
	wantErr(t, a.Put(ctx, first), records.ErrConflict)

	// A writer who read the record before its deletion can't bring it back.
	second, err := a.Get(ctx, "cas")
	wantErr(t, err, nil)
	wantErr(t, b.Delete(ctx, "cas"), nil)
	wantErr(t, b.Delete(ctx, "cas"), nil)
	wantErr(t, a.Put(ctx, second), records.ErrConflict)
	_, err = a.Get(ctx, "cas")
	wantErr(t, err, records.ErrNotFound)
	Set(t, a, "cas", "again")
	wantErr(t, a.Put(ctx, second), records.ErrConflict)
}

func concurrentUpdates(t *testing.T, a, b *records.Store) {
	const writers = 20
	var wg sync.WaitGroup
	for i := range writers {
		wg.Go(func() {
			line := []byte("<" + strconv.Itoa(i) + ">")
			err := []*records.Store{a, b}[i%2].Update(t.Context(), "shared", func(r *records.Record) error {
				if !bytes.Contains(r.Value, line) {
					r.Value = append(r.Value, line...)
				}
				return nil
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if got := Value(t, a, "shared"); bytes.Count([]byte(got), []byte("<")) != writers {
		t.Errorf("updates were lost: %s", got)
	}
}

func listing(t *testing.T, a, b *records.Store) {
	for _, key := range []string{"list.b.deep", "list.a", "list", "lists.c", "list.gone"} {
		Set(t, a, key, "of "+key)
	}
	wantErr(t, a.Delete(t.Context(), "list.gone"), nil)
	all, err := b.List(t.Context(), "list")
	wantErr(t, err, nil)
	if len(all) != 2 || all[0].Key != "list.a" || string(all[1].Value) != "of list.b.deep" {
		t.Errorf("got %+v", all)
	}
	if keys, err := b.Keys(t.Context(), ""); err != nil || !slices.Contains(keys, "list") || !slices.Contains(keys, "lists.c") {
		t.Errorf("got %v, %v", keys, err)
	}
}

func limits(t *testing.T, a, b *records.Store) {
	largest := bytes.Repeat([]byte{0xff}, records.MaxValue)
	wantErr(t, a.Put(t.Context(), records.Record{Key: "large", Value: append(largest, 0)}), records.ErrTooLarge)
	Set(t, a, "large", string(largest))
	if Value(t, b, "large") != string(largest) {
		t.Error("the largest value changed")
	}
	for _, key := range []string{"", "*", ">", "../large", "a..b", "Large", "a b"} {
		_, err := a.Get(t.Context(), key)
		wantErr(t, err, records.ErrNotFound)
		wantErr(t, a.Delete(t.Context(), key), nil)
		if a.Put(t.Context(), records.Record{Key: key}) == nil {
			t.Errorf("the key %q was accepted", key)
		}
	}
	Value(t, b, "large")
}

func expiry(t *testing.T, a, b *records.Store) {
	ctx, now := t.Context(), time.Now()
	for key, expires := range map[string]time.Time{"expiry.soon": now.Add(time.Hour), "expiry.later": now.Add(3 * time.Hour), "expiry.never": {}} {
		wantErr(t, a.Put(ctx, records.Record{Key: key, Expires: expires}), nil)
	}
	wantErr(t, b.Sweep(ctx, now.Add(2*time.Hour)), nil)
	if keys, err := a.Keys(ctx, "expiry"); err != nil || !slices.Equal(keys, []string{"expiry.later", "expiry.never"}) {
		t.Errorf("got %v, %v", keys, err)
	}
}
