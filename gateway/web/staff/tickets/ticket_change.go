// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Reply handles POST /tickets/{ticket}/reply. It queues an email reply and deletes the draft that
// the reply came from.
func (p *Pages) Reply(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !isFormAuthor(r, who) {
		return p.RedirectWithError(w, r, returnURL(r, n), wrongAuthorMessage)
	}

	typed := replyForm{
		Typed:       form.Text(r.PostFormValue("text")),
		Also:        form.Field(r, "cc"),
		After:       cmp.Or(r.PostFormValue("state"), r.PostFormValue("default-state")),
		files:       r.PostForm["file"],
		Formatted:   isFormatted(r),
		quote:       formQuote(r),
		version:     draftVersion(r),
		Holding:     hasHoldingReply(r),
		MissingFile: hasMissingFile(r),
		preselected: ticketops.SplitAddresses(r.PostFormValue("to-default")),
	}

	missed, err := p.missedWrittenFor(r, who, n)
	if err != nil {
		return err
	}
	if missed {
		typed.explicitRecipients = true // with none ticked
		typed.ValidationError = form.Invalid("Not sent yet: check who this draft is for.", "")
		return p.showTicket(w, r, who, n, typed)
	}

	typed.recipients, typed.explicitRecipients = formRecipients(r)
	if typed.explicitRecipients && len(typed.recipients) == 0 {
		typed.ValidationError = form.Invalid("Not sent: select at least one recipient.", "")
		return p.showTicket(w, r, who, n, typed)
	}

	if typed.MissingFile {
		typed.ValidationError = form.Invalid(missingFileMessage, "")
		return p.showTicket(w, r, who, n, typed)
	}
	if startsForward(r, typed) {
		return p.forwardInstead(w, r, who, n, typed)
	}

	typed.Audience, err = p.checkAudience(r, who, n, typed.Typed)
	if err != nil {
		return err
	}
	if typed.Audience.mustAsk() {
		typed.seen = seenSeq(r)
		typed.ValidationError = form.Invalid("Not sent yet: "+typed.Audience.Question(), "")
		return p.showTicket(w, r, who, n, typed)
	}

	answer := ticketops.Message{
		Ticket:    n,
		Text:      typed.Typed,
		Cc:        ticketops.SplitAddresses(typed.Also),
		State:     desk.TicketState(typed.After),
		To:        typed.recipients,
		Quote:     typed.quote,
		Seen:      seenSeq(r),
		Draft:     draftVersion(r),
		Formatted: typed.Formatted,
		Holding:   typed.Holding,
	}

	confirmed := r.PostFormValue("sure") != ""
	sent, err := p.ops(r, who).Reply(r.Context(), ticketops.Reply{Message: answer, Files: typed.files, Confirmed: confirmed})
	if isSuperseded(err) {
		return p.showTicket(w, r, who, n, typed)
	}
	if errors.Is(err, ticketops.ErrDoubtfulPatron) {
		typed.doubtfulPatron = true
		typed.ValidationError = form.Invalid("Not sent: the sender isn’t verified. If the address is right, tick “Send to this address anyway”.", "")
		return p.showTicket(w, r, who, n, typed)
	}

	if own, ok := errors.AsType[*ticketops.OwnAddressError](err); ok {
		typed.ValidationError = form.Invalid("Not sent: "+own.Address+" is one of this desk’s own addresses.", "")
		return p.showTicket(w, r, who, n, typed)
	}

	e := session.Refusal(err, desk.Invalid, desk.NeedsEmail, desk.Busy, desk.NotFound, desk.NewerMessage)
	if e != nil && e.Field != desk.FieldTicket {
		typed.ValidationError = form.Invalid("Not sent: "+wording.Refusal(e, nil)+".", "")
		if e.Code == desk.NewerMessage {
			typed.seen = answer.Seen
			typed.ValidationError = form.Invalid("Not sent yet: there is new activity on this ticket. Review it, then click Send again.", "")
		}
		return p.showTicket(w, r, who, n, typed)
	}

	if err != nil {
		return p.finish(w, r, n, "", err)
	}

	confirmation := sentences(p.replyConfirmation(r, who, n), p.ops(r, who).SnoozeNotice(r.Context(), sent))
	return p.RedirectWithSuccess(w, r, afterSend(returnURL(r, n)), confirmation)
}

