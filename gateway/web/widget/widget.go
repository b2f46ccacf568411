// SPDX-License-Identifier: Apache-2.0

// Package widget serves the patrons: API v1 over HTTP, event streams and WebSocket, the chat page
// that uses it, the FAQ pages, the question form, and the demo's web page. docs/reference/api.md describes
// the API and has to match this package.
//
// A patron is identified by a chat's token. Only its SHA-256 leaves this package: it is the
// patron's id in the domain (desk.PatronActor), so that reading and writing are restricted to the
// one chat of the token.
//
// A patron is present on this node while a socket or stream is open and for five seconds after, or
// for 45 s after an authorised call. Only changes of presence are committed. Typing hints are
// passed on without the raft log.
package widget

import (
	"context"
	"crypto/cipher"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// Typing is a notification that one side of a chat started or stopped typing.
type Typing struct {
	Chat       uint64
	FromPatron bool
	On         bool
	Tab        TabState // if set, the notification is about the patron's tab instead
}

// TabState is the visibility of a patron's browser tab.
type TabState uint8

// The values of TabState. They are sent between nodes.
const (
	TabUnchanged TabState = iota
	TabVisible
	TabHidden
)

// Hints broadcasts typing notifications between patrons and staff across nodes. Delivery is best
// effort.
type Hints interface {
	// Publish broadcasts t without blocking.
	Publish(t Typing)
	// Subscribe delivers a chat's notifications until stop is called. Chat 0 means all chats. Slow
	// subscribers lose notifications.
	Subscribe(chat uint64) (hints <-chan Typing, stop func())
}

// Config configures a Service.
type Config struct {
	Node   string // this node's id
	Demo   bool   // show the page of the demo's library at /
	Trial  bool   // label the pages as those of a trial copy
	Titles bool   // record the titles of referring pages
	Limits Limits
	Files  *files.Service // stores and serves files
	FAQs   FAQs           // the search over FAQs
	Forms  []byte         // the key that signs forms, the same on every node
	Links  web.SigningKey // signs the links to transcripts, and encrypts hand-over codes
	// OldLinks returns the earlier keys, whose links work until they expire. It may be nil.
	OldLinks func() []RetiredKey
	URL      string           // base URL of transcript links, such as "https://chat.desk.example"
	Mailer   Mailer           // sends transcript links and verification codes
	Keeper   FileStore        // stores question attachments; nil rejects them
	Patrons  Patrons          // the patron directory; nil means none
	Now      func() time.Time // nil means time.Now
}

// Service serves the patrons of one node.
type Service struct {
	cfg             Config
	limits          Limits
	titles          atomic.Bool   // cfg.Titles, which may change
	chatLength      atomic.Uint64 // limits.ChatLength, which may change
	server          *web.Server
	store           desk.Store
	hints           Hints
	log             *slog.Logger
	presence        *presenceTracker
	notifier        *notifier
	messageRate     *limit.Buckets // by token hash
	chatRate        *limit.Buckets // by network
	callRate        *limit.Buckets // by network
	mailRate        *limit.Buckets // by network
	fileRate        *limit.Buckets // by token hash, and by network
	uploads         *uploadBudget
	formFiles       chan struct{}         // semaphore for form files in memory
	searchRate      *limit.Buckets        // by network
	voteRate        *limit.Buckets        // by network and FAQ
	streams         *limit.Slots          // by network
	departmentCache cache[departmentView] // every open page asks for them every few seconds
	faqCache        cache[*desk.FAQ]      // pages search while patrons type
	faqCounts       faqCounts
	forms           formSigner
	clientIPs       *clientIPTable
	handovers       cipher.AEAD // encrypts handover codes
}

// New returns a Service and mounts it on the patrons' host.
func New(cfg Config, server *web.Server, store desk.Store, hints Hints) *Service {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}

	l := cfg.Limits.withDefaults()
	s := &Service{
		cfg:         cfg,
		limits:      l,
		server:      server,
		store:       store,
		hints:       hints,
		log:         server.Log(),
		messageRate: limit.NewBuckets(l.MessageEvery, l.Messages),
		chatRate:    limit.NewBuckets(l.ChatEvery, l.Chats),
		callRate:    limit.NewBuckets(l.callRate()),
		mailRate:    limit.NewBuckets(l.QuestionEvery, l.Questions),
		fileRate:    limit.NewBuckets(l.FileEvery, l.Files),
		uploads:     newUploadBudget(l),
		formFiles:   make(chan struct{}, maxFormFiles),
		searchRate:  limit.NewBuckets(searchEvery, searchBurst),
		voteRate:    limit.NewBuckets(l.VoteEvery, l.Votes),
		streams:     limit.NewSlots(l.Sockets),
		forms:       formSigner{key: cfg.Forms, now: cfg.Now},
		clientIPs:   new(clientIPTable),
		handovers:   handoverCipher(cfg.Links),
		presence: &presenceTracker{
			node:    cfg.Node,
			store:   store,
			limits:  l,
			log:     server.Log(),
			patrons: map[uint64]*patronPresence{},
		},
		notifier: &notifier{banned: make(chan uint64, banQueueSize), conns: map[uint64][]*chatConn{}},
	}

	s.titles.Store(cfg.Titles)
	s.chatLength.Store(uint64(l.ChatLength))
	s.mount()
	return s
}

