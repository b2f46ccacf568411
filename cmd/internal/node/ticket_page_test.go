// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestTicketPageAsksBeforeChangingRecipients(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	otto := d.newSearchUser("otto", desk.RoleOperator, department)
	d.connect("otto")
	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1h"}})

	p := d.newPatron(retained)
	p.openChat()
	d.as("otto", &desk.ClaimChat{Chat: p.chat})
	n := d.as("otto", &desk.OpenTicket{Chat: p.chat}).Ticket
	reply := d.as("otto", &desk.ReplyTicket{Ticket: n, Text: "Your PIN is 4711."}).Entry

	page := fmt.Sprint("/tickets/", n)
	assertShows := func(query, want string) {
		t.Helper()
		if got := otto.page(page+query, nil); !strings.Contains(got, want) {
			t.Fatalf("got %s, want %q in it", got, want)
		}
	}

	p.inChat("contact", map[string]any{"email": "new@patron.test"})
	assertShows("", `name="accept" value="new@patron.test"`)
	otto.page(page+"/requester", url.Values{"accept": {"new@patron.test"}, "resend": {fmt.Sprint(reply)}})
	assertShows("", "To <bdi>new@patron.test")
	otto.page(fmt.Sprintf("%s/entries/%d/undo", page, reply), url.Values{"resent": {fmt.Sprint(reply)}})
	assertShows("", "Stopped before sending") // as the proposal had left it

	other := fmt.Sprint(d.as("otto", &desk.OpenTicket{Department: department, Text: "Fees", Email: "dan@patron.test"}).Ticket)
	otto.page(page+"/merge", url.Values{"into": {other}, "preview": {"1"}})
	assertShows("?merge="+other, "different patrons")
	otto.page(page+"/merge", url.Values{"into": {other}})
	assertShows("", "To <bdi>no one")
}
