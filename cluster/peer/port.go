// SPDX-License-Identifier: Apache-2.0

// Package peer is the transport between nodes. All traffic uses one port, with mutual TLS 1.3 under
// the desk's own CA.
//
// The first byte of a connection selects its purpose: Raft, forwarded commands, hints (ephemeral
// messages), files, relayed XMPP IQs, key distribution or the conversion of old data. An unknown
// purpose gets a refusal frame.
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
	"refdesk/cluster/lib/lifetime"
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
	joinByte    = 'J' // never sent; joins are selected by ALPN

	conversionByte = 'C'
)

// Limits on connections.
const (
	handshakeTimeout = 5 * time.Second // for the handshake and the first byte
	maxHandshakes    = 64              // concurrent unauthenticated connections
	dialTimeout      = 2 * time.Second
	keepAlive        = 5 * time.Second
	writeTimeout     = 10 * time.Second
	raftBacklog      = 16
	forwardLimit     = 1024 // concurrent forwarded commands per connection
)

// Config configures a Port. Only the peers can be changed later, with SetPeers.
type Config struct {
	ID       string
	Listener net.Listener      // where the others reach this node
	Peers    map[string]string // host:port by node id; this node may be among them
	Identity *Identity
	// Removed is called when another node says that this one was removed from the desk. nil = it is
	// only logged.
	Removed func(by string)
	// Joining handles a join request. Its error text is shown on the joining machine. If it is nil,
	// joins are not accepted.
	Joining func(ctx context.Context, r JoinRequest) (JoinReply, error)
	// Forwarded answers a command that another node forwards. It may block; many calls run concurrently.
	Forwarded func(ctx context.Context, from string, r wire.Request) wire.Reply
	// Hinted is called with each hint from another node. It must not block.
	Hinted func(from string, h wire.Hint)
	// Asked delivers a relayed IQ request to a local session. Calls for one peer are sequential and
	// in order. The returned function, which runs concurrently with others, waits for the response.
	// It returns nil if there is no such session or ctx is done first. If Asked is nil, requests
	// are rejected.
	Asked func(ctx context.Context, from string, s wire.Stanza) (answer func() (xml []byte))
	// Key looks up a desk key by its hex SHA-256, returning nil if it is unknown. Optional.
	Key func(hash string) []byte
	// Blobs are this node's files, which others push and pull; nil = requests for files are refused.
	Blobs *blob.Store
	// Conversion answers nodes that wait for converted data. Optional. With OnlyConversion, the port
	// refuses every other purpose.
	Conversion     Conversion
	OnlyConversion bool

	Log *slog.Logger
}

// Port is a node's peer listener, together with its connections to other nodes.
type Port struct {
	cfg              Config
	handshakeTimeout time.Duration // for the handshake and the first byte
	chunkTimeout     time.Duration // for transferring one chunk of a file
	relayTimeout     time.Duration // for the response to a relayed IQ
	ctx              context.Context
	cancel           context.CancelFunc
	wg               sync.WaitGroup
	raft             chan net.Conn
	handshakes       chan struct{} // semaphore for unauthenticated connections

	joinSlots chan struct{} // semaphore for join requests

	// A random SNI name lets HasDuplicate recognise a connection to this same port.
	selfName    string
	reachedSelf atomic.Bool

	mu      sync.Mutex
	conns   map[net.Conn]connIdentity // to be closed at the end
	peers   map[string]*remote        // by node
	removed map[string]bool           // nodes that were removed from the desk

	acceptUnknown bool // see AcceptUnknown
}

// connIdentity identifies the remote end of a connection. It is zero before authentication.
type connIdentity struct {
	from  string // node
	chain []*x509.Certificate
}

// remote holds the outgoing connections to one peer, and the limits on its requests.
type remote struct {
	port   *Port
	id     string
	addr   string          // guarded by Port.mu
	ctx    context.Context // ends when the node stops being a peer
	cancel context.CancelFunc

	dialling sync.Mutex // guards forward
	forward  *session
	hints    chan []byte // frames
	relay    *relay

	blobSlots    chan struct{} // semaphore for its blob requests
	relaySlots   chan struct{} // semaphore for its relayed IQs
	relayLimiter *rate.Limiter
}

