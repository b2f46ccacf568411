// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-sasl"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// box is a mailbox in a real Dovecot.
type box struct {
	*rig
	server *mailtest.Dovecot
	cfg    IMAPConfig
	secret atomic.Pointer[secret]
}

// secret is the password that a mailbox is tried with.
type secret struct {
	password string
	since    time.Time
}

func newBox(t *testing.T, settings ...string) *box {
	t.Helper()
	b := &box{rig: newRig(t), server: mailtest.StartDovecot(t, settings...)}
	b.cfg = IMAPConfig{
		Server: maildial.Server{Address: mailtest.Loopback(b.server.IMAP), TLS: "starttls", Trust: b.server.Trust},
		User:   "desk", Poll: time.Second, Watchdog: testenv.Timeout,
	}
	b.password("deskpw")
	return b
}

func (b *box) password(p string) {
	b.secret.Store(&secret{p, time.Now()})
	b.cfg.Auth = func(context.Context, func(string) bool) (sasl.Client, error) {
		return sasl.NewPlainClient("", b.cfg.User, b.secret.Load().password), nil
	}
	b.cfg.Changed = func() time.Time { return b.secret.Load().since }
}

// startReader waits until the mailbox is open, and returns a function that stops the reader.
func (b *box) startReader() (m *Mailbox, end func()) {
	b.t.Helper()
	m, end = b.started()
	testenv.Eventually(b.t, "the mailbox is open", func() bool { return m.Health().Reading })
	return m, end
}

func (b *box) started() (m *Mailbox, end func()) {
	ctx, cancel := context.WithCancel(b.t.Context())
	m = NewMailbox(b.cfg, b.inbox)
	var wg sync.WaitGroup
	wg.Go(func() { m.Run(ctx) })
	end = func() { cancel(); wg.Wait() }
	b.t.Cleanup(end)
	return m, end
}

// waitFiled waits until one of our folders has the given number of messages and INBOX is empty.
func (b *box) waitFiled(folder string, n int) {
	b.t.Helper()
	testenv.Eventually(b.t, fmt.Sprintf("%d mails in %s", n, folder), func() bool {
		return len(b.server.Mails("desk", "Refdesk/"+folder)) == n && len(b.server.Mails("desk", "")) == 0
	})
}

func TestMailboxIsEmptied(t *testing.T) {
	b := newBox(t)
	b.cfg.Poll = time.Hour // IDLE has to tell
	b.startReader()
	b.server.Drop("desk", patronEmail("1", "one"))
	b.waitFiled("Done", 1)
	b.server.Drop("desk", patronEmail("2", "two"), patronEmail("1", "one"))
	b.waitFiled("Done", 3)
	if n := len(b.desk.Tickets()); n != 2 {
		t.Errorf("%d tickets, want 2: the same mail twice is one", n)
	}
}

// The reader does not move a probe while the self-test may be moving or deleting it.
func TestReaderLeavesProbeToSelfTest(t *testing.T) {
	b := newBox(t)
	b.startReader()
	b.server.Drop("desk", patronEmail("probe", "test", TestHeader+": us"))
	b.server.Drop("desk", patronEmail("1", "one"))
	b.server.Drop("desk", patronEmail("2", "two"))
	testenv.Eventually(t, "the later mail is filed, and the probe alone is left", func() bool {
		return len(b.desk.Tickets()) == 2 && len(b.server.Mails("desk", "Refdesk/Done")) == 2 && len(b.server.Mails("desk", "")) == 1
	})

	b.desk.Advance(selfTestGrace)
	b.waitFiled("Done", 3)
	if n := len(b.desk.Tickets()); n != 2 {
		t.Errorf("%d tickets, want 2: a probe opens none", n)
	}
}

func TestMailFromBeforeTheDeskIsNotTouched(t *testing.T) {
	b := newBox(t)
	var old []string
	for n := range 200 {
		old = append(old, patronEmail(fmt.Sprint("old", n), "old"))
	}

	b.server.Drop("desk", old...)
	_, end := b.startReader()
	b.server.Drop("desk", patronEmail("new", "new"))
	testenv.Eventually(t, "the new mail is filed", func() bool { return len(b.server.Mails("desk", "Refdesk/Done")) == 1 })
	end()
	_, end = b.startReader() // a new leader knows where the mailbox stood
	b.server.Drop("desk", patronEmail("new2", "newer"))
	testenv.Eventually(t, "the next mail is filed, and the old ones alone are left", func() bool { // a mail that moves is in both for a moment
		return len(b.server.Mails("desk", "Refdesk/Done")) == 2 && len(b.server.Mails("desk", "")) == len(old)
	})

	end()
	if n := len(b.desk.Tickets()); n != 2 {
		t.Errorf("%d tickets, want 2", n)
	}
}

