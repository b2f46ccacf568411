// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"errors"
	"fmt"
	"strings"
)

// Report says how a file was understood, whatever it holds.
type Report struct {
	Encoding string // such as "UTF-8" or "Excel"
	Columns  []Column
	Unread   []string // headings of columns that nothing is known about
	Remarks  []Remark // on the first rows that were left out, or read differently than they stand there
	More     int      // remarks that were too many to keep
	Skipped  int      // rows that were left out
}

// Column is a heading with what its column holds.
type Column struct{ Heading, Holds string }

// Remark is about the row that begins in a line.
type Remark struct {
	Line int // from 1; 0 = none in particular
	Text string
}

const (
	maxRemarks = 1000
	maxSkipped = 10_000 // rows, before a table is given up
	leftOut    = "; left out"
)

// Note adds a remark on a row that was read.
func (r *Report) Note(line int, format string, args ...any) {
	if len(r.Remarks) == maxRemarks {
		r.More++
		return
	}
	r.Remarks = append(r.Remarks, Remark{Line: line, Text: fmt.Sprintf(format, args...)})
}

// Skip says why a row was left out.
func (r *Report) Skip(line int, format string, args ...any) {
	r.Skipped++
	r.Note(line, format+leftOut, args...)
}

// GiveUp returns an error once so many rows were left out that the file can't be meant for this.
func (r *Report) GiveUp() error {
	if r.Skipped < maxSkipped {
		return nil
	}
	return r.Nothing(fmt.Sprintf("more than %d of its rows can't be read", maxSkipped))
}

// Nothing returns the error that a file without a single usable row gets: the text, and why the first row was left out.
func (r *Report) Nothing(text string) error {
	for _, m := range r.Remarks {
		if m.Line > 0 {
			return fmt.Errorf("%s: line %d: %s", text, m.Line, strings.TrimSuffix(m.Text, leftOut))
		}
	}
	return errors.New(text)
}
