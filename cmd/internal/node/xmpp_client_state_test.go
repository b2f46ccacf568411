// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// Chatty sends its state (XEP-0352) as soon as the feature is offered.
func TestSignInWithClientStateBeforeBinding(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)

	c := xmpptest.Dial(t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	c.Open()
	c.StartTLS(&tls.Config{InsecureSkipVerify: true})
	c.Open()
	c.Plain("lena", adminPassword)
	c.Restart()
	c.Send("<active xmlns='" + xmpp.NSCSI + "'/>")
	c.Bind("chatty")

	c.Send("<presence/>" + xmpptest.Message("desk@"+d.cfg.ChatDomain(), "help", "!help claim"))
	readUntil(c, "!claim")
}
