// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

const (
	gmailTrashPath = "[Gmail]/Trash"
	ourInstance    = "X-Refdesk-Instance: us"
	generated      = "Auto-Submitted: auto-generated"
)

// sentPath returns the name of the server's Sent folder.
func (s swept) sentPath() (path string) {
	(&hosted{box: s.box}).connect("INBOX", func(_ *Mailbox, c *imapConn) error {
		path = c.sentFolder()
		return nil
	})
	return path
}

// sentEmail returns an email from the desk's address; see from.
func (s swept) sentEmail(name string, more ...string) string {
	date := max(desk.TimeOf(s.desk.Now()), s.desk.Store.Now()) // the store's timestamps can be a few milliseconds ahead
	return from(name, append([]string{"From: help@desk.test", "Date: " + date.Std().Format(time.RFC1123Z)}, more...)...)
}

func (s swept) notice(name string, more ...string) string {
	return s.sentEmail(name, append([]string{"Message-ID: <" + name + "@desk.test>", ourInstance, generated}, more...)...)
}

// entryID returns the Message-ID of an entry's email.
func (s swept) entryID(ticket, entry uint64) string {
	return s.keys.BoundTo(s.inbox.newTokenRecords(s.t.Context()).TicketOpened(ticket)).MessageID(ticket, entry, "desk.test")
}

// reply answers a ticket, and returns the email with its Message-ID.
func (s swept) reply(ticket uint64, name string) (raw, id string) {
	id = s.entryID(ticket, s.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: name}).Entry)
	return s.sentEmail(name, "Message-ID: "+id, ourInstance), id
}

func (s swept) assertUnmatched(want int) {
	s.t.Helper()
	s.desk.Read(func(r desk.Reader) error {
		if got := r.LastSweep(s.cfg.AccountID).Unmatched; got != want {
			s.t.Errorf("got %d unmatched emails, want %d", got, want)
		}
		return nil
	})
}

// runWithJobs runs the mailbox, and returns a function that reports whether a job is failing, or soon will be.
func (s swept) runWithJobs() (failing func(job string) bool) {
	jobs := new(lifetime.Jobs)
	var wg sync.WaitGroup
	wg.Go(func() { NewMailbox(s.cfg, s.inbox).Run(lifetime.WithJobs(s.t.Context(), jobs)) })
	s.t.Cleanup(wg.Wait)

	return func(job string) bool {
		return slices.ContainsFunc(jobs.Status(time.Now().Add(time.Hour)), func(j lifetime.JobStatus) bool {
			return j.Failing && strings.HasPrefix(j.Name, job)
		})
	}
}

func TestSweepKeepsWhatPeopleSent(t *testing.T) {
	eachServer(t, func(_ *testing.T, s swept) {
		sent := s.sentPath()
		s.receive(from("ann"))
		reply, id := s.reply(1, "reply")
		attach := func(name, raw string) string {
			return s.sentEmail(name, "Content-Type: multipart/mixed; boundary=b") +
				"--b\r\nContent-Type: message/rfc822\r\n\r\n" + raw + "--b--\r\n"
		}
		const resent = "Resent-From: help@desk.test\r\n"

		s.drop(sent, reply, s.notice("notice"),
			s.sentEmail("answers", "In-Reply-To: "+id, "References: "+id),
			s.sentEmail("quotes")+reply+s.notice("notice"),
			attach("attaches", reply),
			attach("encloses", s.notice("notice")),
			resent+s.sentEmail("redirects", "Message-ID: "+id, ourInstance),
			resent+s.notice("repeats"),
			s.sentEmail("microsoft", "X-Microsoft-Original-Message-ID: "+id),
			s.sentEmail("program", generated),
			s.sentEmail("edited", ourInstance),
			s.notice("neighbour", "X-Refdesk-Instance: them"),
			s.notice("vacation", "Auto-Submitted: auto-replied"))
		for _, folder := range []string{"Archive", donePath} {
			s.drop(folder, reply, s.notice("notice"))
		}

		s.erase("ann")
		s.mustSweep()
		s.assertFolder(sent, "answers attaches edited encloses microsoft neighbour program quotes redirects repeats vacation")
		s.assertFolder("Archive", "notice reply")
		s.assertFolder(donePath, "notice reply")
		s.assertUnmatched(2) // those in Done
	})
}

