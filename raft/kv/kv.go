// Package kv is the replicated state machine: a map from keys to values, with client sessions. All servers apply the same
// committed commands in the same order and therefore have the same state.
package kv

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"

	"raftplayground/raft/memory"
)

// Op is the type of a command.
type Op uint8

const (
	// Put sets Key to Value.
	Put Op = iota
	// Get reads Key through the log.
	Get
	// CAS sets Key to Value if its current value is Expect. The value of an absent key is "".
	CAS
	// Delete removes Key.
	Delete
	// Register opens a session for the client with number Session. The result is the number of the session.
	Register

	opsEnd
)

var opNames = [opsEnd]string{"write", "read", "cas", "delete", "register"}

func (o Op) String() string {
	if o < opsEnd {
		return opNames[o]
	}
	return "unknown"
}

// Command is the content of a log entry: operation number Serial in the client's session Session. A client numbers its operations
// from 1 and runs only one at a time. So a new operation confirms that it no longer needs the earlier results.
type Command struct {
	Op      Op
	Session uint64
	Serial  uint64
	Key     string
	Value   string
	Expect  string
}

// Encode returns the command in the format of log entries.
func (c Command) Encode() []byte {
	b := make([]byte, 0, 8+len(c.Key)+len(c.Value)+len(c.Expect))
	b = append(b, byte(c.Op))
	b = binary.AppendUvarint(b, c.Session)
	b = binary.AppendUvarint(b, c.Serial)
	b = appendString(b, c.Key)
	b = appendString(b, c.Expect)
	return append(b, c.Value...)
}

// ErrData means that the data is no valid command or snapshot.
var ErrData = errors.New("kv: malformed data")

// Decode decodes a command.
func Decode(data []byte) (Command, error) {
	if len(data) == 0 || Op(data[0]) >= opsEnd {
		return Command{}, fmt.Errorf("%w: the operation is missing", ErrData)
	}
	r := reader{rest: string(data[1:])}
	c := Command{Op: Op(data[0]), Session: r.uint(), Serial: r.uint(), Key: r.string(), Expect: r.string()}
	c.Value = r.rest
	return c, r.err
}

// Outcome is the result code of a command.
type Outcome uint8

const (
	OK       Outcome = iota
	Mismatch         // CAS: the key has another value, which is the result
	Expired          // the session does not exist or has expired; nothing was done
)

var outcomeNames = [...]string{"ok", "mismatch", "expired"}

func (o Outcome) String() string { return outcomeNames[o] }

// Result is the answer to the client. Again is true if the command had already been applied. Then nothing was changed, and the
// other fields are those of the first answer. Index is the log index at which it took effect; 0 if it did not.
type Result struct {
	Outcome Outcome
	Value   string
	Again   bool
	Index   uint64
}

// Store is the state machine.
type Store struct {
	values           map[string]string
	sessions         map[uint64]session
	index            *keyIndex
	limit            int
	noDuplicateCheck bool
	borrowed         bool // other stores share the maps: they must be copied before a change
}

// session is the stored state of a client. It ensures that a command which the client has sent repeatedly takes effect only once
// (dissertation §6.3).
type session struct {
	used   uint64 // log index of its last command
	serial uint64
	result Result
}

// New returns an empty store for at most limit sessions. Clients 1 to known initially have the sessions 1 to known. Other clients
// must register.
func New(limit, known int) *Store {
	s := &Store{limit: limit, borrowed: true}
	if known < len(unused) {
		s.sessions = unused[known]
	} else {
		s.sessions = unusedSessions(known)
	}
	return s
}

// unused are the sessions with which stores begin, by their number. All stores share them until they change something.
var unused = func() (all [16]map[uint64]session) {
	for known := range all {
		all[known] = unusedSessions(known)
	}
	return all
}()

func unusedSessions(known int) map[uint64]session {
	sessions := make(map[uint64]session, known)
	for id := range known {
		sessions[uint64(id+1)] = session{}
	}
	return sessions
}

// own prepares the maps for a change.
func (s *Store) own() {
	if !s.borrowed {
		return
	}
	s.borrowed = false
	s.values = maps.Clone(s.values)
	if s.values == nil {
		s.values = map[string]string{}
	}
	s.sessions = maps.Clone(s.sessions)
}

// Forget turns off the detection of duplicate commands, to show what it protects.
func (s *Store) Forget(on bool) { s.noDuplicateCheck = on }

// Apply applies the command committed at index.
func (s *Store) Apply(index uint64, c Command) Result {
	if c.Op == Register {
		return s.register(index, c.Session)
	}
	last, open := s.sessions[c.Session]
	switch {
	case !open:
		return Result{Outcome: Expired}
	case c.Serial <= last.serial && !s.noDuplicateCheck: // RuleExactlyOnce
		again := last.result
		again.Again, again.Index = true, last.used
		if c.Serial < last.serial {
			again = Result{Outcome: Expired, Again: true} // the client received that answer earlier
		}
		return again
	}
	s.own()
	result := s.execute(c)
	result.Index = index
	s.sessions[c.Session] = session{index, c.Serial, result}
	return result
}

// Value returns the value of a key; "" if it is absent.
func (s *Store) Value(key string) string { return s.values[key] }

