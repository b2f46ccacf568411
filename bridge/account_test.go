// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/bridge/oauth"
	"refdesk/bridge/smtpclient"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

var boss = desk.Actor{Kind: desk.AdminKind, ID: "local"}

// newOAuthRig returns a desk with a stored, OAuth-only account that is not signed in yet.
func newOAuthRig(t *testing.T) (*serverRig, *mailtest.Provider) {
	t.Helper()
	t.Parallel() // the servers keep a test waiting, not the processor
	mailtest.Need(t, "swaks")
	p := mailtest.StartProvider(t)
	r := &serverRig{rig: newRig(t), box: mailtest.StartDovecot(t, p.Dovecot()...)}
	r.post = mailtest.StartPostfix(t, r.box, "")
	r.cfg.TLS = r.box.Trust
	r.cfg.Poll = 2 * time.Second
	r.newBridge()

	err := r.b.SetAccount(t.Context(), boss, desk.MailAccount{
		ID:        "help",
		Address:   "help@desk.test",
		Server:    mailtest.Loopback(r.post.Submission),
		TLS:       maildial.StartTLS,
		IMAP:      mailtest.Loopback(r.box.IMAP),
		IMAPTLS:   maildial.StartTLS,
		User:      "desk",
		SignIn:    desk.MailOAuth,
		Client:    "refdesk",
		TokenURL:  p.URL("token"),
		DeviceURL: p.URL("device"),
		AuthURL:   p.URL("authorize"),
	}, desk.MailSecrets{Client: "client secret"})
	if err != nil {
		t.Fatal(err)
	}

	return r, p
}

func (r *serverRig) accountStatus(id string) (v desk.MailAccountStatus) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) error {
		v = rd.MailAccountStatus(id)
		return nil
	})
	return v
}

// restart forces new IMAP and SMTP logins.
func (r *serverRig) restart() {
	r.t.Helper()
	r.post.Settle() // or an email that has just arrived could be delivered again
	r.post.Stop()   // first, so that it isn't told in the middle of a mail that the mailbox is away
	r.box.Stop()
	r.box.Start()
	r.post.Start()
}

// signInByDevice completes the device flow for the account.
func (r *serverRig) signInByDevice(p *mailtest.Provider) {
	r.t.Helper()
	d, err := r.b.BeginDeviceFlow(r.t.Context(), boss, "help")
	if err != nil {
		r.t.Fatal(err)
	}
	if _, err := r.b.PollDeviceFlow(r.t.Context(), boss, d.Handle); !errors.Is(err, desk.ErrMailCodePending) {
		r.t.Fatalf("nobody has typed the code: %v", err)
	}

	p.TypeCode("desk@desk.test")
	if id, err := r.b.PollDeviceFlow(r.t.Context(), boss, d.Handle); id != "help" || err != nil {
		r.t.Fatalf("PollDeviceFlow = %q, %v; want help", id, err)
	}
}

// isReading reports whether a bridge reads an account's mailbox now.
func isReading(b *Bridge, account string) bool {
	b.accounts.mu.Lock()
	defer b.accounts.mu.Unlock()
	box := b.accounts.mailboxes[account]
	return box != nil && box.Health().Reading
}

// Mail stays queued before the first OAuth sign-in and after the grant is revoked. The account status
// reports both, and signing in resumes delivery.
func TestOAuthOnlyMailbox(t *testing.T) {
	r, p := newOAuthRig(t)
	r.run()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
	testenv.Eventually(t, "the trouble is told", func() bool { return strings.Contains(r.accountStatus("help").Problem, "nobody has signed in yet") })
	r.signInByDevice(p)
	m := r.waitForMail("alice", 1)
	r.waitForState(ticket, 2, desk.OutSent)
	testenv.Eventually(t, "all is well", func() bool { return r.accountStatus("help").Problem == "" })
	testenv.Eventually(t, "the mailbox is read", func() bool { return isReading(r.b, "help") })
	r.post.Inject("alice@patron.test", m.ReplyTo[0].Addr, patronEmail("1", "The red one.", "To: "+m.ReplyTo[0].Addr, "Subject: Re: "+m.Subject))
	if e := r.waitForEntries(ticket, 3); e.Text != "The red one." {
		t.Errorf("the answer is %+v", e)
	}

	// A token that a server refuses is renewed; nobody has to do anything.
	p.Revoke(false)
	r.restart()
	n := r.answer(ticket, "Yes.")
	r.waitForMail("alice", 2)
	r.waitForState(ticket, n, desk.OutSent)
	if p.Asked("refresh_token") == 0 {
		t.Error("the token was not renewed")
	}

	p.Revoke(true)
	r.restart()
	n = r.answer(ticket, "From tomorrow on.")
	testenv.Eventually(t, "the trouble is told", func() bool {
		v := r.accountStatus("help")
		return v.Permanent && strings.Contains(v.Problem, "invalid_grant")
	})
	if e := r.entry(ticket, n); e.Mail == desk.OutFailed || e.Mail == desk.OutSent {
		t.Errorf("the mail is %s", e.Mail)
	}
	r.signInByDevice(p)
	r.waitForMail("alice", 3)
	r.waitForState(ticket, n, desk.OutSent)
	if tries := r.desk.Mails(ticket)[2].Tries; tries != 0 {
		t.Errorf("%d tries of the mail; the account was at fault", tries)
	}
	testenv.Eventually(t, "all is well", func() bool { return r.accountStatus("help").Problem == "" })

	// What a test has found out is used: the provider keeps no copies, and mail for an address with
	// a plus is lost.
	r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{
		Account: "help",
		Sent:    true,
		Arrived: true,
		Copies:  desk.MailTestNo,
		Plus:    desk.MailTestNo,
	}})
	testenv.Eventually(t, "the findings are read, and the mailbox again", func() bool { return r.b.savesSent("help@desk.test") && isReading(r.b, "help") })
	r.answer(ticket, "Until nine.")
	if m := r.waitForMail("alice", 4); len(m.ReplyTo) != 0 {
		t.Errorf("answers go to %v, which is lost", m.ReplyTo)
	}
	testenv.Eventually(t, "a copy is kept", func() bool { return len(r.box.Mails("desk", "Sent")) == 1 })
}

