// SPDX-License-Identifier: Apache-2.0

// Package widget serves the patrons: API v1 over HTTP, event streams and WebSocket, the chat page that uses it, the FAQ pages,
// the question form, and the demo's web page. docs/api.md describes the API and has to match this package.
//
// A patron is identified by a chat's token. Only its SHA-256 leaves this package: it is the patron's id in the domain
// (desk.PatronActor), so that reading and writing are restricted to the one chat of the token.
//
// A patron is present on this node while a socket or stream is open and for five seconds after, or for 45 s after an
// authorised call. Only changes of presence are committed. Typing hints are passed on without the raft log.
package widget

import (
	"cmp"
	"context"
	"crypto/cipher"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/danger"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/ui"
)

// Limits are the limits and timeouts of API v1. A zero value means the default, which the comment of the field names.
type Limits struct {
	Messages      int           // messages that a chat may send at once: 20
	MessageEvery  time.Duration // time after which one of them is available again: 500 ms
	Chats         int           // chats that a network may open at once: 60
	ChatEvery     time.Duration // time after which one of them is available again: 1 s
	Questions     int           // questions, and transcripts by mail, that a network may send at once: 20
	QuestionEvery time.Duration // time after which one of them is available again: 15 s
	Files         int           // files that a chat, and a network, may send at once: 20
	FileEvery     time.Duration // time after which one of them is available again: 15 s
	NetworkFiles  int           // MB of files that a network may send within a day: 500
	AllFiles      int           // MB of files that all patrons of this node may send within a day: 5,000
	Votes         int           // votes on one FAQ that a network may give at once: 5
	VoteEvery     time.Duration // time after which one of them is available again: 10 min
	Sockets       int           // sockets, streams and long polls that a network may hold: 2,000
	SeenEvery     time.Duration // between two commits of "seen" of one chat: 5 s
	DetachAfter   time.Duration // after a patron's last stream ended: 5 s
	PollingFor    time.Duration // how long a call without a stream keeps the patron present: 45 s
	AuthWithin    time.Duration // for a socket's first frame: 5 s
	CatchUpWithin time.Duration // for this node to reach the cursor of a client that read from another node: 2 s
	CommentEvery  time.Duration // between two comments on an idle event stream: 15 s
	CommitWithin  time.Duration // for a command to be committed, before the call is answered 503: 5 s
}

func (l Limits) withDefaults() Limits {
	l.Messages = cmp.Or(l.Messages, 20)
	l.Chats = cmp.Or(l.Chats, 60)
	l.Sockets = cmp.Or(l.Sockets, 2000)
	l.Questions = cmp.Or(l.Questions, 20)
	l.Files = cmp.Or(l.Files, 20)
	l.FileEvery = cmp.Or(l.FileEvery, 15*time.Second)
	l.NetworkFiles = cmp.Or(l.NetworkFiles, 500)
	l.AllFiles = cmp.Or(l.AllFiles, 5000)
	l.Votes = cmp.Or(l.Votes, 5)
	l.QuestionEvery = cmp.Or(l.QuestionEvery, 15*time.Second)
	l.VoteEvery = cmp.Or(l.VoteEvery, 10*time.Minute)
	l.MessageEvery = cmp.Or(l.MessageEvery, 500*time.Millisecond)
	l.ChatEvery = cmp.Or(l.ChatEvery, time.Second)
	l.SeenEvery = cmp.Or(l.SeenEvery, 5*time.Second)
	l.DetachAfter = cmp.Or(l.DetachAfter, 5*time.Second)
	l.PollingFor = cmp.Or(l.PollingFor, 45*time.Second)
	l.AuthWithin = cmp.Or(l.AuthWithin, 5*time.Second)
	l.CatchUpWithin = cmp.Or(l.CatchUpWithin, 2*time.Second)
	l.CommentEvery = cmp.Or(l.CommentEvery, 15*time.Second)
	l.CommitWithin = cmp.Or(l.CommitWithin, 5*time.Second)
	return l
}

