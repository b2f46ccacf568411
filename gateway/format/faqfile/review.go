// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

const reviewField = "review due"

// isOwnExport reports whether a table has the headings that WriteTable writes.
func isOwnExport(rows *sheet.Table) bool { return rows.HasHeading("also") && rows.HasHeading("state") }

// detectReviewColumns maps the owner and review date of refdesk's own export. It must precede
// detectVisibility, which would take an owner named "staff" for a status.
func detectReviewColumns(rows *sheet.Table) {
	if isOwnExport(rows) {
		fields := map[string]string{"owner": "owner", sheet.Key(reviewField): reviewField}
		rows.Detect(func(heading, _ string) string { return fields[heading] })
	}
}

// formatReviewDate includes the time, because the date alone depends on the library's time zone.
func formatReviewDate(due desk.Time) string {
	if due == 0 {
		return ""
	}
	return due.Std().UTC().Format(time.RFC3339)
}

// readReviewDate sets faq.ReviewDue. A date without a time means 10:00 UTC, which is on that day in
// nearly every time zone.
func (t *Table) readReviewDate(row sheet.Row, faq *desk.FAQ) {
	cell := row.Cell(reviewField)
	if cell == "" {
		return
	}

	for _, text := range []string{cell, cell + "T10:00:00Z"} {
		if due, err := time.Parse(time.RFC3339, text); err == nil && due.Year() >= 2000 && due.Year() < 2200 {
			faq.ReviewDue = desk.TimeOf(due)
			return
		}
	}
	t.Warn(row.Line, "the review date «%.40s» was left out; write it as YYYY-MM-DD", cell)
}