// With NoAccounts, mail is captured and the stored accounts' providers are never contacted.
func TestNoAccountsDisablesStoredAccounts(t *testing.T) {
	p := mailtest.StartProvider(t)
	r := &serverRig{rig: newRig(t)}
	r.cfg.NoAccounts = true
	r.newBridge()

	if err := r.b.SetAccount(t.Context(), boss, desk.MailAccount{
		ID: "help", Address: "help@desk.test", Server: "127.0.0.1:9", IMAP: "127.0.0.1:9", SignIn: desk.MailApp, Client: "refdesk", TokenURL: p.URL("token"),
	}, desk.MailSecrets{Client: "client secret"}); err != nil {
		t.Fatal(err)
	}

	r.run()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.waitForState(ticket, 2, desk.OutSent)
	if id := r.desk.Mails(ticket)[0].QueueID; id != smtpclient.CaptureID || p.Asked("client_credentials") != 0 || r.accountStatus("help").Problem != "" {
		t.Errorf("the mail went as %s; %d tokens were asked for", id, p.Asked("client_credentials"))
	}
}

func TestClientSecretExpiry(t *testing.T) {
	now := time.Date(2026, 12, 19, 12, 0, 0, 0, time.UTC)
	for days, want := range map[int]uint64{31: 0, 30: 30, 8: 30, 7: 7, 2: 7, 1: 1, 0: 1, -3: 1} {
		if got := daysLeft(desk.TimeOf(now.AddDate(0, 0, days)), now); got != want {
			t.Errorf("%d days before the end: %d, want %d", days, got, want)
		}
	}

	if daysLeft(0, now) != 0 {
		t.Error("an end that nobody knows is told")
	}
}

// Only the user who started an OAuth sign-in can finish it, and only with the original state.
func TestAuthorizationCodeFlow(t *testing.T) {
	r := &serverRig{rig: newRig(t)}
	p := mailtest.StartProvider(t)
	a := desk.MailAccount{
		ID:       "help",
		Address:  "help@desk.test",
		Server:   "127.0.0.1:9",
		SignIn:   desk.MailOAuth,
		Client:   "refdesk",
		TokenURL: p.URL("token"),
		AuthURL:  p.URL("authorize"),
	}

	if err := r.b.SetAccount(t.Context(), boss, a, desk.MailSecrets{Client: "client secret"}); err != nil {
		t.Fatal(err)
	}

	const redirect = "https://staff.desk.test/mail-accounts/signed-in"
	page, err := r.b.SignInURL(t.Context(), boss, "help", redirect)
	if err != nil {
		t.Fatal(err)
	}

	back := p.SignIn(page, "desk@desk.test").Query()
	for name, tc := range map[string]struct {
		by    desk.Actor
		state string
	}{
		"another person": {desk.StaffActor("ana", "s"), back.Get("state")},
		"another state":  {boss, back.Get("state")[1:]},
		"no state":       {boss, ""},
	} {
		if _, err := r.b.FinishSignIn(t.Context(), tc.by, redirect, tc.state, back.Get("code")); !errors.Is(err, errSignInExpired) {
			t.Errorf("%s: got %v, want errSignInExpired", name, err)
		}
	}

	if _, err := r.b.FinishSignIn(t.Context(), boss, redirect, back.Get("state"), back.Get("code")); err != nil {
		t.Fatal(err)
	}

	_, x, edition, err := r.b.accounts.secret(t.Context(), "help")
	if err != nil || !p.Good(x.Tokens.Access) || x.Client != "client secret" || edition != 2 {
		t.Errorf("kept are %+v (%d), %v", x, edition, err)
	}

	a.TokenURL = "http://login.example/token"
	a.Version = 1
	if err := r.b.SetAccount(t.Context(), boss, a, desk.MailSecrets{}); err == nil {
		t.Error("secrets may go readable over the network")
	}
}

