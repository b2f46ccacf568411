// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// change commits what one of a ticket's forms asks for, and leads back to it.
func (p *Pages) change(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, c desk.Command, text string) error {
	_, err := p.Submit(r, who, c)
	return p.finish(w, r, n, text, err)
}

// changeValue is change for one of the values below a ticket's subject: the page that follows offers to take it back.
func (p *Pages) changeValue(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, u undo, c desk.Command, text string) error {
	before, err := session.Read(p.Service, r, who, desk.Reader.Ticket, n)
	if err != nil {
		return err
	}
	if _, err := p.Submit(r, who, c); err != nil {
		return p.finish(w, r, n, text, err)
	}
	if _, gone := session.Read(p.Service, r, who, desk.Reader.Ticket, n); gone != nil { // it has gone to a department that isn't the person's
		return p.Done(w, r, "/tickets", fmt.Sprintf("Ticket %d is with the other department now.", n))
	}
	u.tickets = []desk.Ticket{*before}
	return p.Done(w, r, u.offeredAt(backTo(r, n)), text)
}

// Reply is POST /tickets/{ticket}/reply: an answer by mail. What came from the person's draft replaces it.
func (p *Pages) Reply(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !writtenBy(r, who) {
		return p.NotDone(w, r, backTo(r, n), notTheirs)
	}
	typed := typedAnswer{Typed: form.Text(r.PostFormValue("text")), Also: form.Field(r, "cc"), files: r.PostForm["file"]}
	typed.ticked, typed.ticks = named(r)
	if typed.ticks && len(typed.ticked) == 0 {
		typed.Mistake = form.Wrong("Not sent: tick who gets your answer.", "")
		return p.showTicket(w, r, who, n, typed)
	}
	if r.PostFormValue("sure") == "" {
		var err error
		if typed.doubted, err = p.doubtful(r, who, n); err != nil {
			return err
		}
		if typed.doubted {
			typed.Mistake = form.Wrong("Not sent: nobody knows yet whether this patron really wrote. Tick the box above “Send answer” if the address is right.", "")
			return p.showTicket(w, r, who, n, typed)
		}
	}
	answer := desk.ReplyTicket{
		Ticket: n, Text: typed.Typed, Cc: addresses(typed.Also),
		State: cmp.Or(desk.TicketState(r.PostFormValue("state")), desk.TicketPending), To: typed.ticked, Seen: seen(r), Draft: draftVersion(r),
	}
	var c desk.Command = &answer
	if len(typed.files) > 0 {
		c = &desk.AnswerWithFiles{Answer: answer, Files: typed.files}
	}
	_, err := p.Submit(r, who, c)
	if e := session.Refusal(err, desk.Invalid, desk.NeedsEmail, desk.Busy, desk.NotFound, desk.NewerLine); e != nil && e.Field != "ticket" {
		typed.Mistake = form.Wrong("Not sent: "+wording.Refusal(e, nil)+".", "")
		if e.Code == desk.NewerLine {
			typed.seen = answer.Seen
			typed.Mistake = form.Wrong("Not sent yet, because this has come in since you began. If your answer still fits, press “Send answer” again.", "")
		}
		return p.showTicket(w, r, who, n, typed)
	}
	return p.finish(w, r, n, wording.ReplyQueued(p.mailStalled())+" “Undo send” works for a moment.", err)
}

// named returns whom the form of an answer names: those who are ticked, and the further addresses. A form without ticks names the default
// recipients, and ticks is false.
func named(r *http.Request) (to []string, ticks bool) {
	if to = r.PostForm["to"]; len(to) == 0 && r.PostFormValue("ticks") == "" {
		return nil, false
	}
	return slices.Concat(to, addresses(form.Field(r, "cc"))), true
}

// doubtful reports whether the patron is known by a held mail alone.
func (p *Pages) doubtful(r *http.Request, who *session.Identity, n uint64) (doubt bool, err error) {
	err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		t, err := rd.Ticket(n)
		doubt = err == nil && rd.DoubtfulPatron(t, 0)
		return err
	})
	return doubt, desk.IgnoreHidden(err)
}

// addresses splits a list of addresses as people type it.
func addresses(list string) []string {
	return strings.FieldsFunc(list, func(c rune) bool { return c == ',' || c == ';' || c == ' ' || c == '\n' || c == '\r' || c == '\t' })
}

// AddNote is POST /tickets/{ticket}/note.
func (p *Pages) AddNote(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !writtenBy(r, who) {
		return p.NotDone(w, r, backTo(r, n), notTheirs)
	}
	note := &desk.NoteTicket{Ticket: n, Text: form.Text(r.PostFormValue("text")), Draft: draftVersion(r)}
	return p.change(w, r, who, n, note, "Noted. Only staff see it.")
}

// Assign is POST /tickets/{ticket}/assign: to a person, a department, or both; nobody stands for itself.
func (p *Pages) Assign(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	to, err := p.Colleague(r, who, "name", "", r.PostFormValue("to"))
	if err != nil {
		return p.NothingChanged(w, r, backTo(r, n), err)
	}
	c := &desk.AssignTicket{Ticket: n, To: to, Department: r.PostFormValue("department"), Why: form.Text(r.PostFormValue("why"))}
	text := "The ticket is unassigned now, so anybody in its department can take it."
	if to != "" {
		name, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) string { return session.PublicName(rd, to) })
		if err != nil {
			return err
		}
		text = "The ticket was given to " + name + "."
	}
	return p.changeValue(w, r, who, n, undo{what: undoAssigned}, c, text)
}

