// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"testing"

	"refdesk/gateway/xmpp/xmpptest"
)

// desktopClients are the clients with windows. They run when REFDESK_CLIENTS names them or "desktop".
var desktopClients = []client{
	{
		name: "Gajim", version: debian("gajim"), managed: true,
		start: func(t testing.TB, l xmpptest.Login) xmpptest.Staff { return xmpptest.StartGajim(t, l) },
	},
	{
		name: "Dino", version: debian("dino-im"), managed: true,
		start: func(t testing.TB, l xmpptest.Login) xmpptest.Staff { return xmpptest.StartDino(t, l) },
	},
	{
		name: "Pidgin", version: debian("pidgin"),
		start: func(t testing.TB, l xmpptest.Login) xmpptest.Staff { return xmpptest.StartPidgin(t, l) },
	},
	{
		name: "Psi+", version: debian("psi-plus"), managed: true, forgetful: true,
		start: func(t testing.TB, l xmpptest.Login) xmpptest.Staff { return xmpptest.StartPsi(t, l) },
	},
}
