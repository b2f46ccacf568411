// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"fmt"

	"refdesk/gateway/manage"
)

// WarnOfGuesses warns people that somebody is guessing their password or codes (account.Service.Guessed and CodesGuessed),
// until ctx ends.
func (p *Pages) WarnOfGuesses(ctx context.Context) {
	for {
		var account string
		var err error
		select {
		case <-ctx.Done():
			return
		case account = <-p.Accounts.Guessed():
			err = p.warnOfGuesses(ctx, account, "somebody tries passwords", "Somebody is trying to sign in as you",
				"today wrong passwords were typed several times for your account %s at the desk of %s, in a browser that you haven't used before.\n\n"+
					"If that was you, there is nothing to do. If it wasn't: nobody got in, and each further try has to wait longer. "+
					"You can still sign in where you usually do. If you use this password anywhere else, please choose a new one here:\n\n")
		case account = <-p.Accounts.CodesGuessed():
			err = p.warnOfGuesses(ctx, account, "somebody who has the password tries codes", "Somebody knows your password",
				"today somebody typed your right password for your account %s at the desk of %s, and then several wrong codes.\n\n"+
					"If that was you, there is nothing to do. If it wasn't: nobody got in, but your password is known. Please choose a new one here. "+
					"When you sign in, type two codes that your app shows one after the other:\n\n")
		}
		if err != nil && ctx.Err() == nil {
			p.Log.WarnContext(ctx, "warning of guesses not mailed", "staff", account, "err", err)
		}
	}
}

func (p *Pages) warnOfGuesses(ctx context.Context, account, logged, subject, text string) error {
	p.Log.WarnContext(ctx, logged, "staff", account)
	member, library, err := p.Manager(p.Node()).Addressee(ctx, account)
	if err != nil || p.deps.Mailer == nil || member.Email == "" {
		return err
	}
	return p.deps.Mailer.Notify(ctx, manage.Notice{
		Account: account, Name: member.Name, To: member.Email, Subject: subject,
		Text: "Hello " + member.Name + ",\n\n" + fmt.Sprintf(text, account, library) + p.URL() + "/devices\n",
	})
}
