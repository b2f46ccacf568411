// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"errors"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
)

// Report describes how an imported file was interpreted.
type Report struct {
	Encoding string // such as "UTF-8" or "Excel"
	Columns  []Column
	Unread   []string  // unrecognised headings
	Remarks  []Warning // warnings about skipped or reinterpreted rows
	More     int       // number of warnings dropped beyond maxRemarks
	Skipped  int       // number of skipped rows

	Values    []*ValueColumn // see Mapper
	Undecided []ColumnQuestion
	Doubts    []OpenQuestion    // see Ask
	Examples  map[string]string `json:"-"` // a few values, by heading

	// EncodingQuestion is set if the file was read in the encoding that the user named.
	EncodingQuestion *EncodingQuestion `json:"-"`

	// MustChoose is the heading of an Undecided column that stops the import until it is mapped or ignored.
	// So do the other columns of its question; see ColumnsToChoose.
	MustChoose string

	// MissingField is a required field that has no column. Its name is also a recognised heading.
	MissingField string
}

// Column maps a heading to the field that it holds, or to "" if it is unrecognised.
type Column struct{ Heading, Holds string }

// Warning reports a problem with a row or with the whole file.
type Warning struct {
	Line int // first line of the row, from 1; 0 for the whole file
	Text string

	Code    WarningCode `json:",omitempty"`
	Heading string      `json:",omitempty"` // the column that Code is about, if any
}

// WarningCode identifies a warning that the user can resolve with an import option. The CLI uses the
// code to suggest the matching flag.
type WarningCode string

// The codes of warnings.
const (
	AssumedDateOrder WarningCode = "assumed-date-order"
	AssumedGroup     WarningCode = "assumed-group" // a column is read as GroupField
	RemotePicture    WarningCode = "remote-picture"
)

const (
	maxRemarks    = 1000
	maxRemarkSize = 2000   // bytes
	maxSkipped    = 10_000 // skipped rows after which CheckSkipLimit fails
	skippedSuffix = "; skipped"
)

// Warn adds a warning without counting the row as skipped.
func (r *Report) Warn(line int, format string, args ...any) {
	r.WarnAbout("", "", line, format, args...)
}

// WarnAbout is like Warn, for a warning that has a code.
func (r *Report) WarnAbout(code WarningCode, heading string, line int, format string, args ...any) {
	if len(r.Remarks) == maxRemarks {
		r.More++
		return
	}

	text := desk.CutBytes(fmt.Sprintf(format, args...), maxRemarkSize)
	r.Remarks = append(r.Remarks, Warning{Line: line, Text: text, Code: code, Heading: heading})
}

// Skip counts a row as skipped and records the reason.
func (r *Report) Skip(line int, format string, args ...any) {
	r.Skipped++
	r.Warn(line, format+skippedSuffix, args...)
}

// CheckSkipLimit returns an error once so many rows were skipped that this must be the wrong kind of file.
func (r *Report) CheckSkipLimit() error {
	if r.Skipped < maxSkipped {
		return nil
	}
	return r.NoRowsError(fmt.Sprintf("more than %d of its rows can't be read", maxSkipped))
}

// NoRowsError returns the error for a file without usable rows: text, followed by the first warning
// about a row.
func (r *Report) NoRowsError(text string) error {
	for _, m := range r.Remarks {
		if m.Line > 0 {
			return fmt.Errorf("%s: line %d: %s", text, m.Line, strings.TrimSuffix(m.Text, skippedSuffix))
		}
	}
	return errors.New(text)
}
