// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// StaffCard is the notice that asks a library's leads to review its profile, since an outdated one
// causes wrong answers.
const StaffCard StaffNoticeKind = "card"

// scheduleCardReminder schedules the review reminder for a library's profile, or cancels it if there is no
// profile. The timer is stored, so it survives downtime.
func (s *state) scheduleCardReminder(l *Library) {
	putOrRemove(s, &Timer{Kind: TimerProfileReview, Name: l.ID, At: l.CardConfirmed.Add(CardLife)}, l.Card != "")
}

// cardDue sends the review reminder for an outdated profile and schedules the next one. It goes to
// the library's leads or, if none has an email address, to the admins.
func (s *state) cardDue(id string) Result {
	l := get[Library](s, libraryKey(id))
	if l == nil || !l.cardOutdated(s.now) {
		return Result{}
	}

	put(s, &Timer{Kind: TimerProfileReview, Name: id, At: s.now.Add(CardLife)})
	var leads, admins []string
	for _, p := range find[Staff](s, Range{}) {
		switch {
		case p.Disabled || p.Email == "":
		case p.Role >= RoleLead && l.Employs(p):
			leads = append(leads, p.Account)
		case p.Role >= RoleAdmin:
			admins = append(admins, p.Account)
		}
	}

	if len(leads) == 0 {
		leads = admins
	}

	for _, account := range leads {
		put(s, &StaffNotice{Account: account, Kind: StaffCard, Library: id, At: s.now})
	}
	return s.emit(Event{Kind: LibraryChanged, Value: id, Audience: Audience{Departments: slices.Clone(l.Departments)}})
}

// cardOutdated reports whether the library's profile was last confirmed at least CardLife ago.
func (l *Library) cardOutdated(now Time) bool {
	return l.Card != "" && now.Sub(l.CardConfirmed) >= CardLife
}
