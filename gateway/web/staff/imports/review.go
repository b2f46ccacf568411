// SPDX-License-Identifier: Apache-2.0

package imports

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// importReview is the template data for the tabs and the result of a staged import.
type importReview struct {
	Tab      string // "", "rows" or "warnings"
	Path     string // ends with "?" or "&"
	Count    int    // new or changed items
	Warnings int
	Outcomes []importer.Outcome
	Submit   string
	Undo     bool

	// The Rows tab lists either items, or the rows that have a value.
	Items []importer.Row
	Value *form.ValueChoice
	Total int
}

// Label returns an outcome's name as the heading of a count.
func (importReview) Label(o importer.Outcome) string {
	return strings.ToUpper(o.Name[:1]) + o.Name[1:] + "s"
}

func newImportReview(r *http.Request, data *importData) *importReview {
	k := data.Kind
	v := &importReview{Path: k.Path + "/" + data.Kept + "?", Undo: k.kind != desk.ImportedPatrons}
	if k.kind == desk.ImportedSavedReplies && data.Shared {
		v.Path += "shared=1&"
	}
	data.Mapping.RowsPath = v.Path

	plan := data.Plan
	if plan == nil {
		return v
	}

	v.Count = plan.New + plan.Changed
	if c := plan.Conversations; c != nil {
		v.Count = c.New
	}
	v.Warnings = len(plan.Remarks) + plan.More
	v.Outcomes = plan.Outcomes()

	switch k.kind {
	case desk.ImportedFAQs:
		v.Submit = fmt.Sprintf("Import %d, publish %d", v.Count, plan.Published())
	case desk.ImportedStaff:
		v.Submit = "Create " + wording.CountPlain(v.Count, "account")
	case desk.ImportedChats:
		v.Submit = "Import " + wording.CountPlain(v.Count, strings.TrimSuffix(string(plan.Conversations.Kind), "s"))
	case desk.ImportedPatrons: // Count leaves out those who stay or are removed
		v.Submit = "Import patrons"
	default:
		v.Submit = "Import " + wording.CountPlain(v.Count, importer.KindOf(k.kind).Noun)
	}

	query := r.URL.Query()
	if tab := query.Get("tab"); tab == "rows" || tab == "warnings" {
		v.Tab = tab
	}
	if v.Tab == "rows" {
		v.selectRows(data, query.Get("outcome"), query.Get("value"))
	}
	return v
}

func (v *importReview) selectRows(data *importData, outcome, valueKey string) {
	for _, card := range data.Mapping.Cards {
		if i := slices.IndexFunc(card.Rows, func(row form.ValueChoice) bool { return row.Key == valueKey }); i >= 0 {
			v.Value = &card.Rows[i]
			return
		}
	}

	items := data.Plan.RowsWith(outcome)
	v.Total = v.Count
	if outcome != "" {
		v.Total = len(items)
	}
	v.Items = items[:min(len(items), sheet.MaxListedRows)]
}
