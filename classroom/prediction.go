package classroom

import (
	"context"
	"slices"
	"strings"

	"raftplayground/classroom/register"
	"raftplayground/lesson"
	"raftplayground/raft/sim"
	"raftplayground/session"
)

// kindPrediction asks the question of the teacher's current lesson step. It appears only in commands: frames and records treat
// the question as kindText, with translations.
const kindPrediction = "prediction"

// lessonQuestion builds the question of the step that the teacher is on, in all of the lesson's languages.
func lessonQuestion(ctx context.Context, teacher *session.Session, state *clusterState) (*question, *sim.Refusal) {
	l, err := teacher.Lesson(ctx)
	if err != nil {
		return nil, impossible("the lesson is not available right now; try again")
	}
	var step *lesson.Step
	if l != nil {
		step = l.Step(state.step)
	}
	if step == nil || len(step.Ask) == 0 {
		return nil, impossible("the cluster is not on a lesson step that has a question")
	}
	from := &register.Prediction{Lesson: l.Name, Step: step.ID, Translations: map[string]register.Translation{}}
	for _, lang := range l.Languages() {
		asked, _ := l.Question(step, lang)
		from.Translations[lang] = register.Translation{Text: strings.Join(strings.Fields(asked.Text), " "), Options: asked.Choices}
	}
	for _, choice := range step.Ask {
		from.Answers = append(from.Answers, choice.ID)
	}
	first := from.Translations[l.Languages()[0]]
	return &question{
		kind: kindText, text: first.Text, options: first.Options, prediction: from,
		// The answer may be known already. Like any right answer, it is kept back until the question closes.
		right: slices.IndexFunc(step.Ask, func(g *lesson.Goal) bool { return g.Right || slices.Contains(state.goals, g.ID) }),
	}, nil
}
