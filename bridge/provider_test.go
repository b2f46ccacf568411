// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/bridge/selftest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// office is a desk with a shared mailbox on a fake Microsoft 365. Ana has signed in by device code.
type office struct {
	*rig
	exchange *mailtest.FakeServer
	identity *mailtest.Microsoft
}

func newOffice(t *testing.T) *office {
	t.Helper()
	o := &office{rig: newRig(t), exchange: mailtest.StartExchange(t), identity: mailtest.StartMicrosoft(t)}
	o.exchange.Add("ana@desk.test", "")
	o.exchange.SendAs("ana@desk.test", "desk@desk.test")
	o.exchange.Authenticate(o.identity.Authenticate)
	o.cfg.TLS = o.exchange.Trust
	o.newBridge()

	err := o.b.SetAccount(t.Context(), boss, desk.MailAccount{
		ID:        "help",
		Address:   "desk@desk.test",
		Provider:  desk.ProviderMicrosoft,
		SignIn:    desk.MailOAuth,
		User:      "ana@desk.test",
		Client:    mailtest.ClientID,
		Server:    mailtest.Loopback(o.exchange.SMTP),
		TLS:       maildial.StartTLS,
		IMAP:      mailtest.Loopback(o.exchange.IMAP),
		IMAPTLS:   maildial.TLS,
		TokenURL:  o.identity.URL("token"),
		AuthURL:   o.identity.URL("authorize"),
		DeviceURL: o.identity.URL("devicecode"),
	}, desk.MailSecrets{Client: mailtest.ClientSecret})
	if err != nil {
		t.Fatal(err)
	}

	d, err := o.b.BeginDeviceFlow(t.Context(), boss, "help")
	if err != nil {
		t.Fatal(err)
	}

	o.identity.TypeCode("ana@desk.test")
	if _, err := o.b.PollDeviceFlow(t.Context(), boss, d.Handle); err != nil {
		t.Fatal(err)
	}
	return o
}

func (o *office) trouble() (why string) {
	o.t.Helper()
	o.desk.Read(func(r desk.Reader) error {
		v := r.MailAccountStatus("help")
		why = v.Problem
		return nil
	})
	return why
}

// The preview and the sender address belong to the shared mailbox. The personal mailbox of the user
// who signed in is untouched.
func TestSharedMailboxAtMicrosoft(t *testing.T) {
	o := newOffice(t)
	o.exchange.Drop("ana@desk.test", "", patronEmail("1", "Dinner?", "Subject: Private"))
	for _, subject := range []string{"One", "Two", "Three", "Four", "=?utf-8?q?F=C3=BCnf?=", "Six"} {
		o.exchange.Drop("desk@desk.test", "", patronEmail(subject, "?", "Subject: "+subject))
	}

	v, err := o.b.ViewMailbox(t.Context(), boss, "help")
	if err != nil {
		t.Fatal(err)
	}

	var subjects []string
	for _, m := range v.Newest {
		subjects = append(subjects, m.Subject)
	}

	if got := strings.Join(subjects, " "); got != "Six Fünf Four Three Two" || v.Address != "desk@desk.test" {
		t.Errorf("%s has the e-mails %s", v.Address, got)
	}

	o.run()
	ticket := o.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
	o.waitForState(ticket, 2, desk.OutSent)
	if got := o.exchange.Mails("alice@patron.test", ""); len(got) != 1 || !strings.Contains(got[0], "desk@desk.test>\r\n") {
		t.Errorf("Alice has %q", got)
	}

	testenv.Eventually(t, "somebody is asked to confirm the mailbox", func() bool { return o.trouble() == unconfirmed })
	if n := len(o.exchange.Mails("ana@desk.test", "")); n != 1 {
		t.Errorf("%d e-mails are left in Ana's own mailbox", n)
	}
}

// If SMTP AUTH is disabled for the user, the status names the fix, mail stays queued and the token is
// not refreshed.
func TestDisabledSMTPIsExplained(t *testing.T) {
	o := newOffice(t)
	o.identity.DisableSMTP("ana@desk.test", true)
	o.run()
	ticket := o.desk.Ask("Alice", "alice@patron.test", "?")
	testenv.Eventually(t, "the desk says what to do", func() bool {
		return strings.Contains(o.trouble(), "Set-CASMailbox -Identity ana@desk.test -SmtpClientAuthenticationDisabled $false")
	})

	if n := o.identity.Asked("refresh_token"); n != 0 {
		t.Errorf("%d tokens were requested", n)
	}
	if m := o.desk.Mails(ticket)[0]; m.Tries != 0 || m.State == desk.OutFailed {
		t.Errorf("the e-mail is %s after %d tries", m.State, m.Tries)
	}
}

