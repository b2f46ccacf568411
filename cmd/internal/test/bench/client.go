// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/xdg-go/scram"
)

// account holds XMPP credentials. The SCRAM client caches the derived keys, as real clients do, so
// that logins measure only the server's work.
type account struct {
	name, password string
	scram          *scram.Client
}

func newAccount(name, password string) (*account, error) {
	c, err := scram.SHA1.NewClient(name, password, "")
	return &account{name, password, c}, err
}

// client is an XMPP client on direct TLS, with stream management (XEP-0198).
type client struct {
	conn   net.Conn
	rd     *framer
	domain string
	m      *meter
	ended  chan struct{} // closed when serve returns

	mu       sync.Mutex
	acked    uint32 // stanzas acknowledged by the server
	pending  []int  // message number of each unacknowledged stanza, or 0
	received uint32
	waiting  map[string]chan struct{} // by the sender's bare JID; see expect
}

// stepTimeout limits how long each step of a client may take.
const stepTimeout = time.Minute

// tlsConfig offers the curve that current XMPP clients use. Session resumption is off, because a
// real reconnect storm comes from clients that have restarted or have no tickets.
func tlsConfig(domain string) *tls.Config {
	return &tls.Config{
		ServerName:             domain,
		InsecureSkipVerify:     true,
		CurvePreferences:       []tls.CurveID{tls.X25519},
		SessionTicketsDisabled: true,
	}
}

// dial opens a stream and reads its features.
func dial(addr, domain string, m *meter) (*client, error) {
	raw, err := net.DialTimeout("tcp", addr, stepTimeout)
	if err != nil {
		return nil, err
	}

	_ = raw.SetDeadline(time.Now().Add(stepTimeout))
	conn := tls.Client(raw, tlsConfig(domain))
	c := &client{
		conn:    conn,
		rd:      newFramer(conn),
		domain:  domain,
		m:       m,
		ended:   make(chan struct{}),
		waiting: map[string]chan struct{}{},
	}

	if _, err := c.header(); err != nil {
		conn.Close()
		return nil, err
	}
	return c, nil
}

func (c *client) header() ([]byte, error) {
	err := c.write("<?xml version='1.0'?><stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' to='" +
		c.domain + "' version='1.0'>")
	if err != nil {
		return nil, err
	}
	return c.await("stream:features")
}

func (c *client) write(s string) error {
	_, err := c.conn.Write([]byte(s))
	return err
}

// await skips to the next element with the given name. It fails on a SASL, stream or stream
// management error.
func (c *client) await(want string) ([]byte, error) {
	for {
		name, raw, err := c.rd.next()
		switch {
		case err != nil:
			return nil, fmt.Errorf("wait for %s: %w", want, err)
		case name == want:
			return raw, nil
		case name == "failure" || name == "stream:error" || name == "failed":
			return nil, errors.New(string(raw))
		}

		c.count(name)
	}
}

// login authenticates with SCRAM-SHA-1, binds a resource and enables stream management.
func (c *client) login(who *account, resource string) error {
	conversation := who.scram.NewConversation()
	first, err := conversation.Step("")
	if err != nil {
		return err
	}

	sasl := func(el, text string) string {
		return "<" + el + " xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='SCRAM-SHA-1'>" +
			base64.StdEncoding.EncodeToString([]byte(text)) + "</" + el + ">"
	}

	if err := c.write(sasl("auth", first)); err != nil {
		return err
	}

	for _, el := range []string{"challenge", "success"} {
		raw, err := c.await(el)
		if err != nil {
			return fmt.Errorf("sign in as %s: %w", who.name, err)
		}

		text, err := base64.StdEncoding.DecodeString(content(raw))
		if err != nil {
			return err
		}

		answer, err := conversation.Step(string(text))
		if err != nil {
			return err
		}

		if el == "challenge" {
			if err := c.write(strings.Replace(sasl("response", answer), " mechanism='SCRAM-SHA-1'", "", 1)); err != nil {
				return err
			}
		}
	}

	if _, err := c.header(); err != nil {
		return err
	}

	bind := "<iq type='set' id='bind'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'><resource>" + resource + "</resource></bind></iq>"
	if err := c.write(bind); err != nil {
		return err
	}

	raw, err := c.await("iq")
	if err != nil || !bytes.Contains(raw, []byte("<jid>")) {
		return fmt.Errorf("bind: %w: %s", err, raw)
	}
	if err := c.write("<enable xmlns='urn:xmpp:sm:3' resume='true'/>"); err != nil {
		return err
	}

	_, err = c.await("enabled")
	if err != nil {
		return err
	}

	c.received = 0
	return nil
}

