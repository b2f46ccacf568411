// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// awayDraft is a part of one of the user's drafts, on the Out of office page.
type awayDraft struct {
	ticketops.DraftPart
	Ticket  uint64
	Preview string
	Shared  bool // it is in a note already
}

// readAwayDrafts lists the user's drafts in the tickets that they can still read.
func readAwayDrafts(rd desk.Reader) (drafts []awayDraft) {
	for _, stored := range rd.Drafts(0) {
		t := session.OrNil(rd.Ticket(stored.Ticket))
		d := session.OrNil(rd.Draft(stored.Ticket))
		if t == nil || d == nil {
			continue
		}

		for _, part := range ticketops.DraftParts(rd, d) {
			drafts = append(drafts, awayDraft{
				DraftPart: part,
				Ticket:    t.Number,
				Preview:   wording.FirstWords(part.Text, summaryRunes),
				Shared:    ticketops.IsDraftShared(rd, t, d, part),
			})
		}
	}
	return drafts
}

// privateDraftsNotice reminds the user of the drafts that colleagues cannot see. It has a leading space.
func privateDraftsNotice(rd desk.Reader) string {
	private := 0
	for _, d := range readAwayDrafts(rd) {
		if !d.Shared {
			private++
		}
	}

	if private == 0 {
		return ""
	}
	return " You have " + wording.Count(private, "unsent draft") + " that only you can see."
}

// ShareDraft handles POST /tickets/{ticket}/share-draft, which copies a part of the user's draft into a note.
func (p *Pages) ShareDraft(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	err := p.ops(r, who).ShareDraft(r.Context(), n, ticketops.DraftKind(r.PostFormValue("part")))
	switch e := session.Refusal(err, desk.Invalid, desk.NotFound, desk.Conflict, desk.Ended, desk.Busy); {
	case err == nil:
		return p.RedirectWithSuccess(w, r, "/away", fmt.Sprintf("Your draft in ticket %d was added to an internal note.", n))
	case e == nil || (e.Code == desk.NotFound && e.Field == desk.FieldTicket):
		return err
	case e.Field == desk.FieldDraft:
		return p.RedirectWithError(w, r, "/away", "Not added: that draft has been sent or discarded.")
	default:
		return p.RedirectWithError(w, r, "/away", "Not added: "+wording.Refusal(e, nil)+".")
	}
}

// useDraftNote copies the unsent reply in a colleague's note, with its files, into the user's draft.
func (p *Pages) useDraftNote(w http.ResponseWriter, r *http.Request, who *session.Identity, ref desk.EntryRef) error {
	ops := p.ops(r, who)
	var e *desk.TicketEntry
	var attached []*desk.File
	t, err := ops.Get(r.Context(), ref.Ticket, func(rd desk.Reader, t *desk.Ticket) (err error) {
		e, err = rd.Entry(ref.Ticket, ref.Entry)
		if err != nil {
			return err
		}
		if !isUsableDraftNote(t, e) {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldEntry}
		}

		attached, err = rd.AttachedFiles(e.Ticket, e.N)
		return err
	})
	if err != nil {
		return err
	}

	ids, err := p.copyFiles(r, who, attached)
	if err == nil {
		err = ops.CopyToDraft(r.Context(), e, ids)
	}
	if err != nil {
		return p.finish(w, r, t.Number, "", err)
	}

	page := withParam(returnURL(r, t.Number), writeParam, "reply")
	return p.RedirectWithSuccess(w, r, page, "Copied to your draft. Check the text and who it goes to before you send it.")
}

func isUsableDraftNote(t *desk.Ticket, e *desk.TicketEntry) bool {
	return e.DraftReply && e.Text != "" && !e.Erased() && !t.Masked()
}
