// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"cmp"
	"context"

	"refdesk/cluster/desk"
)

// Mailer queues mails to staff that aren't about a ticket. It returns once the desk has committed the mail.
type Mailer interface {
	Notify(ctx context.Context, l desk.Letter) error
}

// MailStatus says whether mails to staff get out.
type MailStatus struct {
	None    bool   // the desk sends no mail
	Problem string // what prevents it, in one line; "" = nothing known
}

// CheckMail returns whether mails to staff get out.
func (m Manager) CheckMail(ctx context.Context) (MailStatus, error) {
	if m.Mailer == nil || m.MailStatus == nil {
		return MailStatus{None: m.Mailer == nil}, nil
	}
	return m.MailStatus(ctx)
}

// Addressee reads who gets a notice, and the name of the library.
func (m Manager) Addressee(ctx context.Context, account string) (p *desk.Staff, library string, err error) {
	err = m.Store.View(ctx, m.Node, func(r desk.Reader) (err error) {
		if p, err = r.StaffMember(account); err == nil {
			library = r.Setting(desk.NameSetting)
		}
		return err
	})
	return p, cmp.Or(library, "the library"), err
}
