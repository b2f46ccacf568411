// SPDX-License-Identifier: Apache-2.0

// Package staff has the web pages for staff: sign-in, the board, tickets, and the administration of a desk. All of them work as
// plain forms (POST, redirect, GET); scripts only make them faster.
//
// Start reading at the table of routes (routes.go). A cookie identifies who is signed in; the desk stores its SHA-256
// (desk.WebSession), so that every node knows it. The table has the lowest role for each page. What a person may do beyond that
// is up to desk.Can, since every read and every command is done as that person.
package staff

import (
	"context"
	"errors"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/console"
	"refdesk/gateway/signon"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/tickets"
)

// Deps are the services that the pages get from the node. Frame, Store and Accounts are required.
type Deps struct {
	Frame    *web.Server
	Store    desk.Store
	Accounts *account.Service
	Provider func() *signon.OIDC // where staff may sign in as well; nil, or returning nil: nowhere
	Rules    func() signon.Rules // maps its groups to roles; nil: none do
	// Directory returns the issuer of people who sign in with a directory's passwords; nil, or returning "": there is none.
	Directory func() string
	Board     board.Deps
	Tickets   tickets.Deps
	Admin     admin.Deps
	// Console interprets what staff type. nil: the pages create their own. Sharing it with the XMPP front end shares the numbered lists.
	Console *console.Console
}

// Pages serves the staff pages of one node.
type Pages struct {
	service *session.Service
	board   *board.Board
	tickets *tickets.Pages
	admin   *admin.Pages
}

// New creates the pages and mounts them on the staff host.
func New(cfg session.Config, deps Deps) (*Pages, error) {
	if deps.Frame == nil || deps.Store == nil || deps.Accounts == nil {
		return nil, errors.New("staff: the pages need a frame, a store and accounts")
	}
	s := session.New(cfg, deps.Frame, deps.Store, deps.Accounts)
	s.Provider, s.Directory, s.Rules = deps.Provider, deps.Directory, deps.Rules
	if s.Provider == nil {
		s.Provider = func() *signon.OIDC { return nil }
	}
	if s.Directory == nil {
		s.Directory = func() string { return "" }
	}
	if s.Rules == nil {
		s.Rules = func() signon.Rules { return signon.Rules{} }
	}
	if deps.Console == nil {
		deps.Console = console.New(s.Store, s.Now, console.Options{})
	}
	s.Console = deps.Console.ForPages()
	deps.Tickets.Files, deps.Admin.Uploads = deps.Board.Files, deps.Board.Files
	p := &Pages{s, board.New(s, deps.Board), tickets.New(s, deps.Tickets), admin.New(s, deps.Admin)}
	p.mount()
	return p, nil
}

// Run maintains the boards' desk sessions and mails links and warnings until ctx ends. It returns when all its
// goroutines have ended.
func (p *Pages) Run(ctx context.Context) error {
	var warnings sync.WaitGroup
	warnings.Go(func() { p.admin.MailOwners(ctx) })
	p.board.Run(ctx)
	warnings.Wait()
	return nil
}

// Live lists the desk sessions of the boards on this node, including those that are just being opened.
func (p *Pages) Live() []string { return p.board.Live() }

// Read records how far a member of staff has read a chat on another node.
func (p *Pages) Read(account string, chat, seq uint64) { p.board.Read(account, chat, seq) }

// WarnOfIdle warns somebody, once, that their account will soon be disabled because they don't sign in at the provider.
func (p *Pages) WarnOfIdle(ctx context.Context, who desk.IdleSoon) error {
	return p.admin.WarnOfIdle(ctx, who)
}
