package assignment

import (
	"cmp"
	"slices"

	"raftplayground/lesson"
)

// Mistake is a prediction that some students got wrong.
type Mistake struct {
	Lesson          *lesson.Lesson
	Step            *lesson.Step
	Wrong, Answered int
	// Pick is the most common wrong prediction, and Answer is what most often happened instead.
	Pick, Answer string
}

// Mistakes returns the predictions that students got wrong, most frequent first.
func (r *Results) Mistakes() (all []Mistake) {
	for _, l := range r.Lessons {
		for _, step := range l.Steps {
			m := Mistake{Lesson: l, Step: step}
			picks, answers := map[string]int{}, map[string]int{}
			for _, row := range r.Rows {
				p, answered := row.Best.Work.Prediction(l, step)
				if !answered {
					continue
				}
				m.Answered++
				if !p.Right {
					m.Wrong++
					picks[p.Pick]++
					answers[p.Answer]++
				}
			}
			if m.Wrong > 0 {
				m.Pick, m.Answer = mostCommon(step.Ask, picks), mostCommon(step.Ask, answers)
				all = append(all, m)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b Mistake) int { return cmp.Compare(b.Wrong, a.Wrong) })
	return all
}

func mostCommon(options []*lesson.Goal, count map[string]int) string {
	return slices.MaxFunc(options, func(a, b *lesson.Goal) int { return cmp.Compare(count[a.ID], count[b.ID]) }).ID
}

// Stop is a step at which some students left a lesson unfinished.
type Stop struct {
	Lesson           *lesson.Lesson
	Step             *lesson.Step
	Stopped, Started int // Started counts everyone who opened the lesson
}

// Stops returns the steps at which students gave up, most frequent first.
func (r *Results) Stops() (all []Stop) {
	for i, l := range r.Lessons {
		started, stopped := 0, map[*lesson.Step]int{}
		for _, row := range r.Rows {
			if row.Best.Work.Lessons[l.Name] == nil {
				continue
			}
			started++
			if !row.Best.Lessons[i].Done() {
				stopped[row.Best.stoppedAt(l)]++
			}
		}
		for _, step := range l.Steps {
			if stopped[step] > 0 {
				all = append(all, Stop{l, step, stopped[step], started})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b Stop) int { return cmp.Compare(b.Stopped, a.Stopped) })
	return all
}

// stoppedAt returns the step that the student opened last. If they finished that one, it returns the first unfinished step.
func (e Entry) stoppedAt(l *lesson.Lesson) *lesson.Step {
	if step := l.Step(e.Work.Lessons[l.Name].LastStep); step != nil && !e.Work.StepDone(l, step) {
		return step
	}
	return e.Work.NextStep(l)
}
