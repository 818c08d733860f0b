package roleplay

import (
	"slices"
	"testing"

	"raftplayground/internal/practice"
	"raftplayground/web/i18n"
)

// A strategy answers without reasoning about terms or ballots.
type strategy func(*Scene) Answer

// choosing picks the first of these choices that is offered, and otherwise the first answer.
func choosing(choices ...string) strategy {
	return func(s *Scene) Answer {
		answers := s.Answers()
		for _, choice := range choices {
			if i := slices.IndexFunc(answers, func(a Answer) bool { return a.Choice == choice }); i >= 0 {
				return answers[i]
			}
		}
		return answers[0]
	}
}

func lastAnswer(s *Scene) Answer { return s.Answers()[len(s.Answers())-1] }

func changeNothing(s *Scene) Answer {
	if s.Ask == AskProgress {
		p := s.State.peer(s.Message.From)
		return Answer{Match: p.Match, Next: p.Next}
	}
	return choosing(s.State.Role, "refuse", "reject", "wait")(s)
}

func longestLog(s *Scene) Answer {
	if m := s.Message; (s.Ask == AskVote || s.Ask == AskAppend) && m.Index+len(m.Entries) < len(s.State.Log) {
		return choosing("refuse", "reject")(s)
	}
	return choosing("grant", "accept")(s)
}

// followMajority believes every reply, and goes with whatever a majority has.
func followMajority(s *Scene) Answer {
	m, state := s.Message, &s.State
	switch s.Ask {
	case AskRole:
		if m.OK && len(state.Votes)+1 > s.Servers/2 {
			return Answer{Choice: "leader"}
		}
	case AskProgress:
		if m.OK {
			return Answer{Match: m.Index, Next: m.Index + 1}
		}
		return Answer{Match: state.peer(m.From).Match, Next: m.Index}
	case AskCommit:
		held := []int{len(state.Log), m.Index}
		for _, p := range state.Peers {
			if p.Server != m.From {
				held = append(held, p.Match)
			}
		}
		slices.Sort(held)
		return Answer{Commit: max(state.CommitIndex, held[s.Servers/2])}
	case AskChosen:
		if len(state.Replies)+1 > s.Servers/2 {
			return Answer{Choice: "chosen"}
		}
	case AskPropose:
		if len(state.Replies)+1 > s.Servers/2 {
			value, copies := state.Wants, map[string]int{}
			for _, r := range append(slices.Clip(state.Replies), Reply{m.From, m.Proposal}) {
				if r.Accepted != nil {
					if copies[r.Accepted.Value]++; copies[r.Accepted.Value] > copies[value] {
						value = r.Accepted.Value
					}
				}
			}
			return Answer{Choice: "propose", Value: value}
		}
	case AskBallot:
		return lastAnswer(s)
	}
	return changeNothing(s)
}

func saveWhatChanged(s *Scene) Answer {
	switch s.Ask {
	case AskSave:
		return Answer{Keep: differences(s.Items, &s.State, s.Handled)}
	case AskRestart:
		return lastAnswer(s)
	}
	return changeNothing(s)
}

func TestFixedStrategiesFail(t *testing.T) {
	strategies := map[string]strategy{
		"first": choosing(), "last": lastAnswer, "nothing": changeNothing, "longest": longestLog, "majority": followMajority, "changed": saveWhatChanged,
		"yes": choosing("grant", "report", "promise", "raise", "accept", "leader", "propose", "chosen"),
		"no":  choosing("refuse", "reject", "follower", "wait"),
	}
	const seeds = 40
	for _, kind := range Kinds() {
		for level := 2; level <= practice.Levels; level++ {
			failed := map[string]int{}
			for seed := range uint64(seeds) {
				turns, _ := generate(t, kind, level, 1000+seed, i18n.English)
				for name, answer := range strategies {
					if slices.ContainsFunc(turns, func(turn practice.Turn) bool {
						mark, err := turn.Mark(encode(t, answer(sceneOf(turn))))
						if err != nil {
							t.Fatal(name, err)
						}
						return !mark.Right
					}) {
						failed[name]++
					}
				}
			}
			t.Logf("%s, level %d: of %d, fails %v", kind.Name, level, seeds, failed)
			for name := range strategies {
				if 2*failed[name] < seeds {
					t.Errorf("%s, level %d: the strategy %q fails only %d of %d", kind.Name, level, name, failed[name], seeds)
				}
			}
		}
	}
}
