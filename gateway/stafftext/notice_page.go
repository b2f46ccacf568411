// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// Page is a link to a staff page. The zero value means none.
type Page struct{ Path, Label string }

// Site is the base URL of the staff pages, without a final slash. If it is empty, there are no links.
type Site string

// pageLabel starts the line that links to a page. No patron's name may pass for it.
const pageLabel = "Page"

// URL returns the URL of a path, or "". It carries no token: whoever opens it must sign in.
func (s Site) URL(path string) string {
	if s == "" || path == "" {
		return ""
	}
	return string(s) + path
}

// Line returns the line that links an XMPP message to a page, or "".
func (s Site) Line(p Page) string {
	if url := s.URL(p.Path); url != "" {
		return pageLabel + ": " + url
	}
	return ""
}

// Append returns text with the Line for a page below it, unless either is empty.
func (s Site) Append(text string, p Page) string {
	if line := s.Line(p); line != "" && text != "" {
		return text + "\n" + line
	}
	return text
}

// ChatPage returns the link to a chat.
func ChatPage(number uint64) Page {
	return Page{Path: fmt.Sprint("/chats/", number), Label: fmt.Sprint("Open chat ", number)}
}

// TicketPage returns the link to a ticket.
func TicketPage(number uint64) Page {
	return Page{Path: fmt.Sprint("/tickets/", number), Label: fmt.Sprint("Open ticket ", number)}
}

// PageOf returns the link to a ticket or else to a chat. Either may be 0.
func PageOf(chat, ticket uint64) Page {
	switch {
	case ticket != 0:
		return TicketPage(ticket)
	case chat != 0:
		return ChatPage(chat)
	}
	return Page{}
}

func rotaPage(eventView) Page       { return Page{Path: "/rota", Label: "Open the rota"} }
func missedListPage(eventView) Page { return Page{Path: "/missed", Label: "See missed chats"} }

func missedChatPage(v eventView) Page {
	if !v.missed() {
		return Page{}
	}
	return missedListPage(v)
}

// page returns the page of an event's notice.
func (v eventView) page(rule noticeRule) Page {
	number := v.e.Ticket
	ticket := v.ticket
	if split := SplitTicketNumber(v.r, v.e); split != 0 {
		if part, err := v.r.Ticket(split); err == nil {
			number = part.Number
			ticket = part
		}
	}

	switch {
	case ticket != nil && v.e.Kind == desk.TicketChanged && v.e.Value == desk.ValueTeamSilent:
		return Page{Path: desk.TicketPath(ticket.Number, v.e.Ref), Label: "Open the forward"}
	case ticket != nil && ticket.Parent != 0:
		return Page{Path: TicketPage(number).Path, Label: "Open the forward"}
	case ticket != nil: // after a merge, the remaining ticket
		return TicketPage(ticket.Number)
	case number == 0 && rule.page != nil:
		return cmp.Or(rule.page(v), PageOf(v.e.Chat, 0))
	}
	return PageOf(v.e.Chat, 0) // the viewer cannot open the ticket, if there is one
}

// WithEntryLink returns the EntryText of e with a link to the ticket's page, if XMPP cannot show all of
// it: a file, a long text or an email on hold. The link has DeskPrefix, which no sender can imitate.
func (s Site) WithEntryLink(text string, r desk.Reader, ticket uint64, e *desk.TicketEntry) string {
	attached, _ := r.AttachedFiles(e.Ticket, e.N)
	shortened := e.Truncated || utf8.RuneCountInString(strings.TrimSpace(e.Text)) > MaxEntryText
	incomplete := shortened || len(e.Files) > 0 || len(attached) > 0 || e.Held != desk.NotHeld

	link := s.Line(TicketPage(ticket))
	if !incomplete || text == "" || link == "" {
		return text
	}
	return text + "\n" + DeskPrefix + link
}
