// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/wording"
)

// xmppClient is an XMPP client with instructions for setting it up.
type xmppClient struct {
	ID, Name string
	On       string // operating systems
	steps    string // one per line, with {placeholders}
}

// Steps returns the setup instructions with the placeholders filled in from s. It leaves out the
// steps that name a port on which the desk doesn't listen.
func (c xmppClient) Steps(s xmppSettings) []string {
	var serverArgs, direct string
	if s.Host != "" {
		serverArgs = fmt.Sprintf(" server %s port %d", s.Host, s.Port)
	}

	directMode := ", direct TLS off"
	if s.TLS != 0 {
		directMode = ", direct TLS on"
		direct = wording.Either(s.Port != 0, "Or: ", "Server: ") + s.server(true) + ", direct TLS.\n"
	}

	placeholders := strings.NewReplacer(
		"{address}", s.Address(),
		"{account}", s.Account,
		"{domain}", s.Domain,
		"{bot}", s.Bot,
		"{server}", s.server(false),
		"{direct server}", s.server(true)+directMode,
		"{at server}", serverArgs,
		"{or direct}\n", direct,
	)

	steps := slices.DeleteFunc(strings.Split(c.steps, "\n"), func(step string) bool {
		return (s.Port == 0 && strings.Contains(step, "{server}")) || (s.Off() && strings.Contains(step, "{direct server}"))
	})
	return strings.Split(placeholders.Replace(strings.Join(steps, "\n")), "\n")
}

// xmppSettings holds the connection settings for one account.
type xmppSettings struct {
	adminops.Connect
	Account string
}

// Address returns the account's bare JID, such as ana@desk.example.
func (s xmppSettings) Address() string { return s.Account + "@" + s.Domain }

// server formats the host with the direct TLS port, if requested and available, or else the
// STARTTLS port.
func (s xmppSettings) server(tls bool) string {
	port := s.Port
	if tls && s.TLS != 0 {
		port = s.TLS
	}
	return cmp.Or(s.Host, s.Domain) + ", port " + strconv.Itoa(port)
}

// xmppClients lists the clients, the easiest for most people first. Their steps begin with the defaults to
// change. The instructions in docs/staff/clients.md are generated from this list.
func xmppClients() []xmppClient {
	return []xmppClient{
		{"gajim", "Gajim", "Windows, Linux, macOS", `Gajim goes away after five idle minutes, and then silences its alerts. Under Preferences > Status, turn off “Auto Away” and “Auto Not Available”, before or right after signing in.
Add an account with the address {address} and your client password, and click “Log In”.
If it doesn't find the server: “Advanced Settings”, then {server}, type “START TLS”.
Chats ring in the conversation with {bot}. Gajim shows no pop-up for the conversation that is in front.`},
		{"dino", "Dino", "Linux", `Dino encrypts by default, and then refuses to write to the desk. Under Preferences > Encryption, turn off “OMEMO by default” as soon as you have signed in.
Add an account with the address {address} and your client password.
Dino has no field for the server, so {domain} needs SRV records or port 5222. Your system must trust the desk's certificate.
Chats ring in the conversation with {bot}. If its lock is closed, click it and choose “Unencrypted”.`},
		{"conversations", "Conversations", "Android", `Conversations encrypts by default, and the desk can't read that. In its settings, set “OMEMO Encryption” to “Off by default”.
Turn off battery optimisation when it asks, so that it stays connected.
Choose “I already have an account”, and enter {address} and your client password.
If it doesn't find the server: turn on the extended connection settings, then enter {server}.`},
		{"monal", "Monal", "iPhone, iPad, macOS", `Monal encrypts by default, and the desk can't read that. In its settings, turn off “Enable encryption by default for new chats”.
Add an account with the address {address} and your client password.
If it doesn't find the server: “Advanced”, then {direct server}.
In the “Advanced” form, turn on “Allow MITM-prone PLAIN authentication”, or Monal won't sign in. The connection still uses TLS.
On an iPhone or iPad, chats ring in the background only if your sysadmin has turned on XMPP push.`},
		{"pidgin", "Pidgin", "Windows, Linux", `Pidgin goes away after five idle minutes. Under Tools > Preferences > Status / Idle, turn off “Change to this status when idle”.
Pidgin saves conversations on your computer, where redaction can't reach them. Under Tools > Preferences > Logging, turn off “Log all instant messages” and “Log all chats”.
Accounts > Manage Accounts > Add. Protocol: XMPP. Username: {account}. Domain: {domain}. Enter your client password, and tick “Remember password”, because the desk shows it only once.
Tab “Advanced”: “Require encryption”.
If it doesn't find the server: on that tab, enter the connect server {server}.`},
		{"psi", "Psi and Psi+", "Windows, Linux, macOS", `Account Setup > Add. Enter {address} and your client password.
Tab “Connection”: encrypt connection: always.
If it doesn't find the server: on that tab, “Manually specify server host/port”, then {server}.`},
		{"profanity", "Profanity", "terminal", `/connect {address}{at server} tls force
Then: /msg {bot} !help
Profanity keeps /close and /who for itself; the desk's commands begin with an exclamation mark.`},
		{"converse", "Converse.js", "any browser", `Sign in with {address} and your client password.
A page of your own needs the WebSocket address of the desk; its host-meta names it.`},
		{"other", "Another client", "anything that speaks XMPP", `Turn off automatic away, and end-to-end encryption for new contacts.
Address (JID): {address}.
If it doesn't find the server: {server}, STARTTLS.
{or direct}
Mechanisms: SCRAM-SHA-256, SCRAM-SHA-1, PLAIN.`},
	}
}

// xmppClientByID returns a client by its id. Unknown ids mean "other".
func xmppClientByID(id string) xmppClient {
	all := xmppClients()
	for _, c := range all {
		if c.ID == id {
			return c
		}
	}
	return all[len(all)-1]
}

func (p *Pages) xmppSettings(account string) xmppSettings {
	return xmppSettings{p.deps.Connect, account}
}