// On a server without IMAP MOVE, each message is still ingested once, with or without UIDPLUS.
func TestWithoutMove(t *testing.T) {
	for name, tc := range map[string]struct {
		can   string
		moved int
	}{
		"with UIDPLUS the mail is copied, then deleted": {"IMAP4rev1 UIDPLUS IDLE", 1},
		"without it the mail is marked":                 {"IMAP4rev1", 0},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBox(t, "imap_capability = "+tc.can)
			_, end := b.startReader()
			b.server.Drop("desk", patronEmail("1", "one"))
			testenv.Eventually(t, "it is a ticket", func() bool { return len(b.desk.Tickets()) == 1 })
			b.server.Drop("desk", patronEmail("2", "two")) // the first is done with when the second is a ticket
			testenv.Eventually(t, "the second is a ticket", func() bool { return len(b.desk.Tickets()) == 2 })
			testenv.Eventually(t, "both are where they belong", func() bool {
				return len(b.server.Mails("desk", "Refdesk/Done")) == 2*tc.moved && len(b.server.Mails("desk", "")) == 2-2*tc.moved
			})

			end()
			asked := 0
			b.desk.Before(func(c desk.Command) error {
				if _, ok := c.(*desk.IngestMail); ok {
					asked++
				}
				return nil
			})

			_, end = b.startReader()
			b.server.Drop("desk", patronEmail("3", "three"))
			testenv.Eventually(t, "the third is a ticket", func() bool { return len(b.desk.Tickets()) == 3 })
			end()
			if asked != 1 {
				t.Errorf("%d mails were taken in again, want the new one alone", asked)
			}
		})
	}
}

// A crash between committing a message and moving it does not create a duplicate.
func TestCrashBeforeMove(t *testing.T) {
	b := newBox(t)
	_, end := b.startReader()
	died := make(chan struct{})
	var once sync.Once

	b.desk.After(func(c desk.Command) error {
		if _, ok := c.(*desk.IngestMail); ok {
			once.Do(func() { close(died) })
			return &desk.Error{Code: desk.Stopping}
		}
		return nil
	})

	b.server.Drop("desk", patronEmail("1", "one"))
	<-died
	end()
	if n := len(b.server.Mails("desk", "")); n != 1 {
		t.Fatalf("%d mails in the inbox; it must not be filed yet", n)
	}

	b.desk.After(nil)
	b.startReader()
	b.waitFiled("Done", 1)
	if all := b.desk.Tickets(); len(all) != 1 || len(b.desk.Entries(all[0].Number)) != 2 {
		t.Errorf("%d tickets, want 1 with the mail and its acknowledgement", len(all))
	}
}

func TestTooLarge(t *testing.T) {
	b := newBox(t)
	b.inbox.cfg.MaxSize = 300 << 10
	b.startReader()
	b.server.Drop("desk", patronEmail("1", strings.Repeat("A long line of a long mail.\n", 20000)))
	b.waitFiled("Too large", 1)
	tk := b.desk.Tickets()
	e := b.desk.Entries(tk[0].Number)[0]
	if !e.Truncated || len(e.Problems) != 1 || e.Problems[0] != "too large: 1 MB" || !strings.Contains(e.Text, "A long line") {
		t.Errorf("truncated %v, problems %q; the entry has to say so", e.Truncated, e.Problems)
	}
}

func TestLoopingMailMovesToFailed(t *testing.T) {
	b := newBox(t)
	m, _ := b.startReader()
	b.server.Drop("desk", patronEmail("1", "x", "X-Refdesk-Hop: 9"))
	b.waitFiled("Failed", 1)
	if n := len(b.desk.Tickets()); n != 0 || stateOf(t, m).Failed != 1 {
		t.Errorf("%d tickets, %+v", n, stateOf(t, m))
	}
}

