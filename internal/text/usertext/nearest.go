package usertext

import "strings"

// Nearest is the name that somebody who typed a word most likely meant: one that holds the word, else the one that takes the fewest
// letters to change, to add or to leave out. Case does not matter. It is empty if that would be more than half of the word.
func Nearest(word string, names []string) string {
	nearest, least := "", len(word)/2+1
	word = strings.ToLower(word)
	for _, name := range names {
		d := Distance(word, strings.ToLower(name))
		if word != "" && strings.Contains(strings.ToLower(name), word) {
			d = 0
		}
		if d < least {
			nearest, least = name, d
		}
	}
	return nearest
}

// Distance returns the Levenshtein distance between two strings, counted in bytes.
func Distance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			changed := diagonal
			if a[i] != b[j] {
				changed++
			}
			diagonal = row[j+1]
			row[j+1] = min(changed, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
