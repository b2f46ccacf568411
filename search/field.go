// SPDX-License-Identifier: Apache-2.0

package search

import (
	"github.com/blevesearch/bleve/v2/document"
	index "github.com/blevesearch/bleve_index_api"
)

// field is a bleve field that is already analysed.
//
// Documents share fields, and terms share frequencies. That is safe because scorch takes a term from
// its key in freqs, and modifies neither unless a document has two fields of the same name.
type field struct {
	document.TextField
	length int
	freqs  index.TokenFrequencies
}

// uncounted are the options of a field whose terms have no frequencies.
const uncounted = index.IndexField | index.SkipFreqNorm

// newField returns an empty field with room for size terms.
func newField(name string, options index.FieldIndexingOptions, size int) *field {
	return &field{
		TextField: *document.NewTextFieldWithIndexingOptions(name, nil, nil, options),
		freqs:     make(index.TokenFrequencies, size),
	}
}

func (f *field) Analyze()                                         {}
func (f *field) AnalyzedLength() int                              { return f.length }
func (f *field) AnalyzedTokenFrequencies() index.TokenFrequencies { return f.freqs }

// addUncounted indexes a term without a frequency.
func (f *field) addUncounted(term string) {
	f.length++
	f.freqs[term] = frequency(0)
}

// count indexes one more occurrence of a term.
func (f *field) count(term string) {
	n := 1
	if known := f.freqs[term]; known != nil {
		n += known.Frequency()
	}
	f.freqs[term] = frequency(n)
}

// setFrequency indexes a term with frequency n. colField uses this to store numbers that
// readColumns can load for a whole segment in one pass.
func (f *field) setFrequency(term string, n int) {
	if n > 0 {
		f.freqs[term] = frequency(n)
	}
}

// addVariant indexes a normalized variant, such as a joined compound or a number without spaces. It
// does not count towards the field length.
func (f *field) addVariant(term string) {
	if f.freqs[term] == nil {
		f.setFrequency(term, 1)
	}
}

// smallFrequencies saves an allocation for nearly every term.
var smallFrequencies = func() (all [256]index.TokenFreq) {
	for n := range all {
		all[n].SetFrequency(n)
	}
	return all
}()

// frequency returns n as a TokenFreq, which must not be modified.
func frequency(n int) *index.TokenFreq {
	if n < len(smallFrequencies) {
		return &smallFrequencies[n]
	}

	large := new(index.TokenFreq)
	large.SetFrequency(n)
	return large
}
