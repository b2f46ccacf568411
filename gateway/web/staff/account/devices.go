// SPDX-License-Identifier: Apache-2.0

package account

import (
	"cmp"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// devicesData is the template data for the user's account page.
type devicesData struct {
	form.ValidationError
	xmppSetupData
	Form     string // form with the validation error: "profile", "queues", "device" or "password"
	Device   string // as typed
	Devices  []*desk.Device
	Client   string
	Provider string // name of the OIDC provider, if any
	Joined   string // login of the linked OIDC identity, if any
	Browsers []browserRow
	Profile  *profileForm
	Asking   *askingData
	Queues   []desk.QueueChoice
	Mail     *staffMailPreference // nil if tickets by email are unavailable
	Lines    bool                 // the user's XMPP chats use fixed chat slots
	PushKey  string               // VAPID public key; "" if push notifications are disabled

	Directory bool           // LDAP is configured
	Listed    *desk.Identity // the linked LDAP identity, if any
}

// xmppSetupData is the template data for setting up an XMPP client.
type xmppSetupData struct {
	Chats   bool // the user's role may answer chats
	Clients []xmppClient
	Address string
	Library session.ExternalXMPPAccount

	LocalOnly bool // see Connect
}

func (p *Pages) readXMPPSetup(rd desk.Reader, who *session.Identity) xmppSetupData {
	return xmppSetupData{
		Chats:   who.Role >= desk.RoleTrainee,
		Clients: xmppClients(),
		Address: p.xmppSettings(who.Account).Address(),
		Library: p.ReadExternalXMPPAccount(rd, p.deps.Connect, who.Account),

		LocalOnly: p.deps.Connect.LocalOnly,
	}
}

// browserRow is one of the user's web sessions.
type browserRow struct {
	*desk.WebSession
	Name      string
	IsCurrent bool
}

// deviceData is the template data for the page that shows a new device password, only once.
type deviceData struct {
	Name, Password string
	Client         xmppClient
	Settings       xmppSettings
	Steps          []string
}

// DevicesPage handles GET /devices.
func (p *Pages) DevicesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showDevices(w, r, who, devicesData{Client: r.URL.Query().Get("client")}, nil)
}

func (p *Pages) showDevices(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data devicesData, formErr error,
) error {
	if provider := p.Provider(); provider != nil {
		data.Provider = provider.Name()
	}

	var err error
	data.PushKey, err = p.deps.Push.Key(r.Context())
	if err != nil {
		return err
	}

	page := session.Page{Title: "Your account", Section: "/devices", Confirm: "old", Data: &data, Err: formErr}
	if p.Dock && who.Role >= desk.RoleTrainee { // alert settings apply only to users who get rings
		page.Scripts = []string{"alertsettings.js"}
	}

	return p.Show(w, r, who, "devices", page, func(rd desk.Reader) (err error) {
		if identity := p.IdentityAtProvider(rd, who.Account); identity != nil {
			data.Joined = cmp.Or(identity.Login, who.Account)
		}

		data.Profile = cmp.Or(data.Profile, readProfile(rd, who))
		data.Asking = p.readAsking(rd, who)
		data.Queues = rd.QueueChoices(who.Account)
		data.Directory = p.Directory() != ""
		data.Listed = p.IdentityInDirectory(rd, who.Account)
		data.xmppSetupData = p.readXMPPSetup(rd, who)
		lines := rd.ChatSlots()
		data.Lines = lines != nil && lines.On
		data.Devices = rd.Devices(who.Account)
		data.Browsers = p.browsers(rd, who)
		data.Mail, err = readStaffMailPreference(rd, who)
		return err
	})
}

// browsers returns the user's unexpired web sessions, the current one first.
func (p *Pages) browsers(rd desk.Reader, who *session.Identity) (out []browserRow) {
	sessions := rd.WebSessions(who.Account)
	slices.SortFunc(sessions, func(a, b *desk.WebSession) int { return cmp.Compare(b.Opened, a.Opened) })
	for _, s := range sessions {
		if s.Expires <= p.Now() {
			continue
		}

		row := browserRow{s, cmp.Or(rd.BrowserName(s), "A browser"), s.Hash == who.Session}
		if row.IsCurrent {
			out = slices.Insert(out, 0, row)
		} else {
			out = append(out, row)
		}
	}

	return out
}

// AddDevice handles POST /devices. There is no redirect, since only this response contains the password.
func (p *Pages) AddDevice(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	c := xmppClientByID(r.PostFormValue("client"))
	name := cmp.Or(form.Field(r, "name"), c.Name)
	device, err := p.FormManager(r, who).AddDevice(r.Context(), who.Account, adminops.Device{Name: name})
	if err != nil {
		return p.showDevices(w, r, who, devicesData{Form: "device", Device: name, Client: c.ID}, err)
	}

	s := p.xmppSettings(who.Account)
	return p.Render(w, r, who, "device", session.Page{
		Title:   "Password for " + device.Name,
		Section: "/devices",
		Data: deviceData{
			Name: device.Name, Password: device.Password, Client: c, Settings: s, Steps: c.Steps(s),
		},
	})
}

