// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

func stateOf(t *testing.T, m *Mailbox) desk.MailboxState {
	t.Helper()
	state, err := m.readState(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return state
}

// questions returns n emails from different patrons.
func questions(prefix string, n int) (mails []string) {
	for i := range n {
		id := fmt.Sprint(prefix, i)
		mails = append(mails, patronEmail(id, id, "From: "+id+"@patron.test"))
	}
	return mails
}

// assertPass runs a new reader until it is idle, and checks the totals.
func (b *box) assertPass(wantTickets, wantSkipped int) {
	b.t.Helper()
	m, end := b.startReader()
	defer end()
	if err := m.withConn(b.t.Context(), "wait", func(*imapConn) error { return nil }); err != nil {
		b.t.Fatal(err)
	}

	tickets := len(b.desk.Tickets())
	if state := stateOf(b.t, m); tickets != wantTickets || state.Skipped() != wantSkipped {
		b.t.Fatalf("got %d tickets and %+v, want %d tickets and %d skipped", tickets, state, wantTickets, wantSkipped)
	}
}

func (b *box) decide(action desk.SkippedMailAction) {
	b.t.Helper()
	b.desk.Admin(desk.DecideSkippedMail("", action, stateOf(b.t, NewMailbox(b.cfg, b.inbox)).Revision))
}

func TestMailWaitsForFirstDepartment(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.desk.Store = desktest.NewLiveStore(h.desk.Now)
	h.desk.Admin(&desk.RaiseLevel{Level: desk.Level})

	m, end := h.startReader()
	h.site.Drop(hostedAddress, "", questions("q", 1)...)
	testenv.Eventually(t, "the cause is reported", func() bool { return m.Health().Why == errNoDepartment.Error() })
	end()

	h.desk.Admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}})
	h.assertPass(1, 0)
}

func TestResyncPassesUnreadableMail(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.assertPass(0, 0)

	h.site.Drop(hostedAddress, "", questions("unreadable", 1)...)
	h.site.Spoil(hostedAddress, "", true)
	h.site.Drop(hostedAddress, "", questions("few", 2)...)
	h.site.Renumber(hostedAddress, "")
	h.assertPass(2, 0)

	h.site.Drop(hostedAddress, "", questions("many", maxUnknown)...)
	h.site.Renumber(hostedAddress, "")
	h.assertPass(2, maxUnknown+1)
	h.assertPass(2, maxUnknown+1) // the report survives a restart

	h.decide(desk.ImportSkipped)
	h.assertPass(2+maxUnknown, 1)

	h.site.Spoil(hostedAddress, "", false)
	h.decide(desk.ImportSkipped)
	h.assertPass(3+maxUnknown, 0)
}

func TestResyncPassesMailThatDisconnectsDovecot(t *testing.T) {
	b := newBox(t)
	b.cfg.MaxPause = time.Millisecond
	b.assertPass(0, 0)

	b.server.Stop()
	b.server.Forget("desk")
	b.server.Drop("desk", questions("q", 3)...)
	files, err := filepath.Glob(filepath.Join(b.server.Dir, "mail", "desk", "new", "*"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(files[0], 0); err != nil {
		t.Fatal(err)
	}
	b.server.Start()

	m, _ := b.started()
	testenv.Eventually(t, "the readable emails are tickets", func() bool { return len(b.desk.Tickets()) == 2 })
	testenv.Eventually(t, "the unreadable one is reported", func() bool {
		b.desk.Advance(3 * time.Minute)
		return stateOf(t, m).Failed > 0
	})
}

func TestResyncLeavesMailFromBeforeTheAccount(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.site.Drop(hostedAddress, "", questions("old", 3)...)
	h.desk.Advance(time.Hour) // from here on, the server's clock is an hour slow
	if err := NewMailbox(h.cfg, h.inbox).Register(t.Context()); err != nil {
		t.Fatal(err)
	}

	h.site.Drop(hostedAddress, "", patronEmail("new", "new", "Date: "+h.desk.Now().Format(time.RFC1123Z)))
	h.assertPass(1, 0)
	h.site.Renumber(hostedAddress, "")
	h.assertPass(1, 0)
}

func TestResyncReportsDoubtfulMailUntilDismissed(t *testing.T) {
	for name, tc := range map[string]struct {
		folder string
		age    time.Duration
	}{
		"old mail":       {"", maxUnknownAge + time.Hour},
		"another folder": {"Archive", 0},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHosted(t, mailtest.StartExchange)
			h.assertPass(0, 0)

			h.cfg.Folder = tc.folder
			h.site.Drop(hostedAddress, tc.folder, questions("q", 2)...)
			h.desk.Advance(tc.age)
			h.site.Renumber(hostedAddress, tc.folder)
			h.assertPass(0, 2)

			h.decide(desk.DismissSkipped)
			h.site.Renumber(hostedAddress, tc.folder)
			h.assertPass(0, 0)
		})
	}
}

func TestResyncRecognisesMailOfAnotherDepartment(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.site.Refuse("MOVE", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "The mailbox is full."})
	h.assertPass(0, 0)
	h.site.Drop(hostedAddress, "", questions("q", 1)...)
	h.assertPass(1, 0)

	h.inbox.cfg.Department = "digital"
	h.site.Renumber(hostedAddress, "")
	h.assertPass(1, 0)
}

func TestReleasedCursorSurvivesServerChange(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	old := h.cfg
	old.Address = "old.desk.test:993"
	m := NewMailbox(old, h.inbox)
	h.desk.Admin(&desk.SetSetting{Setting: desk.Setting{
		Name: m.cursorSetting(), Value: fmt.Sprintf("7 57 %d false", time.Now().UnixMilli()),
	}})
	h.site.Drop(hostedAddress, "", questions("q", 1)...)

	h.desk.Advance(48 * time.Hour)
	if err := m.Register(t.Context()); err != nil {
		t.Fatal(err)
	}
	h.assertPass(1, 0)
}

func TestMailFiledAfterBackupIsOffered(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.assertPass(0, 0)
	h.site.Drop(hostedAddress, "", questions("kept", 2)...)
	h.assertPass(2, 0)

	h.site.Drop(hostedAddress, "Refdesk/Done", questions("lost", 3)...)
	h.site.Drop(hostedAddress, "Refdesk/Done", patronEmail("test", "test", TestHeader+": us"))
	h.desk.Admin(&desk.RecoverDesk{Keep: "n0"}) // starts a new epoch, as a restore does
	h.site.Drop(hostedAddress, "", questions("new", 1)...)
	h.assertPass(3, 3)

	h.decide(desk.ImportSkipped)
	h.assertPass(6, 0)
	for _, ticket := range h.desk.Tickets()[3:] {
		if ticket.Acked {
			t.Errorf("ticket %d: got a second acknowledgement, want none", ticket.Number)
		}
	}
}
