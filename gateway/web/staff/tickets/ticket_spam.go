// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// MarkSpam handles POST /tickets/{ticket}/spam. The form field "not" removes the spam flag.
func (p *Pages) MarkSpam(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if r.PostFormValue("not") != "" {
		message := "Ticket restored, including any messages received since."
		return p.change(w, r, who, n, &desk.MarkSpam{Ticket: n, Not: true}, message)
	}
	return p.change(w, r, who, n, &desk.MarkSpam{Ticket: n, Seen: seenSeq(r)}, "Ticket marked as spam.")
}

// MarkManySpam handles POST /tickets/spam, the bulk version of MarkSpam.
func (p *Pages) MarkManySpam(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	notSpam := r.PostFormValue("not") != ""
	u := undo{action: undoSpam}
	if notSpam {
		u.action = undoNoSpam
	}

	differs := func(t *desk.Ticket) bool { return t.Spam == notSpam }
	return p.changeMany(w, r, who, u, differs, "a new message has arrived", func(t desk.Ticket) desk.Command {
		return &desk.MarkSpam{Ticket: t.Number, Not: notSpam, Seen: seenSeq(r)}
	})
}
