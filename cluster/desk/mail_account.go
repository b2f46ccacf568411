// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// ConfiguredMail is the ID of the mail account defined in the configuration file. It represents a
// mail server rather than one mailbox, so its Address may be empty; each department then sends from
// its own address.
const ConfiguredMail = "config"

// MailSignIn is the authentication method of a mail account.
type MailSignIn string

// The authentication methods.
const (
	MailPassword MailSignIn = "password"
	MailOAuth    MailSignIn = "oauth" // OAuth with a user's delegated consent
	MailApp      MailSignIn = "app"   // OAuth client credentials, with admin consent
)

// MailAccount is a mailbox through which the desk sends and receives email.
type MailAccount struct {
	ID          string   // immutable slug
	Address     string   // the From address; at Microsoft also the mailbox to read
	Departments []string `departure:"redirect"` // departments served; empty = all that have no account of their own
	Provider    string   // ProviderMicrosoft or ProviderGoogle; "" = another server
	Server      string   // SMTP host:port
	TLS         string   // "starttls", "tls" or "none"
	IMAP        string   // IMAP host:port; "" = send only
	IMAPTLS     string
	Folder      string // "" = INBOX
	User        string // login name; "" = Address. At Microsoft, a delegate of the shared mailbox
	IMAPUser    string `since:"4"` // IMAP login name, if different from User
	SignIn      MailSignIn
	Client      string // OAuth client ID
	Tenant      string // Microsoft: the organisation's ID or domain
	AuthURL     string // OAuth endpoint; "" = the provider's default
	TokenURL    string
	DeviceURL   string
	SecretEnds  Time   `rewind:"keep"` // when the client secret expires, 0 = not known
	Off         bool   // disabled: neither sends nor reads
	Version     uint64 // incremented on every change
	Confirmed   bool   `since:"4"` // an admin confirmed that the mailbox is the library's; see Unconfirmed
	Source      string `since:"4"` // for ConfiguredMail, a digest of its configuration

	// UntrustedServers lists the servers and URLs that were only entered on a web page; see typedServers.
	UntrustedServers []string `since:"5" json:"Typed,omitempty"`

	// Relay is an SMTP host:port that sends instead of Server. It never gets the mailbox's credentials.
	Relay     string `since:"8" json:",omitempty"`
	RelayTLS  string `since:"8" json:",omitempty"`
	RelayUser string `since:"8" json:",omitempty"` // "" = the relay needs no authentication
}

// MailboxUser returns the IMAP login name. For Microsoft this is always Address: it opens the named
// mailbox regardless of who owns the access token, so a delegate's name would open their private
// one.
func (a *MailAccount) MailboxUser() string {
	if a.Provider == ProviderMicrosoft {
		return a.Address
	}
	return cmp.Or(a.IMAPUser, a.User, a.Address)
}

// Name returns the account's display name.
func (a *MailAccount) Name() string { return cmp.Or(a.Address, "the desk") }

func (a *MailAccount) record() *MailAccount { return a }

// MailSender picks the account that sends an email: the first that matches preferred, or else the
// configured account, the first without departments, or the first of all. If all are disabled it
// picks among those, and the email waits. It returns the zero value if none has an SMTP server.
func MailSender[A interface{ record() *MailAccount }](all []A, preferred func(*MailAccount) bool) (sender A) {
	for _, off := range []bool{false, true} {
		for _, matches := range []func(*MailAccount) bool{
			preferred,
			func(a *MailAccount) bool { return a.ID == ConfiguredMail },
			func(a *MailAccount) bool { return len(a.Departments) == 0 },
			func(*MailAccount) bool { return true },
		} {
			i := slices.IndexFunc(all, func(x A) bool {
				a := x.record()
				return a.Server != "" && a.Off == off && matches(a)
			})
			if i >= 0 {
				return all[i]
			}
		}
	}
	return sender
}

// Unconfirmed reports whether the mailbox must not be read yet. With a Microsoft delegate's login,
// Address could be an alias of their private mailbox, so an admin must first check its latest
// subjects and send ConfirmMailbox.
func (a *MailAccount) Unconfirmed() bool {
	delegated := a.User != "" && !strings.EqualFold(a.User, a.Address)
	return a.Provider == ProviderMicrosoft && a.IMAP != "" && delegated && !a.Confirmed
}

