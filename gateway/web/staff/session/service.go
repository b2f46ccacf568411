// SPDX-License-Identifier: Apache-2.0

// Package session has what every staff page needs: the sign-in with its cookie, the check that a person's role may use a page,
// protection against forms from other sites, the layout, and the words for errors.
//
// Service reads and changes the desk as the person who is signed in (Identity), so that desk.Can decides about every right.
//
// A handler returns whatever keeps a form from being accepted as an error of the page with the form (Page.Err): the page shows
// a form.Mistake, and the guard answers any other error.
package session

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/console"
	"refdesk/gateway/manage"
	"refdesk/gateway/signon"
	"refdesk/gateway/web"
)

// Config configures the staff pages. The zero values of the optional fields are usable.
type Config struct {
	Node string         // this node's id
	URL  string         // base URL of the pages, without a final slash, also for links in mails: "https://staff.desk.example"
	Demo bool           // show the parts that only the demo has
	Zone *time.Location // time zone of the pages; nil means the machine's

	CommitWithin time.Duration    // how long to wait for a majority before the page reports a problem; 0 means 5 s
	Now          func() time.Time // nil means time.Now
}

// Service provides what every page needs: who is signed in, the desk read and changed as that person, and the layout.
type Service struct {
	Config   Config
	Frame    *web.Server
	Store    desk.Store
	Accounts *account.Service
	Log      *slog.Logger
	Console  *console.Console // interprets what staff type; the pages run its commands, too
	// Dock says what the dock of a page can do. nil: this node has none. The live board sets it.
	Dock func(context.Context) *Dock
	// Provider returns the provider where staff may sign in as well, or nil. Rules map its groups to roles.
	Provider func() *signon.OIDC
	Rules    func() signon.Rules
	// Directory returns the issuer of people who sign in with a directory's passwords, or "".
	Directory func() string

	cross *http.CrossOriginProtection
}

// Dock is the bar at the bottom of the pages, with the chats of the person who is signed in.
type Dock struct {
	Files bool // they can be sent
}

// New creates the service, with defaults for what the configuration leaves out.
func New(cfg Config, frame *web.Server, store desk.Store, accounts *account.Service) *Service {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	cfg.Zone = cmp.Or(cfg.Zone, time.Local)
	cfg.CommitWithin = cmp.Or(cfg.CommitWithin, 5*time.Second)
	s := &Service{
		Config: cfg, Frame: frame, Store: store, Accounts: accounts, Log: frame.Log(), cross: http.NewCrossOriginProtection(),
	}
	s.cross.SetDenyHandler(http.HandlerFunc(s.crossOrigin))
	return s
}

// URL returns the base URL for links in mails to staff, without a final slash: the shared address of all nodes, if there is
// one.
func (s *Service) URL() string { return strings.TrimSuffix(s.Frame.StaffURL(s.Config.URL), "/") }

// Now returns the current time as the desk represents it.
func (s *Service) Now() desk.Time { return desk.At(s.Config.Now()) }

// Node returns this node as an actor, for what nobody signed in does: sessions, links and sign-in.
func (s *Service) Node() desk.Actor { return desk.NodeActor(s.Config.Node) }

// View reads one consistent state with an actor's rights.
func (s *Service) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	return s.Store.View(ctx, actor, f)
}

// Read reads one record as the person who is signed in: Read(p.Service, r, who, desk.Reader.FAQ, slug).
func Read[K, T any](s *Service, r *http.Request, who *Identity, read func(desk.Reader, K) (T, error), key K) (T, error) {
	return desk.Read(r.Context(), s, who.Actor, func(rd desk.Reader) (T, error) { return read(rd, key) })
}

// Setting returns the value of a setting; "" if it isn't set.
func (s *Service) Setting(ctx context.Context, name string) (string, error) {
	return desk.Get(ctx, s, s.Node(), func(rd desk.Reader) string { return rd.Setting(name) })
}

// Manager returns what commits commands as an actor. The key may be the zero value.
func (s *Service) Manager(actor desk.Actor, key desk.Key) manage.Manager {
	key = cmp.Or(key, desk.Key{Kind: desk.KeyWeb, Principal: "page"})
	return manage.Manager{Store: s.Store, Actor: actor, Node: s.Node(), Key: key, Within: s.Config.CommitWithin, Now: s.Config.Now}
}

// Do commits a command as an actor.
func (s *Service) Do(ctx context.Context, actor desk.Actor, key desk.Key, c desk.Command) (desk.Reply, error) {
	return s.Manager(actor, key).Do(ctx, c)
}

// Submit commits the command of a form.
func (s *Service) Submit(r *http.Request, who *Identity, c desk.Command) (desk.Reply, error) {
	return s.Manager(who.Actor, who.Key(r.PostFormValue("key"))).Submit(r.Context(), c)
}

// Perform commits the command of a form, and redirects to the page that shows the change, with a sentence that says what was
// done.
func (s *Service) Perform(w http.ResponseWriter, r *http.Request, who *Identity, c desk.Command, to, text string) error {
	if _, err := s.Submit(r, who, c); err != nil {
		return err
	}
	return s.Done(w, r, to, text)
}

// Ask has the console do what a form asks for, as the person who is signed in and under the form's key.
func (s *Service) Ask(r *http.Request, who *Identity, place console.Place, run func(context.Context, console.Input) (console.Answer, error)) (console.Answer, error) {
	ctx, cancel := context.WithTimeout(r.Context(), s.Config.CommitWithin)
	defer cancel()
	id := r.PostFormValue("key")
	a, err := run(ctx, console.Input{Actor: who.Actor, Key: who.Key(id), Place: place, ID: id})
	return a, OrNoQuorum(err)
}

// RunCommand runs a command of the console with the values of a form.
func (s *Service) RunCommand(r *http.Request, who *Identity, place console.Place, command string, values map[string][]string) (console.Answer, error) {
	return s.Ask(r, who, place, func(ctx context.Context, in console.Input) (console.Answer, error) {
		return s.Console.Submit(ctx, in, command, values)
	})
}
