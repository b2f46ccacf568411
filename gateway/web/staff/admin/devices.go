// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// devicesData is the data of the page of a person's own account.
type devicesData struct {
	form.Mistake
	programsData
	Form     string // which form the mistake is in: "device", "password"
	Device   string // as typed
	Devices  []*desk.Device
	Client   string
	Provider string // name of the provider where they can also sign in, "" = none
	Joined   string // what they are called there, if that account opens this one
	Browsers []browserRow
	Mail     *ownMail // tickets by e-mail; nil = the desk has none
	Lines    bool     // their chats appear on fixed lines
	PushKey  string   // "" unless chats may ring in closed browsers

	Directory bool           // the desk has one
	Listed    *desk.Identity // its entry that opens this account
}

// programsData is what somebody needs to know to set up a chat program.
type programsData struct {
	Chats   bool // their role may answer chats
	Clients []xmppClient
	Address string
	Library libraryAccount
}

func (p *Pages) readPrograms(rd desk.Reader, who *session.Identity) programsData {
	return programsData{who.Role >= desk.RoleTrainee, xmppClients(), p.settings(who.Account).Address(), p.libraryAccount(rd, who.Account)}
}

// browserRow is a browser in which the person is signed in.
type browserRow struct {
	*desk.WebSession
	Name string
	Here bool
}

// deviceData is the data of the page that shows a new device's password, once.
type deviceData struct {
	Name, Password string
	Client         xmppClient
	Settings       settings
	Steps          []string
}

// DevicesPage handles GET /devices.
func (p *Pages) DevicesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showDevices(w, r, who, devicesData{Client: r.URL.Query().Get("client")}, nil)
}

func (p *Pages) showDevices(w http.ResponseWriter, r *http.Request, who *session.Identity, data devicesData, formErr error) error {
	if provider := p.Provider(); provider != nil {
		data.Provider = provider.Name()
	}
	var err error
	if data.PushKey, err = p.deps.Push.Key(r.Context()); err != nil {
		return err
	}
	page := session.Page{Title: "Your account", Section: "/devices", Confirm: "old", Data: &data, Err: formErr}
	if p.Dock != nil && who.Role >= desk.RoleTrainee { // whom nothing rings for has nothing to set
		page.Scripts = []string{"alertsettings.js"}
	}
	return p.Show(w, r, who, "devices", page, func(rd desk.Reader) (err error) {
		if at := p.IdentityAtProvider(rd, who.Account); at != nil {
			data.Joined = cmp.Or(at.Login, who.Account)
		}
		data.Directory, data.Listed = p.Directory() != "", p.IdentityInDirectory(rd, who.Account)
		data.programsData = p.readPrograms(rd, who)
		lines := rd.FixedLines()
		data.Lines = lines != nil && lines.On
		data.Devices, data.Browsers = rd.Devices(who.Account), p.browsers(rd, who)
		data.Mail, err = readOwnMail(rd, who)
		return err
	})
}

// browsers lists the browsers in which somebody is signed in, this one first.
func (p *Pages) browsers(rd desk.Reader, who *session.Identity) (out []browserRow) {
	sessions := rd.WebSessions(who.Account)
	slices.SortFunc(sessions, func(a, b *desk.WebSession) int { return cmp.Compare(b.Opened, a.Opened) })
	for _, s := range sessions {
		if s.Expires <= p.Now() {
			continue
		}
		row := browserRow{s, cmp.Or(rd.Browser(s), "A browser"), s.Hash == who.Session}
		if row.Here {
			out = slices.Insert(out, 0, row)
		} else {
			out = append(out, row)
		}
	}
	return out
}

// AddDevice handles POST /devices. There is no redirect, since only this response contains the password.
func (p *Pages) AddDevice(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	c := clientNamed(r.PostFormValue("client"))
	name := cmp.Or(form.Field(r, "name"), c.Name)
	device, err := p.manage(r, who).AddDevice(r.Context(), who.Account, manage.Device{Name: name})
	if err != nil {
		return p.showDevices(w, r, who, devicesData{Form: "device", Device: name, Client: c.ID}, err)
	}
	s := p.settings(who.Account)
	return p.Render(w, r, who, "device", session.Page{Title: "Password for " + device.Name, Section: "/devices", Data: deviceData{
		Name: device.Name, Password: device.Password, Client: c, Settings: s, Steps: c.Steps(s),
	}})
}

