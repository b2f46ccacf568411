// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// staffShop is a test desk on which ana receives her tickets by email.
type staffShop struct {
	*testStore
	number uint64 // in the addresses of her answers
}

const anasAddress = "ana@staff.example"

func newStaffShop(t *testing.T) *staffShop {
	t.Helper()
	s := &staffShop{testStore: newTestStore(t)}
	must(t, s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "ana",
		Name:        "Ana Lima",
		PublicName:  "Ana",
		Email:       anasAddress,
		Role:        desk.RoleOperator,
		Departments: []string{"reference"},
	}}))

	s.assertRefused(ana, &desk.SetStaffMail{Account: "ana", On: true}, desk.Conflict) // off by default
	must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}}))
	s.assertRefused(ana, &desk.SetStaffMail{Account: "lena", On: true}, desk.NotAllowed)
	s.switchOn()
	return s
}

func (s *staffShop) switchOn() {
	s.t.Helper()
	s.do(ana, &desk.SetStaffMail{Account: "ana", On: true})
	s.view(ana, func(r desk.Reader) {
		s.number = r.StaffMail("ana").Number
	})
}

// answerTo returns a valid emailed reply from ana.
func (s *staffShop) answerTo(ticket uint64) *desk.IngestStaffMail {
	s.mail++
	id := fmt.Sprint("answer", s.mail)
	return &desk.IngestStaffMail{
		Ticket: ticket, Number: s.number, Proven: true,
		Mail: desk.IngestMail{
			Group:      "reference",
			Department: "reference",
			DedupeKey:  id,
			MessageID:  "<" + id + "@staff.example>",
			From:       anasAddress,
			Text:       "Until nine.",
			BodyHash:   id,
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Blob:       desktest.FileHash(id),
		},
	}
}

func (s *staffShop) last(ticket uint64) (e *desk.TicketEntry) {
	s.view(node, func(r desk.Reader) {
		all, err := r.Entries(ticket, 0, 0)
		must(s.t, err)
		e = all[len(all)-1]
	})
	return e
}

// notices drains the pending staff notifications, as the bridge does.
func (s *staffShop) notices() (told []string) {
	s.t.Helper()
	var all []*desk.StaffNotice
	s.view(node, func(r desk.Reader) {
		all = r.StaffNotices(10)
	})

	for _, n := range all {
		told = append(told, fmt.Sprintf("%s %s%s", n.Account, n.Kind, n.Why))
		s.do(node, &desk.QueueStaffNotice{
			Notice:    *n,
			To:        anasAddress,
			From:      "help@library.example",
			MessageID: fmt.Sprintf("<%d@library.example>", n.At),
			Body:      []byte("x"),
			Seen:      s.cursor(),
		})
	}

	return told
}

// TestStaffAnswerByMail: an emailed reply is attributed to its author, and has the same undo period and
// attachments as one from the ticket page.
func TestStaffAnswerByMail(t *testing.T) {
	s := newStaffShop(t)
	n := s.ingest("p@patron.test", "reference")
	if told := s.notices(); told != nil {
		t.Errorf("told of a ticket of nobody's: %v", told)
	}
	s.do(lena, &desk.AssignTicket{Ticket: n, To: "ana"})
	if told := s.notices(); !slices.Equal(told, []string{"ana assigned"}) {
		t.Errorf("told %v", told)
	}
	x := s.answerTo(n)
	x.Files = []desk.StaffFile{{
		ID:   desktest.FileID("ana", "plan"),
		Hash: desktest.FileHash("plan"),
		Name: "plan.pdf",
		Type: "application/pdf",
		Size: 100,
	}}
	result := s.do(node, x)
	e := s.last(n)
	if result.Value != "answer" || e.Kind != desk.EntryPublic || e.By != "ana" || e.Text != "Until nine." || e.Mail != desk.OutToCompose || e.HoldUntil <= s.Now() ||
		!slices.Equal(e.Recipients, []string{"p@patron.test"}) || e.Email != anasAddress || e.Blob != x.Mail.Blob {
		t.Errorf("it became %q: %+v", result.Value, e)
	}
	if got := s.attached(n, e.N); !slices.Equal(got, []string{"plan.pdf"}) {
		t.Errorf("attached: %v", got)
	}
	if again := s.do(node, x); again.Entry != e.N {
		t.Errorf("the same mail again is entry %d", again.Entry)
	}
	x.Mail.Group = "digital"
	x.Mail.DedupeKey = "another mailbox"
	x.Files = nil
	if again := s.do(node, x); again.Value != "variant" || s.last(n).N != e.N {
		t.Errorf("a copy in another mailbox is %q", again.Value)
	}
	s.do(ana, &desk.UndoReply{Ticket: n, Entry: e.N})
	if e := s.last(n); e.Mail != desk.OutUndone {
		t.Errorf("after the undo its mail is %s", e.Mail)
	}

	note := s.answerTo(n)
	note.Note = true
	s.do(node, note)
	if s.last(n).Kind != desk.EntryNote || s.last(n).By != "ana" || s.last(n).What != "" {
		t.Errorf("a note became %+v", s.last(n))
	}
	if told := s.notices(); told != nil {
		t.Errorf("told %v of what she did herself", told)
	}
	s.do(node, &desk.IngestMail{
		Group:      "reference",
		Department: "reference",
		DedupeKey:  "p2",
		From:       "p@patron.test",
		Text:       "Thanks!",
		BodyHash:   "p2",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
	})
	if told := s.notices(); !slices.Equal(told, []string{"ana replied"}) {
		t.Errorf("told %v", told)
	}
	s.view(node, func(r desk.Reader) {
		if mails, err := r.TicketMails(n); err != nil || len(mails) != 0 {
			t.Errorf("mails to staff stand in the thread: %+v %v", mails, err)
		}
	})
}

