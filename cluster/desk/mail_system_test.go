// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func notice() *desk.QueueSystemMail {
	return &desk.QueueSystemMail{
		To: "new@library.example", From: "desk@library.example", MessageID: "<n1@library.example>",
		Date: desktest.Start, Body: []byte("Subject: Welcome\r\n\r\nhttps://staff.example/link/secret\r\n"),
	}
}

// TestSystemMail: an email without a ticket is sent like any other, is readable with ManageStaff, and is
// deleted once any link in it has expired.
func TestSystemMail(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := errors.Join(s.Library(), s.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account: "root", Name: "Root", PublicName: "Root", Role: desk.RoleAdmin,
	}})); err != nil {
		t.Fatal(err)
	}

	node := desk.NodeActor("n0")
	do := func(by desk.Actor, c desk.Command) (desk.Result, error) {
		return s.Do(t.Context(), desk.Request{Actor: by, Command: c})
	}

	if _, err := do(desk.StaffActor("root", "s"), notice()); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("a notice by a member of staff: %v", err)
	}

	key := desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "letters", ID: "1"}
	answered := func(by desk.Actor) (known bool, err error) {
		err = s.View(t.Context(), by, func(rd desk.Reader) error {
			known = rd.Applied(key)
			return nil
		})
		return known, err
	}

	if known, err := answered(node); known || err != nil {
		t.Errorf("a key that nobody used: %t %v", known, err)
	}

	r, err := s.Do(t.Context(), desk.Request{Actor: node, Key: key, Command: notice()})
	if err != nil || r.Mail == 0 || r.Value != string(desk.OutQueued) {
		t.Fatalf("QueueSystemMail = %+v, %v; want a queued email", r, err)
	}
	if known, err := answered(node); !known || err != nil {
		t.Errorf("the notice's key: %t %v", known, err)
	}
	if _, err := answered(desk.StaffActor("root", "s")); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("keys are for nodes: %v", err)
	}

	seen := func(by desk.Actor) (listed int, body string) {
		err := s.View(t.Context(), by, func(rd desk.Reader) error {
			listed = len(rd.Outbox(desk.PageRequest{}).Rows)
			if m, err := rd.MailOut(r.Mail); err == nil {
				body = string(m.Body)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}

		return listed, body
	}

	for account, may := range map[string]bool{"root": true, "lena": false, "ana": false} {
		if n, body := seen(desk.StaffActor(account, "s")); (n == 1) != may || strings.Contains(body, "secret") != may {
			t.Errorf("%s sees %d notices, reads %q", account, n, body)
		}
	}

	if n, _ := seen(desk.PatronActor("x")); n != 0 {
		t.Error("a patron sees a notice")
	}

	err = s.View(t.Context(), node, func(rd desk.Reader) error {
		due := rd.MailsDue(s.Now(), 10)
		if len(due) != 1 || due[0].ID != r.Mail || due[0].Purpose != desk.MailNotice {
			t.Errorf("due: %+v", due)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	for id, found := range map[string]bool{"<n1@library.example>": true, "<n1@library.example": false, "<n2@library.example>": false} {
		err := s.View(t.Context(), node, func(rd desk.Reader) error {
			_, err := rd.SystemMailByID(id)
			return err
		})
		if (err == nil) != found || (err != nil && !errors.Is(err, &desk.Error{Code: desk.NotFound})) {
			t.Errorf("the notice %s: %v", id, err)
		}
	}

	for _, c := range []desk.Command{
		&desk.ClaimMail{ID: r.Mail, Term: 0}, &desk.MailDataSent{ID: r.Mail, Term: 0},
		&desk.MailFailed{ID: r.Mail, Term: 0, Why: "550 nobody here", Hard: true},
	} {
		if _, err := do(node, c); err != nil {
			t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
		}
	}

	for _, after := range []struct {
		wait time.Duration
		n    int
	}{{30 * 24 * time.Hour, 1}, {25 * time.Hour, 0}} {
		if err := s.Advance(after.wait); err != nil {
			t.Fatal(err)
		}
		if _, err := do(node, &desk.Expire{}); err != nil {
			t.Fatal(err)
		}
		if n, _ := seen(node); n != after.n {
			t.Errorf("after %s more: %d notices", after.wait, n)
		}
	}
}

func TestSystemMailRefusals(t *testing.T) {
	s := desktest.NewCurrentStore()
	for field, edit := range map[string]func(*desk.QueueSystemMail){
		"to":         func(x *desk.QueueSystemMail) { x.To = "a\r\nBcc: b" },
		"from":       func(x *desk.QueueSystemMail) { x.From = strings.Repeat("a", 400) },
		"message_id": func(x *desk.QueueSystemMail) { x.MessageID = "" },
		"body":       func(x *desk.QueueSystemMail) { x.Body = make([]byte, desk.MaxMail+1) },
	} {
		x := notice()
		edit(x)
		_, err := s.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: x})
		if !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: field}) {
			t.Errorf("got %v, want Invalid for field %q", err, field)
		}
	}
}
