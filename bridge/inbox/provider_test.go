// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

const hostedAddress = "desk@desk.test"

// hosted is a mailbox on a fake provider.
type hosted struct {
	*box
	site *mailtest.FakeServer
}

func newHosted(t *testing.T, start func(testing.TB) *mailtest.FakeServer) *hosted {
	t.Helper()
	h := &hosted{&box{rig: newRig(t)}, start(t)}
	h.cfg = IMAPConfig{
		Server: maildial.Server{Address: mailtest.Loopback(h.site.IMAP), TLS: "tls", Trust: h.site.Trust},
		User:   hostedAddress,
		Poll:   100 * time.Millisecond,
	}

	h.password("deskpw")
	return h
}

func (h *hosted) filed(folder string, n int) {
	h.t.Helper()
	testenv.Eventually(h.t, fmt.Sprintf("%d mails in %s", n, folder), func() bool {
		return len(h.site.Mails(hostedAddress, "Refdesk/"+folder)) == n && len(h.site.Mails(hostedAddress, "")) == 0
	})
}

// Messages that an earlier release marked with its IMAP keyword are not ingested again, while unmarked
// new ones are.
func TestUpgradedDesk(t *testing.T) {
	for name, can := range map[string]string{"it can move mails": "IMAP4rev1 UIDPLUS MOVE IDLE", "it can't": "IMAP4rev1 IDLE"} {
		t.Run(name, func(t *testing.T) {
			b := newBox(t, "imap_capability = "+can)
			b.server.Drop("desk", patronEmail("before", "from before the desk"))
			c, err := imapclient.DialStartTLS(b.cfg.Address, &imapclient.Options{TLSConfig: b.server.Trust})
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = c.Close() }()

			if err := c.Login("desk", "deskpw").Wait(); err != nil {
				t.Fatal(err)
			}

			now, err := c.Select("INBOX", nil).Wait()
			if err != nil {
				t.Fatal(err)
			}

			b.desk.Admin(&desk.SetSetting{Setting: desk.Setting{ // as they wrote it
				Name: NewMailbox(b.cfg, b.inbox).cursorSetting(), Value: fmt.Sprintf("%d %d %d false", now.UIDValidity, now.UIDNext, time.Now().UnixMilli()),
			}})

			b.server.Drop("desk", patronEmail("old1", "read"), patronEmail("new1", "not read"), patronEmail("old2", "read"), patronEmail("new2", "not read, either"))
			if err := c.Noop().Wait(); err != nil {
				t.Fatal(err)
			}

			marked := imap.UIDSetNum(now.UIDNext, now.UIDNext+2)
			if err := c.Store(marked, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Flags: []imap.Flag{legacyKeyword}}, nil).Close(); err != nil {
				t.Fatal(err)
			}

			for range 2 { // leaders
				_, end := b.startReader()
				testenv.Eventually(t, "the new mails are tickets", func() bool { return len(b.desk.Tickets()) >= 2 })
				end()
			}

			var got []string
			for _, tk := range b.desk.Tickets() {
				got = append(got, b.desk.Entries(tk.Number)[0].Text)
			}

			if !slices.Equal(got, []string{"not read", "not read, either"}) {
				t.Errorf("the tickets are %q", got)
			}
		})
	}
}

// A mailbox that can be selected but not searched is reported as unhealthy until SEARCH works.
func TestReadingMeansThatNewMailIsFound(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.site.Refuse("SEARCH", &imap.Error{Type: imap.StatusResponseTypeBad, Text: "Command Argument Error. 11"})
	m, _ := h.started()
	testenv.Eventually(t, "will retry", func() bool {
		if m.Health().Reading {
			t.Fatal("it counts as read")
		}
		return h.site.SignIns() >= 3
	})

	if why := m.Health().Why; !strings.Contains(why, "Command Argument Error") {
		t.Errorf("the trouble is %q", why)
	}

	h.site.Refuse("SEARCH", nil)
	testenv.Eventually(t, "it is read", func() bool { return m.Health().Reading })
}

