// SPDX-License-Identifier: Apache-2.0

package adminops

// Connect holds the connection settings for XMPP clients.
type Connect struct {
	Domain string // XMPP domain of the accounts: "desk.example"
	Bot    string // JID of the bot: "desk@chat.desk.example"
	Host   string // server host name; "" if clients discover it through DNS
	Port   int    // port for STARTTLS
	TLS    int    // port for direct TLS; 0 if there is none
	CA     string // instructions for trusting a private CA, if one is used

	Library string // domain of the library's own XMPP server, if any

	Listen    string // the addresses that the XMPP server listens on, as a phrase; "" if it is off
	LocalOnly bool   // the XMPP ports cannot be reached from the staff's machines
}

// Off reports whether the built-in XMPP server listens on no port.
func (c Connect) Off() bool { return c.Port == 0 && c.TLS == 0 }
