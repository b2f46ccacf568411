// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"crypto/sha1" // XEP-0114 §3 prescribes it
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"syscall"
	"time"

	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// nsComponent is the default namespace of the link.
const nsComponent = "jabber:component:accept"

const (
	dialTimeout  = 10 * time.Second // for the connection and the handshake
	writeTimeout = 10 * time.Second // for each batch
)

// Refusal is a connection failure, with a message for admins.
type Refusal struct {
	Condition string // of the stream error; "" if there was no answer
	text      string
	occupied  bool // see domainOccupied
}

// Error describes the failure and how to fix it.
func (r *Refusal) Error() string { return r.text }

// refusedWith returns the condition of a Refusal, or "".
func refusedWith(err error) string {
	if r, ok := errors.AsType[*Refusal](err); ok {
		return r.Condition
	}
	return ""
}

// conn is an authenticated connection.
type conn struct {
	net.Conn
	rd          *element.Reader
	fingerprint string // see Fingerprint
}

// maxStanzaBytes limits the size of a stanza from the server.
const maxStanzaBytes = 1 << 20

func newConn(raw net.Conn) *conn {
	return &conn{Conn: raw, rd: element.NewReader(raw, element.Limits{Bytes: maxStanzaBytes})}
}

// Fingerprint hashes the server address, the domains and the secret. Configurations with the same
// fingerprint describe the same link.
func Fingerprint(cfg Config) (string, error) {
	secret, err := cfg.Secret()
	return fingerprint(cfg, secret), err
}

func fingerprint(cfg Config, secret string) string {
	sum := sha256.Sum256([]byte(strings.Join([]string{cfg.Server(), cfg.Domain, cfg.StaffDomain, secret}, "\x00")))
	return hex.EncodeToString(sum[:])
}

// dial connects to the server and authenticates with the secret.
func dial(ctx context.Context, cfg Config) (*conn, error) {
	secret, err := cfg.Secret()
	if err != nil {
		return nil, err
	}

	d := net.Dialer{Timeout: dialTimeout, KeepAliveConfig: net.KeepAliveConfig{
		Enable:   true,
		Idle:     30 * time.Second,
		Interval: 10 * time.Second,
		Count:    3,
	}}

	raw, err := d.DialContext(ctx, "tcp", cfg.Server())
	if err != nil {
		return nil, &Refusal{text: fmt.Sprintf("%s doesn't answer; check that the server is running and has a component port there (%v)", cfg.Server(), err)}
	}

	stop := context.AfterFunc(ctx, func() { _ = raw.SetDeadline(time.Unix(1, 0)) })
	_ = raw.SetDeadline(time.Now().Add(dialTimeout))
	c := newConn(raw)
	c.fingerprint = fingerprint(cfg, secret)
	err = c.handshake(cfg, secret)
	if !stop() {
		err = ctx.Err()
	}
	if err != nil {
		_ = raw.Close()
		return nil, err
	}

	return c, raw.SetDeadline(time.Time{})
}

// handshake opens the stream and authenticates (XEP-0114 §3).
func (c *conn) handshake(cfg Config, secret string) error {
	const header = "<?xml version='1.0'?><stream:stream xmlns='%s' xmlns:stream='%s' to='%s'>"
	if _, err := fmt.Fprintf(c, header, nsComponent, xmpp.NSStream, cfg.Domain); err != nil {
		return notComponentPort(cfg, err)
	}

	root, content, err := c.rd.Open()
	if err == nil && (!root.Is(xmpp.NSStream, "stream") || content != nsComponent) {
		err = errors.New("this one uses the namespace " + content)
	}
	if err != nil {
		return notComponentPort(cfg, err)
	}

	id := root.Attr("id")
	if id != "" {
		sum := sha1.Sum([]byte(id + secret))
		if _, err := c.Write([]byte("<handshake>" + hex.EncodeToString(sum[:]) + "</handshake>")); err != nil {
			return notComponentPort(cfg, err)
		}
	}

	answer, err := c.rd.Next()
	switch {
	case id == "" && isConflictOrClose(answer, err):
		return domainOccupied(cfg)
	case err != nil:
		return notComponentPort(cfg, err)
	case answer.Is(xmpp.NSStream, "error"):
		return explainStreamError(cfg, answer)
	case !answer.Is(nsComponent, "handshake"):
		return notComponentPort(cfg, errors.New("it answers with "+answer.Local))
	}

	return nil
}

// isConflictOrClose reports whether the result of a read is a conflict error, or the end of the stream
// or the connection.
func isConflictOrClose(el *element.Element, err error) bool {
	if err == nil {
		return el.Is(xmpp.NSStream, "error") && el.Child(xmpp.NSStreamErrors, stream.Conflict.Err) != nil
	}
	return errors.Is(err, io.EOF) || errors.Is(err, element.ErrEnd) || errors.Is(err, syscall.ECONNRESET)
}

// domainOccupied explains a stream header without an ID, after which the server closes the connection.
// Openfire answers so while another component has the domain, and if it doesn't accept the domain at
// all. The Refusal has no Condition, so that a new leader keeps retrying quickly.
func domainOccupied(cfg Config) error {
	return &Refusal{occupied: true, text: "another component is connected as " + cfg.Domain +
		", possibly a dead node; if not, check that the server allows this component and has a secret for it"}
}

func notComponentPort(cfg Config, err error) error {
	return &Refusal{text: fmt.Sprintf("%s is not a component port; components use a different port from clients (%v)", cfg.Server(), err)}
}

// explainStreamError converts a stream error to a Refusal.
func explainStreamError(cfg Config, el *element.Element) error {
	var e stream.Error
	if err := el.Decode(&e); err != nil {
		return notComponentPort(cfg, err)
	}

	r := &Refusal{Condition: e.Err}
	switch r.Condition {
	case stream.NotAuthorized.Err:
		r.text = "the server has a different secret for " + cfg.Domain + ", or no component of that name"
	case stream.HostUnknown.Err:
		r.text = "the server has no component " + cfg.Domain + "; add it to its configuration"
	case stream.Conflict.Err:
		r.text = "another component is connected as " + cfg.Domain + ", possibly a dead node; Prosody prefers the newer connection with component_conflict_resolve = \"kick_old\""
	default:
		r.text = "the server closed the connection: " + r.Condition
		if text := el.ChildText(xmpp.NSStreamErrors, "text"); text != "" {
			r.text += ", " + text
		}
	}
	return r
}

// toClientNamespace rewrites a stanza from the component namespace to jabber:client, in place.
func toClientNamespace(el *element.Element) *element.Element {
	if el.Space == nsComponent {
		el.Space = xmpp.NSClient
	}
	for c := range el.Elements() {
		toClientNamespace(c)
	}
	return el
}
