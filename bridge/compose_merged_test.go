// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// A reply to merged tickets goes to each patron separately and does not mention the other.
func TestMergedPatronsDoNotSeeEachOther(t *testing.T) {
	r := newRig(t)
	one := r.desk.Ask("Alice", "alice@patron.test", "May Alice renew?")
	two := r.desk.Ask("Bert", "bert@patron.test", "May Bert renew?")
	r.desk.Staff("ana", &desk.MergeTickets{Ticket: one, Into: two})
	r.answer(two, "Yes, from anywhere.")
	r.b.composePending(t.Context())

	for ticket, other := range map[uint64]string{one: "bert", two: "alice"} {
		mails := r.desk.Mails(ticket)
		body := string(mails[len(mails)-1].Body)
		if !strings.Contains(body, "Yes, from anywhere.") {
			t.Errorf("ticket %d has no answer:\n%s", ticket, body)
		}
		if strings.Contains(strings.ToLower(body), other) {
			t.Errorf("the patron of ticket %d reads of %s:\n%s", ticket, other, body)
		}
	}
}
