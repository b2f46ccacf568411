// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Options configures Read.
type Options struct {
	Overrides sheet.Overrides
	Table     bool          // parse as a table instead of detecting the format
	Review    bool          // the user sees the mapping before importing
	Staff     []*desk.Staff // possible owners
}

const (
	asDraft     = string(desk.FAQDraft)
	asStaffOnly = string(desk.FAQStaffOnly)
	asPublished = string(desk.FAQPublished)
)

var visibilities = sheet.Target{Name: "Visibility", Options: []sheet.Option{
	{ID: asDraft, Label: "Draft"},
	{ID: asStaffOnly, Label: "Staff only"},
	{ID: asPublished, Label: "Published"},
}}

// mapper maps the values that decide on an FAQ's visibility and owner.
type mapper struct {
	visibility
	values  *sheet.Mapper
	report  *sheet.Report
	owners  *sheet.People
	trial   bool // groups are ignored
	allRows bool // no column gives a status
}

// newMapper completes the table's column mapping, and initialises report.
func newMapper(rows *sheet.Table, o Options, report *sheet.Report) *mapper {
	m := &mapper{visibility: detectVisibility(rows), report: &sheet.Report{}, owners: sheet.NewPeople("Owner", o.Staff)}
	m.values = sheet.NewMapper(m.report, o.Overrides, false)
	m.trial = true // for Grants

	if o.Review && len(o.Staff) > 0 {
		rows.Detect(func(heading, _ string) string {
			if heading == "owner" || heading == "author" {
				return "owner"
			}
			return ""
		})
	}

	check := sheet.GroupCheck{
		Review:    o.Review,
		HasStatus: rows.Has("state", "public", "draft"),
		Uniform:   func(heading, value string) bool { return !isOrdinaryPostType(heading, value) },
		Allows:    publicStates.Has,
		Restricts: isInternalSite,
		Grants: func(row sheet.Row) bool {
			return m.stateOf(row, row.Cell("question")).state == desk.FAQPublished
		},
	}
	if rows.Has("question") && rows.Has("answer", "short answer") {
		rows.DetectGroups(check)
	}

	m.trial = false

	*report = rows.Report()
	rows.WarnOfDiscarded(report, "state", "public", "draft", "visible from", "visible until", "label", sheet.GroupField)
	m.report = report
	m.values = sheet.NewMapper(report, o.Overrides, o.Review)
	m.allRows = !check.HasStatus && !rows.Has(sheet.GroupField)
	if !o.Review {
		explainGroups(report, o.Overrides)
	}
	return m
}

// explainGroups warns about each group column that the user did not choose.
func explainGroups(report *sheet.Report, overrides sheet.Overrides) {
	for _, c := range report.Columns {
		if c.Holds == sheet.GroupField && overrides[sheet.Key(c.Heading)] == "" {
			report.WarnAbout(sheet.AssumedGroup, c.Heading, 0,
				"the column «%.60s» may restrict access, so check how its values are mapped; if it is harmless, ignore it", c.Heading)
		}
	}
}

// rowState is what a row says about its FAQ's visibility.
type rowState struct {
	state    desk.FAQState
	explicit bool // a status, a restriction or the user's choice gives the state
	held     bool // it is a draft only because one of its values is not mapped
}

// stateOf returns FAQPublished only if all of a row's values are mapped to it. Staff only takes
// precedence over draft, since a draft is meant to be published later.
func (m *mapper) stateOf(row sheet.Row, question string) rowState {
	m.values.StartRow(row.Line, question)
	state := asPublished
	stated := map[string]bool{} // by option
	unmapped := false
	apply := func(field, heading, text string) {
		if m.trial && field == sheet.GroupField {
			return
		}

		v := m.values.Map(visibilities, heading, text, func() sheet.Guess { return m.guess(field, heading, text) })
		if state == asPublished && v.Choice == asDraft {
			m.explainDraft(row.Line, question, field, heading, v)
		}
		if state != asStaffOnly && v.Choice != asPublished {
			state = v.Choice
		}

		stated[v.Choice] = stated[v.Choice] || isExplicit(field, v)
		unmapped = unmapped || (!v.Mapped() && heading != sheet.AllRows)
	}

	for _, field := range []string{"state", "draft", "public", "visible from", "visible until", "label", sheet.GroupField} {
		for heading, cell := range row.Cells(field) {
			apply(field, heading, valueClass(field, heading, cell))
		}
	}

	for heading, text := range row.Texts("topics") {
		for _, topic := range splitList(text, ";|\n") {
			restricts := !m.ownExport && hasRestrictedLabel(topic)
			if restricts || isCollection(heading) || m.values.HasMappedValue(heading, topic) {
				apply("label", heading, topic)
			}
		}
	}
	if t := titleMarker().FindStringSubmatch(question); t != nil && !m.ownExport && hasRestrictedLabel(t[1]+t[2]+t[3]) {
		apply("label", sheet.Labels, t[1]+t[2]+t[3])
	}

	if m.allRows {
		apply("", sheet.AllRows, "")
	}
	return rowState{state: desk.FAQState(state), explicit: stated[state], held: unmapped && !stated[state]}
}

