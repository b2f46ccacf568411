// SPDX-License-Identifier: Apache-2.0

// Package room implements a staff-only MUC room (XEP-0045) for each department, such as
// reference@rooms.DOMAIN.
//
// Occupants and messages are replicated records. Each node's Service delivers their events to its
// local clients, so every client sees the same order. Rooms have no configuration: nicks are public
// names, and the members are the department's staff.
package room

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/xmpp/c2s"
)

// Config configures a Service.
type Config struct {
	Domains xmpp.Domains
	Node    string // this node's id
	Store   desk.Store
	Events  Events
	Now     func() time.Time
	Log     *slog.Logger

	// CheckText returns a reason to reject text that looks like a desk command, or "" to allow it.
	CheckText func(ctx context.Context, actor desk.Actor, text string) (why string, err error)
	// Broadcast sends a stanza to all other nodes, best effort.
	Broadcast func(el *element.Element)
}

// Events delivers all events of the desk; dispatch.Dispatcher implements it.
type Events interface {
	SubscribeAll(ctx context.Context, s dispatch.Subscriber) (at desk.Cursor, err error)
}

// Client is a session that sends stanzas to rooms.
type Client struct {
	c2s.Stream
	Actor desk.Actor
	// Commit proposes a stanza's command and retries until the outcome is known. refused is nil if
	// the command was applied. ok is false if the session ended first.
	Commit func(ctx context.Context, el *element.Element, x desk.Command) (refused *desk.Error, ok bool)
}

// Service serves the rooms on one node.
type Service struct {
	cfg    Config
	node   desk.Actor
	worker *lifetime.Worker // runs the jobs, one at a time, in order
	ready  chan struct{}    // closed once subscribed to events
	done   chan struct{}    // closed when Run stops

	mu      sync.Mutex
	ctx     context.Context // passed to jobs
	jobs    []func(context.Context)
	joining map[joinKey]*localClient // clients whose JoinRoom is in progress

	// Only jobs use the following fields.
	rooms    map[string]*room  // rooms with local clients, by department
	nicks    map[string]string // by account; nil: not read yet
	nicksSeq uint64            // the last event that nicks reflects
}

var _ dispatch.Subscriber = (*Service)(nil)

// room is this node's view of a department's room.
type room struct {
	id, jid   string
	local     map[string]*localClient // by session
	occupants map[string]occupant     // by account, on all nodes
}

type joinKey struct{ session, department string }

// localClient is a session on this node that has joined a room.
type localClient struct {
	c2s.Stream
	requestedNick string // the nick that the client requested
	nickConfirmed bool   // the client has received its self-presence
	joinID        string // ID of the join presence
	history       historyLimits
	joined        chan struct{} // closed when the join sequence has been sent
}

// New returns a service. The caller must call Run.
func New(cfg Config) *Service {
	s := &Service{
		cfg:     cfg,
		node:    desk.NodeActor(cfg.Node),
		ready:   make(chan struct{}),
		done:    make(chan struct{}),
		ctx:     context.Background(),
		joining: map[joinKey]*localClient{},
		rooms:   map[string]*room{},
	}

	s.worker = lifetime.NewWorker(s.work)
	return s
}

// Run serves until ctx ends. The sessions must have ended before that.
func (s *Service) Run(ctx context.Context) {
	s.mu.Lock()
	s.ctx = ctx
	s.mu.Unlock()

	if _, err := s.cfg.Events.SubscribeAll(ctx, s); err == nil {
		close(s.ready)
		<-ctx.Done()
	}

	close(s.done)
	s.worker.Close()
}

func (s *Service) work() {
	s.mu.Lock()
	ctx := s.ctx
	jobs := s.jobs
	s.jobs = nil
	s.mu.Unlock()

	for _, job := range jobs {
		if ctx.Err() != nil {
			return
		}
		job(ctx)
	}
}

func (s *Service) post(job func(context.Context)) {
	s.mu.Lock()
	s.jobs = append(s.jobs, job)
	s.mu.Unlock()
	s.worker.Wake()
}

// await queues a job and waits until it has run. It returns false if the service has ended.
func (s *Service) await(ctx context.Context, job func(context.Context)) bool {
	done := make(chan struct{})
	s.post(func(work context.Context) {
		defer close(done)
		job(work)
	})
	return s.wait(ctx, done)
}

func (s *Service) wait(ctx context.Context, done <-chan struct{}) bool {
	select {
	case <-done:
		return true
	case <-ctx.Done():
	case <-s.done:
	}
	return false
}

// HandleEvents implements dispatch.Subscriber.
func (s *Service) HandleEvents(events []desk.Event) {
	var relevant []desk.Event
	for i := range events {
		switch events[i].Kind {
		case desk.RoomEntered, desk.RoomLeft, desk.RoomMessagePosted, desk.RoomSubjectSet,
			desk.SessionClosed, desk.ShowChanged, desk.StaffChanged, desk.StaffDisabled, desk.NodeIsUp:
			relevant = append(relevant, events[i])
		}
	}

	if len(relevant) == 0 {
		return
	}

	s.post(func(ctx context.Context) {
		for _, e := range relevant {
			s.handle(ctx, e)
		}
	})
}