// Changing an account's server or token URL requires the secret again, so that stored credentials
// never reach a different host.
func TestChangedAddressAsksForTheSecret(t *testing.T) {
	r := &serverRig{rig: newRig(t)}
	set := func(a desk.MailAccount, typed desk.MailSecrets) error {
		return r.b.SetAccount(t.Context(), boss, a, typed)
	}
	has := func(id string) mailSecret {
		t.Helper()
		_, x, _, err := r.b.accounts.secret(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	asks := func(err error, field string) {
		t.Helper()
		if !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: field}) {
			t.Errorf("got %v, want a question for the %s", err, field)
		}
	}
	own := desk.MailAccount{
		ID:      "own",
		Address: "own@desk.test",
		Server:  "mail.desk.test:587",
		TLS:     maildial.StartTLS,
		SignIn:  desk.MailPassword,
	}
	if err := set(own, desk.MailSecrets{Password: "for the first"}); err != nil {
		t.Fatal(err)
	}
	own.Version = 1
	old := r.b.accounts.enabled()[0]
	own.Server = "mail.elsewhere.test:587"
	asks(set(own, desk.MailSecrets{}), "password")
	asks(set(own, desk.MailSecrets{Client: "something else"}), "password")
	if err := set(own, desk.MailSecrets{Password: "for the second"}); err != nil || has("own").Password != "for the second" {
		t.Errorf("%v; it has %+v", err, has("own"))
	}
	if x, _, err := old.secret(t.Context()); !errors.Is(err, errServersChanged) || x != (mailSecret{}) {
		t.Errorf("the first server gets %+v, %v", x, err)
	}

	// A sign-in at a provider holds for its addresses, also one that is under way.
	p := mailtest.StartProvider(t)
	help := desk.MailAccount{
		ID:       "help",
		Address:  "help@desk.test",
		Server:   "127.0.0.1:9",
		SignIn:   desk.MailOAuth,
		Client:   "refdesk",
		TokenURL: p.URL("token"),
		AuthURL:  p.URL("authorize"),
	}
	if err := set(help, desk.MailSecrets{Client: "client secret"}); err != nil {
		t.Fatal(err)
	}
	const redirect = "https://staff.desk.test/mail-accounts/signed-in"
	signIn := func(between func()) error {
		page, err := r.b.SignInURL(t.Context(), boss, "help", redirect)
		if err != nil {
			t.Fatal(err)
		}
		back := p.SignIn(page, "desk@desk.test").Query()
		between()
		_, err = r.b.FinishSignIn(t.Context(), boss, redirect, back.Get("state"), back.Get("code"))
		return err
	}
	if err := signIn(func() {}); err != nil || has("help").Tokens.Refresh == "" {
		t.Fatalf("%v; it has %+v", err, has("help"))
	}
	help.Version = 1
	help.TokenURL = "https://login.elsewhere.test/token"
	asks(set(help, desk.MailSecrets{}), "client_secret")
	err := signIn(func() {
		if err := set(help, desk.MailSecrets{Client: "another"}); err != nil {
			t.Fatal(err)
		}
	})
	if x := has("help"); !errors.Is(err, errSignInExpired) || x.Client != "another" || x.Tokens != (oauth.Tokens{}) {
		t.Errorf("%v; it has %+v", err, x)
	}
}

// A missing sign-in and an expiring client secret are both reported to the alert targets.
func TestAccountProblemRaisesAlert(t *testing.T) {
	told := make(chan string, 10)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		told <- string(body)
	}))
	defer hook.Close()

	r := &serverRig{rig: newRig(t)}
	r.cfg.Alerts = []target.Target{{Kind: target.Hook, URL: hook.URL}}
	r.cfg.Board = func() string { return "https://staff.desk.test/board" }
	r.newBridge()
	end := r.run()
	defer end()

	if err := r.b.SetAccount(t.Context(), boss, desk.MailAccount{
		ID: "help", Address: "help@desk.test", Server: "127.0.0.1:9", SignIn: desk.MailOAuth, Client: "refdesk", TokenURL: hook.URL, SecretEnds: desk.TimeOf(r.desk.Now().Add(3 * 24 * time.Hour)),
	}, desk.MailSecrets{}); err != nil {
		t.Fatal(err)
	}

	want := map[string]bool{"has stopped: nobody has signed in yet": true, "expires in 7 days": true}
	for len(want) > 0 {
		var text string
		select {
		case text = <-told:
		case <-time.After(testenv.Timeout):
			t.Fatalf("nobody is told %v", want)
		}

		for part := range want {
			if strings.Contains(text, part) && strings.Contains(text, "https://staff.desk.test/mail-accounts") {
				delete(want, part)
			}
		}
	}
}
