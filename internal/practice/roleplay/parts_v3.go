package roleplay

import (
	"slices"

	"raftplayground/internal/practice"
	"raftplayground/raft/sim"
)

// A round asks a single turn, usually the trap. In these parts, every answer to a question has a trap of its own, so that
// the cautious answer isn't nearly always right. Their preludes also favor runs in which one mistake is enough to do damage.

const (
	everyReplyIsNeeded practice.Misconception = "every-reply-is-needed"
	anyRivalDeposes    practice.Misconception = "any-rival-deposes"
)

// thirdVersion returns a copy of a part with more traps at each level.
func thirdVersion(p part, more ...[]trap) *part {
	p.name, p.since = practice.FamilyOf(p.name)+"-v3", 3
	for level, traps := range more {
		p.traps[level] = slices.Concat(p.traps[level], traps)
	}
	return &p
}

// opening replaces the prelude of every trap about a situation. The part must be from thirdVersion.
func (p *part) opening(s situation, prelude func(*world)) *part {
	for _, traps := range p.traps {
		for i := range traps {
			if traps[i].situation == s {
				traps[i].prelude = prelude
			}
		}
	}
	return p
}

var voter3 = func() *part {
	voted := trap{practice.Elections, secondVote, "vote.voted", stalemate}
	return thirdVersion(*voter2,
		[]trap{{practice.UpToDate, longerLogWins, "vote.newerButShorter", staleVoter}}, []trap{voted, voted}, []trap{voted},
	).opening("vote.voted", closeRace).opening("vote.shorter", barelyCommitted)
}()

var candidate3 = func() *part {
	wins := trap{practice.Elections, everyReplyIsNeeded, "role.wins", campaigning}
	rival := trap{practice.Elections, anyRivalDeposes, "role.rival", challenged}
	old := trap{practice.Elections, oldTermCounts, "role.oldLeader", challenged}
	lost := trap{practice.Elections, onlyHigherTermsCount, "role.leaderSeen", lostRace}
	return thirdVersion(candidate, []trap{wins, rival, lost}, []trap{wins, wins, wins, rival, old}, []trap{wins, wins, rival, old, lost})
}()

// follower3 has five servers. With three, an entry on the leader and the learner is already on a majority.
var follower3 = func() *part {
	mismatch := trap{practice.LogRepair, alwaysAppend, "append.mismatch", twoLeadersBehind}
	p := thirdVersion(follower, nil, nil, []trap{mismatch, mismatch})
	p.servers = 5
	return p.opening("learn.uncommitted", busyLeader).opening("learn.unverified", func(w *world) {
		if staleWithHeartbeat(w); w.random.Happens(0.5) {
			w.restart(w.you) // the commit index starts over, so that the heartbeat advances it
		}
	})
}()

var leader3 = thirdVersion(*leader2, []trap{{practice.Replication, everyReplyIsNeeded, "commit.majority", steadyLead}})

var restarted3 = thirdVersion(restarted,
	[]trap{{practice.Persistence, replyBeforeSaving, "save.entries", nil}},
	[]trap{{practice.Persistence, replyBeforeSaving, "save.termAndVote", nil}},
	[]trap{{practice.Persistence, replyBeforeSaving, "save.termAndVote", nil}, {practice.Persistence, saveEverything, "save.entriesAndCommit", nil}},
)

var acceptor3 = func() *part {
	prepare := trap{practice.Paxos, promiseIsNotBinding, "prepare.lower", nil}
	accept := trap{practice.Paxos, promiseIsNotBinding, "accept.lower", nil}
	return thirdVersion(*acceptor2, []trap{{practice.Paxos, acceptorKeepsValue, "accept.replace", outvoted}}, []trap{prepare}, []trap{accept}).
		opening("prepare.lower", outbid).opening("accept.lower", outbid).opening("prepare.report", onlyWitness)
}()

var proposer3 = func() *part {
	chosen := []trap{{practice.Paxos, everyReplyIsNeeded, "chosen.majority", unopposed}}
	return thirdVersion(*proposer2, chosen, chosen, chosen).opening("chosen.short", unopposed)
}()

// closeRace has two candidates in one term, of which the first has the learner's vote.
func closeRace(w *world) {
	stalemate(w)
	others := w.cast()
	for range w.among(1, 2, 3) {
		w.loseAll()
		w.timeout(others[0])
		w.timeout(others[1])
	}
	w.send(others[0], w.you)
}

// barelyCommitted commits an entry on the smallest majority, which includes the learner. Then a server without it campaigns.
func barelyCommitted(w *world) {
	others := w.cast()
	w.open(others[0])
	for range w.among(1, 1, 2) {
		w.write(others[0])
	}
	w.replicate(others[0], append(others[1:2:2], w.you))
	w.loseAll()
	w.timeout(others[2])
	stalemate(w)
}

// busyLeader sends the learner a new entry, often with the news that the one before it is committed.
func busyLeader(w *world) {
	leader := w.cast()[0]
	w.open(leader)
	w.write(leader)
	w.exchange(leader, w.you, 2)
	w.shielded = true
	w.replicate(leader, w.cast())
	w.loseAll()
	w.write(leader)
}

// campaigning leaves the learner one vote short, with more replies on their way.
func campaigning(w *world) {
	history(2)(w)
	w.win(w.you, w.cast()[:1])
	w.shielded = true
	w.spread(w.you, 0.8)
}

// challenged elects the learner while messages from the old leader and from a rival are in flight.
func challenged(w *world) {
	others := w.cast()
	w.open(others[0])
	w.do(sim.Action{Do: sim.DoBeat, Server: others[0]})
	w.timeout(others[1])
	w.win(w.you, others[2:])
}

// outbid has the learner promise one proposer while both requests of another, with a lower ballot, are in flight.
func outbid(w *world) {
	onlyAccept(w)
	others := w.cast()
	w.win(others[0], others[1:3])
	w.write(others[0])
	w.timeout(others[1])
	w.send(others[1], w.you)
}

// onlyWitness has the learner accept a value, and then lets a server prepare that knows nothing of that value.
func onlyWitness(w *world) {
	onlyAccept(w)
	others := w.cast()
	w.win(others[0], others[1:3])
	w.write(others[0])
	w.send(others[0], w.you)
	w.timeout(others[1])
}

// unopposed leaves the learner one promise short, while nobody has accepted a value that would bind a later proposer.
func unopposed(w *world) {
	for range w.below(3) {
		w.win(w.anyone(), w.except())
	}
	w.loseAll()
	w.win(w.you, w.cast()[:1])
	w.shielded = true
	w.spread(w.you, 0.8)
}
