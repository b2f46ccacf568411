// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A patron can ask for a member of staff by name (OpenChat.Staff, AskQuestion.Staff). That gives them the
// first ring, or the ticket, and never takes the question out of the department's sight. A name that
// cannot be asked for is ignored.

// askableStaff records that a staff member has agreed to be asked for by name, which makes their account
// name public. Like staffSignature, it is not part of Staff.
type askableStaff struct {
	Account string `departure:"own"`
}

func (x *askableStaff) table() Table { return "askable" }
func (x *askableStaff) key() key     { return staffKey(x.Account) }

// isAskable reports whether the patrons of d can ask for p. Either may be nil.
func isAskable(src ReadTx, d *Department, p *Staff) bool {
	if d == nil || !p.worksAs(RoleTrainee) || load[askableStaff](src, p.key()) == nil {
		return false
	}
	return overlap(d.AnsweringDepartments(), p.Departments) && !isPartner(src, p, d.ID)
}

func (s *state) isAskable(department, account string) bool {
	return account != "" && isAskable(s.tx, get[Department](s, departmentKey(department)), get[Staff](s, staffKey(account)))
}

// AgreedToBeAsked reports whether an account has set SetStaffProfile.Askable.
func (r Reader) AgreedToBeAsked(account string) bool {
	return r.requireAccount(account) && load[askableStaff](r.src, staffKey(account)) != nil
}

// AskableStaff returns the public names, by account, of those whom a department's patrons can ask for.
// It is public, and does not depend on who is online.
func (r Reader) AskableStaff(department string) map[string]string {
	names := map[string]string{}
	d := load[Department](r.src, departmentKey(department))
	for _, agreed := range scan[askableStaff](r.src, Range{}) {
		if p := load[Staff](r.src, agreed.key()); isAskable(r.src, d, p) {
			names[p.Account] = p.PublicName
		}
	}
	return names
}

// firstToRing returns the account for which a chat is to ring alone, or "" if it rings as usual.
func (s *state) firstToRing(chat *Chat) string {
	if chat.Rings > 0 || chat.Danger || !s.isAskable(chat.Department, chat.AskedFor) {
		return ""
	}
	if d := get[Department](s, departmentKey(chat.Department)); !slices.Contains(s.staffOf(d).free, chat.AskedFor) {
		return ""
	}
	return chat.AskedFor
}

// ringsAlone reports whether a waiting chat has so far rung only for the account that its patron asked for.
func (c *Chat) ringsAlone() bool { return c.AskedFor != "" && c.Rings == 1 }

// isReservedAgainst reports whether a waiting chat must not ring for an account yet.
func (c *Chat) isReservedAgainst(account string) bool { return c.ringsAlone() && account != c.AskedFor }

// askedAssignee returns the account that the patron asked for if it may have the ticket, or else "". from
// is the department of the form, and to the one to which its routes lead.
func (x *AskQuestion) askedAssignee(s *state, from, to string) string {
	if s.isAskable(from, x.Staff) && s.isAskable(to, x.Staff) && s.canRouteToStaff(to, x.Staff) {
		return x.Staff
	}
	return ""
}

// awaitsAskedStaff reports whether a ticket that was assigned at its patron's request is still unanswered.
// t may be nil.
func (t *Ticket) awaitsAskedStaff() bool { return t.needsStaff() && t.AskedFor && t.AnsweredAt == 0 }