// A server that rejects every token causes only one refresh.
func TestRefusedSignInDoesNotLoop(t *testing.T) {
	o := newOffice(t)
	var tries atomic.Int32
	o.exchange.Authenticate(func(x mailtest.SignIn) (string, error) {
		if x.Submission {
			tries.Add(1)
			x.Token = "wrong"
		}
		return o.identity.Authenticate(x)
	})

	o.run()
	o.desk.Ask("Alice", "alice@patron.test", "?")
	testenv.Eventually(t, "the new token is tried", func() bool { return tries.Load() == 2 })
	testenv.Eventually(t, "the trouble is told", func() bool { return strings.Contains(o.trouble(), "authentication failed") })
	a := o.b.accounts.byID("help")
	x, _, err := a.secret(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if n := o.identity.Asked("refresh_token"); n != 1 || a.needsEarlyRefresh(x.Tokens.Access) {
		t.Errorf("%d tokens were requested; one more is to come: %t", n, a.needsEarlyRefresh(x.Tokens.Access))
	}
}

// A Google account can send with an app password, a desktop OAuth client or a service account.
func TestGoogleSignInMethods(t *testing.T) {
	for name, tc := range map[string]struct {
		signIn desk.MailSignIn
		typed  func(*mailtest.Google) desk.MailSecrets
	}{
		"app password":    {desk.MailPassword, func(*mailtest.Google) desk.MailSecrets { return desk.MailSecrets{Password: "abcd efgh ijkl mnop"} }},
		"desktop client":  {desk.MailOAuth, func(*mailtest.Google) desk.MailSecrets { return desk.MailSecrets{Client: mailtest.ClientSecret} }},
		"service account": {desk.MailApp, func(g *mailtest.Google) desk.MailSecrets { return desk.MailSecrets{Client: g.ServiceAccountKey()} }},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			gmail := mailtest.StartGmail(t)
			google := mailtest.StartGoogle(t)
			gmail.SetPassword("desk@desk.test", "abcdefghijklmnop")
			google.Delegate("https://mail.google.com/")
			if tc.signIn != desk.MailPassword {
				gmail.Authenticate(google.Authenticate)
			}

			r.cfg.TLS = gmail.Trust
			r.newBridge()
			a := desk.MailAccount{
				ID:       "help",
				Address:  "desk@desk.test",
				Provider: desk.ProviderGoogle,
				SignIn:   tc.signIn,
				Server:   mailtest.Loopback(gmail.SMTP),
				TLS:      maildial.StartTLS,
				IMAP:     mailtest.Loopback(gmail.IMAP),
				IMAPTLS:  maildial.TLS,
			}

			if tc.signIn != desk.MailPassword {
				a.Client, a.TokenURL, a.AuthURL = mailtest.ClientID, google.URL("token"), google.URL("authorize")
			}
			if err := r.b.SetAccount(t.Context(), boss, a, tc.typed(google)); err != nil {
				t.Fatal(err)
			}

			if tc.signIn == desk.MailOAuth {
				page, err := r.b.SignInURL(t.Context(), boss, "help", desk.PastedRedirect)
				if err != nil {
					t.Fatal(err)
				}
				if _, err := r.b.FinishSignInFromURL(t.Context(), boss, "http://localhost/?error=access_denied&state=x"); err == nil || !strings.Contains(err.Error(), "access_denied") {
					t.Errorf("a sign-in that was cancelled: %v", err)
				}
				if _, err := r.b.FinishSignInFromURL(t.Context(), boss, google.SignIn(page, "desk@desk.test").String()+"\n"); err != nil {
					t.Fatal(err)
				}
			}

			r.run()
			ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
			r.waitForState(ticket, 2, desk.OutSent)
			if n := len(gmail.Mails("alice@patron.test", "")); n != 1 {
				t.Errorf("Alice has %d e-mails", n)
			}
		})
	}
}

// Messages in the junk folder never become tickets, so the account test reports their number.
func TestJunkIsCounted(t *testing.T) {
	o := newOffice(t)
	o.exchange.Drop("desk@desk.test", "Junk Email", patronEmail("1", "Where are the maps?"), patronEmail("2", "Cheap pills"))
	if err := o.b.accounts.reload(t.Context()); err != nil {
		t.Fatal(err)
	}

	o.run()
	a := o.b.accounts.byID("help")
	found := selftest.Run(t.Context(), selftest.Account{
		ID:      a.ID,
		Address: a.Address,
		SMTP:    a.smtp(),
		IMAP:    a.mailbox(),
	})

	if want := "folder Junk Email, which the desk doesn't read: 2."; !strings.Contains(strings.Join(found.Advice, " "), want) {
		t.Errorf("the test finds %+v, want %q", found, want)
	}
}
