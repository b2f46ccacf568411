// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/emersion/go-sasl"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail"
	"refdesk/bridge/mailserver"
	"refdesk/bridge/oauth"
	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// mailAccounts are the mail accounts as this node uses them. Every node reads their records, to send letters; the leader alone reads their
// mailboxes and renews their tokens.
type mailAccounts struct {
	b *Bridge

	reading sync.Mutex // one at a time, so that what was read first never takes the place of what was read later

	// none is the placeholder for a desk that has no account with a server.
	none *mailAccount

	mu  sync.Mutex
	all []*mailAccount // by ID
	// mailboxes are those that this node reads, by the account's ID; the sender looks there for what it sent.
	mailboxes map[string]*inbox.Mailbox
	tests     chan string // accounts to be tested
	testing   map[string]bool
}

// mailAccount is one of them. A changed account is another mailAccount.
type mailAccount struct {
	desk.MailAccount
	local *Local // of the configuration, nil = the account is in the records
	found desk.MailFindings
	of    *mailAccounts
	way   outbox.Way
	keeper

	changed atomic.Int64 // when its secret last changed: a desk.Time
	plain   atomic.Bool  // it is known that the server accepts no sender but an e-mail's own From
}

// readEvery is how often the accounts are looked at.
const readEvery = time.Second

// follow keeps the list up to date until ctx ends.
func (s *mailAccounts) follow(ctx context.Context) error {
	for ctx.Err() == nil {
		if err := s.read(ctx); err != nil {
			s.b.cfg.Log.DebugContext(ctx, "mail accounts not read", "err", err)
		}
		lifetime.Every(ctx, readEvery)
	}
	return nil
}

// accountRecords are an account's records.
type accountRecords struct {
	*desk.MailAccount
	found   desk.MailFindings
	plain   bool
	changed desk.Time // its secret
}

