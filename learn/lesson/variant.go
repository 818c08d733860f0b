package lesson

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftplayground/internal/budget"
	"raftplayground/raft/sim"
	"raftplayground/raft/simbudget"
)

// A variant of a lesson starts its steps from other seeds, so that students don't all get the same run. The text has
// to stay true, so a seed qualifies only if the solution tells the same story with it: the same servers have the same
// roles, terms and logs at every command and goal. Only the timing differs.

const (
	// maxSeeds is how many alternative seeds a step gets.
	maxSeeds = 16
	// seedSearchBudget bounds the search for one step's seeds. It counts work, so every machine finds the same ones.
	seedSearchBudget = budget.Request / 10
	// clusterCost is the work of creating a cluster, apart from its events.
	clusterCost = 500
)

// WithSeeds returns the variant of the lesson in which steps start from these seeds, by step ID. It returns l itself if
// there are none.
func (l *Lesson) WithSeeds(seeds map[string]uint64) *Lesson {
	if len(seeds) == 0 {
		return l
	}
	variant := *l
	variant.Steps = make([]*Step, len(l.Steps))
	for i, s := range l.Steps {
		variant.Steps[i] = s.withSeed(seeds)
	}
	return &variant
}

// withSeed returns a copy of the step. Its former starts get the seed too, for the sessions that were opened with them.
func (s *Step) withSeed(seeds map[string]uint64) *Step {
	step := *s
	step.cache = new(stepCache)
	if seed, ok := seeds[s.ID]; ok && s.Start != nil {
		start := *s.Start
		start.Seed = seed
		start.Config.Seed = seed
		start.Hash = ""
		step.Start, step.Formerly = &start, nil
		for _, former := range s.Formerly {
			step.Formerly = append(step.Formerly, former.withSeed(seeds))
		}
	}
	return &step
}

// Seeds returns the seeds that can replace a step's own. There are none if the step has no cluster of its own, if its
// text or its stars depend on exact times, or if the search finds none. For a teacher's own lesson, the first call takes up
// to a few tenths of a second.
func (l *Lesson) Seeds(s *Step) []uint64 { return l.seedsOf(s).Seeds }

// PreferredSeeds returns those of Seeds with which no step shows a kind of message that it lacks with its own seed. Hand
// out only these. The others stay valid, because students' stored runs may start from them.
func (l *Lesson) PreferredSeeds(s *Step) []uint64 { return l.seedsOf(s).Preferred }

func (l *Lesson) seedsOf(s *Step) foundSeeds {
	if s.cache.builtInKey != "" {
		return builtInSeeds()[s.cache.builtInKey]
	}
	s.cache.seedsOnce.Do(func() { s.cache.seeds = l.searchSeeds(s) })
	return s.cache.seeds
}

func (l *Lesson) searchSeeds(first *Step) (found foundSeeds) {
	// The steps that continue with this cluster change too.
	part := *l
	part.Steps = slices.DeleteFunc(slices.Clone(l.Steps), func(s *Step) bool { return l.StartStep(s) != first })
	if first.Start == nil || l.Beside || part.dependsOnTimes(first == l.Steps[0]) {
		return found
	}
	meter := simbudget.From(budget.With(context.Background(), seedSearchBudget))
	public := messageKinds{}
	want, ok := part.story(meter, nil, public)
	if !ok {
		return found
	}
	checkCost := meter.Spent() * budget.Units(2+len(first.NearMisses))
	known := part.checkAll("")
	isNew := func(p Problem) bool {
		return !slices.ContainsFunc(known, func(k Problem) bool { return k.File == p.File && k.Line == p.Line })
	}
	for n := uint64(1); len(found.Seeds) < maxSeeds && meter.Err() == nil; n++ {
		seed := first.Start.Seed ^ n // never the step's own, and never out of range
		variant := part.WithSeeds(map[string]uint64{first.ID: seed})
		variant.Step(first.ID).Formerly = nil // no new session starts there
		shown := messageKinds{}
		if _, same := variant.story(meter, want, shown); !same {
			continue
		}
		meter.Spend(checkCost)
		if slices.ContainsFunc(variant.checkAll(""), isNew) {
			continue
		}
		found.Seeds = append(found.Seeds, seed)
		if public.includes(shown) {
			found.Preferred = append(found.Preferred, seed)
		}
	}
	return found
}

