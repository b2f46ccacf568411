// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"strings"
	"testing"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// StaffClient is an XMPP client that needs no external program.
type StaffClient struct{ *xmpptest.Client }

// ConnectStaff signs a staff member in at a node and sends initial presence.
func ConnectStaff(t *testing.T, r *Demo, account string, node int) StaffClient {
	t.Helper()
	roots := x509.NewCertPool()
	if pem, err := os.ReadFile(r.CA); err != nil || !roots.AppendCertsFromPEM(pem) {
		t.Fatalf("read %s: %v", r.CA, err)
	}

	login := r.Login(account, node)
	client := xmpptest.Dial(t, login.Addr, r.Domain)
	client.Login(&tls.Config{ServerName: r.Domain, RootCAs: roots}, account, login.Password, "pc")
	client.Send("<presence/>")
	return StaffClient{client}
}

// Say sends one message to a bare JID.
func (c StaffClient) Say(jid, text string) { c.Send(xmpptest.Message(jid, NewID(), text)) }

// WaitMessage waits for a message from a bare JID that contains part, and returns its text.
func (c StaffClient) WaitMessage(jid, part string) string {
	for {
		message := c.Skip(xmpp.NSClient, "message")
		body := xmpp.Body(message)
		if xmpp.Bare(message.Attr("from")) == jid && body != "" && strings.Contains(body, part) {
			return body
		}
	}
}
