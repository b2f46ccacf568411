// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"encoding/base64"
	"maps"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// departmentVersion is what a department's form was based on. The form submits it in the field "seen".
type departmentVersion struct {
	fingerprints []string // of storedControls, in order
	tags         []string // in full, so that a rename can be told from an edit
}

func versionOf(rd desk.Reader, stored *desk.Department, admin bool) departmentVersion {
	version := departmentVersion{tags: stored.Tags}
	for _, c := range storedControls(rd, stored, admin) {
		version.fingerprints = append(version.fingerprints, c.fingerprint(c.values))
	}
	return version
}

func (v departmentVersion) String() string {
	return strings.Join(v.fingerprints, "-") + "." + base64.RawURLEncoding.EncodeToString([]byte(joinLines(v.tags)))
}

// parseDepartmentVersion reverses String. A malformed part differs from the stored one, and so counts
// as a conflict.
func parseDepartmentVersion(seen string) departmentVersion {
	fingerprints, encoded, _ := strings.Cut(seen, ".")
	text, _ := base64.RawURLEncoding.DecodeString(encoded)
	tags := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' })
	return departmentVersion{strings.Split(fingerprints, "-"), tags}
}

func joinLines(lines []string) string { return strings.Join(lines, "\n") }

// rebaseForm updates submitted in place: each control that the user has not changed gets its current stored
// value. It returns the labels of the controls that both the user and someone else have changed.
func rebaseForm(rd desk.Reader, stored *desk.Department, admin bool, submitted url.Values) (conflicts []string) {
	if submitted.Get("seen") == "" {
		return nil
	}

	version := parseDepartmentVersion(submitted.Get("seen"))
	for i, c := range storedControls(rd, stored, admin) {
		var opened string
		if i < len(version.fingerprints) {
			opened = version.fingerprints[i]
		}

		typed := c.fingerprint(submitted)
		current := c.fingerprint(c.values)
		switch {
		case current == opened, current == typed:
		case typed == opened:
			maps.Copy(submitted, c.values)
		default:
			conflicts = append(conflicts, c.label)
		}
	}

	tags, conflict := version.rebaseTags(form.Lines(submitted.Get("tags")), stored)
	submitted.Set("tags", joinLines(tags))
	if conflict {
		conflicts = append(conflicts, "Tags")
	}
	return conflicts
}

// conflictError returns the error that names the controls with conflicting edits.
func conflictError(labels []string) error {
	var quoted []string
	for _, label := range labels {
		quoted = append(quoted, "“"+label+"”")
	}
	return form.Stale(wording.List(quoted))
}

// rebaseTags returns the list to save for the tags that were submitted in v's form, and whether both
// its user and a colleague have changed the list, other than by renaming.
func (v departmentVersion) rebaseTags(submitted []string, stored *desk.Department) (tags []string, conflicts bool) {
	expected := v.followRenames(v.tags, stored)
	conflicts = !slices.Equal(expected, stored.Tags)
	if !slices.Equal(expected, v.tags) { // a merged tag's position depends on the order of the renames
		conflicts = !slices.Equal(slices.Sorted(slices.Values(expected)), slices.Sorted(slices.Values(stored.Tags)))
	}

	if slices.Equal(submitted, form.Lines(joinLines(v.tags))) {
		return stored.Tags, false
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
