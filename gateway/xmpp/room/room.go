// SPDX-License-Identifier: Apache-2.0

// Package room implements the departments' rooms (XEP-0045), in which colleagues ask each other: reference@rooms.DOMAIN.
//
// The occupants of a room and its messages are records of the desk. A Service follows their events and tells the clients of its
// node, so that people on all nodes read the same in the same order. Nicks are public names, and members are the staff of the
// department, so rooms have nothing to configure.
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
	"refdesk/gateway"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

// Config configures a Service.
type Config struct {
	Domains xmpp.Domains
	Node    string // this node's id
	Store   desk.Store
	Events  Events
	Now     func() time.Time
	Log     *slog.Logger

	// CheckText says why a text is not posted in a room: it looks like a command for the desk. "" means that it is posted.
	CheckText func(ctx context.Context, actor desk.Actor, text string) (why string, err error)
	// Broadcast sends all other nodes a stanza that may get lost.
	Broadcast func(el *element.Element)
}

// Events delivers all events of the desk; gateway.Dispatcher implements it.
type Events interface {
	SubscribeAll(ctx context.Context, s gateway.Subscriber) (at desk.Cursor, err error)
}

// Client is a session that sends stanzas to rooms.
type Client struct {
	c2s.Stream
	Actor desk.Actor
	// Commit proposes the command of a stanza until the desk has decided. refused is nil if the command was executed. ok is
	// false if the session ended first.
	Commit func(ctx context.Context, el *element.Element, x desk.Command) (refused *desk.Error, ok bool)
}

// Service serves the rooms on one node.
type Service struct {
	cfg    Config
	node   desk.Actor
	worker *gateway.Worker // runs the jobs, one at a time, in order
	ready  chan struct{}   // closed once the service gets events
	over   chan struct{}   // closed when it ends

	mu      sync.Mutex
	ctx     context.Context // of the jobs
	jobs    []func(context.Context)
	joining map[seatKey]*seat // clients whose JoinRoom is in progress

	// Only jobs use the following fields.
	rooms map[string]*room  // those with clients of this node, by department
	nicks map[string]string // by account; nil: not read yet
}

var _ gateway.Subscriber = (*Service)(nil)

// room is the room of a department, as the clients of this node know it.
type room struct {
	id, jid   string
	seats     map[string]*seat    // by session
	occupants map[string]occupant // by account, on all nodes
}

type seatKey struct{ session, department string }

// seat is a client of this node in a room.
type seat struct {
	c2s.Stream
	asked   string // the nick that the client requested
	told    bool   // the client knows its actual nick
	id      string // of the stanza that it joined with
	history history
	greeted chan struct{} // closed when the client has got everything
}

// New returns a service. The caller must call Run.
func New(cfg Config) *Service {
	s := &Service{
		cfg: cfg, node: desk.NodeActor(cfg.Node), ready: make(chan struct{}), over: make(chan struct{}), ctx: context.Background(),
		joining: map[seatKey]*seat{}, rooms: map[string]*room{},
	}
	s.worker = gateway.NewWorker(s.work)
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
	close(s.over)
	s.worker.Close()
}

func (s *Service) work() {
	s.mu.Lock()
	ctx, jobs := s.ctx, s.jobs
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
	case <-s.over:
	}
	return false
}

// HandleEvents takes events from the dispatcher.
func (s *Service) HandleEvents(events []desk.Event) {
	var mine []desk.Event
	for i := range events {
		switch events[i].Kind {
		case desk.RoomEntered, desk.RoomLeft, desk.RoomMessagePosted, desk.RoomSubjectSet,
			desk.SessionClosed, desk.ShowChanged, desk.StaffChanged, desk.StaffDisabled, desk.NodeIsUp:
			mine = append(mine, events[i])
		}
	}
	if len(mine) == 0 {
		return
	}
	s.post(func(ctx context.Context) {
		for _, e := range mine {
			s.handle(ctx, e)
		}
	})
}

