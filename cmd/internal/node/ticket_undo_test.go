// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// triageDesk is a desk whose admin changes tickets on the staff pages.
type triageDesk struct{ *agingDesk }

func newTriageDesk(t *testing.T, settings ...string) triageDesk {
	testenv.SkipIfShort(t)
	d := triageDesk{newAgingDesk(t, settings...)}
	d.setUpLibrary()
	return d
}

// receive delivers an email from a patron, and returns its ticket.
func (d triageDesk) receive(from, subject string, candidates ...desk.MailCandidate) uint64 {
	d.t.Helper()
	return d.do(d.node.ReplicatedStore().Actor(), &desk.IngestMail{
		Group: "help", Department: department, DedupeKey: d.newID(), Kind: desk.MailHuman, Auth: desk.AuthPass, Silent: true,
		From: from, Subject: subject, Text: "About " + subject, Candidates: candidates,
	}).Ticket
}

// change posts a form, and returns the function that clicks Undo.
func (d triageDesk) change(path string, form url.Values) (undo func()) {
	d.t.Helper()
	r := d.newRequest(path, "application/x-www-form-urlencoded", []byte(form.Encode()))
	r.Host = d.cfg.HTTP.StaffHost
	for _, cookie := range d.cookies {
		r.AddCookie(cookie)
	}

	response, err := http.DefaultTransport.RoundTrip(r)
	d.must(err)
	defer response.Body.Close()
	next, err := response.Location()
	d.must(err)

	return func() { d.staffPage("/tickets/restore", url.Values{"undo": {next.Query().Get("undo")}}) }
}

func (d triageDesk) merge(ticket, into uint64) (undo func()) {
	d.t.Helper()
	return d.change(fmt.Sprintf("/tickets/%d/merge", ticket), url.Values{"into": {fmt.Sprint(into)}})
}

func (d triageDesk) assertTicket(number uint64, want string) {
	d.t.Helper()
	all := recordsOf[desk.Ticket](d.agingDesk)
	t := all[slices.IndexFunc(all, func(t *desk.Ticket) bool { return t.Number == number })]
	if got := fmt.Sprintf("%s assignee=%s owner=%s unread=%d", t.List(), t.Assignee, t.KeptFor, t.Unread); got != want {
		d.t.Errorf("ticket %d (%s): got %q, want %q", number, t.Subject, got, want)
	}
}

func TestUnmergeRestoresBothTickets(t *testing.T) {
	d := newTriageDesk(t)
	target := d.receive("bea@patron.test", "Loans")
	other := d.receive("cy@patron.test", "Fines")
	unmerge := func() { d.staffPage(fmt.Sprintf("/tickets/%d/unmerge", other), url.Values{}) }

	d.as("ben", &desk.SnoozeTicket{Ticket: other, Until: d.now().Add(2 * day)})
	undo := d.merge(other, target)
	d.assertTicket(target, "new assignee=ben owner= unread=2")
	undo()
	d.assertTicket(target, "new assignee= owner= unread=1")
	d.assertTicket(other, "postponed assignee=ben owner= unread=1")

	d.merge(other, target)
	d.as("ana", &desk.AssignTicket{Ticket: target, To: "ana"})
	d.receive("cy@patron.test", "Fines again", desk.MailCandidate{Kind: desk.ByToken, Ticket: other})
	unmerge()
	d.assertTicket(target, "new assignee=ana owner= unread=1")
	d.assertTicket(other, "new assignee=ben owner= unread=2")

	d.as("ana", &desk.SnoozeTicket{Ticket: target, Until: d.now().Add(4 * day)})
	d.as("ben", &desk.SnoozeTicket{Ticket: other, Until: d.now().Add(day)})
	d.merge(other, target)
	d.advance(2 * day)
	unmerge()
	d.assertTicket(target, "postponed assignee=ana owner= unread=1")
	d.assertTicket(other, "new assignee=ben owner= unread=2")

	d.advance(3 * day)
	d.assertTicket(target, "new assignee=ana owner= unread=2")
}

