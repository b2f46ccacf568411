// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"crypto/tls"
	"errors"
	"net"
	"net/netip"
	"net/textproto"
	"strings"
	"time"

	"github.com/emersion/go-smtp"
)

// helloName returns the argument of EHLO: name if it is fully qualified, and otherwise the address
// literal of the connection (RFC 5321 §4.1.4).
func helloName(name string, conn net.Conn) string {
	if strings.Contains(name, ".") && net.ParseIP(name) == nil {
		return name
	}

	local, err := netip.ParseAddrPort(conn.LocalAddr().String())
	if err != nil {
		return "[127.0.0.1]"
	}

	ip := local.Addr().Unmap().WithZone("")
	if ip.Is6() {
		return "[IPv6:" + ip.String() + "]"
	}
	return "[" + ip.String() + "]"
}

// errNoStartTLS means that the server does not offer STARTTLS.
var errNoStartTLS = errors.New("smtp: server doesn't support STARTTLS")

// startTLS reads the greeting and negotiates TLS (RFC 3207). The handshake happens with the next command.
// go-smtp's own STARTTLS leaves no place for a replyConn above TLS, and always says "EHLO localhost".
func startTLS(conn net.Conn, name string, config *tls.Config) (*replyConn, error) {
	plain := newReplyConn(conn)
	c := smtp.NewClient(plain)
	c.CommandTimeout = commandTimeout
	if err := c.Hello(name); err != nil {
		return nil, err
	}
	if ok, _ := c.Extension("STARTTLS"); !ok {
		return nil, errNoStartTLS
	}

	if err := conn.SetDeadline(time.Now().Add(commandTimeout)); err != nil {
		return nil, err
	}
	text := textproto.NewConn(plain)
	if err := text.PrintfLine("STARTTLS"); err != nil {
		return nil, err
	}
	if _, _, err := text.ReadResponse(220); err != nil {
		return nil, err
	}

	// Buffered plaintext is left behind in plain and text (RFC 3207 §4.2).
	secure := newReplyConn(tls.Client(conn, config))
	secure.unread = []byte("220 ready\r\n") // a new client expects a greeting, which servers do not repeat
	return secure, nil
}
