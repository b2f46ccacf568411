// SPDX-License-Identifier: Apache-2.0

package account

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/session"
)

// disownData is the template data for the "That wasn't me" page.
type disownData struct {
	Account        string
	Done           bool
	Moved          bool // the account's email address has changed since the notification
	ExternalSignIn bool // the account signs in through OIDC or LDAP
	TwoFactor      bool
}

// DisownChanges handles /link/not-me/{token}, the link in an account change notification. GET only asks
// for confirmation, because email clients may prefetch links. POST ends all sessions and explains
// how to regain access.
func (p *Pages) DisownChanges(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	hash := auth.HashToken(r.PathValue("token"))
	data := disownData{Done: r.Method == http.MethodPost}
	err := p.View(r.Context(), p.Node(), func(rd desk.Reader) error {
		n, member, err := rd.AccountChangeNotice(hash, p.Now())
		if err == nil {
			data.Account = member.Account
			data.Moved = !strings.EqualFold(n.To, member.Email)
		}
		return err
	})
	if err == nil && data.Done {
		_, err = p.Do(r.Context(), p.Node(), desk.IdempotencyKey{}, &desk.DisownAccountChanges{Hash: hash})
	}

	if session.Refusal(err, desk.NotFound) != nil {
		return session.NotFound("This link was used already, has expired, or is incomplete. " +
			"If somebody else may be using your account, choose a new password with “Forgot your password?” on the sign-in page, and tell an admin.")
	}

	if err == nil {
		err = p.View(r.Context(), p.Node(), func(rd desk.Reader) error {
			data.TwoFactor = rd.SecondFactor(data.Account) != nil
			data.ExternalSignIn = p.usesSSO(rd, data.Account)
			return nil
		})
	}
	if err != nil {
		return err
	}
	return p.Render(w, r, nil, "disown", session.Page{Title: "That wasn’t me", Data: data})
}
