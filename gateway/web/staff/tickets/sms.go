// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// smsView is what the reply box of an SMS ticket needs.
type smsView struct {
	Blocked   string // why no reply can be sent
	FileURL   string // a file's link, without its ID
	MaxLength int
}

// adaptToSMS turns off the parts of the page that only email has, and shows texts as bubbles.
func (p *Pages) adaptToSMS(rd desk.Reader, t *ticketData) {
	t.SMS = &smsView{FileURL: web.FileURL(p.deps.Files.Base(), "", ""), MaxLength: desk.MaxSMSLength}
	if err := rd.Unreachable(t.Ticket); err != nil {
		t.SMS.Blocked = wording.Capitalize(wording.Refusal(err, nil)) + "."
	}
	if t.Forward == nil { // a forward is an email
		t.Quote = nil
		t.Rich = false
		t.MailStalled = false
	}

	for i := range t.Entries {
		x := &t.Entries[i]
		if x.undone || (x.Kind != desk.EntryPublic && x.Kind != desk.EntryMailOut) {
			continue
		}

		x.Bubble = true
		if x.Kind == desk.EntryMailOut {
			x.Who = "Automatic reply"
		}
		if m := rd.SMSOut(x.TicketEntry); m != nil {
			x.Mail = wording.SMSDelivery(m)
		} else if x.Mail != "" {
			x.Mail = wording.SMSDelivery(&desk.SMSOut{State: x.TicketEntry.Mail})
		}
		x.Resend = x.Resend && x.Staff && t.SMS.Blocked == ""
	}
}

// replyStalled reports whether a reply to ticket n stays queued for lack of a mail account.
func (p *Pages) replyStalled(r *http.Request, who *session.Identity, n uint64) bool {
	if !p.ticketMailStalled(r, who, n) {
		return false
	}

	t, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (*desk.Ticket, error) { return rd.Ticket(n) })
	return err != nil || !t.BySMS()
}
