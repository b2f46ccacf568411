// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"cmp"
	"slices"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp/element"
)

// Limits of the answer to one query.
const (
	maxPage      = 100       // messages
	maxPageBytes = 512 << 10 // so that it fits into the client's queue
)

// Archive is the archive of an account or of a room (XEP-0313), as one client may read it.
type Archive struct {
	IDs *ArchiveIDs
	// Narrow limits a filter to what passed with an address. found is false if there can't be any results.
	Narrow func(f *desk.ArchiveFilter, with jid.JID) (found bool, bad *StanzaError)
	// Read reads a page; with f.Back, the newest message first.
	Read func(f desk.ArchiveFilter) (ArchivePage, *StanzaError)
}

// ArchivePage is what an archive has found.
type ArchivePage struct {
	More bool // there are further results

	messages []archived
	bytes    int
}

type archived struct {
	seq uint64
	at  desk.Time
	msg *element.Element
}

// Add adds a message. If the page is full it returns false, and there is More.
func (p *ArchivePage) Add(seq uint64, at desk.Time, msg *element.Element) bool {
	if p.bytes += len(element.AppendXML(nil, msg, "")); p.bytes > maxPageBytes && !p.Empty() {
		p.More = true
		return false
	}
	p.messages = append(p.messages, archived{seq, at, msg})
	return true
}

// Empty reports whether the page has no message.
func (p *ArchivePage) Empty() bool { return len(p.messages) == 0 }

// Answer answers a query (XEP-0313 §4.2). Each result goes into a message of its own, and then end into the result of the iq.
func (a Archive) Answer(q ArchiveQuery) (results []*element.Element, end *element.Element, bad *StanzaError) {
	page, bad := a.find(q)
	if bad != nil {
		return nil, nil, bad
	}
	for _, x := range page.messages {
		results = append(results, element.New(NSArchive, "result").Set("queryid", q.ID).Set("id", a.IDs.ID(x.seq)).Add(
			element.New(NSForward, "forwarded").Add(Delay(x.at.Std(), ""), x.msg)))
	}
	set := element.New(NSRSM, "set")
	if n := len(results); n > 0 {
		set.Add(element.Text(NSRSM, "first", results[0].Attr("id")), element.Text(NSRSM, "last", results[n-1].Attr("id")))
	}
	end = element.New(NSArchive, "fin").Add(set)
	if !page.More {
		end.Set("complete", "true")
	}
	if q.Flip {
		slices.Reverse(results)
	}
	return results, end, nil
}

// find returns the page that a query asks for, the oldest message first.
func (a Archive) find(q ArchiveQuery) (ArchivePage, *StanzaError) {
	f, found, bad := a.filter(q)
	switch {
	case !found || bad != nil:
		return ArchivePage{}, bad
	case len(q.IDs) > 0:
		return a.pick(f, q.IDs[:min(len(q.IDs), maxPage)])
	case f.Limit == 0:
		return ArchivePage{More: true}, nil
	}
	page, bad := a.Read(f)
	if f.Back {
		slices.Reverse(page.messages)
	}
	return page, bad
}

// filter converts a query to a filter of the desk. found is false if there can't be any results.
func (a Archive) filter(q ArchiveQuery) (f desk.ArchiveFilter, found bool, bad *StanzaError) {
	after, knownAfter := a.IDs.Seq(q.AfterID)
	before, knownBefore := a.IDs.Seq(q.BeforeID)
	if q.AfterID != "" && !knownAfter || q.BeforeID != "" && !knownBefore {
		return f, false, &StanzaError{Condition: stanza.ItemNotFound, Text: "this id is not of this archive"}
	}
	f = desk.ArchiveFilter{After: after, Before: before, Back: q.Last, Limit: q.Max}
	if !q.Start.IsZero() {
		f.Start = desk.At(q.Start)
	}
	if !q.End.IsZero() {
		f.End = desk.At(q.End)
	}
	if q.With == "" {
		return f, true, nil
	}
	with, err := ParseJID(q.With)
	if err != nil {
		return f, false, &StanzaError{Condition: stanza.BadRequest, Text: "with is an address"}
	}
	found, bad = a.Narrow(&f, with)
	return f, found, bad
}

// pick returns single messages (XEP-0313 §4.1.4).
func (a Archive) pick(f desk.ArchiveFilter, ids []string) (page ArchivePage, bad *StanzaError) {
	for _, id := range ids {
		seq, _ := a.IDs.Seq(id)
		f.After, f.Before, f.Limit = max(seq, 1)-1, seq+1, 1
		one, bad := a.Read(f)
		if bad != nil || one.Empty() {
			return page, cmp.Or(bad, &StanzaError{Condition: stanza.ItemNotFound, Text: "there is no such message in the archive, or no longer"})
		}
		page.messages = append(page.messages, one.messages...)
	}
	return page, nil
}

// Ends returns the metadata with the first and the last message (XEP-0313 §5.1).
func (a Archive) Ends() (*element.Element, *StanzaError) {
	ends := element.New(NSArchive, "metadata")
	for _, name := range []string{"start", "end"} {
		page, bad := a.Read(desk.ArchiveFilter{Back: name == "end", Limit: 1})
		if bad != nil {
			return nil, bad
		}
		for _, x := range page.messages {
			ends.Add(element.New(NSArchive, name).Set("id", a.IDs.ID(x.seq)).Set("timestamp", Stamp(x.at.Std())))
		}
	}
	return ends, nil
}
