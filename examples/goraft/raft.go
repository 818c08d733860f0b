package main

import (
	"slices"

	"raftplayground/examples/host"
)

// Raft is one server's consensus: Figure 2 of the paper. It knows no clock, disk or network. Each input returns what
// its host must do.
type Raft struct {
	id      string
	others  []string
	mistake Mistake

	// On disk.
	term     int
	votedFor string  // "" for nobody
	log      []Entry // log[0] is no entry: the first one has index 1

	// In memory.
	role   Role
	commit int             // commitIndex
	votes  map[string]bool // of a candidate: who voted for it
	next   map[string]int  // of a leader: nextIndex
	match  map[string]int  // of a leader: matchIndex

	out Output
}

// Role is what a server is in its term.
type Role string

const (
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Leader    Role = "leader"
)

// Entry is one command in the log, with the term in which a leader took it.
type Entry struct {
	Term    int          `json:"term"`
	Command host.Command `json:"command"`
}

// Output is what the host must do, in this order.
type Output struct {
	Save       bool    // write term and vote to the disk,
	SaveFrom   int     // and the log from this index on, unless it is 0
	ResetTimer bool    // set the election timer anew, to a random time
	Send       []Send  // send these messages
	Apply      []Entry // apply these entries: they are committed
	ApplyFrom  int     // the index of the first of them
}

// Send is a message and whom it is for.
type Send struct {
	To      string
	Message any // RequestVote, RequestVoteReply, AppendEntries or AppendEntriesReply
}

type RequestVote struct {
	Term         int `json:"term"`
	LastLogIndex int `json:"lastLogIndex"`
	LastLogTerm  int `json:"lastLogTerm"`
}

type RequestVoteReply struct {
	Term        int  `json:"term"`
	VoteGranted bool `json:"voteGranted"`
}

type AppendEntries struct {
	Term         int     `json:"term"`
	PrevLogIndex int     `json:"prevLogIndex"`
	PrevLogTerm  int     `json:"prevLogTerm"`
	Entries      []Entry `json:"entries"`
	LeaderCommit int     `json:"leaderCommit"`
}

type AppendEntriesReply struct {
	Term         int  `json:"term"`
	Success      bool `json:"success"`
	PrevLogIndex int  `json:"prevLogIndex"` // of the message that this answers
	NextIndex    int  `json:"nextIndex"`    // what the follower needs next
}

// NewRaft returns a server as it is after a start, with what its disk holds.
func NewRaft(id string, servers []string, disk Disk, mistake Mistake) *Raft {
	others := slices.DeleteFunc(slices.Clone(servers), func(s string) bool { return s == id })
	return &Raft{id: id, others: others, mistake: mistake, role: Follower,
		term: disk.Term, votedFor: disk.VotedFor, log: append([]Entry{{}}, disk.Log...)}
}

// Timeout is the input for an election timer that has run out (§5.2).
func (r *Raft) Timeout() Output {
	if r.role != Leader {
		r.role = Candidate
		r.term++
		r.votedFor = r.id
		r.votes = map[string]bool{r.id: true}
		r.out.Save = true
		r.out.ResetTimer = true
		for _, to := range r.others {
			r.send(to, RequestVote{r.term, r.last(), r.log[r.last()].Term})
		}
		r.countVotes()
	}
	return r.done()
}

// Heartbeat is the input for the time at which a leader must be heard again.
func (r *Raft) Heartbeat() Output {
	r.appendAll()
	return r.done()
}

// Request is the input for a client's command. If this server leads, it returns the index at which the command will be committed, if at
// all; else 0.
func (r *Raft) Request(command host.Command) (index int, out Output) {
	if r.mistake == EagerTimer {
		r.out.ResetTimer = true
	}
	if r.role != Leader {
		return 0, r.done()
	}
	r.log = append(r.log, Entry{r.term, command})
	r.saveFrom(r.last())
	r.advanceCommit()
	r.appendAll()
	return r.last(), r.done()
}

// Receive is the input for a message of another server.
func (r *Raft) Receive(from string, message any) Output {
	if r.mistake == EagerTimer {
		r.out.ResetTimer = true // whatever arrives: a candidate that is refused, a leader of an old term
	}
	switch m := message.(type) {
	case RequestVote:
		r.seeTerm(m.Term)
		r.requestVote(from, m)
	case RequestVoteReply:
		r.seeTerm(m.Term)
		if r.role == Candidate && m.Term == r.term && m.VoteGranted {
			r.votes[from] = true
			r.countVotes()
		}
	case AppendEntries:
		r.seeTerm(m.Term)
		r.appendEntries(from, m)
	case AppendEntriesReply:
		r.seeTerm(m.Term)
		if r.role == Leader && m.Term == r.term {
			r.appendEntriesReply(from, m)
		}
	}
	return r.done()
}

