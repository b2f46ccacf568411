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
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
)

// Session is a bound stream of a member of staff. Its methods may be called concurrently, even
// after it has ended, and none of them blocks.
type Session struct {
	st         atomic.Pointer[xmlStream]
	resumes    chan resumeRequest // read by the reader while detached
	srv        *Server
	id         string
	login      auth.Login
	requested  string // resource that the client asked for
	generated  bool   // the server chose the resource
	jid        atomic.Pointer[string]
	bindResult []byte // written before the queue

	writer     *lifetime.Worker
	serving    atomic.Bool // bindResult has been written
	inactive   atomic.Bool
	writerDone bool        // the stream is closed; only the writer uses it
	timer      *time.Timer // runs checkAlive

	readerDone chan struct{} // closed when the reader has stopped
	flushed    chan struct{} // closed when nothing more will be written
	ended      chan struct{} // closed after Handler.End
	in         inbox

	reading     context.Context // cancelled to stop the reader
	stopReading context.CancelFunc

	mu          sync.Mutex
	out         outbound
	sm          smState
	state       state
	closeReason *stream.Error // if state is closing: the reason, nil for a normal end

	endedByClient bool // the client has closed the stream first
}

type state uint8

const (
	open    state = iota
	closing       // Send fails; the writer flushes and closes the stream
	dead          // nothing more is written
)

func newSession(st *xmlStream, resource string) *Session {
	s := &Session{
		resumes: make(chan resumeRequest), srv: st.srv, id: xmpp.NewID(), login: st.login, requested: resource,
		readerDone: make(chan struct{}), flushed: make(chan struct{}), ended: make(chan struct{}),
	}

	s.st.Store(st)
	s.writer = lifetime.NewWorker(s.write)
	s.reading, s.stopReading = context.WithCancel(context.Background())
	s.SetResource(resource)
	return s
}

func (s *Session) stream() *xmlStream { return s.st.Load() }

// ID returns 128 random bits in hex, unique on the desk. It is also the stream-management id, so
// that another node can look up a resumed session without further replicated data.
func (s *Session) ID() string { return s.id }

// Account returns the staff account, which is the JID's localpart.
func (s *Session) Account() string { return s.login.Account }

// Device returns the name and creation time of the device password used to authenticate.
func (s *Session) Device() (name string, made desk.Time) { return s.login.Device, s.login.Made }

// Domain returns the domain of the accounts.
func (s *Session) Domain() string { return s.srv.cfg.Domain }

// Bare returns the bare JID.
func (s *Session) Bare() string { return s.login.Account + "@" + s.srv.cfg.Domain }

// JID returns the full JID.
func (s *Session) JID() string { return *s.jid.Load() }

// Resource returns the resource: until SetResource the requested one, then the granted one.
func (s *Session) Resource() string { return strings.TrimPrefix(s.JID(), s.Bare()+"/") }

// SetResource sets the resource, which must be valid. Only Handler.Bind may call it.
func (s *Session) SetResource(resource string) { s.jid.Store(new(s.Bare() + "/" + resource)) }

// Close ends the stream with a stream error once the queued stanzas are written. It does not block,
// and has no effect on a session that is already closing.
func (s *Session) Close(reason stream.Error) {
	s.mu.Lock()
	if s.sm.enabled { // skip queued inbound stanzas: the client will resend them
		s.in.dropMode.CompareAndSwap(dropNothing, dropNumbered)
	}
	s.mu.Unlock()

	s.close(&reason)
}

// SignedOut reports whether the session ended because the user signed out or lost access. Otherwise
// the client is likely to reconnect soon.
func (s *Session) SignedOut() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.endedByClient || (s.closeReason != nil && s.closeReason.Is(stream.NotAuthorized))
}

// Inactive reports whether the client last said that it is not in use (XEP-0352).
func (s *Session) Inactive() bool { return s.inactive.Load() }

// Done returns a channel that is closed when the session has ended and Handler.End has returned.
func (s *Session) Done() <-chan struct{} { return s.ended }

func (s *Session) close(e *stream.Error) {
	s.mu.Lock()
	if s.state == open {
		s.state = closing
		s.closeReason = e
	}
	s.mu.Unlock()
	s.wakeWriter()
}

// abort ends the session without a stream error, for a broken or stalled connection.
func (s *Session) abort() {
	s.mu.Lock()
	was := s.state
	s.state = dead
	s.mu.Unlock()
	if was != dead {
		s.stopReading()
		s.stream().raw.Close() // wakes the reader and the writer
	}

	s.wakeWriter()
}

// wakeWriter starts the writer, once the bind result has been sent.
func (s *Session) wakeWriter() {
	if s.serving.Load() {
		s.writer.Wake()
	}
}

// serve runs the session until it ends. Its goroutine is the reader, the only one of an idle
// session. All other work is in separate functions, so that its stack stays small.
func (s *Session) serve(ctx context.Context) {
	s.log("xmpp session bound", "device", s.login.Device)
	account := s.srv.accounts.acquire(s.Account(), &s.srv.cfg)
	defer s.srv.accounts.release(s.Account())

	work, stopWork := context.WithCancel(context.WithoutCancel(ctx))
	defer stopWork()
	s.stream().raw.SetReadDeadline(time.Time{}) // clear the negotiation deadline
	stop := context.AfterFunc(ctx, func() { s.Close(stream.SystemShutdown) })
	defer stop()

	s.begin(work)
	defer s.keepalive()()

	err := s.receive(account)
	for s.awaitResume(err) {
		err = s.receive(account)
	}

	close(s.readerDone)
	s.finish(ctx, err, stopWork)
	s.end()
}

// begin answers the bind request and starts the writer and the worker.
func (s *Session) begin(work context.Context) {
	if err := s.stream().write(s.bindResult); err != nil {
		s.abort()
	}
	s.bindResult = nil
	s.in.open(func(in inbound) { s.handle(work, in) })
	s.serving.Store(true)
	s.wakeWriter()
}

// end waits until everything is written, and tells the handler that the session is over.
func (s *Session) end() {
	<-s.flushed
	s.stream().released.Set()

	s.mu.Lock()
	s.state = dead
	reason := "closed"
	if s.closeReason != nil {
		reason = s.closeReason.Err
	}
	s.mu.Unlock()

	s.srv.remove(s)
	s.srv.handler.End(s)
	close(s.ended)
	s.log("xmpp session ended", "reason", reason)
	s.writer.Close()
}

func (s *Session) log(what, key, value string) {
	s.srv.log.Info(what, "staff", s.Account(), "session", s.id, key, value)
}
