// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
)

// version returns the value of Updated for the unedited form of q. It has the time of the last edit, the
// number of the last topic rename, and a fingerprint of each of editableFields, separated by full stops.
func (f *faqForm) version(q *desk.FAQ) string {
	parts := []string{fmt.Sprint(int64(q.Updated)), fmt.Sprint(q.LastRename())}
	for _, value := range f.editableFields() {
		parts = append(parts, form.Fingerprint(form.Text(*value)))
	}
	return strings.Join(parts, ".")
}

// editableFields returns the fields that a colleague or an erasure may change while the form is open.
func (f *faqForm) editableFields() []*string {
	return []*string{&f.Question, &f.Answer, &f.Also, &f.Topics, &f.Language, &f.Library, &f.Owner, &f.Review}
}

// replaceUnchanged copies from other each field that the user has not changed since the form was opened.
func (f *faqForm) replaceUnchanged(other faqForm) {
	parts := strings.Split(f.Updated, ".")
	fingerprints := parts[min(2, len(parts)):]

	replacements := other.editableFields()
	for i, value := range f.editableFields() {
		if i < len(fingerprints) && fingerprints[i] == form.Fingerprint(form.Text(*value)) {
			*value = *replacements[i]
		}
	}
}

// rebase bases the form on the current version of its FAQ. It follows the topics that were renamed since
// the form was opened, and takes the stored value of each field that the user has not changed.
// It reports whether the FAQ was edited in any other way than by renames.
func (f *faqForm) rebase(current *desk.FAQ, zone *time.Location) (conflicts bool) {
	stored := newFAQForm(current, zone)
	if f.Updated == "" {
		f.Updated = stored.Updated
		return false
	}

	edited, rest, _ := strings.Cut(f.Updated, ".")
	renamed, _, _ := strings.Cut(rest, ".")
	lastRename, _ := form.Number(renamed, 1<<53)

	topics, followed := current.FollowRenames(form.Lines(f.Topics), lastRename)
	f.replaceUnchanged(stored)
	if f.Topics != stored.Topics { // the stored ones already have their new names
		f.Topics = strings.Join(topics, "\n")
	}

	f.Updated = stored.Updated
	return !followed || edited != fmt.Sprint(int64(current.Updated))
}
