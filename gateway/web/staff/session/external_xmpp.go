// SPDX-License-Identifier: Apache-2.0

package session

import (
	"cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
)

// ExternalXMPPAccount is a staff member's account on the library's own XMPP server. It is the zero
// value if there is no such server.
type ExternalXMPPAccount struct {
	Address string
	Usual   string // default JID
	Bot     string // JID of the bot, whose subscription request the user must accept
	State   desk.PresenceSubscription
	Match   desk.AddressState // whether the JID is confirmed as theirs
	Since   DisplayTime       // when they first wrote, if awaiting confirmation
	Only    bool              // the built-in XMPP server is disabled
}

// ReadExternalXMPPAccount returns a staff member's account on the library's own XMPP server.
func (s *Service) ReadExternalXMPPAccount(rd desk.Reader, c adminops.Connect, account string) ExternalXMPPAccount {
	if c.Library == "" {
		return ExternalXMPPAccount{}
	}

	x := rd.StaffAddress(account, c.Library)
	defaultJID := account + "@" + c.Library
	return ExternalXMPPAccount{
		Address: cmp.Or(x.Address, defaultJID),
		Usual:   defaultJID,
		Bot:     c.Bot,
		State:   x.Subscription,
		Match:   x.State,
		Since:   s.MomentFor(rd, "", x.Since),
		Only:    c.Off(),
	}
}
