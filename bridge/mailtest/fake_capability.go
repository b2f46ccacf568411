// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"bytes"
	"net"

	"github.com/emersion/go-imap/v2"
)

// capabilityListener wraps each connection in a capabilityConn, unless extension is empty.
type capabilityListener struct {
	net.Listener
	extension imap.Cap
}

func (l capabilityListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil || l.extension == "" {
		return conn, err
	}
	return capabilityConn{conn, l.extension}, nil
}

// capabilityConn adds an extension to each list of capabilities, because imapserver announces only those
// that it knows.
type capabilityConn struct {
	net.Conn
	extension imap.Cap
}

func (c capabilityConn) Write(p []byte) (int, error) {
	const start = "CAPABILITY IMAP4rev1"
	if _, err := c.Conn.Write(bytes.Replace(p, []byte(start), []byte(start+" "+c.extension), 1)); err != nil {
		return 0, err
	}
	return len(p), nil
}
