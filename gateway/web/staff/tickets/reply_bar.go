// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"

	"refdesk/cluster/desk"
)

// writeParam is the query parameter that opens the box "reply" or "note", or collapses both with "none".
const writeParam = "write"

// openBox returns the box that the page starts with: reply, note or none.
func (t *ticketData) openBox(r *http.Request) string {
	requested := r.URL.Query().Get(writeParam)
	switch {
	case t.Forward != nil, t.OpenCard != nil:
		return "reply"
	case t.Erased():
		return "none"
	case requested == "reply", requested == "note", requested == "none":
		return requested
	case t.box == "note":
		return "note"
	case t.Error != "", t.Draft.HasReply(), len(t.Chosen) > 0:
		return "reply"
	case t.Draft.HasNote():
		return "note"
	}
	return "none"
}

// OnlyPatron returns the patron's name or address if a reply has no other possible recipient, and
// otherwise "".
func (t *ticketData) OnlyPatron() string {
	if len(t.Correspondents) != 1 || !t.Correspondents[0].Ticked {
		return ""
	}
	return t.recipientName(t.Correspondents[0].Email)
}

func (t *ticketData) recipientName(address string) string {
	if desk.SameAddress(address, t.Address()) {
		return cmp.Or(t.Name, address)
	}
	return address
}

// readReplyBox loads what the reply box of a ticket or forward shows: a rejected reply, or the draft.
func (p *Pages) readReplyBox(rd desk.Reader, t *ticketData) {
	t.dropSuperseded()
	t.Rich = true
	t.Doubtful = t.doubtfulPatron || rd.RequesterUnverified(t.Ticket, doubtfulScanLimit)
	t.readRecipients(rd)

	if t.Error == "" || t.superseded {
		t.MissingFile = t.Draft.Options.MissingFile
		t.Holding = t.Draft.Options.Holding || rd.ContainsHoldingReply(t.Ticket, t.Draft.Text()) // inserted in an XMPP client
		t.Formatted = t.Draft.Formatted
		t.After = string(t.Draft.Options.State)
		t.quote = t.Draft.Options.Quote
		t.files = t.Draft.Options.Files
	}

	t.Chosen = p.readUploads(rd, t.files)
	t.NoteFiles = p.readUploads(rd, t.Draft.NoteFiles)
	t.Quote = readQuote(rd, t)
	t.requirePatronChoice(rd, t.explicitRecipients)
	p.readNewEntries(rd, t)
}
