// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// Searcher is the part of the node's search that the pages about FAQs use.
type Searcher interface {
	// Likely returns the slugs of the published FAQs that match a question, best first. good
	// reports that the first is a confident match.
	Likely(question string, libraries []string, limit int) (slugs []string, good bool)
	// Unpaired returns the 1-based numbers of the lines that are neither a synonym set nor a
	// comment.
	Unpaired(text string) []int
	// Closest returns the slugs of the few published FAQs nearest to a question, however weak the
	// match.
	Closest(question string, libraries []string) []string
}

type synonymsData struct {
	form.ValidationError
	Text string
	May  bool   // the user may edit the synonyms
	Seen string // see form.Fingerprint
}

// SynonymsPage handles GET /synonyms.
func (p *Pages) SynonymsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	stored, err := p.Setting(r.Context(), desk.SynonymsSetting)
	return p.showSynonyms(w, r, who, stored, stored, err)
}

func (p *Pages) showSynonyms(
	w http.ResponseWriter, r *http.Request, who *session.Identity, stored, text string, formErr error,
) error {
	data := synonymsData{Text: text, Seen: form.Fingerprint(stored)}
	page := session.Page{Title: "Synonyms", Section: "/faqs", Data: &data, Err: formErr}
	return p.Show(w, r, who, "synonyms", page, func(rd desk.Reader) error {
		data.May = rd.CanOnSharedData(desk.WriteFAQ)
		return nil
	})
}

// SetSynonyms handles POST /synonyms.
func (p *Pages) SetSynonyms(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	stored, err := p.Setting(r.Context(), desk.SynonymsSetting)
	if err != nil {
		return err
	}

	text := form.Text(r.PostFormValue("text"))
	unpaired := p.deps.Search.Unpaired(text)
	switch {
	case p.IsStaleForm(r, who, form.Fingerprint(stored)):
		err = form.Stale("the synonyms")
	case len(unpaired) > 0:
		err = form.Invalid(form.InvalidSynonymsText(text, unpaired), "text").Err()
	default:
		_, err = p.Submit(r, who, &desk.SetSynonyms{Text: text})
	}

	if err != nil {
		return p.showSynonyms(w, r, who, stored, text, session.Explain(err, func(*desk.Error) form.ValidationError {
			return form.Invalid("The list is too long: the limit is 32,000 characters.", "text")
		}, desk.Invalid))
	}
	return p.RedirectWithSuccess(w, r, "/synonyms", "The synonyms were saved. Searches use them from now on.")
}