func TestSweepKeepsSentEmailsWithoutProof(t *testing.T) {
	eachServer(t, func(t *testing.T, s swept) {
		sent := s.sentPath()
		s.receive(from("ann"))
		next := uint64(len(s.desk.Entries(1))) + 1
		otherKeys, err := mail.NewKeyring(mail.Key{ID: 'a', Secret: []byte("the secret of another desk")})
		if err != nil {
			t.Fatal(err)
		}

		s.drop(sent,
			s.notice("reused", "Message-ID: "+s.entryID(1, next)),
			s.notice("noentry", "Message-ID: "+s.entryID(1, 99)),
			s.notice("noticket", "Message-ID: "+s.keys.MessageID(7, 2, "desk.test")))
		s.desk.Advance(time.Hour)
		_, id := s.reply(1, "reply")
		s.drop(sent,
			s.notice("forged", "Message-ID: "+otherKeys.MessageID(1, next, "desk.test")),
			s.notice("undated", "Message-ID: "+id, "Date: soon"))

		s.erase("ann")
		s.mustSweep()
		s.assertFolder(sent, "forged noentry noticket reused undated")
		s.assertUnmatched(5)
		if got := s.state(); got != desk.SweepDone {
			t.Errorf("got state %s, want done", got)
		}
	})
}

func TestSweepDeletesRemovedRepliesFromSent(t *testing.T) {
	eachServer(t, func(_ *testing.T, s swept) {
		sent := s.sentPath()
		s.inbox.cfg.IndexDir = s.t.TempDir()
		s.receive(from("ann"), from("bob"))
		ann, _ := s.reply(1, "ann")
		_, id := s.reply(2, "bob")
		bob := s.notice("bob", "X-Microsoft-Original-Message-ID: "+id)

		// The acknowledgement of a web form is auto-generated, like a notice.
		form := s.desk.Ask("Cy", "cy@patron.test", "Is it open?")
		s.drop(sent, ann, bob, s.notice("cy", "Message-ID: "+s.entryID(form, 2)))
		s.mustSweep()
		s.assertFolder(sent, "ann bob cy")

		s.erase("ann")
		s.mustSweep()
		s.assertFolder(sent, "bob cy")

		s.erase("bob")
		s.mustSweep()
		s.assertFolder(sent, "cy")

		s.desk.Staff("ana", &desk.MarkSpam{Ticket: form})
		s.desk.Advance(91 * 24 * time.Hour)
		s.desk.Admin(&desk.Expire{})
		s.mustSweep()
		s.assertFolder(sent, "")
		s.assertUnmatched(0)
	})
}

func TestSweepFetchesOnlyHeadersFromSentAndOnlyOnce(t *testing.T) {
	eachProvider(t, func(t *testing.T, h *hosted) {
		s := sweptAt(h)
		s.inbox.cfg.IndexDir = t.TempDir()
		sent := s.sentPath()
		reply, _ := s.reply(s.desk.Ask("Ann", "ann@patron.test", "Is it open?"), "ann")
		s.drop(sent, reply, s.notice("notice"), s.sentEmail("person"))

		refusal := &imap.Error{Type: imap.StatusResponseTypeNo, Text: "Not this."}
		h.site.Refuse("FETCH BODY", refusal)
		s.mustSweep()
		s.assertFolder(sent, "ann person")

		h.site.Refuse("FETCH HEADER", refusal)
		s.mustSweep()
		s.erase("ann")
		s.assertSweepFails("can't retrieve") // the index alone is no proof
		s.assertFolder(sent, "ann person")

		h.site.Refuse("FETCH HEADER", nil)
		s.mustSweep()
		s.assertFolder(sent, "person")
	})
}

// Below level 18, a sweep left out Sent.
func TestSweepWithoutSentIsRepeated(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartExchange))
	sent := s.sentPath()
	form := s.desk.Ask("Ann", "ann@patron.test", "Is it open?")
	s.drop(sent, s.notice("ann", "Message-ID: "+s.entryID(form, 2)), s.notice("notice"))
	s.receive(from("ann"))
	s.erase("ann")

	s.desk.Admin(desk.SaveSweep(s.cfg.AccountID, desk.MailboxSweep{Erasure: 1}))
	if got := s.state(); got != desk.SweepPending {
		t.Fatalf("got the state %s, want pending", got)
	}

	s.startReader()
	testenv.Eventually(t, "Sent is swept too", func() bool { return s.state() == desk.SweepDone })
	s.assertFolder(sent, "")
}

