// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const donePath = "Refdesk/Done"

// eachProvider runs a test with and without IMAP keywords.
func eachProvider(t *testing.T, test func(*testing.T, *hosted)) {
	t.Run("Gmail", func(t *testing.T) { test(t, newHosted(t, mailtest.StartGmail)) })
	t.Run("Exchange", func(t *testing.T) { test(t, newHosted(t, mailtest.StartExchange)) })
}

// connect runs f on a connection of its own, with a folder selected.
func (h *hosted) connect(folder string, f func(*Mailbox, *imapConn) error) {
	h.t.Helper()
	cfg := h.cfg
	cfg.Folder = folder
	m := NewMailbox(cfg, h.inbox)

	c, err := m.dial(h.t.Context())
	if err != nil {
		h.t.Fatal(err)
	}
	defer c.close()

	if _, err := m.selectFolder(c, true); err != nil {
		h.t.Fatal(err)
	}
	if err := f(m, c); err != nil {
		h.t.Fatal(err)
	}
}

// fileAsClone files emails as a reader does, without recording them in this desk.
func (h *hosted) fileAsClone(mails ...string) {
	h.t.Helper()
	h.site.Drop(hostedAddress, "Clone", mails...)
	h.connect("Clone", func(m *Mailbox, c *imapConn) error {
		uids, err := c.uids(1)
		for _, uid := range uids {
			err = errors.Join(err, m.archive(h.t.Context(), c, &cursor{}, uid, folderDone))
		}
		return err
	})
}

// readDone marks all emails in Done as read.
func (h *hosted) readDone() {
	h.t.Helper()
	h.connect(donePath, func(_ *Mailbox, c *imapConn) error { return c.flag(imap.UIDSet{{Start: 1}}, imap.FlagSeen) })
}

// passAfter advances the clock, and returns the state once the reader has made a whole pass.
func (h *hosted) passAfter(m *Mailbox, d time.Duration) desk.MailboxState {
	h.t.Helper()
	h.desk.Advance(d)
	for range 2 {
		if err := m.withConn(h.t.Context(), "wait", func(*imapConn) error { return nil }); err != nil {
			h.t.Fatal(err)
		}
	}
	return stateOf(h.t, m)
}

func assertLost(t *testing.T, state desk.MailboxState, want int) {
	t.Helper()
	if state.Lost.Count != want || state.Skipped() != want {
		t.Fatalf("got %+v, want %d lost emails and no others", state, want)
	}
}

func TestLostMailIsReportedAtStart(t *testing.T) {
	eachProvider(t, func(t *testing.T, h *hosted) {
		h.assertPass(0, 0)
		h.fileAsClone(questions("lost", 2)...)
		h.site.Drop(hostedAddress, "Refdesk/Failed", questions("failed", 1)...)
		h.assertPass(0, 2)

		h.readDone()
		revision := stateOf(t, NewMailbox(h.cfg, h.inbox)).Revision
		h.assertPass(0, 2)
		if got := stateOf(t, NewMailbox(h.cfg, h.inbox)).Revision; got != revision {
			t.Errorf("revision of an unchanged report: got %d, want %d", got, revision)
		}

		h.decide(desk.ImportSkipped)
		h.assertPass(2, 0)
		for _, ticket := range h.desk.Tickets() {
			if ticket.Acked {
				t.Errorf("ticket %d: got a second acknowledgement, want none", ticket.Number)
			}
		}
	})
}

func TestLostMailIsReportedHourly(t *testing.T) {
	eachProvider(t, func(t *testing.T, h *hosted) {
		h.assertPass(0, 0)
		h.fileAsClone(questions("first", 1)...)
		m, _ := h.startReader()

		h.desk.Advance(3 * time.Hour)
		assertLost(t, h.passAfter(m, 0), 1)
		h.fileAsClone(questions("second", 1)...)
		h.site.Drop(hostedAddress, "", questions("known", knownRun+1)...)
		h.filed("Done", knownRun+3)
		assertLost(t, h.passAfter(m, time.Minute), 1)
		assertLost(t, h.passAfter(m, time.Hour), 2)

		h.site.Refuse("FETCH BODY", &imap.Error{Type: imap.StatusResponseTypeBye, Text: "Nothing is new."})
		assertLost(t, h.passAfter(m, time.Hour), 2)
		h.site.Refuse("FETCH BODY", nil)

		signIns := h.site.SignIns()
		h.site.Renumber(hostedAddress, donePath)
		testenv.Eventually(t, "the reader reconnects", func() bool { // the sweep signs in too
			return h.site.SignIns() > signIns && m.withConn(t.Context(), "wait", func(*imapConn) error { return nil }) == nil
		})
		assertLost(t, h.passAfter(m, time.Hour), 2)

		h.decide(desk.DismissSkipped)
		assertLost(t, h.passAfter(m, time.Hour), 0)
		h.assertPass(knownRun+1, 0)
	})
}

func TestRestartFindsLostMailBehindKnownMail(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	_, end := h.startReader()
	h.fileAsClone(questions("lost", 1)...)
	h.site.Drop(hostedAddress, "", questions("known", knownRun+1)...)
	h.filed("Done", knownRun+2)
	end()

	h.assertPass(knownRun+1, 1)
}