// Exchange and Gmail errors produce actionable messages and delay reconnection by at least a minute.
func TestProviderErrors(t *testing.T) {
	for name, tc := range map[string]struct {
		start   func(testing.TB) *mailtest.FakeServer
		trouble func(*mailtest.FakeServer)
		says    string
		lasting bool
	}{
		"Exchange is busy": {mailtest.StartExchange, func(s *mailtest.FakeServer) { s.Throttle(time.Hour) }, "throttling the desk for", false},
		"Exchange doesn't open the mailbox": {mailtest.StartExchange, func(s *mailtest.FakeServer) {
			s.Authenticate(func(mailtest.SignIn) (string, error) { return "", mailtest.ErrNotConnected })
		}, "may not open the mailbox desk@desk.test", true},
		"Gmail is busy":                  {mailtest.StartGmail, func(s *mailtest.FakeServer) { s.Throttle(time.Hour) }, "daily bandwidth limit", false},
		"Gmail has too many connections": {mailtest.StartGmail, func(s *mailtest.FakeServer) { s.Connections(0) }, "close other mail clients", false},
		"a wrong password":               {mailtest.StartGmail, func(s *mailtest.FakeServer) { s.SetPassword(hostedAddress, "new") }, "IMAP authentication failed", true},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHosted(t, tc.start)
			tc.trouble(h.site)
			m, end := h.started()
			testenv.Eventually(t, "the trouble is noticed", func() bool { return m.Health().Why != "" })
			if now := m.Health(); now.Reading || now.Lasting != tc.lasting || !strings.Contains(now.Why, tc.says) {
				t.Errorf("it says %+v, want %q", now, tc.says)
			}

			end()
			_, err := Open(t.Context(), h.cfg)
			if err == nil || !strings.Contains(err.Error(), tc.says) {
				t.Errorf("the account's test says %v", err)
			}
			if pause := reconnectDelay(0, err); pause < time.Minute {
				t.Errorf("the next try is after %s", pause)
			}
		})
	}
}

// The desk recreates its own folders if they are moved. A missing source folder is reported instead,
// because new mail goes to its new location.
func TestMovedFolder(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.cfg.Folder = "Library"
	m, end := h.startReader()
	h.site.Drop(hostedAddress, "Library", patronEmail("1", "one"))
	h.filed("Done", 1)
	h.site.RenameFolder(hostedAddress, "Refdesk", "Old/Refdesk")
	h.site.Drop(hostedAddress, "Library", patronEmail("2", "two"))
	h.filed("Done", 1)
	if n := len(h.site.Mails(hostedAddress, "Old/Refdesk/Done")); n != 1 {
		t.Errorf("%d mails in the moved folder", n)
	}

	end()
	h.site.RenameFolder(hostedAddress, "Library", "Reference")
	m, _ = h.started()
	testenv.Eventually(t, "it is told", func() bool { return m.Health().Lasting })
	if why := m.Health().Why; !strings.Contains(why, "no folder called Library") {
		t.Errorf("the trouble is %q", why)
	}
	if h.site.Mails(hostedAddress, "Library") != nil {
		t.Error("there is another folder of that name")
	}
}

