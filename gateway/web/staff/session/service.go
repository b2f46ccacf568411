// SPDX-License-Identifier: Apache-2.0

// Package session provides what all staff pages share: sign-in and session cookies, role checks,
// CSRF protection, the page layout, flash and error messages, downloads and access to admin
// operations.
//
// Service accesses the store as the signed-in user (Identity), so desk.Can makes every permission
// decision.
//
// To reject a form, a handler renders it again with the error in Page.Err. Validation errors
// (form.ValidationError) appear in the form, and any other error produces an error page.
package session

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web"
)

// Config configures the staff pages. The zero values of the optional fields are usable.
type Config struct {
	Node  string         // this node's id
	URL   string         // base URL without a trailing slash, also used in email links
	Demo  bool           // enable demo-only features
	Trial bool           // label the pages as those of a trial copy
	Zone  *time.Location // overrides the departments' time zones for display; usually nil

	XMPPDomain string // of staff JIDs; Team chat needs it to apply retractions in rooms

	CommitTimeout time.Duration    // commit timeout; 0 means 5 s
	Now           func() time.Time // nil means time.Now

	// TrialWarning says how a trial copy can still affect the real desk, or returns "" if it cannot.
	TrialWarning func() string
}

// Service gives handlers authentication, access to the store and page rendering.
type Service struct {
	Config   Config
	Server   *web.Server
	Store    desk.Store
	Accounts *auth.Service
	Log      *slog.Logger
	Console  *console.Console // runs staff commands, from typed input and from forms
	// Dock adds the bar at the bottom of each page that shows the user's chats. The live board sets it.
	Dock bool
	// Provider returns the OIDC provider, or nil. Rules maps its groups to roles.
	Provider func() *signon.OIDC
	Rules    func() signon.Rules
	// Directory returns the issuer of LDAP identities, or "" if LDAP is not configured.
	Directory func() string
	// Problems returns the desk's health problems without blocking. It may be nil.
	Problems func() []string
	// Mailer sends invitations and other email to staff. If it is nil, pages show the link instead.
	Mailer adminops.Mailer
	// MailStatus reports whether email to staff can be sent. If it is nil, it can.
	MailStatus func(context.Context) (adminops.MailStatus, error)

	csrf     *http.CrossOriginProtection
	statsSem chan struct{} // allows one statistics query at a time
}

// New creates a Service, applying defaults to unset Config fields.
func New(cfg Config, frame *web.Server, store desk.Store, accounts *auth.Service) *Service {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}

	cfg.CommitTimeout = cmp.Or(cfg.CommitTimeout, 5*time.Second)
	s := &Service{
		Config:   cfg,
		Server:   frame,
		Store:    store,
		Accounts: accounts,
		Log:      frame.Log(),
		csrf:     http.NewCrossOriginProtection(),
		statsSem: make(chan struct{}, 1),
	}

	s.csrf.SetDenyHandler(http.HandlerFunc(s.rejectCrossOrigin))
	return s
}

// URL returns the base URL for links in staff email, without a trailing slash. It prefers the
// cluster's shared URL, if there is one.
func (s *Service) URL() string { return strings.TrimSuffix(s.Server.StaffURL(s.Config.URL), "/") }

// Now returns the current time as a desk.Time.
func (s *Service) Now() desk.Time { return desk.TimeOf(s.Config.Now()) }

// Node returns the node's own actor, for operations without a signed-in user, such as sign-in
// itself.
func (s *Service) Node() desk.Actor { return desk.NodeActor(s.Config.Node) }

// View calls f with a consistent snapshot, restricted to actor's permissions.
func (s *Service) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	return s.Store.View(ctx, actor, f)
}

// Read reads one record as the signed-in user, as in Read(p.Service, r, who, desk.Reader.FAQ,
// slug).
func Read[K, T any](
	s *Service, r *http.Request, who *Identity, read func(desk.Reader, K) (T, error), key K,
) (T, error) {
	return desk.Read(r.Context(), s, who.Actor, func(rd desk.Reader) (T, error) { return read(rd, key) })
}

// Setting returns the value of a setting; "" if it isn't set.
func (s *Service) Setting(ctx context.Context, name string) (string, error) {
	return desk.Get(ctx, s, s.Node(), func(rd desk.Reader) string { return rd.Setting(name) })
}

// Manager returns an adminops.Manager that acts as actor. The idempotency key may be zero.
func (s *Service) Manager(actor desk.Actor, key desk.IdempotencyKey) adminops.Manager {
	key = cmp.Or(key, desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: "page"})
	return adminops.Manager{
		Store:   s.Store,
		Actor:   actor,
		Node:    s.Node(),
		Key:     key,
		Timeout: s.Config.CommitTimeout,
		Now:     s.Config.Now,
	}
}

// Do commits a command as an actor.
func (s *Service) Do(ctx context.Context, actor desk.Actor, key desk.IdempotencyKey, c desk.Command) (desk.Result, error) {
	return s.Manager(actor, key).Do(ctx, c)
}

// Submit commits a command as the user, with the form's idempotency key.
func (s *Service) Submit(r *http.Request, who *Identity, c desk.Command) (desk.Result, error) {
	return s.Manager(who.Actor, who.Key(r.PostFormValue("key"))).Submit(r.Context(), c)
}

// SubmitAndRedirect calls Submit and, on success, redirects with text as the flash message.
func (s *Service) SubmitAndRedirect(
	w http.ResponseWriter, r *http.Request, who *Identity, c desk.Command, to, text string,
) error {
	if _, err := s.Submit(r, who, c); err != nil {
		return err
	}
	return s.RedirectWithSuccess(w, r, to, text)
}

// RunConsole calls run under the commit timeout, with console input that carries the user and the form's
// idempotency key.
func (s *Service) RunConsole(
	r *http.Request,
	who *Identity,
	conversation console.Conversation,
	run func(context.Context, console.Input) (console.Response, error),
) (console.Response, error) {
	ctx, cancel := context.WithTimeout(r.Context(), s.Config.CommitTimeout)
	defer cancel()
	id := r.PostFormValue("key")
	a, err := run(ctx, console.Input{Actor: who.Actor, Key: who.Key(id), Conversation: conversation, ID: id})
	return a, OrNoQuorum(err)
}

// RunCommand runs a command of the console with the values of a form.
func (s *Service) RunCommand(
	r *http.Request, who *Identity, conversation console.Conversation, command string, values map[string][]string,
) (console.Response, error) {
	return s.RunConsole(r, who, conversation, func(ctx context.Context, in console.Input) (console.Response, error) {
		return s.Console.Submit(ctx, in, command, values)
	})
}
