// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/emersion/go-sasl"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/maildial"
	"refdesk/bridge/oauth"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// mailAccounts caches the mail accounts on this node. Every node loads them in order to send
// system emails. Only the leader reads their mailboxes and refreshes their tokens.
type mailAccounts struct {
	b *Bridge

	reloadMu sync.Mutex // serialises reloads, so that a stale one cannot overwrite a newer one

	// none is the placeholder for a desk that has no account with a server.
	none *mailAccount

	refusals refusalTracker // filled by the leader's sender

	mu  sync.Mutex
	all []*mailAccount // by ID
	// mailboxes holds the open mailboxes by account ID. The sender searches them for sent messages.
	mailboxes map[string]*inbox.Mailbox
	tests     chan string // IDs of accounts queued for a self-test
	testing   map[string]bool
}

// mailAccount is an account's settings and runtime state. Changing the settings creates a new
// value.
type mailAccount struct {
	desk.MailAccount
	local      *LocalConfig // set if the account comes from the configuration file
	testResult desk.MailTestResult
	owner      *mailAccounts
	route      smtpclient.Route
	authState

	changed     atomic.Int64 // when its secret last changed: a desk.Time
	plainSender atomic.Bool  // the server is known to reject VERP envelope senders
}

// reloadInterval is how often the accounts are reloaded from the store.
const reloadInterval = time.Second

// reloadLoop keeps the cache up to date until ctx is cancelled.
func (s *mailAccounts) reloadLoop(ctx context.Context) error {
	for ctx.Err() == nil {
		if err := s.reload(ctx); err != nil {
			s.b.cfg.Log.DebugContext(ctx, "failed to read mail accounts", "err", err)
		}
		lifetime.Every(ctx, reloadInterval)
	}
	return nil
}

// accountRecords combines an account with the other records stored for it.
type accountRecords struct {
	*desk.MailAccount
	testResult  desk.MailTestResult
	plainSender bool
	changed     desk.Time // when the secret last changed
}

// reload loads the accounts from the store. It must not hold mu during the read transaction,
// because other transactions look up accounts.
func (s *mailAccounts) reload(ctx context.Context) error {
	s.reloadMu.Lock()
	defer s.reloadMu.Unlock()

	var all []accountRecords
	err := s.b.view(ctx, func(r desk.Reader) error {
		// Self-test results for the stored account do not apply to the configured one.
		if s.b.cfg.NoAccounts {
			for _, a := range s.b.withLocal(nil) {
				all = append(all, accountRecords{MailAccount: a})
			}
			return nil
		}

		for _, a := range s.b.Accounts(r) {
			x, err := readRecords(r, a)
			if err != nil {
				return err
			}
			all = append(all, x)
		}
		return nil
	})
	if err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	loaded := make([]*mailAccount, len(all))
	for i, x := range all {
		loaded[i] = s.account(x)
	}

	s.all = loaded
	return nil
}

// readRecords loads an account's results, observations and secret timestamp.
func readRecords(r desk.Reader, a *desk.MailAccount) (accountRecords, error) {
	x := accountRecords{MailAccount: a, testResult: r.MailTestResult(a.ID), plainSender: r.MailObservations(a.ID).PlainSender}
	v, err := r.MailSecret(a.ID)
	if err == nil {
		x.changed = v.At
	}
	return x, desk.IgnoreNotFound(err)
}

// account returns the cached account for x, or a new one if it changed. The caller must hold mu.
func (s *mailAccounts) account(x accountRecords) *mailAccount {
	var local *LocalConfig
	if current := s.b.local.Load(); x.MailAccount == &current.Account.MailAccount {
		local = current
	}

	i := slices.IndexFunc(s.all, func(a *mailAccount) bool {
		// Version alone is not enough: it starts again when an account is removed and added.
		return reflect.DeepEqual(&a.MailAccount, x.MailAccount) && a.testResult.At == x.testResult.At && a.local == local
	})

	var a *mailAccount
	if i >= 0 {
		a = s.all[i]
	} else {
		a = &mailAccount{MailAccount: *x.MailAccount, local: local, testResult: x.testResult, owner: s}
		a.route.Config = a.smtp()
	}

	a.changed.Store(int64(x.changed))
	if a.plainSender.Swap(x.plainSender) != x.plainSender {
		a.route.Plain.Store(x.plainSender)
	}
	return a
}

// enabled returns the accounts that are not disabled.
func (s *mailAccounts) enabled() []*mailAccount {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.all), func(a *mailAccount) bool { return a.Off })
}

// user returns the account's login name.
func (a *mailAccount) user() string { return cmp.Or(a.User, a.Address) }

func (a *mailAccount) changedAt() time.Time { return desk.Time(a.changed.Load()).Std() }

// server returns the connection settings for one of the account's servers.
func (a *mailAccount) server(address, mode string) maildial.Server {
	b := a.owner.b
	return maildial.Server{
		Address: address,
		TLS:     maildial.TLSMode(mode, address),
		Trust:   b.cfg.TLS,
		Dial:    b.guardedDialer(&a.MailAccount, address),
	}
}

