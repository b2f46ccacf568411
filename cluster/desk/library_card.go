// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// StaffProfileReview is the notice that asks a library's leads to review its profile, since an outdated one
// causes wrong answers.
const StaffProfileReview StaffNoticeKind = "card"

// scheduleProfileReminder schedules the review reminder for a library's profile, or cancels it if there is no
// profile. The timer is stored, so it survives downtime.
func (s *state) scheduleProfileReminder(l *Library) {
	putOrRemove(s, &Timer{Kind: TimerProfileReview, Name: l.ID, At: l.ProfileConfirmed.Add(ProfileReviewInterval)}, l.Profile != "")
}

// profileReviewDue sends the review reminder for an outdated profile and schedules the next one. It goes to
// the library's leads or, if none has an email address, to the admins.
func (s *state) profileReviewDue(id string) Result {
	l := get[Library](s, libraryKey(id))
	if l == nil || !l.profileOutdated(s.now) {
		return Result{}
	}

	put(s, &Timer{Kind: TimerProfileReview, Name: id, At: s.now.Add(ProfileReviewInterval)})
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
		put(s, &StaffNotice{Account: account, Kind: StaffProfileReview, Library: id, At: s.now})
	}
	return s.emit(Event{Kind: LibraryChanged, Value: id, Audience: Audience{Departments: slices.Clone(l.Departments)}})
}

// profileOutdated reports whether the library's profile was last confirmed at least ProfileReviewInterval ago.
func (l *Library) profileOutdated(now Time) bool {
	return l.Profile != "" && now.Sub(l.ProfileConfirmed) >= ProfileReviewInterval
}