// Open starts to listen.
func Open(cfg Config) *Port { return open(cfg, handshakeTimeout) }

func open(cfg Config, timeout time.Duration) *Port {
	p := &Port{
		cfg:              cfg,
		handshakeTimeout: timeout,
		raft:             make(chan net.Conn, raftBacklog),
		handshakes:       make(chan struct{}, maxHandshakes),
		conns:            map[net.Conn]connIdentity{},
		peers:            map[string]*remote{},
		removed:          map[string]bool{},
		chunkTimeout:     2 * timeout,
		relayTimeout:     2 * timeout,
		joinSlots:        make(chan struct{}, maxConcurrentJoins),
		selfName:         strings.ToLower(rand.Text()) + ".refdesk",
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
	config := p.cfg.Identity.serverConfig(p.mayConnect)
	joining := p.cfg.Identity.joinConfig()
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if hello.ServerName == p.selfName {
			p.reachedSelf.Store(true)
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

// track records an accepted connection, so that Close can close it. It reports false when the port
// is closing.
func (p *Port) track(c net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ctx.Err() != nil {
		return false
	}
	p.conns[c] = connIdentity{}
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
	if err == nil && from != "" && !p.identify(raw, connIdentity{from, conn.ConnectionState().PeerCertificates}) {
		p.refuse(conn, removedText)
		err = fmt.Errorf("node %s was removed from the cluster", from)
	}

	if err == nil && p.cfg.OnlyConversion && purpose != conversionByte {
		p.refuse(conn, convertingText)
		err = errors.New("the data is not converted yet")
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
	case err != nil: // logged below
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
	case purpose == conversionByte && p.cfg.Conversion != nil:
		err = p.serveConversion(conn)
	case purpose != raftByte:
		p.cfg.Log.Info("peer requested an unsupported connection type", "node", from, "purpose", int(purpose))
		p.refuse(conn, "this node doesn't support the connection type; upgrade it")
	}

	if err != nil && p.ctx.Err() == nil && !errors.Is(err, io.EOF) {
		p.cfg.Log.Debug("peer connection rejected or lost", "node", from, "remote", raw.RemoteAddr().String(), "err", err)
	}
}

// refuse sends the reason. It then reads what the other side has sent already: closing at once
// would reset the connection, and the reason could get lost.
func (p *Port) refuse(conn *tls.Conn, why string) {
	_ = conn.SetDeadline(time.Now().Add(p.handshakeTimeout))
	_, _ = conn.Write(wire.AppendRefusal(nil, why))
	_ = conn.CloseWrite()
	_, _ = io.Copy(io.Discard, io.LimitReader(conn, 64<<10))
}

// handshake does the TLS handshake and reads the purpose, both within handshakeTimeout.
func (p *Port) handshake(raw net.Conn, config *tls.Config) (*tls.Conn, string, byte, error) {
	setKeepAlive(raw)
	if err := raw.SetDeadline(time.Now().Add(p.handshakeTimeout)); err != nil {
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
		return nil, "", 0, errors.New("join request from an existing member")
	}

	from := nodeOf(conn.ConnectionState().PeerCertificates[0])
	return conn, from, purpose[0], raw.SetDeadline(time.Time{})
}

// dial connects to a node for a purpose.
func (p *Port) dial(ctx context.Context, to string, purpose byte) (*tls.Conn, error) {
	addr := p.address(to)
	if addr == "" {
		return nil, fmt.Errorf("node %q is not a member of this cluster", to)
	}

	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()

	raw, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}

	setKeepAlive(raw)
	conn := tls.Client(raw, p.cfg.Identity.clientConfig(to))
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

func (c *closeNotifier) Close() error {
	c.done()
	return c.Conn.Close()
}
