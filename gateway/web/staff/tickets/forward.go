// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// forwardForm is the form that starts a forward. It takes the place of the reply box.
type forwardForm struct {
	desk.ForwardDraft
	Options       []forwardOption
	FromReply     bool // it comes from the reply box
	OfferTransfer bool // a recipient is one of the desk's own addresses
}

type forwardOption struct {
	ticketops.ForwardOption
	Time session.DisplayTime
}

// fromReply is the value of forwardParam after a reply has become a forward.
const fromReply = "reply"

func postedForward(r *http.Request) desk.ForwardDraft {
	return desk.ForwardDraft{
		To:          form.Field(r, "to"),
		Cc:          form.Field(r, "cc"),
		Subject:     form.Field(r, "subject"),
		Text:        form.Text(r.PostFormValue("text")),
		Formatted:   isFormatted(r),
		Files:       r.PostForm["file"],
		Include:     r.PostForm["include"],
		Version:     draftVersion(r),
		Page:        pageID(r),
		MissingFile: hasMissingFile(r),
	}
}

// SaveForwardDraft handles POST /tickets/{ticket}/forward/kept, which is SaveDraft for the Forward form. The
// Discard button posts an empty form.
func (p *Pages) SaveForwardDraft(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !isFormAuthor(r, who) {
		return wrongAuthorProblem()
	}

	version, err := p.ops(r, who).SaveForward(r.Context(), n, postedForward(r))
	if r.PostForm.Has("discard") {
		return p.finish(w, r, n, "Forward discarded.", err)
	}

	response := draftResponse{Version: version}
	if isSuperseded(err) {
		response, err = desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) draftResponse {
			stored := readDraft(rd, n).Forward
			return draftResponse{Newer: true, Version: stored.Version, Text: stored.Text, Files: p.readUploads(rd, stored.Files)}
		})
	}
	if err != nil {
		return err
	}
	return session.WriteJSON(w, response)
}

// Forward handles POST /tickets/{ticket}/forward.
func (p *Pages) Forward(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !isFormAuthor(r, who) {
		return p.RedirectWithError(w, r, returnURL(r, n), wrongAuthorMessage)
	}

	f := &forwardForm{ForwardDraft: postedForward(r)}
	typed := replyForm{Forward: f, box: "forward", Typed: f.Text, version: f.Version}
	if f.MissingFile {
		typed.ValidationError = form.Invalid(missingFileMessage, "")
		return p.showTicket(w, r, who, n, typed)
	}

	var err error
	typed.Audience, err = p.checkForwardFiles(r, who, n, f.ForwardDraft)
	if err != nil {
		return err
	}
	if typed.Audience.mustAsk() {
		typed.ValidationError = form.Invalid("Not forwarded yet: "+typed.Audience.Question(), "")
		return p.showTicket(w, r, who, n, typed)
	}

	_, err = p.ops(r, who).Forward(r.Context(), ticketops.Forward{
		Ticket:    n,
		To:        slices.Concat(ticketops.SplitAddresses(f.To), ticketops.SplitAddresses(f.Cc)),
		Subject:   f.Subject,
		Include:   f.Include,
		Text:      f.Text,
		Files:     f.Files,
		Formatted: f.Formatted,
		Draft:     f.Version,
	})

	if isSuperseded(err) {
		return p.showTicket(w, r, who, n, typed)
	}
	if own, ok := errors.AsType[*ticketops.OwnAddressError](err); ok {
		f.OfferTransfer = true
		typed.ValidationError = form.Invalid("Not forwarded: "+own.Address+" is one of this desk’s own addresses.", "")
		return p.showTicket(w, r, who, n, typed)
	}
	if large, ok := errors.AsType[*ticketops.FileTooLargeError](err); ok {
		typed.ValidationError = form.Invalid("Not forwarded: "+large.Name+" is too large. A forward can have 10 MB of files.", "")
		return p.showTicket(w, r, who, n, typed)
	}
	if e := session.Refusal(err, desk.Invalid, desk.Busy, desk.NotFound); e != nil && e.Field != desk.FieldTicket {
		typed.ValidationError = form.Invalid("Not forwarded: "+wording.Refusal(e, nil)+".", "")
		return p.showTicket(w, r, who, n, typed)
	}
	if err != nil {
		return p.finish(w, r, n, "", err)
	}

	status := "on its way"
	if p.ticketMailStalled(r, who, n) {
		status = wording.QueuedWithoutAccount
	}
	return p.RedirectWithSuccess(w, r, afterSend(returnURL(r, n)), "Your forward is "+status+". The patron won’t see it.")
}

