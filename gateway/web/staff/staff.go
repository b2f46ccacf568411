// SPDX-License-Identifier: Apache-2.0

// Package staff serves the staff web interface: sign-in, the board, tickets and administration. All
// pages work as plain forms (POST, redirect, GET), and JavaScript only enhances them.
//
// Each subject has a page package below this one, and page packages never import each other. What
// they share is in session and form.
//
// Start reading at the routing tables in routes.go, which give each route's minimum role. Handlers
// read and write as the signed-in user, so desk.Can makes all finer permission checks. The session
// cookie's SHA-256 hash is replicated (desk.WebSession), so every node can authenticate a request.
package staff

import (
	"context"
	"errors"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/account"
	"refdesk/gateway/web/staff/api"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/departments"
	"refdesk/gateway/web/staff/faqs"
	"refdesk/gateway/web/staff/imports"
	"refdesk/gateway/web/staff/people"
	"refdesk/gateway/web/staff/privacy"
	"refdesk/gateway/web/staff/rotas"
	"refdesk/gateway/web/staff/savedreplies"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/statistics"
	"refdesk/gateway/web/staff/system"
	"refdesk/gateway/web/staff/tickets"
)

// Deps are the services that the pages get from the node. Frame, Store and Accounts are required.
type Deps struct {
	Frame    *web.Server
	Store    desk.Store
	Accounts *auth.Service
	Provider func() *signon.OIDC // returns the OIDC provider, or nil; optional
	Rules    func() signon.Rules // maps groups to roles; optional
	// Directory returns the issuer of LDAP identities, or "". It is optional.
	Directory func() string
	Board     board.Deps
	Tickets   tickets.Deps
	Admin     AdminDeps
	// Console runs staff commands. If nil, New creates one. Sharing it with the XMPP front end
	// gives both the same numbered lists.
	Console *console.Console

	// Problems returns the desk's health problems without blocking. It is optional.
	Problems func() []string

	// Mailer sends invitations and other email to staff. If it is nil, pages show the link instead.
	Mailer adminops.Mailer
	// MailStatus reports whether email to staff can be sent. If it is nil, it can.
	MailStatus func(context.Context) (adminops.MailStatus, error)

	// Without these, the staff API cannot search or accept files.
	APISearch api.Searcher
	APIFiles  api.FileStore
}

// Pages serves the staff pages of one node.
type Pages struct {
	service     *session.Service
	board       *board.Board
	tickets     *tickets.Pages
	faqs        *faqs.Pages
	replies     *savedreplies.Pages
	account     *account.Pages
	people      *people.Pages
	departments *departments.Pages
	rotas       *rotas.Pages
	stats       *statistics.Pages
	imports     *imports.Pages
	privacy     *privacy.Pages
	system      *system.Pages
}

// New creates the pages and mounts them on the staff host.
func New(cfg session.Config, deps Deps) (*Pages, error) {
	if deps.Frame == nil || deps.Store == nil || deps.Accounts == nil {
		return nil, errors.New("staff: the pages need a frame, a store and accounts")
	}

	s := session.New(cfg, deps.Frame, deps.Store, deps.Accounts)
	s.Provider = deps.Provider
	s.Directory = deps.Directory
	s.Rules = deps.Rules
	s.Problems = deps.Problems
	s.Mailer = deps.Mailer
	s.MailStatus = deps.MailStatus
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

	s.Console = deps.Console.ForWeb()
	deps.Tickets.Files = deps.Board.Files
	p := &Pages{service: s, board: board.New(s, deps.Board), tickets: tickets.New(s, deps.Tickets)}
	p.addAdminPages(deps.Admin, deps.Board.Files)
	p.mount()

	api.Mount(api.Config{
		Server:   deps.Frame,
		Store:    deps.Store,
		Node:     s.Node(),
		URL:      s.URL,
		Now:      s.Now,
		Searcher: deps.APISearch,
		Files:    deps.APIFiles,
		Tickets:  s.Console.Tickets(),
	})
	return p, nil
}

// Run maintains the boards' desk sessions and mails links and warnings until ctx ends. It returns
// when all its goroutines have ended.
func (p *Pages) Run(ctx context.Context) error {
	var mailer sync.WaitGroup
	mailer.Go(func() { p.account.RunAccountMail(ctx) })
	p.board.Run(ctx)
	mailer.Wait()
	return nil
}

// LiveSessions returns the IDs of this node's board sessions, including those still being opened.
func (p *Pages) LiveSessions() []string { return p.board.LiveSessions() }

// ApplyReadMarker applies a read marker received from another node.
func (p *Pages) ApplyReadMarker(account string, chat, seq uint64) {
	p.board.ApplyReadMarker(account, chat, seq)
}

// WarnIdleAccount sends a one-time warning that an account will be disabled because its owner has not
// signed in through OIDC recently.
func (p *Pages) WarnIdleAccount(ctx context.Context, who desk.SoonIdleAccount) error {
	return p.account.WarnIdleAccount(ctx, who)
}
