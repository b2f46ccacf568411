// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestUrgentTicketExplainsRefusedAssignee(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Kim", "Help")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	n := l.Do("ana", &desk.OpenTicket{Chat: chat, Email: "kim@patron.example"}).Ticket
	l.Do("ana", &desk.MarkUrgent{Chat: chat})

	l.As("rosa").PostAndFollow(stafftest.TicketURL(n)+"/assign", "to", "ana").
		AssertContains(t, http.StatusOK, "Nothing was changed", "only safeguarding contacts and admins can read the ticket")
}