// Typing is a hint that one side of a chat is typing, or has stopped.
type Typing struct {
	Chat       uint64
	FromPatron bool
	On         bool
}

// Hints passes on typing hints between patrons and staff, on all nodes. Hints may get lost.
type Hints interface {
	// Publish passes on a hint. It does not block.
	Publish(t Typing)
	// Subscribe returns the hints of a chat, or of all chats for 0, until stop is called. A slow reader misses some.
	Subscribe(chat uint64) (hints <-chan Typing, stop func())
}

// Config configures a Service.
type Config struct {
	Node   string // this node's id
	Demo   bool   // show the page of the demo's library at /
	Titles bool   // keep the titles of the pages that patrons come from
	Limits Limits
	Files  *files.Service // stores and serves files
	FAQs   FAQs           // the search over FAQs
	Forms  []byte         // the key that signs forms, the same on every node
	Links  web.SigningKey // signs the links to transcripts, and encrypts hand-over codes
	// OldLinks returns the earlier keys, whose links work until they expire. It may be nil.
	OldLinks func() []RetiredKey
	URL      string           // base of those links, such as "https://chat.desk.example"
	Mailer   Mailer           // sends those links
	Keeper   FileKeeper       // keeps files that come with questions; nil: none are taken
	Now      func() time.Time // nil means time.Now
}

// Service serves the patrons of one node.
type Service struct {
	cfg             Config
	limits          Limits
	titles          atomic.Bool // cfg.Titles, which may change
	server          *web.Server
	store           desk.Store
	hints           Hints
	log             *slog.Logger
	presence        *presenceTracker
	notifier        *notifier
	messageRate     *limit.Buckets        // by token hash
	chatRate        *limit.Buckets        // by network
	questionRate    *limit.Buckets        // by network
	fileRate        *limit.Buckets        // by token hash, and by network
	networkFiles    *limit.Buckets        // MB by network
	allFiles        *limit.Buckets        // MB
	searchRate      *limit.Buckets        // by network
	voteRate        *limit.Buckets        // by network and FAQ
	streams         *limit.Slots          // by network
	departmentCache cache[departmentView] // every open page asks for them every few seconds
	faqCache        cache[*desk.FAQ]      // pages search while patrons type
	faqCounts       faqCounts
	forms           forms
	origins         *origins
	handovers       cipher.AEAD // of hand-over codes
}

// New returns a Service and mounts it on the patrons' host.
func New(cfg Config, server *web.Server, store desk.Store, hints Hints) *Service {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	l := cfg.Limits.withDefaults()
	s := &Service{
		cfg: cfg, limits: l, server: server, store: store, hints: hints, log: server.Log(),
		messageRate:  limit.NewBuckets(l.MessageEvery, l.Messages),
		chatRate:     limit.NewBuckets(l.ChatEvery, l.Chats),
		questionRate: limit.NewBuckets(l.QuestionEvery, l.Questions),
		fileRate:     limit.NewBuckets(l.FileEvery, l.Files),
		networkFiles: limit.NewBuckets(day/time.Duration(l.NetworkFiles), l.NetworkFiles),
		allFiles:     limit.NewBuckets(day/time.Duration(l.AllFiles), l.AllFiles),
		searchRate:   limit.NewBuckets(searchEvery, searchBurst),
		voteRate:     limit.NewBuckets(l.VoteEvery, l.Votes),
		streams:      limit.NewSlots(l.Sockets),
		forms:        forms{key: cfg.Forms, now: cfg.Now},
		origins:      new(origins),
		handovers:    handoverCipher(cfg.Links),
		presence:     &presenceTracker{node: cfg.Node, store: store, limits: l, log: server.Log(), patrons: map[uint64]*patronPresence{}},
		notifier:     &notifier{banned: make(chan uint64, bansWaiting), conns: map[uint64][]*chatConn{}},
	}
	s.titles.Store(cfg.Titles)
	s.mount()
	return s
}

