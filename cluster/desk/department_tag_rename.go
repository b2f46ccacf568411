// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// MaxFormerTags limits Department.FormerTags. A rename beyond it is refused.
const MaxFormerTags = 500

// The values of [Error.Field] for RenameTag and SeparateTag, besides FieldTag.
const (
	FieldNewTag     = "new_tag"     // Invalid: malformed; Conflict: an earlier name of another tag
	FieldFormerTags = "former_tags" // Busy: see MaxFormerTags
)

// RenameTag makes a department's records with one tag count under another name. If that is the name
// of another tag, it merges the two. A listed tag is replaced on the list.
type RenameTag struct {
	Department string
	Was        string // a current name
	Now        string

	// InUse says that records carry Now, so that this is a merge even if Now is not among the
	// department's topics. Apply cannot afford to look.
	InUse bool
}

func (x *RenameTag) apply(s *state) (Result, error) {
	return s.changeFields(x.Department, func(d *Department) error {
		if err := x.check(d); err != nil {
			return err
		}

		sameTag := d.MatchesTag([]string{x.Was}, x.Now) // it is respelt, or gets an earlier name back
		merges := !sameTag && (x.InUse || containsFold(d.Topics(), x.Now))
		now := x.Now
		if merges {
			now = d.CurrentTag(now)
			if i := indexFold(d.Topics(), now); i >= 0 {
				now = d.Topics()[i]
			}
		} else {
			d.SetTopicClass(now, d.TopicClass(x.Was))
		}

		d.FormerTags = slices.DeleteFunc(d.FormerTags, func(f FormerTag) bool {
			return strings.EqualFold(f.Was, x.Was) || (sameTag && strings.EqualFold(f.Was, now))
		})
		d.FormerTags = append(d.FormerTags, FormerTag{Was: x.Was, Now: now, Listed: containsFold(d.Tags, x.Was)})
		d.replaceListedTag(x.Was, now)
		for i, f := range d.FormerTags {
			if strings.EqualFold(f.Now, now) {
				d.FormerTags[i].Now = now
			}
		}

		switch {
		case len(d.FormerTags) > MaxFormerTags:
			return refuseField(Busy, FieldFormerTags)
		case !d.validTopicClasses():
			return refuseField(Invalid, "topics")
		}
		return nil
	})
}

func (x *RenameTag) check(d *Department) error {
	isCurrent := func(name string) bool { return strings.EqualFold(d.CurrentTag(name), name) }
	switch {
	case !isPlainText(x.Was, 64):
		return refuseField(Invalid, FieldTag)
	case !isPlainText(x.Now, 64) || x.Now == x.Was:
		return refuseField(Invalid, FieldNewTag)
	case !isCurrent(x.Was):
		return refuseField(Conflict, FieldTag)
	case !isCurrent(x.Now) && !d.MatchesTag([]string{x.Was}, x.Now):
		return refuseField(Conflict, FieldNewTag)
	}
	return nil
}

// replaceListedTag puts now in the place of was, unless it is on the list already. It does nothing if
// was is not listed.
func (d *Department) replaceListedTag(was, now string) {
	position := indexFold(d.Tags, was)
	if position < 0 {
		return
	}

	d.Tags = slices.DeleteFunc(d.Tags, func(tag string) bool { return strings.EqualFold(tag, was) })
	if !containsFold(d.Tags, now) {
		d.Tags = slices.Insert(d.Tags, position, now)
	}
}

// SeparateTag makes an earlier name a tag of its own again, with the records that carry it or one of
// its own earlier names. If renaming took it off the list, it returns there.
type SeparateTag struct {
	Department string
	Name       string
}

func (x *SeparateTag) apply(s *state) (Result, error) {
	return s.changeFields(x.Department, func(d *Department) error {
		i := d.formerTagIndex(x.Name)
		if i < 0 {
			return refuseField(NotFound, FieldTag)
		}

		former := d.FormerTags[i]
		d.FormerTags = slices.Delete(d.FormerTags, i, i+1)
		if former.Listed && len(d.Tags) > 0 && !containsFold(d.Tags, former.Was) {
			d.Tags = append(d.Tags, former.Was)
		}
		return nil
	})
}

// RelistedTags returns the earlier names that are on the list again. SetDepartment separates them.
func (d *Department) RelistedTags() (relisted []FormerTag) {
	for _, f := range d.FormerTags {
		if d.relists(f) {
			relisted = append(relisted, f)
		}
	}
	return relisted
}

func (d *Department) relists(f FormerTag) bool {
	return slices.ContainsFunc(d.Tags, func(tag string) bool { return strings.EqualFold(tag, f.Was) && tag != f.Now })
}

// keepFormerTags gives d the stored department's earlier tag names, except those that it lists again.
func (s *state) keepFormerTags(d *Department) {
	d.FormerTags = slices.DeleteFunc(loadOr(s.tx, &Department{ID: d.ID}).FormerTags, d.relists)
}

func formerTagsAuditField(d *Department) auditField {
	var names []string
	for _, f := range d.FormerTags {
		names = append(names, f.Was, f.Now)
	}
	return hiddenField("earlier tag names", names...)
}
