// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const tooLargePath = "Refdesk/Too large"

// swept is a mailbox on any kind of server.
type swept struct {
	*box
	drop  func(folder string, mails ...string)
	mails func(folder string) []string
}

func sweptAt(h *hosted) swept {
	return swept{
		box:   h.box,
		drop:  func(folder string, mails ...string) { h.site.Drop(hostedAddress, folder, mails...) },
		mails: func(folder string) []string { return h.site.Mails(hostedAddress, folder) },
	}
}

func sweptInDovecot(t *testing.T, settings ...string) swept {
	b := newBox(t, settings...)
	b.cfg.Poll = 100 * time.Millisecond
	return swept{
		box: b,
		drop: func(folder string, mails ...string) {
			b.server.Drop(strings.TrimSuffix("desk/."+strings.ReplaceAll(folder, "/", "."), "/."), mails...)
		},
		mails: func(folder string) []string { return b.server.Mails("desk", folder) },
	}
}

func eachServer(t *testing.T, test func(*testing.T, swept)) {
	eachProvider(t, func(t *testing.T, h *hosted) { test(t, sweptAt(h)) })
	t.Run("Dovecot", func(t *testing.T) { test(t, sweptInDovecot(t)) })
}

// from returns an email whose sender and text are both name.
func from(name string, more ...string) string {
	return patronEmail(name, "Text of "+name+".", append([]string{"From: " + name + "@patron.test"}, more...)...)
}

// names returns the sorted names of the emails in a folder; see from.
func (s swept) names(folder string) string {
	var names []string
	for _, raw := range s.mails(folder) {
		names = append(names, regexp.MustCompile(`Text of (\w+)`).FindStringSubmatch(raw)[1])
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

func (s swept) assertFolder(folder, want string) {
	s.t.Helper()
	if got := s.names(folder); got != want {
		s.t.Fatalf("%s: got emails of %q, want %q", folder, got, want)
	}
}

func (s swept) waitFolder(folder, want string) {
	s.t.Helper()
	testenv.Eventually(s.t, folder+" has the emails of "+want, func() bool { return s.names(folder) == want })
}

// receive runs a reader until it has filed the emails.
func (s swept) receive(mails ...string) {
	s.t.Helper()
	_, end := s.startReader()
	defer end()

	s.drop("", mails...)
	testenv.Eventually(s.t, "the inbox is empty", func() bool { return len(s.mails("")) == 0 })
}

func (s swept) erase(name string) {
	s.t.Helper()
	s.desk.Admin(&desk.Erase{Person: desk.Person{Email: name + "@patron.test"}})
	for s.desk.Admin(&desk.ContinueErasure{}).Value == desk.ResultMore {
	}
}

// sweep makes one pass as a new leader would.
func (s swept) sweep() error { return newSweeper(NewMailbox(s.cfg, s.inbox)).sweep(s.t.Context()) }

func (s swept) mustSweep() {
	s.t.Helper()
	if err := s.sweep(); err != nil {
		s.t.Fatal(err)
	}
}

// state returns the mailbox's progress with the latest erasure.
func (s swept) state() (state desk.SweepState) {
	s.desk.Read(func(r desk.Reader) error {
		state = r.ErasedMailboxes(&desk.Erasure{ID: r.LastErasure()}, []*desk.MailAccount{{IMAP: s.cfg.Address}})[0].State
		return nil
	})
	return state
}

func (s swept) assertSweepFails(want string) {
	s.t.Helper()
	if err := s.sweep(); err == nil || !strings.Contains(err.Error(), want) || s.state() != desk.SweepPending {
		s.t.Fatalf("got %v and state %s, want an error about %q and a pending erasure", err, s.state(), want)
	}
}

func TestSweepDeletesOnlyErasedEmails(t *testing.T) {
	eachServer(t, func(t *testing.T, s swept) {
		ann := from("ann")
		s.receive(ann, from("bob", "Message-ID: <ann@patron.test>"), from("cy", "Cc: ann@patron.test"))

		s.drop(donePath, ann, strings.Replace(ann, "Text of ann", "Text of unrecorded", 1))
		for _, folder := range []string{"Refdesk/Failed", "Archive"} {
			s.drop(folder, ann)
		}
		s.mustSweep()
		s.assertFolder(donePath, "ann ann bob cy unrecorded")

		s.erase("ann")
		if got := s.state(); got != desk.SweepPending {
			t.Errorf("before the sweep: got state %s, want pending", got)
		}

		s.mustSweep()
		s.assertFolder(donePath, "bob cy unrecorded")
		s.assertFolder("Refdesk/Failed", "ann")
		s.assertFolder("Archive", "ann")
		if got := s.state(); got != desk.SweepDone {
			t.Errorf("after the sweep: got state %s, want done", got)
		}

		s.receive(ann)
		if got := len(s.desk.Tickets()); got != 3 {
			t.Errorf("after a redelivery: got %d tickets, want 3", got)
		}
	})
}

func TestSweepRunsAtStartAfterErasureAndHourly(t *testing.T) {
	eachServer(t, func(_ *testing.T, s swept) {
		s.receive(from("ann"), from("bob"), from("cy"), from("dee"))
		s.erase("ann")
		s.startReader()
		s.waitFolder(donePath, "bob cy dee")

		s.erase("bob")
		s.waitFolder(donePath, "cy dee")

		s.desk.Staff("ana", &desk.MarkSpam{Ticket: 3})
		s.desk.Advance(91 * 24 * time.Hour)
		s.desk.Admin(&desk.Expire{})
		s.desk.Advance(sweepInterval)
		s.waitFolder(donePath, "dee")
	})
}

func TestSweepKeepsWhatPeopleMarkedAsDeleted(t *testing.T) {
	for _, s := range []func() swept{
		func() swept { return sweptAt(newHosted(t, mailtest.StartExchange)) },
		func() swept { return sweptInDovecot(t) },
	} {
		s := s()
		s.receive(from("ann"), from("bob"))
		(&hosted{box: s.box}).connect(donePath, func(_ *Mailbox, c *imapConn) error {
			return c.flag(imap.UIDSet{{Start: 1}}, imap.FlagDeleted)
		})

		s.erase("ann")
		s.mustSweep()
		s.assertFolder(donePath, "bob")
	}
}

func TestSweepMovesToGmailsTrash(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartGmail))
	s.receive(from("ann"), from("bob"))
	s.erase("ann")
	s.mustSweep()

	s.assertFolder("[Gmail]/All Mail", "bob")
	s.assertFolder("[Gmail]/Trash", "ann")
}