// sameMailbox reports whether a changed account still opens the mailbox that it opened before.
func (a *MailAccount) sameMailbox(before *MailAccount) bool {
	return a.Provider == before.Provider &&
		strings.EqualFold(a.Address, before.Address) &&
		strings.EqualFold(a.IMAP, before.IMAP)
}

// SendsSecretElsewhere reports whether a changed account would send its password or tokens to a new
// server, or newly without TLS. The secret must then be re-entered, or editing the account would be
// a way to capture it. A different Microsoft tenant does not count as a new server.
func (a *MailAccount) SendsSecretElsewhere(before *MailAccount) bool {
	known := before.secretDestinations()
	return slices.ContainsFunc(a.secretDestinations(), func(to secretDestination) bool {
		return !slices.Contains(known, to) && !slices.Contains(known, secretDestination{to.address, true})
	})
}

// secretDestination is a server to which an account sends its password or tokens.
type secretDestination struct {
	address   string
	plaintext bool // without TLS
}

func (a *MailAccount) secretDestinations() []secretDestination {
	var out []secretDestination
	for _, to := range []secretDestination{{a.Server, a.TLS == "none"}, {a.IMAP, a.IMAPTLS == "none"}} {
		if to.address != "" {
			out = append(out, secretDestination{strings.ToLower(to.address), to.plaintext})
		}
	}

	if a.SignIn == MailPassword {
		return out
	}
	return append(out,
		secretDestination{"tokens " + cmp.Or(a.TokenURL, a.Provider), false},
		secretDestination{"codes " + cmp.Or(a.DeviceURL, a.Provider), false},
	)
}

func (a *MailAccount) table() Table { return "mailaccount" }
func (a *MailAccount) key() key     { return key(a.ID) }

// MailSecret is the password of a mail account, or its OAuth tokens.
type MailSecret struct {
	Account string
	Sealed  []byte // encrypted with a key derived from the desk key; empty = credentials needed
	At      Time
	Version uint64 // incremented on every change
}

func (x *MailSecret) table() Table { return "mailsecret" }
func (x *MailSecret) key() key     { return key(x.Account) }

// Limits of mail accounts.
const (
	maxMailAccounts = 100
	maxMailSecret   = 32 << 10 // access tokens have several kB
)

// check validates a mail account.
func (a *MailAccount) check(s *state) error {
	configured := a.ID == ConfiguredMail
	switch {
	case !validName(a.ID):
		return refuseField(Invalid, FieldID)
	case a.Address == "" && !configured, a.Address != "" && checkEmail(a.Address) != nil:
		return refuseField(Invalid, "address")
	case !isPlainText(a.Server, maxNodeAddressLen) && !(configured && a.Server == "" && a.IMAP != ""):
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
		{"relay", a.Relay},
		{"relay_tls", a.RelayTLS},
		{"relay_user", a.RelayUser},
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
			return refuseField(Invalid, FieldDepartments)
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
			return refuseField(Exists, FieldDepartments)
		}
	}

	return nil
}

// SetMailAccount creates or updates a mail account. Account.Version must match the stored version,
// or be 0 to create one.
type SetMailAccount struct {
	Account MailAccount
	Secret  []byte // sealed; empty keeps the secret, or clears it if SendsSecretElsewhere
}

func (x *SetMailAccount) apply(s *state) (Result, error) {
	a := x.Account
	if err := a.check(s); err != nil {
		return Result{}, err
	}

	was := get[MailAccount](s, a.key())
	if was == nil && a.ID == ConfiguredMail && s.authorize(NodeOperations, AccessObject{}) != nil {
		return Result{}, refuseField(Invalid, FieldID)
	}

	switch {
	case len(x.Secret) > maxMailSecret:
		return Result{}, refuseField(Invalid, "secret")
	case was == nil && a.Version != 0:
		return Result{}, refuseField(NotFound, FieldAccount)
	case was != nil && a.Version == 0:
		return Result{}, refuseField(Exists, FieldID)
	case was != nil && was.Version != a.Version:
		return Result{}, refuseField(Conflict, FieldAccount)
	case was == nil && len(find[MailAccount](s, Range{})) >= maxMailAccounts:
		return Result{}, refuseField(Busy, FieldAccount)
	}

	a.Version++
	a.UntrustedServers = s.typedServers(&a)
	a.Confirmed = was != nil && was.Confirmed && a.sameMailbox(was)
	put(s, &a)
	s.auditChange("mail account " + a.ID)
	if len(x.Secret) > 0 || (was != nil && a.SendsSecretElsewhere(was)) {
		s.putMailSecret(a.ID, x.Secret)
	}

	return s.mailAccountChanged(a.ID), nil
}

