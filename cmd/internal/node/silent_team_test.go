// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// A chat becomes a ticket, which is forwarded to a team that never answers. Every default is accepted.
func TestTicketForwardedToSilentTeamIsListedAMonthLater(t *testing.T) {
	const team = "it@campus.test"
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")

	answerByTicket := func(forward bool) string {
		p := d.newPatron(openWork)
		p.openChat()
		d.as("admin", &desk.ClaimChat{Chat: p.chat, Force: true})
		d.as("admin", &desk.PostChatMessage{Chat: p.chat, Kind: desk.TextMessage, Text: "I will raise a ticket."})
		ticket := d.as("admin", &desk.OpenTicket{Chat: p.chat, Close: true, Tags: []string{"e-books"}}).Ticket
		p.leave()

		path := fmt.Sprintf("/tickets/%d", ticket)
		if forward {
			d.staffPage(path+"/forward", url.Values{"to": {team}, "text": {"Can you check this account?"}})
		}
		d.staffPage(path+"/reply", url.Values{"text": {"I have asked IT."}})
		return path
	}
	forwarded := answerByTicket(true)
	answered := answerByTicket(false)

	d.advance(time.Hour)
	testenv.Eventually(t, "the replies are sent", func() bool {
		return !slices.ContainsFunc(recordsOf[desk.TicketEntry](d), func(e *desk.TicketEntry) bool {
			return e.Purpose == desk.MailAnswer && e.Mail != desk.OutSent
		})
	})
	d.advance(31 * 24 * time.Hour)

	mine := d.staffPage("/tickets?whose=mine", nil)
	if !strings.Contains(mine, `href="`+forwarded) || !strings.Contains(mine, "Waiting for "+team) {
		t.Errorf("the owner's list lacks %s, waiting for %s:\n%s", forwarded, team, mine)
	}
	if !strings.Contains(d.staffPage(answered, nil), "Closed automatically") {
		t.Errorf("%s has no forward, and was not closed automatically", answered)
	}
}
