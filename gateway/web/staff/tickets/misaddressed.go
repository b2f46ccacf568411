// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Email that went to a wrong address without bouncing is only ever copied to a draft, because the new
// address may be another person's.

// addressChange is a patron's email address when a reply was sent, and now.
type addressChange struct{ Old, New string }

// addressChangeSince returns nil unless e is a reply that its patron's current address did not get.
func addressChangeSince(rd desk.Reader, e *desk.TicketEntry) *addressChange {
	if !isSentMessage(e) || e.Aside {
		return nil
	}

	t, err := rd.UnmergedTicket(e.Ticket)
	if err != nil || t.Parent != 0 || t.Email == "" || t.Masked() || t.BySMS() {
		return nil
	}
	if t.HasParticipant(e.Recipients[0]) || isSentTo(e, t.Email) {
		return nil
	}
	return &addressChange{Old: e.Recipients[0], New: t.Email}
}

// isSentMessage reports whether staff sent e from the desk, and have not undone that.
func isSentMessage(e *desk.TicketEntry) bool {
	return e.Purpose == desk.MailAnswer && e.Mail != desk.OutUndone && len(e.Recipients) > 0 && !e.Erased()
}

func isSentTo(e *desk.TicketEntry, address string) bool {
	return isSentMessage(e) && slices.ContainsFunc(e.Recipients, func(a string) bool { return desk.SameAddress(a, address) })
}

// Misaddressed returns the newest reply to an old address, until staff have written to the new one.
func (t *ticketData) Misaddressed() *entryView {
	if t.Paging.Back.URL != "" { // there are newer messages
		return nil
	}

	for i, x := range slices.Backward(t.Entries) {
		replaces := func(later entryView) bool { return isSentTo(later.TicketEntry, x.AddressChange.New) }
		if x.AddressChange != nil && !slices.ContainsFunc(t.Entries[i+1:], replaces) {
			return &x
		}
	}
	return nil
}

// DraftContains reports whether the user's draft reply includes text.
func (t *ticketData) DraftContains(text string) bool {
	return text != "" && strings.Contains(t.Draft.Text(), text)
}

// sentFiles returns the files that staff sent with an entry, in the ticket or from its chat.
func sentFiles(rd desk.Reader, e *desk.TicketEntry) ([]*desk.File, error) {
	sent, err := rd.AttachedFiles(e.Ticket, e.N)
	if err != nil {
		return nil, err
	}

	messages, err := rd.MailedMessages(e.Ticket, e.N)
	for _, l := range messages {
		if l.File != nil && !l.File.Gone() {
			sent = append(sent, l.File)
		}
	}
	return sent, err
}

// copyFiles makes sent files new uploads of the user, and returns their IDs.
func (p *Pages) copyFiles(r *http.Request, who *session.Identity, sent []*desk.File) (ids []string, err error) {
	for i, f := range sent {
		up := files.Upload{ID: copyID(r, i), Hash: f.Hash, Name: f.Name, Type: f.Type, Size: f.Size}
		kept, err := p.keepUpload(r, who, up)
		if err != nil {
			return nil, err
		}
		ids = append(ids, kept.ID)
	}
	return ids, nil
}

// copyID returns the upload ID of a request's i-th copy, so that a resubmitted form gets the same file.
func copyID(r *http.Request, i int) string {
	if key := r.PostFormValue("key"); key != "" {
		return fmt.Sprintf("%s-%d", key, i)
	}
	return ""
}

// reuseReply copies a reply to the patron's old address, with its files, into the user's draft.
func (p *Pages) reuseReply(w http.ResponseWriter, r *http.Request, who *session.Identity, ref desk.EntryRef) error {
	ops := p.ops(r, who)
	var e *desk.TicketEntry
	var sent []*desk.File
	var change *addressChange
	t, err := ops.Get(r.Context(), ref.Ticket, func(rd desk.Reader, _ *desk.Ticket) (err error) {
		e, err = rd.Entry(ref.Ticket, ref.Entry)
		if err != nil {
			return err
		}

		change = addressChangeSince(rd, e)
		if change == nil {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldEntry}
		}
		sent, err = sentFiles(rd, e)
		return err
	})
	if err != nil {
		return err
	}

	ids, err := p.copyFiles(r, who, sent)
	if err == nil {
		err = ops.CopyToDraft(r.Context(), e, ids)
	}
	if err != nil {
		return p.finish(w, r, t.Number, "", err)
	}

	page := withParam(returnURL(r, t.Number), writeParam, "reply")
	return p.RedirectWithSuccess(w, r, page, "The reply to "+change.Old+" is in your draft. Check who it goes to before you send it.")
}

// forwardAgain fills the Forward form from a message of a forward, without its recipients.
func (p *Pages) forwardAgain(w http.ResponseWriter, r *http.Request, who *session.Identity, ref desk.EntryRef) error {
	ops := p.ops(r, who)
	var f, stored desk.ForwardDraft
	var sent []*desk.File
	forward, err := ops.Get(r.Context(), ref.Ticket, func(rd desk.Reader, t *desk.Ticket) error {
		e, err := rd.Entry(ref.Ticket, ref.Entry)
		if err != nil {
			return err
		}
		if !canForwardAgain(t, e) {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldEntry}
		}

		host, err := rd.Ticket(t.Parent)
		if err != nil {
			return err
		}
		stored = readDraft(rd, host.Number).Forward
		f = desk.ForwardDraft{Subject: t.Subject, Text: e.Text, Formatted: e.Formatted, Include: ticketops.IncludedItems(rd, host, t)}
		sent, err = sentFiles(rd, e)
		return err
	})
	if err != nil {
		return err
	}

	page := withParam(returnURL(r, forward.Parent), forwardParam, "new")
	if !stored.Empty() {
		return p.RedirectWithError(w, r, page, "You already have an unsent forward. Send or discard it first.")
	}

	f.Files, err = p.copyFiles(r, who, sent)
	if err == nil {
		_, err = ops.SaveForward(r.Context(), forward.Parent, f)
	}
	if err != nil {
		return p.finish(w, r, forward.Parent, "", err)
	}
	return p.RedirectWithSuccess(w, r, page, "Copied from the forward to "+forward.Email+". Enter the new address, and check what it includes.")
}

func canForwardAgain(t *desk.Ticket, e *desk.TicketEntry) bool {
	return t.Parent != 0 && !t.Masked() && isSentMessage(e)
}

// stopWaiting abandons forward n, and says where that leaves its ticket.
func (p *Pages) stopWaiting(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	ops := p.ops(r, who)
	if _, err := ops.AbandonForward(r.Context(), n); err != nil {
		return p.finish(w, r, n, "", err)
	}

	status := ""
	forward, err := ops.Get(r.Context(), n, func(rd desk.Reader, t *desk.Ticket) error {
		host, err := rd.Ticket(t.Parent)
		if err == nil {
			status = wording.StatusAfterReply(rd, host)
		}
		return err
	})
	if err != nil {
		return err
	}
	return p.finish(w, r, forward.Parent, "Stopped waiting for that forward. "+status, nil)
}
