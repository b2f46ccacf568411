// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/manage"
	"refdesk/gateway/web"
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

// Requests for links wait in a queue, which is emptied by the clock. So neither the answer to a request nor the work after it shows by
// its time whether there is such an account.
const (
	linkQueue = 256
	linkEvery = time.Second
)

// linkRequest is somebody's request for a link by e-mail.
type linkRequest struct {
	name string // normalised; perhaps nobody's
	wait bool   // they want to get past the wait, and keep their password
}

// forgotData is the data of the page where people ask for a new password.
type forgotData struct {
	manage.MailStatus
	Asked     bool
	Wait      bool // as linkRequest.wait
	Holds     string
	Elsewhere bool // some people's passwords are at a provider or in a directory
}

// ForgotPage handles GET /forgot.
func (p *Pages) ForgotPage(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	post, err := p.mailStatus(r.Context())
	if err != nil {
		return err
	}
	q, title, holds := r.URL.Query(), "A new password", manage.ResetLife
	if q.Has("wait") {
		title, holds = "Sign in without waiting", account.WaitLinkLife
	}
	return p.Render(w, r, nil, "forgot", session.Page{Title: title, Data: forgotData{
		MailStatus: post, Asked: q.Has("asked"), Wait: q.Has("wait"), Holds: wording.InWords(holds), Elsewhere: len(p.issuers()) > 0,
	}})
}

// AskForLink handles POST /forgot, and /forgot?wait. It reads nothing of the desk, so its answer can't tell who has an account.
func (p *Pages) AskForLink(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	if ok, _ := p.forgot.Take(p.Frame.NetworkOf(r).Key); !ok {
		return web.Throttled(time.Minute, "There were many requests from here just now. Please wait a minute, then ask again.")
	}
	name, _ := p.Accounts.Normalise(form.Line(r.PostFormValue("username")))
	x, to := linkRequest{name, r.URL.Query().Has("wait")}, "/forgot?asked"
	if x.wait {
		to += "&wait"
	}
	select {
	case p.asked <- x:
		return session.Redirect(w, r, to)
	default:
		return web.Throttled(time.Minute, "There were many requests just now. Please wait a minute, then ask again.")
	}
}

// MailLinks mails the links that were asked for. Nobody is told of a failure: the page says what to do when no mail comes.
func (p *Pages) MailLinks(ctx context.Context) {
	for range len(p.asked) {
		x := <-p.asked
		if err := desk.IgnoreHidden(p.mailLink(ctx, x)); err != nil && ctx.Err() == nil {
			p.Log.ErrorContext(ctx, "link not mailed", "err", err) // the name may be a password in the wrong field
		}
	}
}

func (p *Pages) mailLink(ctx context.Context, x linkRequest) error {
	if post, err := p.mailStatus(ctx); err != nil || post.None { // a link would only end the one that an admin has handed over
		return err
	}
	if x.wait {
		return p.mailWaitLink(ctx, x.name)
	}
	kind, err := p.linkDue(ctx, x.name)
	if err == nil && kind != "" {
		_, err = p.Manager(p.Node()).Invite(ctx, x.name, kind, true)
	}
	return err
}

// linkDue returns the kind of link that an account may be sent now. It is "" if there is no such account, if it can't get mail,
// or if it was sent a link a moment ago. People who have never signed in are invited again, since the new link replaces the old
// one. People of a provider or a directory have their passwords there: a link would let in those who have left.
func (p *Pages) linkDue(ctx context.Context, account string) (due desk.LinkKind, err error) {
	err = p.View(ctx, p.Node(), func(rd desk.Reader) error {
		member, err := rd.StaffMember(account)
		if session.Refusal(err, desk.NotFound) != nil {
			return nil
		}
		if err != nil || member.Disabled || member.Email == "" {
			return err
		}
		if p.signsInElsewhere(rd, account) {
			return nil
		}
		links := rd.Links(account)
		if slices.ContainsFunc(links, func(l *desk.Link) bool { return l.Used == 0 && p.Now().Sub(l.Made) <= resetAgain }) {
			return nil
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
func (p *Pages) signsInElsewhere(rd desk.Reader, account string) bool {
	known := rd.IdentitiesOf(account)
	return slices.ContainsFunc(known, func(i *desk.Identity) bool { return !i.Missing && slices.Contains(p.issuers(), i.Issuer) })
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
