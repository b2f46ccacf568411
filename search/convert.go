// SPDX-License-Identifier: Apache-2.0

package search

import (
	"reflect"

	"github.com/blevesearch/bleve/v2/document"
	index "github.com/blevesearch/bleve_index_api"

	"refdesk/search/analysis"
)

// memo caches the results of a function. A nil memo caches nothing.
type memo[K comparable, V any] map[K]V

func (m memo[K, V]) get(key K, compute func() V) V {
	value, known := m[key]
	if known {
		return value
	}

	value = compute()
	if m != nil {
		m[key] = value
	}
	return value
}

// converter analyses documents, and reuses the work that those of a conversation have in common. It
// holds patrons' text, so it must not outlive one batch. It is not safe for concurrent use.
type converter struct {
	index     *Index
	hints     memo[string, []*analysis.Language] // by languageHint.patronText
	stems     memo[stemKey, []string]
	keyFields memo[string, *field] // by encoded filterValues
}

func (x *Index) newConverter() *converter {
	return &converter{
		index:     x,
		hints:     memo[string, []*analysis.Language]{},
		stems:     memo[stemKey, []string]{},
		keyFields: memo[string, *field]{},
	}
}

// convert returns d as a scorch document.
func (c *converter) convert(d *Doc) *document.Document {
	doc := document.NewDocument(d.ID)
	doc.Fields = make([]document.Field, 0, 8)
	a := c.analyzerFor(d)
	words := newField(wordField, uncounted, 0)
	numbers := newColField(d)

	for name, texts := range [...][]string{{d.Title}, d.People, {d.Text}, detailTexts(d.details)} {
		addWord := words.addUncounted
		if name == detailsField { // a search without details must not be corrected to their words
			addWord = func(string) {}
		}

		for script, occurs := range scriptsIn(texts) {
			if !occurs {
				continue
			}

			s := analysis.Script(script)
			f := newField(fieldName(fieldOf(name, s)), index.IndexField, estimateTerms(texts[0]))
			for _, text := range texts {
				a.addTerms(f, text, s, addWord)
			}
			doc.AddField(f)
			numbers.setFrequency("len."+f.Name(), f.length)
		}
	}

	doc.AddField(words)
	doc.AddField(c.keyField(d))
	doc.AddField(numbers)
	addStored(doc, storedField, pack(d, a.codes()))
	addStored(doc, checksumField, []byte(d.checksum))
	addStored(doc, headerField, []byte(d.header))
	return doc
}

// addStored adds a stored field, unless value is empty.
func addStored(doc *document.Document, name string, value []byte) {
	if len(value) > 0 {
		doc.AddField(document.NewTextFieldWithIndexingOptions(name, nil, value, index.StoreField))
	}
}

// newColField returns the colField of d, without the lengths of its fields.
func newColField(d *Doc) *field {
	f := newField(colField, index.IndexField, 0)
	f.length = 1
	f.setFrequency(chatTerm, int(d.Chat))
	if !d.Time.IsZero() {
		f.setFrequency(timeTerm, int(max(d.Time.UnixMilli(), 1)))
	}
	return f
}

// keyField returns the keyField of d. Documents with the same filter values share it.
func (c *converter) keyField(d *Doc) *field {
	values := filterValuesOf(d)
	encoded := appendValue(make([]byte, 0, 256), reflect.ValueOf(values))

	return c.keyFields.get(string(encoded), func() *field {
		terms := values.terms()
		f := newField(keyField, uncounted, len(terms))
		for _, term := range terms {
			f.addUncounted(term)
		}
		return f
	})
}

// scriptsIn reports for each script whether it occurs in texts.
func scriptsIn(texts []string) (seen [analysis.Scripts]bool) {
	for _, text := range texts {
		analysis.MarkScripts(text, &seen)
	}
	return seen
}

// estimateTerms guesses the number of distinct terms in text. Long texts repeat their words.
func estimateTerms(text string) int { return min(len(text)/5, 100) }

// addTerms indexes the tokens of text that belong to script. It calls addWord with those that suit
// spelling correction.
func (a analyzer) addTerms(f *field, text string, script analysis.Script, addWord func(string)) {
	variants := make([]string, 0, 32)
	addVariant := func(_, _ int, term string) { variants = append(variants, term) }

	var previous analysis.Token
	a.eachToken(text, func(t analysis.Token) {
		before := previous
		previous = t
		if t.Script != script {
			return
		}

		f.count(t.Term)
		if !t.Stop {
			f.length++
		}
		if !t.Stop && script == analysis.Latin && !analysis.HasDigit(t.Word) {
			addWord(t.SurfaceForm(text))
		}

		a.variants(t, text, addVariant)
		if before.End > 0 {
			if compound, ok := a.base.CompoundTerm(text, before, t); ok {
				variants = append(variants, compound)
			}
		}
	})

	if script == analysis.Latin {
		for _, n := range indexedNumbers(text) {
			variants = append(variants, n.Term)
		}
		addressTerms(text, addVariant)
	}

	// Variants go last, so that they do not add to the frequency of an equal token.
	for _, term := range variants {
		f.addVariant(term)
	}
}
