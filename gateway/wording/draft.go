// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// DraftRecipientsWarning warns the author of a draft that could not keep its recipients. It is "" for any other.
func DraftRecipientsWarning(d *desk.Draft) string {
	switch len(d.WrittenFor) {
	case 0:
		return ""
	case 1:
		return "You wrote this draft for " + d.WrittenFor[0] + ", and the ticket’s recipients have changed since."
	}
	return "This draft has what you wrote for " + List(d.WrittenFor) + ", before drafts were joined or the recipients changed."
}
