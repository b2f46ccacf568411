// SPDX-License-Identifier: Apache-2.0

// Package api serves the staff API, through which a library's own systems create tickets, record
// questions and read chats and tickets.
//
// Requests carry an API key and never a cookie. Handlers read and write as the key, so the desk
// enforces its departments. openapi.json is the contract; the tests validate every response with it.
package api

import (
	"context"
	_ "embed"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web"
)

//go:embed openapi.json
var document []byte

const prefix = "/api/v1"

// Searcher finds the numbers of chats or tickets, newest first. It does not check permissions.
type Searcher interface {
	SearchOpened(ctx context.Context, actor desk.Actor, q desk.OpenedSearch) (desk.SearchResults, error)
}

// FileStore stores the attachments of a new ticket, and references them in q.
type FileStore interface {
	StoreUploads(ctx context.Context, q *desk.AskQuestion, files []desk.UploadedFile) error
}

// Config holds the API's dependencies.
type Config struct {
	Server   *web.Server
	Store    desk.Store
	Node     desk.Actor
	URL      func() string // base URL of the staff pages
	Now      func() desk.Time
	Searcher Searcher
	Files    FileStore
	Tickets  *ticketops.Service
}

type service struct {
	Config
	requests  *limit.Buckets // per key
	creations *limit.Buckets // tickets per key
	storage   *limit.Buckets // kilobytes of files per key
	uploads   *limit.Slots   // large bodies in memory, per key
	failures  *limit.Buckets // unknown keys per network
}

// call is an authenticated request.
type call struct {
	*service
	w   http.ResponseWriter
	r   *http.Request
	key *desk.APIKey
}

type operation struct {
	scope  string
	handle func(*call) error
}

type route struct {
	path       string
	body       web.BodyLimit
	operations map[string]operation // by method
}

func routes() []route {
	const get, post = http.MethodGet, http.MethodPost
	return []route{
		{"/tickets", ticketBody, map[string]operation{
			get:  {desk.ScopeReadTickets, tickets.list},
			post: {desk.ScopeCreateTickets, (*call).createTicket},
		}},
		{"/tickets/{number}", web.SmallBody, map[string]operation{get: {desk.ScopeReadTickets, tickets.get}}},
		{"/chats", web.SmallBody, map[string]operation{get: {desk.ScopeReadChats, chats.list}}},
		{"/chats/{number}", web.SmallBody, map[string]operation{get: {desk.ScopeReadChats, chats.get}}},
		{"/recorded-questions", web.SmallBody, map[string]operation{post: {desk.ScopeCreateQuestions, (*call).recordQuestion}}},
	}
}

// Mount registers the API on the staff host.
func Mount(cfg Config) { newService(cfg).mount() }

func newService(cfg Config) *service {
	return &service{
		Config:    cfg,
		requests:  limit.NewBuckets(time.Second/10, 600),
		creations: limit.NewBuckets(time.Second, 120),
		storage:   limit.NewBuckets(time.Hour/(500<<10), 500<<10),
		uploads:   limit.NewSlots(2),
		failures:  web.LowRateLimit(),
	}
}

func (s *service) mount() {
	mux := s.Server.Staff()
	for _, rt := range routes() {
		mux.Mount(web.Route{Pattern: prefix + rt.path, Body: rt.body, Handler: s.serve(rt), Authenticated: true})
	}

	mux.Mount(
		web.PublicRoute("GET "+prefix+"/openapi.json", web.SmallBody, web.PageRateLimit(), serveDocument),
		web.PublicRoute(prefix+"/", web.SmallBody, web.PageRateLimit(), func(w http.ResponseWriter, r *http.Request) {
			s.Server.WriteProblem(w, r, notFound("The staff API has no such endpoint. See "+prefix+"/openapi.json."))
		}),
	)
}

func serveDocument(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(document) // fails only if the client has disconnected
}

func (s *service) serve(rt route) http.Handler {
	allow := strings.Join(slices.Sorted(maps.Keys(rt.operations)), ", ")

	return s.Server.Handle("staff api call failed", func(w http.ResponseWriter, r *http.Request) error {
		op, ok := rt.operations[r.Method]
		if !ok {
			w.Header().Set("Allow", allow)
			return web.NewProblem(http.StatusMethodNotAllowed, web.CodeMethod, "This endpoint accepts "+allow+".")
		}

		c := &call{service: s, w: w, r: r}
		if err := c.authenticate(); err != nil {
			return explain(err)
		}
		if !c.key.Has(op.scope) {
			return forbidden("", "The API key lacks the scope "+op.scope+".")
		}
		return explain(op.handle(c))
	})
}

// view reads as the request's key.
func (c *call) view(f func(desk.Reader) error) error {
	return c.Store.View(c.r.Context(), c.key.Actor(), f)
}

func (c *call) respond(status int, body any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}

	c.w.Header().Set("Content-Type", "application/json")
	c.w.Header().Set("Cache-Control", "no-store")
	c.w.WriteHeader(status)
	_, _ = c.w.Write(append(data, '\n')) // fails only if the client has disconnected
	return nil
}
