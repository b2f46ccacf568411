// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/blevesearch/bleve/v2/document"
	index "github.com/blevesearch/bleve_index_api"

	"refdesk/search/analysis"
)

// Kind is the type of record that a document represents.
type Kind string

// The kinds of documents.
const (
	Line   Kind = "line"   // one line of a chat
	Chat   Kind = "chat"   // a whole chat, for matching words across lines
	Entry  Kind = "entry"  // one message or note of a ticket
	Ticket Kind = "ticket" // a ticket as a whole
)

// Doc is a document to index. It replaces any document with the same ID.
type Doc struct {
	ID     string // at most 128 bytes; breaks ties in Time, so use fixed-width numbers
	Kind   Kind
	Time   time.Time // selects the shard, so it must never change for an ID
	Title  string    // the subject of a ticket
	People []string  // searchable names, email addresses and numbers
	Text   string    // message body
	Chat   uint64    // chat or ticket number, used for grouping
	Dept   string
	Staff  []string // participating accounts; empty strings are ignored
	Patron []string // names and email addresses for the patron: filter
	Role   string   // the author's role, or "note"
	Tags   []string
	Has    []string // file, email, rating
	Is     []string // missed, open, closed, ticket
	Rating int      // 1 to 5, 0 for none
	Bare   bool     // index Text without storing it, so no excerpts or phrase matches
	Unread bool     // the text of its files has not been extracted yet

	hint    languageHint
	author  author
	details []detail // only for a whole chat or ticket
	keys    []string // further terms of keyField, which no filter of a query can name

	checksum string // see changedDocs
	header   string // only for a long thread as a whole; see thread.header
}

// fieldNames lists the scored fields. fieldWeights holds their boosts.
var fieldNames = [...]string{"title", "people", "text", "details"}

var fieldWeights = [...]float64{3, 3, 1, 0.5}

// detailsField is the position of "details" in fieldNames.
const detailsField = 3

const (
	nFields   = len(fieldNames) * int(analysis.Scripts)
	keyField  = "key"  // filter and facet terms, such as "tag=fines"
	wordField = "word" // unstemmed words, for spelling correction
	colField  = "col"  // per-document numbers; see columns
	timeTerm  = "time"
	chatTerm  = "chat"
)

// fieldName returns the name of scored field f. Field numbers are grouped by script.
func fieldName(f int) string {
	return fieldNames[f%len(fieldNames)] + analysis.Script(f/len(fieldNames)).Suffix()
}

func fieldOf(name int, s analysis.Script) int { return int(s)*len(fieldNames) + name }

// shardName returns the shard for documents dated t.
func shardName(t time.Time) string { return strconv.Itoa(t.UTC().Year()) }

const maxIDLength = 128

// convert returns d as a scorch document. The analysis workers tokenize its text later.
func (x *Index) convert(d Doc) *document.Document {
	doc := document.NewDocument(d.ID)
	a := &docAnalysis{analyzer: x.analyzerFor(d)}

	// Fields are analysed in the order added. The scored fields go first, because wordField and
	// colField depend on their words and lengths.
	for name, values := range [...][]string{{d.Title}, d.People, {d.Text}, detailTexts(d.details)} {
		for _, s := range scriptsIn(values) {
			at := fieldOf(name, s)
			doc.AddField(newField(fieldName(at), index.IndexField, func(f *field) {
				words := a.addTerms(f, values, s)
				if name != detailsField { // a search without details must not be corrected to their words
					a.words = append(a.words, words...)
				}
				a.lengths[at] = f.length
			}))
		}
	}

	const uncounted = index.IndexField | index.SkipFreqNorm
	doc.AddField(newField(wordField, uncounted, func(f *field) { f.setTerms(a.words) }))
	doc.AddField(newField(keyField, uncounted, func(f *field) { f.setTerms(filterTerms(d)) }))
	doc.AddField(newField(colField, index.IndexField, func(f *field) { a.addNumbers(f, d) }))
	doc.AddField(document.NewTextFieldWithIndexingOptions(storedField, nil, pack(d, a.codes()), index.StoreField))
	if d.checksum != "" {
		doc.AddField(document.NewTextFieldWithIndexingOptions(checksumField, nil, []byte(d.checksum), index.StoreField))
	}
	if d.header != "" {
		doc.AddField(document.NewTextFieldWithIndexingOptions(headerField, nil, []byte(d.header), index.StoreField))
	}
	return doc
}

// filterTerms returns the keyField terms of a document.
func filterTerms(d Doc) []string {
	keys := append(make([]string, 0, 16), keyTerm("kind", string(d.Kind)))
	keys = append(keys, d.keys...)
	for key, values := range map[string][]string{
		"dept":   {d.Dept},
		"staff":  d.Staff,
		"patron": patronKeys(d.Patron),
		"role":   {d.Role},
		"tag":    d.Tags,
		"has":    d.Has,
		"is":     d.Is,
	} {
		for _, v := range values {
			if v != "" {
				keys = append(keys, keyTerm(key, v))
			}
		}
	}

	if d.Rating > 0 {
		keys = append(keys, keyTerm("rating", strconv.Itoa(d.Rating)))
	}
	if d.Unread {
		keys = append(keys, keyTerm("unread", "file"))
	}
	return keys
}

