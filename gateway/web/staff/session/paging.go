// SPDX-License-Identifier: Apache-2.0

package session

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"refdesk/cluster/desk"
)

// PageSize is the number of records on one page of a list.
const PageSize = 50

// Paging is the data for the "paging" template. Back links to the previous page and On to the next.
type Paging struct {
	Back, On PageLink
	Where    string // "51–100 of 340", if known
}

// PageLink is a link to a page of a list. Without a URL there is no such page.
type PageLink struct{ URL, Text string }

// The query parameters that select a page of a list.
const (
	fromParam  = "from"  // rows after this cursor
	untilParam = "until" // rows before this cursor
	pageParam  = "page"  // page number, see Paginate
)

// RequestedPage parses a request's pagination cursor. It defaults to the first page.
func RequestedPage(r *http.Request) desk.PageRequest {
	q := r.URL.Query()
	p := desk.PageRequest{Limit: PageSize}
	text := q.Get(fromParam)
	if text == "" {
		text = q.Get(untilParam)
		p.Back = true
	}

	cursor, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(cursor) == 0 {
		return desk.PageRequest{Limit: PageSize}
	}

	p.From = string(cursor)
	return p
}

// NewPaging returns the cursor links for a page of results. They preserve the request's other query
// parameters, such as filters.
func NewPaging[T any](r *http.Request, path string, l desk.Page[T], prevLabel, nextLabel string) Paging {
	link := func(param, cursor, text string) PageLink {
		if cursor == "" {
			return PageLink{}
		}

		q := url.Values{}
		for name, values := range r.URL.Query() {
			if name != fromParam && name != untilParam && name != pageParam && name != "undo" {
				q[name] = values
			}
		}

		q.Set(param, base64.RawURLEncoding.EncodeToString([]byte(cursor)))
		return PageLink{path + "?" + q.Encode(), text}
	}
	return Paging{Back: link(untilParam, l.Before, prevLabel), On: link(fromParam, l.After, nextLabel)}
}

// Paginate returns one page of an in-memory list. The query parameter param holds the page number.
func Paginate[T any](r *http.Request, path, param string, all []T, size int) ([]T, Paging) {
	q := r.URL.Query()
	q.Del("edit") // the row being edited
	q.Del("undo")
	last := max(0, len(all)-1) / size
	page, err := strconv.Atoi(q.Get(param))
	if err != nil {
		page = 1
	}

	index := min(max(0, page-1), last)
	link := func(page int, text string) PageLink {
		q.Set(param, strconv.Itoa(page+1))
		return PageLink{path + "?" + q.Encode(), text}
	}

	var p Paging
	from := index * size
	to := min((index+1)*size, len(all))
	if last > 0 {
		p.Where = fmt.Sprintf("%d–%d of %d", from+1, to, len(all))
	}
	if index > 0 {
		p.Back = link(index-1, "Previous")
	}
	if index < last {
		p.On = link(index+1, "Next")
	}

	return all[from:to], p
}
