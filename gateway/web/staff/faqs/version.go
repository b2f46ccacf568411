// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
)

// faqFormVersion returns the value of faqForm.Updated for an FAQ. It has the time of the last edit, the
// number of the last topic rename, and a fingerprint of each of erasableTexts, separated by full stops.
func faqFormVersion(q *desk.FAQ) string {
	parts := []string{fmt.Sprint(int64(q.Updated)), fmt.Sprint(q.LastRename())}
	stored := storedTexts(q)
	for _, text := range stored.erasableTexts() {
		parts = append(parts, form.Fingerprint(form.Text(*text)))
	}
	return strings.Join(parts, ".")
}

func storedTexts(q *desk.FAQ) faqForm {
	return faqForm{Question: q.Question, Answer: q.Answer, Also: strings.Join(q.Also, "\n")}
}

// erasableTexts returns the fields from which an erasure may remove a patron.
func (f *faqForm) erasableTexts() []*string { return []*string{&f.Question, &f.Answer, &f.Also} }

// rebase bases the form on the current version of its FAQ. It follows the topics that were renamed since
// the form was opened, and takes the stored value of each erasable text that the user has not changed.
// It reports whether the FAQ has changed in any other way than by renames.
func (f *faqForm) rebase(current *desk.FAQ) (conflicts bool) {
	opened := f.Updated
	f.Updated = faqFormVersion(current)
	if opened == "" {
		return false
	}

	edited, rest, _ := strings.Cut(opened, ".")
	renamed, rest, _ := strings.Cut(rest, ".")
	fingerprints := strings.Split(rest, ".")

	stored := storedTexts(current)
	for i, text := range f.erasableTexts() {
		if i < len(fingerprints) && fingerprints[i] == form.Fingerprint(form.Text(*text)) {
			*text = *stored.erasableTexts()[i]
		}
	}

	lastRename, _ := form.Number(renamed, 1<<53)
	topics, followed := current.FollowRenames(form.Lines(f.Topics), lastRename)
	f.Topics = strings.Join(topics, "\n")
	return !followed || edited != fmt.Sprint(int64(current.Updated))
}
