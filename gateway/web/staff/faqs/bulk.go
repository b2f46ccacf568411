// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// ChangeFAQs handles POST /faqs/bulk/change. do is an action, followed by ":" and its value if it has
// one. The form also has the parameters of the list to return to.
func (p *Pages) ChangeFAQs(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	back := parseFAQFilter(r.PostForm).With("page", "")
	slugs := r.PostForm["faq"]
	if len(slugs) == 0 || len(slugs) > faqsPerPage {
		return p.RedirectWithSuccess(w, r, back, "Nothing was changed. Select up to "+wording.Count(faqsPerPage, "FAQ")+" first.")
	}

	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	action, value, _ := strings.Cut(form.Field(r, "do"), ":")
	if action == "new-topic" {
		action = "topic"
		if value, err = p.readNewTopic(r, who); err != nil {
			return err
		}
		if value == "" {
			return p.RedirectWithError(w, r, back, "Nothing was changed. Enter the new topic’s name.")
		}
	}

	result, err := p.changeEachFAQ(r, who, slugs, func(stored *desk.FAQ) error {
		return p.changeFAQ(r, who, stored, action, value, desk.TimeOf(p.nextReview(zone)))
	})
	if err != nil {
		return err
	}

	message := "Updated " + wording.Count(len(result.changed), "FAQ") + "." + result.skipped()
	isUnpublished := func(q *desk.FAQ) bool { return q.State != desk.FAQPublished }
	if action == "feature" && slices.ContainsFunc(result.changed, isUnpublished) {
		message += " The home page shows only those that are published."
	}

	var brokenLinks string
	if action == "state" && value != string(desk.FAQPublished) {
		// The changes have succeeded, so a failure here only loses the warning.
		brokenLinks, _ = desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) string {
			return p.brokenLinksWarning(rd, result.changed...)
		})
	}
	return p.DoneWithWarnings(w, r, back, message, brokenLinks)
}

// readNewTopic returns the text of the New topic field, or the spelling that the topic already has.
func (p *Pages) readNewTopic(r *http.Request, who *session.Identity) (string, error) {
	typed := form.Field(r, "new-topic")
	return desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) string {
		return cmp.Or(faqops.FindTopic(listedFAQs(rd, who), typed), typed)
	})
}

// changeFAQ applies a bulk action to one FAQ. The actions are idempotent, so they need no key.
func (p *Pages) changeFAQ(r *http.Request, who *session.Identity, stored *desk.FAQ, action, value string, nextReview desk.Time) error {
	ops := faqops.Ops{Commit: p.AdminManager(who.Actor).Do}
	switch action {
	case "reviewed":
		return ops.SetReview(r.Context(), stored.Slug, stored.Owner, nextReview)
	case "owner":
		return ops.SetReview(r.Context(), stored.Slug, value, stored.ReviewDue)
	case "state":
		return ops.SetState(r.Context(), stored, desk.FAQState(value))
	case "topic":
		return ops.AddTopic(r.Context(), stored, value)
	case "remove-topic":
		return ops.RemoveTopic(r.Context(), stored, value)
	case "no-topics":
		return ops.Save(r.Context(), stored, faqops.Patch{Topics: new([]string)})
	case "feature", "unfeature":
		return ops.Feature(r.Context(), stored.Slug, action == "feature")
	}
	return web.BadRequest("Choose what to change.")
}

// faqBulkResult is the outcome of a change to several FAQs.
type faqBulkResult struct {
	changed []*desk.FAQ // as they were before
	reasons []string    // one for each FAQ that was skipped
}

// changeEachFAQ reads and changes the FAQs one by one, and skips those that are refused.
func (p *Pages) changeEachFAQ(
	r *http.Request, who *session.Identity, slugs []string, change func(stored *desk.FAQ) error,
) (result faqBulkResult, _ error) {
	for _, slug := range slugs {
		stored, err := p.faq(r, who, slug)
		if err == nil {
			err = change(stored)
		}

		switch refusal := session.Refusal(err, desk.Invalid, desk.NotFound, desk.NotAllowed, desk.Conflict); {
		case err == nil:
			result.changed = append(result.changed, stored)
		case errors.Is(err, faqops.ErrStaysStaffOnly):
			result.skip("Staff-only FAQs may hold passwords, so change their visibility on their own pages.")
		case errors.Is(err, faqops.ErrNoSuchTopic):
			result.skip("FAQs without that topic stay as they are.")
		case refusal != nil && refusal.Code == desk.Invalid:
			result.skip(faqFormError(refusal).Error)
		case refusal != nil:
			result.skip(wording.RefusalSentence(refusal))
		default:
			return result, err
		}
	}
	return result, nil
}

func (x *faqBulkResult) skip(reason string) { x.reasons = append(x.reasons, reason) }

// skipped returns a sentence about the skipped FAQs with a leading space, or "" if there are none.
func (x *faqBulkResult) skipped() string {
	if len(x.reasons) == 0 {
		return ""
	}

	distinct := slices.Compact(slices.Sorted(slices.Values(x.reasons)))
	return " Skipped " + wording.Number(len(x.reasons)) + ": " + strings.Join(distinct, " ")
}