// isExplicit reports whether a value states a visibility. The mere absence of a restriction does not.
func isExplicit(field string, v *sheet.Value) bool {
	isStatus := v.Text != "" && slices.Contains([]string{"state", "public", "draft"}, field)
	return v.Chosen || isStatus || (v.Mapped() && v.Choice != asPublished)
}

// isCollection reports whether a column of topics holds LibAnswers' groups. Each is a separate site,
// and may be internal even if its FAQs have the status Public.
func isCollection(heading string) bool { return strings.Contains(sheet.Key(heading), "group") }

func (m *mapper) explainDraft(line int, question, field, heading string, v *sheet.Value) {
	switch {
	case v.Chosen, heading == sheet.AllRows:
	case !v.Mapped() && field == "state" && v.Text != "":
		m.report.Warn(line, "«%.80s» has the unknown status «%.40s», so it is imported as a draft", question, v.Text)
	case !v.Mapped() && field == sheet.GroupField:
		m.report.Warn(line, "«%.80s» is held back, because «%.40s» in the column «%.60s» is not mapped",
			question, v.Text, heading)
	case !v.Mapped():
		m.report.Warn(line, "«%.80s» is imported as a draft, because «%.40s» in the column «%.60s» is not mapped",
			question, v.Text, heading)
	case heading == sheet.Labels:
		m.report.Warn(line, "«%.80s» is imported as a draft because of the label in its title", question)
	case field != "state":
		m.report.Warn(line, "«%.80s» is imported as a draft because of the column «%.60s»", question, heading)
	}
}

// Classes of values that are mapped together.
const (
	pastDate    = "(past date)"
	futureDate  = "(future date)"
	unclearDate = "(past or future date)"
	secretValue = "(filled in)"
)

// valueClass returns the class of a date or a password, and any other cell unchanged.
func valueClass(field, heading, cell string) string {
	if sheet.IsSecret(heading) && sheet.IsSet(cell) && sheet.Key(cell) != "none" {
		return secretValue
	}
	if !slices.Contains([]string{"public", "visible from", "visible until"}, field) && !rota.IsDate(cell) {
		return cell
	}

	switch past, future := rota.CompareDate(cell, time.Now()); {
	case past && future:
		return unclearDate
	case past:
		return pastDate
	case future:
		return futureDate
	}
	return cell
}

func publishIf(public bool) sheet.Guess {
	if public {
		return sheet.SureGuess(asPublished)
	}
	return sheet.SureGuess(asDraft)
}

func (m *mapper) guess(field, heading, text string) sheet.Guess {
	switch field {
	case "state", sheet.GroupField:
		return m.guessStatus(field, heading, text)
	case "draft":
		return publishIf(!sheet.IsSet(text) || publicStates.Has(text) || sheet.Key(text) == "none")
	case "public":
		yes, _ := sheet.Bool(text)
		featured := text == "2" && sheet.Key(heading) == "ispublished" // in osTicket
		return publishIf(yes || featured || publicStates.Has(text) || text == pastDate || text == unclearDate)
	case "visible from":
		return publishIf(text == pastDate || !sheet.IsSet(text))
	case "visible until":
		return publishIf(text != pastDate && text != unclearDate)
	case "label":
		restricted := hasRestrictedLabel(text) || isInternalSite(text)
		if restricted || text == "" || publicStates.Has(text) {
			return publishIf(!restricted)
		}
		return sheet.AssumedGuess(asPublished)
	default: // all rows
		if len(m.report.Unread) == 0 {
			return sheet.SureGuess(asPublished)
		}
	}
	return sheet.LikelyGuess(asPublished)
}

func (m *mapper) guessStatus(field, heading, text string) sheet.Guess {
	public, known := m.parseStatus(heading, text)
	if _, isFlag := sheet.Bool(text); isFlag && field == sheet.GroupField {
		known = false // the heading may be negative
	}

	switch {
	case isStaffOnly(text):
		return sheet.SureGuess(asStaffOnly)
	case text == "" && field == sheet.GroupField:
		return sheet.Suggest(asPublished)
	case text == "":
		return sheet.LikelyGuess(asPublished)
	case known:
		return publishIf(public)
	case telltaleStates.HasWord(text):
		return sheet.Suggest(asPublished)
	}
	return sheet.Guess{}
}