// A messageKind is what a learner can tell about a message at a glance, in one step. ok tells a yes from a no.
type messageKind struct {
	step string
	kind sim.MessageType
	ok   bool
}

type messageKinds map[messageKind]bool

func (kinds messageKinds) add(step string, m *sim.Message) {
	ok := m.Raft.Success || m.Paxos != nil && m.Paxos.OK
	kinds[messageKind{step, m.Type, ok}] = true
}

func (kinds messageKinds) includes(others messageKinds) bool {
	for kind := range others {
		if !kinds[kind] {
			return false
		}
	}
	return true
}

// timeMention matches a duration such as "158 ms". It may be a setting, but it may also be a time from the run.
var timeMention = regexp.MustCompile(`\d[\s\x{a0}\x{202f}]*((µs|ms|s|(micro|milli)?seconds?)\b|[微毫]?秒)`)

// dependsOnTimes reports whether other timing could make a text wrong or a star unfair.
func (l *Lesson) dependsOnTimes(withOpening bool) bool {
	var html []string
	for _, s := range l.Steps {
		if s.Stars != nil && s.Stars.Time[0] > 0 {
			return true
		}
		for _, text := range l.texts {
			step := text.Steps[s.ID]
			html = append(append(html, step.Title.HTML), step.Hints...)
			for _, section := range step.sections {
				html = append(append(html, section.heading.HTML), htmlOf(section.passages)...)
			}
			for _, pick := range step.picks() {
				html = append(html, pick.HTML)
				for _, choice := range pick.Choices {
					html = append(html, choice.Reason)
				}
			}
			if withOpening {
				html = append(html, htmlOf(text.opening)...)
			}
		}
	}
	return timeMention.MatchString(PlainText(strings.Join(html, "\n")))
}

// story plays the solutions of steps that share one cluster, and describes the cluster at the start of each step, at
// each command and at each goal. ok is false if a solution fails, or if want isn't nil and the story differs from it.
// It adds the steps' messages to shown.
func (l *Lesson) story(meter *simbudget.Meter, want []string, shown messageKinds) (scenes []string, ok bool) {
	p, err := begin(l.Steps[0])
	meter.Spend(clusterCost)
	if err != nil {
		return nil, false
	}
	meter.Spend(simbudget.Event * budget.Units(p.Cluster.Seq()))
	p.meter = meter
	ok = true // until note sees a scene that differs from want
	note := func(what string) {
		scene := what + describe(p.Cluster)
		ok = ok && (want == nil || len(scenes) < len(want) && want[len(scenes)] == scene)
		scenes = append(scenes, scene)
	}
	p.acted = func(a sim.Action) { note(a.Do) }
	p.Found = func(r Result) {
		note(fmt.Sprintln(r.Goal, r.Missed, r.Event.Kind, r.Event.Server, r.Event.From, r.Event.To, r.Event.Peer))
	}
	for _, s := range l.Steps {
		p.enter(s)
		note(s.ID)
		for _, m := range p.Cluster.InFlight() {
			shown.add(s.ID, m)
		}
		p.saw = func(e *sim.Event) {
			if e.Message != nil {
				shown.add(s.ID, e.Message)
			}
		}
		for _, instruction := range s.Solution {
			if !ok || p.execute(instruction) != nil {
				return nil, false
			}
		}
	}
	return scenes, ok && (want == nil || len(scenes) == len(want))
}

// describe returns what a lesson's text may say about a cluster, apart from times.
func describe(c *sim.Cluster) string {
	var b strings.Builder
	for id := range ServerIDs(c) {
		fmt.Fprintln(&b, *serverOf(c, id, names{log: true, members: true}))
	}
	return b.String()
}
