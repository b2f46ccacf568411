// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"net/mail"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// DemoEmail is an email that a user of the demo writes as a patron. DemoPicture is attached to it.
type DemoEmail struct{ Name, Address, Subject, Text string }

// DemoPicture is the file name of the picture in a DemoEmail.
const DemoPicture = "shelf.png"

var sampleEmail = DemoEmail{
	Name:    "Imogen Hale",
	Address: "imogen.hale@mail.example",
	Subject: "Book missing from the shelf",
	Text: "Hello,\n\nThe catalogue says that https://catalogue.example/record/2041 is available, but I only found a gap:\n" +
		"[picture: " + DemoPicture + "]\nCould you find it for me by Friday?",
}

// SimulateIncomingEmail handles POST /outbox/incoming, in the demo only. It opens the new ticket, which the
// list would show below the sample data.
func (p *Pages) SimulateIncomingEmail(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if p.deps.EmailLibrary == nil {
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldMail}
	}

	email := DemoEmail{
		Name:    form.Field(r, "name"),
		Address: form.Field(r, "email"),
		Subject: form.Field(r, "subject"),
		Text:    form.Text(r.PostFormValue("text")),
	}
	reject := func(message, field string) error {
		wrong := form.Invalid(message, field)
		return p.showOutbox(w, r, who, email, wrong.Err())
	}

	from, err := mail.ParseAddress(email.Address)
	if err != nil {
		return reject("Enter the patron’s email address.", "email")
	}
	if email.Text == "" || len(email.Text) > desk.MaxBody {
		return reject("Enter the patron’s message, up to 32,000 characters.", "text")
	}

	email.Address = from.Address
	if err := p.deps.EmailLibrary(r.Context(), email); err != nil {
		return reject("Not sent: "+err.Error(), "")
	}

	next := "/tickets"
	newest, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []*desk.Ticket {
		return rd.Tickets(desk.TicketFilter{Email: email.Address, Limit: 1})
	})
	if err == nil && len(newest) > 0 && newest[0].Subject == email.Subject {
		next = ticketURL(newest[0].Number)
	}
	return p.RedirectWithSuccess(w, r, next, "The library has received “"+email.Subject+"” by email.")
}
