// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// ConfiguredMail is the ID of the mail account that comes from the nodes' configuration. It is the desk's own mail server rather than a single
// mailbox, so it may have no Address: each department then writes from its own.
const ConfiguredMail = "config"

// MailSignIn says how a mail account authenticates.
type MailSignIn string

// The ways to sign in.
const (
	MailPassword MailSignIn = "password"
	MailOAuth    MailSignIn = "oauth" // a person has signed in and allowed it
	MailApp      MailSignIn = "app"   // the organisation's administrators have allowed it: client credentials
)

// MailAccount is a mailbox through which the desk sends and receives e-mail.
type MailAccount struct {
	ID          string   // a word that never changes
	Address     string   // e-mails are sent from it; at Microsoft it also names the mailbox that is read
	Departments []string // whose e-mail it handles; none = that of all departments without an account of their own
	Provider    string   // ProviderMicrosoft or ProviderGoogle; "" = another server
	Server      string   // host:port that mail goes out by
	TLS         string   // "starttls", "tls" or "none"
	IMAP        string   // host:port of the mailbox; "" = nothing is read
	IMAPTLS     string
	Folder      string // "" = INBOX
	User        string // signs in; "" = Address. At Microsoft, this is the person who may use a shared mailbox
	IMAPUser    string `since:"4"` // signs in to the mailbox, if not User
	SignIn      MailSignIn
	Client      string // OAuth: the client ID that the provider gave the desk
	Tenant      string // Microsoft: the organisation's ID or domain
	AuthURL     string // OAuth, "" = the provider's
	TokenURL    string
	DeviceURL   string
	SecretEnds  Time   // when the client secret expires, 0 = not known
	Off         bool   // it neither sends nor reads
	Version     uint64 // rises with every change
	Confirmed   bool   `since:"4"` // somebody has recognised the mailbox as the library's, see Unconfirmed
	Source      string `since:"4"` // ConfiguredMail: a digest of the configuration that it was made from

	Typed []string `since:"5" json:",omitempty"` // those of its servers and URLs that only a page has named; see typedServers
}

// MailboxUser returns the name that the account signs in to its mailbox with. Microsoft opens the mailbox that is named there, whoever
// the access token belongs to, so a person's own name would open their private mailbox.
func (a *MailAccount) MailboxUser() string {
	if a.Provider == ProviderMicrosoft {
		return a.Address
	}
	return cmp.Or(a.IMAPUser, a.User, a.Address)
}

// Name returns what people call the account.
func (a *MailAccount) Name() string { return cmp.Or(a.Address, "the desk") }

func (a *MailAccount) record() *MailAccount { return a }

// MailSender returns the account by which an e-mail leaves: the one that is meant, or else the one for everybody, which is that of the
// configuration, the first one without departments, or the first. If all are off, e-mails wait for one of them. Nil means that none has a server.
func MailSender[A interface{ record() *MailAccount }](all []A, meant func(*MailAccount) bool) (sender A) {
	for _, off := range []bool{false, true} {
		for _, is := range []func(*MailAccount) bool{
			meant,
			func(a *MailAccount) bool { return a.ID == ConfiguredMail },
			func(a *MailAccount) bool { return len(a.Departments) == 0 },
			func(*MailAccount) bool { return true },
		} {
			if i := slices.IndexFunc(all, func(x A) bool { a := x.record(); return a.Server != "" && a.Off == off && is(a) }); i >= 0 {
				return all[i]
			}
		}
	}
	return sender
}

// Unconfirmed reports whether the mailbox mustn't be read yet: a person signs in for it, and the address may turn out to be another name of
// their private mailbox. Somebody who has seen its newest subjects confirms that it is the library's (ConfirmMailbox).
func (a *MailAccount) Unconfirmed() bool {
	return a.Provider == ProviderMicrosoft && a.IMAP != "" && a.User != "" && !strings.EqualFold(a.User, a.Address) && !a.Confirmed
}

// sameMailbox reports whether a changed account still opens the mailbox that it opened before.
func (a *MailAccount) sameMailbox(before *MailAccount) bool {
	return a.Provider == before.Provider && strings.EqualFold(a.Address, before.Address) && strings.EqualFold(a.IMAP, before.IMAP)
}

// SendsSecretElsewhere reports whether a changed account would send its password or tokens to a server that didn't get them before, or
// without TLS. It has to be typed anew then: whoever changes an address could read it there. A Microsoft tenant is no address of its own.
func (a *MailAccount) SendsSecretElsewhere(before *MailAccount) bool {
	known := before.secretGoesTo()
	return slices.ContainsFunc(a.secretGoesTo(), func(to secretPlace) bool {
		return !slices.Contains(known, to) && !slices.Contains(known, secretPlace{to.address, true})
	})
}

// secretPlace is a server to which an account sends its password or tokens.
type secretPlace struct {
	address  string
	readable bool // without TLS
}