// formRecipients returns the reply form's checked recipients and Cc addresses. explicit is false if
// the form has no recipient checkboxes, in which case the defaults apply.
func formRecipients(r *http.Request) (to []string, explicit bool) {
	to = r.PostForm["to"]
	if len(to) == 0 && r.PostFormValue("ticks") == "" {
		return nil, false
	}
	return slices.Concat(to, ticketops.SplitAddresses(form.Field(r, "cc"))), true
}

// AddNote handles POST /tickets/{ticket}/note.
func (p *Pages) AddNote(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !isFormAuthor(r, who) {
		return p.RedirectWithError(w, r, returnURL(r, n), wrongAuthorMessage)
	}

	note := ticketops.Note{Ticket: n, Text: form.Text(r.PostFormValue("text")), Draft: draftVersion(r)}
	_, warning, err := p.ops(r, who).Note(r.Context(), note, r.PostForm["file"]...)
	if isSuperseded(err) {
		return p.showTicket(w, r, who, n, replyForm{box: "note", Typed: note.Text, version: note.Draft})
	}
	return p.finish(w, r, n, strings.TrimSpace("Internal note added. "+warning), err)
}

// Assign handles POST /tickets/{ticket}/assign, which sets the assignee, the department or both. An
// empty assignee unassigns the ticket.
func (p *Pages) Assign(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	to, err := p.Colleague(r, who, "name", "", r.PostFormValue("to"))
	if err != nil {
		return p.NothingChanged(w, r, returnURL(r, n), err)
	}

	assignment := ticketops.Assignment{
		To:         to,
		Department: r.PostFormValue("department"),
		Why:        form.Text(r.PostFormValue("why")),
	}

	result, assignErr := p.ops(r, who).Apply(r.Context(), n, ticketops.Assign(assignment))
	text := "The ticket is now unassigned."
	if assignment.Department != "" {
		text = "The ticket is now in that department’s queue."
	}
	if to != "" {
		name, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) string {
			return session.StaffName(rd, to)
		})
		if err != nil {
			return err
		}
		text = strings.TrimSpace("Ticket assigned to " + name + ". " + p.ops(r, who).OutOfOfficeNotice(r.Context(), to, p.Now(), n))
	}

	return p.finishEdit(w, r, n, result, text, assignErr)
}

// SetState handles POST /tickets/{ticket}/state.
func (p *Pages) SetState(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	status := desk.TicketState(r.PostFormValue("state"))
	noAnswer := r.PostFormValue("no-answer") != ""
	edit := ticketops.SetStatus(status, noAnswer, seenSeq(r))
	if noAnswer && status == desk.TicketClosed { // the ticket page has its own undo for this
		result, err := p.ops(r, who).Apply(r.Context(), n, edit)
		return p.finish(w, r, n, sentences("Ticket closed without a reply.", result.Notice), err)
	}

	return p.edit(w, r, who, n, edit, "Status changed to "+statusLabels[status]+".")
}

// seenSeq returns the event seq at which the submitted page was read, or 0 if unknown.
func seenSeq(r *http.Request) uint64 {
	n, _ := form.Number(r.PostFormValue("seen"), 1<<53)
	return n
}

const noTagEntered = "Nothing was changed: enter a tag."

