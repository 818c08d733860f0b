package figures

// kinds has a constructor for each kind of figure, by its name in lesson.yaml. A constructor sets the default options.
var kinds = map[string]func() Figure{
	"tally":      func() Figure { return &tally{} },
	"majorities": func() Figure { return &majorities{} },
	"storyboard": func() Figure { return &storyboard{} },
}