func TestNoticesLeaveSentWithoutAFullPass(t *testing.T) {
	eachServer(t, func(_ *testing.T, s swept) {
		sent := s.sentPath()
		s.drop(sent, s.notice("old"), s.sentEmail("person"))
		s.startReader()
		s.waitFolder(sent, "person")

		for _, name := range []string{"first", "second"} {
			s.drop(sent, s.notice(name))
			s.waitFolder(sent, "person")
		}
	})
}

func TestUnchangedSentNeedsNoLogin(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	s := sweptAt(h)
	s.drop("Sent Items", s.sentEmail("person"))
	s.mustSweep()

	reader := NewMailbox(s.cfg, s.inbox)
	var wg sync.WaitGroup
	wg.Go(func() { reader.read(t.Context()) })
	t.Cleanup(wg.Wait)
	testenv.Eventually(t, "the mailbox is open", func() bool { return reader.Health().Reading })

	sweeper := newSweeper(reader)
	for i, want := range []int{1, 0, 0} {
		before := h.site.SignIns()
		if err := sweeper.checkSent(t.Context()); err != nil || h.site.SignIns()-before != want {
			t.Fatalf("check %d: got %d logins and error %v, want %d logins", i, h.site.SignIns()-before, err, want)
		}
	}
}

func TestNoticeStaysWhileItsOutcomeIsUnknown(t *testing.T) {
	eachServer(t, func(t *testing.T, s swept) {
		sent := s.sentPath()
		term := s.desk.BeginTerm().Number
		node := func(c desk.Command) desk.Result {
			result, err := s.inbox.propose(t.Context(), c)
			if err != nil {
				t.Fatal(err)
			}
			return result
		}

		const id = "<reset@desk.test>"
		raw := s.notice("reset")
		queued := node(&desk.QueueSystemMail{To: "ana@staff.example", From: "help@desk.test", MessageID: id, Body: []byte(raw)}).Mail
		node(&desk.ClaimMail{ID: queued, Term: term})
		node(&desk.MailDataSent{ID: queued, Term: term})
		s.drop(sent, raw, s.notice("first"))
		reader, _ := s.startReader()
		s.waitFolder(sent, "reset")

		node(&desk.MailOutcomeUnknown{ID: queued, Term: term})
		s.drop(sent, s.notice("second"))
		s.waitFolder(sent, "reset")
		if found, err := reader.HasSentCopy(t.Context(), id); !found {
			t.Fatalf("got no copy and error %v, want the copy", err)
		}

		node(&desk.MailSent{ID: queued, Term: term})
		s.waitFolder(sent, "")
	})
}

func TestOnlyNoticesAreExpungedFromGmailsTrash(t *testing.T) {
	h := newHosted(t, mailtest.StartGmail)
	s := sweptAt(h)
	s.inbox.cfg.IndexDir = t.TempDir()
	sent := s.sentPath()
	s.receive(from("ann"))
	s.cfg.Poll = time.Hour // or a due check of Sent could end a batch early
	reply, _ := s.reply(1, "reply")
	s.drop(sent, reply, s.notice("reset"), s.notice("invitation"))
	s.drop(gmailTrashPath, s.notice("discarded"), s.sentEmail("person", "Message-ID: <reset@desk.test>"))
	s.erase("ann")

	h.site.Refuse("STORE", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "System error."})
	s.assertSweepFails("System error")
	s.assertFolder(gmailTrashPath, "ann discarded invitation person reply reset")

	h.site.Refuse("STORE", nil)
	s.mustSweep()
	s.assertFolder(gmailTrashPath, "ann discarded person reply")
	s.assertFolder("[Gmail]/All Mail", "")
}

func TestSweepExpungesOnOtherServersWithAllFolder(t *testing.T) {
	s := sweptInDovecot(t, "namespace inbox {\n"+
		"  mailbox All {\n    auto = create\n    special_use = \\All\n  }\n"+
		"  mailbox Trash {\n    auto = create\n    special_use = \\Trash\n  }\n}")
	s.receive(from("ann"), from("bob"))
	s.erase("ann")
	s.mustSweep()

	s.assertFolder(donePath, "bob")
	s.assertFolder("Trash", "")
}