// HandleGap discards all room state after missed events. The router resets the streams, so the
// clients rejoin.
func (s *Service) HandleGap(desk.Cursor) {
	s.mu.Lock()
	for key, x := range s.joining {
		close(x.joined)
		delete(s.joining, key)
	}
	s.mu.Unlock()
	s.post(func(context.Context) {
		clear(s.rooms)
		s.nicks = nil
	})
}

func (s *Service) handle(ctx context.Context, e desk.Event) {
	switch e.Kind {
	case desk.RoomEntered:
		s.handleEntered(ctx, e)
	case desk.RoomLeft:
		s.handleLeft(ctx, e)
	case desk.RoomMessagePosted:
		s.deliverMessage(ctx, e)
	case desk.RoomSubjectSet:
		if r := s.rooms[e.Department]; r != nil {
			s.sendSubject(ctx, r, false, r.clients()...)
		}
	case desk.StaffChanged, desk.StaffDisabled:
		if e.Seq > s.nicksSeq { // during an import, one reading covers many events
			s.nicks = nil
		}
		for _, r := range s.rooms {
			s.evictNonMember(ctx, r, e.Staff)
			s.refresh(ctx, r)
		}
	case desk.ShowChanged, desk.SessionClosed:
		closed := e.Kind == desk.SessionClosed && e.Value != desk.ValueLost
		unavailable := e.Kind == desk.ShowChanged && e.Value == string(desk.ShowNone)
		for _, r := range s.rooms {
			if closed || unavailable {
				s.remove(r, e.Session)
			}
			if _, in := r.occupants[e.Staff]; in {
				s.refresh(ctx, r)
			}
		}
	case desk.NodeIsUp:
		for _, r := range s.rooms {
			s.refresh(ctx, r)
		}
	}
}

// remove removes a client from a room, and the room itself after its last client.
func (s *Service) remove(r *room, session string) {
	delete(r.local, session)
	if len(r.local) == 0 {
		delete(s.rooms, r.id)
	}
}

// clients returns the room's clients on this node.
func (r *room) clients() []*localClient {
	return slices.Collect(maps.Values(r.local))
}

// send sends a copy of el to each client's full JID. Ended sessions are skipped.
func send(el *element.Element, to ...*localClient) {
	for _, c := range to {
		one := *el
		one.Attrs = slices.Clone(el.Attrs)
		_ = c.Send(one.Set("to", c.JID()), nil)
	}
}

// view runs f with the node's permissions. It logs any error and reports success.
func (s *Service) view(ctx context.Context, f func(desk.Reader) error) bool {
	err := s.cfg.Store.View(ctx, s.node, f)
	if err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("read a room", "err", err)
	}
	return err == nil
}

// viewRoom is like view, but also loads the room's record.
func (s *Service) viewRoom(ctx context.Context, department string, f func(desk.Reader, *desk.Room) error) bool {
	return s.view(ctx, func(rd desk.Reader) error {
		room, err := rd.Room(department)
		if err != nil {
			return err
		}
		return f(rd, room)
	})
}

// send queues a stanza. If the session is over the stanza is dropped.
func (c Client) send(el *element.Element) { _ = c.Send(el, nil) }

// fail responds to el with an error, unless el is itself an error or a result.
func (c Client) fail(el *element.Element, e *xmpp.StanzaError) {
	if reply := xmpp.ErrorReply(el, e); reply != nil {
		c.send(reply)
	}
}

// access returns a department's room, or an error if actor may not join it.
func (s *Service) access(ctx context.Context, actor desk.Actor, department string) (*desk.Room, error) {
	return desk.Read(ctx, s.cfg.Store, actor, func(r desk.Reader) (*desk.Room, error) { return r.Room(department) })
}

// isDenied reports whether actor lacks permission to join a department's room.
func (s *Service) isDenied(ctx context.Context, actor desk.Actor, department string) bool {
	_, err := s.access(ctx, actor, department)
	return errors.Is(err, &desk.Error{Code: desk.NotAllowed})
}

// toStanzaError maps a domain error to a stanza error. It returns nil for nil.
func toStanzaError(err error) *xmpp.StanzaError {
	if err == nil {
		return nil
	}

	refused, ok := err.(*desk.Error)
	switch {
	case !ok:
		return &xmpp.StanzaError{Condition: stanza.InternalServerError}
	case refused.Code == desk.NotFound:
		return &xmpp.StanzaError{Condition: stanza.ItemNotFound, Text: "there is no such room; each department has one"}
	case refused.Code == desk.NotAllowed:
		return &xmpp.StanzaError{Condition: stanza.RegistrationRequired, Text: "this room is only for the department's staff"}
	case refused.Code == desk.Busy:
		return &xmpp.StanzaError{
			Condition: stanza.ServiceUnavailable,
			Type:      stanza.Wait,
			Text:      "the room is full; try again later",
		}
	}

	return &xmpp.StanzaError{Condition: stanza.NotAcceptable}
}
