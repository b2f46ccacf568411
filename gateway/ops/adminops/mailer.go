// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"

	"refdesk/cluster/desk"
)

// Mailer queues emails to staff that aren't about a ticket. Notify returns once the email is
// committed.
type Mailer interface {
	Notify(ctx context.Context, l desk.SystemMail) error
}

// MailStatus describes whether emails to staff can be delivered.
type MailStatus struct {
	None    bool   // outgoing email is not configured
	Problem string // one-line description of a delivery problem, or ""
}

// CheckMail returns the status of outgoing email.
func (m Manager) CheckMail(ctx context.Context) (MailStatus, error) {
	if m.Mailer == nil || m.MailStatus == nil {
		return MailStatus{None: m.Mailer == nil}, nil
	}
	return m.MailStatus(ctx)
}

// Addressee returns the staff record and library name needed to compose an email to an account.
func (m Manager) Addressee(ctx context.Context, account string) (p *desk.Staff, library string, err error) {
	err = m.Store.View(ctx, m.Node, func(r desk.Reader) (err error) {
		p, err = r.StaffMember(account)
		if err == nil {
			library = r.Setting(desk.NameSetting)
		}
		return err
	})
	return p, cmp.Or(library, "the library"), err
}