// SetTags handles POST /tickets/{ticket}/tags.
func (p *Pages) SetTags(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if name := r.PostFormValue("saved-reply"); name != "" {
		return p.addSavedReplyTags(w, r, who, n, name)
	}

	typed, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []string {
		var d *desk.Department
		if t := session.OrNil(rd.Ticket(n)); t != nil {
			d = session.OrNil(rd.Department(t.Department))
		}
		return d.SplitTags(strings.Join(form.Lines(r.PostFormValue("tags")), ","))
	})
	if err != nil {
		return err
	}

	var add, remove []string
	for _, t := range append(r.PostForm["tag"], typed...) {
		t = form.Line(t)
		if t != "" {
			add = append(add, t)
		}
	}

	if t := r.PostFormValue("untag"); t != "" {
		remove = []string{t}
	}

	if len(add) == 0 && len(remove) == 0 {
		return p.RedirectWithError(w, r, returnURL(r, n), noTagEntered)
	}
	return p.edit(w, r, who, n, ticketops.Tag(add, remove), "Tags updated.")
}

// SetSubject handles POST /tickets/{ticket}/subject.
func (p *Pages) SetSubject(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	_, err := p.ops(r, who).SetSubject(r.Context(), n, form.Field(r, "subject"))
	return p.finish(w, r, n, "Subject updated.", err)
}

// SetRequester handles POST /tickets/{ticket}/requester, which edits the patron and the Cc list, or
// accepts a proposed address.
func (p *Pages) SetRequester(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if r.PostForm.Has("accept") {
		return p.acceptAddress(w, r, who, n)
	}

	result, err := p.ops(r, who).SetRequester(r.Context(), ticketops.Requester{
		Ticket:   n,
		Name:     form.Field(r, "name"),
		Email:    form.Field(r, "email"),
		AddCc:    ticketops.SplitAddresses(r.PostFormValue("cc")),
		RemoveCc: r.PostForm["uncc"],

		RemoveEmail: r.PostFormValue("shown-email") != "" && form.Field(r, "email") == "",
	})
	return p.finish(w, r, n, withCancelledMail("Patron details updated.", result), err)
}

// DiscardDraft handles POST /tickets/{ticket}/draft, which discards the user's draft.
func (p *Pages) DiscardDraft(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	const message = "Draft discarded."
	result, err := p.ops(r, who).DiscardDraft(r.Context(), n)
	if err == nil && result.Ticket == 0 { // the ticket is another department's
		return p.RedirectWithSuccess(w, r, "/tickets", message)
	}
	return p.finish(w, r, n, message, err)
}

// ChangeEntry handles POST /tickets/{ticket}/entries/{entry}/{what}, which admits, dismisses,
// unsends, confirms, checks, resends, copies or splits off an entry, or abandons its forward. {ticket} is
// the entry's original ticket, even after a merge.
func (p *Pages) ChangeEntry(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	e, err := form.PathNumber(r, "entry")
	if err != nil {
		return err
	}

	ops := p.ops(r, who)
	entry := desk.EntryRef{Ticket: n, Entry: e}
	text := ""
	switch r.PathValue("what") {
	case "admit":
		_, err = ops.AcceptEmail(r.Context(), entry)
		text = "Email accepted. Its sender was added to the ticket."
	case "dismiss":
		_, err = ops.RejectEmail(r.Context(), entry)
		text = "Email rejected."
	case "undo":
		return p.undoSend(w, r, who, entry)
	case "use":
		return p.useInReply(w, r, who, entry)
	case "use-draft":
		return p.useDraftNote(w, r, who, entry)
	case "reuse":
		return p.reuseReply(w, r, who, entry)
	case "forward-again":
		return p.forwardAgain(w, r, who, entry)
	case "stop-waiting":
		return p.stopWaiting(w, r, who, n)
	case "arrived":
		_, err = ops.ConfirmDelivery(r.Context(), entry)
		text = "Marked as delivered."
	case "checked":
		return p.markChecked(w, r, who, entry)
	case "resend":
		_, err = ops.Resend(r.Context(), entry, r.PostForm["to"])
		text = "Resending the email."
		if p.ticketMailStalled(r, who, n) {
			text = wording.ReplyQueued(true)
		}
	case "split":
		result, err := ops.Split(r.Context(), entry)
		return p.finish(w, r, cmp.Or(result.Ticket, n), fmt.Sprintf("Message split into ticket %d.", result.Ticket), err)
	default:
		return &desk.Error{Code: desk.NotFound}
	}

	return p.finish(w, r, n, text, err)
}
