// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// Replies use the name and address of the patron's library, even if a partner created the ticket. That
// library's lead is also reminded to review its profile.
func TestMailLeavesFromThePatronsLibrary(t *testing.T) {
	r := newRig(t)
	r.cfg.Board = func() string { return "https://staff.desk.test/board" }
	r.newBridge()
	r.desk.Admin(&desk.SetLibrary{Library: desk.Library{
		ID:          "main",
		Name:        "Main Library",
		Departments: []string{"reference"},
	}})
	r.desk.Admin(&desk.SetLibrary{Library: desk.Library{
		ID:          "north",
		Name:        "North Library",
		Departments: []string{"digital"},
		Profile:     "No fees.",
	}})
	r.desk.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:     "nora",
		Name:        "Nora Nord",
		PublicName:  "Nora",
		Email:       "nora@staff.example",
		Role:        desk.RoleLead,
		Departments: []string{"digital"},
	}})
	var digital *desk.Department
	r.desk.Read(func(rd desk.Reader) (err error) {
		digital, err = rd.Department("digital")
		return err
	})
	digital.Fallbacks = []string{"#reference"}
	r.desk.Admin(&desk.SetDepartment{Department: *digital})
	ticket := r.desk.Staff("ana", &desk.OpenTicket{
		Department: "digital",
		Subject:    "Late fees",
		Email:      "zita@patron.test",
		For:        desk.ForCreator,
	}).Ticket
	n := r.desk.Staff("nora", &desk.ReplyTicket{Ticket: ticket, Text: "It is waived."}).Entry
	r.b.composePending(t.Context())
	m, _ := r.parsed(ticket, n)
	if m.From[0].Name != "Nora (North Library)" || m.From[0].Addr != "digital@desk.test" || !strings.HasPrefix(m.ReplyTo[0].Addr, "digital+t1.") {
		t.Errorf("from %v, reply to %v", m.From, m.ReplyTo)
	}
	if !strings.Contains(m.Text, "Nora\nNorth Library") || strings.Contains(m.Text, "Main Library") {
		t.Errorf("the mail says:\n%s", m.Text)
	}

	r.desk.Advance(desk.ProfileReviewInterval + time.Hour)
	r.fire()
	r.b.writeStaffNotices(t.Context())
	var told *mail.Message
	r.desk.Read(func(rd desk.Reader) error {
		for _, m := range rd.Outbox(desk.PageRequest{}).Rows {
			if m.Purpose == desk.MailNotice && m.To[0] == "nora@staff.example" {
				told = mail.Parse(t.Context(), bytes.NewReader(m.Body))
			}
		}
		return nil
	})
	if told == nil {
		t.Fatal("half a year later nobody is asked about the card")
	}
	if told.Subject != "Is the profile of North Library up to date?" || !strings.Contains(told.Text, "https://staff.desk.test/libraries/north") {
		t.Errorf("half a year later its lead reads %q:\n%s", told.Subject, told.Text)
	}
}
