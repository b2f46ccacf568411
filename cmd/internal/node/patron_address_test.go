// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestOnlyTicketStaffRedirectAReply(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	trainee := d.newSearchUser("tia", desk.RoleTrainee, department)
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	d.connect("tia")

	holdMail := func(period string) {
		d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: period}})
	}

	p := d.newPatron(retained)
	p.openChat()
	chat := fmt.Sprint("/chats/", p.chat)
	trainee.page(chat+"/do/claim", url.Values{})
	trainee.page(chat+"/do/ticket", url.Values{"text": {"Loans"}})
	p.findTicket()

	// Until the first reply, the guest's correction applies.
	holdMail("1ms")
	p.inChat("contact", map[string]any{"email": "ada@patron.test"})
	d.as("otto", &desk.ReplyTicket{Ticket: p.ticket, Text: "Your PIN is 4711."})
	d.awaitReplies("ada@patron.test sent")

	p.inChat("contact", map[string]any{"email": "guest@patron.test"})
	trainee.page(chat+"/say", url.Values{"text": {"!email typed@patron.test"}})
	trainee.page(chat+"/do/ticket", url.Values{"address": {"new@patron.test"}})
	if got := recordsOf[desk.Ticket](d)[0]; got.Email != "ada@patron.test" || got.State != desk.TicketOpen {
		t.Fatalf("after the proposals: got a %s ticket for %s, want an open one for ada@patron.test", got.State, got.Email)
	}

	operator.page(chat+"/say", url.Values{"text": {"!email new@patron.test"}})
	d.awaitReplies("ada@patron.test sent", "new@patron.test sent")

	holdMail("1h")
	d.as("otto", &desk.ReplyTicket{Ticket: p.ticket, Text: "You owe nothing."})
	operator.page(fmt.Sprintf("/tickets/%d/requester", p.ticket), url.Values{"email": {"ada@patron.test"}})
	d.awaitReplies("ada@patron.test sent", "new@patron.test sent", "new@patron.test failed")
}

// awaitReplies waits until the replies in the outbox have these recipients and states.
func (d *agingDesk) awaitReplies(want ...string) {
	d.t.Helper()
	d.must(testenv.Poll(func() error {
		var got []string
		for _, m := range recordsOf[desk.MailOut](d) {
			if m.Purpose == desk.MailAnswer {
				got = append(got, fmt.Sprint(strings.Join(m.To, " "), " ", m.State))
			}
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("outbox = %q, want %q", got, want)
		}
		return nil
	}))
}
