// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// AppliedImport is an import that can still be undone.
type AppliedImport struct {
	ID   string
	What string // "3 FAQs", or the file's name
	By   string // an account; "" = an administrator
	At   desk.Time

	accounts []string // accounts created by a staff import
}

// Undoable returns the imports of a kind that r's actor can still undo, newest first.
func Undoable(r desk.Reader, kind desk.ImportKind, now desk.Time) (out []AppliedImport) {
	switch kind {
	case desk.ImportedPatrons, desk.ImportedRota: // can't be undone: earlier versions are not retained
	case desk.ImportedFAQs, desk.ImportedStaff, desk.ImportedSavedReplies:
		noun := KindOf(kind).Noun
		for _, x := range r.ItemImports(kind) {
			out = append(out, AppliedImport{
				ID:       x.Import,
				What:     wording.CountPlain(len(x.Names), noun),
				By:       x.By,
				At:       x.At,
				accounts: x.Names,
			})
		}
	case desk.ImportedQuestions:
		for _, i := range r.QuestionImports(now) {
			out = append(out, AppliedImport{ID: i.ID, What: wording.CountPlain(int(i.Count), "question"), By: i.By, At: i.At})
		}
	default:
		for _, i := range r.Imports() {
			if i.Count > 0 && (i.State == desk.ImportRunning || (i.State == desk.ImportDone && i.Done > 0 && i.Until > now)) {
				out = append(out, AppliedImport{ID: i.ID, What: i.Name, By: i.By, At: i.At})
			}
		}
	}
	return out
}

// Undo reverts an import and returns a summary for the user. Chats and tickets are removed later by
// the Worker. It fails with NotFound if the import was already undone or is more than a day old.
func (d *Importer) Undo(ctx context.Context, kind desk.ImportKind, x AppliedImport) (summary string, err error) {
	if err := d.repeat(ctx, KindOf(kind).undo(x.ID)); err != nil {
		return "", err
	}

	summary = "The import of " + x.What + " was undone."
	if kind == desk.ImportedQuestions {
		return summary, nil
	}
	if kind != desk.ImportedStaff {
		return summary + " Items that were edited since then were kept.", nil
	}

	var kept []string
	err = d.view(ctx, func(r desk.Reader) error {
		for _, account := range x.accounts {
			p, err := r.StaffMember(account)
			if err == nil {
				kept = append(kept, p.Name)
			} else if desk.IgnoreNotFound(err) != nil {
				return err
			}
		}
		return nil
	})

	if len(kept) > 0 {
		summary += " Kept because they were edited or have signed in: " + strings.Join(kept, ", ") + "."
	}
	return summary, err
}

// repeat commits c until its result indicates that no work remains.
func (d *Importer) repeat(ctx context.Context, c desk.Command) error {
	for {
		result, err := d.Do(ctx, c)
		if err != nil || result.Value == "" {
			return err
		}
	}
}