// Change applies the setting for titles, and from l the limits on messages, chats and sockets and the times of presence. Other
// limits stay.
func (s *Service) Change(titles bool, l Limits) {
	l = l.withDefaults()
	s.titles.Store(titles)
	s.messageRate.Change(l.MessageEvery, l.Messages)
	s.chatRate.Change(l.ChatEvery, l.Chats)
	s.streams.Change(l.Sockets)
	s.presence.change(l)
}

// commit executes a command. If there is no quorum it returns an error after CommitWithin, so that pages go to another node.
func (s *Service) commit(ctx context.Context, actor desk.Actor, key desk.Key, c desk.Command) (desk.Reply, error) {
	ctx, cancel := context.WithTimeout(ctx, s.limits.CommitWithin)
	defer cancel()
	reply, err := s.store.Do(ctx, desk.Request{Actor: actor, Key: key, Command: c})
	if errors.Is(err, context.DeadlineExceeded) {
		err = &desk.Error{Code: desk.NoQuorum}
	}
	return reply, err
}

// waitFor waits until this node has applied the event with a seq, for at most CatchUpWithin.
func (s *Service) waitFor(ctx context.Context, seq uint64) error {
	ctx, cancel := context.WithTimeout(ctx, s.limits.CatchUpWithin)
	defer cancel()
	return s.store.WaitApplied(ctx, seq)
}

// limitNetwork applies a rate limit to the network of a request. Each of the network's keys is limited by itself. Questions and transcripts
// from the library's own networks have no limit: what they send to an address is bounded by the desk, for each address.
func (s *Service) limitNetwork(r *http.Request, rate *limit.Buckets, key, detail string) error {
	net := s.server.NetworkOf(r)
	if rate == s.questionRate && net.Campus {
		return nil
	}
	if ok, wait := rate.TakeShare(net.Key+" "+key, net.Share); !ok {
		return web.Throttled(wait, detail)
	}
	return nil
}

// Run commits the patrons' presence and the statistics of the FAQs, and notifies the sockets of events, until ctx ends. It
// returns when all its goroutines have ended.
func (s *Service) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	danger.InText("") // reads its phrases, which no patron's line should wait for
	var others sync.WaitGroup
	others.Go(func() { s.runFAQCounts(ctx) })
	others.Go(func() { s.presence.run(ctx) })
	others.Go(func() { s.runBans(ctx) })
	others.Go(func() { s.notifier.forwardHints(ctx, s.hints) })
	err := desk.Watch(ctx, s.store, desk.NodeActor(s.cfg.Node), nil, s.notifier.wakeAll, s.notifier.wakeConcerned)
	cancel()
	others.Wait()
	return err
}

// Attached returns the chats whose patrons are present on this node.
func (s *Service) Attached() []uint64 { return s.presence.attached() }

// handler handles a request. Its error is answered as a problem.
type handler func(w http.ResponseWriter, r *http.Request) error

// methods are the handlers of a path by HTTP method.
type methods map[string]handler

// mount registers all paths.
func (s *Service) mount() {
	mux := s.server.Patron()
	for path, m := range s.calls() {
		mux.HandleFunc(apiPath+path, s.serve(m))
	}
	for path, m := range s.pages() {
		mux.HandleFunc(path, s.serve(m))
	}
	mux.Handle("GET /faq.js", s.server.Pages().Assets())
	s.server.Large(apiPath+"/chats/{chat}/files", files.MaxBody)
	s.server.Large(formPath+"{department}", files.MaxBody)
}

// pages returns the paths outside of the API.
func (s *Service) pages() map[string]methods {
	return map[string]methods{
		"/{$}":                    {http.MethodGet: public(s.home)},
		"/chat":                   {http.MethodGet: public(s.chatPage)},
		"/chat/{$}":               {http.MethodGet: public(s.chatPage)},
		"/chat/{department}":      {http.MethodGet: public(s.chatPage), http.MethodPost: s.askPage},
		formPath + "{department}": {http.MethodPost: s.siteForm},
		handoverPath:              {http.MethodPost: ofOwnPage(s.takeHandover)},
		handoverPath + "/{chat}":  {http.MethodPost: ofOwnPage(s.ofChat(s.offerHandover))},
		"/privacy":                {http.MethodGet: public(s.privacyPage)},
		"/faq":                    {http.MethodGet: public(s.faqsPage)},
		"/faq/{slug}":             {http.MethodGet: public(s.faqPage), http.MethodPost: s.votePage},
		transcriptPath + "{pass}": {http.MethodGet: s.transcriptPage},
		ui.BrandPath + "{file}":   {http.MethodGet: s.brandStyle},
	}
}