// patronKeys returns the values for the patron: filter: each full name or email address, and its
// individual words. A phone number also has its local forms.
func patronKeys(names []string) (out []string) {
	for _, n := range names {
		words := analysis.Words(n)
		out = append(out, strings.Join(words, " "))
		if len(words) > 1 {
			out = append(out, words...)
		}
		out = append(out, localForms(phoneDigits(n))...)
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// keyTerm returns the case-insensitive index term for a filter value.
func keyTerm(key, value string) string { return key + "=" + strings.ToLower(analysis.Clip(value)) }

// scriptsIn returns the scripts that occur in values.
func scriptsIn(values []string) []analysis.Script {
	var seen [analysis.Scripts]bool
	for _, v := range values {
		analysis.MarkScripts(v, &seen)
	}

	var out []analysis.Script
	for s, occurs := range seen {
		if occurs {
			out = append(out, analysis.Script(s))
		}
	}
	return out
}

// docAnalysis is the state shared by a document's fields during analysis.
type docAnalysis struct {
	analyzer
	lengths [nFields]int
	words   []string // for wordField
}

// field is a bleve field whose terms are computed by a callback.
type field struct {
	*document.TextField
	analyze func(*field)
	length  int
	freqs   index.TokenFrequencies
}

func newField(name string, options index.FieldIndexingOptions, analyze func(*field)) *field {
	return &field{
		TextField: document.NewTextFieldWithIndexingOptions(name, nil, nil, options),
		analyze:   analyze,
		freqs:     index.TokenFrequencies{},
	}
}

func (f *field) Analyze()                                         { f.analyze(f) }
func (f *field) AnalyzedLength() int                              { return f.length }
func (f *field) AnalyzedTokenFrequencies() index.TokenFrequencies { return f.freqs }

// setTerms indexes terms without frequencies.
func (f *field) setTerms(terms []string) {
	f.length = len(terms)
	f.freqs = make(index.TokenFrequencies, len(terms))
	slab := make([]index.TokenFreq, len(terms)) // avoids one allocation per term
	for i, t := range terms {
		slab[i].Term = []byte(t)
		f.freqs[t] = &slab[i]
	}
}

// addNumbers fills colField.
func (a *docAnalysis) addNumbers(f *field, d Doc) {
	f.length = 1
	for i, n := range a.lengths {
		f.setFrequency("len."+fieldName(i), n)
	}
	f.setFrequency(chatTerm, int(d.Chat))
	if !d.Time.IsZero() {
		f.setFrequency(timeTerm, int(max(d.Time.UnixMilli(), 1)))
	}
}

// setFrequency indexes a term with frequency n. colField uses this to store numbers that
// readColumns can load for a whole segment in one pass.
func (f *field) setFrequency(name string, n int) {
	if n > 0 {
		t := &index.TokenFreq{Term: []byte(name)}
		t.SetFrequency(n)
		f.freqs[name] = t
	}
}

// addVariant indexes a normalized variant, such as a joined compound or a number without spaces. It
// does not count towards the field length.
func (f *field) addVariant(term string) {
	if f.freqs[term] == nil {
		f.setFrequency(term, 1)
	}
}

// addTerms indexes the tokens of texts that belong to script. It returns the words that suit
// spelling correction.
func (a *docAnalysis) addTerms(f *field, texts []string, script analysis.Script) (words []string) {
	for _, v := range texts {
		tokens := a.tokens(v)
		if len(f.freqs) == 0 {
			f.freqs = make(index.TokenFrequencies, len(tokens))
		}

		slab := make([]index.TokenFreq, len(tokens)) // avoids one allocation per term
		for i := range tokens {
			t := &tokens[i]
			if t.Script != script {
				continue
			}
			if !t.Stop {
				f.length++
			}
			if !t.Stop && t.Script == analysis.Latin && !strings.ContainsAny(t.Word, "0123456789") {
				words = append(words, t.Written(v))
			}

			known := f.freqs[t.Term]
			if known == nil {
				known = &slab[0]
				slab = slab[1:]
				known.Term = []byte(t.Term)
				f.freqs[t.Term] = known
			}
			known.SetFrequency(known.Frequency() + 1)
		}

		for _, t := range tokens {
			if t.Script == script {
				a.variants(t, v, func(_, _ int, term string) { f.addVariant(term) })
			}
		}

		if script == analysis.Latin {
			for i := 1; i < len(tokens); i++ {
				if compound, ok := a.base.Joined(v, tokens[i-1], tokens[i]); ok {
					f.addVariant(compound)
				}
			}
			for _, n := range indexedNumbers(v) {
				f.addVariant(n.Term)
			}
			addressTerms(v, func(_, _ int, term string) { f.addVariant(term) })
		}
	}
	return words
}
