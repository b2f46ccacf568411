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

func newDeskWithAskableAna(t *testing.T) *agingDesk {
	t.Helper()
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, "clocks.ring_ack=1h", "clocks.ring_repeat=1h", "clocks.ring_backup=1h", "clocks.claim_deadline=1h")
	d.setUpLibrary()
	d.as("ana", &desk.SetStaffProfile{Account: "ana", PublicName: "Ana L.", Askable: true})
	d.awaitPublicText("/form/"+department+"?staff=ana", "Ana L.")
	return d
}

func TestPagesNameOnlyStaffWhoHaveAgreed(t *testing.T) {
	d := newDeskWithAskableAna(t)
	for _, path := range []string{"/form/", "/chat/"} {
		_, _, page := d.fetchPublic("localhost", path+department+"?staff=+ANA")
		d.assertText(page, "Ana L.", `id="asking"`)

		for _, name := range []string{"ben", "nobody"} {
			_, _, page := d.fetchPublic("localhost", path+department+"?staff="+name)
			d.assertOmits(page, `id="asking"`)
		}
	}
}

func TestOwnFormKeepsStaffFieldThatNamesNobodyAskable(t *testing.T) {
	d := newDeskWithAskableAna(t)
	for i, c := range []struct{ query, value, field, assignee string }{
		{"", "yes", "staff: yes", ""},
		{"", "ben", "staff: ben", ""},
		{"", "ana", "", "ana"},
		{"?staff=ana", "no", "staff: no", "ana"},
	} {
		form := url.Values{"question": {"Maps?"}, "email": {fmt.Sprint("p", i, "@patron.test")}, "staff": {c.value}}
		page, _ := d.send(d.newRequest("/form/"+department+c.query, "application/x-www-form-urlencoded", []byte(form.Encode())))

		ticket := recordsOf[desk.Ticket](d)[i]
		entries := recordsOf[desk.TicketEntry](d)
		question := entries[slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return e.Ticket == ticket.Number })]
		if want := strings.TrimSpace("Maps?\n\n" + c.field); question.Text != want || ticket.Assignee != c.assignee {
			t.Errorf("%+v: got %q for %q, want %q for %q", c, question.Text, ticket.Assignee, want, c.assignee)
		}

		if c.assignee == "" {
			d.assertOmits(page, "staff=")
		} else if want := `&amp;staff=ana">Ask another question`; !strings.Contains(page, want) {
			t.Errorf("%+v: got a receipt without %s:\n%s", c, want, page)
		}
	}
}

func TestChatRingsForTheStaffAskedFor(t *testing.T) {
	d := newDeskWithAskableAna(t)
	d.connect("ana", "ben")

	for staff, want := range map[string][]string{"ana": {"ana"}, "ben": {"ana", "ben"}} {
		p := d.newPatron(notKept)
		p.call("/chats", map[string]any{"id": d.newID(), "token": p.token, "department": department, "staff": staff, "question": "Maps?"})

		var got []string
		testenv.Eventually(t, "the chat rings", func() bool {
			chats := recordsOf[desk.Chat](d)
			got = chats[len(chats)-1].Rung
			return len(got) > 0
		})
		if !slices.Equal(got, want) {
			t.Errorf("asking for %s: got rings for %v, want %v", staff, got, want)
		}
	}
}

func TestQuestionForStaffIsAssignedAndTheDepartmentReminded(t *testing.T) {
	d := newDeskWithAskableAna(t)
	d.subscribeToQueue()
	settings := *recordsOf[desk.Department](d)[0]
	settings.ResponseTargetHours = 1
	d.admin("department set", settings)

	form := url.Values{"question": {"Maps?"}, "email": {"bea@patron.test"}, "staff": {"ana"}}
	d.send(d.newRequest("/form/"+department, "application/x-www-form-urlencoded", []byte(form.Encode())))
	if got := recordsOf[desk.Ticket](d)[0].Assignee; got != "ana" {
		t.Errorf("got assignee %q, want ana", got)
	}

	d.advance(2 * time.Hour)
	(&routingDesk{agingDesk: d}).notifications("eli@staff.test", "is overdue")
}