// content returns the text of an element without children.
func content(raw []byte) string {
	_, rest, _ := bytes.Cut(raw, []byte(">"))
	text, _, _ := bytes.Cut(rest, []byte("<"))
	return string(text)
}

// connect signs in, requests the contact list and sends presence, as clients do.
func connect(addr, domain string, who *account, resource string, m *meter) (*client, error) {
	c, err := dial(addr, domain, m)
	if err != nil {
		return nil, err
	}

	err = c.login(who, resource)
	if err == nil {
		err = c.write("<iq type='get' id='roster'><query xmlns='jabber:iq:roster'/></iq><presence/><r xmlns='urn:xmpp:sm:3'/>")
	}
	if err == nil {
		_, err = c.await("a")
	}
	if err != nil {
		c.conn.Close()
		return nil, err
	}

	c.pending = []int{0, 0}
	_ = c.conn.SetDeadline(time.Time{})
	go c.serve()
	return c, nil
}

// sendMessage sends message number n and asks for its ack.
func (c *client) sendMessage(to string, n int) error {
	return c.post("<message type='chat' to='"+to+"' id='m"+strconv.Itoa(n)+"'><body>"+textOf(n)+"</body></message>", n)
}

func (c *client) post(stanza string, n int) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pending = append(c.pending, n)
	return c.write(stanza + "<r xmlns='urn:xmpp:sm:3'/>")
}

func (c *client) count(name string) {
	if name == "message" || name == "iq" || name == "presence" {
		c.received++
	}
}

// serve reads until the connection ends.
func (c *client) serve() {
	defer close(c.ended)
	for {
		name, raw, err := c.rd.next()
		if err != nil {
			c.conn.Close()
			return
		}

		c.count(name)
		switch name {
		case "message":
			numbers(raw, c.m.receive)
			c.notifyWaiter(attr(raw, "from"))
		case "r":
			c.mu.Lock()
			_ = c.write("<a xmlns='urn:xmpp:sm:3' h='" + strconv.FormatUint(uint64(c.received), 10) + "'/>")
			c.mu.Unlock()
		case "a":
			h, _ := strconv.ParseUint(attr(raw, "h"), 10, 32)
			c.handleAck(uint32(h))
		}
	}
}

// handleAck handles the server's ack of the first h stanzas.
func (c *client) handleAck(h uint32) {
	c.mu.Lock()
	n := min(int(h-c.acked), len(c.pending))
	done := c.pending[:n]
	c.pending = c.pending[n:]
	c.acked = h
	c.mu.Unlock()

	for _, x := range done {
		if x > 0 {
			c.m.ack(x)
		}
	}
}

// expect returns a channel that is closed when a message arrives from the given bare JID.
func (c *client) expect(from string) <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	ch := make(chan struct{})
	c.waiting[from] = ch
	return ch
}

func (c *client) notifyWaiter(from string) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if len(c.waiting) == 0 {
		return
	}

	bare, _, _ := strings.Cut(from, "/")
	if ch := c.waiting[bare]; ch != nil {
		close(ch)
		delete(c.waiting, bare)
	}
}

// close closes the stream cleanly.
func (c *client) close() {
	_ = c.write("</stream:stream>")
	c.conn.Close()
}

// abort drops the connection with a TCP reset.
func (c *client) abort() { reset(c.conn.(*tls.Conn).NetConn()) }

func reset(conn net.Conn) {
	if t, ok := conn.(*net.TCPConn); ok {
		_ = t.SetLinger(0)
	}
	conn.Close()
}