// Change applies the reloadable settings: Config.Titles, the limits on messages, chats and sockets,
// and the presence timeouts.
func (s *Service) Change(titles bool, l Limits) {
	l = l.withDefaults()
	s.titles.Store(titles)
	s.messageRate.SetRate(l.MessageEvery, l.Messages)
	s.chatRate.SetRate(l.ChatEvery, l.Chats)
	s.callRate.SetRate(l.callRate())
	s.chatLength.Store(uint64(l.ChatLength))
	s.streams.SetLimit(l.Sockets)
	s.presence.setLimits(l)
}

// commit executes a command. Without a quorum it fails after CommitTimeout, so that clients fail
// over to another node.
func (s *Service) commit(ctx context.Context, actor desk.Actor, key desk.IdempotencyKey, c desk.Command) (desk.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, s.limits.CommitTimeout)
	defer cancel()
	result, err := s.store.Do(ctx, desk.Request{Actor: actor, Key: key, Command: c})
	if errors.Is(err, context.DeadlineExceeded) {
		err = &desk.Error{Code: desk.NoQuorum}
	}
	return result, err
}

// waitApplied waits up to CatchUpTimeout for this node to apply seq.
func (s *Service) waitApplied(ctx context.Context, seq uint64) error {
	ctx, cancel := context.WithTimeout(ctx, s.limits.CatchUpTimeout)
	defer cancel()
	return s.store.WaitApplied(ctx, seq)
}

// Run commits the patrons' presence and the statistics of the FAQs, and notifies the sockets of
// events, until ctx ends. It returns when all its goroutines have ended.
func (s *Service) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	danger.InText("") // preload the phrase list, so that the first message is not delayed

	var workers sync.WaitGroup
	workers.Go(func() { s.runFAQCounts(ctx) })
	workers.Go(func() { s.presence.run(ctx) })
	workers.Go(func() { s.runBans(ctx) })
	workers.Go(func() { s.notifier.forwardHints(ctx, s.hints) })

	err := desk.Watch(ctx, s.store, desk.NodeActor(s.cfg.Node), nil, s.notifier.wakeAll, s.notifier.wakeAffected)
	cancel()
	workers.Wait()
	return err
}

// Attached returns the chats whose patrons are present on this node.
func (s *Service) Attached() []uint64 { return s.presence.attached() }

// cache briefly caches a list of public data. The list is shared, so callers must not modify it.
type cache[T any] struct {
	mu       sync.Mutex
	loadedAt time.Time
	list     []T // nil until first loaded
}

// get returns the list, reloading it if it is older than ttl.
func (c *cache[T]) get(ctx context.Context, store desk.Store, ttl time.Duration, read func(desk.Reader) []T) ([]T, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if now := time.Now(); c.list == nil || now.Sub(c.loadedAt) >= ttl {
		list, err := desk.Get(ctx, store, desk.Actor{}, read)
		if err != nil {
			return nil, err
		}
		c.list = append([]T{}, list...)
		c.loadedAt = now
	}

	return c.list, nil
}
