// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// scrubFAQ removes the alternative phrasings that mention the person. They come from patrons'
// questions, and staff may have overlooked a name.
func (r *eraser) scrubFAQ(faq *FAQ) {
	if r.redact(faq) {
		r.saveRedactedFAQ(faq)
	}
}

func (r *eraser) saveRedactedFAQ(faq *FAQ) {
	faq.Updated = r.now // so that saving a stale edit form can't restore the text
	putRedacted(r, faq)
	r.emit(Event{Kind: FAQChanged, Value: faq.Slug})
}

// scrubPhrasing removes a phrasing that came from an erased chat or ticket.
func (r *eraser) scrubPhrasing(w *Phrasing) {
	if isErased(r.tx, w.Number) {
		r.removePhrasing(w)
	}
}

// removePhrasing deletes a Phrasing, and the FAQ's alternative phrasing or unedited draft that was made from it.
func (r *eraser) removePhrasing(w *Phrasing) {
	remove(r.state, w)

	onlyReplacedMention := r.person.redactFrom(&w.Replaced)
	if w.State != PhrasingAdded || onlyReplacedMention {
		return
	}

	w.Replaced = "" // it may be the person's too, so it is not restored
	r.revertFAQ(get[FAQ](r.state, faqKey(w.Target())), w)
	for _, later := range find[Phrasing](r.state, phrasingsIn(PhrasingAdded)) {
		if later.Replaced == w.Text {
			later.Replaced = ""
			put(r.state, later)
		}
	}
}

// scrubDraftFAQ removes the person from a draft, which may have begun as a patron's question.
func (r *eraser) scrubDraftFAQ(faq *FAQ) {
	if faq.State != FAQDraft {
		return
	}

	inSlug := r.person.inFAQSlug(faq)
	if inSlug {
		r.renameDraft(faq)
	}
	if r.person.redactFAQ(faq) || inSlug {
		r.saveRedactedFAQ(faq)
	}
}

// redactFAQ removes the person from a question and its answer, and reports whether they were mentioned.
func (p Person) redactFAQ(faq *FAQ) bool {
	inQuestion := p.redactFrom(&faq.Question)
	return p.redactFrom(&faq.Answer) || inQuestion
}

// ApprovedPhrasings lists the phrasings and questions of FAQs that were taken from some chats and
// tickets. It requires EraseRecords.
func (r Reader) ApprovedPhrasings(numbers []uint64) (texts []string) {
	for _, w := range scanAuthorized[Phrasing](r, EraseRecords, phrasingsIn(PhrasingAdded)) {
		if !slices.Contains(numbers, w.Number) {
			continue
		}

		texts = append(texts, w.Text)
		if faq := load[FAQ](r.src, faqKey(w.Target())); faq != nil && w.Draft && faq.Updated == w.Settled {
			texts = append(texts, faq.Question)
		}
	}
	return withoutString(texts, "")
}