func (s *state) putMailSecret(account string, sealed []byte) {
	was := loadOr(s.tx, &MailSecret{Account: account})
	put(s, &MailSecret{Account: account, Sealed: sealed, At: s.now, Version: was.Version + 1})
}

func (s *state) mailAccountChanged(id string) Result {
	return s.emit(Event{Kind: MailAccountChanged, Staff: s.staffActor(), Value: id})
}

// ConfirmMailbox confirms that an account's mailbox is the library's, which enables reading it.
// Version is the version of the account that the admin previewed.
type ConfirmMailbox struct {
	Account string
	Version uint64
}

func (x *ConfirmMailbox) apply(s *state) (Result, error) {
	a := get[MailAccount](s, key(x.Account))
	switch {
	case a == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case a.Version != x.Version:
		return Result{}, refuseField(Conflict, FieldAccount)
	case !a.Unconfirmed():
		return Result{}, nil
	}

	a.Confirmed = true
	a.Version++
	put(s, a)
	s.auditChange("mail account " + a.ID)
	return s.mailAccountChanged(a.ID), nil
}

// RemoveMailAccount removes a mail account and its secret. Its queued emails use another account.
type RemoveMailAccount struct{ ID string }

func (x *RemoveMailAccount) apply(s *state) (Result, error) {
	a := get[MailAccount](s, key(x.ID))
	if a == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	remove(s, a)
	s.auditChange("mail account " + a.ID)
	remove(s, &MailSecret{Account: x.ID})
	remove(s, &MailAccountStatus{Account: x.ID})
	remove(s, &MailTestResult{Account: x.ID})
	remove(s, &MailObservations{Account: x.ID})
	return s.mailAccountChanged(x.ID), nil
}

// SetMailSecret replaces an account's password or tokens. Unless Replaces is 0, it must match the
// current secret's Version, so that a token refresh never overwrites a newer sign-in.
type SetMailSecret struct {
	Account  string
	Replaces uint64
	Secret   []byte // sealed
}

func (x *SetMailSecret) apply(s *state) (Result, error) {
	if get[MailAccount](s, key(x.Account)) == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}
	if len(x.Secret) == 0 || len(x.Secret) > maxMailSecret {
		return Result{}, refuseField(Invalid, "secret")
	}
	if was := get[MailSecret](s, key(x.Account)); x.Replaces != 0 && (was == nil || was.Version != x.Replaces) {
		return Result{}, refuseField(Conflict, "secret")
	}

	s.putMailSecret(x.Account, x.Secret)
	if s.env.Actor.Kind != NodeKind { // nodes renew tokens every hour
		s.auditChange("mail account " + x.Account)
	}
	return s.mailAccountChanged(x.Account), nil
}

// MailAccounts lists the mail accounts by ID, without their secrets. It requires ManageDesk.
func (r Reader) MailAccounts() []*MailAccount {
	return scanAuthorized[MailAccount](r, ManageDesk, Range{})
}

// MailAccount returns one mail account. It requires ManageDesk.
func (r Reader) MailAccount(id string) (*MailAccount, error) {
	return readOneAuthorized[MailAccount](r, ManageDesk, key(id), FieldAccount)
}

// MailSecret returns the password or the tokens of an account, sealed; NotFound if it has none yet.
// Nodes only.
func (r Reader) MailSecret(account string) (*MailSecret, error) {
	return readOneAuthorized[MailSecret](r, NodeOperations, key(account), "secret")
}

// MailProvider is an email provider whose servers are known.
type MailProvider struct{ ID, Name, Server, IMAP string }

// The IDs of the providers.
const (
	ProviderMicrosoft = "microsoft"
	ProviderGoogle    = "google"
)

// MailProviders lists the email providers whose servers are known.
func MailProviders() []MailProvider {
	return []MailProvider{
		{ProviderMicrosoft, "Microsoft 365", "smtp.office365.com:587", "outlook.office365.com:993"},
		{ProviderGoogle, "Google", "smtp.gmail.com:587", "imap.gmail.com:993"},
	}
}

