// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/gateway"
	"refdesk/gateway/account"
	"refdesk/gateway/xmpp"
)

// Session is a bound stream of a member of staff. Its methods may be called concurrently, even after it has ended, and none of
// them blocks.
type Session struct {
	st        atomic.Pointer[xmlStream]
	back      chan comeback // to the reader, while there is no connection
	srv       *Server
	id        string
	login     account.Login
	requested string // resource that the client asked for
	generated bool   // it asked for none
	jid       atomic.Pointer[string]
	answer    []byte // to the bind request, written first

	writer     *gateway.Worker
	serving    atomic.Bool // the answer is written, and the queue may follow
	writerDone bool        // everything is written; only for the writer
	timer      *time.Timer // of keepalive

	read    chan struct{} // closed when the reader has stopped
	flushed chan struct{} // closed when nothing more will be written
	ended   chan struct{} // closed after Handler.End
	in      inbox

	reading     context.Context // ends when nothing more is to be read
	stopReading context.CancelFunc

	mu    sync.Mutex
	out   outbound
	sm    management
	state state
	final *stream.Error // if state is closing: the reason, nil for a normal end

	endedByClient bool // the client has closed the stream first
}

type state uint8

const (
	open    state = iota
	closing       // accepts nothing more; the writer flushes, and writes the end
	dead          // nothing more is written
)

func newSession(st *xmlStream, resource string) *Session {
	s := &Session{
		back: make(chan comeback), srv: st.srv, id: xmpp.NewID(), login: st.login, requested: resource,
		read: make(chan struct{}), flushed: make(chan struct{}), ended: make(chan struct{}),
	}
	s.st.Store(st)
	s.writer = gateway.NewWorker(s.write)
	s.reading, s.stopReading = context.WithCancel(context.Background())
	s.Grant(resource)
	return s
}

func (s *Session) stream() *xmlStream { return s.st.Load() }

// ID returns 128 random bits in hex, unique on the desk. It is also the stream-management id, so that another node can look up
// a resumed session without further replicated data.
func (s *Session) ID() string { return s.id }

// Account returns the member of staff's account, the local part of their address.
func (s *Session) Account() string { return s.login.Account }

// Device returns the name of the device whose password opened the stream, and when the device got that password.
func (s *Session) Device() (name string, made desk.Time) { return s.login.Device, s.login.Made }

// Domain returns the domain of the accounts.
func (s *Session) Domain() string { return s.srv.cfg.Domain }

// Bare returns the bare address.
func (s *Session) Bare() string { return s.login.Account + "@" + s.srv.cfg.Domain }

// JID returns the full address.
func (s *Session) JID() string { return *s.jid.Load() }

// Resource returns the resource: until Grant the requested one, then the granted one.
func (s *Session) Resource() string { return strings.TrimPrefix(s.JID(), s.Bare()+"/") }

// Grant sets the resource, which must be valid. Only Handler.Bind may call it.
func (s *Session) Grant(resource string) { s.jid.Store(new(s.Bare() + "/" + resource)) }

// Close ends the stream with a stream error once the queued stanzas are written. It does not block,
// and has no effect on a session that is already closing.
func (s *Session) Close(reason stream.Error) {
	s.mu.Lock()
	if s.sm.on { // skip queued inbound stanzas: the client will resend them
		s.in.dropping.CompareAndSwap(dropNothing, dropNumbered)
	}
	s.mu.Unlock()

	s.close(&reason)
}

// SignedOff reports whether a session has ended because the person went offline, or may no longer connect. Clients of all other
// sessions may soon return.
func (s *Session) SignedOff() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.endedByClient || s.final != nil && s.final.Is(stream.NotAuthorized)
}

// Done returns a channel that is closed when the session has ended and Handler.End has returned.
func (s *Session) Done() <-chan struct{} { return s.ended }

func (s *Session) close(e *stream.Error) {
	s.mu.Lock()
	if s.state == open {
		s.state, s.final = closing, e
	}
	s.mu.Unlock()
	s.signal()
}

// abort ends the session without telling the client: its connection is broken or accepts nothing.
func (s *Session) abort() {
	s.mu.Lock()
	was := s.state
	s.state = dead
	s.mu.Unlock()
	if was != dead {
		s.stopReading()
		s.stream().raw.Close() // wakes the reader and the writer
	}
	s.signal()
}

// signal tells the writer that there is something to do.
func (s *Session) signal() {
	if s.serving.Load() {
		s.writer.Wake()
	}
}

// serve runs the session until it ends. Its goroutine is the reader, the only one of an idle session. All other work is in
// separate functions, so that its stack stays small.
func (s *Session) serve(ctx context.Context) {
	s.log("xmpp session bound", "device", s.login.Device)
	account := s.srv.accounts.join(s.Account(), &s.srv.cfg)
	defer s.srv.accounts.leave(s.Account())

	work, stopWork := context.WithCancel(context.WithoutCancel(ctx))
	defer stopWork()
	s.stream().raw.SetReadDeadline(time.Time{}) // that of the negotiation
	stop := context.AfterFunc(ctx, func() { s.Close(stream.SystemShutdown) })
	defer stop()
	s.begin(work)
	defer s.keepalive()()
	err := s.receive(account)
	for s.awaitReturn(err) {
		err = s.receive(account)
	}
	close(s.read)
	s.finish(ctx, err, stopWork)
	s.end()
}

// begin answers the bind request and starts the writer and the worker.
func (s *Session) begin(work context.Context) {
	if err := s.stream().write(s.answer); err != nil {
		s.abort()
	}
	s.answer = nil
	s.in.open(func(in inbound) { s.handle(work, in) })
	s.serving.Store(true)
	s.signal()
}

// end waits until everything is written, and tells the handler that the session is over.
func (s *Session) end() {
	<-s.flushed
	s.stream().left.Set()
	s.mu.Lock()
	s.state = dead
	reason := "closed"
	if s.final != nil {
		reason = s.final.Err
	}
	s.mu.Unlock()
	s.srv.remove(s)
	s.srv.handler.End(s)
	close(s.ended)
	s.log("xmpp session over", "reason", reason)
	s.writer.Close()
}

func (s *Session) log(what, key, value string) {
	s.srv.log.Info(what, "staff", s.Account(), "session", s.id, key, value)
}