func TestSweepDeletesNothingIfServerCannot(t *testing.T) {
	acl := filepath.Join(t.TempDir(), "acl")
	for dir := filepath.Dir(acl); dir != os.TempDir(); dir = filepath.Dir(dir) {
		if err := os.Chmod(dir, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(acl, []byte("Refdesk/Done owner lrwstik\n"), 0o644); err != nil {
		t.Fatal(err)
	}

	for want, setting := range map[string]string{
		"lacks UID EXPUNGE":     "imap_capability = IMAP4rev1 MOVE IDLE",
		"Trash label is hidden": "imap_capability = IMAP4rev1 MOVE IDLE UIDPLUS X-GM-EXT-1",
		"ignored the command":   "mail_plugins = acl\nplugin {\n  acl = vfile:" + acl + "\n}",
	} {
		t.Run(want, func(t *testing.T) {
			s := sweptInDovecot(t, setting)
			s.receive(from("ann"))
			s.erase("ann")
			s.assertSweepFails(want)
			s.assertFolder(donePath, "ann")
		})
	}
}

func TestSweepFindsLargeEmailsWhateverTheLimit(t *testing.T) {
	eachServer(t, func(_ *testing.T, s swept) {
		large := func(name string) string { return from(name) + strings.Repeat("A long line of a long mail.\r\n", 12000) }
		s.receive(large("ann"))
		s.inbox.cfg.MaxSize = 300 << 10
		s.receive(large("bob"), large("cy"))

		s.erase("ann")
		s.mustSweep()
		s.assertFolder(donePath, "")
		s.assertFolder(tooLargePath, "bob cy")

		s.inbox.cfg.MaxSize = defaultMaxSize
		s.erase("bob")
		s.mustSweep()
		s.assertFolder(tooLargePath, "cy")
	})
}

func TestSweepWeighsEveryRecordOfAnEmail(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartExchange))
	s.inbox.cfg.Department = "reference"
	receiveElsewhere := func(raw string) uint64 {
		result, err := s.inbox.Receive(t.Context(), Envelope{Mailbox: "digital@desk.test", Department: "digital"}, strings.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		return result.Ticket
	}

	// Only the other mailbox's copy has a record, so a clone has filed this one.
	bob := from("bob")
	receiveElsewhere(bob)
	s.drop(donePath, bob)
	s.erase("bob")

	// The index predates the second record.
	s.inbox.cfg.IndexDir = t.TempDir()
	ann := from("ann")
	s.receive(ann)
	s.mustSweep()
	s.desk.Admin(&desk.Erase{Ticket: 2})
	s.desk.Admin(&desk.ContinueErasure{})
	if got := receiveElsewhere(ann); got != 3 {
		t.Fatalf("got ticket %d for the second copy, want 3", got)
	}
	s.mustSweep()
	s.assertFolder(donePath, "ann bob")

	s.erase("ann")
	s.mustSweep()
	s.assertFolder(donePath, "bob")
}

func TestSweepDownloadsEachEmailOnce(t *testing.T) {
	eachProvider(t, func(t *testing.T, h *hosted) {
		s := sweptAt(h)
		s.inbox.cfg.IndexDir = t.TempDir()
		s.receive(from("ann"), from("bob"))
		lost := from("lost")
		s.drop(donePath, lost)
		s.mustSweep()

		h.site.Refuse("FETCH BODY", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "Nothing is new."})
		s.mustSweep()
		h.site.Refuse("FETCH BODY", nil)

		files, _ := filepath.Glob(filepath.Join(s.inbox.cfg.IndexDir, "*"))
		if data, err := os.ReadFile(files[0]); err != nil || strings.Contains(string(data), "patron") {
			t.Errorf("got index %s and error %v, want only hashes", data, err)
		}

		if _, err := s.inbox.Receive(t.Context(), Envelope{Mailbox: hostedAddress}, strings.NewReader(lost)); err != nil {
			t.Fatal(err)
		}
		s.erase("lost")
		s.mustSweep()
		s.assertFolder(donePath, "ann bob")

		if err := os.WriteFile(files[0], []byte("{"), 0o600); err != nil {
			t.Fatal(err)
		}
		s.erase("ann")
		s.mustSweep()
		s.assertFolder(donePath, "bob")
	})
}