// RevokeDevice handles POST /devices/revoke.
func (p *Pages) RevokeDevice(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	name := r.PostFormValue("name")
	err := p.manage(r, who).RevokeDevice(r.Context(), who.Account, name)
	return p.removed(w, r, "/devices", "“"+name+"” is signed out, and its password no longer works.", err)
}

// ChangePassword handles POST /password.
func (p *Pages) ChangePassword(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	proof, err := p.ProofForm(r, who, account.OwnSignIn, "old")
	if err != nil {
		return err
	}
	if !proof.Own { // a password of the desk would let them in after they have left
		return p.NotDone(w, r, "/devices", "This desk doesn’t store a password for you, so it can’t change it.")
	}
	phc, err := session.NewPassword(r)
	if err == nil {
		err = p.Prove(w, r, who, account.OwnSignIn, "old")
	}
	if err != nil {
		return p.showDevices(w, r, who, devicesData{Form: "password"}, err)
	}
	_, err = p.Do(r.Context(), who.Actor, desk.Key{}, &desk.SetWebPassword{Account: who.Account, PHC: phc, Keep: who.Session})
	if err != nil {
		return err
	}
	said := "Your new password is set. Other browsers were signed out."
	if r.PostFormValue("devices") != "" {
		if err := p.revokeAll(r, who); err != nil {
			return err
		}
		said = "Your new password is set. Other browsers and all chat programs were signed out."
	}
	return p.Done(w, r, "/devices", said)
}

// revokeAll revokes all device passwords of the person who is signed in.
func (p *Pages) revokeAll(r *http.Request, who *session.Identity) error {
	devices, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []*desk.Device { return rd.Devices(who.Account) })
	if err != nil {
		return err
	}
	for _, d := range devices {
		err := p.Manager(who.Actor).RevokeDevice(r.Context(), who.Account, d.Name)
		if err != nil && session.Refusal(err, desk.NotFound) == nil {
			return err
		}
	}
	return nil
}

// EndSessions handles POST /sessions/end: it signs the person out in one other browser, or, without an id, in all others.
func (p *Pages) EndSessions(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PostFormValue("id")
	sessions, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []*desk.WebSession { return rd.WebSessions(who.Account) })
	if err != nil {
		return err
	}
	for _, s := range sessions {
		if s.Hash == who.Session || id != "" && s.Hash != id {
			continue
		}
		if _, err := p.Do(r.Context(), who.Actor, desk.Key{}, &desk.CloseWebSession{Hash: s.Hash}); err != nil {
			return err
		}
	}
	if id != "" {
		return p.Done(w, r, "/devices", "That browser is signed out.")
	}
	return p.Done(w, r, "/devices", "You are signed in here and nowhere else.")
}

// ownMail says whether somebody gets their tickets by e-mail.
type ownMail struct {
	On bool
	To string // "" = their account has no address
}

func readOwnMail(rd desk.Reader, who *session.Identity) (*ownMail, error) {
	if rd.Setting(desk.StaffMailSetting) != desk.SettingOn || who.Role < desk.RoleOperator {
		return nil, nil
	}
	member, err := rd.StaffMember(who.Account)
	if err != nil {
		return nil, err
	}
	return &ownMail{On: rd.StaffMail(who.Account) != nil, To: member.Email}, nil
}

// SetOwnMail handles POST /devices/mail: whether the person gets their tickets by e-mail.
func (p *Pages) SetOwnMail(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x := &desk.SetStaffMail{Account: who.Account, On: r.PostFormValue("on") != ""}
	_, err := p.Submit(r, who, x)
	switch {
	case session.Refusal(err, desk.NeedsEmail) != nil:
		return p.NotDone(w, r, "/devices", "Your account has no e-mail address yet. An admin can add it.")
	case session.Refusal(err, desk.Conflict) != nil:
		return p.NotDone(w, r, "/devices", "Your library has switched this off.")
	case err != nil:
		return err
	case x.On:
		return p.Done(w, r, "/devices", "You get your tickets by e-mail. Reply to one, and the patron gets your answer.")
	}
	return p.Done(w, r, "/devices", "You no longer get tickets by e-mail. Earlier e-mails can’t be answered any more.")
}

// SetOwnLines handles POST /devices/lines: whether the person's chats appear in XMPP clients on a few fixed contacts, or each
// on its own.
func (p *Pages) SetOwnLines(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x, said := &desk.SetLineMode{Fixed: r.PostFormValue("on") != ""}, "Each chat you take is a contact of its own from now on."
	if x.Fixed {
		said = "The chats you take come to Line 1 to Line 4 in your chat program from now on."
	}
	return p.Perform(w, r, who, x, "/devices", said)
}