// seeTerm makes a follower of a server that hears of a higher term (§5.1).
func (r *Raft) seeTerm(term int) {
	if term > r.term {
		if r.role == Leader {
			r.out.ResetTimer = true // a leader has none
		}
		r.term = term
		r.votedFor = ""
		r.role = Follower
		r.out.Save = true
	}
}

// requestVote answers a candidate (§5.2, §5.4.1).
func (r *Raft) requestVote(from string, m RequestVote) {
	lastTerm := r.log[r.last()].Term
	upToDate := m.LastLogTerm > lastTerm || m.LastLogTerm == lastTerm && m.LastLogIndex >= r.last()
	free := r.votedFor == "" || r.votedFor == from || r.mistake == VoteTwice
	granted := m.Term == r.term && free && upToDate
	if granted {
		r.votedFor = from
		r.out.Save = true
		r.out.ResetTimer = true
	}
	r.send(from, RequestVoteReply{r.term, granted})
}

// countVotes makes a candidate with a majority the leader (§5.2).
func (r *Raft) countVotes() {
	if !r.majority(len(r.votes)) {
		return
	}
	r.role = Leader
	r.next, r.match = map[string]int{}, map[string]int{}
	for _, s := range r.others {
		r.next[s], r.match[s] = r.last()+1, 0
	}
	r.appendAll()
}

// appendAll sends each follower what it lacks, which may be nothing: a heartbeat (§5.3).
func (r *Raft) appendAll() {
	if r.role == Leader {
		for _, to := range r.others {
			r.appendTo(to)
		}
	}
}

func (r *Raft) appendTo(to string) {
	prev := r.next[to] - 1
	r.send(to, AppendEntries{r.term, prev, r.log[prev].Term, slices.Clone(r.log[prev+1:]), r.commit})
}

// appendEntries answers a leader (§5.3).
func (r *Raft) appendEntries(from string, m AppendEntries) {
	if m.Term < r.term {
		r.send(from, AppendEntriesReply{r.term, false, m.PrevLogIndex, 0})
		return
	}
	r.role = Follower
	r.out.ResetTimer = true
	if m.PrevLogIndex > r.last() {
		r.send(from, AppendEntriesReply{r.term, false, m.PrevLogIndex, r.last() + 1})
		return
	}
	if conflict := r.log[m.PrevLogIndex].Term; conflict != m.PrevLogTerm {
		first := m.PrevLogIndex // of the entries with that term: the leader need not try the others
		for r.log[first-1].Term == conflict {
			first--
		}
		r.send(from, AppendEntriesReply{r.term, false, m.PrevLogIndex, first})
		return
	}
	for i, e := range m.Entries {
		// Only from the first difference on: an old message may hold less than the log has by now.
		if at := m.PrevLogIndex + 1 + i; at > r.last() || r.log[at].Term != e.Term {
			r.log = append(r.log[:at], m.Entries[i:]...)
			r.saveFrom(at)
			break
		}
	}
	verified := m.PrevLogIndex + len(m.Entries)
	r.commitTo(min(m.LeaderCommit, verified))
	r.send(from, AppendEntriesReply{r.term, true, m.PrevLogIndex, verified + 1})
}

// appendEntriesReply takes a follower's answer (§5.3).
func (r *Raft) appendEntriesReply(from string, m AppendEntriesReply) {
	switch {
	case m.Success:
		r.match[from] = max(r.match[from], m.NextIndex-1)
		r.next[from] = max(r.next[from], m.NextIndex)
		r.advanceCommit()
	case m.PrevLogIndex == r.next[from]-1: // else it answers an older message, and says nothing new
		r.next[from] = max(m.NextIndex, r.match[from]+1)
		if r.mistake == SlowBacktrack {
			r.next[from] = m.PrevLogIndex
		}
		r.appendTo(from)
	}
}

// advanceCommit commits what a majority has. An entry of an earlier term can still be replaced, even then: it is committed
// only by one of this term after it (§5.4.2).
func (r *Raft) advanceCommit() {
	for n := r.last(); n > r.commit; n-- {
		have := 1
		for _, s := range r.others {
			if r.match[s] >= n {
				have++
			}
		}
		if r.majority(have) && (r.log[n].Term == r.term || r.mistake == CountOldTerm) {
			r.commitTo(n)
			return
		}
	}
}

func (r *Raft) commitTo(index int) {
	if index > r.commit {
		r.out.Apply = slices.Clone(r.log[r.commit+1 : index+1])
		r.out.ApplyFrom = r.commit + 1
		r.commit = index
	}
}

func (r *Raft) majority(n int) bool { return n > (len(r.others)+1)/2 }

func (r *Raft) last() int { return len(r.log) - 1 }

func (r *Raft) saveFrom(index int) { r.out.Save, r.out.SaveFrom = true, index }

func (r *Raft) send(to string, message any) { r.out.Send = append(r.out.Send, Send{to, message}) }

func (r *Raft) done() Output {
	out := r.out
	r.out = Output{}
	return out
}
