// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
)

func TestAcknowledgementGivesDueDate(t *testing.T) {
	r := newRig(t)

	// Around the clock, 72 opening hours are three days.
	d := desk.Department{ID: "reference", Name: "Reference", TimeZone: "UTC", ResponseTargetHours: 72}
	for day := range uint8(7) {
		d.Hours = append(d.Hours, desk.OpeningSpan{Weekday: day, To: 1440})
	}
	r.desk.Admin(&desk.SetDepartment{Department: d})

	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	r.b.composePending(t.Context())
	ack, _ := r.parsed(ticket, 2)

	want := "We aim to answer by " + r.b.cfg.Now().UTC().Add(72*time.Hour).Format("2 January 2006") + "."
	if !strings.Contains(ack.Text, want) || strings.Count(ack.Text, "reply") != 1 {
		t.Errorf("text = %q, want %q and one instruction on how to reply", ack.Text, want)
	}
}

func TestAcknowledgementWithoutDateOrFooter(t *testing.T) {
	x := &thread{ticket: &desk.Ticket{}, entry: &desk.TicketEntry{Ticket: 7}, plus: desk.MailTestYes}
	got := x.acknowledgement(locale.Get(locale.Base))

	const want = "(number 7). We'll reply by email.\n\nIs there anything to add?"
	if !strings.Contains(got, want) {
		t.Errorf("text = %q, want it to contain %q", got, want)
	}
}
