// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"mellium.im/xmpp/form"
	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp/element"
)

// ArchiveQuery is a parsed MAM query (XEP-0313 §4).
type ArchiveQuery struct {
	ID         string    // queryid
	With       string    // JID to filter by, or ""
	Start, End time.Time // inclusive
	BeforeID   string
	AfterID    string
	IDs        []string
	Max        int  // page size, from 0 to maxPage
	Last       bool // the last page of the results instead of the first (XEP-0059 §2.5)
	Flip       bool // newest first
}

// ArchiveForm returns the form that lists the supported query fields (XEP-0313 §4.1.5).
func ArchiveForm() *element.Element {
	x := Marshal(form.New(
		FormType(NSArchive),
		form.JID("with"),
		form.Text("start"),
		form.Text("end"),
		form.Text("before-id"),
		form.Text("after-id"),
		form.ListMulti("ids"),
	))

	// The ids field accepts any string (XEP-0122), which package form cannot express.
	ids := x.Children[len(x.Children)-1].Element
	ids.Add(element.New(NSValidate, "validate").Set("datatype", "xs:string").Add(element.New(NSValidate, "open")))

	return element.New(NSArchive, "query").Add(x)
}

// ReadArchiveQuery parses a MAM query. It returns the error to respond with if the query is
// invalid.
func ReadArchiveQuery(query *element.Element) (ArchiveQuery, *StanzaError) {
	q := ArchiveQuery{ID: query.Attr("queryid"), Max: maxPage, Flip: query.Child(NSArchive, "flip-page") != nil}
	for field := range query.Child(NSForm, "x").Named(NSForm, "field") {
		if stanzaErr := q.parseField(field); stanzaErr != nil {
			return q, stanzaErr
		}
	}

	page := query.Child(NSRSM, "set")
	if limit := page.Child(NSRSM, "max"); limit != nil {
		n, err := strconv.Atoi(limit.Content())
		if err != nil || n < 0 {
			return q, &StanzaError{Condition: stanza.BadRequest, Text: "max must be a number"}
		}
		q.Max = min(n, maxPage)
	}

	if page.Child(NSRSM, "index") != nil {
		return q, &StanzaError{Condition: stanza.FeatureNotImplemented, Text: "paging by index is not supported; page by id"}
	}

	// RSM cursors override the form's bounds: the client reached them by paging within those
	// bounds.
	before := page.Child(NSRSM, "before")
	q.AfterID = cmp.Or(page.ChildText(NSRSM, "after"), q.AfterID)
	q.BeforeID = cmp.Or(before.Content(), q.BeforeID)
	q.Last = before != nil
	return q, nil
}

// parseField applies one form field to q.
func (q *ArchiveQuery) parseField(field *element.Element) *StanzaError {
	value := field.ChildText(NSForm, "value")
	var err error
	switch field.Attr("var") {
	case "FORM_TYPE":
		if value != NSArchive {
			return &StanzaError{Condition: stanza.BadRequest, Text: "unexpected FORM_TYPE"}
		}
	case "with":
		q.With = value
	case "start":
		q.Start, err = time.Parse(time.RFC3339Nano, value)
	case "end":
		q.End, err = time.Parse(time.RFC3339Nano, value)
		if !strings.Contains(value, ".") { // poezio omits the fraction when it pages backwards
			q.End = q.End.Add(time.Second - time.Nanosecond)
		}
	case "before-id":
		q.BeforeID = value
	case "after-id":
		q.AfterID = value
	case "ids":
		q.IDs = append(q.IDs, FieldValues(field)...)
	default:
		return &StanzaError{Condition: stanza.FeatureNotImplemented, Text: "the archive can't be searched by " + field.Attr("var")}
	}

	if err != nil {
		return &StanzaError{Condition: stanza.BadRequest, Text: "timestamps must have the format 2026-09-07T10:00:00Z"}
	}
	return nil
}
