// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

// The team's alias includes the desk's own address.
func TestFormTicketIsRoutedAndNotifiedThroughPostfix(t *testing.T) {
	listen := testenv.FreeAddr(t)
	boxes := mailtest.StartDovecot(t)
	postfix := mailtest.StartPostfix(t, boxes, "smtp:"+strings.Replace(listen, "127.0.0.1", "[127.0.0.1]", 1),
		"virtual_alias_maps = inline:{ {team@patron.test = bob@patron.test, loans@desk.test} }")
	d := newAgingDesk(t, "mail.listen="+listen, "mail.server="+mailtest.Loopback(postfix.MX))
	d.setUpLibrary()

	d.admin("department add", desk.Department{ID: "loans", Name: "Loans", TicketsOnly: true, TeamEmail: "team@patron.test"})
	d.admin("department add", desk.Department{ID: "links", Name: "Links", TicketsOnly: true, EmailOptional: true})
	d.admin("department field", adminapi.FieldArgs{
		Department: "links", Name: "Problem", PreChat: true, Options: &[]string{"Broken", "Missing"},
		Routes: []desk.OptionRoute{{Option: "missing", Department: "Loans", Tag: "request"}},
	})
	d.admin("department field", adminapi.FieldArgs{
		Department: "links", Name: "Problem", Renamed: []desk.FormerChoice{{Was: "Missing", Now: "Not held"}},
	})
	d.admin("staff set", adminapi.StaffArgs{Account: "admin", Email: "alice@patron.test"})
	d.staffPage("/devices/queues", url.Values{"department": {"loans"}})

	d.waitForQuestion("Not held")
	patron := d.newPatron(notKept)
	patron.postWithFile("/form/links?hosted=1", map[string]string{"subject": "Wetlands", "question": "Help", "field.problem": "Not held"})

	for box, subject := range map[string]string{"alice": "New ticket 1 in Loans: Wetlands", "bob": "New ticket 1 in Loans"} {
		testenv.Eventually(t, box+" is notified", func() bool {
			return slices.ContainsFunc(boxes.Mails(box, ""), func(m string) bool {
				return strings.Contains(m, subject) && strings.Contains(m, "/tickets/1")
			})
		})
	}
	if got := boxes.Mails("bob", ""); len(got) != 1 || strings.Contains(got[0], "Wetlands") {
		t.Errorf("the team got %q, want one email without the subject", got)
	}

	testenv.Eventually(t, "the desk receives its own notification", func() bool { return len(recordsOf[desk.MailIn](d)) > 0 })
	if got := recordsOf[desk.Ticket](d); len(got) != 1 || !slices.Equal(got[0].Tags, []string{"request"}) {
		t.Errorf("got tickets %+v, want one tagged request", got)
	}
}
