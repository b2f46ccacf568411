// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// sentParam is the query parameter that adds Undo send to the page's notice.
const sentParam = "sent"

// afterSend returns a ticket's URL for after the user has sent a message in it.
func afterSend(page string) string { return withParam(page, sentParam, "1") }

// undoSendForm returns the Undo form for the message that the user has just sent, or nil.
func (t *ticketData) undoSendForm(r *http.Request, me string) *session.Undo {
	entries := slices.Clone(t.Entries)
	for _, card := range t.Cards {
		entries = append(entries, card.Data.Entries...)
	}

	var latest *desk.TicketEntry
	for _, e := range entries {
		if e.CanUndo && !e.Repeated && e.By == me && (latest == nil || e.Seq > latest.Seq) {
			latest = e.TicketEntry
		}
	}

	if latest == nil || !r.URL.Query().Has(sentParam) {
		return nil
	}
	return undoEntryForm(latest.Ticket, latest.N)
}

func undoEntryForm(ticket, entry uint64) *session.Undo {
	return &session.Undo{Path: fmt.Sprintf("/tickets/%d/entries/%d/undo", ticket, entry), Label: "Undo send"}
}

// undoSend withdraws a message, and opens the box that it has returned to.
func (p *Pages) undoSend(w http.ResponseWriter, r *http.Request, who *session.Identity, ref desk.EntryRef) error {
	if r.PostForm.Has(resentParam) {
		return p.undoResend(w, r, who, ref.Ticket)
	}

	undone, err := p.ops(r, who).Unsend(r.Context(), ref.Ticket, ref.Entry)
	if err != nil {
		return p.finish(w, r, ref.Ticket, "", err)
	}

	page := returnURL(r, undone.Ticket)
	text := "Sending cancelled. The message is back in its author’s draft."
	err = p.Store.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		d := readDraft(rd, undone.Ticket)
		e := session.OrNil(rd.Entry(ref.Ticket, ref.Entry))
		switch {
		case undone.Value == desk.UndoneForward && !d.Forward.Empty():
			page = withParam(page, forwardParam, "new")
			text = "Sending cancelled. Your forward is a draft again."
		case undone.Value == desk.UndoneContact, undone.Value == desk.UndoneRedirect:
			text = "Sending cancelled." + wording.UndoneDetail(undone)
			if undone.Chat != 0 {
				page = fmt.Sprintf("/missed/%d/lookup?undone=%d", undone.Chat, ref.Ticket)
			}
		case e != nil && e.By == who.Account:
			text = "Sending cancelled. Your reply is a draft again." + wording.UndoneDetail(undone)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return p.RedirectWithSuccess(w, r, page, text)
}

// undoneView shows a withdrawn message as one line of history.
func (p *Pages) undoneView(rd desk.Reader, t *ticketData, e *desk.TicketEntry) entryView {
	return entryView{
		TicketEntry: &desk.TicketEntry{Ticket: e.Ticket, N: e.N, Seq: e.Seq, At: e.At, Kind: e.Kind, Mail: e.Mail},
		What:        "A reply was cancelled before sending.",
		Who:         session.StaffName(rd, e.By),
		Time:        p.MomentFor(rd, t.Department, e.At),
		System:      true,
		undone:      true,
	}
}
