// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"cmp"
	"slices"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp/element"
)

// Limits on one page of results.
const (
	maxPage      = 100       // messages
	maxPageBytes = 512 << 10 // so that it fits into the client's queue
)

// Archive is one client's view of an account's or room's MAM archive (XEP-0313).
type Archive struct {
	IDs *ArchiveIDs
	// Narrow applies a query's "with" JID to f. found is false if nothing can match.
	Narrow func(f *desk.ArchiveFilter, with jid.JID) (found bool, bad *StanzaError)
	// Read reads a page; with f.Back, the newest message first.
	Read func(f desk.ArchiveFilter) (ArchivePage, *StanzaError)
}

// ArchivePage is one page of query results.
type ArchivePage struct {
	More bool // there are further results

	messages []archivedMessage
	bytes    int
}

type archivedMessage struct {
	seq uint64
	at  desk.Time
	msg *element.Element
}

// Add appends a message. If the page is full, it sets More and returns false.
func (p *ArchivePage) Add(seq uint64, at desk.Time, msg *element.Element) bool {
	p.bytes += len(element.AppendXML(nil, msg, ""))
	if p.bytes > maxPageBytes && !p.Empty() {
		p.More = true
		return false
	}
	p.messages = append(p.messages, archivedMessage{seq, at, msg})
	return true
}

// Empty reports whether the page has no message.
func (p *ArchivePage) Empty() bool { return len(p.messages) == 0 }

// RunQuery runs a query (XEP-0313 §4.2). The caller sends each result in a message, followed by fin
// in the IQ result.
func (a Archive) RunQuery(q ArchiveQuery) (results []*element.Element, fin *element.Element, stanzaErr *StanzaError) {
	page, stanzaErr := a.find(q)
	if stanzaErr != nil {
		return nil, nil, stanzaErr
	}

	for _, x := range page.messages {
		results = append(results, element.New(NSArchive, "result").Set("queryid", q.ID).Set("id", a.IDs.ID(x.seq)).Add(
			element.New(NSForward, "forwarded").Add(Delay(x.at.Std(), ""), x.msg)))
	}

	set := element.New(NSRSM, "set")
	if n := len(results); n > 0 {
		set.Add(element.Text(NSRSM, "first", results[0].Attr("id")), element.Text(NSRSM, "last", results[n-1].Attr("id")))
	}

	fin = element.New(NSArchive, "fin").Add(set)
	if !page.More {
		fin.Set("complete", "true")
	}
	if q.Flip {
		slices.Reverse(results)
	}
	return results, fin, nil
}

// find returns the page that a query asks for, the oldest message first.
func (a Archive) find(q ArchiveQuery) (ArchivePage, *StanzaError) {
	f, found, stanzaErr := a.filter(q)
	switch {
	case !found || stanzaErr != nil:
		return ArchivePage{}, stanzaErr
	case len(q.IDs) > maxPage:
		page, stanzaErr := a.findByIDs(f, q.IDs[:maxPage])
		page.More = true
		return page, stanzaErr
	case len(q.IDs) > 0:
		return a.findByIDs(f, q.IDs)
	case f.Limit == 0:
		return ArchivePage{More: true}, nil
	}

	page, stanzaErr := a.Read(f)
	if f.Back {
		slices.Reverse(page.messages)
	}
	return page, stanzaErr
}

// filter converts a query to a desk.ArchiveFilter. found is false if nothing can match.
func (a Archive) filter(q ArchiveQuery) (f desk.ArchiveFilter, found bool, stanzaErr *StanzaError) {
	after, knownAfter := a.IDs.Seq(q.AfterID)
	before, knownBefore := a.IDs.Seq(q.BeforeID)
	if (q.AfterID != "" && !knownAfter) || (q.BeforeID != "" && !knownBefore) {
		return f, false, &StanzaError{Condition: stanza.ItemNotFound, Text: "this id does not belong to this archive"}
	}

	f = desk.ArchiveFilter{After: after, Before: before, Back: q.Last, Limit: q.Max}
	if !q.Start.IsZero() {
		f.Start = desk.TimeOf(q.Start)
	}
	if !q.End.IsZero() {
		f.End = desk.TimeOf(q.End)
	}
	if q.With == "" {
		return f, true, nil
	}

	with, err := ParseJID(q.With)
	if err != nil {
		return f, false, &StanzaError{Condition: stanza.BadRequest, Text: "the with field must be a JID"}
	}

	found, stanzaErr = a.Narrow(&f, with)
	return f, found, stanzaErr
}

// findByIDs returns the messages with the given IDs (XEP-0313 §4.1.4).
func (a Archive) findByIDs(f desk.ArchiveFilter, ids []string) (page ArchivePage, stanzaErr *StanzaError) {
	for _, id := range ids {
		seq, _ := a.IDs.Seq(id)
		f.After = max(seq, 1) - 1
		f.Before = seq + 1
		f.Limit = 1
		one, stanzaErr := a.Read(f)
		if stanzaErr != nil || one.Empty() {
			return page, cmp.Or(stanzaErr, &StanzaError{
				Condition: stanza.ItemNotFound,
				Text:      "the message is not in the archive",
			})
		}

		page.messages = append(page.messages, one.messages...)
	}
	return page, nil
}

// Metadata returns the archive's <metadata/>, which identifies its first and last message (XEP-0313
// §5.1).
func (a Archive) Metadata() (*element.Element, *StanzaError) {
	ends := element.New(NSArchive, "metadata")
	for _, name := range []string{"start", "end"} {
		page, stanzaErr := a.Read(desk.ArchiveFilter{Back: name == "end", Limit: 1})
		if stanzaErr != nil {
			return nil, stanzaErr
		}
		for _, x := range page.messages {
			ends.Add(element.New(NSArchive, name).Set("id", a.IDs.ID(x.seq)).Set("timestamp", FormatTimestamp(x.at.Std())))
		}
	}

	return ends, nil
}