// HandleGap forgets the rooms: the streams of this node end, and their clients enter again.
func (s *Service) HandleGap(desk.Cursor) {
	s.mu.Lock()
	for key, x := range s.joining {
		close(x.greeted)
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
		s.entered(ctx, e)
	case desk.RoomLeft:
		s.left(ctx, e)
	case desk.RoomMessagePosted:
		s.said(ctx, e)
	case desk.RoomSubjectSet:
		if r := s.rooms[e.Department]; r != nil {
			s.sendSubject(ctx, r, false, r.clients()...)
		}
	case desk.StaffChanged, desk.StaffDisabled:
		s.nicks = nil
		for _, r := range s.rooms {
			s.dismiss(ctx, r, e.Staff)
			s.refresh(ctx, r)
		}
	case desk.ShowChanged, desk.SessionClosed:
		for _, r := range s.rooms {
			if e.Kind == desk.SessionClosed && e.Value != "lost" || e.Kind == desk.ShowChanged && e.Value == string(desk.NoShow) {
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
	delete(r.seats, session)
	if len(r.seats) == 0 {
		delete(s.rooms, r.id)
	}
}

// clients returns the room's clients on this node.
func (r *room) clients() []*seat {
	return slices.Collect(maps.Values(r.seats))
}

// send sends a stanza to clients, each at its own address. It skips clients whose session is over.
func send(el *element.Element, to ...*seat) {
	for _, c := range to {
		one := *el
		one.Attrs = slices.Clone(el.Attrs)
		_ = c.Send(one.Set("to", c.JID()), nil)
	}
}

// view reads the desk with the rights of this node.
func (s *Service) view(ctx context.Context, f func(desk.Reader) error) bool {
	err := s.cfg.Store.View(ctx, s.node, f)
	if err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("read a room", "err", err)
	}
	return err == nil
}

// viewRoom is view for what needs the record of a room.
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

// fail answers a stanza with an error, if it may be answered.
func (c Client) fail(el *element.Element, e *xmpp.StanzaError) {
	if reply := xmpp.ErrorReply(el, e); reply != nil {
		c.send(reply)
	}
}

// access returns the room of a department, or the reason why somebody may not be in it.
func (s *Service) access(ctx context.Context, who desk.Actor, department string) (*desk.Room, error) {
	return desk.Read(ctx, s.cfg.Store, who, func(r desk.Reader) (*desk.Room, error) { return r.Room(department) })
}

// shutOut reports whether somebody doesn't belong to the department of a room.
func (s *Service) shutOut(ctx context.Context, who desk.Actor, department string) bool {
	_, err := s.access(ctx, who, department)
	return errors.Is(err, &desk.Error{Code: desk.NotAllowed})
}

// refusal returns the error for a client after the desk has refused something about a room.
func refusal(err error) *xmpp.StanzaError {
	if err == nil {
		return nil
	}
	refused, ok := err.(*desk.Error)
	switch {
	case !ok:
		return &xmpp.StanzaError{Condition: stanza.InternalServerError}
	case refused.Code == desk.NotFound && refused.Field == "room":
		return &xmpp.StanzaError{Condition: stanza.ItemNotFound, Text: "rooms open when all nodes of the desk are upgraded"}
	case refused.Code == desk.NotFound:
		return &xmpp.StanzaError{Condition: stanza.ItemNotFound, Text: "there is no such room; each department has one"}
	case refused.Code == desk.NotAllowed:
		return &xmpp.StanzaError{Condition: stanza.RegistrationRequired, Text: "this room is for those who serve the department"}
	case refused.Code == desk.Busy:
		return &xmpp.StanzaError{Condition: stanza.ServiceUnavailable, Type: stanza.Wait, Text: "the room is full; try again later"}
	}
	return &xmpp.StanzaError{Condition: stanza.NotAcceptable}
}