// register opens a session whose number is derived from the log index. If there are too many, it closes the least recently used
// one. All servers choose the same one, because this depends only on the log.
func (s *Store) register(index, client uint64) Result {
	s.own()
	if len(s.sessions) >= s.limit {
		oldest := slices.MinFunc(sortedKeys(s.sessions), func(a, b uint64) int {
			return int(int64(s.sessions[a].used) - int64(s.sessions[b].used))
		})
		delete(s.sessions, oldest)
	}
	id := SessionAt(index, client)
	s.sessions[id] = session{used: index}
	return Result{Value: fmt.Sprint(id), Index: index}
}

// SessionAt returns the session that a client's Register at this log index opens. Index 0 stands for the initial session of a
// known client.
func SessionAt(index, client uint64) uint64 { return index<<clientBits | client&(1<<clientBits-1) }

// ClientOf returns the client of a session.
func ClientOf(session uint64) uint64 { return session & (1<<clientBits - 1) }

// clientBits is the size of the client's number in a session's number, so that the log shows whose command it is.
const clientBits = 8

func (s *Store) execute(c Command) Result {
	switch c.Op {
	case Get:
		return Result{Value: s.values[c.Key]}
	case Delete:
		before := s.values[c.Key]
		delete(s.values, c.Key)
		return Result{Value: before}
	case CAS:
		if before := s.values[c.Key]; before != c.Expect {
			return Result{Outcome: Mismatch, Value: before}
		}
	}
	before := len(s.values)
	s.values[c.Key] = c.Value
	if len(s.values) > before {
		s.index = s.index.with(c.Key, s.values)
	}
	return Result{Value: c.Value}
}

// Values returns a copy of the map.
func (s *Store) Values() map[string]string {
	if s.values == nil {
		return map[string]string{}
	}
	return maps.Clone(s.values)
}

// Clone returns an independent copy. Until one of them changes, they share their memory.
func (s *Store) Clone() *Store {
	c := s.Copy()
	return &c
}

// Copy is Clone for a place that exists already.
func (s *Store) Copy() Store {
	if !s.borrowed {
		s.borrowed = true
	}
	return *s
}

// Memory adds the memory of the store.
func (s *Store) Memory(l *memory.Ledger) {
	l.Add(memory.SizeOf[Store]() + mapBytes(len(s.values), 2*memory.SizeOf[string]()) + mapBytes(len(s.sessions), 8+memory.SizeOf[session]()))
	if s.index != nil {
		memory.AddSlice(l, s.index.sorted)
	}
}

// mapBytes estimates the size of a map with n elements, including spare capacity.
func mapBytes(n, element int) int { return max(n*2, 8) * element }

// Snapshot returns the complete state including sessions. Equal stores return equal bytes.
func (s *Store) Snapshot() []byte {
	b := make([]byte, 0, 32*(1+len(s.values)+len(s.sessions)))
	b = binary.AppendUvarint(b, uint64(len(s.values)))
	for _, key := range s.index.keys(s.values) {
		if value, exists := s.values[key]; exists {
			b = appendString(appendString(b, key), value)
		}
	}
	b = binary.AppendUvarint(b, uint64(len(s.sessions)))
	for _, id := range sortedKeys(s.sessions) {
		session := s.sessions[id]
		for _, v := range [...]uint64{id, session.used, session.serial, uint64(session.result.Outcome)} {
			b = binary.AppendUvarint(b, v)
		}
		b = appendString(b, session.result.Value)
	}
	return b
}

func sortedKeys[K cmp.Ordered, V any](m map[K]V) []K {
	keys := make([]K, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

// Restore replaces the state by that of a snapshot. For malformed data it fails with ErrData and changes nothing.
func (s *Store) Restore(data []byte) error {
	r := reader{rest: string(data)}
	values := map[string]string{}
	for range r.uint() {
		key := r.string()
		values[key] = r.string()
		if r.err != nil {
			return r.err
		}
	}
	sessions := map[uint64]session{}
	for range r.uint() {
		id := r.uint()
		sessions[id] = session{used: r.uint(), serial: r.uint(), result: Result{Outcome: Outcome(r.uint()), Value: r.string()}}
		if r.err != nil {
			return r.err
		}
	}
	if r.err != nil || len(r.rest) > 0 {
		return fmt.Errorf("%w: %d trailing bytes", ErrData, len(r.rest))
	}
	s.values = values
	s.index = indexOf(values)
	s.sessions = sessions
	s.borrowed = false
	return nil
}

func appendString(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// reader reads numbers and strings until the first error. The strings share their memory.
type reader struct {
	rest string
	err  error
}

func (r *reader) uint() uint64 {
	v, n := binary.Uvarint([]byte(r.rest))
	if n <= 0 {
		r.err = fmt.Errorf("%w: unexpected end of data", ErrData)
		r.rest = ""
		return 0
	}
	r.rest = r.rest[n:]
	return v
}

func (r *reader) string() string {
	n := r.uint()
	if n > uint64(len(r.rest)) {
		r.err = fmt.Errorf("%w: string length %d exceeds the %d remaining bytes", ErrData, n, len(r.rest))
		return ""
	}
	s := r.rest[:n]
	r.rest = r.rest[n:]
	return s
}
