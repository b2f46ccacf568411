// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"fmt"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
)

// faqFormVersion returns the value of faqForm.Updated for an FAQ: the time of its last edit and, after a
// full stop, the number of its last topic rename if there was one.
func faqFormVersion(q *desk.FAQ) string {
	if q.LastRename() == 0 {
		return strconv.FormatInt(int64(q.Updated), 10)
	}
	return fmt.Sprintf("%d.%d", int64(q.Updated), q.LastRename())
}

// rebase bases the form on the current version of its FAQ, with the topics that were renamed since it
// was opened. It reports whether saving would overwrite any other change.
func (f *faqForm) rebase(current *desk.FAQ) (conflicts bool) {
	if f.Updated == "" {
		f.Updated = faqFormVersion(current)
		return false
	}

	edited, renamed, _ := strings.Cut(f.Updated, ".")
	lastRename, _ := form.Number(renamed, 1<<53)
	topics, followed := current.FollowRenames(form.Lines(f.Topics), lastRename)

	f.Topics = strings.Join(topics, "\n")
	f.Updated = faqFormVersion(current)
	return !followed || edited != strconv.FormatInt(int64(current.Updated), 10)
}
