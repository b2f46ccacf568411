// SPDX-License-Identifier: Apache-2.0

package export

import (
	"encoding/csv"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/gateway/format/sheet"
)

// Writer writes conversations in one format.
type Writer interface {
	Write(c *Conversation) error
	End() error
}

// conversationJSON writes an array with one conversation per line.
type conversationJSON struct {
	w       io.Writer
	started bool
}

// NewJSON returns a Writer for a JSON array.
func NewJSON(w io.Writer) Writer { return &conversationJSON{w: w} }

func (j *conversationJSON) Write(c *Conversation) error {
	b, err := json.Marshal(c)
	if err != nil {
		return err
	}

	start := "[\n"
	if j.started {
		start = ",\n"
	}

	j.started = true
	_, err = j.w.Write(append([]byte(start), b...))
	return err
}

func (j *conversationJSON) End() error {
	rest := "\n]\n"
	if !j.started {
		rest = "[]\n"
	}
	_, err := io.WriteString(j.w, rest)
	return err
}

// maxCellRunes limits the text in one cell. Spreadsheets accept 32,767 UTF-16 code units, and a
// rune takes up to two.
const maxCellRunes = 16_000

// transcriptColumn is the index of the Conversation column. New columns go after it, so that the
// others keep their positions.
const transcriptColumn = 16

// conversationCSV writes one row per conversation. A long transcript continues in extra rows that
// repeat only the number.
type conversationCSV struct {
	out  *csv.Writer
	zone *time.Location
}

// NewCSV returns a Writer for spreadsheets, with times in zone.
func NewCSV(w io.Writer, zone *time.Location) Writer {
	t := &conversationCSV{csv.NewWriter(w), zone}
	// Write errors are sticky, and End reports them.
	_ = t.out.Write([]string{
		"\ufeffNumber", "Kind", "Opened", "Ended", "Department", "State", "Subject", "Name", "E-mail",
		"Staff", "Tags", "Closing fields", "Rating", "Comment", "Page", "From chat", "Conversation", "Phone",
	})
	return t
}

func (t *conversationCSV) Write(c *Conversation) error {
	var text strings.Builder
	for i := range c.Messages {
		text.WriteString(c.Messages[i].text(c, t.zone))
	}

	row := []string{
		strconv.FormatUint(c.Number, 10), c.Kind, t.formatTime(c.Opened), t.formatTime(c.Ended),
		c.Department, c.State, c.Subject, c.Name, c.Email, c.Staff,
		strings.Join(c.Tags, ", "), fieldsCell(c.Fields),
		formatNonZero(c.Rating), c.Comment, c.Page, formatNonZero(c.Chat), "", c.Phone,
	}

	rest := []rune(strings.TrimSuffix(text.String(), "\n"))
	for first := true; first || len(rest) > 0; first = false {
		if !first {
			row = make([]string, len(row))
			row[0] = strconv.FormatUint(c.Number, 10)
		}

		n := min(len(rest), maxCellRunes)
		row[transcriptColumn] = string(rest[:n])
		rest = rest[n:]
		for i := range row {
			row[i] = sheet.EscapeFormulas(row[i])
		}

		if err := t.out.Write(row); err != nil {
			return err
		}
	}

	return nil
}

// fieldsCell formats custom field values for one CSV cell.
func fieldsCell(values map[string]string) string {
	var fields []string
	for _, name := range slices.Sorted(maps.Keys(values)) {
		fields = append(fields, name+": "+values[name])
	}
	return strings.Join(fields, ", ")
}

func (t *conversationCSV) End() error {
	t.out.Flush()
	return t.out.Error()
}

// formatTime formats a time for spreadsheets.
func (t *conversationCSV) formatTime(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return at.In(t.zone).Format(time.DateTime)
}

// formatNonZero formats n, leaving the cell empty for 0.
func formatNonZero(n uint64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(n, 10)
}
