// SPDX-License-Identifier: Apache-2.0

// Package c2s is the stream layer of the embedded XMPP server (RFC 6120): listeners, TLS, sign-in, resource binding, stream
// management (XEP-0198) and the orderly end of streams. What stanzas mean is up to its Handler.
//
// Once its session is bound, a connection has one goroutine, which reads. Two more exist only while there is something to do:
// one passes stanzas to the handler, one after another, and one writes. Neither the handler nor other sessions ever wait for a
// client's socket: sending puts bytes into a bounded queue, and if the queue overflows only that session ends.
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

	"refdesk/gateway/account"
	"refdesk/gateway/limit"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Handler processes the stanzas of all streams. Its methods are called from the goroutines of the sessions, some of them
// concurrently for the same session (Acked while Stanza runs).
type Handler interface {
	// Bind registers the session; the client gets its answer when Bind returns, so it returns after the commit.
	// Session.Resource is what the client asked for (or a random one); Session.Grant changes it. A *xmpp.StanzaError is
	// given to the client as it is, any other error as internal-server-error; the client may try again on the same stream,
	// with the same Session.ID if it asks for the same resource. A session whose Bind failed is never seen again
	// otherwise: End is not called.
	Bind(ctx context.Context, s Stream) error
	// Stanza handles one message, presence or iq from the client, in order, one at a time; it returns when the stanza is
	// finished: committed, refused or answered. num is the stanza's number counted from <enable/> (XEP-0198 §4), 0 while
	// stream management is off. The element's from is the session's full address; the handler owns the element. The
	// stanza counts as finished when it returns.
	Stanza(ctx context.Context, s Stream, el *element.Element, num uint32)
	// Acked reports the tokens of outbound stanzas that the client has received: it has acknowledged them, or, without stream
	// management, answered a later ping. It must not block.
	Acked(s Stream, tokens []any)
	// End reports that the stream has ended, after the last call of Stanza. It is called exactly once for every session whose
	// Bind succeeded. What Acked hasn't reported by then may not have arrived.
	End(s Stream)
	// Lost reports that the client's connection is broken. If the client returns within five minutes, Back is called,
	// otherwise End. Until then stanzas are kept for the client, except those with the hint no-store. Neither method may block.
	Lost(s Stream)
	Back(s Stream)
	// Resume answers an attempt to resume a session that this node can't continue. It returns how many stanzas of that earlier
	// session of the account the desk has finished, on any node. ok is false if the desk doesn't know the session.
	Resume(ctx context.Context, account, smID string) (h uint32, ok bool)
}

// Stream is a connection to a member of staff, as a Handler sees it: a Session, or somebody on the library's own XMPP server.
// Its methods are described at Session.
type Stream interface {
	ID() string
	Account() string
	Bare() string
	JID() string
	Resource() string
	Grant(resource string)
	Send(el *element.Element, token any) error
	Close(reason stream.Error)
	Done() <-chan struct{}
}

// Authenticator checks sign-ins; account.Service implements it.
type Authenticator interface {
	// Mechanisms lists the names of SASL mechanisms to offer, the best first.
	Mechanisms() []string
	// Begin starts an exchange. Its errors, and those of the exchange, are *account.Failure.
	Begin(mechanism string, remote netip.Addr) (account.Exchange, error)
}

// Times and limits of all streams.
const (
	idleTime   = time.Minute      // of silence before the client is pinged
	answerTime = 30 * time.Second // for the answer to that ping, and for acks
	resumeTime = 5 * time.Minute  // for a client to return after its connection broke
	drainTime  = 10 * time.Second // for handling the stanzas received before the end of the stream

	bytesBeforeSignIn = 16 << 10 // of a stanza
)

// Config configures a Server. Zero values mean the defaults given.
type Config struct {
	Domain string // of the accounts; streams to any other are refused
	// TLS holds the certificates. Without it there is no STARTTLS, no direct TLS and, unless PlainSASL, no sign-in.
	TLS *tls.Config
	// PlainSASL allows signing in without TLS. It is only for loopback, and only if the configuration says so explicitly.
	PlainSASL bool
	// Features are announced after sign-in, in addition to those of the stream layer: entity capabilities, roster versions.
	Features []*element.Element

	After element.Limits // after sign-in; default 256 KiB per stanza

	Negotiation time.Duration // from the connection to the bound session; default 30 s
	Write       time.Duration // for each write; default 10 s

	QueueStanzas int // outbound; default 1,024
	QueueBytes   int // outbound; default 4 MiB

	StanzaRate  rate.Limit // inbound stanzas per second, for a session and for all sessions of an account; default 50
	StanzaBurst int        // default 500

	// MaxStreams limits the streams that haven't signed in yet; a quarter of them may come from one network. Further
	// connections are closed at once. Default 1,024.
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
	ErrClosed   = errors.New("c2s: session is over")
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
		return nil, errors.New("c2s: neither TLS nor sign-in without it: nobody could sign in")
	}
	s := &Server{cfg: cfg, auth: auth, handler: h, log: cfg.Log, sessions: make(map[string]*Session)}
	s.unauthenticated, s.strangers = limit.NewSlots(cfg.MaxStreams), limit.NewSlots(max(1, cfg.MaxStreams/4))
	s.accounts.paces = make(map[string]*accountPace)
	if cfg.TLS != nil {
		s.starttls = cfg.TLS.Clone()
		s.starttls.NextProtos = nil
		s.starttls.MinVersion = max(s.starttls.MinVersion, tls.VersionTLS12) // RFC 7590 §3, RFC 9325
		s.direct = s.starttls.Clone()
		s.direct.NextProtos = []string{"xmpp-client"} // XEP-0368 §3; clients without ALPN are let in
	}
	return s, nil
}
