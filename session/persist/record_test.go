package persist

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftplayground/raft/random"
	"raftplayground/raft/sim"
	"raftplayground/session/journal"
)

// FuzzRecords resumes a session from an arbitrary header and records. Either the session is resumed, and resuming it
// again gives the same result, or it is quarantined.
func FuzzRecords(f *testing.F) {
	head := encode(someHeader())
	crash := sim.Action{At: 300_000, Do: "crash", Server: 1}
	write := sim.Action{At: 400_000, Do: "write", Key: "x", Value: ptr("1")}
	parted := position{At: 200_000}
	f.Add(head, bytes.Join([][]byte{encode(record{Do: &doRecord{1, crash}}), encode(record{Left: &leftRecord{Branch: 1, End: 500_000}}),
		encode(record{Fork: &forkRecord{2, 1, parted}}), encode(record{Do: &doRecord{2, write}}), encode(record{Left: &leftRecord{2, 600_000, 1}})}, []byte("\n")),
		encode(mark{Branch: 1, Position: parted, End: 700_000, Speed: 1}))
	f.Add(head, encode(record{Restart: &restartRecord{restartHash, someHeader().beginning}}), []byte(`{"branch":9}`))
	f.Add([]byte(`{"version":1,"engine":99,"start":{"servers":[]}}`), []byte(`{"again":null}`), []byte(`{"speed":-1}`))
	f.Fuzz(func(t *testing.T, head, records, at []byte) {
		if len(head)+len(records) > 10_000 || tooLong(head, records, at) {
			return
		}
		var j journal.Memory
		ctx, name := t.Context(), "fuzzed"
		token, err := j.Create(ctx, name, head)
		if err != nil {
			return
		}
		var reached journal.Position
		for raw := range bytes.SplitSeq(records, []byte("\n")) {
			if next, err := j.Append(ctx, name, token, reached, raw); err == nil {
				reached = next
			}
		}
		_ = j.Reached(ctx, name, token, reached, at) // an invalid mark is refused
		s := open(t, &j, options())
		kept, run, err := resume(t, s, name)
		if err != nil {
			if !errors.Is(err, ErrDamaged) {
				t.Fatal(err)
			}
			return
		}
		if err := kept.Note(markAt(run)); err != nil {
			t.Fatal(err)
		}
		_, again, err := resume(t, s, name)
		if err != nil || again.Timeline.Cluster().Hash() != run.Timeline.Cluster().Hash() || markAt(again) != markAt(run) {
			t.Fatalf("resumed again at %+v, %v; want %+v", markAt(again), err, markAt(run))
		}
	})
}

// tooLong excludes valid but long runs, which would only slow down the fuzzer.
func tooLong(texts ...[]byte) bool {
	for _, text := range texts {
		digits := 0
		for _, b := range text {
			if b >= '0' && b <= '9' || b == 'e' || b == 'E' {
				digits++
			} else {
				digits = 0
			}
			if digits > 6 {
				return true
			}
		}
	}
	return false
}

// Records are the same after encoding and decoding.
func TestRecordsAreDecodedUnchanged(t *testing.T) {
	cluster, err := sim.New(sim.DefaultConfig(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []record{
		{Do: &doRecord{3, sim.Action{At: 5, Do: "crash", Server: 2}}},
		{Fork: &forkRecord{2, 1, position{At: 7, Commands: 3}}},
		{Left: &leftRecord{Branch: 1, End: 9}},
		{Goal: &goalRecord{Branch: 1, Found: position{At: 9, Commands: 1}, Lesson: "first", Step: "elect", Goal: "elected", Missed: true}},
		{Left: &leftRecord{1, 9, 2}},
		{Restart: &restartRecord{restartHash, beginningOf(cluster.Durable(), 0)}},
	} {
		var back record
		if err := decodeStrictly(encode(r), &back); err != nil {
			t.Errorf("%s: %v", encode(r), err)
		}
		if !json.Valid(encode(back)) || !bytes.Equal(encode(back), encode(r)) {
			t.Errorf("%s is decoded as %s", encode(r), encode(back))
		}
	}
	if len(encode(mark{1 << 30, position{At: 1 << 50, Commands: 1 << 40}, 1 << 50, 1.0 / 3, true})) > journal.MaxMark {
		t.Error("the longest mark is too long")
	}
}

// The journal accepts a restart with any amount of durable state: the state is packed and, if still too long, split
// into several records.
//
//racelist:off
func TestARestartWithALongLog(t *testing.T) {
	if testing.Short() {
		t.Skip("stores thousands of entries")
	}
	chance := random.Source(1)
	values := make([]string, 5000)
	for i := range values {
		var text []rune
		for range 64 {
			text = append(text, rune(chance.Between(0x4e00, 0x9fff)))
		}
		values[i] = string(text)
	}
	for servers, wantRecords := range map[int]int{1: 1, 5: 2} {
		var log strings.Builder
		for i, value := range values[:len(values)*min(servers, 2)/2] {
			fmt.Fprintf(&log, `,{"term":1,"type":"write","data":{"client":"C1","serial":%d,"key":"x","value":"%s"}}`, i+1, value)
		}
		server := decode[sim.ServerStart](t, []byte(`{"currentTerm":1,"log":[`+log.String()[1:]+`]}`))
		start := sim.Start{Servers: slices.Repeat([]sim.ServerStart{server}, servers)}
		want := string(encode(start))
		b := someHeader().beginning
		b.Servers, b.Start = servers, &start
		records := restartRecords(b)
		if len(records) < wantRecords {
			t.Errorf("%d servers: %d records, want %d at least", servers, len(records), wantRecords)
		}
		var written [][]byte
		for _, r := range records {
			if written = append(written, encode(r.line)); len(encode(r.line)) > journal.MaxRecord {
				t.Errorf("%d servers: a record of %d bytes", servers, len(encode(r.line)))
			}
		}
		kept := keyframe{Hash: "some", Next: b.packed()}.encode()
		if len(kept) > journal.MaxKeyframe {
			t.Errorf("%d servers: a keyframe of %d bytes", servers, len(kept))
		}
		h, err := historyOf(encode(someHeader()), written)
		if err != nil || h.Engine != sim.EngineVersion || string(encode(h.tree.Start)) != want {
			t.Fatalf("%d servers: the start differs: %v", servers, err)
		}
		cfg := h.tree.Config
		cfg.Servers, cfg.Start = h.tree.Servers, h.tree.Start
		if _, err := sim.New(cfg, nil); err != nil {
			t.Errorf("%d servers: %v", servers, err)
		}
	}
}
