// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// FormerTag is an earlier name of a tag. Renaming rewrites no records, so stored tags are resolved
// through Department.FormerTags, ignoring case.
//
// Now may have been renamed in turn. Such chains are not shortened, so that a separated name takes its
// own earlier names along. Was is unique, and there are no cycles, except that Was and Now may differ
// only in case.
type FormerTag struct {
	Was    string
	Now    string
	Listed bool // Was was on the department's list, to which SeparateTag returns it
}

// OnlyChangesCase reports whether the rename changed nothing but letter case.
func (f FormerTag) OnlyChangesCase() bool { return strings.EqualFold(f.Was, f.Now) }

func indexFold(names []string, name string) int {
	return slices.IndexFunc(names, func(other string) bool { return strings.EqualFold(other, name) })
}

func containsFold(names []string, name string) bool { return indexFold(names, name) >= 0 }

func (d *Department) hasFormerTags() bool { return d != nil && len(d.FormerTags) > 0 }

func (d *Department) formerTagIndex(name string) int {
	return slices.IndexFunc(d.FormerTags, func(f FormerTag) bool { return strings.EqualFold(f.Was, name) })
}

// CurrentTag returns the name under which a stored or typed tag is shown and counted. A tag that no
// rename involves is returned as it is. d may be nil.
func (d *Department) CurrentTag(tag string) string {
	if !d.hasFormerTags() {
		return tag
	}

	for range d.FormerTags {
		i := d.formerTagIndex(tag)
		if i < 0 {
			break
		}

		tag = d.FormerTags[i].Now
		if d.FormerTags[i].OnlyChangesCase() {
			return tag
		}
	}

	// All names of a renamed tag get one spelling, which is that of the list if it is on it.
	target := slices.IndexFunc(d.FormerTags, func(f FormerTag) bool { return strings.EqualFold(f.Now, tag) })
	if target < 0 {
		return tag
	}
	if i := indexFold(d.Tags, tag); i >= 0 {
		return d.Tags[i]
	}
	return d.FormerTags[target].Now
}

// CurrentTags applies CurrentTag to a record's tags, and returns each once. It does not modify tags,
// but may return them. d may be nil.
func (d *Department) CurrentTags(tags []string) []string {
	if !d.hasFormerTags() || len(tags) == 0 {
		return tags
	}

	current := make([]string, 0, len(tags))
	for _, tag := range tags {
		if name := d.CurrentTag(tag); !slices.Contains(current, name) {
			current = append(current, name)
		}
	}
	return current
}

// TagNames returns a tag's current name, followed by its earlier ones. d may be nil.
func (d *Department) TagNames(tag string) []string {
	names := []string{d.CurrentTag(tag)}
	if !d.hasFormerTags() {
		return names
	}

	for i := 0; i < len(names); i++ {
		for _, f := range d.FormerTags {
			if strings.EqualFold(f.Now, names[i]) && !containsFold(names, f.Was) {
				names = append(names, f.Was)
			}
		}
	}
	return names
}

// MatchesTag reports whether a filter for a tag, by any of its names and in any case, selects a record
// of d with the given tags. d may be nil.
func (d *Department) MatchesTag(tags []string, filter string) bool {
	return containsFold(d.CurrentTags(tags), d.CurrentTag(filter))
}

// storedNames returns those of a record's tags that stand for tag. Unlike a filter, it respects the
// case of tags that were never renamed. d may be nil.
func (d *Department) storedNames(tags []string, tag string) (names []string) {
	current := d.CurrentTag(tag)
	for _, stored := range tags {
		if d.CurrentTag(stored) == current {
			names = append(names, stored)
		}
	}
	return names
}

func (d *Department) carriesTag(tags []string, tag string) bool {
	return len(d.storedNames(tags, tag)) > 0
}

// repeatsTag reports whether tag would be a duplicate among the tags of one of d's records. d may be nil.
func (d *Department) repeatsTag(tags []string, tag string) bool {
	if d == nil || len(d.Tags) == 0 {
		return d.MatchesTag(tags, tag)
	}
	return d.carriesTag(tags, tag)
}

// distinctTags returns the tags for a new record of a department, in the first spelling of each.
func (s *state) distinctTags(department string, tags []string) (distinct []string) {
	if len(tags) < 2 {
		return tags
	}

	d := get[Department](s, departmentKey(department))
	for _, tag := range tags {
		if !containsFold(distinct, tag) || !d.repeatsTag(distinct, tag) {
			distinct = append(distinct, tag)
		}
	}
	return distinct
}

// withoutTag returns a copy of a record's tags without any name of tag. d may be nil.
func (d *Department) withoutTag(tags []string, tag string) []string {
	rest, _ := partitionStrings(tags, d.storedNames(tags, tag))
	return rest
}

// allowsTag reports whether a tag can be added to d's records under its current name. d may be nil.
func (d *Department) allowsTag(tag string) bool {
	return isPlainText(tag, 64) && (d == nil || len(d.Tags) == 0 || slices.Contains(d.Tags, d.CurrentTag(tag)))
}

