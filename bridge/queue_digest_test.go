// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

func newQueueRig(t *testing.T) *rig {
	r := newRig(t)
	r.desk.Admin(&desk.SetDepartment{Department: desk.Department{
		ID: "reference", Name: "Reference", Default: true, Hours: rota.AlwaysOpen(), ResponseTargetHours: 1, TeamEmail: "team@staff.test",
	}})
	return r
}

// expectDigests lets time pass, checks the number of emails so far, and returns the newest.
func (r *rig) expectDigests(after time.Duration, want int) []byte {
	r.t.Helper()
	r.desk.Advance(after)
	newSender(r.b, 1).reportOverdue(r.t.Context())
	r.desk.Advance(time.Minute)
	r.b.writeDigests(r.t.Context())

	var all []*desk.MailOut
	r.desk.Read(func(rd desk.Reader) error {
		all = rd.Outbox(desk.PageRequest{Limit: 10}).Rows
		return nil
	})
	if len(all) != want {
		r.t.Fatalf("got %d emails, want %d", len(all), want)
	}
	return all[0].Body
}

func TestDigestAndOneOverdueReminder(t *testing.T) {
	r := newQueueRig(t)
	for i := range maxListedTickets + 1 {
		r.desk.Ask("Mia", fmt.Sprint(i, "@patron.test"), fmt.Sprint("Secret ", i))
	}

	m := mail.Parse(t.Context(), bytes.NewReader(r.expectDigests(0, 1)))
	assertSubject(t, m, "Updates on 26 waiting tickets")
	if strings.Contains(m.Text, "Secret") || !strings.Contains(m.Text, "More tickets are waiting") {
		t.Errorf("got %q, want only numbers, and a note about the rest", m.Text)
	}

	r.expectDigests(30*time.Minute, 1)
	if got := r.expectDigests(30*time.Minute, 2); !bytes.Contains(got, []byte("Ticket 1 is overdue")) {
		t.Errorf("got %s, want a reminder", got)
	}
	r.expectDigests(48*time.Hour, 2)
}

func TestOneReminderOfSilentTeamAfterThreeWorkingDays(t *testing.T) {
	for _, byEmail := range []bool{false, true} {
		r := newRig(t)
		r.cfg.Board = func() string { return "https://desk.test/board" }
		r.newBridge()
		r.staffByMail("ana@staff.example")
		r.desk.Admin(&desk.SetStaffMail{Account: "ana", On: byEmail})
		r.desk.Staff("ana", &desk.SetQueueSubscriptions{Account: "ana", Departments: []string{"reference"}})

		// The desk is open on one day a week, which is not today.
		var hours []desk.OpeningSpan
		for _, h := range rota.AlwaysOpen() {
			if h.Weekday == uint8(r.cfg.Now().UTC().Add(48*time.Hour).Weekday()) {
				hours = append(hours, h)
			}
		}
		r.desk.Admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true, Hours: hours}})
		r.desk.Ask("Mia", "mia@patron.test", "Where?")
		r.desk.Staff("ana", &desk.ForwardTicket{Ticket: 1, To: []string{"it@campus.test"}, Text: "Can you check?"})

		for week, want := range []int{0, 0, 1, 1} {
			r.desk.Advance(7 * 24 * time.Hour)
			newSender(r.b, 1).reportOverdue(t.Context())
			r.desk.Advance(time.Minute)
			r.b.writeDigests(t.Context())
			r.b.writeStaffNotices(t.Context())

			got := 0
			r.desk.Read(func(rd desk.Reader) error {
				for _, out := range rd.Outbox(desk.PageRequest{}).Rows {
					m := mail.Parse(t.Context(), bytes.NewReader(out.Body))
					if strings.Contains(m.Text, "/tickets/1#forward-2") && out.To[0] == "ana@staff.example" {
						got++
					}
				}
				return nil
			})
			if got != want {
				t.Errorf("by email %v, week %d: got %d reminders, want %d", byEmail, week+1, got, want)
			}
		}
	}
}

func TestNoDigestForOwnOrImportedMail(t *testing.T) {
	r := newQueueRig(t)
	r.desk.Ask("Mia", "mia@patron.test", "Where?")
	digest := string(r.expectDigests(2*time.Hour, 1))

	for raw, e := range map[string]inbox.Envelope{
		digest: {},
		strings.Replace(digest, "<queue.", "<rewritten.", 1): {},
		"From: a@patron.test\r\n\r\nSkipped":                 {Imported: true},
		"From: b@patron.test\r\n\r\nLost in a restore":       {Replayed: true},
	} {
		result, err := r.b.inbox.Receive(t.Context(), e, strings.NewReader(raw))
		if err != nil || (raw == digest) != (result.Ticket == 0) {
			t.Errorf("got %+v, %v for %q; want a ticket for all but the desk's own email", result, err, raw)
		}
	}
	r.expectDigests(48*time.Hour, 1)
}

func TestDigestWarnsOnlyStaffOfDanger(t *testing.T) {
	const warning = "May be in danger: "
	const last = maxListedTickets + 1

	r := newQueueRig(t)
	r.cfg.TicketWarning = func(_ desk.Reader, t *desk.Ticket) string { return map[uint64]string{last: warning}[t.Number] }
	r.newBridge()
	r.staffByMail("ana@staff.example")
	r.desk.Staff("ana", &desk.SetQueueSubscriptions{Account: "ana", Departments: []string{"reference"}})
	for i := range last {
		r.desk.Ask("Mia", fmt.Sprint(i, "@patron.test"), "Hello")
	}
	r.expectDigests(0, 2)

	r.desk.Read(func(rd desk.Reader) error {
		for _, out := range rd.Outbox(desk.PageRequest{}).Rows {
			m := mail.Parse(t.Context(), bytes.NewReader(out.Body))
			if out.To[0] == "team@staff.test" {
				if strings.Contains(m.Subject+m.Text, warning) {
					t.Errorf("the team address got a warning: %s", out.Body)
				}
				continue
			}

			assertSubject(t, m, warning+"Updates on 26 waiting tickets")
			if want := warning + "New ticket 26 "; !strings.HasPrefix(m.Text, want) {
				t.Errorf("got %q, want prefix %q", m.Text, want)
			}
		}
		return nil
	})
}

func TestReplyToDigestIsToldThatNoPatronGotIt(t *testing.T) {
	r := newQueueRig(t)
	r.desk.Ask("Mia", "mia@patron.test", "Where?")
	digest := mail.Parse(t.Context(), bytes.NewReader(r.expectDigests(0, 1)))

	d := r.incoming("ana@staff.test", "On the third floor.", nil)
	d.InReplyTo = digest.MessageID
	ticket := r.ingestDraft(d).Ticket
	r.b.composePending(t.Context())

	ack, _ := r.parsed(ticket, 2)
	if want := fmt.Sprintf(digestReplyText, ticket); !strings.HasPrefix(ack.Text, want) {
		t.Errorf("got %q, want prefix %q", ack.Text, want)
	}
}