// read reads the accounts. It doesn't hold mu meanwhile: whoever reads the desk may ask for an account.
func (s *mailAccounts) read(ctx context.Context) error {
	s.reading.Lock()
	defer s.reading.Unlock()
	var all []accountRecords
	err := s.b.view(ctx, func(r desk.Reader) error {
		if s.b.cfg.NoAccounts { // what was found out about the real desk's account doesn't hold for that of the configuration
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
	now := make([]*mailAccount, len(all))
	for i, x := range all {
		now[i] = s.account(x)
	}
	s.all = now
	return nil
}

// readRecords reads what else the desk has of an account.
func readRecords(r desk.Reader, a *desk.MailAccount) (accountRecords, error) {
	x := accountRecords{MailAccount: a, found: r.MailFindings(a.ID), plain: r.MailObservations(a.ID).PlainSender}
	v, err := r.MailSecret(a.ID)
	if err == nil {
		x.changed = v.At
	}
	return x, desk.IgnoreNotFound(err)
}

// account returns the account that is known if nothing of it has changed. The caller must hold mu.
func (s *mailAccounts) account(x accountRecords) *mailAccount {
	var local *Local
	if now := s.b.local.Load(); x.MailAccount == &now.Account.MailAccount {
		local = now
	}
	i := slices.IndexFunc(s.all, func(a *mailAccount) bool {
		// Version alone is not enough: it starts again when an account is removed and added.
		return reflect.DeepEqual(&a.MailAccount, x.MailAccount) && a.found.At == x.found.At && a.local == local
	})
	var a *mailAccount
	if i >= 0 {
		a = s.all[i]
	} else {
		a = &mailAccount{MailAccount: *x.MailAccount, local: local, found: x.found, of: s}
		a.way.Config = a.smtp()
	}
	a.changed.Store(int64(x.changed))
	if a.plain.Swap(x.plain) != x.plain {
		a.way.Plain.Store(x.plain)
	}
	return a
}

// list returns the accounts that are on.
func (s *mailAccounts) list() []*mailAccount {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.all), func(a *mailAccount) bool { return a.Off })
}

// ofDepartment returns the account that handles a department's e-mail.
func (s *mailAccounts) ofDepartment(id string) *mailAccount {
	return s.sender(func(a *desk.MailAccount) bool { return slices.Contains(a.Departments, id) })
}

// from returns the account that e-mails from an address leave by.
func (s *mailAccounts) from(address string) *mailAccount {
	return s.sender(func(a *desk.MailAccount) bool { return strings.EqualFold(a.Address, address) })
}

// sender returns the account that sends, as desk.MailSender chooses it.
func (s *mailAccounts) sender(meant func(*desk.MailAccount) bool) *mailAccount {
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(desk.MailSender(s.all, meant), s.none)
}

// plus reports whether e-mail for an address of the desk's arrives if its name is followed by a plus and more. It is read from the records, as
// an e-mail's other parts are: what this node has kept of them may be a moment older.
func (b *Bridge) plus(r desk.Reader, address string) desk.MailFact {
	if b.cfg.NoAccounts {
		return desk.MailFactUnknown
	}
	return r.MailFindings(b.accounts.from(address).ID).Plus
}

// user returns the name of whoever signs in for the account.
func (a *mailAccount) user() string { return cmp.Or(a.User, a.Address) }

func (a *mailAccount) changedAt() time.Time { return desk.Time(a.changed.Load()).Std() }

// server returns how one of the account's servers is reached.
func (a *mailAccount) server(address, mode string) mailserver.Server {
	b := a.of.b
	return mailserver.Server{Address: address, TLS: mailserver.Mode(mode, address), Trust: b.cfg.TLS, Dial: b.guard(&a.MailAccount, address)}
}

// smtp returns how e-mail leaves. An account without an address sends from those of the desk's own domain, which the desk may have to sign.
func (a *mailAccount) smtp() outbox.Config {
	b := a.of.b
	c := outbox.Config{
		Server: a.server(a.Server, a.TLS), Hello: b.cfg.Domain,
		EnvelopeFrom: cmp.Or(a.found.Envelope, a.Address), From: cmp.Or(a.Address, a.found.From),
	}
	if a.Address == "" {
		c.DKIM, c.Domain = b.local.Load().DKIM, b.cfg.Domain
	}
	if c.User = a.user(); c.User != "" { // some servers take e-mail from this machine without a sign-in
		c.Auth = a.credentials(toSend, c.User)
	}
	return c
}

// hasMailbox reports whether the desk reads a mailbox for the account: there is one, and somebody has recognised it as the library's.
func (a *mailAccount) hasMailbox() bool { return a.IMAP != "" && !a.Unconfirmed() }

// imap returns the mailbox that the desk reads. It has no address if there is none.
func (a *mailAccount) imap() inbox.IMAPConfig {
	if !a.hasMailbox() {
		return inbox.IMAPConfig{}
	}
	return a.mailbox()
}

// mailbox returns the mailbox, whether or not the desk may read it.
func (a *mailAccount) mailbox() inbox.IMAPConfig {
	b := a.of.b
	c := inbox.IMAPConfig{
		Server: a.server(a.IMAP, a.IMAPTLS), User: a.MailboxUser(), Folder: a.Folder, Poll: b.cfg.Poll, MostPause: b.cfg.MostPause, Changed: a.changedAt,
	}
	c.Auth = a.credentials(toRead, c.User)
	return c
}

// inbox takes the account's e-mails in.
func (a *mailAccount) inbox() *inbox.Inbox {
	c := a.of.b.inboxConfig
	c.Learnt = func() mail.AuthTrust { return trustIn(a.found, a.Provider) }
	if len(a.Departments) > 0 {
		c.Department = a.Departments[0]
	}
	return inbox.New(c, a.of.b.store, a.of.b.blobs)
}

// listenerTrust returns whose word about a sender counts in e-mail that comes over SMTP or LMTP: the mail server's that the configuration names.
func (s *mailAccounts) listenerTrust() mail.AuthTrust {
	if a := s.named(desk.ConfiguredMail); a != nil {
		return trustIn(a.found, a.Provider)
	}
	return mail.AuthTrust{}
}

// trustIn says whose word about a sender counts: what the test found out, else what is known of the provider.
func trustIn(f desk.MailFindings, provider string) mail.AuthTrust {
	switch {
	case f.AuthServID == desk.NoAuthServID, f.AuthServID == mail.MicrosoftServID:
		return mail.AuthTrust{Microsoft: true, Hosts: f.Hosts}
	case f.AuthServID != "":
		return mail.AuthTrust{ServIDs: []string{f.AuthServID}, Hosts: f.Hosts, Microsoft: provider == desk.ProviderMicrosoft}
	case provider == desk.ProviderMicrosoft:
		return mail.AuthTrust{Microsoft: true}
	case provider == desk.ProviderGoogle: // Gmail names the host that put the mail into the mailbox by its IPv6 address
		return mail.AuthTrust{ServIDs: []string{"mx.google.com"}, Hosts: []string{"google.com", "2002"}}
	}
	return mail.AuthTrust{}
}

// serverUse is what an account signs in for.
type serverUse int

const (
	toSend serverUse = iota
	toRead
)

// credentials returns the function that makes what signs in to one of the account's servers, on any node.
func (a *mailAccount) credentials(server serverUse, user string) mailserver.Auth {
	return func(ctx context.Context, offers func(string) bool) (sasl.Client, error) {
		x, _, err := a.secret(ctx)
		switch {
		case err != nil:
			return nil, err
		case a.SignIn == desk.MailPassword && server == toRead:
			return oauth.Password(user, cmp.Or(x.IMAPPassword, x.Password), offers)
		case a.SignIn == desk.MailPassword:
			return oauth.Password(user, x.Password, offers)
		}
		token := x.Tokens.Access
		if why := a.tokenProblem(); token == "" || !time.Now().Before(x.Tokens.Expires) || a.wantsEarly(token) {
			if why == nil {
				why = &oauth.Error{Why: "its sign-in is being renewed"}
			}
			return nil, why
		}
		return oauth.Bearer{User: user, Token: token, Judged: func(accepted bool) { a.judged(server, token, accepted) }}.Choose(offers)
	}
}

// clientOf returns the desk as an account's provider knows it.
func (b *Bridge) clientOf(a desk.MailAccount, x mailSecret) oauth.Client {
	return oauth.Client{
		Provider: a.Provider, Tenant: a.Tenant, ID: a.Client, Secret: x.Client, App: a.SignIn == desk.MailApp, Mailbox: cmp.Or(a.User, a.Address),
		AuthURL: a.AuthURL, TokenURL: a.TokenURL, DeviceURL: a.DeviceURL, Dial: b.guard(&a, a.TokenURL, a.DeviceURL),
	}
}
