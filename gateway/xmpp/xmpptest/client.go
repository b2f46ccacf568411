// SPDX-License-Identifier: Apache-2.0

// Package xmpptest provides test helpers for the XMPP front end: a raw client that sends exact
// bytes, and drivers for real clients and servers.
package xmpptest

import (
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"os"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Timeout bounds every wait. It is generous, so that it only fires on a hang, even on a slow
// machine.
var Timeout = testenv.Timeout

// Client is a raw XMPP client. Its methods fail the test on any unexpected response, and must be
// called from the test's goroutine.
type Client struct {
	T      testing.TB
	Domain string
	Conn   net.Conn
	JID    string // full JID, set by Bind
	Mute   bool   // Next returns the server's pings instead of answering them
	rd     *element.Reader
}

// New returns a client on a connection.
func New(t testing.TB, conn net.Conn, domain string) *Client {
	c := &Client{T: t, Domain: domain}
	c.use(conn)
	t.Cleanup(func() { c.Conn.Close() })
	return c
}

// Dial connects to a TCP address.
func Dial(t testing.TB, addr, domain string) *Client {
	t.Helper()
	conn, err := net.Dial("tcp", addr)
	check(t, err)
	return New(t, conn, domain)
}

func (c *Client) use(conn net.Conn) {
	c.Conn = conn
	c.rd = element.NewReader(conn, element.Limits{Bytes: 8 << 20})
	conn.SetDeadline(time.Now().Add(Timeout))
}

// Send writes raw XML.
func (c *Client) Send(xml string) {
	c.T.Helper()
	if _, err := c.Conn.Write([]byte(xml)); err != nil {
		c.T.Fatalf("send: %v", err)
	}
}

// Header returns a stream header to a domain.
func Header(domain string) string {
	return "<?xml version='1.0'?><stream:stream xmlns='jabber:client' xmlns:stream='" + xmpp.NSStream +
		"' to='" + domain + "' version='1.0'>"
}

// Open sends a stream header and returns the features that come back.
func (c *Client) Open() *element.Element {
	c.T.Helper()
	c.Send(Header(c.Domain))
	return c.Opened()
}

// Opened reads the server's stream header and the features after it.
func (c *Client) Opened() *element.Element {
	c.T.Helper()
	c.ReadHeader()
	return c.Expect(xmpp.NSStream, "features")
}

// ReadHeader reads the server's stream header.
func (c *Client) ReadHeader() *element.Element {
	c.T.Helper()
	root, content, err := c.rd.Open()
	if err != nil || !root.Is(xmpp.NSStream, "stream") || content != xmpp.NSClient {
		c.T.Fatalf("stream header: %v %q %v", root, content, err)
	}
	return root
}

// Next returns the next element. Unless Mute is set, it answers and skips the server's pings.
func (c *Client) Next() *element.Element {
	c.T.Helper()
	for {
		el, err := c.rd.Next()
		if err != nil {
			c.T.Fatalf("next element: %v", err)
		}
		if c.Mute || !xmpp.IsRequest(el) || el.Attr("from") != c.Domain || el.Child(xmpp.NSPing, "ping") == nil {
			return el
		}
		_, _ = c.Conn.Write([]byte(xmpp.Result(el, nil).String())) // the server may have ended the stream
	}
}

// Expect returns the next element, which must have this name.
func (c *Client) Expect(space, local string) *element.Element {
	c.T.Helper()
	el := c.Next()
	if !el.Is(space, local) {
		c.T.Fatalf("got %s, want %s of %s", el, local, space)
	}
	return el
}

// Skip returns the next element of this name and drops those before it.
func (c *Client) Skip(space, local string) *element.Element {
	c.T.Helper()
	for {
		if el := c.Next(); el.Is(space, local) {
			return el
		}
	}
}

// ExpectStreamError skips to a stream error, checks its condition, and expects the stream and the
// connection to close.
func (c *Client) ExpectStreamError(condition string) *element.Element {
	c.T.Helper()
	e := c.Skip(xmpp.NSStream, "error")
	if e.Child(xmpp.NSStreamErrors, condition) == nil {
		c.T.Fatalf("got %s, want %s", e, condition)
	}
	c.ExpectEnd()
	return e
}

// ExpectEnd reads the end of the stream and of the connection.
func (c *Client) ExpectEnd() {
	c.T.Helper()
	if el, err := c.rd.Next(); !errors.Is(err, element.ErrEnd) {
		c.T.Fatalf("got %v and %v, want the end of the stream", el, err)
	}
	if el, err := c.rd.Next(); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
		c.T.Fatalf("got %v and %v, want the end of the connection", el, err)
	}
}

