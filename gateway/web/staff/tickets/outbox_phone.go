// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

const (
	// demoPhone is the number of the demo's patron, from a range that is reserved for fiction.
	demoPhone    = "+12025550143"
	demoPhoneURL = "/outbox?phone=1#text-library"
	maxDemoTexts = 12
)

// phoneView is the screen of the demo patron's phone.
type phoneView struct {
	Number string
	Open   bool
	Texts  []*desk.TicketEntry
}

// readDemoPhone returns the latest texts that the demo's patron has sent and received.
func (p *Pages) readDemoPhone(rd desk.Reader, r *http.Request) *phoneView {
	var texts []*desk.TicketEntry
	for _, t := range rd.Tickets(desk.TicketFilter{Email: demoPhone, Limit: maxDemoTexts}) {
		for _, e := range rd.Thread(t, desk.PageRequest{Limit: 2 * maxDemoTexts}).Rows {
			if t.Merged != 0 || (e.From != desk.FromPatron && e.Mail != desk.OutSent) {
				continue
			}

			files, _ := rd.AttachedFiles(e.Ticket, e.N) // the ticket is readable
			for _, f := range files {
				e.Text += "\n" + web.FileURL(p.deps.Files.Base(), f.ID, "")
			}
			texts = append(texts, e)
		}
	}

	slices.SortFunc(texts, func(a, b *desk.TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	return &phoneView{Number: demoPhone, Open: r.URL.Query().Has("phone"), Texts: texts[max(0, len(texts)-maxDemoTexts):]}
}

// SimulateIncomingSMS handles POST /outbox/text, in the demo only.
func (p *Pages) SimulateIncomingSMS(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	if p.deps.TextLibrary == nil {
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldMail}
	}

	text := form.Text(r.PostFormValue("text"))
	if text == "" || desk.SMSLength(text) > desk.MaxSMSLength {
		return p.RedirectWithError(w, r, demoPhoneURL, "Enter the patron’s text, up to 1,600 characters.")
	}
	if err := p.deps.TextLibrary(r.Context(), demoPhone, text); err != nil {
		return err
	}
	return p.RedirectWithSuccess(w, r, demoPhoneURL, "The library has received the text. Answer it under Tickets.")
}