func TestSweepDoesNotTrustItsIndex(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartExchange))
	s.receive(from("ann"), from("bob"))
	sweeper := newSweeper(NewMailbox(s.cfg, s.inbox))
	if err := sweeper.sweep(t.Context()); err != nil {
		t.Fatal(err)
	}

	done := sweeper.index.Folders[donePath]
	keys := slices.Sorted(maps.Keys(done))
	done[keys[1]] = done[keys[0]]

	s.erase("ann")
	if err := sweeper.sweep(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.assertFolder(donePath, "bob")
}

func TestSweepRetriesExchangesPlaceholder(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	s := sweptAt(h)
	s.inbox.cfg.IndexDir = t.TempDir()
	s.receive(from("ann"))
	h.site.Spoil(hostedAddress, donePath, true)
	s.receive(from("bob"))

	s.erase("ann")
	s.erase("bob")
	s.assertSweepFails("can't retrieve")
	s.assertFolder(donePath, "ann")

	h.site.Spoil(hostedAddress, donePath, false)
	s.mustSweep()
	s.assertFolder(donePath, "")
}

func TestSweepPassesMailThatDisconnectsDovecot(t *testing.T) {
	s := sweptInDovecot(t)
	s.receive(from("ann"))
	s.server.MakeUnreadable("desk", donePath)
	bob := from("bob")
	if _, err := s.inbox.Receive(t.Context(), Envelope{Mailbox: "desk"}, strings.NewReader(bob)); err != nil {
		t.Fatal(err)
	}
	s.drop(donePath, bob)

	s.erase("bob")
	s.assertSweepFails("can't retrieve")
	s.assertFolder(donePath, "ann")
}

func TestSweepStaysWithinGmailsDownloadLimit(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartGmail))
	s.receive(from("ann"), from("bob"))
	s.erase("ann")
	s.erase("bob")

	sweeper := newSweeper(NewMailbox(s.cfg, s.inbox))
	sweeper.day = s.desk.Now()
	sweeper.downloaded = gmailDailyDownload - 1
	if err := sweeper.sweep(t.Context()); !errors.Is(err, errDownloadLimit) {
		t.Errorf("got %v, want %v", err, errDownloadLimit)
	}
	s.assertFolder(donePath, "bob")

	s.desk.Advance(24 * time.Hour)
	if err := sweeper.sweep(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.assertFolder(donePath, "")
}

func TestFailingSweepIsReportedAndHoldsUpNoMail(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	s := sweptAt(h)
	s.receive(from("ann"))
	s.erase("ann")
	h.site.Refuse("EXPUNGE", &imap.Error{Type: imap.StatusResponseTypeBye, Text: "Internal error."})

	isFailing := s.runWithJobs()
	failing := func() bool { return isFailing("mailbox sweep") }
	testenv.Eventually(t, "the job is failing", failing)

	s.drop("", from("bob"))
	s.waitFolder(donePath, "ann bob")

	h.site.Refuse("EXPUNGE", nil)
	s.desk.Advance(sweepRetry)
	s.waitFolder(donePath, "bob")
	testenv.Eventually(t, "the job has recovered", func() bool { return !failing() })
}