// Complete fills in a known provider's servers and the default TLS mode of each server.
func (a *MailAccount) Complete() {
	for _, p := range MailProviders() {
		if p.ID == a.Provider {
			a.Server = cmp.Or(a.Server, p.Server)
			a.IMAP = cmp.Or(a.IMAP, p.IMAP)
		}
	}
	a.TLS = cmp.Or(a.TLS, defaultTLSMode(a.Server))
	a.IMAPTLS = cmp.Or(a.IMAPTLS, defaultTLSMode(a.IMAP))
	if a.Relay != "" {
		a.RelayTLS = cmp.Or(a.RelayTLS, defaultTLSMode(a.Relay))
	}
}

// defaultTLSMode returns the default TLS mode for a server: implicit TLS on ports 465 and 993, otherwise
// STARTTLS.
func defaultTLSMode(server string) string {
	if strings.HasSuffix(server, ":465") || strings.HasSuffix(server, ":993") {
		return "tls"
	}
	return "starttls"
}

// MailScope lists the departments whose mail accounts may write to one library's patrons. A nil scope
// allows every account.
type MailScope []string

// mailScope returns the scope of a department's email to patrons. The departments outside all libraries
// count as one library.
func mailScope(src ReadTx, department string) MailScope {
	libraries := librariesWithDepartments(src)
	if len(libraries) < 2 {
		return nil
	}

	if l := libraryOf(src, department); l != nil {
		return l.Departments
	}
	return departmentsOutside(src, libraries)
}

// MailScope returns the scope of a department's email to patrons.
func (r Reader) MailScope(department string) MailScope { return mailScope(r.src, department) }

// MailAccountsIn returns the accounts that may send within a scope: its own, and those without
// departments. A scope that has no account of its own, not even a disabled one, may use all.
func MailAccountsIn[A interface{ record() *MailAccount }](all []A, scope MailScope) []A {
	isOwn := func(a A) bool { return a.record().Server != "" && overlap(a.record().Departments, scope) }
	if !slices.ContainsFunc(all, isOwn) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(a A) bool { return len(a.record().Departments) > 0 && !isOwn(a) })
}

// departmentSender returns the account that sends a department's email within a scope, or nil.
func departmentSender(all []*MailAccount, scope MailScope, department string) *MailAccount {
	return MailSender(MailAccountsIn(all, scope), func(a *MailAccount) bool { return slices.Contains(a.Departments, department) })
}

// LibraryMailDisabled reports whether a department's email to patrons stays queued, because it belongs
// to a consortium and every account that its library may use is disabled.
func (r Reader) LibraryMailDisabled(department string) bool {
	scope := r.MailScope(department)
	if scope == nil {
		return false
	}

	a := departmentSender(scan[MailAccount](r.src, Range{}), scope, department)
	return a != nil && a.Off
}

// SharedMailboxes returns the groups of enabled accounts that read one IMAP folder for different
// departments. Each email there goes to the department of the account that fetches it first.
func SharedMailboxes(all []*MailAccount) (groups [][]*MailAccount) {
	for _, a := range all {
		if a.Off || a.IMAP == "" {
			continue
		}

		i := slices.IndexFunc(groups, func(g []*MailAccount) bool { return g[0].source() == a.source() })
		if i < 0 {
			groups = append(groups, []*MailAccount{a})
		} else {
			groups[i] = append(groups[i], a)
		}
	}

	// No department has two accounts, so accounts serve the same ones only if they list none.
	return slices.DeleteFunc(groups, func(g []*MailAccount) bool {
		return len(g) == 1 || !slices.ContainsFunc(g, func(a *MailAccount) bool { return len(a.Departments) > 0 })
	})
}

// mailSource identifies the IMAP folder that an account reads.
type mailSource struct{ server, user, folder string }

func (a *MailAccount) source() mailSource {
	// The two standard ports lead to one server. Others may be tunnels to different ones.
	server := strings.TrimSuffix(strings.TrimSuffix(a.IMAP, ":143"), ":993")

	folder := cmp.Or(a.Folder, "INBOX")
	if strings.EqualFold(folder, "INBOX") { // only this name is case-insensitive (RFC 9051 §5.1)
		folder = "INBOX"
	}
	return mailSource{strings.ToLower(server), strings.ToLower(a.MailboxUser()), folder}
}
