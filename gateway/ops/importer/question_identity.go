// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// maxComparedCell is how many bytes of a cell help to identify its row.
const maxComparedCell = 200

// dateOrTime matches cells whose format changes when a spreadsheet saves them again.
var dateOrTime = regexp.MustCompile(`^\d+(?::\d\d|[-/.]\d+[-/.]\d)`)

// identify gives a row's question its ID, and adds it as often as the row counts. The ID doesn't
// depend on how columns and values are mapped.
func (f *questionFile) identify(row sheet.Row, q desk.RecordedQuestion) error {
	count, err := f.count(row)
	if err != nil {
		return err
	}

	x := fileQuestion{RecordedQuestion: q, line: row.Line, sourceID: row.Cell("id"), legacy: readLegacyValues(row)}
	x.Refs, x.Linked = questionRefs(row)
	x.Cells, x.ID = f.fingerprint(row)
	if x.sourceID != "" && f.grid == "" { // the cells of a grid's row share its number
		numbered := fmt.Sprintln(q.At, x.sourceID)
		if f.hasTimeOfDay(q.At) { // with only dates, two people's sheets would both have a row 1
			x.ID = numbered
		}

		f.repeats[numbered+x.ID]++
		if f.repeats[numbered+x.ID] > 1 {
			return fmt.Errorf("%.40s is in the file twice", x.sourceID)
		}
	}

	identity := x.ID
	for range count {
		f.repeats[identity]++
		x.ID = fmt.Sprintf("%.10x", sha256.Sum256(fmt.Append(nil, identity, f.repeats[identity])))
		if x.Linked {
			x.ID += "-linked" // the row can still be imported as a question of its own
		}
		f.questions = append(f.questions, x)
	}
	return nil
}

func (f *questionFile) hasTimeOfDay(at desk.Time) bool {
	return at.Std().In(f.zone).Format(time.TimeOnly) != "00:00:00"
}

// fingerprint returns a row's RecordedQuestion.Cells, and a string that is equal for equal rows.
func (f *questionFile) fingerprint(row sheet.Row) (cells []uint32, identity string) {
	var times []string
	switch heading := row.Cell(gridFields[f.grid]); f.grid {
	case sheet.DayHeading, sheet.TimeHeading:
		times = append(times, heading)
		cells = append(cells, shortHash(f.grid)<<16)
	case sheet.TopicHeading, sheet.ChannelHeading:
		cells = append(cells, shortHash(f.grid)<<16|shortHash(heading))
	}

	for _, c := range f.layout {
		cell := row.CellAt(c.index, maxComparedCell)
		isTime := c.field == "date" || c.field == "time" || dateOrTime.MatchString(cell)
		if isTime {
			times = append(times, cell)
			cell = ""
		}

		// A tally's count may have grown since the last import.
		if c.field != "count" && len(cells) < desk.MaxQuestionCells {
			cells = append(cells, c.hash<<16|shortHash(cell))
		}
	}

	slices.Sort(cells)
	return cells, fmt.Sprintln(times, cells)
}

// shortHash returns 16 bits that depend only on the letters and digits of text, without the zeros
// that a spreadsheet drops from numbers.
func shortHash(text string) uint32 {
	if strings.Contains(text, ".") {
		text = strings.TrimRight(text, "0")
	}

	sum := sha256.Sum256([]byte(strings.TrimLeft(sheet.Key(text), "0")))
	return uint32(sum[0])<<8 | uint32(sum[1])
}