// ResolveTags returns the names under which tags that were chosen elsewhere, as for a saved reply, can be
// added to d's records, and the tags that d lacks. It ignores case. d may be nil.
func (d *Department) ResolveTags(tags []string) (allowed, lacking []string) {
	for _, tag := range d.CurrentTags(tags) {
		if d != nil && !slices.Contains(d.Tags, tag) && containsFold(d.Tags, tag) {
			tag = d.Tags[indexFold(d.Tags, tag)]
		}

		switch {
		case !d.allowsTag(tag):
			lacking = append(lacking, tag)
		case !d.repeatsTag(allowed, tag):
			allowed = append(allowed, tag)
		}
	}
	return allowed, lacking
}

// SplitTags splits typed tags at commas, except inside a number or a name of a tag on the list. d may
// be nil.
func (d *Department) SplitTags(text string) (tags []string) {
	parts := splitAtCommas(text)
	for len(parts) > 0 {
		n := d.listedTagParts(parts)
		if tag := strings.TrimSpace(strings.Join(parts[:n], ",")); tag != "" {
			tags = append(tags, tag)
		}
		parts = parts[n:]
	}
	return tags
}

// commaOrNumber matches a comma, or a number with thousands separators.
var commaOrNumber = lazyregexp.New(`,|\b\d{1,3}(,\d{3})+\b`)

// splitAtCommas splits text at each comma that is not a thousands separator, as in "1,000 books".
func splitAtCommas(text string) (parts []string) {
	start := 0
	for _, match := range commaOrNumber().FindAllStringIndex(text, -1) {
		if text[match[0]] == ',' {
			parts = append(parts, text[start:match[0]])
			start = match[1]
		}
	}
	return append(parts, text[start:])
}

// listedTagParts returns how many of the first parts form the longest name of a listed tag, or else 1.
func (d *Department) listedTagParts(parts []string) int {
	longest := 1
	for n := 2; d != nil && n <= len(parts); n++ {
		name := strings.TrimSpace(strings.Join(parts[:n], ","))
		if len(name) > 64 {
			break
		}
		if containsFold(d.Tags, d.CurrentTag(name)) {
			longest = n
		}
	}
	return longest
}

// departmentCache loads each department once. It returns nil for one that does not exist.
type departmentCache struct {
	src  ReadTx
	byID map[string]*Department
}

func newDepartmentCache(src ReadTx) departmentCache {
	return departmentCache{src, map[string]*Department{}}
}

func (c departmentCache) get(id string) *Department {
	d, known := c.byID[id]
	if !known {
		d = load[Department](c.src, departmentKey(id))
		c.byID[id] = d
	}
	return d
}

// showCurrentTags replaces the stored tags of a chat or ticket with their current names. Nodes get the
// stored names, so that the search index stays right when a tag is renamed or separated.
//
// d is the record's department if the caller has loaded it, and otherwise nil.
func (r Reader) showCurrentTags(department string, d *Department, tags *[]string) {
	if len(*tags) == 0 || r.who.Kind == NodeKind {
		return
	}

	if d == nil {
		d, _ = r.Department(department) // nil if it no longer exists
	}
	*tags = d.CurrentTags(*tags)
}

// DepartmentsWithFormerTags lists the departments that have renamed a tag.
func (r Reader) DepartmentsWithFormerTags() []*Department {
	return slices.DeleteFunc(scan[Department](r.src, Range{}), func(d *Department) bool { return !d.hasFormerTags() })
}

// UsedTags returns the current names of a department's topics and of the tags on its questions,
// sorted and in one spelling each. It reads all chats, tickets and recorded questions, and requires
// the same permission as Stats.
func (r Reader) UsedTags(d *Department) ([]string, error) {
	var tags []string
	seen := map[string]bool{}
	add := func(names []string) {
		for _, name := range names {
			if folded := strings.ToLower(name); !seen[folded] {
				seen[folded] = true
				tags = append(tags, name)
			}
		}
	}

	add(d.Topics())
	err := r.EachQuestionStats(StatsFilter{Department: d.ID, To: endOfTime}, func(q QuestionStats) error {
		add(q.Tags)
		return nil
	})
	if err != nil {
		return nil, err
	}

	slices.SortFunc(tags, func(a, b string) int { return strings.Compare(strings.ToLower(a), strings.ToLower(b)) })
	return tags, nil
}

// endOfTime is later than any record.
const endOfTime Time = 1 << 62

// A department does not know another's earlier tag names, so a chat or ticket takes the current ones along.

// movedTags returns the tags to store for a chat or ticket that goes from one department to another.
func (s *state) movedTags(tags []string, from, to string) []string {
	if from == to || len(tags) == 0 {
		return tags
	}
	return get[Department](s, departmentKey(from)).CurrentTags(tags)
}

// moveTicketTags applies movedTags to a ticket that is about to move, and lets the tickets merged into it
// withdraw their tags under the new names. The caller stores t.
func (s *state) moveTicketTags(t *Ticket, to string) {
	moved := s.movedTags(t.Tags, t.Department, to)
	if slices.Equal(moved, t.Tags) {
		return
	}

	d := get[Department](s, departmentKey(t.Department))
	for _, part := range s.withMerged(t)[1:] {
		for _, tag := range moved {
			ownNames, _ := partitionStrings(d.storedNames(t.Tags, tag), part.CarriedTags)
			if len(ownNames) == 0 && !slices.Contains(part.CarriedTags, tag) {
				part.CarriedTags = append(slices.Clone(part.CarriedTags), tag)
				put(s, part)
			}
		}
	}
	t.Tags = moved
}