func TestSweepCountsEmailsWithoutRecord(t *testing.T) {
	eachServer(t, func(_ *testing.T, s swept) {
		s.inbox.cfg.IndexDir = s.t.TempDir()
		ann := from("ann")
		s.receive(ann, from("bob"))
		s.drop(donePath, strings.Replace(ann, "Text of ann.", "Text of ann=2E", 1))
		s.drop(tooLargePath, from("filed"))

		s.erase("ann")
		for range 2 { // the second time from the index
			s.mustSweep()
			s.assertFolder(donePath, "ann bob")
			s.assertUnmatched(2)
		}

		(&hosted{box: s.box}).connect(tooLargePath, func(_ *Mailbox, c *imapConn) error {
			return c.remove(imap.UIDSet{{Start: 1}})
		})
		s.mustSweep()
		s.assertUnmatched(1)
	})
}

func TestFailingSentIsReportedAndHoldsUpNoOtherFolder(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	s := sweptAt(h)
	s.receive(from("ann"))
	s.drop("Sent Items", s.notice("scanned"))
	h.site.Spoil(hostedAddress, "Sent Items", true)
	s.erase("ann")
	s.assertSweepFails("can't retrieve")
	s.assertFolder(donePath, "")

	failing := s.runWithJobs()
	testenv.Eventually(t, "the sweep is failing", func() bool { return failing("mailbox sweep for") })
	s.drop("Sent Items", s.notice("new"))
	s.waitFolder("Sent Items", "scanned")
	h.site.Spoil(hostedAddress, "Sent Items", false)
	s.waitFolder("Sent Items", "")

	h.site.Refuse("EXPUNGE", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "Permission denied."})
	s.drop("Sent Items", s.notice("stuck"))
	testenv.Eventually(t, "the check of Sent is failing", func() bool { return failing("mailbox sweep of Sent") })

	h.site.Refuse("EXPUNGE", nil)
	s.desk.Advance(sweepRetry)
	s.waitFolder("Sent Items", "")
	testenv.Eventually(t, "both have recovered", func() bool { return !failing("mailbox sweep") })
}

// backlog returns emails that no index has.
func backlog(n int) (emails []string) {
	for i := range n {
		emails = append(emails, from(fmt.Sprint("old", i)))
	}
	return emails
}

func TestSweepPacesOnlyUnindexedEmailsOnExchange(t *testing.T) {
	eachServer(t, func(t *testing.T, s swept) {
		var known []string
		for i := range unpacedDownloads + 5 {
			known = append(known, from("ann", fmt.Sprintf("Message-ID: <%d@patron.test>", i)))
		}
		s.receive(known...)

		pauses := 0
		sweeper := newSweeper(NewMailbox(s.cfg, s.inbox))
		sweeper.sleep = func(context.Context, time.Duration) bool {
			pauses++
			return true
		}

		want := 0
		if strings.HasSuffix(t.Name(), "Exchange") {
			want = 5
		}
		for range 2 {
			if err := sweeper.sweep(t.Context()); err != nil || pauses != want {
				t.Fatalf("got %d pauses and error %v, want %d", pauses, err, want)
			}
			s.erase("ann")
		}
		s.assertFolder(donePath, "")
	})
}

func TestBacklogOnExchangeHoldsUpNoKnownDeletion(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartExchange))
	s.inbox.cfg.MaxSize = 300 << 10
	s.receive(from("ann")+strings.Repeat("A long line of a long mail.\r\n", 12000), from("bob"))
	reply, _ := s.reply(2, "bob")
	s.drop("Sent Items", reply)

	sweeper := newSweeper(NewMailbox(s.cfg, s.inbox))
	if err := sweeper.sweep(t.Context()); err != nil {
		t.Fatal(err)
	}

	s.drop(donePath, backlog(unpacedDownloads+10)...)
	s.erase("ann")
	sweeper.sentInterval = 0
	pauses := 0
	sweeper.sleep = func(context.Context, time.Duration) bool {
		pauses++
		switch pauses {
		case 1:
			s.assertFolder(tooLargePath, "")
			s.drop("Sent Items", s.notice("reset"))
		case 2:
			s.assertFolder("Sent Items", "bob")
			s.erase("bob")
			s.drop(donePath, backlog(unpacedDownloads)...)
		case 3:
			s.assertFolder("Sent Items", "")
			if got := s.state(); got != desk.SweepPending {
				t.Errorf("during the backlog: got state %s, want pending", got)
			}
		}
		return true
	}

	if err := sweeper.sweep(t.Context()); err != nil || pauses < 3 || s.state() != desk.SweepDone {
		t.Fatalf("got error %v, %d pauses and state %s, want a paced and complete sweep", err, pauses, s.state())
	}
	s.assertUnmatched(2*unpacedDownloads + 10)
}
