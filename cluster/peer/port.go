// SPDX-License-Identifier: Apache-2.0

// Package peer connects the nodes of a desk. Each node has one TLS port for all of this traffic.
//
// Both sides prove which node they are by a certificate of the desk's own authority (mutual TLS 1.3). The first byte
// that a caller sends says what the connection is for: raft, forwarded commands, hints, files, questions of the staff's XMPP
// clients, a new key of the desk. A byte that this version doesn't know is refused with a sentence.
package peer

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"refdesk/cluster/blob"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/wire"
)

// The purposes of a connection, its first byte.
const (
	raftByte    = 'R'
	forwardByte = 'F'
	hintByte    = 'H'
	blobByte    = 'B'
	relayByte   = 'Q'
	keyByte     = 'K'
	joinByte    = 'J' // never sent: those who join have a protocol of their own
)

// Limits on connections.
const (
	handshakeTime = 5 * time.Second // for the handshake and the first byte
	maxHandshakes = 64              // connections that haven't proved yet who they are from
	dialTime      = 2 * time.Second
	keepAlive     = 5 * time.Second
	lostAfter     = 10 * time.Second // unacknowledged data
	raftBacklog   = 16
	forwardLimit  = 1024 // commands of one peer that are worked on at once
)

// Config configures a Port. Of it, only the peers change while the port is open (SetPeers).
type Config struct {
	ID       string
	Listener net.Listener      // where the others reach this node
	Peers    map[string]string // host:port by node id; this node may be among them
	Identity *Identity
	// Removed is called when another node says that this one was removed from the desk. nil = it is only logged.
	Removed func(by string)
	// Joining answers a machine that wants to become a node. Its error is a sentence that is shown there. nil = nobody can
	// join through this node.
	Joining func(ctx context.Context, r JoinRequest) (JoinReply, error)
	// Forwarded answers a command that another node forwards. It may block; many calls run at once.
	Forwarded func(ctx context.Context, from string, r wire.Request) wire.Reply
	// Hinted is called with each hint from another node. It must not block.
	Hinted func(from string, h wire.Hint)
	// Asked delivers a question from a session on another node to a session here. Calls come one after the other, in order.
	// The function that it returns waits for the answer, and many of those run at once; it returns nil if there is no such
	// session, or no answer by the end of ctx. nil = questions are refused.
	Asked func(ctx context.Context, from string, s wire.Stanza) (answer func() (xml []byte))
	// Key returns a key of the desk by its SHA-256 in hex, for a node that lacks it; nil if there is none. It may be nil.
	Key func(hash string) []byte
	// Blobs are this node's files, which others push and pull; nil = requests for files are refused.
	Blobs *blob.Store
	Log   *slog.Logger
}

// Port is the one port on which a node talks to the others, with its connections to them.
type Port struct {
	cfg           Config
	handshakeTime time.Duration // for the handshake and the first byte
	blobTime      time.Duration // for a chunk of a file to pass
	relayTime     time.Duration // for the answer to a question
	ctx           context.Context
	cancel        context.CancelFunc
	wg            sync.WaitGroup
	raft          chan net.Conn
	handshakes    chan struct{} // one token per connection that hasn't proved yet who it is from

	join chan struct{} // one token per machine that wants to join

	// A port recognises a connection from itself by a server name that nobody else knows.
	selfName  string
	heardSelf atomic.Bool

	mu      sync.Mutex
	conns   map[net.Conn]accepted // to be closed at the end
	peers   map[string]*remote    // by node
	removed map[string]bool       // nodes that were removed from the desk

	acceptUnknown bool // see AcceptUnknown
}

// accepted says who is at the other end of a connection, once that is known.
type accepted struct {
	from  string // node
	chain []*x509.Certificate
}

// remote is another node, with what sends to it and the limits on what it may ask.
type remote struct {
	port *Port
	id   string
	addr string          // guarded by Port.mu
	ctx  context.Context // ends when the node stops being a peer
	end  context.CancelFunc

	dialling sync.Mutex // guards forward
	forward  *session
	hints    chan []byte // frames
	relay    *relay

	blobs chan struct{} // one token per exchange about a file
	asked chan struct{} // one token per question that it waits for
	pace  *rate.Limiter // of its questions
}

// Open starts to listen.
func Open(cfg Config) *Port { return open(cfg, handshakeTime) }

func open(cfg Config, limit time.Duration) *Port {
	p := &Port{
		cfg: cfg, handshakeTime: limit, raft: make(chan net.Conn, raftBacklog), handshakes: make(chan struct{}, maxHandshakes),
		conns: map[net.Conn]accepted{}, peers: map[string]*remote{}, removed: map[string]bool{}, blobTime: 2 * limit,
		relayTime: 2 * limit, join: make(chan struct{}, joinsAtOnce), selfName: strings.ToLower(rand.Text()) + ".refdesk",
	}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	p.SetPeers(cfg.Peers, nil)
	p.wg.Go(p.accept)
	return p
}

// Close ends all connections and waits for their goroutines. It may be called twice.
func (p *Port) Close() error {
	p.cancel()
	err := p.cfg.Listener.Close()
	if errors.Is(err, net.ErrClosed) {
		err = nil
	}
	p.mu.Lock()
	for c := range p.conns {
		c.Close()
	}
	p.mu.Unlock()
	p.wg.Wait()
	for {
		select {
		case c := <-p.raft:
			c.Close()
		default:
			return err
		}
	}
}

// spawn runs f in a goroutine for which Close waits. It reports false when the port is closing.
func (p *Port) spawn(f func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ctx.Err() != nil {
		return false
	}
	p.wg.Go(f)
	return true
}

