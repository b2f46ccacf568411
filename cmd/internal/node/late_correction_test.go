// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/smtp"
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// sendHeldReply answers a new chat's ticket, and returns once the email waits for its undo period to end.
func sendHeldReply(t *testing.T, to string, cc ...string) (*agingDesk, *patron) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "10m"}})

	p := d.newPatron(retained)
	p.openChat()
	p.inChat("contact", map[string]any{"email": to})
	d.as("ana", &desk.ClaimChat{Chat: p.chat})
	p.ticket = d.as("ana", &desk.OpenTicket{Chat: p.chat}).Ticket
	d.as("ana", &desk.ReplyTicket{Ticket: p.ticket, Text: "Your PIN is 4711.", Cc: cc})
	d.awaitReplies(to + " " + strings.Join(cc, " ") + " queued")
	return d, p
}

func TestGuestCorrectionStopsHeldReply(t *testing.T) {
	d, p := sendHeldReply(t, "aad@patron.test", "tutor@patron.test")
	ticket := fmt.Sprint("/tickets/", p.ticket)

	p.inChat("contact", map[string]any{"email": "ada@patron.test"})
	d.advance(11 * time.Minute)
	d.awaitReplies("aad@patron.test failed", "tutor@patron.test sent")
	if page := d.staffPage(ticket, nil); !strings.Contains(page, "Resend") {
		t.Errorf("got a page without Resend: %s", page)
	}

	d.staffPage(ticket+"/requester", url.Values{"accept": {"ada@patron.test"}, "resend": {"3"}})
	d.advance(11 * time.Minute)
	d.awaitReplies("aad@patron.test failed", "tutor@patron.test sent", "ada@patron.test sent")
}

func TestRemovedCcGetsNoHeldReply(t *testing.T) {
	d, p := sendHeldReply(t, "ada@patron.test", "wrong@patron.test", "tutor@patron.test")

	d.staffPage(fmt.Sprintf("/tickets/%d/requester", p.ticket), url.Values{"uncc": {"wrong@patron.test"}})
	d.advance(11 * time.Minute)
	d.awaitReplies("ada@patron.test tutor@patron.test sent")

	for _, m := range recordsOf[desk.MailOut](d) {
		if strings.Contains(string(m.Body), "wrong@") {
			t.Errorf("got an email that offers the removed address to Reply all:\n%s", m.Body)
		}
	}
}

func TestCorrectionStopsUnsentTranscript(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, "mail.server="+testenv.FreeAddr(t)) // the mail server is down
	d.setUpLibrary()
	d.connect("ana")
	p := d.newPatron(retained)
	p.openChat()

	for _, address := range []string{"aad@patron.test", "ada@patron.test"} {
		p.inChat("contact", map[string]any{"email": address})
		p.inChat("transcript", map[string]any{"email": address})

		var got []string
		for _, m := range recordsOf[desk.MailOut](d) {
			if m.Chat == p.chat {
				got = append(got, m.To...)
			}
		}
		if len(got) != 1 || got[0] != address {
			t.Errorf("got transcripts for %q, want one for %s", got, address)
		}
	}
}

func TestLateEmailShowsItsDate(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()

	for i, tc := range []struct {
		date time.Time
		late bool
	}{
		{time.Now().AddDate(0, 0, -9), true},
		{time.Now().Add(-20 * time.Hour), false},
		{time.Now().AddDate(0, 0, 9), false},
		{time.Unix(-1, 0), false},
	} {
		from := fmt.Sprintf("p%d@patron.test", i)
		message := "From: " + from + "\nDate: " + tc.date.Format(time.RFC1123Z) + "\n\nCan I collect it tomorrow?"
		d.must(smtp.SendMail(d.cfg.Mail.Listen, nil, from, []string{"help@desk.test"}, []byte(message)))

		page := d.staffPage(fmt.Sprint("/tickets/", i+1), nil)
		if got := strings.Contains(page, "Sent <time"); got != tc.late {
			t.Errorf("email of %v: shown as late = %t, want %t", tc.date, got, tc.late)
		}
	}
}
