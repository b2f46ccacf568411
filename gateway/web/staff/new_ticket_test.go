// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
)

// TestNewTicketWithItsAnswer answers a question from the counter in the form that makes the ticket.
// The ticket is its maker's, unless they leave it to the department.
func TestNewTicketWithItsAnswer(t *testing.T) {
	l := newLibrary(t)
	ana := l.as("ana")
	fields := []string{"text", "Can I scan here?", "department", "reference", "answer", "Yes, on the first floor."}
	p := ana.post("/tickets/new", fields...)
	p.assertContains(t, http.StatusUnprocessableEntity, "Add the patron’s email address", "Yes, on the first floor.")
	ana.postAndFollow("/tickets/new", append(fields, "email", "mia@example.org")...).assertContains(t, http.StatusOK, "Your answer is on its way.", "Yes, on the first floor.")
	ana.postAndFollow("/tickets/new", "text", "Is there a map?", "department", "reference", "shared", "1").assertContains(t, http.StatusOK, "Ticket 2 created.")

	l.read(func(rd desk.Reader) error {
		all := rd.Tickets(desk.TicketFilter{})
		whose := map[string]string{}
		for _, x := range all {
			whose[x.Subject] = x.Assignee
		}

		if whose["Can I scan here?"] != "ana" || whose["Is there a map?"] != "" || len(whose) != 2 {
			t.Errorf("tickets and whose they are: %v", whose)
		}
		return nil
	})
}
