// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
)

// MailAccountLister lists the mail accounts in use, including the one from the configuration.
type MailAccountLister interface {
	Accounts(r desk.Reader) []*desk.MailAccount
}

// DecideSkippedMail requests the import of an account's skipped emails, or dismisses the report.
// Seen is the revision of the report that the admin saw; 0 means the current one.
func (m Manager) DecideSkippedMail(
	ctx context.Context, service MailAccountLister, id string, action desk.SkippedMailAction, seen desk.Time,
) error {
	state, err := desk.Read(ctx, m.Store, m.Actor, func(r desk.Reader) (desk.MailboxState, error) {
		all := service.Accounts(r)
		i := slices.IndexFunc(all, func(a *desk.MailAccount) bool { return a.ID == id })
		if i < 0 {
			return desk.MailboxState{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}
		}
		return r.MailboxState(id, all[i].Address), nil
	})

	switch {
	case err != nil:
		return ExplainMail(err)
	case action != desk.ImportSkipped && action != desk.DismissSkipped:
		return invalid("action", "Choose whether to import or dismiss the skipped emails.")
	case state.Skipped() == 0, action == desk.ImportSkipped && state.Importable() == 0:
		return invalid("action", "This account has no skipped emails to "+string(action)+".")
	case seen != 0 && seen != state.Revision:
		return invalid("action", "The skipped emails have changed. Please check them again.")
	}

	_, err = m.Submit(ctx, desk.DecideSkippedMail(id, action, state.Revision))
	return ExplainMail(err)
}
