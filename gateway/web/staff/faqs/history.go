// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/internal/worddiff"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// faqHistory is the data of the "faq-history" template.
type faqHistory struct {
	Versions []faqVersion
}

// faqVersion is an old version, compared with the stored FAQ.
type faqVersion struct {
	*desk.FAQVersion
	ReplacedBy   string
	LibraryName  string // set if it differs from the FAQ's
	QuestionDiff []worddiff.Part
	AnswerDiff   []worddiff.Part
	Same         bool // its text is the current one
	Widens       bool // it was for staff only, and the FAQ no longer is
}

func readFAQHistory(rd desk.Reader, q *desk.FAQ) faqHistory {
	var history faqHistory
	for _, v := range rd.FAQVersions(q.Slug) {
		version := faqVersion{
			FAQVersion:   v,
			ReplacedBy:   editorName(rd, v.By),
			QuestionDiff: worddiff.Compare(v.Question, q.Question),
			AnswerDiff:   worddiff.Compare(form.Text(v.Answer), form.Text(q.Answer)),
			Same:         v.Question == q.Question && v.Answer == q.Answer,
			Widens:       v.State == desk.FAQStaffOnly && q.State != desk.FAQStaffOnly,
		}
		if v.Library != q.Library {
			version.LibraryName = cmp.Or(wording.LibraryNames(rd.Libraries())(v.Library), "All libraries")
		}
		history.Versions = append(history.Versions, version)
	}
	return history
}

// editorName returns the name of the account that changed an FAQ, which is "" for the CLI.
func editorName(rd desk.Reader, account string) string {
	if account == "" {
		return "the command line"
	}
	return session.StaffName(rd, account)
}

// faqSaveNotes returns what to add to the confirmation of a save: where the old text is, and whose
// links broke. old is nil for a new FAQ.
func (p *Pages) faqSaveNotes(r *http.Request, who *session.Identity, old *desk.FAQ, slug string) (kept, brokenLinks string) {
	if old == nil {
		return "", ""
	}

	// The save has succeeded, so a failure here only loses the notes.
	_ = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		saved, err := rd.FAQ(slug)
		if err != nil {
			return err
		}

		replaced := saved.Question != old.Question || saved.Answer != old.Answer
		if replaced && rd.KeepsFAQText(old) {
			kept = " The old text stays under History for 90 days."
		}
		if slug != old.Slug {
			kept += " Its short name now follows the question, so update any links to the draft."
		}
		if saved.State != desk.FAQPublished {
			brokenLinks = p.brokenLinksWarning(rd, old)
		}
		return nil
	})
	return kept, brokenLinks
}

// DeleteFAQHistory handles POST /faqs/{slug}/delete-history.
func (p *Pages) DeleteFAQHistory(w http.ResponseWriter, r *http.Request, who *session.Identity, q *desk.FAQ) error {
	if err := p.faqOps(r, who).DeleteHistory(r.Context(), q.Slug); err != nil {
		return session.OrNoQuorum(err)
	}
	return p.RedirectWithSuccess(w, r, "/faqs/"+q.Slug, "The history was deleted.")
}