// TestStaffMailNotSent: a refused reply becomes a note with the reason. Its author is notified, or else
// the owner of the reply address.
func TestStaffMailNotSent(t *testing.T) {
	s := newStaffShop(t)
	for _, tc := range []struct {
		name string
		do   func(n uint64, x *desk.IngestStaffMail)
		why  desk.NotSentReason
		told bool
	}{
		{"nobody vouches for it", func(_ uint64, x *desk.IngestStaffMail) { x.Proven = false }, desk.NotSentUnverified, true},
		{"from another address", func(_ uint64, x *desk.IngestStaffMail) { x.Mail.From = "ana@home.example" }, desk.NotSentSender, true},
		{"out of office", func(_ uint64, x *desk.IngestStaffMail) { x.Mail.Kind = desk.MailAuto }, desk.NotSentAuto, false},
		{"empty", func(_ uint64, x *desk.IngestStaffMail) { x.Mail.Text = "" }, desk.NotSentEmpty, true},
		{"cut off", func(_ uint64, x *desk.IngestStaffMail) { x.Mail.Truncated = true }, desk.NotSentLong, true},
		{"too many files", func(_ uint64, x *desk.IngestStaffMail) { x.Wrong = desk.NotSentFiles }, desk.NotSentFiles, true},
		{"of another department by now", func(n uint64, _ *desk.IngestStaffMail) {
			s.do(lena, &desk.AssignTicket{Ticket: n, To: "dora", Department: "digital"})
		}, desk.NotSentPermission, true},
		{"the token was revoked", func(uint64, *desk.IngestStaffMail) {
			s.do(ana, &desk.SetStaffMail{Account: "ana"})
			s.switchOn()
		}, desk.NotSentToken, true},
		{"switched off for all", func(uint64, *desk.IngestStaffMail) {
			must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting}}))
		}, desk.NotSentOff, true},
		{"a disabled person", func(uint64, *desk.IngestStaffMail) { must(t, s.Admin(&desk.DisableStaff{Account: "ana"})) }, desk.NotSentToken, false},
	} {
		must(t, s.Advance(2*time.Hour))
		n := s.ingest(fmt.Sprintf("p%d@patron.test", s.mail), "reference")
		x := s.answerTo(n)
		tc.do(n, x)
		s.notices()
		result := s.do(node, x)
		e := s.last(result.Ticket)
		if result.Value != "note" || e.Kind != desk.EntryNote || e.What != string(tc.why) || e.Mail != desk.OutNone {
			t.Errorf("%s: became %q: %+v", tc.name, result.Value, e)
		}

		want := []string(nil)
		if tc.told {
			want = []string{"ana not-sent" + string(tc.why)}
		}
		if tc.why == desk.NotSentSender {
			want = []string{"ana not-sent" + string(desk.NotSentOtherAddress)}
		}
		if told := s.notices(); !slices.Equal(told, want) {
			t.Errorf("%s: told %v, want %v", tc.name, told, want)
		}
	}
}

// TestStaffMailOfMergedTicket: an emailed reply goes to the recipients that the notification listed, and
// not to the patron of a merged ticket.
func TestStaffMailOfMergedTicket(t *testing.T) {
	s := newStaffShop(t)
	n := s.ingest("p@patron.test", "reference")
	other := s.ingest("other@patron.test", "reference")
	x := s.answerTo(n)
	s.do(ana, &desk.MergeTickets{Ticket: n, Into: other})
	result := s.do(node, x)
	if e := s.last(result.Ticket); result.Value != "answer" || !slices.Equal(e.Recipients, []string{"p@patron.test"}) {
		t.Errorf("became %q: %+v", result.Value, e)
	}

	s.view(ana, func(r desk.Reader) {
		if waits := r.ReplyWaits(must1(r.Ticket(other))); len(waits) != 1 || waits[0].Email != "other@patron.test" {
			t.Errorf("there wait %+v", waits)
		}
	})
}

// TestStaffMailOfClosedTicket: an emailed reply reopens a closed ticket, like one from the ticket page.
func TestStaffMailOfClosedTicket(t *testing.T) {
	s := newStaffShop(t)
	n := s.ingest("p@patron.test", "reference")
	s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
	if result := s.do(node, s.answerTo(n)); result.Value != "answer" {
		t.Errorf("became %q", result.Value)
	}
	if _, err := s.Do(t.Context(), desk.Request{Actor: ana, Command: s.answerTo(n)}); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("a person may say that a mail came: %v", err)
	}
}
