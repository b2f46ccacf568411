// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// linkData is the data of the page that a one-time link opens.
type linkData struct {
	form.Mistake
	Kind          desk.LinkKind
	Account, Name string
	Expires       session.Moment
	Devices       string // those that end with the new password, in words
	Insecure      *session.Insecure
	first         string // the page on which somebody starts after an invitation
}

// LinkPage handles GET /link/{token}. This doesn't use up the link: mail programs open links, too.
func (p *Pages) LinkPage(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	data, err := p.link(r)
	if err != nil {
		return err
	}
	return p.showLink(w, r, data, nil)
}

func (p *Pages) showLink(w http.ResponseWriter, r *http.Request, data *linkData, formErr error) error {
	title := map[desk.LinkKind]string{
		desk.LinkInvite: "Welcome to the desk", desk.LinkReset: "A new password", desk.LinkBoard: "Open the board",
	}[data.Kind]
	if data.Insecure = p.Insecure(r); data.Insecure != nil {
		data.Insecure.Path = r.URL.Path
	}
	return p.Render(w, r, nil, "link", session.Page{Title: title, Data: data, Err: formErr})
}

// link returns the link of a request. If it doesn't work, the error is a problem that says why.
func (p *Pages) link(r *http.Request) (*linkData, error) {
	hash := account.HashToken(r.PathValue("token"))
	if hash == "" {
		return nil, session.NotFound("This link is incomplete. Please copy it from the e-mail again, from https to the last letter.")
	}
	var l *desk.Link
	var member *desk.Staff
	var devices []*desk.Device
	err := p.View(r.Context(), p.Node(), func(rd desk.Reader) error {
		var err error
		if l, err = rd.Link(hash); err == nil {
			devices = rd.DevicesEndedBy(l)
			member, err = rd.StaffMember(l.Account)
		}
		return err
	})
	switch {
	case session.Refusal(err, desk.NotFound) != nil:
		return nil, session.NotFound("This link doesn't work. If you were sent a newer e-mail, use the link in that one.")
	case err != nil:
		return nil, err
	case member.Disabled || l.Kind != desk.LinkInvite && l.Kind != desk.LinkReset && l.Kind != desk.LinkBoard:
		return nil, session.NotFound("This link doesn't work.")
	case l.Used != 0:
		return nil, session.NotFound("This link was used " + p.Moment(l.Used).Text + ". If that was you, sign in with the password that you chose; if not, ask an admin of the desk for a new link at once.")
	case p.Now() >= l.Expires:
		return nil, session.NotFound("This link was valid until " + p.Moment(l.Expires).Text + ". Ask an admin of the desk for a new one.")
	}
	var names []string
	for _, d := range devices {
		names = append(names, "“"+d.Name+"”")
	}
	data := &linkData{Kind: l.Kind, Account: l.Account, Name: member.Name, Expires: p.Moment(l.Expires), Devices: wording.List(names), first: "/welcome"}
	if member.Role >= desk.RoleAdmin && len(member.Departments) == 0 { // an admin who answers no chats
		data.first = "/setup"
	}
	return data, nil
}

// UseLink handles POST /link/{token}: it uses up the link and sets the password in one step, then signs the browser in.
func (p *Pages) UseLink(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	data, err := p.link(r)
	if err != nil {
		return err
	}
	c := &desk.UseLink{Hash: account.HashToken(r.PathValue("token")), Kind: data.Kind}
	if data.Kind != desk.LinkBoard {
		if c.Password, err = session.NewPassword(r); err != nil {
			return p.showLink(w, r, data, err)
		}
	}
	reply, err := p.Do(r.Context(), p.Node(), desk.Key{}, c)
	if session.Refusal(err, desk.Over, desk.NotFound) != nil {
		_, err = p.link(r) // says why
	}
	if err != nil {
		return err
	}
	to := "/"
	switch {
	case data.Devices != "" && data.Kind != desk.LinkBoard:
		to = "/devices"
		p.Say(w, r, "Your new password is set. These chat programs were signed out, and need new passwords: "+data.Devices+".")
	case data.Kind == desk.LinkReset:
		p.Say(w, r, "Your new password is set.")
	case data.Kind == desk.LinkInvite:
		to = data.first
	}
	return p.Admit(w, r, reply.Staff, desk.ByLink, to)
}

// WelcomePage handles GET /welcome: start in the browser, or set up an XMPP client.
func (p *Pages) WelcomePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data programsData
	page := session.Page{Title: "Welcome, " + who.Name, Section: "/welcome", Data: &data}
	return p.Show(w, r, who, "welcome", page, func(rd desk.Reader) error {
		data = p.readPrograms(rd, who)
		return nil
	})
}