func TestUndoRestoresAbsentOwner(t *testing.T) {
	d := newTriageDesk(t)
	covered := d.receive("bea@patron.test", "Loans")
	unassigned := d.receive("cy@patron.test", "Fines")
	d.as("ana", &desk.AssignTicket{Ticket: covered, To: "ana"})
	snoozed := d.receive("dee@patron.test", "Maps")
	d.as("ana", &desk.SnoozeTicket{Ticket: snoozed, Until: d.now().Add(8 * day)})
	d.as("ana", &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: d.now().Add(7 * day), Deputy: "ben"}})

	both := []string{fmt.Sprint(covered), fmt.Sprint(unassigned)}
	for _, c := range []struct {
		path string
		form url.Values
	}{
		{fmt.Sprintf("/tickets/%d/assign", covered), url.Values{"to": {"admin"}}},
		{fmt.Sprintf("/tickets/%d/assign", unassigned), url.Values{"to": {"ana"}}},
		{"/tickets/assign", url.Values{"to": {"admin"}, "ticket": both}},
		{"/tickets/assign", url.Values{"to": {"ana"}, "ticket": both}},
		{"/tickets/assign", url.Values{"to": {"-"}, "ticket": both}},
	} {
		t.Log(c.path, c.form)
		d.change(c.path, c.form)()
		d.assertTicket(covered, "new assignee=ben owner=ana unread=1")
		d.assertTicket(unassigned, "new assignee= owner= unread=1")
	}

	d.change(fmt.Sprintf("/tickets/%d/assign", snoozed), url.Values{"to": {"ben"}})()
	d.assertTicket(snoozed, "postponed assignee=ana owner= unread=1")

	d.as("ben", &desk.ReplyTicket{Ticket: covered, Text: "Looking.", State: desk.TicketOpen})
	undo := d.change(fmt.Sprintf("/tickets/%d/state", covered), url.Values{"state": {"closed"}})
	d.assertTicket(covered, "closed assignee=ana owner= unread=0")
	undo()
	d.assertTicket(covered, "open assignee=ben owner=ana unread=0")

	undo = d.change("/tickets/assign", url.Values{"to": {"admin"}, "ticket": both})
	d.as("ana", &desk.SetOutOfOffice{})
	undo()
	d.assertTicket(covered, "open assignee=ana owner= unread=0")
	d.assertTicket(unassigned, "new assignee= owner= unread=1")
}

func TestWebhookLearnsOfMergeAndSpam(t *testing.T) {
	d := newTriageDesk(t, "alarm.networks=127.0.0.1/32")

	var mu sync.Mutex
	var got []string
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Data map[string]any }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}

		mu.Lock()
		defer mu.Unlock()
		x := body.Data
		got = append(got, fmt.Sprintf("%v into=%v spam=%v subject=%v text=%v", x["ticket"], x["merged_into"], x["spam"], x["subject"], x["text"]))
	}))
	defer receiver.Close()
	d.admin("webhook add", desk.NewWebhook{Kind: desk.WebhookJSON, URL: receiver.URL, Types: []desk.WebhookType{desk.TicketClosedType}, Text: true})

	assertSent := func(want string) {
		t.Helper()
		testenv.Eventually(t, "an empty webhook queue", func() bool { return len(recordsOf[desk.WebhookMessage](d.agingDesk)) == 0 })

		mu.Lock()
		defer mu.Unlock()
		if all := strings.Join(got, "; "); all != want {
			t.Errorf("got %q, want %q", all, want)
		}
		got = nil
	}

	target := d.receive("bea@patron.test", "Loans")
	other := d.receive("cy@patron.test", "Fines")
	d.as("ana", &desk.SetTicketState{Ticket: target, State: desk.TicketClosed, NoAnswer: true})
	assertSent(fmt.Sprintf("%d into=<nil> spam=<nil> subject=Loans text=<nil>", target))

	undo := d.merge(other, target)
	assertSent(fmt.Sprintf("%d into=%d spam=<nil> subject=Fines text=<nil>", other, target))
	undo()
	d.assertTicket(target, "closed assignee= owner= unread=0")
	d.merge(target, other)()
	assertSent("")

	spam := d.receive("seller@spam.test", "Pills")
	d.change("/tickets/spam", url.Values{"ticket": {fmt.Sprint(spam)}})() // undone at once, perhaps before delivery
	assertSent(fmt.Sprintf("%d into=<nil> spam=true subject=<nil> text=<nil>", spam))
	d.change(fmt.Sprintf("/tickets/%d/spam", spam), url.Values{})
	assertSent(fmt.Sprintf("%d into=<nil> spam=true subject=<nil> text=<nil>", spam))

	d.receive("seller@spam.test", "More pills")
	d.change(fmt.Sprintf("/tickets/%d/spam", target), url.Values{})
	assertSent("")
}