// RevokeDevice handles POST /devices/revoke.
func (p *Pages) RevokeDevice(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	name := r.PostFormValue("name")
	err := p.FormManager(r, who).RevokeDevice(r.Context(), who.Account, name)
	return p.FinishDelete(w, r, "/devices", "“"+name+"” is signed out, and its password no longer works.", err)
}

// ChangePassword handles POST /password.
func (p *Pages) ChangePassword(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	proof, err := p.ReauthForm(r, who, auth.ChangeOwnCredentials, "old")
	if err != nil {
		return err
	}
	if !proof.Own { // a local password would keep working after their SSO account is removed
		return p.RedirectWithError(w, r, "/devices", "You don’t sign in with a local password, so there is none to change.")
	}

	phc, err := session.NewPassword(r)
	if err == nil {
		err = p.VerifyReauth(w, r, who, auth.ChangeOwnCredentials, "old")
	}
	if err != nil {
		return p.showDevices(w, r, who, devicesData{Form: "password"}, err)
	}

	_, err = p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, &desk.SetWebPassword{
		Account: who.Account,
		PHC:     phc,
		Keep:    who.Session,
	})
	if err != nil {
		return err
	}

	message := "Your new password is set. Other browsers were signed out."
	if r.PostFormValue("devices") != "" {
		if err := p.revokeAllDevices(r, who); err != nil {
			return err
		}
		message = "Your new password is set. Other browsers and all XMPP clients were signed out."
	}
	return p.RedirectWithSuccess(w, r, "/devices", message)
}

// revokeAllDevices revokes all of the user's device passwords.
func (p *Pages) revokeAllDevices(r *http.Request, who *session.Identity) error {
	devices, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []*desk.Device {
		return rd.Devices(who.Account)
	})
	if err != nil {
		return err
	}

	for _, d := range devices {
		err := p.AdminManager(who.Actor).RevokeDevice(r.Context(), who.Account, d.Name)
		if err != nil && session.Refusal(err, desk.NotFound) == nil {
			return err
		}
	}
	return nil
}

// EndSessions handles POST /sessions/end. It ends the web session given by "id" or, by default, all
// but the current one.
func (p *Pages) EndSessions(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PostFormValue("id")
	sessions, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []*desk.WebSession {
		return rd.WebSessions(who.Account)
	})
	if err != nil {
		return err
	}

	for _, s := range sessions {
		if s.Hash == who.Session || (id != "" && s.Hash != id) {
			continue
		}
		if _, err := p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, &desk.CloseWebSession{Hash: s.Hash}); err != nil {
			return err
		}
	}

	if id != "" {
		return p.RedirectWithSuccess(w, r, "/devices", "That browser is signed out.")
	}
	return p.RedirectWithSuccess(w, r, "/devices", "All other browsers were signed out. XMPP clients stay connected.")
}

// staffMailPreference is the user's setting for receiving tickets by email.
type staffMailPreference struct {
	On bool
	To string // "" if the account has no email address
}

func readStaffMailPreference(rd desk.Reader, who *session.Identity) (*staffMailPreference, error) {
	if rd.Setting(desk.StaffMailSetting) != desk.SettingOn || who.Role < desk.RoleOperator {
		return nil, nil
	}
	member, err := rd.StaffMember(who.Account)
	if err != nil {
		return nil, err
	}
	return &staffMailPreference{On: rd.StaffMail(who.Account) != nil, To: member.Email}, nil
}

// SetTicketsByEmail handles POST /devices/mail, which turns tickets by email on or off for the user.
func (p *Pages) SetTicketsByEmail(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	cmd := &desk.SetStaffMail{Account: who.Account, On: r.PostFormValue("on") != ""}
	_, err := p.Submit(r, who, cmd)
	switch {
	case session.Refusal(err, desk.NeedsEmail) != nil:
		return p.RedirectWithError(w, r, "/devices", "Your account has no email address yet. An admin can add it.")
	case session.Refusal(err, desk.Conflict) != nil:
		return p.RedirectWithError(w, r, "/devices", "Your library has switched this off.")
	case err != nil:
		return err
	case cmd.On:
		message := "You get your tickets by email. Reply to one, and the patron gets your answer."
		return p.RedirectWithSuccess(w, r, "/devices", message)
	}

	return p.RedirectWithSuccess(w, r, "/devices", "You no longer get tickets by email. Earlier emails can’t be answered any more.")
}

// SetSlotMode handles POST /devices/lines, which switches the user's XMPP clients between
// chat slots and one contact per chat.
func (p *Pages) SetSlotMode(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	cmd := &desk.SetSlotMode{Fixed: r.PostFormValue("on") != ""}
	message := "Each chat you claim will now appear as its own contact."
	if cmd.Fixed {
		message = "Chats you claim will now appear as Line 1 to Line 4 in your XMPP client."
	}
	return p.SubmitAndRedirect(w, r, who, cmd, "/devices", message)
}
