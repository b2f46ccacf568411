// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

const deletedFAQsPath = "/deleted-faqs"

// DeleteFAQ handles POST /faqs/{slug}/delete.
func (p *Pages) DeleteFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	const deleted = "The FAQ was deleted."

	old, err := p.FAQ(r, who)
	if err == nil {
		err = p.faqOps(r, who).Delete(r.Context(), old.Slug)
	}
	if err != nil {
		return p.FinishDelete(w, r, "/faqs", deleted, err)
	}

	message := deleted
	var brokenLinks string

	// The deletion has succeeded, so a failure here only loses the notes.
	_ = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		if rd.KeepsFAQText(old) {
			message += " For 90 days, you can restore it under More actions > Deleted FAQs."
		}
		brokenLinks = p.brokenLinksWarning(rd, old)
		return nil
	})
	return p.DoneWithWarnings(w, r, "/faqs", message, brokenLinks)
}

// deletedFAQList is one page of the deleted FAQs.
type deletedFAQList struct {
	Rows   []deletedFAQRow
	Paging session.Paging
}

type deletedFAQRow struct {
	*desk.DeletedFAQ
	DeletedBy, LibraryName string
}

// DeletedFAQsPage handles GET /deleted-faqs.
func (p *Pages) DeletedFAQsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data deletedFAQList
	page := session.Page{Title: "Deleted FAQs", Section: "/faqs", Data: &data}
	return p.Show(w, r, who, "faq_deleted", page, func(rd desk.Reader) error {
		shown, paging := session.Paginate(r, deletedFAQsPath, "page", rd.DeletedFAQs(), faqsPerPage)
		data = deletedFAQList{Paging: paging}

		libraryName := wording.LibraryNames(rd.Libraries())
		for _, d := range shown {
			data.Rows = append(data.Rows, deletedFAQRow{d, editorName(rd, d.By), libraryName(d.FAQ.Library)})
		}
		return nil
	})
}

// RestoreFAQ handles POST /deleted-faqs/{id}/restore.
func (p *Pages) RestoreFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	plan, err := session.Read(p.Service, r, who, faqops.PlanRestoration, deletedFAQID(r))
	if err == nil {
		err = p.deletedFAQOps(who).Restore(r.Context(), plan)
	}
	if err != nil {
		return p.explainDeletedFAQ(w, r, err)
	}

	message := "The FAQ was restored as a draft. Patrons can’t read it until you publish it."
	if plan.FAQ.State == desk.FAQStaffOnly {
		message = "The FAQ was restored for staff only."
	}
	if plan.Slug != plan.FAQ.Slug {
		message += " Another FAQ has its short name, so it is now “" + plan.Slug + "”."
	}
	if plan.LosesOrigin {
		message += " Its imported ID or URL now leads to another FAQ, so it has no redirect."
	}
	return p.RedirectWithSuccess(w, r, "/faqs/"+plan.Slug, message)
}

// PurgeFAQ handles POST /deleted-faqs/{id}/delete.
func (p *Pages) PurgeFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if err := p.deletedFAQOps(who).Purge(r.Context(), deletedFAQID(r)); err != nil {
		return p.explainDeletedFAQ(w, r, err)
	}
	return p.RedirectWithSuccess(w, r, deletedFAQsPath, "The FAQ was deleted for good.")
}

// deletedFAQID returns the ID in the request path, or 0, which no deleted FAQ has.
func deletedFAQID(r *http.Request) uint64 {
	id, _ := form.Number(r.PathValue("id"), 1<<53)
	return id
}

// deletedFAQOps needs no idempotency key, because an ID can be restored or purged only once.
func (p *Pages) deletedFAQOps(who *session.Identity) faqops.Ops {
	return faqops.Ops{Commit: p.AdminManager(who.Actor).Do}
}

// explainDeletedFAQ returns to the list after a refusal.
func (p *Pages) explainDeletedFAQ(w http.ResponseWriter, r *http.Request, err error) error {
	switch {
	case desk.IsNotFound(err):
		return p.RedirectWithError(w, r, deletedFAQsPath, "Nothing was changed. That FAQ has already been restored or deleted for good.")
	case session.Refusal(err, desk.Exists) != nil:
		return p.RedirectWithError(w, r, deletedFAQsPath, "Nothing was changed. Another FAQ has just taken its short name. Please try again.")
	}
	return session.OrNoQuorum(err)
}
