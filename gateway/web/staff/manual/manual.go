// SPDX-License-Identifier: Apache-2.0

// Package manual serves and searches the embedded manual at /help.
package manual

import (
	"io/fs"
	"net/http"
	"path"
	"strings"
	"sync"
	"unicode/utf8"

	"refdesk/docs"
	"refdesk/gateway/web/staff/session"
)

const (
	maxQuery = 200 // characters
	maxHits  = 30
)

// embeddedPages renders the manual on first use.
var embeddedPages = sync.OnceValues(func() (map[string]*page, error) { return loadPages(docs.Files) })

// view is the data of the "manual" template. Page is nil for search results.
type view struct {
	Page    *page
	Query   string
	TooLong bool
	Hits    []hit
	Total   int
}

// MaxQuery returns the length limit of the search box.
func (view) MaxQuery() int { return maxQuery }

// Handler serves GET /help and GET /help/{file...}. With a q parameter, it shows search results.
func Handler(s *session.Service) session.Handler {
	return func(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
		pages, err := embeddedPages()
		if err != nil {
			return err
		}

		file := r.PathValue("file")
		p, ok := pages[urlOf(file)]
		if !ok {
			return serveFile(w, file)
		}

		v := view{Query: strings.TrimSpace(r.URL.Query().Get("q"))}
		title := "Search results"
		switch {
		case v.Query == "":
			v.Page = p
			title = p.Title
		case utf8.RuneCountInString(v.Query) > maxQuery:
			v.TooLong = true
		default:
			v.Hits, v.Total = search(pages, v.Query)
		}
		return s.Render(w, r, who, "manual", session.Page{Title: title, Section: rootURL, Data: v})
	}
}

// serveFile serves a picture, or an example file as plain text.
func serveFile(w http.ResponseWriter, file string) error {
	content, err := fs.ReadFile(docs.Files, file)
	if err != nil {
		return session.PageNotFound()
	}

	mediaType := "text/plain; charset=utf-8"
	if path.Ext(file) == ".png" {
		mediaType = "image/png"
	}
	w.Header().Set("Content-Type", mediaType)
	w.Header().Set("Cache-Control", "private, max-age=3600")

	// A write error means that the client has disconnected.
	_, _ = w.Write(content)
	return nil
}
