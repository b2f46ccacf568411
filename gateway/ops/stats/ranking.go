// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"maps"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Rankings returns the number and share of questions by tag, channel, choice field, location and
// time spent. A ranking may have no rows.
func (r *Report) Rankings() []*Table {
	tags := newRanking("tags", "By tag", "Tag", byVolume(r.byTag), r.byTag, r.All.Questions)
	if i := slices.IndexFunc(tags.Rows, func(row Row) bool { return row.Name == "" }); i >= 0 {
		untagged := tags.Rows[i]
		untagged.Name = "Untagged"
		tags.Rows = append(slices.Delete(tags.Rows, i, i+1), untagged)
	}

	channels := newRanking("channels", "By channel", "Channel", byVolume(r.byChannel), r.byChannel, r.All.Questions)
	channels.Note = "A chat and its ticket count once"
	for i, row := range channels.Rows {
		c := channelOf(desk.Channel(row.Name))
		channels.Rows[i].Name = c.label
		channels.Rows[i].Icon = c.icon
	}

	locations := newRanking("locations", "By location", "Location", byVolume(r.byLocation), r.byLocation, sum(r.byLocation))
	locations.Note = "Recorded questions"

	lengths := []string{desk.TimeSpentShort.Label(), desk.TimeSpentMedium.Label(), desk.TimeSpentLong.Label()}
	spent := newRanking("time-spent", "By time spent", "Time spent", lengths, r.bySpent, sum(r.bySpent))
	spent.Note = locations.Note

	return slices.Concat([]*Table{tags, channels}, r.fieldRankings(), []*Table{locations, spent})
}

// fieldRankings returns a ranking for each choice field. Departments' fields with the same title
// are combined.
func (r *Report) fieldRankings() (all []*Table) {
	type field struct {
		options   []string
		counts    map[string]int
		questions int // in the departments that have the field
	}

	var titles []string
	fields := map[string]*field{}
	for _, d := range r.departments {
		tally := r.byDepartment[d.ID]
		if tally == nil {
			continue
		}

		counted := map[*field]bool{}
		for _, definition := range d.AllFields() {
			f := fields[definition.Title()]
			if f == nil {
				f = &field{counts: map[string]int{}}
				fields[definition.Title()] = f
				titles = append(titles, definition.Title())
			}
			if !counted[f] {
				counted[f] = true
				f.questions += tally.Questions
			}

			f.options = append(f.options, definition.Choices...)
			for o, n := range r.byOption {
				if o.department == d.ID && o.field == definition.Name {
					f.counts[o.value] += n
				}
			}
		}
	}

	for _, title := range titles {
		f := fields[title]
		options := slices.Concat(f.options, byVolume(f.counts)) // removed options come last
		t := newRanking("field-"+title, fieldHeading(title), title, options, f.counts, sum(f.counts))
		if blank := f.questions - sum(f.counts); blank > 0 {
			t.Note = wording.Number(blank) + " not set"
		}
		if title == desk.ReadScalePreset().Title() {
			describeReadLevels(t)
		}
		all = append(all, t)
	}
	return all
}

// fieldHeading returns the heading of a custom field's table. Leads write the label, which may be a
// question or an instruction, so it is not made part of a phrase.
func fieldHeading(label string) string {
	if label == desk.ReadScalePreset().Title() {
		return "By " + label
	}
	return wording.Capitalize(label)
}

// describeReadLevels adds a short description to each level of the READ scale.
func describeReadLevels(t *Table) {
	for i, row := range t.Rows {
		t.Rows[i].csvName = row.Name
		t.Rows[i].Name = desk.ReadScalePreset().OptionLabel(row.Name)
	}
}

// newRanking returns a row for each distinct name, with its count and its share of whole. It has no
// rows if all counts are zero.
func newRanking(id, title, of string, names []string, counts map[string]int, whole int) *Table {
	t := &Table{ID: id, Title: title, Of: of, Columns: []Column{{"Questions", number}, {"Share", percent}}}
	if len(counts) == 0 {
		return t
	}

	largest := slices.Max(slices.Collect(maps.Values(counts)))
	seen := map[string]bool{}
	for _, name := range names {
		if n := counts[name]; !seen[name] {
			seen[name] = true
			t.Rows = append(t.Rows, Row{Name: name, Cells: []Value{count(n), share(n, whole)}, Bar: share(n, largest).n})
		}
	}
	return t
}

// byVolume returns the keys of counts, largest count first.
func byVolume(counts map[string]int) []string {
	names := slices.Sorted(maps.Keys(counts))
	slices.SortStableFunc(names, func(a, b string) int { return counts[b] - counts[a] })
	return names
}

func sum(counts map[string]int) (total int) {
	for _, n := range counts {
		total += n
	}
	return total
}

// maxTopRows is how many rows of a ranking are shown before it is expanded.
const maxTopRows = 8

// Top returns the rows of a ranking that are always shown: the first few, and the last if it is
// Untagged.
func (t *Table) Top() []Row {
	rest := len(t.Rest())
	if rest == 0 {
		return t.Rows
	}
	return slices.Concat(t.Rows[:maxTopRows-2], t.Rows[maxTopRows-2+rest:])
}

// Rest returns the rows that Top leaves out.
func (t *Table) Rest() []Row {
	end := len(t.Rows)
	if end <= maxTopRows {
		return nil
	}

	if t.Rows[end-1].Name == "Untagged" {
		end--
	}
	return t.Rows[maxTopRows-2 : end]
}
