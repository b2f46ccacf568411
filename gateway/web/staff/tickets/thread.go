// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/wording"
)

// longThread is from how many entries on a thread is folded. Its newest ones stay open, those that the reader hasn't seen, and those that
// somebody has to do something about.
const (
	longThread = 6
	staysOpen  = 2
)

// summaryRunes is how much of a folded entry its line shows.
const summaryRunes = 100

// fold folds the entries of a page that the reader has most likely read. newest says that the page has the end of the thread; unseen is how
// many of what came in the reader hasn't seen.
func fold(all []entryView, newest bool, unseen uint64) {
	said := 0
	for i := range all {
		if !all[i].System {
			said++
		}
	}
	if !newest || said < longThread {
		return
	}
	open := staysOpen
	for i := range slices.Backward(all) {
		x := &all[i]
		if x.System {
			continue
		}
		fresh := unseen > 0 && x.From == desk.FromPatron && !x.Auto
		if fresh {
			unseen--
		}
		if open > 0 || fresh || x.CanUndo || x.Resend || x.TicketEntry.Mail == desk.OutDeferred || x.TicketEntry.Held != desk.NotHeld && !x.LeftOut {
			open--
			continue
		}
		x.Folded, x.Summary = true, wording.FirstWords(x.Text, summaryRunes)
	}
}

// pictures lists the pictures of an entry that the thread shows: attachments of types that the page of the mail shows, too. A mail on hold
// shows none: nobody has said yet that its sender is who they say.
func (p *Pages) pictures(x *entryView) (out []attached) {
	if x.TicketEntry.Held != desk.NotHeld {
		return nil
	}
	for i, a := range x.Attached {
		if a.Link == "" || a.Flagged || !files.IsPicture(a.Type) || a.Size < smallestPicture {
			continue
		}
		if x.Kind == desk.EntryMailIn {
			a.Link = fmt.Sprintf("/tickets/%d/entries/%d/pictures/%d", x.Ticket, x.N, i+1)
		}
		out = append(out, a)
	}
	return out
}

// smallestPicture leaves out the symbols and logos that mail programs put below a text, in bytes.
const smallestPicture = 8 << 10
