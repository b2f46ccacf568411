// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"crypto/tls"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2/imapclient"

	"refdesk/bridge/mail"
	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const deskAddress = "desk@desk.test"

// site is a real or fake mail server for round-trip tests. Faults that it cannot simulate are nil.
type site struct {
	account desk.MailAccount
	secrets desk.MailSecrets
	signIn  func(*siteRig) // somebody signs in for the account; nil = nobody has to
	trust   *tls.Config
	sent    string // its folder for sent mail
	copies  desk.MailTestOutcome
	inject  func(from, to, mail string)
	mails   func(address, folder string) []string

	hangUp       func() // ends all connections to the mailbox
	revoke       func() // ends all access tokens
	setPassword  func(string)
	throttle     func(time.Duration)
	renameFolder func(from, to string)
	renumber     func()
	occupy       func() (free func()) // all connections that the mailbox may have
	race         bool                 // the desk may be quicker than occupy
}

func sites() map[string]func(*testing.T) *site {
	return map[string]func(*testing.T) *site{
		"Dovecot":                    func(t *testing.T) *site { return newDovecotSite(t) },
		"Exchange":                   newExchangeSite,
		"Exchange, a shared mailbox": newSharedSite,
		"Gmail":                      newGmailSite,
		"Gmail, by password":         func(t *testing.T) *site { return passwordSite(mailtest.StartGmail(t), "[Gmail]/Sent Mail") },
	}
}

func newDovecotSite(t *testing.T, settings ...string) *site {
	t.Helper()
	mailtest.Need(t, "swaks")
	box := mailtest.StartDovecot(t, settings...)
	post := mailtest.StartPostfix(t, box, "")

	restart := func() {
		post.Settle()
		box.Stop()
		box.Start()
	}

	return &site{
		account: desk.MailAccount{
			Server:  mailtest.Loopback(post.Submission),
			IMAP:    mailtest.Loopback(box.IMAP),
			IMAPTLS: maildial.StartTLS,
			User:    "desk",
			SignIn:  desk.MailPassword,
		},
		secrets: desk.MailSecrets{Password: "deskpw"}, trust: box.Trust, sent: "Sent", copies: desk.MailTestNo, inject: post.Inject,
		mails: func(address, folder string) []string {
			name, _, _ := strings.Cut(address, "@")
			return box.Mails(name, folder)
		},
		race: true, hangUp: restart, setPassword: func(p string) { box.SetPassword("desk", p) },
		renameFolder: func(from, to string) { box.RenameFolder("desk", from, to) },
		renumber: func() {
			post.Settle()
			box.Stop()
			box.Forget("desk")
			box.Start()
		},
		occupy: func() func() {
			restart()
			var all []*imapclient.Client
			testenv.Eventually(t, "all connections are taken", func() bool {
				c, err := imapclient.DialStartTLS(mailtest.Loopback(box.IMAP), &imapclient.Options{TLSConfig: box.Trust})
				if err != nil {
					t.Fatal(err)
				}
				all = append(all, c)
				return c.Login("desk", "deskpw").Wait() != nil
			})

			return func() {
				for _, c := range all {
					_ = c.Close()
				}
			}
		},
	}
}

// passwordSite returns a site on a fake server, with password authentication.
func passwordSite(s *mailtest.FakeServer, sent string) *site {
	return &site{
		account: desk.MailAccount{
			Server:  mailtest.Loopback(s.SMTP),
			IMAP:    mailtest.Loopback(s.IMAP),
			IMAPTLS: maildial.TLS,
			SignIn:  desk.MailPassword,
		},
		secrets:      desk.MailSecrets{Password: "deskpw"},
		trust:        s.Trust,
		sent:         sent,
		copies:       desk.MailTestYes,
		inject:       s.Inject,
		mails:        s.Mails,
		hangUp:       func() { s.HangUp(deskAddress) },
		setPassword:  func(p string) { s.SetPassword(deskAddress, p) },
		throttle:     s.Throttle,
		renameFolder: func(from, to string) { s.RenameFolder(deskAddress, from, to) },
		renumber:     func() { s.Renumber(deskAddress, "") },
		occupy: func() func() {
			s.Connections(0)
			s.HangUp(deskAddress)
			return func() { s.Connections(20) }
		},
	}
}

// newExchangeSite is a mailbox at Microsoft 365 for which the desk signs in as an application.
func newExchangeSite(t *testing.T) *site {
	t.Helper()
	exchange := mailtest.StartExchange(t)
	identity := mailtest.StartMicrosoft(t)
	exchange.Authenticate(identity.Authenticate)
	s := passwordSite(exchange, "Sent Items")
	s.setPassword, s.revoke = nil, func() { identity.Revoke(false) }
	s.account.Provider, s.account.SignIn, s.account.Client, s.secrets = desk.ProviderMicrosoft, desk.MailApp, mailtest.ClientID, desk.MailSecrets{Client: mailtest.ClientSecret}
	s.account.Tenant = "library.example"
	s.account.TokenURL, s.account.AuthURL, s.account.DeviceURL = identity.URL("token"), identity.URL("authorize"), identity.URL("devicecode")
	return s
}

