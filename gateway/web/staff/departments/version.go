// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"encoding/base64"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
)

// departmentVersion is what a department's form was based on. The form submits it in the field "seen".
type departmentVersion struct {
	fingerprint string   // see departmentFingerprint
	tags        []string // in full, so that a rename can be told from an edit
}

// departmentFingerprint hashes a department without its tags and what other forms edit. It also
// changes if the department is gone.
func departmentFingerprint(rd desk.Reader, id string) string {
	stored, _ := rd.Department(id)
	if stored != nil {
		edited := *stored
		edited.Periods = nil
		edited.Tags = nil
		edited.FormerTags = nil
		edited.ReferenceTopics = nil
		edited.DirectionalTopics = nil
		stored = &edited
	}
	return form.Fingerprint(stored, rd.SpecialHours(id))
}

func (v departmentVersion) String() string {
	return v.fingerprint + "." + base64.RawURLEncoding.EncodeToString([]byte(strings.Join(v.tags, "\n")))
}

// parseDepartmentVersion reverses String. A malformed list of tags differs from the stored one, and so
// counts as a conflict.
func parseDepartmentVersion(seen string) departmentVersion {
	fingerprint, encoded, _ := strings.Cut(seen, ".")
	text, _ := base64.RawURLEncoding.DecodeString(encoded)
	tags := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
	return departmentVersion{fingerprint, tags}
}

// rebase bases a submitted form on the stored department, with the tags that were renamed since it was
// opened. It reports whether the department has changed in any other way.
func (data *departmentData) rebase(rd desk.Reader, seen string) (conflicts bool, _ error) {
	dept := data.Department
	stored, err := rd.Department(dept.ID)
	if err != nil {
		return false, err
	}

	data.storedTags = stored.Tags
	dept.FormerTags = stored.FormerTags
	dept.ReferenceTopics = stored.ReferenceTopics
	dept.DirectionalTopics = stored.DirectionalTopics

	if seen == "" {
		return false, nil
	}

	version := parseDepartmentVersion(seen)
	dept.Tags, conflicts = version.rebaseTags(dept.Tags, stored)
	data.Tags = strings.Join(dept.Tags, "\n")
	return conflicts || version.fingerprint != departmentFingerprint(rd, dept.ID), nil
}

// rebaseTags returns the list to save for the tags that were submitted in v's form, and whether a
// colleague has changed the list other than by renaming.
func (v departmentVersion) rebaseTags(submitted []string, stored *desk.Department) (tags []string, conflicts bool) {
	expected := v.followRenames(v.tags, stored)
	conflicts = !slices.Equal(expected, stored.Tags)
	if !slices.Equal(expected, v.tags) { // a merged tag's position depends on the order of the renames
		conflicts = !slices.Equal(slices.Sorted(slices.Values(expected)), slices.Sorted(slices.Values(stored.Tags)))
	}

	if slices.Equal(submitted, form.Lines(strings.Join(v.tags, "\n"))) {
		return stored.Tags, conflicts
	}
	return v.followRenames(submitted, stored), conflicts
}

// followRenames gives the tags that the form showed their current names. An earlier name that the user
// has typed stays, so that saving separates it.
func (v departmentVersion) followRenames(tags []string, stored *desk.Department) (followed []string) {
	renamed := map[string]string{}
	listed := setOf(stored.Tags)
	for _, tag := range v.tags {
		if !listed[tag] && stored.CurrentTag(tag) != tag {
			renamed[strings.ToLower(tag)] = stored.CurrentTag(tag)
		}
	}

	present := setOf(tags)
	for _, tag := range tags {
		now, isRenamed := renamed[strings.ToLower(tag)]
		switch {
		case !isRenamed || now == tag:
			followed = append(followed, tag)
		case !present[now]:
			followed = append(followed, now)
			present[now] = true
		}
	}
	return followed
}

func setOf(tags []string) map[string]bool {
	set := map[string]bool{}
	for _, tag := range tags {
		set[tag] = true
	}
	return set
}
