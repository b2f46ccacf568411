// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Done is an import that can still be undone.
type Done struct {
	ID   string
	What string // "3 FAQs", or the file's name
	By   string // an account; "" = an administrator
	At   desk.Time

	accounts []string // of the people who were added
}

// Undoable lists the imports of a kind that the reader can still undo, the newest first.
func Undoable(r desk.Reader, kind desk.ImportKind, now desk.Time) (out []Done) {
	switch kind {
	case desk.ImportedPatrons: // the desk keeps nobody who isn't in the newest file
	case desk.ImportedFAQs, desk.ImportedStaff, desk.ImportedReplies:
		noun := KindOf(kind).Noun
		for _, x := range r.ItemImports(kind) {
			out = append(out, Done{ID: x.Import, What: wording.CountPlain(len(x.Names), noun), By: x.By, At: x.At, accounts: x.Names})
		}
	default:
		for _, i := range r.Imports() {
			if i.Count > 0 && (i.State == desk.ImportRunning || i.State == desk.ImportDone && i.Until > now) {
				out = append(out, Done{ID: i.ID, What: i.Name, By: i.By, At: i.At})
			}
		}
	}
	return out
}

// Undo takes an import back, and says so. Chats and tickets are left to the Worker. NotFound means that it was undone before, or that its day is
// over.
func (d *Desk) Undo(ctx context.Context, kind desk.ImportKind, x Done) (said string, err error) {
	if err := d.repeat(ctx, KindOf(kind).undo(x.ID)); err != nil {
		return "", err
	}
	said = "The import of " + x.What + " is undone."
	if kind != desk.ImportedStaff {
		return said + " What somebody has changed since stays as it is.", nil
	}
	var stay []string
	err = d.view(ctx, func(r desk.Reader) error {
		for _, account := range x.accounts {
			p, err := r.StaffMember(account)
			if err == nil {
				stay = append(stay, p.Name)
			} else if desk.IgnoreNotFound(err) != nil {
				return err
			}
		}
		return nil
	})
	if len(stay) > 0 {
		said += " Still here, since they were changed or have signed in: " + strings.Join(stay, ", ") + "."
	}
	return said, err
}

// repeat commits a command for as long as its reply says that there is more to do.
func (d *Desk) repeat(ctx context.Context, c desk.Command) error {
	for {
		reply, err := d.Do(ctx, c)
		if err != nil || reply.Value == "" {
			return err
		}
	}
}