// A message that cannot be fetched does not block others. After the last retry it is moved to Failed
// and gets a placeholder ticket.
func TestUnreadableMail(t *testing.T) {
	for name, tc := range map[string]struct {
		trouble func(h *hosted, is bool)
		ticket  string // part of its text
	}{
		"Exchange writes another text": {func(h *hosted, is bool) { h.site.Spoil(hostedAddress, "", is) }, "hasn't been deleted"},
		"the server says no": {func(h *hosted, is bool) {
			no := map[bool]*imap.Error{true: {Type: imap.StatusResponseTypeNo, Text: "The message can't be converted."}}
			h.site.Refuse("FETCH BODY 2", no[is])
			h.site.Refuse("FETCH HEADER 2", no[is])
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHosted(t, mailtest.StartExchange)
			h.cfg.Poll = time.Hour // until something comes
			h.assertPass(0, 0)
			h.site.Drop(hostedAddress, "", patronEmail("0", "readable"))
			h.assertPass(1, 0)
			h.site.Drop(hostedAddress, "", patronEmail("1", "one"))
			tc.trouble(h, true)
			m := NewMailbox(h.cfg, h.inbox)

			look := func() {
				t.Helper()
				l, err := m.dial(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				defer l.close()

				at, err := m.openFolder(t.Context(), l)
				if err == nil {
					err = m.receiveAll(t.Context(), l, at)
				}
				if err != nil {
					t.Fatal(err)
				}
			}

			for range maxRetries {
				look()
				h.desk.Advance(31 * time.Minute)
			}

			if n := len(h.desk.Tickets()); n != 1 {
				t.Fatalf("%d tickets before the last try", n)
			}

			h.site.Drop(hostedAddress, "", patronEmail("2", "two"))
			look()
			tc.trouble(h, false)
			h.desk.Advance(2 * time.Minute)
			look()
			if n := len(h.desk.Tickets()); n != 3 {
				t.Errorf("%d tickets, want that of the other mail too", n)
			}

			e := h.desk.Entries(2)[0]
			if len(e.Problems) != 1 || e.Problems[0] != "not given out" || !strings.Contains(e.Text, tc.ticket) {
				t.Errorf("the entry is %+v", e)
			}
			if n := len(h.site.Mails(hostedAddress, "Refdesk/Failed")); n != 1 {
				t.Errorf("%d mails in the folder Failed", n)
			}
		})
	}
}

// The account test tolerates a message being moved between SEARCH and FETCH.
func TestMailIsFiledDuringATest(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.site.Drop(hostedAddress, "", patronEmail("1", "one"))
	v, err := Open(t.Context(), h.cfg)
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()

	h.site.Refuse("FETCH HEADER", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "No such message."})
	for _, arrived := range []bool{false, true} {
		found, err := v.FindMessages([]string{"<1@patron.test>"})
		if err != nil || (found["<1@patron.test>"].Header != nil) != arrived {
			t.Errorf("found %v, %v", found, err)
		}
		h.site.Refuse("FETCH HEADER", nil)
	}
}

// If MOVE fails, messages stay in the inbox and the replicated cursor records them as handled.
func TestMailThatCantBeMoved(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.site.Refuse("MOVE", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "The mailbox is full."})
	_, end := h.startReader()
	h.site.Drop(hostedAddress, "", patronEmail("1", "one"), patronEmail("2", "two"))
	testenv.Eventually(t, "both are tickets", func() bool { return len(h.desk.Tickets()) == 2 })
	h.site.Drop(hostedAddress, "", patronEmail("3", "three"))
	testenv.Eventually(t, "the third is a ticket", func() bool { return len(h.desk.Tickets()) == 3 })
	testenv.Eventually(t, "the desk knows them", func() bool {
		m, err := NewMailbox(h.cfg, h.inbox).readCursor(t.Context())
		return err == nil && (m.From > 3 || m.Handled.Contains(3))
	})

	end()
	if n := len(h.site.Mails(hostedAddress, "")); n != 3 {
		t.Errorf("%d mails are left", n)
	}
}

func TestRefusedMovesAreAFailingJob(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.site.Refuse("MOVE", &imap.Error{Type: imap.StatusResponseTypeNo, Text: "Permission denied."})

	var jobs lifetime.Jobs
	var wg sync.WaitGroup
	m := NewMailbox(h.cfg, h.inbox)
	wg.Go(func() { m.Run(lifetime.WithJobs(t.Context(), &jobs)) })
	t.Cleanup(wg.Wait)
	testenv.Eventually(t, "the mailbox is open", func() bool { return m.Health().Reading })

	failing := func() bool {
		all := slices.DeleteFunc(jobs.Status(time.Now()), func(j lifetime.JobStatus) bool { return !j.Failing })
		return len(all) == 1 && strings.Contains(all[0].Err.Error(), "Refdesk/Done")
	}
	h.site.Drop(hostedAddress, "", questions("stuck", 3)...)
	testenv.Eventually(t, "the job fails", failing)

	h.site.Refuse("MOVE", nil)
	h.site.Drop(hostedAddress, "", patronEmail("next", "next"))
	testenv.Eventually(t, "the job recovers", func() bool { return !failing() })
}
