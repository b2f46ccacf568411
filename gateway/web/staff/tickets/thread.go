// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/wording"
)

// Threads with at least minEntriesToCollapse entries are collapsed, except for the newest entries,
// unread ones and those that need action.
const (
	minEntriesToCollapse = 6
	newestExpanded       = 2
)

// summaryRunes is the length of a collapsed entry's preview.
const summaryRunes = 100

// collapseRead collapses the entries that the user has probably read. It does nothing unless the
// page holds the newest entries. unseen is the number of unread patron messages.
func collapseRead(all []entryView, newest bool, unseen uint64) {
	messages := 0
	for i := range all {
		if !all[i].System {
			messages++
		}
	}

	if !newest || messages < minEntriesToCollapse {
		return
	}

	open := newestExpanded
	for i := range slices.Backward(all) {
		x := &all[i]
		if x.System {
			continue
		}

		unread := unseen > 0 && x.From == desk.FromPatron && !x.Auto
		if unread {
			unseen--
		}

		held := x.TicketEntry.Held != desk.NotHeld && !x.LeftOut
		needsAction := x.CanUndo || x.Resend || x.TicketEntry.Mail == desk.OutDeferred || held
		if open > 0 || unread || needsAction {
			open--
			continue
		}

		x.Folded = true
		x.Summary = wording.FirstWords(x.Text, summaryRunes)
	}
}

// inlineImages returns the image attachments to display in the thread. Held emails show none,
// because their sender has not been verified.
func (p *Pages) inlineImages(x *entryView) (out []attachmentView) {
	if x.TicketEntry.Held != desk.NotHeld {
		return nil
	}

	for i, a := range x.Attached {
		if a.Link == "" || a.Flagged || !files.IsPicture(a.Type) || a.Size < minInlineImageBytes {
			continue
		}
		if x.Kind == desk.EntryMailIn {
			a.Link = fmt.Sprintf("/tickets/%d/entries/%d/pictures/%d", x.Ticket, x.N, i+1)
		}
		out = append(out, a)
	}

	return out
}

// minInlineImageBytes filters out the icons and logos in email signatures.
const minInlineImageBytes = 8 << 10