// StartTLS negotiates TLS on an open stream.
func (c *Client) StartTLS(cfg *tls.Config) {
	c.T.Helper()
	c.Send("<starttls xmlns='" + xmpp.NSStartTLS + "'/>")
	c.Expect(xmpp.NSStartTLS, "proceed")
	c.Handshake(cfg)
}

// Handshake starts TLS on the connection.
func (c *Client) Handshake(cfg *tls.Config) {
	c.T.Helper()
	conn := tls.Client(c.Conn, cfg)
	conn.SetDeadline(time.Now().Add(Timeout))
	if err := conn.Handshake(); err != nil {
		c.T.Fatalf("tls handshake: %v", err)
	}
	c.use(conn)
}

// Plain signs in by SASL PLAIN on an open stream and returns the answer, success or failure.
func (c *Client) Plain(user, password string) *element.Element {
	c.T.Helper()
	c.Send("<auth xmlns='" + xmpp.NSSASL + "' mechanism='PLAIN'>" +
		base64.StdEncoding.EncodeToString([]byte("\x00"+user+"\x00"+password)) + "</auth>")
	return c.Next()
}

// Restart begins a new stream and returns the features.
func (c *Client) Restart() *element.Element {
	c.T.Helper()
	c.rd.Restart()
	return c.Open()
}

// Bind binds a resource ("" lets the server choose) and sets JID.
func (c *Client) Bind(resource string) {
	c.T.Helper()
	bind := element.New(xmpp.NSBind, "bind")
	if resource != "" {
		bind.Add(element.Text(xmpp.NSBind, "resource", resource))
	}

	c.Send(xmpp.IQ(xmpp.Set, "", "", "bind", bind).String())
	iq := c.Skip(xmpp.NSClient, "iq")
	c.JID = iq.Child(xmpp.NSBind, "bind").ChildText(xmpp.NSBind, "jid")
	if c.JID == "" {
		c.T.Fatalf("bind: %s", iq)
	}
}

// Login negotiates STARTTLS, authenticates with PLAIN and binds a resource.
func (c *Client) Login(cfg *tls.Config, user, password, resource string) {
	c.T.Helper()
	c.Open()
	c.StartTLS(cfg)
	c.Open()
	if el := c.Plain(user, password); !el.Is(xmpp.NSSASL, "success") {
		c.T.Fatalf("sign-in: %s", el)
	}

	c.Restart()
	c.Bind(resource)
}

// Roundtrip sends a ping and reads until its answer: by then everything sent before has been handled.
func (c *Client) Roundtrip(id string) *element.Element {
	c.T.Helper()
	c.Send(xmpp.IQ(xmpp.Get, "", c.Domain, id, element.New(xmpp.NSPing, "ping")).String())
	for {
		if el := c.Skip(xmpp.NSClient, "iq"); el.Attr("id") == id {
			return el
		}
	}
}

// Quote escapes text for the content of an element.
func Quote(text string) string { return string(element.AppendText(nil, text)) }

// Message returns a chat message as a client writes it.
func Message(to, id, body string) string {
	return fmt.Sprintf("<message type='chat' to='%s' id='%s'><body>%s</body></message>", to, id, Quote(body))
}
