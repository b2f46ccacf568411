// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// How often somebody without a password may ask for a new one.
const (
	resetAgain  = 5 * time.Minute
	forgotEvery = time.Minute // one more request for each network
	forgotBurst = 5
)

// forgotData is the data of the page where people ask for a new password.
type forgotData struct {
	form.Mistake
	manage.MailStatus
	Asked     bool
	Holds     string
	Elsewhere bool // some people's passwords are at a provider or in a directory
}

// ForgotPage handles GET /forgot.
func (p *Pages) ForgotPage(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	post, err := p.mailStatus(r.Context())
	if err != nil {
		return err
	}
	return p.Render(w, r, nil, "forgot", session.Page{Title: "A new password", Data: forgotData{
		MailStatus: post, Asked: r.URL.Query().Has("asked"), Holds: wording.InWords(manage.ResetLife), Elsewhere: len(p.issuers()) > 0,
	}})
}

// AskForReset handles POST /forgot. The response doesn't reveal whether there is such an account.
func (p *Pages) AskForReset(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	if ok, _ := p.forgot.Take(p.Frame.NetworkOf(r).Key); !ok {
		return session.TryLater("There were many requests from here just now. Please wait a minute, then ask again.")
	}
	post, err := p.mailStatus(r.Context())
	if err != nil {
		return err
	}
	name, ok := p.Accounts.Normalise(form.Line(r.PostFormValue("username")))
	if ok && !post.None { // else a link would only end the one that an admin has handed over
		kind, err := p.linkDue(r.Context(), name)
		if err != nil {
			return err
		}
		if kind != "" {
			// The answer doesn't tell of a failure either; the page says what to do when no mail comes.
			if _, err := p.Manager(p.Node()).Invite(r.Context(), name, kind, true); err != nil {
				p.Log.ErrorContext(r.Context(), "link not mailed", "staff", name, "err", err)
			}
		}
	}
	session.Redirect(w, r, "/forgot?asked")
	return nil
}

// linkDue returns the kind of link that an account may be sent now. It is "" if there is no such account, if it can't get mail,
// or if it was sent a link a moment ago. People who have never signed in are invited again, since the new link replaces the old
// one. People of a provider or a directory have their passwords there: a link would let in those who have left.
func (p *Pages) linkDue(ctx context.Context, account string) (due desk.LinkKind, err error) {
	err = p.View(ctx, p.Node(), func(rd desk.Reader) error {
		member, err := rd.StaffMember(account)
		if e := session.Refusal(err, desk.NotFound); e != nil {
			return nil
		}
		if err != nil || member.Disabled || member.Email == "" {
			return err
		}
		if elsewhere, err := p.signsInElsewhere(rd, account); err != nil || elsewhere {
			return err
		}
		links, err := rd.Links(account)
		if err != nil || slices.ContainsFunc(links, func(l *desk.Link) bool { return l.Used == 0 && p.Now().Sub(l.Made) <= resetAgain }) {
			return err
		}
		due = desk.LinkReset
		if _, err = rd.WebPassword(account); session.Refusal(err, desk.NotFound) != nil {
			due, err = desk.LinkInvite, nil
		}
		return err
	})
	return due, err
}

// signsInElsewhere reports whether an account signs in with a provider or a directory.
func (p *Pages) signsInElsewhere(rd desk.Reader, account string) (bool, error) {
	known, err := rd.IdentitiesOf(account)
	return slices.ContainsFunc(known, func(i *desk.Identity) bool { return !i.Missing && slices.Contains(p.issuers(), i.Issuer) }), err
}

// issuers returns the provider and the directory with which people can sign in instead of with a password of the desk.
func (p *Pages) issuers() (out []string) {
	if provider := p.Provider(); provider != nil {
		out = append(out, provider.Issuer())
	}
	if directory := p.Directory(); directory != "" {
		out = append(out, directory)
	}
	return out
}