// SetState is POST /tickets/{ticket}/state.
func (p *Pages) SetState(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	state := r.PostFormValue("state")
	c := &desk.SetTicketState{Ticket: n, State: desk.TicketState(state), NoAnswer: r.PostFormValue("no-answer") != "", Seen: seen(r)}
	if c.NoAnswer && c.State == desk.TicketClosed {
		return p.change(w, r, who, n, c, "The ticket is closed without an answer.") // the ticket itself offers to undo that
	}
	return p.changeValue(w, r, who, n, undo{what: undoState}, c, "The ticket is "+wording.FirstWords(state, 20)+" now.")
}

// seen is how much of the desk the person had seen on the page that a form was on; 0 = unknown.
func seen(r *http.Request) uint64 {
	n, _ := form.Number(r.PostFormValue("seen"), 1<<53)
	return n
}

// SetTags is POST /tickets/{ticket}/tags.
func (p *Pages) SetTags(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	c := &desk.TagTicket{Ticket: n}
	for _, t := range append(r.PostForm["tag"], form.Lines(r.PostFormValue("tags"))...) {
		if t = form.Line(t); t != "" {
			c.Tags = append(c.Tags, t)
		}
	}
	if t := r.PostFormValue("untag"); t != "" {
		c.Untag = []string{t}
	}
	switch changed := slices.Concat(c.Tags, c.Untag); {
	case len(changed) != 1:
		return p.change(w, r, who, n, c, "The tags were changed.")
	case len(c.Tags) == 1:
		return p.changeValue(w, r, who, n, undo{what: undoTagged, tag: changed[0]}, c, "The tags were changed.")
	default:
		return p.changeValue(w, r, who, n, undo{what: undoUntagged, tag: changed[0]}, c, "The tags were changed.")
	}
}

// SetSubject is POST /tickets/{ticket}/subject.
func (p *Pages) SetSubject(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.change(w, r, who, n, &desk.SetTicketSubject{Ticket: n, Subject: form.Field(r, "subject")}, "The subject was changed.")
}

// SetRequester is POST /tickets/{ticket}/requester: who asked, and who else gets the answers.
func (p *Pages) SetRequester(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.change(w, r, who, n, &desk.SetTicketRequester{
		Ticket: n, Name: form.Field(r, "name"), Email: form.Field(r, "email"), AddCc: addresses(r.PostFormValue("cc")), RemoveCc: r.PostForm["uncc"],
	}, "The recipients were changed.")
}

// Merge is POST /tickets/{ticket}/merge: it goes on in another.
func (p *Pages) Merge(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	into, err := strconv.ParseUint(strings.TrimPrefix(strings.TrimSpace(r.PostFormValue("into")), "#"), 10, 53)
	if err != nil || into == 0 {
		return p.NotDone(w, r, backTo(r, n), "Not merged: the number of the other ticket is missing.")
	}
	other, err := session.Optional(session.Read(p.Service, r, who, desk.Reader.Ticket, into))
	switch {
	case err != nil:
		return err
	case other == nil:
		return p.NotDone(w, r, backTo(r, n), fmt.Sprintf("Not merged: there is no ticket %d that you may answer.", into))
	case other.Spam:
		return p.NotDone(w, r, backTo(r, n), fmt.Sprintf("Not merged: ticket %d is spam. Is the number right?", into))
	}
	if _, err := p.Submit(r, who, &desk.MergeTickets{Ticket: n, Into: into}); err != nil {
		return p.finish(w, r, n, "", err)
	}
	u := undo{what: undoMerged, tickets: []desk.Ticket{{Number: n}}}
	return p.Done(w, r, u.offeredAt(backTo(r, other.Number)), fmt.Sprintf("Ticket %d is merged into this one, “%s”, from %s.",
		n, wording.FirstWords(other.Subject, 80), cmp.Or(other.Name, other.Email, "a guest")))
}

// DropDraft is POST /tickets/{ticket}/draft: the person's draft is thrown away.
func (p *Pages) DropDraft(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	const gone = "Your draft is gone."
	reply, err := p.Submit(r, who, &desk.DiscardDraft{Ticket: n})
	if err == nil && reply.Ticket == 0 { // the ticket is another department's
		return p.Done(w, r, "/tickets", gone)
	}
	return p.finish(w, r, n, gone, err)
}

// ChangeEntry is POST /tickets/{ticket}/entries/{entry}/{what}: admit, undo, resend, confirm or split off one entry. The ticket is
// the one that the entry was made in.
func (p *Pages) ChangeEntry(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	e, err := form.PathNumber(r, "entry")
	if err != nil {
		return err
	}
	var c desk.Command
	text := ""
	switch r.PathValue("what") {
	case "admit":
		c, text = &desk.AdmitEntry{Ticket: n, Entry: e}, "The e-mail was accepted, and its sender is now part of the ticket."
	case "dismiss":
		c, text = &desk.DismissEntry{Ticket: n, Entry: e}, "The e-mail was left out."
	case "undo":
		c, text = &desk.UndoReply{Ticket: n, Entry: e}, "Your answer was taken back. Its text is your draft again."
	case "arrived":
		c, text = &desk.ConfirmMail{Ticket: n, Entry: e}, "Noted: the e-mail arrived."
	case "resend":
		c, text = &desk.ResendEntry{Ticket: n, Entry: e, To: r.PostForm["to"]}, "The e-mail is being sent again."
		if p.mailStalled() {
			text = wording.ReplyQueued(true)
		}
	case "split":
		reply, err := p.Submit(r, who, &desk.SplitTicket{Ticket: n, Entry: e})
		return p.finish(w, r, cmp.Or(reply.Ticket, n), fmt.Sprintf("The message is ticket %d now.", reply.Ticket), err)
	default:
		return &desk.Error{Code: desk.NotFound}
	}
	return p.change(w, r, who, n, c, text)
}