func TestHealthyDeskLosesNoMail(t *testing.T) {
	eachProvider(t, func(t *testing.T, h *hosted) {
		m, end := h.startReader()
		h.site.Drop(hostedAddress, donePath, questions("by-hand", 1)...)
		h.readDone()

		scanned := patronEmail("scanned", "With a file.", "From: scanned@patron.test", "Date: Mon, 2 Mar 2020 12:00:00 +0000")
		mails := append(questions("q", 3),
			patronEmail("digital", "digital", "To: digital@desk.test"),
			scanned, scanned,
			patronEmail("away", "I am away.", "Auto-Submitted: auto-replied"),
			patronEmail("bounce", "550 5.1.1 no such user", "From: MAILER-DAEMON@patron.test", "Subject: Undelivered Mail Returned to Sender"),
			patronEmail("own", "own", "From: help@desk.test", "Message-ID: "+h.keys.MessageID(1, 2, "desk.test")),
			patronEmail("test", "test", TestHeader+": us"),
			patronEmail("long", strings.Repeat("A long question.\n", 100), "From: long@patron.test"),
		)
		h.site.Drop(hostedAddress, "", mails...)
		testenv.Eventually(t, "all but the probe are filed", func() bool { return len(h.site.Mails(hostedAddress, donePath)) == len(mails) })
		h.desk.Advance(selfTestGrace)
		h.filed("Done", len(mails)+1)
		h.fileAsClone(strings.Replace(scanned, "With a file.", "The file was removed.", 1))

		h.desk.Admin(&desk.Erase{Ticket: 1})
		h.desk.Admin(&desk.ContinueErasure{})
		h.desk.Staff("ana", &desk.MarkSpam{Ticket: 2})
		h.site.Spoil(hostedAddress, donePath, true)
		assertLost(t, h.passAfter(m, time.Hour), 0)
		end()

		h.site.Spoil(hostedAddress, donePath, false)
		h.inbox.cfg.MaxSize = 1000
		h.inbox.cfg.Department = "reference"
		h.cfg.User = strings.ToUpper(hostedAddress)
		h.assertPass(len(h.desk.Tickets()), 0)
	})
}

// Each library gets its own ticket for an email to both, so one's record says nothing about the other's.
func TestCopyFromAnotherMailboxDoesNotHideLostMail(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.inbox.cfg.Department = "reference"
	h.assertPass(0, 0)

	both := patronEmail("both", "Does either of you have it?")
	_, err := h.inbox.Receive(t.Context(), Envelope{Mailbox: "digital@desk.test", Department: "digital"}, strings.NewReader(both))
	if err != nil {
		t.Fatal(err)
	}

	h.fileAsClone(both)
	h.assertPass(1, 1)
}

func TestUnreadMailFiledByHandIsNotLost(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.assertPass(0, 0)
	h.site.Drop(hostedAddress, donePath, questions("by-hand", 1)...)
	h.assertPass(0, 0)

	h.fileAsClone(questions("lost", 1)...)
	h.readDone()
	h.assertPass(0, 1)
	h.decide(desk.ImportSkipped)
	h.assertPass(1, 0)
}

func TestMailFiledBeforeTheAccountIsNotLost(t *testing.T) {
	eachProvider(t, func(_ *testing.T, h *hosted) {
		h.fileAsClone(questions("old", 1)...)
		h.desk.Advance(time.Minute)
		h.assertPass(0, 0)
	})
}

func TestRestoreTakesOverLostMail(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	h.assertPass(0, 0)
	h.fileAsClone(questions("lost", 2)...)
	h.assertPass(0, 2)

	h.desk.Admin(&desk.RecoverDesk{Keep: "n0"})
	h.assertPass(0, 2)
	h.decide(desk.ImportSkipped)
	h.assertPass(2, 0)
}

func TestDecisionDuringLostCheckIsKept(t *testing.T) {
	for action, wantLost := range map[desk.SkippedMailAction]int{desk.ImportSkipped: 1, desk.DismissSkipped: 0} {
		h := newHosted(t, mailtest.StartExchange)
		h.assertPass(0, 0)
		h.fileAsClone(questions("lost", 1)...)
		h.assertPass(0, 1)
		h.fileAsClone(questions("later", wantLost)...)

		h.connect("", func(m *Mailbox, c *imapConn) error {
			err := m.findLost(t.Context(), c, stateOf(t, m))
			h.decide(action)
			return errors.Join(err, m.reportLost(t.Context()))
		})

		state := stateOf(t, NewMailbox(h.cfg, h.inbox))
		if state.Lost.Count != wantLost || state.Importing != (action == desk.ImportSkipped) {
			t.Errorf("%s: got %+v, want the decision and %d lost emails", action, state, wantLost)
		}
	}
}

func TestFailedLostCheckDoesNotBlockMail(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.cfg.MaxPause = time.Millisecond
	h.assertPass(0, 0)
	h.fileAsClone(questions("lost", 1)...)

	h.site.Refuse("FETCH BODY 1", &imap.Error{Type: imap.StatusResponseTypeBye, Text: "Internal error."})
	m, _ := h.startReader()
	assertLost(t, h.passAfter(m, 0), 0)

	h.site.Refuse("FETCH BODY 1", nil)
	h.site.Drop(hostedAddress, "", questions("new", 1)...)
	h.filed("Done", 2)
	assertLost(t, h.passAfter(m, lostCheckRetry), 1)
}

func TestStateOfEarlierReleaseIsRead(t *testing.T) {
	r := newRig(t)
	want := desk.MailboxState{Since: 5, Cursor: "c", Folder: "f", Epoch: 1, Failed: 2, Revision: 7, Dismissed: 6}
	save := desk.SaveMailboxState("", "", want)[0].(*desk.SetSetting)
	save.Setting.Value = `5 "c" "f" 1 0 0 0 0 0 0 2 7 false 6`
	r.desk.Admin(save)

	if got := stateOf(t, NewMailbox(IMAPConfig{}, r.inbox)); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
