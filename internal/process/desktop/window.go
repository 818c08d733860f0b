package desktop

import (
	"bufio"
	"fmt"
	"io"

	"github.com/cli/browser"
)

// The output of xdg-open and its equivalents would only clutter ours.
func init() { browser.Stdout, browser.Stderr = io.Discard, io.Discard }

// OpenBrowser opens a URL in the background, because on some systems the opener doesn't exit until the browser does.
func OpenBrowser(url string, stderr io.Writer) (done <-chan struct{}) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := browser.OpenURL(url); err != nil {
			fmt.Fprintf(stderr, "playground: can't open a browser (%v); open %s manually\n", err, url)
		}
	}()
	return ended
}

// WaitForEnter keeps an error message on the screen. A console window that a double click opened closes when the
// program exits.
func WaitForEnter(stdin io.Reader, stdout io.Writer) {
	fmt.Fprintln(stdout, "\nPress Enter to close this window.")
	_, _ = bufio.NewReader(stdin).ReadString('\n') // an error means that there is no console to keep open
}
