// SPDX-License-Identifier: Apache-2.0

package component

import (
	"io"
	"net"
	"strings"
	"testing"

	"mellium.im/xmlstream"
	mellium "mellium.im/xmpp/component"
	"mellium.im/xmpp/jid"

	"refdesk/gateway/format/xmpp"
)

// replayConn plays back a server's output and discards what is written to it.
type replayConn struct {
	net.Conn
	script io.Reader
}

func (c replayConn) Read(p []byte) (int, error)  { return c.script.Read(p) }
func (c replayConn) Write(p []byte) (int, error) { return len(p), nil }

// TestMelliumComponentSession runs our connection and mellium's component session against the same
// server output. The rows where they differ are the reasons for keeping ours (see ../DESIGN.md). If
// an upgrade of mellium makes them agree, reconsider.
func TestMelliumComponentSession(t *testing.T) {
	const (
		domain   = "desk.example"
		header   = "<stream:stream xmlns='" + nsComponent + "' xmlns:stream='" + xmpp.NSStream + "' id='x'>"
		accepted = header + "<handshake/>"
	)
	message := func(payload string) string { return "<message>" + payload + "</message>" }

	// Both functions perform the handshake and read one stanza.
	readOurs := func(script string) error {
		c := newConn(replayConn{script: strings.NewReader(script)})
		if err := c.handshake(Config{Domain: domain, Server: func() string { return "server" }}, "secret"); err != nil {
			return err
		}
		_, err := c.rd.Next()
		return err
	}
	readMellium := func(script string) error {
		rw := struct{ io.ReadWriter }{replayConn{script: strings.NewReader(script)}}
		session, err := mellium.NewSession(t.Context(), jid.MustParse(domain), []byte("secret"), rw)
		if err != nil {
			return err
		}

		r := session.TokenReader()
		defer r.Close()

		if _, err := r.Token(); err != nil {
			return err
		}
		return xmlstream.Skip(r)
	}

	for _, tt := range []struct {
		name, script  string
		ours, mellium bool // whether the stanza is read
	}{
		{"ordinary stanza", accepted + message("<body>hi</body>"), true, true},
		{"newline after the XML declaration", "<?xml version='1.0'?>\n" + accepted + message(""), true, false},
		{"keepalive before the handshake reply", header + " <handshake/>" + message(""), true, false},
		{"stream error nested in a message", accepted + message("<error xmlns='"+xmpp.NSStream+"'/>"), true, false},
		{"oversized stanza", accepted + message(strings.Repeat("x", 2*maxStanzaBytes)), false, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if err := readOurs(tt.script); (err == nil) != tt.ours {
				t.Errorf("ours: got error %v, want success = %v", err, tt.ours)
			}
			if err := readMellium(tt.script); (err == nil) != tt.mellium {
				t.Errorf("mellium: got error %v, want success = %v", err, tt.mellium)
			}
		})
	}
}
