// Package raft is what the labs of MIT 6.5840 begin with, as far as a trace needs it, with the calls of trace at their places.
package raft

import "math/rand"

type LogEntry struct {
	Term    int
	Command interface{}
}

type Raft struct {
	me    int
	peers []*Raft // in the lab: ends of a network

	currentTerm int
	votedFor    int
	log         []LogEntry
	commitIndex int
}

type RequestVoteArgs struct {
	ID   int64 // for the trace: by it a message is known where it arrives
	Term int
	//lint:ignore ST1003 the course names it so
	CandidateId               int
	LastLogIndex, LastLogTerm int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

// Make starts a server, with what an earlier life has persisted.
func Make(peers []*Raft, me int, persisted Raft) *Raft {
	rf := &Raft{me: me, peers: peers, currentTerm: persisted.currentTerm, votedFor: persisted.votedFor, log: persisted.log}
	rf.trace("start", true)
	rf.persist()
	return rf
}

func (rf *Raft) Kill() {
	rf.trace("crash", true)
}

func (rf *Raft) persist() {
	rf.trace("term", rf.currentTerm, "votedFor", rf.votedFor, "log", rf.log)
}

func (rf *Raft) startElection() {
	rf.currentTerm++
	rf.votedFor = rf.me
	rf.persist()
	rf.trace("role", "candidate")
	rf.trace("timer", true)
	for i := range rf.peers {
		if i != rf.me && rf.sendRequestVote(i, &RequestVoteArgs{rand.Int63(), rf.currentTerm, rf.me, len(rf.log) - 1, rf.log[len(rf.log)-1].Term}, &RequestVoteReply{}) {
			rf.trace("role", "leader")
		}
	}
}

func (rf *Raft) sendRequestVote(server int, args *RequestVoteArgs, reply *RequestVoteReply) bool {
	rf.trace("send", map[string]interface{}{"type": "RequestVote", "to": server, "id": args.ID, "term": args.Term})
	rf.peers[server].RequestVote(args, reply) // in the lab: Call
	rf.trace("receive", map[string]interface{}{"type": "RequestVoteReply", "from": server, "id": args.ID})
	return reply.VoteGranted
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.trace("receive", map[string]interface{}{"type": "RequestVote", "from": args.CandidateId, "id": args.ID})
	rf.currentTerm, rf.votedFor = args.Term, args.CandidateId
	rf.persist()
	reply.Term, reply.VoteGranted = rf.currentTerm, true
	rf.trace("send", map[string]interface{}{"type": "RequestVoteReply", "to": args.CandidateId, "id": args.ID, "voteGranted": reply.VoteGranted})
}

func (rf *Raft) Start(command interface{}) {
	rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
	rf.persist()
}

func (rf *Raft) commit(applyCh chan<- ApplyMsg) {
	rf.commitIndex++
	rf.trace("commit", rf.commitIndex)
	msg := ApplyMsg{CommandValid: true, Command: rf.log[rf.commitIndex].Command, CommandIndex: rf.commitIndex}
	rf.trace("apply", map[string]interface{}{"index": msg.CommandIndex, "command": msg.Command})
	applyCh <- msg
}
