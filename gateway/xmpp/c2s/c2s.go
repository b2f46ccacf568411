// SPDX-License-Identifier: Apache-2.0

// Package c2s is the stream layer of the built-in XMPP server (RFC 6120): listeners, TLS, SASL,
// resource binding, stream management (XEP-0198) and graceful shutdown. A Handler interprets the
// stanzas.
//
// An idle session has one goroutine, the reader. Two more start on demand: a worker that passes
// stanzas to the handler in order, and a writer. Sending never blocks on a socket. It appends to a
// bounded queue, and an overflow ends only that session.
package c2s

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net/netip"
	"time"

	"golang.org/x/time/rate"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/limit"
)

// Handler processes the stanzas of all streams. Its methods are called from the goroutines of the
// sessions, some of them concurrently for the same session (Acked while Stanza runs).
type Handler interface {
	// Bind registers the session and returns once that is committed; the client then gets its
	// response. Session.Resource is the requested or a random resource, which Session.SetResource
	// overrides.
	//
	// A *xmpp.StanzaError is sent to the client unchanged, and any other error as
	// internal-server-error. The client may retry, and keeps its Session.ID if it requests the same
	// resource. End is not called after a failed Bind.
	Bind(ctx context.Context, s Stream) error
	// Stanza handles one message, presence or IQ. Calls for a session are sequential. The stanza is
	// acknowledged when Stanza returns, so it must be committed, rejected or answered by then. num
	// is its XEP-0198 §4 sequence number, or 0 without stream management. The handler owns el,
	// whose "from" is the session's full JID.
	Stanza(ctx context.Context, s Stream, el *element.Element, num uint32)
	// Acked reports the tokens of outbound stanzas that the client has received: it has
	// acknowledged them, or, without stream management, answered a later ping. It must not block.
	Acked(s Stream, tokens []any)
	// End is called exactly once for every bound session, after the last call to Stanza. Outbound
	// stanzas not yet reported to Acked may have been lost.
	End(s Stream)
	// Lost reports that a resumable session's connection broke. Back follows if the client resumes
	// within five minutes, otherwise End. Meanwhile stanzas are queued, except those with a
	// no-store hint. Neither method may block.
	Lost(s Stream)
	Back(s Stream)
	// Resume handles a request to resume a session that this node cannot continue. It returns the
	// number of that session's stanzas that were handled, on any node. ok is false if the session
	// is unknown.
	Resume(ctx context.Context, account, smID string) (h uint32, ok bool)
}

// Stream is a Handler's view of a staff connection: either a Session or a user on the component
// link. See Session for the methods.
type Stream interface {
	ID() string
	Account() string
	Bare() string
	JID() string
	Resource() string
	SetResource(resource string)
	Send(el *element.Element, token any) error
	HasQueued(ctx context.Context, timer <-chan time.Time, match func(*element.Element) bool) bool
	Close(reason stream.Error)
	Done() <-chan struct{}
}

// Authenticator checks sign-ins; auth.Service implements it.
type Authenticator interface {
	// Mechanisms lists the names of SASL mechanisms to offer, the best first.
	Mechanisms() []string
	// Begin starts an exchange. Its errors, and those of the exchange, are *auth.Failure.
	Begin(mechanism string, remote netip.Addr) (auth.Exchange, error)
}

// Timeouts and limits for all streams.
const (
	idleTimeout     = time.Minute      // of silence before the client is pinged
	responseTimeout = 30 * time.Second // for the answer to that ping, and for acks
	resumeTimeout   = 5 * time.Minute  // for resuming after a broken connection
	drainTimeout    = 10 * time.Second // for handling the stanzas received before the end of the stream

	maxPreAuthBytes = 16 << 10 // stanza size limit before authentication
)

// Config configures a Server. Zero values mean the defaults given.
type Config struct {
	Domain string // streams to any other domain are rejected
	// TLS holds the certificates. Without it there is no STARTTLS, no direct TLS and, unless
	// PlainSASL, no sign-in.
	TLS *tls.Config
	// PlainSASL allows signing in without TLS. It is only for loopback, and only if the
	// configuration says so explicitly.
	PlainSASL bool
	// Features are announced after sign-in, in addition to those of the stream layer: entity
	// capabilities, roster versions.
	Features []*element.Element

	After element.Limits // parser limits after authentication; default 256 KiB per stanza

	Negotiation time.Duration // timeout from accept to bind; default 30 s
	Write       time.Duration // timeout for each write; default 10 s

	// ResumeTimeout returns how long a broken stream can be resumed (XEP-0198); default 5 min.
	ResumeTimeout func() time.Duration

	QueueStanzas int // outbound; default 1,024
	QueueBytes   int // outbound; default 4 MiB

	StanzaRate  rate.Limit // inbound stanzas per second, for a session and for all sessions of an account; default 50
	StanzaBurst int        // default 500

	// MaxStreams limits unauthenticated streams; one network may use a quarter of them. Excess
	// connections are closed immediately. The default is 1,024.
	MaxStreams int

	Log *slog.Logger // default: discard
}

func (c Config) withDefaults() Config {
	c.After.Bytes = cmp.Or(c.After.Bytes, element.DefaultLimits().Bytes)
	c.Negotiation = cmp.Or(c.Negotiation, 30*time.Second)
	c.Write = cmp.Or(c.Write, 10*time.Second)
	c.QueueStanzas = cmp.Or(c.QueueStanzas, 1024)
	c.QueueBytes = cmp.Or(c.QueueBytes, 4<<20)
	c.StanzaRate = cmp.Or(c.StanzaRate, 50)
	c.StanzaBurst = cmp.Or(c.StanzaBurst, 500)
	c.MaxStreams = cmp.Or(c.MaxStreams, 1024)
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	return c
}

// Errors of Session.Send.
var (
	ErrClosed   = errors.New("c2s: session has ended")
	ErrOverflow = errors.New("c2s: queue overflow, session ended")
)

// NewServer returns a server. The caller must call Run.
func NewServer(cfg Config, auth Authenticator, h Handler) (*Server, error) {
	domains, err := xmpp.NewDomains(cfg.Domain)
	if err != nil {
		return nil, err
	}

	cfg.Domain = domains.Staff
	cfg = cfg.withDefaults()
	if cfg.TLS == nil && !cfg.PlainSASL {
		return nil, errors.New("c2s: TLS is not configured and plaintext sign-in is disabled, so nobody could sign in")
	}

	s := &Server{cfg: cfg, auth: auth, handler: h, log: cfg.Log, sessions: make(map[string]*Session)}
	s.unauthenticated = limit.NewSlots(cfg.MaxStreams)
	s.perNetwork = limit.NewSlots(max(1, cfg.MaxStreams/4))
	s.accounts.limiters = make(map[string]*accountLimiter)

	if cfg.TLS != nil {
		s.starttls = cfg.TLS.Clone()
		s.starttls.NextProtos = nil
		s.starttls.MinVersion = max(s.starttls.MinVersion, tls.VersionTLS12) // RFC 7590 §3, RFC 9325
		s.direct = s.starttls.Clone()
		s.direct.NextProtos = []string{"xmpp-client"} // XEP-0368 §3; ALPN is optional
	}

	return s, nil
}

func (c *Config) resumeWindow() time.Duration {
	if c.ResumeTimeout == nil {
		return resumeTimeout
	}
	return c.ResumeTimeout()
}