// apiPath begins the paths of API v1.
const apiPath = "/api/v1"

// calls returns the paths of API v1. A test checks that docs/openapi.json has the same.
func (s *Service) calls() map[string]methods {
	return map[string]methods{
		"/departments":             {http.MethodGet: public(s.departments)},
		"/departments/{file}":      {http.MethodGet: s.departmentFile},
		"/chats":                   {http.MethodPost: s.openChat},
		"/chats/{chat}":            {http.MethodGet: s.ofChat(s.chat)},
		"/chats/{chat}/events":     {http.MethodGet: s.ofChat(s.events)},
		"/chats/{chat}/socket":     {http.MethodGet: s.socket},
		"/chats/{chat}/messages":   {http.MethodPost: s.ofChat(s.postMessage)},
		"/chats/{chat}/typing":     {http.MethodPost: s.ofChat(deed(s.postTyping))},
		"/chats/{chat}/seen":       {http.MethodPost: s.ofChat(deed(s.postSeen))},
		"/chats/{chat}/leave":      {http.MethodPost: s.ofChat(deed(s.postLeave))},
		"/chats/{chat}/contact":    {http.MethodPost: s.ofChat(deed(s.postContact))},
		"/chats/{chat}/files":      {http.MethodPost: s.ofChat(s.postFile)},
		"/chats/{chat}/here":       {http.MethodPost: s.ofChat(deed(s.postHere))},
		"/chats/{chat}/rating":     {http.MethodPost: s.ofChat(deed(s.postRating))},
		"/chats/{chat}/transcript": {http.MethodGet: s.ofChat(s.transcript), http.MethodPost: s.ofChat(deed(s.mailTranscript))},
		"/questions":               {http.MethodPost: s.postQuestion},
		"/faqs":                    {http.MethodGet: public(s.searchFAQs)},
		"/faqs/{slug}/vote":        {http.MethodPost: s.postVote},
	}
}

// serve calls the handler of the request's method and answers with its error.
func (s *Service) serve(m methods) http.HandlerFunc {
	var allow []string
	for _, name := range []string{http.MethodGet, http.MethodPost} {
		if m[name] != nil {
			allow = append(allow, name)
		}
	}
	return s.server.Handle("api call failed", func(w http.ResponseWriter, r *http.Request) error {
		if err := tokenInURL(r); err != nil {
			return err
		}
		h := m[r.Method]
		if r.Method == http.MethodHead {
			h = m[http.MethodGet]
		}
		if h == nil {
			w.Header().Set("Allow", strings.Join(allow, ", "))
			return web.NewProblem(http.StatusMethodNotAllowed, web.CodeMethod, "This address takes "+strings.Join(allow, " and ")+".")
		}
		if err := h(w, r); err != nil {
			return nameUnknown(r, err)
		}
		return nil
	})
}

// cache keeps a list that anybody may read for a moment. Callers must not change it, since it is shared.
type cache[T any] struct {
	mu   sync.Mutex
	at   time.Time
	list []T // nil: it hasn't been read
}

// get returns the list, which it reads again unless it is fresh.
func (c *cache[T]) get(ctx context.Context, store desk.Store, fresh time.Duration, read func(desk.Reader) []T) ([]T, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := time.Now(); c.list == nil || now.Sub(c.at) >= fresh {
		list, err := desk.Get(ctx, store, desk.Actor{}, read)
		if err != nil {
			return nil, err
		}
		c.list, c.at = append([]T{}, list...), now
	}
	return c.list, nil
}
