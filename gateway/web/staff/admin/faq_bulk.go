// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/faqops"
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
		return p.Done(w, r, back, "Nothing was changed. Select up to "+wording.Count(faqsPerPage, "FAQ")+" first.")
	}

	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	changed := 0
	var reasons []string
	for _, slug := range slugs {
		err := p.changeFAQ(r, who, slug, desk.At(p.nextReview(zone)))
		refusal := session.Refusal(err, desk.Invalid, desk.NotFound, desk.NotAllowed, desk.Conflict)

		switch {
		case err == nil:
			changed++
		case errors.Is(err, faqops.ErrStaysStaffOnly):
			reasons = append(reasons, "Staff-only FAQs may hold passwords, so change their visibility on their own pages.")
		case errors.Is(err, faqops.ErrNoSuchTopic):
			reasons = append(reasons, "FAQs without that topic stay as they are.")
		case refusal != nil && refusal.Code == desk.Invalid:
			reasons = append(reasons, faqFormError(refusal).Error)
		case refusal != nil:
			reasons = append(reasons, wording.RefusalSentence(refusal))
		default:
			return err
		}
	}

	message := "Updated " + wording.Count(changed, "FAQ") + "."
	if len(reasons) > 0 {
		message += " Skipped " + wording.Number(len(reasons)) + ": "
		slices.Sort(reasons)
		message += strings.Join(slices.Compact(reasons), " ")
	}
	return p.Done(w, r, back, message)
}

// changeFAQ applies the bulk action to one FAQ. The actions are idempotent, so they need no key.
func (p *Pages) changeFAQ(r *http.Request, who *session.Identity, slug string, nextReview desk.Time) error {
	stored, err := p.faq(r, who, slug)
	if err != nil {
		return err
	}

	ops := faqops.Ops{Commit: p.Manager(who.Actor).Do}
	action, value, _ := strings.Cut(form.Field(r, "do"), ":")
	switch action {
	case "reviewed":
		return ops.SetReview(r.Context(), slug, stored.Owner, nextReview)
	case "owner":
		return ops.SetReview(r.Context(), slug, value, stored.ReviewDue)
	case "state":
		return ops.SetState(r.Context(), stored, desk.FAQState(value))
	case "topic":
		return ops.AddTopic(r.Context(), stored, value)
	case "remove-topic":
		return ops.RemoveTopic(r.Context(), stored, value)
	case "no-topics":
		return ops.Save(r.Context(), stored, faqops.Patch{Topics: new([]string)})
	}
	return web.BadRequest("Choose what to change.")
}
