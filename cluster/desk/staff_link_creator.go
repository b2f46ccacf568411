// SPDX-License-Identifier: Apache-2.0

package desk

// exceedsCreator reports whether l opens an account that its creator may no longer manage. The
// creator may have kept a copy, even of a link that was emailed.
func (s *state) exceedsCreator(l *OneTimeLink) bool {
	if l.Used != 0 || l.By == "" || l.By == l.Account {
		return false
	}

	creator := get[Staff](s, staffKey(l.By))
	owner := get[Staff](s, staffKey(l.Account))
	if !creator.enabled() || owner == nil {
		return true
	}
	if Can(creator.subject(), ManageStaff, AccessObject{}) {
		return false
	}

	return !s.leadMayInvite(creator, owner, l.Kind)
}

// leadMayInvite reports whether lead may hold a link for p without ManageStaff.
func (s *state) leadMayInvite(lead, p *Staff, kind OneTimeLinkKind) bool {
	o := s.colleagueObject(lead, p.Departments)
	o.Role = p.Role
	return kind == LinkInvite && !s.hasWebSignIn(p.Account) && Can(lead.subject(), ManageColleague, o)
}

// hasWebSignIn reports whether an account has a password or a linked identity.
func (s *state) hasWebSignIn(account string) bool {
	return get[WebPassword](s, staffKey(account)) != nil || len(identitiesOf(s.tx, account)) > 0
}

// recheckLinks follows a change to an account's permissions. It removes the links from or for the
// account that now exceed their creator's, so that undoing the change does not revive them.
func (s *state) recheckLinks(account string) {
	for _, l := range find[OneTimeLink](s, Range{}) {
		if (l.By == account || l.Account == account) && s.exceedsCreator(l) {
			remove(s, l)
		}
	}
}

// recheckAllLinks does what recheckLinks would have done for the changes made at earlier feature levels.
func (s *state) recheckAllLinks() {
	for _, l := range find[OneTimeLink](s, Range{}) {
		if s.exceedsCreator(l) {
			remove(s, l)
		}
	}
}

// dropLinksCreatedBy removes the unused links that an account created.
func (s *state) dropLinksCreatedBy(account string) {
	for _, l := range find[OneTimeLink](s, Range{}) {
		if l.Used == 0 && l.By == account {
			remove(s, l)
		}
	}
}
