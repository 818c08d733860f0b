package main

import (
	"io"
	"strings"
	"testing"
)

func TestProgressStaysOnOneLine(t *testing.T) {
	reader, writer := io.Pipe()
	said := make(chan string)
	go func() {
		all, _ := io.ReadAll(reader)
		said <- string(all)
	}()
	asked := make(chan struct{})
	var once bool
	stop := redrawStatus(func() string {
		if !once {
			once = true
			defer close(asked)
		}
		return "working"
	}, writer)
	<-asked
	stop()
	writer.Close()
	if text := <-said; !strings.HasPrefix(text, "\rworking") || !strings.HasSuffix(text, "\r       \r") || strings.Contains(text, "\n") {
		t.Errorf("%q", text)
	}
}

func TestBarFillsInProportion(t *testing.T) {
	for done, want := range map[int]string{
		0:    "[                              ] 0 of 1000 runs",
		999:  "[############################# ] 999 of 1000 runs",
		1000: "[##############################] 1000 of 1000 runs",
	} {
		if got := progressBar(done, 1000); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
