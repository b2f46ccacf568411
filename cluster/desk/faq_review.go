// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
	"time"
)

// StaffFAQReview is the notice that FAQs are due for review.
const StaffFAQReview StaffNoticeKind = "faq-review"

// overdueReminderDelay lets a bulk change to overdue FAQs finish, so that it causes one email.
const overdueReminderDelay = time.Minute

// DueForReview reports whether the FAQ's review date has come.
func (f *FAQ) DueForReview(now Time) bool { return f.ReviewDue != 0 && f.ReviewDue <= now }

// SetFAQReview sets an FAQ's owner and review date without counting as an edit. An owner who may not
// edit the FAQ can change only the date.
type SetFAQReview struct {
	Slug  string
	Owner string
	Due   Time
}

func (x *SetFAQReview) apply(s *state) (Result, error) {
	old := s.visibleFAQ(x.Slug)
	if old == nil {
		return Result{}, refuseField(NotFound, FieldSlug)
	}

	byOwner := old.Owner != "" && old.Owner == s.staffActor() && x.Owner == old.Owner && mayOwnFAQ(s.tx, old.Owner, old)
	if err := s.authorizeFAQs(old.Library); err != nil && !byOwner {
		return Result{}, err
	}

	faq := *old
	faq.Owner = x.Owner
	faq.ReviewDue = x.Due
	if err := s.checkFAQReview(old, &faq); err != nil {
		return Result{}, err
	}

	s.scheduleFAQReview(old, &faq)
	put(s, &faq)
	return Result{}, nil
}

func (s *state) checkFAQReview(old, faq *FAQ) error {
	if faq.ReviewDue < 0 {
		return refuseField(Invalid, "review")
	}
	if faq.Owner != "" && faq.Owner != old.Owner && !mayOwnFAQ(s.tx, faq.Owner, faq) {
		return refuseField(Invalid, "owner")
	}
	return nil
}

// mayOwnFAQ reports whether an account is enabled, can read the FAQ and works for its library.
func mayOwnFAQ(src ReadTx, account string, faq *FAQ) bool {
	who := subjectOf(src, StaffActor(account, ""))
	if !Can(who, ReadDirectory, AccessObject{}) || faq.hiddenFrom(src, who) {
		return false
	}
	return faq.Library == "" || Can(who, UseRoom, faqObject(src, faq.Library))
}

// scheduleFAQReview arranges one reminder for each date and owner. FAQs that are due at the same time
// share a timer, so that their owner gets one email. The caller stores faq.
func (s *state) scheduleFAQReview(old, faq *FAQ) {
	faq.Reminded = old.Reminded && old.ReviewDue == faq.ReviewDue && old.Owner == faq.Owner
	if faq.ReviewDue == 0 || faq.Reminded {
		return
	}

	at := max(faq.ReviewDue, s.now.Add(overdueReminderDelay))
	put(s, &Timer{Kind: TimerFAQReview, Name: strconv.FormatInt(int64(faq.ReviewDue), 10), At: at})
}

// faqReviewDue requests the reminders for the FAQs that have become due.
func (s *state) faqReviewDue() {
	for _, faq := range find[FAQ](s, Range{}) {
		if faq.Reminded || !faq.DueForReview(s.now) {
			continue
		}

		faq.Reminded = true
		put(s, faq)
		for _, account := range faqReviewers(s.tx, faq) {
			put(s, &StaffNotice{Account: account, Kind: StaffFAQReview, At: s.now})
		}
	}
}

// faqReviewers returns the accounts to remind: the owner, or else the leads who may edit the FAQ, or
// else the admins. Only those with an email address count.
func faqReviewers(src ReadTx, faq *FAQ) []string {
	if p := load[Staff](src, staffKey(faq.Owner)); p != nil && p.Email != "" && mayOwnFAQ(src, p.Account, faq) {
		return []string{p.Account}
	}

	var leads, admins []string
	object := faqObject(src, faq.Library)
	for _, p := range scan[Staff](src, Range{}) {
		switch {
		case p.Email == "", p.Role < RoleLead, !Can(subjectOf(src, StaffActor(p.Account, "")), WriteFAQ, object):
		case p.Role >= RoleAdmin:
			admins = append(admins, p.Account)
		default:
			leads = append(leads, p.Account)
		}
	}

	if len(leads) == 0 {
		return admins
	}
	return leads
}

// FAQsToReview lists the due FAQs that an account is reminded of. Nodes only.
func (r Reader) FAQsToReview(account string, now Time) []*FAQ {
	return slices.DeleteFunc(scanAuthorized[FAQ](r, NodeOperations, Range{}), func(faq *FAQ) bool {
		return !faq.DueForReview(now) || !slices.Contains(faqReviewers(r.src, faq), account)
	})
}

// DraftReason says why an FAQ is a draft. It is empty for a draft that was last saved before level 8.
type DraftReason string

const (
	draftUnpublished DraftReason = "unpublished" // it was created as a draft, or an import made it one
	draftWithdrawn   DraftReason = "withdrawn"   // staff made it one
)

// Withdrawn reports whether staff turned the FAQ into a draft. If the reason was not recorded, it
// assumes so for a draft that a staff member has changed since its creation.
func (f *FAQ) Withdrawn() bool {
	if f.DraftReason != "" {
		return f.DraftReason == draftWithdrawn
	}
	return f.State == FAQDraft && f.By != "" && f.Updated != f.Made
}

// draftReason returns the DraftReason of an FAQ that is saved in state to. old has no slug if the FAQ
// is new.
func draftReason(old *FAQ, to FAQState, ifChanged DraftReason) DraftReason {
	switch {
	case to != FAQDraft:
		return ""
	case old.Withdrawn():
		return draftWithdrawn
	case old.Slug == "", old.State == FAQDraft:
		return draftUnpublished
	}
	return ifChanged
}
