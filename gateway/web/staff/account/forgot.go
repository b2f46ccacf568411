// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Rate limits for password reset requests.
const (
	resetCooldown  = 5 * time.Minute // per account
	forgotInterval = time.Minute     // refill interval per network
	forgotBurst    = 5
)

// Link requests are queued and processed on a timer, so that neither the response time nor the work
// after it reveals whether an account exists.
const (
	linkQueueSize = 256
	linkInterval  = time.Second
)

// linkRequest is a queued request to email a link to an account.
type linkRequest struct {
	typed          string // a username, a JID or an email address; no account need have it
	bypassThrottle bool   // send a link that bypasses throttling, instead of a password reset
}

// forgotData is the template data for the "Forgot your password?" page.
type forgotData struct {
	adminops.MailStatus
	Asked          bool
	Wait           bool   // see linkRequest.bypassThrottle
	Holds          string // how long the link is valid
	ExternalSignIn bool   // OIDC or LDAP is configured
}

// ForgotPage handles GET /forgot.
func (p *Pages) ForgotPage(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	mailStatus, err := p.CheckMail(r.Context())
	if err != nil {
		return err
	}

	campusOnly, err := p.CampusOnly(r.Context())
	if err != nil {
		return err
	}

	q := r.URL.Query()
	if campusOnly && !q.Has("wait") {
		return p.RedirectWithError(w, r, "/sign-in", "This desk accepts only campus sign-in. Please reset your password through your institution.")
	}

	title := "Reset your password"
	ttl := adminops.ResetTTL
	if q.Has("wait") {
		title = "Sign in without waiting"
		ttl = auth.WaitLinkTTL
	}

	return p.Render(w, r, nil, "forgot", session.Page{Title: title, Data: forgotData{
		MailStatus:     mailStatus,
		Asked:          q.Has("asked"),
		Wait:           q.Has("wait"),
		Holds:          wording.DurationInWords(ttl),
		ExternalSignIn: len(p.Issuers()) > 0,
	}})
}

// RequestEmailLink handles POST /forgot and /forgot?wait. It does not read the store, which prevents
// account enumeration.
func (p *Pages) RequestEmailLink(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	if ok, _ := p.forgotLimiter.Take(p.Server.NetworkOf(r).Key); !ok {
		return web.Throttled(time.Minute, "Too many requests from your network. Please wait a minute, then try again.")
	}

	req := linkRequest{form.Line(r.PostFormValue("username")), r.URL.Query().Has("wait")}
	to := "/forgot?asked"
	if req.bypassThrottle {
		to += "&wait"
	}

	select {
	case p.linkRequests <- req:
		return session.Redirect(w, r, to)
	default:
		return web.Throttled(time.Minute, "Too many requests. Please wait a minute, then try again.")
	}
}

// SendQueuedLinks sends the queued links. Failures go to the node's status and not to the requester; the
// page explains what to do if no email arrives.
func (p *Pages) SendQueuedLinks(ctx context.Context) {
	for range len(p.linkRequests) {
		req := <-p.linkRequests
		accounts, err := p.accountsFor(ctx, req.typed)
		if err != nil {
			p.reportSignInMail(ctx, err)
		}

		for _, account := range accounts {
			p.reportSignInMail(ctx, p.mailLink(ctx, account, req.bypassThrottle))
		}
	}
}

// accountsFor returns the account with a username or JID or, if there is none, all those that have the
// text as their email address.
func (p *Pages) accountsFor(ctx context.Context, typed string) ([]string, error) {
	name, _ := p.Accounts.Normalise(typed)
	return desk.Get(ctx, p.Store, p.Node(), func(rd desk.Reader) (accounts []string) {
		if _, err := rd.StaffMember(name); err == nil {
			return []string{name}
		}

		for _, member := range rd.StaffList() {
			if desk.SameAddress(member.Email, typed) {
				accounts = append(accounts, member.Account)
			}
		}
		return accounts
	})
}

func (p *Pages) mailLink(ctx context.Context, account string, bypassThrottle bool) error {
	// If email cannot be sent, a new link would only invalidate one that an admin passed on by
	// hand.
	if mailStatus, err := p.CheckMail(ctx); err != nil || mailStatus.None {
		return cmp.Or(err, errNothingToSend)
	}
	if bypassThrottle {
		return p.mailBypassLink(ctx, account)
	}

	kind, err := p.linkKindFor(ctx, account)
	if err != nil || kind == "" {
		return cmp.Or(err, errNothingToSend)
	}

	_, err = p.AdminManager(p.Node()).Invite(ctx, account, kind, true)
	return err
}

// linkKindFor returns the kind of link to send to an account: a reset or, if it has no password
// yet, a new invitation to replace the old one.
//
// It returns "" if the account is unknown or disabled, has no email address, or got a link
// recently. OIDC and LDAP users get none either, because a link would let in former staff.
func (p *Pages) linkKindFor(ctx context.Context, account string) (kind desk.OneTimeLinkKind, err error) {
	err = p.View(ctx, p.Node(), func(rd desk.Reader) error {
		member, err := rd.StaffMember(account)
		if session.Refusal(err, desk.NotFound) != nil {
			return nil
		}
		if err != nil || member.Disabled || member.Email == "" {
			return err
		}
		if rd.CampusOnly() || p.usesSSO(rd, account) {
			return nil
		}

		links := rd.OneTimeLinks(account)
		isRecent := func(l *desk.OneTimeLink) bool { return l.Used == 0 && p.Now().Sub(l.Made) <= resetCooldown }
		if slices.ContainsFunc(links, isRecent) {
			return nil
		}

		kind = desk.LinkReset
		_, err = rd.WebPassword(account)
		if session.Refusal(err, desk.NotFound) != nil {
			kind = desk.LinkInvite
			err = nil
		}
		return err
	})
	return kind, err
}

// usesSSO reports whether an account has an active OIDC or LDAP identity.
func (p *Pages) usesSSO(rd desk.Reader, account string) bool {
	known := rd.IdentitiesOf(account)
	return slices.ContainsFunc(known, func(i *desk.Identity) bool {
		return !i.Missing && slices.Contains(p.Issuers(), i.Issuer)
	})
}