func (a *MailAccount) secretGoesTo() []secretPlace {
	var out []secretPlace
	for _, to := range []secretPlace{{a.Server, a.TLS == "none"}, {a.IMAP, a.IMAPTLS == "none"}} {
		if to.address != "" {
			out = append(out, secretPlace{strings.ToLower(to.address), to.readable})
		}
	}
	if a.SignIn == MailPassword {
		return out
	}
	return append(out, secretPlace{"tokens " + cmp.Or(a.TokenURL, a.Provider), false}, secretPlace{"codes " + cmp.Or(a.DeviceURL, a.Provider), false})
}

func (a *MailAccount) table() Table { return "mailaccount" }
func (a *MailAccount) key() key     { return key(a.ID) }

// MailSecret is the password of a mail account, or its OAuth tokens.
type MailSecret struct {
	Account string
	Sealed  []byte // with a key made of the desk's; empty = it has to be typed, or somebody has to sign in
	At      Time
	Version uint64 // rises with every change
}

func (x *MailSecret) table() Table { return "mailsecret" }
func (x *MailSecret) key() key     { return key(x.Account) }

// Limits of mail accounts.
const (
	MaxMailAccounts = 100
	maxMailSecret   = 32 << 10 // access tokens have several kB
)

// check validates a mail account.
func (a *MailAccount) check(s *state) error {
	configured := a.ID == ConfiguredMail && s.meta.Level >= level4
	switch {
	case !name(a.ID) || a.ID == ConfiguredMail && !configured:
		return refuseField(Invalid, "id")
	case a.Address == "" && !configured, a.Address != "" && checkEmail(a.Address) != nil:
		return refuseField(Invalid, "address")
	case !plain(a.Server, maxAddress) && !(configured && a.Server == "" && a.IMAP != ""):
		return refuseField(Invalid, "server")
	case a.SignIn != MailPassword && a.SignIn != MailOAuth && a.SignIn != MailApp:
		return refuseField(Invalid, "sign_in")
	case a.SignIn != MailPassword && a.Client == "":
		return refuseField(Invalid, "client")
	}
	for _, f := range []struct{ field, value string }{
		{"provider", a.Provider},
		{"tls", a.TLS},
		{"imap", a.IMAP},
		{"imap_tls", a.IMAPTLS},
		{"folder", a.Folder},
		{"user", a.User},
		{"imap_user", a.IMAPUser},
		{"source", a.Source},
		{"client", a.Client},
		{"tenant", a.Tenant},
		{"auth_url", a.AuthURL},
		{"token_url", a.TokenURL},
		{"device_url", a.DeviceURL},
	} {
		if err := checkShort(f.value, f.field, 500); err != nil {
			return err
		}
	}
	for i, d := range a.Departments {
		if get[Department](s, departmentKey(d)) == nil || slices.Contains(a.Departments[:i], d) {
			return refuseField(Invalid, "departments")
		}
	}
	for _, other := range find[MailAccount](s, Range{}) {
		if other.ID == a.ID {
			continue
		}
		if strings.EqualFold(other.Address, a.Address) {
			return refuseField(Exists, "address")
		}
		if slices.ContainsFunc(a.Departments, func(d string) bool { return slices.Contains(other.Departments, d) }) {
			return refuseField(Exists, "departments")
		}
	}
	return nil
}

// SetMailAccount creates or changes a mail account. Its Version is that of the account as its writer saw it; 0 creates one.
type SetMailAccount struct {
	Account MailAccount
	Secret  []byte // sealed; empty = as it was, but for an account that sends it elsewhere: that one has none then
}

func (x *SetMailAccount) apply(s *state) (Reply, error) {
	a := x.Account
	if err := a.check(s); err != nil {
		return Reply{}, err
	}
	was := get[MailAccount](s, a.key())
	if was == nil && a.ID == ConfiguredMail && s.authorize(RunNode, Object{}) != nil {
		return Reply{}, refuseField(Invalid, "id")
	}
	switch {
	case len(x.Secret) > maxMailSecret:
		return Reply{}, refuseField(Invalid, "secret")
	case was == nil && a.Version != 0:
		return Reply{}, refuseField(NotFound, "account")
	case was != nil && a.Version == 0:
		return Reply{}, refuseField(Exists, "id")
	case was != nil && was.Version != a.Version:
		return Reply{}, refuseField(Conflict, "account")
	case was == nil && len(find[MailAccount](s, Range{})) >= MaxMailAccounts:
		return Reply{}, refuseField(Busy, "account")
	}
	a.Version++
	a.Typed = s.typedServers(&a)
	a.Confirmed = was != nil && was.Confirmed && a.sameMailbox(was)
	put(s, &a)
	s.auditNew("mail account " + a.ID)
	if len(x.Secret) > 0 || s.meta.Level >= level4 && was != nil && a.SendsSecretElsewhere(was) {
		s.putMailSecret(a.ID, x.Secret)
	}
	return s.mailAccountChanged(a.ID), nil
}

