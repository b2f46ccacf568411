// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// forwardForm is the form that starts a forward. It takes the place of the reply box.
type forwardForm struct {
	To, Cc, Subject, Text string
	Options               []forwardOption
	FromReply             bool // Text comes from the reply box, whose draft is discarded on sending
	OfferTransfer         bool // a recipient is one of the desk's own addresses

	submitted bool
	include   []string // if submitted
}

type forwardOption struct {
	ticketops.ForwardOption
	Time    session.Moment
	Preview string
}

// Forward handles POST /tickets/{ticket}/forward.
func (p *Pages) Forward(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !isFormAuthor(r, who) {
		return p.NotDone(w, r, returnURL(r, n), wrongAuthorMessage)
	}

	f := &forwardForm{
		To:        form.Field(r, "to"),
		Cc:        form.Field(r, "cc"),
		Subject:   form.Field(r, "subject"),
		Text:      form.Text(r.PostFormValue("text")),
		FromReply: r.PostFormValue("from-reply") != "",
		submitted: true,
		include:   r.PostForm["include"],
	}
	typed := replyForm{Forward: f, Formatted: isFormatted(r), files: r.PostForm["file"]}

	sent, err := p.ops(r, who).Forward(r.Context(), desk.ForwardTicket{
		Ticket:    n,
		To:        slices.Concat(ticketops.SplitAddresses(f.To), ticketops.SplitAddresses(f.Cc)),
		Subject:   f.Subject,
		Include:   f.include,
		Text:      f.Text,
		Files:     typed.files,
		Formatted: typed.Formatted,
	})

	if own, ok := errors.AsType[*ticketops.OwnAddressError](err); ok {
		f.OfferTransfer = true
		typed.Mistake = form.Wrong("Not forwarded: "+own.Address+" is one of this desk’s own addresses.", "")
		return p.showTicket(w, r, who, n, typed)
	}
	if e := session.Refusal(err, desk.Invalid, desk.Busy, desk.NotFound); e != nil && e.Field != desk.FieldTicket {
		typed.Mistake = form.Wrong("Not forwarded: "+wording.Refusal(e, nil)+".", "")
		return p.showTicket(w, r, who, n, typed)
	}
	if err != nil {
		return p.finish(w, r, n, "", err)
	}

	if f.FromReply {
		if _, err := p.ops(r, who).Commit(r.Context(), "draft", &desk.DiscardDraft{Ticket: n}); desk.IgnoreHidden(err) != nil {
			return err
		}
	}

	status := "on its way"
	if p.mailStalled() {
		status = wording.QueuedWithoutAccount
	}
	return p.Done(w, r, fmt.Sprintf("%s#forward-%d", returnURL(r, n), sent.Ticket), "Your forward is "+status+". The patron won’t see it.")
}

// forwardInstead returns a prefilled forward if a reply goes only to newly typed addresses, and
// otherwise nil. Forms without the "forwards" field still send such a reply as an aside.
func forwardInstead(r *http.Request, typed replyForm) *forwardForm {
	if r.PostFormValue("forwards") == "" || len(r.PostForm["to"]) > 0 || typed.Also == "" {
		return nil
	}
	return &forwardForm{To: typed.Also, Text: typed.Typed, FromReply: true}
}

// readForwardForm completes the submitted form, or creates one if the URL asks for it.
func (p *Pages) readForwardForm(rd desk.Reader, r *http.Request, t *ticketData) {
	if t.Forward == nil && t.CanForward && r.URL.Query().Has(forwardParam) {
		t.Forward = &forwardForm{}
		t.Chosen = nil // those belong to the reply
	}
	f := t.Forward
	if f == nil {
		return
	}

	if !f.submitted {
		f.Subject = ticketops.ForwardSubject(rd, t.Ticket)
	}

	for _, option := range ticketops.ForwardOptions(rd, t.Ticket, parseEntryRef(r.URL.Query().Get(forwardParam))) {
		if f.submitted {
			option.Selected = slices.Contains(f.include, option.ID)
		}
		f.Options = append(f.Options, forwardOption{
			ForwardOption: option,
			Time:          p.MomentFor(rd, t.Department, option.At),
			Preview:       wording.FirstWords(option.Text, previewRunes),
		})
	}
}

// parseEntryRef parses "TICKET-ENTRY". It returns the zero value for anything else.
func parseEntryRef(text string) (ref desk.EntryRef) {
	if _, err := fmt.Sscanf(text, "%d-%d", &ref.Ticket, &ref.Entry); err != nil {
		return desk.EntryRef{}
	}
	return ref
}