func (p *Port) accept() {
	config, joining := p.cfg.Identity.server(p.known), p.cfg.Identity.joining()
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if hello.ServerName == p.selfName {
			p.heardSelf.Store(true)
		}
		if p.cfg.Joining != nil && slices.Contains(hello.SupportedProtos, joinProtocol) {
			return joining, nil
		}
		return nil, nil
	}
	for {
		select {
		case p.handshakes <- struct{}{}:
		case <-p.ctx.Done():
			return
		}
		conn, err := p.cfg.Listener.Accept()
		if err != nil {
			<-p.handshakes
			if p.ctx.Err() != nil {
				return
			}
			// Out of descriptors, most likely: let others close some.
			p.cfg.Log.Warn("accept a peer's connection", "err", err)
			if !lifetime.Sleep(p.ctx, 100*time.Millisecond) {
				return
			}
			continue
		}
		if !p.track(conn) {
			<-p.handshakes
			conn.Close()
			return
		}
		p.wg.Go(func() { p.serveConn(conn, config) })
	}
}

// track records an accepted connection, so that Close can close it. It reports false when the port is closing.
func (p *Port) track(c net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ctx.Err() != nil {
		return false
	}
	p.conns[c] = accepted{}
	return true
}

func (p *Port) untrack(c net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, c)
}

// serveConn finds out which node a connection is from and what it is for, and serves it.
func (p *Port) serveConn(raw net.Conn, config *tls.Config) {
	conn, from, purpose, err := p.handshake(raw, config)
	<-p.handshakes
	if err == nil && from != "" && !p.from(raw, accepted{from, conn.ConnectionState().PeerCertificates}) {
		p.refuse(conn, removedText)
		err = fmt.Errorf("node %s was removed from the desk", from)
	}
	if err == nil && purpose == raftByte {
		select {
		case p.raft <- &closeNotifier{Conn: conn, done: func() { p.untrack(raw) }}:
			return // raft owns it now
		case <-p.ctx.Done():
		}
	}
	defer p.untrack(raw)
	defer raw.Close()
	switch {
	case err != nil: // turned away
	case purpose == joinByte:
		p.serveJoin(conn)
	case purpose == forwardByte:
		err = p.serveRequests(conn, from)
	case purpose == hintByte:
		err = p.serveHints(conn, from)
	case purpose == relayByte && p.cfg.Asked != nil:
		err = p.serveStanzas(conn, from)
	case purpose == keyByte && p.cfg.Key != nil:
		p.serveKey(conn)
	case purpose == blobByte && p.cfg.Blobs != nil:
		p.serveBlob(conn, from)
	case purpose != raftByte:
		p.cfg.Log.Info("peer asks for what this program doesn't know", "node", from, "purpose", int(purpose))
		p.refuse(conn, "this node doesn't know what the connection is for; upgrade it")
	}
	if err != nil && p.ctx.Err() == nil && !errors.Is(err, io.EOF) {
		p.cfg.Log.Debug("a connection is turned away or breaks", "node", from, "remote", raw.RemoteAddr().String(), "err", err)
	}
}

// refuse sends the reason. It then reads what the other side has sent already: closing at once would reset the connection, and
// the reason could get lost.
func (p *Port) refuse(conn *tls.Conn, why string) {
	_ = conn.SetDeadline(time.Now().Add(p.handshakeTime))
	_, _ = conn.Write(wire.AppendRefusal(nil, why))
	_ = conn.CloseWrite()
	_, _ = io.Copy(io.Discard, io.LimitReader(conn, 64<<10))
}

// handshake does the TLS handshake and reads the purpose, both within handshakeTime.
func (p *Port) handshake(raw net.Conn, config *tls.Config) (*tls.Conn, string, byte, error) {
	setKeepAlive(raw)
	if err := raw.SetDeadline(time.Now().Add(p.handshakeTime)); err != nil {
		return nil, "", 0, err
	}
	conn := tls.Server(raw, config)
	if err := conn.HandshakeContext(p.ctx); err != nil {
		return nil, "", 0, err
	}
	if conn.ConnectionState().NegotiatedProtocol == joinProtocol {
		return conn, "", joinByte, raw.SetDeadline(time.Time{})
	}
	var purpose [1]byte
	if _, err := conn.Read(purpose[:]); err != nil {
		return nil, "", 0, err
	}
	if purpose[0] == joinByte {
		return nil, "", 0, errors.New("a node of the desk wants to join it")
	}
	from := nodeOf(conn.ConnectionState().PeerCertificates[0])
	return conn, from, purpose[0], raw.SetDeadline(time.Time{})
}

// dial connects to a node for a purpose.
func (p *Port) dial(ctx context.Context, to string, purpose byte) (*tls.Conn, error) {
	addr := p.address(to)
	if addr == "" {
		return nil, fmt.Errorf("node %q is not of this desk", to)
	}
	ctx, cancel := context.WithTimeout(ctx, dialTime)
	defer cancel()
	raw, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	setKeepAlive(raw)
	conn := tls.Client(raw, p.cfg.Identity.client(to))
	err = conn.HandshakeContext(ctx)
	if err == nil {
		_, err = conn.Write([]byte{purpose})
	}
	if err != nil {
		raw.Close()
		return nil, fmt.Errorf("connect to node %s: %w", to, err)
	}
	return conn, nil
}

// setKeepAlive makes a connection notice within seconds that the other side is gone.
func setKeepAlive(c net.Conn) {
	if t, ok := c.(*net.TCPConn); ok {
		_ = t.SetKeepAliveConfig(net.KeepAliveConfig{Enable: true, Idle: keepAlive, Interval: keepAlive, Count: 2})
	}
}

// closeNotifier calls done whenever the connection is closed.
type closeNotifier struct {
	net.Conn
	done func()
}

func (o *closeNotifier) Close() error {
	o.done()
	return o.Conn.Close()
}
