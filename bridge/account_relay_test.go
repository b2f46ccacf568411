// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"errors"
	"strings"
	"testing"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func (o *office) setRelay(server, mode, password string) error {
	var a *desk.MailAccount
	o.desk.Read(func(r desk.Reader) (err error) {
		a, err = r.MailAccount("help")
		return err
	})

	a.Relay = server
	a.RelayTLS = mode
	a.RelayUser = "desk@desk.test"
	return o.b.SetAccount(o.t.Context(), boss, *a, desk.MailSecrets{RelayPassword: password})
}

func TestRelayGetsOnlyItsOwnPassword(t *testing.T) {
	o := newOffice(t)
	o.exchange.Authenticate(func(x mailtest.SignIn) (string, error) { // its SMTP port is the relay
		if !x.Submission {
			return o.identity.Authenticate(x)
		}
		if x.Token != "" || x.Password != "for the relay" {
			t.Errorf("the relay got %+v, want only its own password", x)
		}
		return x.User, nil
	})

	relay := mailtest.Loopback(o.exchange.SMTP)
	if err := o.setRelay(relay, maildial.StartTLS, "for the relay"); err != nil {
		t.Fatal(err)
	}
	if err := o.setRelay(relay, maildial.StartTLS, ""); err != nil {
		t.Errorf("saving the same relay without a password = %v, want nil", err)
	}
	for server, mode := range map[string]string{testenv.FreeAddr(t): maildial.StartTLS, relay: maildial.NoTLS} {
		if err := o.setRelay(server, mode, ""); !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "relay_password"}) {
			t.Errorf("moving the relay to %s (%s) = %v, want a request for the password", server, mode, err)
		}
	}

	if _, err := o.b.ViewMailbox(t.Context(), boss, "help"); err != nil {
		t.Errorf("opening the mailbox with the earlier token = %v, want nil", err)
	}

	o.run()
	o.waitForState(o.desk.Ask("Alice", "alice@patron.test", "May I renew a book?"), 2, desk.OutSent)
}

func TestSelfTestReadsMailboxWithoutSending(t *testing.T) {
	o := newOffice(t)
	o.identity.DisableSMTP("ana@desk.test", true)
	o.desk.Admin(&desk.ConfirmMailbox{Account: "help", Version: 1})
	if err := o.b.accounts.reload(t.Context()); err != nil {
		t.Fatal(err)
	}

	o.b.accounts.testOne(t.Context(), "help")
	got := o.b.accounts.byID("help").testResult
	if got.Sent || got.ReceiveOutcome() != desk.MailTestYes || !strings.Contains(strings.Join(got.Advice, " "), "--relay") {
		t.Errorf("findings = %+v, want that only receiving works, and advice to use a relay", got)
	}
}
