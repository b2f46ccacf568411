// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"maps"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// textFields maps the names of the Create ticket form's fields to their values.
func (d *newTicketData) textFields() map[string]*string {
	return map[string]*string{
		"text":       &d.Text,
		"subject":    &d.Subject,
		"name":       &d.Name,
		"email":      &d.Email,
		"cc":         &d.Also,
		"answer":     &d.Answer,
		"state":      (*string)(&d.State),
		"department": &d.Department,
		"to":         &d.Assignee,
		"colleague":  &d.Colleague,
		"question":   &d.Question,
	}
}

// restore fills in the form from the user's draft.
func (d *newTicketData) restore(draft *desk.NewTicketDraft) {
	fields := d.textFields()
	for _, f := range draft.Fields {
		if value := fields[f.Name]; value != nil {
			*value = f.Value
		}
		d.Formatted = d.Formatted || f.Name == "formatted"
		d.Holding = d.Holding || f.Name == "holding"
		d.MissingFile = d.MissingFile || f.Name == "missing-file"
	}

	d.NewTicket.Files = draft.Files
	d.Version = draft.Version()
	if d.Assignee == unassignedValue {
		d.For = desk.ForDepartment
	}
}

// SaveNewTicketDraft handles POST /tickets/new/kept, which autosaves the Create ticket form. The Discard button
// posts an empty form.
func (p *Pages) SaveNewTicketDraft(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if !isFormAuthor(r, who) {
		return wrongAuthorProblem()
	}

	var fields []desk.FieldValue
	for _, name := range append(slices.Sorted(maps.Keys(new(newTicketData).textFields())), "formatted", "holding", "missing-file") {
		if value := form.Text(r.PostFormValue(name)); value != "" {
			fields = append(fields, desk.FieldValue{Name: name, Value: value})
		}
	}

	draft := ticketops.NewTicketDraft{Fields: fields, Files: r.PostForm["file"], Version: draftVersion(r), Page: pageID(r)}
	version, err := p.ops(r, who).SaveNewTicket(r.Context(), draft)
	if isSuperseded(err) {
		return session.WriteJSON(w, draftResponse{Newer: true})
	}
	if err != nil {
		return err
	}
	if r.PostForm.Has("discard") {
		return p.RedirectWithSuccess(w, r, "/tickets/new", "Draft discarded.")
	}
	return session.WriteJSON(w, draftResponse{Version: version})
}
