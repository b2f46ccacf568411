// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// linkData is the data of the page that a one-time link opens.
type linkData struct {
	form.ValidationError
	Kind          desk.OneTimeLinkKind
	Account, Name string
	Expires       session.DisplayTime
	Devices       string // names of the devices that a new password would revoke
	Linked        string // campus usernames that can still sign in after a reset
	Insecure      *session.InsecureNotice
	Provider      string // name of the OIDC provider, if it can accept the invitation
	Token         string
	CampusOnly    bool   // no password can be set
	SignedIn      string // see session.OtherAccount
	landingPage   string // redirect target after accepting an invitation
}

// OneTimeLinkPage handles GET /link/{token}. It does not consume the link, because email clients may
// prefetch it.
func (p *Pages) OneTimeLinkPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := p.readLink(r)
	if err != nil {
		return err
	}
	return p.showLink(w, r, who, data, nil)
}

// AcceptAtProvider handles GET /link/provider/{token}, which accepts an invitation through single
// sign-on. The link is consumed only once the provider has authenticated the user.
func (p *Pages) AcceptAtProvider(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	data, err := p.readLink(r)
	if err != nil {
		return err
	}
	if data.Provider == "" {
		return session.PageNotFound()
	}
	return p.AcceptInvitation(w, r, data.Token, data.landingPage)
}

func (p *Pages) showLink(w http.ResponseWriter, r *http.Request, who *session.Identity, data *linkData, formErr error) error {
	title := map[desk.OneTimeLinkKind]string{
		desk.LinkInvite: "Welcome to the desk", desk.LinkReset: "Reset your password", desk.LinkBoard: "Open Chats",
	}[data.Kind]
	data.SignedIn = session.OtherAccount(who, data.Account)
	data.Insecure = p.InsecureNotice(r)
	if data.Insecure != nil {
		data.Insecure.Path = r.URL.Path
	}
	return p.Render(w, r, nil, "link", session.Page{Title: title, Data: data, Err: formErr})
}

// linkedUsernames returns an account's usernames at the configured issuers.
func (p *Pages) linkedUsernames(rd desk.Reader, owner string) (names []string) {
	for _, id := range rd.IdentitiesOf(owner) {
		if slices.Contains(p.Issuers(), id.Issuer) {
			names = append(names, cmp.Or(id.Login, id.Subject))
		}
	}
	return slices.Compact(names)
}

// readLink validates the one-time link in the request path. The error explains why a link is
// unusable.
func (p *Pages) readLink(r *http.Request) (*linkData, error) {
	hash := auth.HashToken(r.PathValue("token"))
	if hash == "" {
		return nil, session.NotFound("This link is incomplete. Please copy it from the email again, from https to the last letter.")
	}

	var l *desk.OneTimeLink
	var member *desk.Staff
	var devices []*desk.Device
	var linked []string
	var zone *time.Location
	var linksIdentity, campusOnly bool
	err := p.View(r.Context(), p.Node(), func(rd desk.Reader) error {
		var err error
		l, err = rd.OneTimeLink(hash)
		if err == nil {
			zone = p.Zone(rd, "")
			linksIdentity = rd.LinksIdentity(l)
			campusOnly = rd.CampusOnly()
			devices = rd.DevicesEndedBy(l)
			linked = p.linkedUsernames(rd, l.Account)
			member, err = rd.StaffMember(l.Account)
		}
		return err
	})

	switch {
	case session.Refusal(err, desk.NotFound) != nil:
		return nil, session.NotFound("This link doesn't work. If you were sent a newer email, use the link in that one.")
	case err != nil:
		return nil, err
	case member.Disabled || (l.Kind != desk.LinkInvite && l.Kind != desk.LinkReset && l.Kind != desk.LinkBoard):
		return nil, session.NotFound("This link doesn't work.")
	case l.Revoked:
		return nil, session.NotFound("This link was revoked, because it came back to the help desk in an email. " +
			"If you were sent a newer one, use that. Otherwise ask an admin for a new link.")
	case l.Used != 0:
		return nil, session.NotFound("This link was used " + p.MomentIn(zone, l.Used).Text + ". If that was you, sign in as usual; if not, ask an admin for a new link at once.")
	case p.Now() >= l.Expires:
		return nil, session.NotFound("This link was valid until " + p.MomentIn(zone, l.Expires).Text +
			". Ask an admin for a new one.")
	}

	var names []string
	for _, d := range devices {
		names = append(names, "“"+d.Name+"”")
	}

	data := &linkData{
		Kind:        l.Kind,
		Account:     l.Account,
		Name:        member.Name,
		Expires:     p.MomentIn(zone, l.Expires),
		Devices:     wording.List(names),
		Linked:      wording.List(linked),
		Token:       r.PathValue("token"),
		CampusOnly:  campusOnly,
		landingPage: "/welcome",
	}

	if provider := p.Provider(); provider != nil && linksIdentity {
		data.Provider = provider.Name()
	}
	if member.Role >= desk.RoleAdmin && len(member.Departments) == 0 { // an admin who answers no chats
		data.landingPage = "/setup"
	}
	return data, nil
}

// RedeemOneTimeLink handles POST /link/{token}. It atomically consumes the link and sets the password, then
// signs the user in.
func (p *Pages) RedeemOneTimeLink(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := p.readLink(r)
	if err != nil {
		return err
	}

	c := &desk.RedeemOneTimeLink{Hash: auth.HashToken(r.PathValue("token")), Kind: data.Kind}
	if data.Kind != desk.LinkBoard {
		c.Password, err = session.NewPassword(r)
		if err != nil {
			return p.showLink(w, r, who, data, err)
		}
	}

	result, err := p.Do(r.Context(), p.Node(), desk.IdempotencyKey{}, c)
	if session.Refusal(err, desk.Ended, desk.NotFound) != nil {
		_, err = p.readLink(r) // for a more specific error
	}
	if err != nil {
		return err
	}

	to := "/"
	switch {
	case data.Devices != "" && data.Kind != desk.LinkBoard:
		to = "/devices"
		p.FlashSuccess(w, r, "Your new password is set. These XMPP clients were signed out, and need new passwords: "+data.Devices+".")
	case data.Kind == desk.LinkReset:
		p.FlashSuccess(w, r, "Your new password is set.")
	case data.Kind == desk.LinkInvite:
		to = data.landingPage
	}

	return p.ContinueSignIn(w, r, result.Staff, desk.ByLink, to)
}

// WelcomePage handles GET /welcome, which offers new staff the board or an XMPP client.
func (p *Pages) WelcomePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data xmppSetupData
	page := session.Page{Title: "Welcome, " + who.Name, Section: "/welcome", Data: &data}
	return p.Show(w, r, who, "welcome", page, func(rd desk.Reader) error {
		data = p.readXMPPSetup(rd, who)
		return nil
	})
}