// startsForward reports whether a reply goes only to newly typed addresses. The form of a ticket that
// can't be forwarded lacks the "forwards" field, and sends such a reply as an aside.
func startsForward(r *http.Request, typed replyForm) bool {
	return r.PostFormValue("forwards") != "" && len(r.PostForm["to"]) == 0 && typed.Also != ""
}

// forwardInstead moves a reply to the Forward form.
func (p *Pages) forwardInstead(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, typed replyForm) error {
	ops := p.ops(r, who)
	f := desk.ForwardDraft{To: typed.Also, Text: typed.Typed, Formatted: typed.Formatted, Files: typed.files}
	_, err := ops.Get(r.Context(), n, func(rd desk.Reader, t *desk.Ticket) error {
		f.Subject = ticketops.ForwardSubject(rd, t)
		f.Include = ticketops.SelectedItems(ticketops.ForwardOptions(rd, t, desk.EntryRef{}))
		return nil
	})
	if err != nil {
		return err
	}

	err = ops.MoveReplyToForward(r.Context(), n, typed.version, f)
	if isSuperseded(err) {
		return p.showTicket(w, r, who, n, typed)
	}
	if err != nil {
		return p.finish(w, r, n, "", err)
	}
	return session.Redirect(w, r, withParam(returnURL(r, n), forwardParam, fromReply))
}

// wantsForwardForm reports whether the URL asks for the form, or the user's only draft is a forward.
func (t *ticketData) wantsForwardForm(r *http.Request) bool {
	query := r.URL.Query()
	onlyDraft := !t.Draft.Forward.Empty() && t.openBox(r) == "none" && !query.Has(writeParam)
	return t.CanForward && (query.Has(forwardParam) || onlyDraft || t.box == "forward")
}

// readForwardForm completes the submitted form, or fills one from the draft or the defaults.
func (p *Pages) readForwardForm(rd desk.Reader, r *http.Request, t *ticketData) {
	if t.Forward == nil && !t.wantsForwardForm(r) {
		return
	}

	requested := r.URL.Query().Get(forwardParam)
	options := ticketops.ForwardOptions(rd, t.Ticket, parseEntryRef(requested))
	switch {
	case t.Forward != nil:
	case t.Draft.Forward.Empty():
		t.Forward = &forwardForm{}
		t.Forward.Subject = ticketops.ForwardSubject(rd, t.Ticket)
		t.Forward.Include = ticketops.SelectedItems(options)
	default:
		t.Forward = &forwardForm{ForwardDraft: t.Draft.Forward, FromReply: requested == fromReply}
	}

	f := t.Forward
	t.Formatted = f.Formatted
	t.MissingFile = f.MissingFile
	t.Chosen = p.readUploads(rd, f.Files)
	for _, option := range options {
		option.Selected = slices.Contains(f.Include, option.ID)
		f.Options = append(f.Options, forwardOption{option, p.MomentFor(rd, t.Department, option.At)})
	}
}

// parseEntryRef parses "TICKET-ENTRY". It returns the zero value for anything else.
func parseEntryRef(text string) (ref desk.EntryRef) {
	if _, err := fmt.Sscanf(text, "%d-%d", &ref.Ticket, &ref.Entry); err != nil {
		return desk.EntryRef{}
	}
	return ref
}
