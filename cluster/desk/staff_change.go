// SPDX-License-Identifier: Apache-2.0

package desk

// ChangeKind says what has changed about the ways into an account, or about its role.
type ChangeKind string

// The kinds of change, with what AccountChange.Value holds.
const (
	PasswordSet       ChangeKind = "password"        // the first one, or a new one by somebody who knew the old one
	PasswordReset     ChangeKind = "password-reset"  // a new one by a link
	DeviceAdded       ChangeKind = "device-added"    // its name
	DeviceRevoked     ChangeKind = "device-revoked"  // its name
	SecondStepOn      ChangeKind = "second-step-on"  // there was none
	SecondStepNew     ChangeKind = "second-step-new" // another app, and other recovery codes
	SecondStepOff     ChangeKind = "second-step-off"
	RecoveryUsed      ChangeKind = "recovery-used"
	EmailSet          ChangeKind = "email"     // the new address; "" = none
	XMPPAddressSet    ChangeKind = "xmpp"      // the new address; "" = the usual one
	RoleSet           ChangeKind = "role"      // the new role
	IdentityJoined    ChangeKind = "joined"    // the issuer
	IdentitySeparated ChangeKind = "separated" // the issuer
	AccountDisowned   ChangeKind = "disowned"  // see DisownChanges
)

// CalendarNamespace is the AccountData namespace that stores the hash of a calendar link.
const CalendarNamespace = "urn:refdesk:calendar"

// AccountChange is one change of an account.
type AccountChange struct {
	Kind  ChangeKind
	Value string
	By    string // account of who made it; "" = the administrator, a link, a provider or a directory
	At    Time
}

// accountChanged does what follows from a change of an account, whichever command makes it: whatever somebody may have got by the old
// state of things ends, and the owner is told. The web session with the hash keep stays open. Call it before storing a first password,
// device or identity, of which nobody is told.
func (s *state) accountChanged(account string, kind ChangeKind, value, keep string) (reply Reply) {
	s.tellOwner(get[Staff](s, staffKey(account)), kind, value)
	switch kind {
	case PasswordSet:
		s.dropLinks(account, LinkReset)
		reply = s.endOtherWebSessions(account, keep)
	case PasswordReset, AccountDisowned:
		s.dropLinks(account, LinkReset)
		for _, d := range find[Device](s, Range{Prefix: string(staffKey(account))}) {
			remove(s, d)
			reply = s.deviceChanged(d)
		}
		reply = reply.and(s.endSessions(account, "disabled"))
		s.operatorLeaves(account)
		if kind == AccountDisowned && s.has(featureDisownLaterAddresses) {
			removeAll[AccountData](s, Range{Prefix: string(staffKey(account).word(CalendarNamespace))})
		}
	case SecondStepOn, SecondStepNew, SecondStepOff:
		if s.meta.Level >= level5 {
			reply = s.endOtherWebSessions(account, keep)
		}
	case EmailSet: // the old address has the mail with the link
		if s.meta.Level >= level3 {
			s.dropLinks(account, "")
		}
	case RoleSet:
		reply = s.endSessions(account, "disabled")
	case IdentitySeparated:
		reply = s.endWebSessions(account)
	}
	return reply
}

// endOtherWebSessions signs an account out of all browsers but the one whose session has the hash keep.
func (s *state) endOtherWebSessions(account, keep string) Reply {
	if w := get[WebSession](s, webKey(keep)); w != nil && w.Account == account {
		remove(s, w)
		defer put(s, w)
	}
	return s.endWebSessions(account)
}
