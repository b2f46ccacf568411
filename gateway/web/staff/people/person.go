// SPDX-License-Identifier: Apache-2.0

package people

import (
	"net/http"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

type personData struct {
	form.ValidationError
	*desk.Staff                        // as stored
	Seen              string           // see form.Fingerprint
	Form              *adminops.Person // submitted values; nil to show the stored ones
	Roles             []form.Choice
	Departments       []form.Choice
	Queues            []desk.QueueChoice
	Self              bool
	State             string
	Departure         string // what disabling the account would affect
	TwoFactor         bool   // two-factor authentication is enabled
	Mails             bool
	Link              string // invitation or reset link, shown once
	Why               string // why the link is shown, instead of only mailed
	Library           session.ExternalXMPPAccount
	Typed             string // submitted JID for Library
	Joined            []linkedIdentityRow
	UsernameConflicts []usernameConflictRow
	Returns           bool // disabled only until OIDC or LDAP grants access again

	NeedsInvitation bool   // the owner has no way to sign in
	GroupsWarning   string // see adminops.Manager.GroupsWarning
}

// PersonPage handles GET /people/{account}.
func (p *Pages) PersonPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showPerson(w, r, who, r.PathValue("account"), personData{}, nil)
}

func (p *Pages) showPerson(
	w http.ResponseWriter, r *http.Request, who *session.Identity, account string, data personData, formErr error,
) error {
	member, err := session.Read(p.Service, r, who, desk.Reader.StaffMember, account)
	if err != nil {
		return err
	}

	mailStatus, err := p.CheckMail(r.Context())
	if err != nil {
		return err
	}

	data.GroupsWarning, err = p.AdminManager(who.Actor).GroupsWarning(r.Context(), member.Account)
	if err != nil {
		return err
	}

	data.Staff = member
	data.Self = member.Account == who.Account
	data.Mails = !mailStatus.None
	if data.Form == nil {
		data.Form = new(adminops.PersonOf(member))
	}

	data.Roles = roleChoices(data.Form.Role)
	data.Seen = form.Fingerprint(member)
	page := session.Page{Title: member.Name, Section: "/people", Data: &data, Err: formErr}
	return p.Show(w, r, who, "person", page, func(rd desk.Reader) error {
		data.Library = p.ReadExternalXMPPAccount(rd, p.deps.Connect, account)
		data.Departments = form.DepartmentChoices(rd.DepartmentNames(), data.Form.Departments...)
		data.Queues = rd.QueueChoices(account)
		data.State = p.accountState(rd, member)
		data.Departure = wording.DepartureImpact(rd.StaffDeparture(&desk.Staff{Account: account, Disabled: true}))
		data.TwoFactor = rd.SecondFactor(account) != nil
		p.readIdentities(rd, member, &data)
		return nil
	})
}

// Person loads the staff member named in the request path.
func (p *Pages) Person(r *http.Request, who *session.Identity) (*desk.Staff, error) {
	return session.Read(p.Service, r, who, desk.Reader.StaffMember, r.PathValue("account"))
}

// SetPerson handles POST /people/{account}. Saving also re-enables a disabled account. With "invite",
// it then invites the owner.
func (p *Pages) SetPerson(w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff) error {
	f := parsePersonForm(r)
	// Discard the stale input, so that submitting again cannot restore an old role.
	if p.IsStaleForm(r, who, form.Fingerprint(member)) {
		formErr := form.Conflict(member.Name+" has been changed since you opened the page. Here is the current version.", "").Err()
		return p.showPerson(w, r, who, member.Account, personData{}, formErr)
	}

	changed, effects, err := p.FormManager(r, who).ChangeStaff(r.Context(), member.Account, func(x *adminops.Person) { *x = f })
	if err != nil {
		return p.showPerson(w, r, who, member.Account, personData{Form: &f}, err)
	}
	if r.PostFormValue("invite") != "" {
		return p.sendInvitation(w, r, who, member.Account)
	}

	text := changed.Name + " was updated."
	if member.Disabled {
		text = changed.Name + " can sign in again, and their device passwords work again."
	}
	return p.RedirectWithSuccess(w, r, "/people/"+member.Account, strings.TrimSpace(text+" "+effects))
}

// DisablePerson handles POST /people/{account}/disable.
func (p *Pages) DisablePerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.disable(w, r, who, "/people/"+url.PathEscape(r.PathValue("account")))
}

func (p *Pages) disable(w http.ResponseWriter, r *http.Request, who *session.Identity, page string) error {
	manager := p.FormManager(r, who)
	effects, err := manager.DisableEffects(r.Context(), r.PathValue("account"))
	if err != nil {
		return err
	}

	previous, err := manager.DisableStaff(r.Context(), r.PathValue("account"))
	switch {
	case err != nil:
		return p.NothingChanged(w, r, page, err)
	case previous.Disabled:
		return p.RedirectWithSuccess(w, r, page, previous.Name+" can’t sign in until an admin enables the account.")
	}
	message := previous.Name + " is signed out everywhere and can't sign in. Their chats are back in the queue."
	return p.RedirectWithSuccess(w, r, page, strings.TrimSpace(message+" "+effects))
}

// InvitePerson handles POST /people/{account}/invite: a link for the first sign-in, or, with
// kind=reset, for a new password. With "show" the link is shown here instead of mailed.
func (p *Pages) InvitePerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.sendInvitation(w, r, who, r.PathValue("account"))
}

func (p *Pages) sendInvitation(w http.ResponseWriter, r *http.Request, who *session.Identity, account string) error {
	kind := desk.LinkInvite
	what := "An invitation"
	if r.PostFormValue("kind") == "reset" {
		kind = desk.LinkReset
		what = "A password reset link"
	}

	mail := r.PostFormValue("show") == ""
	page := "/people/" + url.PathEscape(account)
	invitation, err := p.FormManager(r, who).Invite(r.Context(), account, kind, mail)
	why := "Here is the link, since there is no email address to send it to."

	switch {
	case err != nil && invitation.Link != "":
		p.Log.ErrorContext(r.Context(), "failed to email sign-in link", "staff", account, "err", err)
		why = what + " could not be put into the outbox, so nothing was sent. Here is the link."
	case err != nil:
		return p.NothingChanged(w, r, page, err)
	case invitation.IsQueued():
		return p.RedirectWithSuccess(w, r, page, what+" is on its way to "+invitation.Sent+".")
	case invitation.Sent != "":
		why = what + " is waiting to be emailed to " + invitation.Sent + ", but outgoing email is stalled: " +
			invitation.Problem + ". You can also give them this link."
	case !mail:
		why = "Here is the link. Nothing was emailed."
	case invitation.Unsent != "":
		why = "Here is the link, since it can’t be sent by email."
	}

	return p.showPerson(w, r, who, account, personData{Link: invitation.Link, Why: why}, nil)
}

// ResetTwoFactor handles POST /people/{account}/second-step, with which an admin resets two-factor
// authentication for a user who has lost both phone and recovery codes.
func (p *Pages) ResetTwoFactor(
	w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff,
) error {
	if member.Account == who.Account {
		return p.RedirectWithError(w, r, session.TwoFactorPath, "Use this page to turn off your own two-factor authentication.")
	}
	message := member.Name + " signs in with only a password until they set up two-factor authentication again."
	return p.SubmitAndRedirect(w, r, who, &desk.RemoveSecondFactor{Account: member.Account}, "/people/"+member.Account, message)
}
