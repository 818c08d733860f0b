package main

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftplayground/internal/experiment"
	"raftplayground/internal/ranges"
	"raftplayground/raft"
)

// grid draws which servers have copies of which ranges, shortly after a move of the tour.
func grid(ctx context.Context, move string) (string, error) {
	tour := ranges.Tour()
	i := slices.IndexFunc(tour, func(s ranges.Step) bool { return s.Move == move })
	if i < 0 {
		return "", fmt.Errorf("the tour has no move %s", move)
	}
	w, err := ranges.New(ctx, tour[i].Run)
	if err == nil {
		err = w.RunUntil(1_900_000) // the elections are over, and the repairs haven't started
	}
	if err != nil {
		return "", err
	}
	var shapes string
	rows, servers := w.Rows(), tour[i].Run.Settings.Servers
	across, down := 0.8*width/float64(servers), height/float64(len(rows))
	for y, row := range rows {
		for x := range servers {
			id, color := raft.NodeID(x+1), "surface-2"
			switch {
			case row.Leader == id:
				color = "leader"
			case row.Live&ranges.SetOf(id) != 0:
				color = "follower"
			case row.Lost&ranges.SetOf(id) != 0:
				color = "danger"
			}
			shapes += box(float64(x)*across, float64(y)*down, across-3, down-3, color)
		}
	}
	return framed(0.8*width, height, shapes), nil
}

// plot draws an experiment's curves from a few of its runs.
func plot(ctx context.Context, e *experiment.Experiment) (string, error) {
	const mostRuns = 200
	request, err := experiment.Parse(e.Name, url.Values{"runs": {strconv.Itoa(min(e.Runs, mostRuns))}})
	if err != nil {
		return "", err
	}
	points, err := request.Run(ctx, func([]experiment.Point) {})
	if err != nil {
		return "", err
	}
	type point struct{ x, y float64 }
	var curves [][]point
	var most point
	for _, s := range request.Summarize(points).Series {
		var curve []point
		for i, g := range s.Groups {
			switch e.Plot {
			case experiment.CDF:
				for rank, p := range g.Sorted() {
					if !p.Censored {
						curve = append(curve, point{p.Value, float64(rank+1) / float64(g.Runs)})
					}
				}
			case experiment.Chance:
				curve = append(curve, point{float64(i), g.Chance.Percent})
			default:
				curve = append(curve, point{float64(i), g.Median})
			}
		}
		for _, p := range curve {
			most = point{max(most.x, p.x), max(most.y, p.y)}
		}
		curves = append(curves, curve)
	}
	const margin = 8
	shapes := fmt.Sprintf(`<path d="M1 0V%.0fH%.0f" fill="none" stroke="var(--line)" stroke-width="2"/>`, height-1, width)
	for i, curve := range curves {
		var places []string
		for _, p := range curve {
			places = append(places, fmt.Sprintf("%.0f,%.0f", margin+p.x/most.x*(width-2*margin), height-margin-p.y/most.y*(height-2*margin)))
		}
		shapes += fmt.Sprintf(`<polyline points="%s" fill="none" stroke="var(--term-%d)" stroke-width="3" stroke-linejoin="round"/>`, strings.Join(slices.Compact(places), " "), i%6+1)
	}
	return framed(width, height, shapes), nil
}

// code draws the first handler of Build's solution, with a bar for each word.
func code() (string, error) {
	source, err := os.ReadFile("../../../static/src/build/solution.txt")
	if err != nil {
		return "", err
	}
	const letter, lines = 6, 10
	_, handler, _ := strings.Cut(string(source), "\nfunction ")
	handler = regexp.MustCompile(`(?m)^ *//.*\n| @.*`).ReplaceAllString("function "+handler, "")
	var shapes string
	for y, line := range strings.Split(handler, "\n")[:lines] {
		for _, at := range regexp.MustCompile(`"\w*"|\w+`).FindAllStringIndex(line, -1) {
			word, color := line[at[0]:at[1]], "edge"
			switch {
			case slices.Contains([]string{"function", "for", "const", "of", "new"}, word):
				color = "client"
			case word[0] == '"':
				color = "leader"
			case strings.HasPrefix(line[at[1]:], "("):
				color = "accent"
			}
			shapes += box(float64(at[0]*letter), float64(y)*height/lines+3, float64(len(word)*letter), 7, color)
		}
	}
	return framed(0.8*width, height, shapes), nil
}
