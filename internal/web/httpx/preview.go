package httpx

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"

	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

// LinkPreview returns the Open Graph and oEmbed metadata for the current page. It also sets the oEmbed discovery link
// as a header, for clients that don't parse the HTML.
func (s *Site) LinkPreview(w http.ResponseWriter, r *http.Request) ui.Unfolding {
	return s.LinkPreviewWith(w, r, nil)
}

// LinkPreviewWith is LinkPreview for a page whose embed takes additional parameters.
func (s *Site) LinkPreviewWith(w http.ResponseWriter, r *http.Request, additional url.Values) ui.Unfolding {
	base, params := s.BaseURL(r), EmbedParams(r.URL.Query())
	maps.Copy(params, additional)
	page := WithQuery(r.URL.Path, params)
	oembed := base + "/oembed?" + url.Values{"url": {base + page}, "format": {"json"}}.Encode()
	w.Header().Add("Link", fmt.Sprintf(`<%s>; rel="alternate"; type="application/json+oembed"`, oembed))
	return ui.Unfolding{Base: base, Path: r.URL.Path, OEmbed: oembed}
}

// EmbedParams returns only the query parameters that an embed understands, so that arbitrary input isn't echoed.
func EmbedParams(query url.Values) url.Values {
	params := url.Values{}
	for _, name := range []string{"servers", "seed", "at", "paused", "speed", "scenario", "story", "step", "controls", "theme"} {
		if value := query.Get(name); value != "" {
			params.Set(name, value)
		}
	}
	if lang := query.Get("lang"); lang == i18n.English || lang == i18n.Chinese {
		params.Set("lang", lang)
	}
	return params
}
