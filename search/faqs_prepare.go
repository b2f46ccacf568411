// SPDX-License-Identifier: Apache-2.0

package search

import (
	"maps"
	"reflect"
	"strings"

	"refdesk/search/faq"
)

// faqSet is an immutable snapshot of the FAQs with their index.
type faqSet struct {
	index   *faq.Index
	entries map[string]*preparedFAQ // by ID
	names   ownNames                // left out of the index
	public  contactSet              // contact details published in the answers
}

// preparedFAQ holds what is derived from one FAQ, and from the names of its desk and library.
type preparedFAQ struct {
	faq.Entry
	indexed  faq.Entry
	plain    string // the answer as plain text
	contacts contactSet
}

// Set replaces the FAQs. It prepares only those that have changed, and keeps the index if none has.
func (f *FAQs) Set(entries []faq.Entry) {
	set := &faqSet{entries: map[string]*preparedFAQ{}, names: f.synonyms.Load().names, public: contactSet{}}

	var previous map[string]*preparedFAQ
	if old := f.current.Load(); old != nil && reflect.DeepEqual(old.names, set.names) {
		previous = old.entries
	}

	changed := previous == nil || len(previous) != len(entries)
	indexed := make([]faq.Entry, len(entries))
	for i, e := range entries {
		p := previous[e.ID]
		if p == nil || !reflect.DeepEqual(p.Entry, e) {
			p = f.prepare(e)
			changed = true
		}

		set.entries[e.ID] = p
		indexed[i] = p.indexed
		maps.Copy(set.public, p.contacts)
	}
	if !changed {
		return
	}

	set.index = faq.New(indexed, f.languages)
	f.current.Store(set)
	f.needVectors.Set()
}

func (f *FAQs) prepare(e faq.Entry) *preparedFAQ {
	p := &preparedFAQ{Entry: e, plain: f.plain(e.Answer), contacts: contactSet{}}
	p.contacts.addFrom(e.Answer)

	e.Answer = f.withRenderedWords(e.Answer, p.plain)
	p.indexed = f.withoutOwnNames(e)
	return p
}

// withRenderedWords appends to a Markdown source the words that occur only in its rendered text,
// because an escape, a character reference or emphasis splits them. The source is indexed too, since
// it has the link targets and the line breaks that end sentences.
func (f *FAQs) withRenderedWords(source, rendered string) string {
	if rendered == source {
		return source
	}

	seen := map[string]bool{}
	for _, t := range f.languages[0].Tokens(source) {
		seen[t.Word] = true
	}

	var missing []string
	for _, t := range f.languages[0].Tokens(rendered) {
		if !seen[t.Word] {
			seen[t.Word] = true
			missing = append(missing, rendered[t.Start:t.End])
		}
	}

	if len(missing) == 0 {
		return source
	}
	return source + "\n" + strings.Join(missing, " ")
}
