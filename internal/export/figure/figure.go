// Package figure exports a story as one HTML file. The file holds the player and the run's events, so it plays from a disk or
// any static host and makes no network requests.
package figure

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"raftplayground/internal/budget"
	"raftplayground/internal/export/story"
	"raftplayground/static"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

// compressionCost is the cost of compressing the script, which every figure has.
const compressionCost = 300_000

// HTML replays a story within the budget of ctx and returns the figure. The theme is auto, light or dark.
func HTML(ctx context.Context, s story.Story, words *i18n.Printer, theme string) ([]byte, error) {
	budget.From(ctx).Spend(compressionCost)
	stills, data, err := s.Record(ctx, words)
	if err != nil {
		return nil, err
	}
	packed, err := compress(payload{Script: static.Text("recording.js"), Recording: data})
	if err != nil {
		return nil, err
	}
	var still strings.Builder
	if err := stills.HTML().Render(ctx, &still); err != nil {
		return nil, err
	}
	var page bytes.Buffer
	d := ui.RecordingData{Printer: words, Theme: theme, Title: stills.Title, Payload: packed, Still: still.String()}
	err = ui.RecordingPage(d).Render(ctx, &page)
	return page.Bytes(), err
}

// payload is the compressed part of a figure. static/src/recording-loader.ts unpacks it.
type payload struct {
	Script    string          `json:"script"`
	Recording json.RawMessage `json:"recording"`
}

func compress(p payload) (string, error) {
	var out bytes.Buffer
	zip := gzip.NewWriter(&out)
	encoder := json.NewEncoder(zip)
	encoder.SetEscapeHTML(false)
	if err := errors.Join(encoder.Encode(p), zip.Close()); err != nil {
		return "", fmt.Errorf("compress the figure: %w", err)
	}
	return base64.StdEncoding.EncodeToString(out.Bytes()), nil
}
