// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// accountChoice holds the accounts from which an email's sender is chosen.
type accountChoice struct {
	all  []*mailAccount
	none *mailAccount
}

// within returns the accounts that may send within a scope. Email to staff has a nil scope.
func (s *mailAccounts) within(scope desk.MailScope) accountChoice {
	s.mu.Lock()
	defer s.mu.Unlock()
	return accountChoice{all: desk.MailAccountsIn(s.all, scope), none: s.none}
}

// forAddress returns the account that sends email from address, in any scope.
func (s *mailAccounts) forAddress(address string) *mailAccount {
	return s.within(nil).forAddress(address)
}

// forDepartment returns the account that handles a department's email.
func (c accountChoice) forDepartment(id string) *mailAccount {
	return c.sender(func(a *desk.MailAccount) bool { return slices.Contains(a.Departments, id) })
}

// forAddress returns the account that sends email from address.
func (c accountChoice) forAddress(address string) *mailAccount {
	return c.sender(func(a *desk.MailAccount) bool { return strings.EqualFold(a.Address, address) })
}

// sender selects the sending account with desk.MailSender, or returns c.none.
func (c accountChoice) sender(match func(*desk.MailAccount) bool) *mailAccount {
	return cmp.Or(desk.MailSender(c.all, match), c.none)
}

// plusAddressing reports whether address receives email sent to user+tag@domain. It reads from r,
// like the rest of the message being composed, because the cache may be stale.
func (b *Bridge) plusAddressing(r desk.Reader, scope desk.MailScope, address string) desk.MailTestOutcome {
	if b.cfg.NoAccounts {
		return desk.MailTestUnknown
	}
	return r.MailTestResult(b.accounts.within(scope).forAddress(address).ID).Plus
}