func (s *state) putMailSecret(account string, sealed []byte) {
	was := loadOr(s.tx, &MailSecret{Account: account})
	put(s, &MailSecret{Account: account, Sealed: sealed, At: s.now, Version: was.Version + 1})
}

func (s *state) mailAccountChanged(id string) Reply {
	return s.emit(Event{Kind: MailAccountChanged, Staff: s.staffActor(), Value: id})
}

// ConfirmMailbox confirms that an account's mailbox is the library's. From then on it is read. Version is that of the account whose
// mailbox somebody has looked into.
type ConfirmMailbox struct {
	Account string
	Version uint64
}

func (x *ConfirmMailbox) apply(s *state) (Reply, error) {
	a := get[MailAccount](s, key(x.Account))
	switch {
	case a == nil:
		return Reply{}, refuseField(NotFound, "account")
	case a.Version != x.Version:
		return Reply{}, refuseField(Conflict, "account")
	case !a.Unconfirmed():
		return Reply{}, nil
	}
	a.Confirmed = true
	a.Version++
	put(s, a)
	s.auditNew("mail account " + a.ID)
	return s.mailAccountChanged(a.ID), nil
}

// RemoveMailAccount removes a mail account and its secret. Its mails go by another account.
type RemoveMailAccount struct{ ID string }

func (x *RemoveMailAccount) apply(s *state) (Reply, error) {
	a := get[MailAccount](s, key(x.ID))
	if a == nil {
		return Reply{}, refuseField(NotFound, "account")
	}
	remove(s, a)
	s.auditNew("mail account " + a.ID)
	remove(s, &MailSecret{Account: x.ID})
	remove(s, &MailAccountStatus{Account: x.ID})
	remove(s, &MailFindings{Account: x.ID})
	remove(s, &MailObservations{Account: x.ID})
	return s.mailAccountChanged(x.ID), nil
}

// SetMailSecret replaces the password or the tokens of an account. Replaces is the Version of the secret that the new one was made from, so
// that refreshed tokens never overwrite a sign-in that came meanwhile; 0 replaces any.
type SetMailSecret struct {
	Account  string
	Replaces uint64
	Secret   []byte // sealed
}

func (x *SetMailSecret) apply(s *state) (Reply, error) {
	if get[MailAccount](s, key(x.Account)) == nil {
		return Reply{}, refuseField(NotFound, "account")
	}
	if len(x.Secret) == 0 || len(x.Secret) > maxMailSecret {
		return Reply{}, refuseField(Invalid, "secret")
	}
	if was := get[MailSecret](s, key(x.Account)); x.Replaces != 0 && (was == nil || was.Version != x.Replaces) {
		return Reply{}, refuseField(Conflict, "secret")
	}
	s.putMailSecret(x.Account, x.Secret)
	if s.env.Actor.Kind != NodeKind { // nodes renew tokens every hour
		s.auditNew("mail account " + x.Account)
	}
	return s.mailAccountChanged(x.Account), nil
}

// MailAccounts lists the mail accounts by id, without their secrets. Those who manage the desk only.
func (r Reader) MailAccounts() []*MailAccount {
	return scanFor[MailAccount](r, ManageDesk, Range{})
}

// MailAccount returns one mail account. Those who manage the desk only.
func (r Reader) MailAccount(id string) (*MailAccount, error) {
	return oneFor[MailAccount](r, ManageDesk, key(id), "account")
}

// MailSecret returns the password or the tokens of an account, sealed; NotFound if it has none yet. Nodes only.
func (r Reader) MailSecret(account string) (*MailSecret, error) {
	return oneFor[MailSecret](r, RunNode, key(account), "secret")
}

// MailProvider is an e-mail provider whose servers are known.
type MailProvider struct{ ID, Name, Server, IMAP string }

// The IDs of the providers.
const (
	ProviderMicrosoft = "microsoft"
	ProviderGoogle    = "google"
)

// MailProviders lists the e-mail providers whose servers are known.
func MailProviders() []MailProvider {
	return []MailProvider{
		{ProviderMicrosoft, "Microsoft 365", "smtp.office365.com:587", "outlook.office365.com:993"},
		{ProviderGoogle, "Google", "smtp.gmail.com:587", "imap.gmail.com:993"},
	}
}

// Complete fills in the servers of a known provider, and the usual kind of TLS for each server.
func (a *MailAccount) Complete() {
	for _, p := range MailProviders() {
		if p.ID == a.Provider {
			a.Server, a.IMAP = cmp.Or(a.Server, p.Server), cmp.Or(a.IMAP, p.IMAP)
		}
	}
	a.TLS, a.IMAPTLS = cmp.Or(a.TLS, usualTLS(a.Server)), cmp.Or(a.IMAPTLS, usualTLS(a.IMAP))
}

// usualTLS returns the usual kind of TLS for the port of a server: some ports are for TLS from the first byte.
func usualTLS(server string) string {
	if strings.HasSuffix(server, ":465") || strings.HasSuffix(server, ":993") {
		return "tls"
	}
	return "starttls"
}
