package main

import (
	"flag"
	"fmt"
	"io"

	"raftplayground/internal/web/practice"
	"raftplayground/lesson"
)

// printCards is `playground lesson cards`.
func printCards(args []string, stdout, stderr io.Writer) int {
	flags := flag.NewFlagSet("playground lesson cards", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() { fmt.Fprint(stderr, lessonUsage) }
	lang := flags.String("lang", "en", "language of the cards")
	if err := flags.Parse(args); err != nil {
		return parseFailed(err)
	}
	if flags.NArg() != 1 {
		return misused(stderr, "lesson cards: specify one directory, for example: playground lesson cards my-lesson")
	}
	files, shown, err := lessonFiles(flags.Arg(0))
	if err != nil {
		fmt.Fprintln(stderr, "playground: lesson cards:", err)
		return exitUnusable
	}
	all, problems := lesson.LoadAll(files, practice.LessonOptions())
	if problems != nil {
		return checkLessons(nil, problems, files, shown, routeOptions{}, stdout)
	}
	for _, l := range all {
		outline, err := l.Outline(*lang)
		if err != nil {
			fmt.Fprintln(stderr, "playground: lesson cards:", err)
			return exitFailed
		}
		fmt.Fprintln(stdout, outline)
	}
	return exitOK
}