// smtp returns the account's SMTP configuration. An account without an address sends from the
// desk's own domain, and may need DKIM signing.
func (a *mailAccount) smtp() smtpclient.Config {
	b := a.owner.b
	c := smtpclient.Config{
		Server: a.server(a.Server, a.TLS), Hello: b.cfg.Domain,
		EnvelopeFrom: cmp.Or(a.testResult.Envelope, a.Address), From: cmp.Or(a.Address, a.testResult.From),
	}

	if a.Address == "" {
		c.DKIM = b.local.Load().DKIM
		c.Domain = b.cfg.Domain
	}

	c.User = a.user()
	auth := a.credentials(protoSMTP, c.User)
	if a.Relay != "" {
		c.Server = a.server(a.Relay, a.RelayTLS)
		c.User = a.RelayUser
		auth = a.relayCredentials
	}

	if c.User != "" { // some relays need no authentication
		c.Auth = auth
	}
	return c
}

// hasMailbox reports whether the account has an IMAP mailbox that needs no further confirmation.
func (a *mailAccount) hasMailbox() bool { return a.IMAP != "" && !a.Unconfirmed() }

// imap returns the IMAP configuration, or the zero value if hasMailbox is false.
func (a *mailAccount) imap() inbox.IMAPConfig {
	if !a.hasMailbox() {
		return inbox.IMAPConfig{}
	}
	return a.mailbox()
}

// mailbox returns the IMAP configuration, even if the mailbox is unconfirmed.
func (a *mailAccount) mailbox() inbox.IMAPConfig {
	b := a.owner.b
	c := inbox.IMAPConfig{
		Server:   a.server(a.IMAP, a.IMAPTLS),
		User:     a.MailboxUser(),
		Folder:   a.Folder,
		Poll:     b.cfg.Poll,
		MaxPause: b.cfg.MaxPause,
		Changed:  a.changedAt,
	}

	c.Auth = a.credentials(protoIMAP, c.User)
	return c
}

// inbox returns an Inbox that ingests the account's email.
func (a *mailAccount) inbox() *inbox.Inbox {
	c := a.owner.b.inboxConfig
	c.Learnt = func() mimeparse.AuthTrust { return authTrust(a.testResult, a.Provider) }
	c.Address = cmp.Or(a.Address, a.testResult.From)
	c.Departments = a.Departments
	if len(a.Departments) > 0 {
		c.Department = a.Departments[0]
	}
	return inbox.New(c, a.owner.b.store, a.owner.b.blobs)
}

// listenerTrust returns which Authentication-Results to trust in email received over SMTP or LMTP:
// those of the mail server in the configuration file.
func (s *mailAccounts) listenerTrust() mimeparse.AuthTrust {
	if a := s.byID(desk.ConfiguredMail); a != nil {
		return authTrust(a.testResult, a.Provider)
	}
	return mimeparse.AuthTrust{}
}

// authTrust returns which Authentication-Results to trust, based on the self-test results or else
// on the provider's defaults.
func authTrust(f desk.MailTestResult, provider string) mimeparse.AuthTrust {
	switch {
	case !f.ChecksSenders(provider):
	case f.AuthServID == desk.NoAuthServID, f.AuthServID == mimeparse.MicrosoftServID:
		return mimeparse.AuthTrust{Microsoft: true, Hosts: f.Hosts}
	case f.AuthServID != "":
		return mimeparse.AuthTrust{
			ServIDs:   []string{f.AuthServID},
			Hosts:     f.Hosts,
			Microsoft: provider == desk.ProviderMicrosoft,
		}
	case provider == desk.ProviderMicrosoft:
		return mimeparse.AuthTrust{Microsoft: true}
	case provider == desk.ProviderGoogle: // Gmail names the delivering host by its IPv6 address
		return mimeparse.AuthTrust{ServIDs: []string{"mx.google.com"}, Hosts: []string{"google.com", "2002"}}
	}
	return mimeparse.AuthTrust{}
}

// protocol distinguishes an account's SMTP server from its IMAP server.
type protocol int

const (
	protoSMTP protocol = iota
	protoIMAP
)

// credentials returns a SASL client factory for one of the account's servers. It works on any node.
func (a *mailAccount) credentials(server protocol, user string) maildial.Auth {
	return func(ctx context.Context, offers func(string) bool) (sasl.Client, error) {
		x, _, err := a.secret(ctx)
		switch {
		case err != nil:
			return nil, err
		case a.SignIn == desk.MailPassword && server == protoIMAP:
			return oauth.NewPasswordClient(user, cmp.Or(x.IMAPPassword, x.Password), offers)
		case a.SignIn == desk.MailPassword:
			return oauth.NewPasswordClient(user, x.Password, offers)
		}

		token := x.Tokens.Access
		why := a.tokenProblem()
		expired := token == "" || !time.Now().Before(x.Tokens.Expires)
		if expired || a.needsEarlyRefresh(token) {
			if why == nil {
				why = &oauth.Error{Why: "its access token is being refreshed"}
			}
			return nil, why
		}

		return oauth.Bearer{
			User:   user,
			Token:  token,
			Judged: func(accepted bool) { a.recordAuth(server, token, accepted) },
		}.Choose(offers)
	}
}

// oauthClient returns the OAuth client for an account.
func (b *Bridge) oauthClient(a desk.MailAccount, x mailSecret) oauth.Client {
	return oauth.Client{
		Provider:  a.Provider,
		Tenant:    a.Tenant,
		ID:        a.Client,
		Secret:    x.Client,
		App:       a.SignIn == desk.MailApp,
		Mailbox:   cmp.Or(a.User, a.Address),
		AuthURL:   a.AuthURL,
		TokenURL:  a.TokenURL,
		DeviceURL: a.DeviceURL,
		Dial:      b.guardedDialer(&a, a.TokenURL, a.DeviceURL),
	}
}
