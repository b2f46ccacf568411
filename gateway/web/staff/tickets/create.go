// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// newTicketData is the form for creating a ticket manually, for a phone or walk-in question.
type newTicketData struct {
	form.ValidationError
	ticketops.NewTicket
	Departments []desk.DepartmentView
	Colleagues  session.Colleagues
	Assignee    string // the selected account
	Colleague   string // the assignee's name, if it was typed
	Directory   bool   // a patron directory is available

	// The reply box, as in ticketData.
	Rich        bool
	Also        string
	Chosen      []uploadView
	MissingFile bool
	Audience    audienceCheck

	Version    uint64 // of the stored form that this one is based on; 0 = none
	Superseded bool   // another window has changed the stored form
}

// NewTicketPage handles GET /tickets/new.
func (p *Pages) NewTicketPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showNewTicket(w, r, who, ticketops.NewTicket{Department: firstDepartment(who)}, nil)
}

func (p *Pages) showNewTicket(
	w http.ResponseWriter, r *http.Request, who *session.Identity, x ticketops.NewTicket, formErr error,
) error {
	check, err := p.checkAudience(r, who, 0, x.Answer)
	if err != nil {
		return err
	}

	data := newTicketData{
		Audience:    check,
		Rich:        true,
		NewTicket:   x,
		Assignee:    form.Field(r, "to"),
		Colleague:   form.Field(r, "colleague"),
		Also:        form.Field(r, "cc"),
		Directory:   p.Console.CanLookUp(r.Context(), who.Actor),
		Version:     draftVersion(r),
		MissingFile: hasMissingFile(r),
	}
	if isSuperseded(formErr) {
		data.Superseded = true
		formErr = form.Invalid("Not created: you changed, sent or discarded this draft in another window.", "").Err()
	}

	page := session.Page{Title: "Create ticket", Section: "/tickets", Scripts: []string{"newticket.js"}, Data: &data, Err: formErr}
	return p.Show(w, r, who, "newticket", page, func(rd desk.Reader) error {
		if d := rd.NewTicketDraft(); d != nil && r.Method == http.MethodGet {
			data.restore(d)
		}

		for _, d := range rd.DepartmentNames() {
			if d.Archived {
				continue
			}
			if rd.TenantScope(d.ID).OfStaff(&who.Staff) != desk.OtherLibrary {
				data.Departments = append(data.Departments, d)
			}
		}

		data.Colleagues = p.WithOutOfOffice(rd, session.ReadAssignees(rd, data.Department, data.Assignee))
		data.Chosen = p.readUploads(rd, data.NewTicket.Files)
		return nil
	})
}

// Create handles POST /tickets/new.
func (p *Pages) Create(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	cmd := ticketops.NewTicket{
		Department: r.PostFormValue("department"),
		Subject:    form.Field(r, "subject"),
		Name:       form.Field(r, "name"),
		Email:      form.Field(r, "email"),
		Text:       form.Text(r.PostFormValue("text")),
		Answer:     form.Text(r.PostFormValue("answer")),
		State:      desk.TicketState(r.PostFormValue("state")),
		Cc:         ticketops.SplitAddresses(form.Field(r, "cc")),
		Files:      r.PostForm["file"],
		Formatted:  isFormatted(r),
		Holding:    hasHoldingReply(r),
		For:        desk.ForCreator,
		Question:   form.Field(r, "question"),
	}
	if !r.PostForm.Has("separate") {
		cmd.Draft = draftVersion(r)
	}
	if hasMissingFile(r) {
		return p.showNewTicket(w, r, who, cmd, form.Invalid(missingFileMessage, "").Err())
	}

	to, err := p.Colleague(r, who, "colleague", "colleague", r.PostFormValue("to"))
	switch {
	case err != nil:
		return p.showNewTicket(w, r, who, cmd, err)
	case to == unassignedValue:
		cmd.For = desk.ForDepartment
	case to != who.Account:
		cmd.Assignee = to
	}

	check, err := p.checkAudience(r, who, 0, cmd.Answer)
	if check.mustAsk() {
		err = form.Invalid("Not created yet: "+check.Question(), "answer").Err()
	}
	if err != nil {
		return p.showNewTicket(w, r, who, cmd, err)
	}

	reply, err := p.ops(r, who).Create(r.Context(), cmd)
	if err != nil {
		return p.showNewTicket(w, r, who, cmd, explainCreate(cmd, err))
	}

	if cmd.Draft != 0 {
		if _, err := p.ops(r, who).SaveNewTicket(r.Context(), ticketops.NewTicketDraft{}); err != nil {
			return err
		}
	}

	page := ticketURL(reply.Ticket)
	message := fmt.Sprintf("Ticket %d created.", reply.Ticket)
	if cmd.Answer != "" {
		page = afterSend(page)
		message += " " + wording.ReplyQueued(p.ticketMailStalled(r, who, reply.Ticket))
	}

	finish := p.RedirectWithSuccess
	if reply.AssignError != nil {
		finish = p.RedirectWithError
		message += " It could not be assigned to that colleague."
	} else if notice := p.ops(r, who).OutOfOfficeNotice(r.Context(), cmd.Assignee, p.Now(), reply.Ticket); notice != "" {
		message += " " + notice
	}

	if _, err := session.Read(p.Service, r, who, desk.Reader.Ticket, reply.Ticket); err != nil {
		return finish(w, r, "/tickets", message+" Its department will handle it.")
	}
	return finish(w, r, page, message)
}

// explainCreate converts the refusal of a new ticket to a validation error.
func explainCreate(cmd ticketops.NewTicket, err error) error {
	return session.Explain(err, func(e *desk.Error) form.ValidationError {
		switch {
		case e.Field == desk.FieldSubject && cmd.Subject == "":
			return form.Invalid("Enter a question or a subject.", "")
		case e.Field == desk.FieldAnswer && cmd.Answer == "":
			return form.Invalid("Write a reply, or remove the files and Cc addresses.", "answer")
		case e.Code == desk.NeedsEmail:
			return form.Invalid("Add the patron’s email address to send a reply.", "email")
		}
		return form.Invalid(wording.RefusalSentence(e), "")
	}, desk.Invalid, desk.NotFound, desk.NeedsEmail, desk.NotAllowed, desk.Busy)
}
