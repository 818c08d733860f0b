package stories

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"raftplayground/internal/export/story"
	"raftplayground/internal/text/linktext"
	"raftplayground/internal/web/drawing"
	"raftplayground/internal/web/httpx"
	"raftplayground/web/picture"
)

// maxInlineRef fits in the 8 KB request line of common proxies, and twice in our limit on headers, which includes the Referer.
// A link that contains its story never expires, so only longer ones are stored.
const maxInlineRef = 6000

// Create checks a story file by replaying it, and returns its ref.
func (h *Handlers) Create(w http.ResponseWriter, r *http.Request) error {
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, linktext.MaxFile))
	if err != nil {
		return err
	}
	var ref string
	err = h.inSlot(r.Context(), func() (err error) {
		ref, err = story.PackFile(r.Context(), raw)
		return err
	})
	if err == nil && h.Save != nil && (len(ref) > maxInlineRef || r.URL.Query().Has("short")) {
		ref, err = h.Save(r, ref)
	}
	if err != nil {
		return err
	}
	return httpx.JSON(w, http.StatusOK, map[string]string{"story": ref, "url": h.Site.BaseURL(r) + "/story?story=" + ref})
}

// File returns the story file.
func (h *Handlers) File(w http.ResponseWriter, r *http.Request) error {
	s, err := h.Load(r.Context(), refOf(r))
	if err != nil {
		return err
	}
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	httpx.Download(w, r, "story.json")
	httpx.RawJSON(w, http.StatusOK, text)
	return nil
}

// Recording returns what the player plays. It is the same for every reader of a language, so any cache may keep it.
func (h *Handlers) Recording(w http.ResponseWriter, r *http.Request) error {
	p := httpx.Printer(r)
	recorded, err := h.recorded(r.Context(), refOf(r), p)
	if err != nil {
		return err
	}
	var body io.Reader = bytes.NewReader(recorded.gzipped)
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		w.Header().Set("Content-Encoding", "gzip")
	} else if body, err = gzip.NewReader(body); err != nil {
		return err
	}
	if r.URL.Query().Get("lang") != p.Lang() {
		httpx.VaryByLanguage(w)
	}
	w.Header().Add("Vary", "Accept-Encoding")
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "public, max-age=86400")
	_, _ = io.Copy(w, body) // the client may have disconnected
	return nil
}

// Figure returns the story as one HTML file that plays offline.
func (h *Handlers) Figure(w http.ResponseWriter, r *http.Request) error {
	s, err := h.Load(r.Context(), refOf(r))
	if err != nil {
		return err
	}
	return drawing.ServeFigure(w, r, s, h.inSlot)
}

// Animation returns the story as an animated image.
func (h *Handlers) Animation(w http.ResponseWriter, r *http.Request) error {
	o, err := drawing.ParseOptions(r)
	if err != nil {
		return err
	}
	s, err := h.Load(r.Context(), refOf(r))
	if err != nil {
		return err
	}
	recorded, err := h.recorded(r.Context(), refOf(r), o.Words)
	if err != nil {
		return err
	}
	var chapters []picture.Chapter
	for i, c := range s.Chapters {
		chapters = append(chapters, picture.Chapter{Until: c.Until, Caption: recorded.Chapters[i].Caption})
	}
	var image string
	err = h.inSlot(r.Context(), func() error {
		run, err := drawing.Truncate(s.Scenario, chapters[len(chapters)-1].Until)
		if err == nil {
			image, err = picture.ChapterFilm(r.Context(), &run, s.From, chapters, o)
		}
		return err
	})
	if err != nil {
		return err
	}
	httpx.Download(w, r, "film.svg")
	httpx.SVG(w, image)
	return nil
}
