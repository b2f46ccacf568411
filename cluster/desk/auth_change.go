// SPDX-License-Identifier: Apache-2.0

package desk

// ChangeKind identifies a change to an account's credentials, addresses or role.
type ChangeKind string

// The kinds of change, with what AccountChange.Value holds.
const (
	PasswordSet      ChangeKind = "password"        // first password, or changed by a user who knew the old one
	PasswordReset    ChangeKind = "password-reset"  // reset through a link
	DeviceAdded      ChangeKind = "device-added"    // device name
	DeviceRevoked    ChangeKind = "device-revoked"  // device name
	TwoFactorOn      ChangeKind = "second-step-on"  // two-factor authentication was enabled
	TwoFactorNew     ChangeKind = "second-step-new" // its secret and recovery codes were replaced
	TwoFactorOff     ChangeKind = "second-step-off"
	RecoveryUsed     ChangeKind = "recovery-used"
	EmailSet         ChangeKind = "email"     // the new address; "" = none
	XMPPAddressSet   ChangeKind = "xmpp"      // the new JID; "" = the default
	RoleSet          ChangeKind = "role"      // the new role
	IdentityLinked   ChangeKind = "joined"    // the issuer
	IdentityUnlinked ChangeKind = "separated" // the issuer
	AccountDisowned  ChangeKind = "disowned"  // see DisownAccountChanges
)

// CalendarNamespace is the AccountData namespace that stores the hash of a calendar link.
const CalendarNamespace = "urn:refdesk:calendar"

// AccountChange is one change of an account.
type AccountChange struct {
	Kind  ChangeKind
	Value string
	By    string `departure:"history"` // account that made it; "" = the CLI, a link, a provider or a directory
	At    Time
}

// accountChanged applies the side effects of an account change, for every command that makes one:
// it revokes access obtained under the old credentials and notifies the owner. The web session with
// the hash keep stays open. Call it before storing a first password, device or identity, so that
// those cause no notification.
func (s *state) accountChanged(account string, kind ChangeKind, value, keep string) (result Result) {
	s.notifyAccountOwner(get[Staff](s, staffKey(account)), kind, value)

	switch kind {
	case PasswordSet:
		s.dropLinks(account)
		result = s.endOtherWebSessions(account, keep)
	case PasswordReset, AccountDisowned:
		s.dropLinks(account)
		for _, d := range find[Device](s, Range{Prefix: string(staffKey(account))}) {
			remove(s, d)
			result = s.deviceChanged(d)
		}

		result = result.and(s.endSessions(account, ValueDisabled))
		s.operatorLeaves(account)
		s.dropLinksCreatedBy(account)
		removeAll[AccountData](s, Range{Prefix: string(staffKey(account).word(CalendarNamespace))})
	case TwoFactorOn, TwoFactorNew, TwoFactorOff:
		result = s.endOtherWebSessions(account, keep)
	case EmailSet: // links were sent to the old address
		s.dropLinks(account)
	case RoleSet:
		result = s.endSessions(account, ValueDisabled)
	case IdentityUnlinked:
		result = s.endWebSessions(account)
	}

	return result
}

// endOtherWebSessions signs an account out of all browsers but the one whose session has the hash keep.
func (s *state) endOtherWebSessions(account, keep string) Result {
	if w := get[WebSession](s, webKey(keep)); w != nil && w.Account == account {
		remove(s, w)
		defer put(s, w)
	}
	return s.endWebSessions(account)
}