// After UIDVALIDITY changes, known messages are not duplicated. More than maxUnknown unknown messages
// are left in the inbox and reported.
func TestUIDValidityChange(t *testing.T) {
	for name, tc := range map[string]struct{ unknown, tickets, left int }{
		"a few unknown mails are new ones": {3, 4, 0},
		"many unknown mails stay":          {maxUnknown + 1, 1, maxUnknown + 1},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBox(t)
			_, end := b.startReader()
			known := patronEmail("known", "known")
			b.server.Drop("desk", known)
			b.waitFiled("Done", 1)
			end()
			drop := []string{known}
			for n := range tc.unknown {
				drop = append(drop, patronEmail(fmt.Sprint("unknown", n), "x", "From: <"+fmt.Sprint("u", n)+"@patron.test>", "Date: "+time.Now().Add(time.Hour).Format(time.RFC1123Z)))
			}

			b.server.Drop("desk", drop...)
			b.server.Stop()
			b.server.Forget("desk")
			b.server.Start()
			m, _ := b.startReader()
			testenv.Eventually(t, "the mailbox is looked through", func() bool {
				return len(b.server.Mails("desk", "Refdesk/Done")) == 2+tc.unknown-tc.left && len(b.server.Mails("desk", "")) == tc.left
			})

			if n := len(b.desk.Tickets()); n != tc.tickets {
				t.Errorf("%d tickets, want %d", n, tc.tickets)
			}
			if stateOf(t, m).Unknown.Count != tc.left {
				t.Errorf("%d mails are said to lie aside, want %d", stateOf(t, m).Unknown.Count, tc.left)
			}
		})
	}
}

func TestServerDownAndUp(t *testing.T) {
	b := newBox(t)
	m, _ := b.startReader()
	b.server.Stop()
	testenv.Eventually(t, "the failure is noticed", func() bool { return !m.Health().Reading && m.Health().Why != "" })
	b.server.Start()
	b.server.Drop("desk", patronEmail("1", "one"))
	b.waitFiled("Done", 1)
}

func TestPasswordChanged(t *testing.T) {
	b := newBox(t)
	b.password("wrong")
	m, _ := b.started()
	testenv.Eventually(t, "the refusal is noticed", func() bool { return strings.Contains(m.Health().Why, "authentication failed") })
	b.secret.Store(&secret{"deskpw", time.Now().Add(time.Minute)})
	testenv.Eventually(t, "a new password heals it", func() bool { return m.Health().Reading })
}

func TestUntrustedCertificate(t *testing.T) {
	b := newBox(t)
	b.cfg.Trust = nil
	m, _ := b.started()
	testenv.Eventually(t, "it is refused", func() bool { return strings.Contains(m.Health().Why, "certificate") })
	if m.Health().Reading {
		t.Error("it is read all the same")
	}
}

// The watchdog ends a connection to a silent server, for which go-imap would wait forever.
func TestSilentServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()

	r := newRig(t)
	m := NewMailbox(IMAPConfig{Server: maildial.Server{Address: l.Addr().String(), TLS: "none"}, Watchdog: 100 * time.Millisecond}, r.inbox)
	if err := m.serve(t.Context()); !errors.Is(err, errTimeout) || err.Error() != errTimeout.Error() {
		t.Errorf("got %v, want the watchdog", err)
	}
}

func TestSentIsFound(t *testing.T) {
	b := newBox(t)
	m, _ := b.startReader()
	dir := filepath.Join("desk", ".Sent")
	b.server.Drop(dir, patronEmail("ours", "x", "Message-ID: <t1.2.aabcdefghijklmnop@desk.test>"))

	for id, want := range map[string]bool{"<t1.2.aabcdefghijklmnop@desk.test>": true, "<t1.3.aabcdefghijklmnop@desk.test>": false} {
		got, err := m.HasSentCopy(t.Context(), id)
		if err != nil || got != want {
			t.Errorf("%s: got %v, %v, want %v", id, got, err, want)
		}
	}

	b.server.Drop("desk", patronEmail("1", "one")) // and the folder is the right one again
	b.waitFiled("Done", 1)
}

// A message whose commit keeps failing does not block others. It is retried, then moved to Failed.
func TestCommitFails(t *testing.T) {
	b := newBox(t)
	b.startReader()
	bad := errors.New("some fault of its own")
	b.desk.Before(func(c desk.Command) error {
		if x, ok := c.(*desk.IngestMail); ok && x.Subject == "bad" {
			return bad
		}
		return nil
	})

	b.server.Drop("desk", patronEmail("bad", "x", "Subject: bad"), patronEmail("good", "y"))
	testenv.Eventually(t, "the good one is a ticket", func() bool { return len(b.desk.Tickets()) == 1 })
	testenv.Eventually(t, "the bad one stays", func() bool {
		return len(b.server.Mails("desk", "")) == 1 && len(b.server.Mails("desk", "Refdesk/Done")) == 1
	})

	for range maxRetries {
		b.desk.Advance(31 * time.Minute)
		b.server.Drop("desk", patronEmail(time.Now().String(), "wakes it", "Date: "+b.desk.Now().Format(time.RFC1123Z)))
		testenv.Eventually(t, "a round is over", func() bool { return len(b.server.Mails("desk", "")) <= 1 })
	}
	testenv.Eventually(t, "the bad one is put aside", func() bool { return len(b.server.Mails("desk", "Refdesk/Failed")) == 1 })
}
