// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// patronView is the JSON form of a chat's patron details.
type patronView struct {
	Name      string       `json:"name"`
	Email     string       `json:"email"`
	Verified  bool         `json:"verified"`
	Card      string       `json:"card"`
	CardField string       `json:"card_field"`       // custom field that stores Card; "" to use a note
	Past      []pastView   `json:"past"`             // newest first; empty unless Verified
	Before    bool         `json:"before"`           // the unverified address has earlier conversations
	Search    string       `json:"search,omitempty"` // see console.PatronSearch
	Directory bool         `json:"directory"`        // a patron directory is available
	People    []personView `json:"people"`           // directory search results
	Total     int          `json:"total"`
	Problem   string       `json:"trouble"` // why the lookup failed

	foreign bool // the chat is a colleague's
}

// pastView is an earlier conversation: a ticket, a chat, or a chat and its ticket.
type pastView struct {
	Ticket  uint64 `json:"ticket"`
	Chat    uint64 `json:"chat"`
	Subject string `json:"subject"`
	State   string `json:"state"`
	When    string `json:"when"`
	Typed   bool   `json:"typed"` // the address was not verified in that conversation
}

// personView is an entry in the patron directory.
type personView struct {
	Name  string `json:"name"`
	Email string `json:"email"`
	Phone string `json:"phone"`
	Card  string `json:"card"`
	Group string `json:"group"`
}

// Patron handles GET /chats/{chat}/patron?q=TEXT. It returns the patron's details and, if q is set,
// the matching directory entries.
func (p *Pages) Patron(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	view := patronView{Past: []pastView{}, People: []personView{}, Directory: p.Console.CanLookUp(r.Context(), who.Actor)}
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		return p.readPatron(rd, who, n, &view)
	})
	if err != nil {
		return err
	}
	if view.foreign {
		p.RecordRead(r.Context(), who, desk.AuditChat, n)
	}

	if q := form.Line(r.URL.Query().Get("q")); q != "" {
		if err := p.lookUp(r, who, q, &view); err != nil {
			return err
		}
	}

	return session.WriteJSON(w, view)
}

// lookUp adds the results of a directory search to view.
func (p *Pages) lookUp(r *http.Request, who *session.Identity, text string, view *patronView) error {
	found, total, problem, err := p.Console.LookUp(r.Context(), who.Actor, text)
	view.Total = total
	view.Problem = problem
	for _, f := range found {
		view.People = append(view.People, personView{f.FullName(), f.Email, f.Phone, f.ID, f.Group})
	}
	return err
}

// readPatron reads the patron's details and history. The history requires a verified email address,
// since anyone can type another person's.
func (p *Pages) readPatron(rd desk.Reader, who *session.Identity, number uint64, view *patronView) error {
	chat, err := rd.Chat(number)
	if err != nil {
		return err
	}

	view.Name = chat.Name
	view.Email = chat.Email
	view.foreign = chat.IsNonParticipant(who.Account)
	fields := readDepartment(rd, chat.Department).Fields
	if i := slices.IndexFunc(fields, isCardField); i >= 0 {
		view.CardField = fields[i].Name
	}

	for _, f := range chat.Fields {
		if f.Name == view.CardField {
			view.Card = f.Value
		}
	}

	past, err := console.ReadPatronHistory(rd, chat)
	view.Verified = past.Verified
	view.Before = past.Before
	view.Search = console.PatronSearch(chat, past.Verified, who.Role)
	for _, e := range past.List {
		view.Past = append(view.Past, p.pastView(e, p.Zone(rd, chat.Department)))
	}

	return err
}

func (p *Pages) pastView(e console.PastConversation, zone *time.Location) pastView {
	return pastView{
		Ticket:  e.Ticket,
		Chat:    e.Chat,
		Subject: wording.FirstWords(e.Subject, 100),
		State:   e.State,
		When:    p.MomentIn(zone, e.At).Text,
		Typed:   e.Typed,
	}
}

// isCardField reports whether a custom field appears to hold a library card number.
func isCardField(f desk.CustomField) bool {
	return slices.ContainsFunc([]string{f.Name, f.Label}, func(s string) bool {
		s = strings.ToLower(s)
		return strings.Contains(s, "card") || strings.Contains(s, "barcode") || strings.Contains(s, "library id")
	})
}
