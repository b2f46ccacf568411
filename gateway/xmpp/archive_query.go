// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"mellium.im/xmpp/form"
	"mellium.im/xmpp/stanza"

	"refdesk/gateway/xmpp/element"
)

// ArchiveQuery asks an archive for messages (XEP-0313 §4).
type ArchiveQuery struct {
	ID         string    // queryid
	With       string    // "" = everybody
	Start, End time.Time // inclusive
	BeforeID   string
	AfterID    string
	IDs        []string
	Max        int  // 1 to maxPage, or 0: only ask whether there are messages
	Last       bool // the last page of the results instead of the first (XEP-0059 §2.5)
	Flip       bool // newest first
}

// ArchiveForm returns the form with the fields that a query may have (XEP-0313 §4.1.5).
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

// ReadArchiveQuery parses a query. The error is the answer to an invalid one.
func ReadArchiveQuery(query *element.Element) (ArchiveQuery, *StanzaError) {
	q := ArchiveQuery{ID: query.Attr("queryid"), Max: maxPage, Flip: query.Child(NSArchive, "flip-page") != nil}
	for field := range query.Child(NSForm, "x").Named(NSForm, "field") {
		if bad := q.take(field); bad != nil {
			return q, bad
		}
	}
	page := query.Child(NSRSM, "set")
	if most := page.Child(NSRSM, "max"); most != nil {
		n, err := strconv.Atoi(most.Content())
		if err != nil || n < 0 {
			return q, &StanzaError{Condition: stanza.BadRequest, Text: "max is a number"}
		}
		q.Max = min(n, maxPage)
	}
	if page.Child(NSRSM, "index") != nil {
		return q, &StanzaError{Condition: stanza.FeatureNotImplemented, Text: "pages are asked for by id, not by number"}
	}
	// A page within the limits that the form has. The nearer limit is the one that a client has come to by paging.
	before := page.Child(NSRSM, "before")
	q.AfterID = cmp.Or(page.ChildText(NSRSM, "after"), q.AfterID)
	q.BeforeID, q.Last = cmp.Or(before.Content(), q.BeforeID), before != nil
	return q, nil
}

// take parses a field of the form.
func (q *ArchiveQuery) take(field *element.Element) *StanzaError {
	value := field.ChildText(NSForm, "value")
	var err error
	switch field.Attr("var") {
	case "FORM_TYPE":
		if value != NSArchive {
			return &StanzaError{Condition: stanza.BadRequest, Text: "the form is for something else"}
		}
	case "with":
		q.With = value
	case "start":
		q.Start, err = time.Parse(time.RFC3339Nano, value)
	case "end":
		q.End, err = time.Parse(time.RFC3339Nano, value)
		if !strings.Contains(value, ".") { // poezio leaves the fraction out when it asks for what came before a message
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
		return &StanzaError{Condition: stanza.BadRequest, Text: "a time is written as in 2026-09-07T10:00:00Z"}
	}
	return nil
}
