package stories

import (
	"slices"
	"sync"

	"raftplayground/internal/counterexample"
	"raftplayground/internal/export/essay"
	"raftplayground/internal/export/story"
)

// failures returns the names of the stories behind "Show it fail".
func failures() (names []string) {
	for _, rule := range counterexample.RulesWithStory() {
		names = append(names, counterexample.StoryPrefix+rule)
	}
	return names
}

// titles has the title of each built-in story.
var titles = sync.OnceValue(func() map[string]story.Text {
	all := map[string]story.Text{}
	for _, name := range slices.Concat(essay.Stories(), failures()) {
		s, _ := story.ParseFile(builtIn(name)) // their packages test these files
		all[name] = s.Title
	}
	return all
})
