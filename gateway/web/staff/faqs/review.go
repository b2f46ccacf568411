// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// reviewMonths is how far Mark as reviewed moves the review date.
const reviewMonths = 6

func (p *Pages) reviewZone(r *http.Request, who *session.Identity) (*time.Location, error) {
	return desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) *time.Location { return rota.StaffZone(rd, who.Account) })
}

// nextReview returns the review date of an FAQ that is reviewed today.
func (p *Pages) nextReview(zone *time.Location) time.Time {
	year, month, day := p.Config.Now().In(zone).Date()
	return time.Date(year, month+reviewMonths, day, 0, 0, 0, 0, zone)
}

func formatReviewDate(due desk.Time, zone *time.Location) string {
	if due == 0 {
		return ""
	}
	return due.Std().In(zone).Format(time.DateOnly)
}

// parseReviewDate parses the editor's date. An unchanged date keeps its stored time, so that an edit
// from another time zone causes no second reminder.
func parseReviewDate(text string, old *desk.FAQ, zone *time.Location) (due desk.Time, ok bool) {
	if text == "" {
		return 0, true
	}
	if old != nil && text == formatReviewDate(old.ReviewDue, zone) {
		return old.ReviewDue, true
	}

	date, err := time.ParseInLocation(time.DateOnly, text, zone)
	return desk.TimeOf(date), err == nil && date.Year() >= 2000 && date.Year() < 2200
}

func ownerName(rd desk.Reader, account string) string {
	if member, err := rd.StaffMember(account); err == nil {
		return member.Name
	}
	return account
}

// maxBulkOwners limits the staff that the list's Owner menu reads. The editor offers all.
const maxBulkOwners = 100

// nearbyStaff returns the user and some members of their library's departments, possibly twice.
func nearbyStaff(rd desk.Reader, who *session.Identity) []*desk.Staff {
	staff := []*desk.Staff{&who.Staff}
	for _, d := range rd.HomeDepartments() {
		if len(staff) < maxBulkOwners {
			members, _ := rd.EnabledStaffOf(d.ID, 0, maxBulkOwners-len(staff))
			staff = append(staff, members...)
		}
	}
	return staff
}

// faqOwners selects from staff the current owner and the enabled members of the user's libraries.
func faqOwners(rd desk.Reader, who *session.Identity, staff []*desk.Staff, current string) (choices []form.Choice) {
	libraries, _ := rd.LibrariesOf(who.Account)
	for _, member := range staff {
		employs := func(l *desk.Library) bool { return l.Employs(member) }
		isColleague := who.Admin() || len(libraries) == 0 || slices.ContainsFunc(libraries, employs)
		if member.Account == current || (isColleague && !member.Disabled) {
			choices = append(choices, form.NewChoice(member.Account, member.Name, member.Account == current))
		}
	}

	slices.SortFunc(choices, func(a, b form.Choice) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Value, b.Value)) })
	return slices.Compact(choices)
}

// MarkFAQReviewed handles POST /faqs/{slug}/reviewed, for leads and the FAQ's owner.
func (p *Pages) MarkFAQReviewed(w http.ResponseWriter, r *http.Request, who *session.Identity, q *desk.FAQ) error {
	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	next := p.nextReview(zone)
	err = faqops.Ops{Commit: p.AdminManager(who.Actor).Do}.SetReview(r.Context(), q.Slug, q.Owner, desk.TimeOf(next))
	if session.Refusal(err, desk.NotAllowed) != nil {
		return p.RedirectWithSuccess(w, r, "/faqs/"+q.Slug, "Nothing was changed. Only the FAQ’s owner or a lead of its library can mark it as reviewed.")
	}
	if err != nil {
		return err
	}
	return p.RedirectWithSuccess(w, r, "/faqs/"+q.Slug, "Reviewed. The next review is due on "+next.Format("2 January 2006")+".")
}