// newSharedSite returns a shared mailbox. Ana signs in for it, so Exchange saves Sent copies in her
// own mailbox.
func newSharedSite(t *testing.T) *site {
	t.Helper()
	exchange := mailtest.StartExchange(t)
	identity := mailtest.StartMicrosoft(t)
	exchange.Add("ana@desk.test", "")
	exchange.SendAs("ana@desk.test", deskAddress)
	exchange.Authenticate(identity.Authenticate)
	s := passwordSite(exchange, "Sent Items")
	s.setPassword, s.revoke, s.copies = nil, func() { identity.Revoke(false) }, desk.MailTestNo
	s.account.Provider, s.account.SignIn, s.account.Client, s.secrets = desk.ProviderMicrosoft, desk.MailOAuth, mailtest.ClientID, desk.MailSecrets{Client: mailtest.ClientSecret}
	s.account.Tenant = "library.example"
	s.account.TokenURL, s.account.AuthURL, s.account.DeviceURL = identity.URL("token"), identity.URL("authorize"), identity.URL("devicecode")
	s.account.User = "ana@desk.test"

	s.signIn = func(w *siteRig) {
		d, err := w.b.BeginDeviceFlow(t.Context(), boss, "help")
		if err != nil {
			t.Fatal(err)
		}

		identity.TypeCode("ana@desk.test")
		if _, err := w.b.PollDeviceFlow(t.Context(), boss, d.Handle); err != nil {
			t.Fatal(err)
		}

		v, err := w.b.ViewMailbox(t.Context(), boss, "help")
		if err != nil {
			t.Fatal(err)
		}
		w.desk.Admin(&desk.ConfirmMailbox{Account: "help", Version: v.Version})
	}

	return s
}

// newGmailSite is a mailbox of Google Workspace for which a service account signs in.
func newGmailSite(t *testing.T) *site {
	t.Helper()
	gmail := mailtest.StartGmail(t)
	google := mailtest.StartGoogle(t)
	google.Delegate("https://mail.google.com/")
	gmail.Authenticate(google.Authenticate)
	s := passwordSite(gmail, "[Gmail]/Sent Mail")
	s.setPassword, s.revoke = nil, func() { google.Revoke(false) }
	s.account.Provider, s.account.SignIn, s.account.Client, s.secrets = desk.ProviderGoogle, desk.MailApp, mailtest.ClientID, desk.MailSecrets{Client: google.ServiceAccountKey()}
	s.account.TokenURL, s.account.AuthURL = google.URL("token"), google.URL("authorize")
	return s
}

// siteRig is a desk whose mail account is at a site.
type siteRig struct {
	*rig
	*site
}

func newWay(t *testing.T, s *site) *siteRig {
	t.Helper()
	w := &siteRig{newRig(t), s}
	w.cfg.TLS = s.trust
	w.cfg.Poll = 2 * time.Second
	w.cfg.MaxPause = time.Second
	w.newBridge()
	w.account.ID = "help"
	w.account.Address = deskAddress
	w.account.TLS = maildial.StartTLS
	if err := w.b.SetAccount(t.Context(), boss, w.account, s.secrets); err != nil {
		t.Fatal(err)
	}

	if w.signIn != nil {
		w.signIn(w)
	}

	w.run()
	w.untilRead()
	return w
}

func (w *siteRig) untilRead() {
	w.t.Helper()
	testenv.Eventually(w.t, "the mailbox is read", func() bool { return isReading(w.b, "help") })
}

// waitForMail waits until a mailbox has the given number of messages, and returns the newest.
func (w *siteRig) waitForMail(address string, n int) *mail.Message {
	w.t.Helper()
	testenv.Eventually(w.t, fmt.Sprintf("%s has %d mails", address, n), func() bool { return len(w.mails(address, "")) == n })
	return mail.Parse(w.t.Context(), strings.NewReader(w.mails(address, "")[n-1]))
}

// waitForEntries waits until a ticket has the given number of entries, and returns the last.
func (w *siteRig) waitForEntries(ticket uint64, n int) *desk.TicketEntry {
	w.t.Helper()
	testenv.Eventually(w.t, fmt.Sprintf("ticket %d has %d entries", ticket, n), func() bool {
		return len(w.desk.Tickets()) >= int(ticket) && len(w.desk.Entries(ticket)) >= n
	})
	return w.desk.Entries(ticket)[n-1]
}

// waitForProblem waits until the account's status shows a problem.
func (w *siteRig) waitForProblem(says string) {
	w.t.Helper()
	testenv.Eventually(w.t, "the trouble is told: "+says, func() (stored bool) {
		w.desk.Read(func(r desk.Reader) error {
			v := r.MailAccountStatus("help")
			stored = strings.Contains(v.Problem, says)
			return nil
		})
		return stored
	})
}

// lockOut uses up the mailbox's connections and waits until the desk reports it. The returned
// function frees them. After a server restart, the desk may reconnect first.
func (w *siteRig) lockOut() (free func()) {
	w.t.Helper()
	for range 20 {
		free = w.occupy()
		refused := false
		testenv.Eventually(w.t, "the desk has tried to connect", func() bool {
			w.b.accounts.mu.Lock()
			h := w.b.accounts.mailboxes["help"].Health()
			w.b.accounts.mu.Unlock()
			refused = strings.Contains(h.Why, "many connections")
			return refused || (w.race && h.Reading)
		})

		if refused {
			return free
		}
		free()
	}

	w.t.Fatal("the desk is always quicker")
	return nil
}
