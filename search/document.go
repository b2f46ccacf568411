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

// Kind says what a document represents.
type Kind string

// The kinds of documents.
const (
	Line   Kind = "line"   // one line of a chat
	Chat   Kind = "chat"   // all lines of a closed chat, so that words in different lines meet
	Entry  Kind = "entry"  // one message or note of a ticket
	Ticket Kind = "ticket" // a ticket as a whole
)

// Doc is a document for the index. Putting a document replaces the one with the same ID.
type Doc struct {
	ID     string    // of at most 128 bytes; a fixed-width number keeps equal times in order
	Kind   Kind      //
	Time   time.Time // also decides the part; it never changes for an ID
	Title  string    // the subject of a ticket
	People []string  // names, addresses and numbers that it is known by
	Text   string    // the line, the entry
	Chat   uint64    // number of the chat; results are grouped by it
	Dept   string
	Staff  []string // whoever took part; "" is nobody
	Patron []string // names and addresses that patron: finds
	Role   string   // who wrote it
	Tags   []string
	Has    []string // file, email, rating
	Is     []string // missed, open, closed, ticket
	Rating int      // 1 to 5, 0 for none
	Bare   bool     // the text is searched but not kept: no excerpts, no phrases
	Unread bool     // it has files whose text isn't in it yet
}

// The scored fields; title and people count three times.
var fieldNames = [...]string{"title", "people", "text"}

var fieldWeights = [...]float64{3, 3, 1}

const (
	nFields   = len(fieldNames) * int(analysis.Scripts)
	keyField  = "key"  // filters and counts: "tag=fines"
	wordField = "word" // the words as they are written, for correcting spelling
	colField  = "col"  // numbers of a document, see columns
	timeTerm  = "time"
	chatTerm  = "chat"
)

// fieldName returns the name of a scored field. Names begin with the script, so that the fields of one script lie side by side.
func fieldName(f int) string {
	return fieldNames[f%len(fieldNames)] + analysis.Script(f/len(fieldNames)).Suffix()
}

func fieldOf(name int, s analysis.Script) int { return int(s)*len(fieldNames) + name }

// partOf returns the name of the part that a document belongs to.
func partOf(t time.Time) string { return strconv.Itoa(t.UTC().Year()) }

const maxID = 128

// convert returns a document in scorch's form. The text is analysed later, by the index's workers.
func (x *Index) convert(d Doc) *document.Document {
	doc := document.NewDocument(d.ID)
	a := &analysed{lang: x.langs[0]}
	// Fields are analysed in this order, so the words and the lengths of the scored ones are known when their turn comes.
	for name, values := range [...][]string{{d.Title}, d.People, {d.Text}} {
		for _, s := range scripts(values) {
			at := fieldOf(name, s)
			doc.AddField(newField(fieldName(at), index.IndexField, func(f *field) {
				a.addTerms(f, values, s)
				a.lengths[at] = f.length
			}))
		}
	}
	const uncounted = index.IndexField | index.SkipFreqNorm
	doc.AddField(newField(wordField, uncounted, func(f *field) { f.list(a.words) }))
	doc.AddField(newField(keyField, uncounted, func(f *field) { f.list(keysOf(d)) }))
	doc.AddField(newField(colField, index.IndexField, func(f *field) { a.addNumbers(f, d) }))
	doc.AddField(document.NewTextFieldWithIndexingOptions(storedField, nil, pack(d), index.StoreField))
	return doc
}

// keysOf returns the terms by which filters find a document.
func keysOf(d Doc) []string {
	keys := []string{keyTerm("kind", string(d.Kind))}
	for key, values := range map[string][]string{
		"dept": {d.Dept}, "staff": d.Staff, "patron": patronKeys(d.Patron), "role": {d.Role}, "tag": d.Tags, "has": d.Has, "is": d.Is,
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

// patronKeys returns the values of patron: that find somebody: each name and address as a whole and each word of it.
func patronKeys(names []string) (out []string) {
	for _, n := range names {
		words := analysis.Words(n)
		out = append(out, strings.Join(words, " "))
		if len(words) > 1 {
			out = append(out, words...)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// keyTerm returns the term of a filter's value. Case doesn't count.
func keyTerm(key, value string) string { return key + "=" + strings.ToLower(analysis.Clip(value)) }

// scripts returns the scripts in some texts.
func scripts(values []string) []analysis.Script {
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

// analysed is what the fields of one document share.
type analysed struct {
	lang    *analysis.Language
	lengths [nFields]int
	words   []string // for wordField
}

// field is a field of a document on its way into the index, whose terms a function computes.
type field struct {
	*document.TextField
	analyze func(*field)
	length  int
	freqs   index.TokenFrequencies
}

func newField(name string, options index.FieldIndexingOptions, analyze func(*field)) *field {
	return &field{TextField: document.NewTextFieldWithIndexingOptions(name, nil, nil, options), analyze: analyze, freqs: index.TokenFrequencies{}}
}

func (f *field) Analyze()                                         { f.analyze(f) }
func (f *field) AnalyzedLength() int                              { return f.length }
func (f *field) AnalyzedTokenFrequencies() index.TokenFrequencies { return f.freqs }

// list adds terms that aren't counted.
func (f *field) list(terms []string) {
	f.length = len(terms)
	for _, t := range terms {
		f.freqs[t] = &index.TokenFreq{Term: []byte(t)}
	}
}

// addNumbers fills colField.
func (a *analysed) addNumbers(f *field, d Doc) {
	f.length = 1
	for i, n := range a.lengths {
		f.number("len."+fieldName(i), n)
	}
	f.number(chatTerm, int(d.Chat))
	if !d.Time.IsZero() {
		f.number(timeTerm, int(max(d.Time.UnixMilli(), 1)))
	}
}

// number stores a number as the frequency of a term: columns reads it back for a whole segment at once.
func (f *field) number(name string, n int) {
	if n > 0 {
		t := &index.TokenFreq{Term: []byte(name)}
		t.SetFrequency(n)
		f.freqs[name] = t
	}
}

// also adds a term that other spellings of a text share: two words written as one, a number without its blanks.
func (f *field) also(term string) {
	if f.freqs[term] == nil {
		f.number(term, 1)
	}
}

// addTerms fills a scored field with the terms that some texts have in a script.
func (a *analysed) addTerms(f *field, texts []string, script analysis.Script) {
	for _, v := range texts {
		tokens := a.lang.Tokens(v)
		if len(f.freqs) == 0 {
			f.freqs = make(index.TokenFrequencies, len(tokens))
		}
		slab := make([]index.TokenFreq, len(tokens)) // one allocation for all
		for i := range tokens {
			t := &tokens[i]
			if t.Script != script {
				continue
			}
			if !t.Stop {
				f.length++
			}
			if !t.Stop && t.Script == analysis.Latin && !strings.ContainsAny(t.Word, "0123456789") {
				a.words = append(a.words, t.Written(v))
			}
			known := f.freqs[t.Term]
			if known == nil {
				known, slab = &slab[0], slab[1:]
				known.Term = []byte(t.Term)
				f.freqs[t.Term] = known
			}
			known.SetFrequency(known.Frequency() + 1)
		}
		if script == analysis.Latin {
			for i := 1; i < len(tokens); i++ {
				if both, ok := a.lang.Joined(v, tokens[i-1], tokens[i]); ok {
					f.also(both)
				}
			}
			for _, n := range analysis.Numbers(v) {
				f.also(n.Term)
			}
		}
	}
}
