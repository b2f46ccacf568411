// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// NewFilesPath is the route for uploading attachments to a new ticket's first reply.
const NewFilesPath = "/tickets/new/files"

// AttachToNewTicket handles POST /tickets/new/files. It stores a file to be sent with the first reply.
func (p *Pages) AttachToNewTicket(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f, err := p.receiveUpload(r, who)
	if err != nil {
		return err
	}
	return session.WriteJSON(w, p.uploadView(f))
}

// maxSearchedQuestion limits how much of a new ticket's question is used to suggest answers.
const maxSearchedQuestion = 400

// AnswersForNewTicket handles POST /tickets/new/answers. It is like Answers, with the fields of the Create
// ticket form. They are posted to keep the patron's details out of proxy logs.
func (p *Pages) AnswersForNewTicket(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	unsaved := &desk.Ticket{
		Department: form.Field(r, "department"),
		Subject:    form.Field(r, "subject"),
		Name:       form.Field(r, "name"),
		Email:      form.Field(r, "email"),
	}

	question := wording.FirstWords(form.Field(r, "text"), maxSearchedQuestion)
	found, err := p.Console.AnswersForNewTicket(r.Context(), who.Actor, unsaved, question, form.Field(r, "q"))
	if err != nil {
		return err
	}
	return p.writeSuggestions(w, r, found, p.Console.SavedReplies(r.Context(), who.Actor, 0))
}

// LookUpForNewTicket handles POST /tickets/new/lookup, which searches the patron directory for "q".
func (p *Pages) LookUpForNewTicket(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	view := patronView{People: []personView{}}
	if err := p.lookUp(r, who, form.Field(r, "q"), &view); err != nil {
		return err
	}
	return session.WriteJSON(w, view)
}
