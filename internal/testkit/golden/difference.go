package golden

import (
	"fmt"
	"slices"
	"strings"
)

const (
	maxChanges = 3   // printed for a file
	maxLines   = 3   // printed for each side of a change
	maxWidth   = 120 // characters printed of a line
	lookahead  = 500 // lines searched for the end of a change
)

// difference lists the first lines that were removed from want (-) or added in got (+), with their line numbers.
func difference(want, got string) string {
	old, now := slices.Collect(strings.Lines(want)), slices.Collect(strings.Lines(got))
	var out strings.Builder
	changes := 0
	for i, j := 0, 0; i < len(old) || j < len(now); {
		removed, added := nextChange(old[i:], now[j:])
		if len(removed)+len(added) == 0 {
			i, j = i+1, j+1
			continue
		}
		if changes++; changes <= maxChanges {
			printLines(&out, '-', i+1, removed, added)
			printLines(&out, '+', j+1, added, removed)
		}
		i, j = i+len(removed), j+len(added)
	}
	if changes > maxChanges {
		fmt.Fprintf(&out, "(%d of %d changes shown)\n", maxChanges, changes)
	}
	return out.String()
}

// nextChange returns what precedes the nearest line that both sides have, or everything if they have none nearby.
func nextChange(old, now []string) (removed, added []string) {
	for distance := range lookahead {
		for i := range min(distance+1, len(old)) {
			if j := distance - i; j < len(now) && old[i] == now[j] {
				return old[:i], now[:j]
			}
		}
	}
	return old, now
}

func printLines(out *strings.Builder, sign rune, number int, lines, others []string) {
	for i, line := range lines {
		if i == maxLines {
			fmt.Fprintf(out, "%c (%d of %d lines shown)\n", sign, maxLines, len(lines))
			return
		}
		other := ""
		if i < len(others) {
			other = others[i]
		}
		fmt.Fprintf(out, "%c%d: %s\n", sign, number+i, excerpt(line, other))
	}
}

var visible = strings.NewReplacer("\n", "", "\r", `\r`)

// excerpt shortens a long line to the part where it starts to differ from the other line.
func excerpt(line, other string) string {
	text, against := []rune(visible.Replace(line)), []rune(visible.Replace(other))
	same := 0
	for same < min(len(text), len(against)) && text[same] == against[same] {
		same++
	}
	if same > maxWidth*2/3 {
		text = append([]rune("…"), text[same-maxWidth/2:]...)
	}
	if len(text) > maxWidth {
		return string(text[:maxWidth]) + "…"
	}
	if !strings.HasSuffix(line, "\n") {
		return string(text) + " (no newline)"
	}
	return string(text)
}
