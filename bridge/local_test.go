// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"net"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// SMTP and IMAP servers can be added to the configuration and removed without a restart.
func TestConfiguredAccountIsReloaded(t *testing.T) {
	a := newRig(t)
	b := newRig(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	b.cfg.Domain, b.cfg.DeskKeys, b.cfg.Listen = "other.test", []mail.Key{{ID: 'a', Secret: []byte("fedcba9876543210fedcba9876543210")}}, l
	b.newBridge()
	b.run()
	a.run()
	ticket := a.desk.Ask("The other desk", "help@other.test", "?")
	a.waitForState(ticket, 2, desk.OutSent)
	if !a.b.Captured() || len(b.desk.Tickets()) > 0 {
		t.Error("a mail has left a desk without a server")
	}

	now := LocalConfig{FromName: "Town Library", Account: LocalAccount{MailAccount: desk.MailAccount{
		Server:   l.Addr().String(),
		TLS:      maildial.NoTLS,
		IMAP:     testenv.FreeAddr(t),
		IMAPTLS:  maildial.NoTLS,
		IMAPUser: "desk",
	}}}
	if err := a.b.Reconfigure(t.Context(), now); err != nil {
		t.Fatal(err)
	}
	n := a.answer(ticket, "On the second floor.")
	a.waitForState(ticket, n, desk.OutSent)
	testenv.Eventually(t, "the answer is at the other desk", func() bool { return len(b.desk.Tickets()) == 1 })
	if got := b.desk.Tickets()[0]; !strings.Contains(got.Name, "Town Library") {
		t.Errorf("the answer comes from %q", got.Name)
	}
	testenv.Eventually(t, "the mailbox is tried", func() bool {
		a.b.accounts.mu.Lock()
		defer a.b.accounts.mu.Unlock()
		box := a.b.accounts.mailboxes[desk.ConfiguredMail]
		return box != nil && box.Health().Why != ""
	})
	if err := a.b.Reconfigure(t.Context(), LocalConfig{}); err != nil {
		t.Fatal(err)
	}
	if !a.b.Captured() {
		t.Error("without a server e-mails leave the desk")
	}
}

// Once the configured account is replicated, an admin's edit or removal is overwritten only when the
// configuration changes.
func TestConfiguredAccountIsShared(t *testing.T) {
	r := newRig(t)
	r.cfg.Account = LocalAccount{Password: "one", MailAccount: desk.MailAccount{
		Server: "127.0.0.1:9",
		TLS:    maildial.NoTLS,
		User:   "desk",
	}}

	r.newBridge()
	share := func(last string, joined bool) string {
		t.Helper()
		now, err := r.b.ShareConfiguredAccount(t.Context(), last, joined)
		if err != nil {
			t.Fatal(err)
		}
		return now
	}

	record := func() (a desk.MailAccount) {
		t.Helper()
		r.desk.Read(func(rd desk.Reader) error {
			stored, err := rd.MailAccount(desk.ConfiguredMail)
			if err == nil {
				a = *stored
			}
			return nil
		})

		return a
	}

	first := share("", false)
	if a := record(); first == "" || a.Server != "127.0.0.1:9" || a.Address != "" {
		t.Errorf("shared as %q: %+v", first, a)
	}
	if x, _, err := r.b.accounts.byID(desk.ConfiguredMail).secret(t.Context()); err != nil || x.Password != "one" {
		t.Errorf("the password is %+v, %v", x, err)
	}

	onPage := record()
	onPage.User = "library"
	r.desk.Admin(&desk.SetMailAccount{Account: onPage})
	for what, last := range map[string]string{"the same node": first, "another node, or a restored desk": ""} {
		share(last, false)
		if record().User != "library" {
			t.Errorf("%s undoes what was changed on the page", what)
		}
	}

	r.cfg.Account.Password = "two"
	if err := r.b.Reconfigure(t.Context(), r.cfg.LocalConfig); err != nil {
		t.Fatal(err)
	}

	share("", true)
	if record().User != "library" {
		t.Error("a machine that has joined changes the desk's account")
	}

	second := share(first, false)
	if x, _, err := r.b.accounts.byID(desk.ConfiguredMail).secret(t.Context()); err != nil || second == first || x.Password != "two" || record().User != "desk" {
		t.Errorf("another password in the file: the desk has %+v for %s, %v", x, record().User, err)
	}

	r.desk.Admin(&desk.RemoveMailAccount{ID: desk.ConfiguredMail})
	share(second, false)
	if err := r.b.accounts.reload(t.Context()); err != nil || record().Server != "" || !r.b.Captured() {
		t.Errorf("an account that was removed on the page comes back (%v)", err)
	}
}
