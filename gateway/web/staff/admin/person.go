// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"net/url"

	"refdesk/cluster/desk"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

type personData struct {
	form.Mistake
	*desk.Staff                // as stored
	Seen        string         // see form.Fingerprint
	Form        *manage.Person // as typed; nil: as stored
	Roles       []form.Choice
	Departments []form.Choice
	Self        bool
	State       string
	SecondStep  bool // they have one
	Mails       bool
	Link        string // shown once
	Why         string // why the link is shown, instead of only mailed
	Library     libraryAccount
	Typed       string // of that account's address
	Joined      []joinedRow
	Namesakes   []namesakeRow
	Returns     bool // they are disabled only until the provider or the directory vouches for them again
}

// PersonPage handles GET /people/{account}.
func (p *Pages) PersonPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showPerson(w, r, who, r.PathValue("account"), personData{}, nil)
}

func (p *Pages) showPerson(w http.ResponseWriter, r *http.Request, who *session.Identity, account string, data personData, formErr error) error {
	member, err := session.Read(p.Service, r, who, desk.Reader.StaffMember, account)
	if err != nil {
		return err
	}
	post, err := p.mailStatus(r.Context())
	if err != nil {
		return err
	}
	data.Staff, data.Self, data.Mails = member, member.Account == who.Account, !post.None
	if data.Form == nil {
		data.Form = new(manage.PersonOf(member))
	}
	data.Roles, data.Seen = roles(data.Form.Role), form.Fingerprint(member)
	return p.Show(w, r, who, "person", session.Page{Title: member.Name, Section: "/people", Data: &data, Err: formErr}, func(rd desk.Reader) error {
		data.Library, data.Departments = p.libraryAccount(rd, account), choicesOf(rd.DepartmentNames(), data.Form.Departments...)
		data.State, data.SecondStep = p.accountState(rd, member), rd.SecondFactor(account) != nil
		p.readIdentities(rd, member, &data)
		return nil
	})
}

// Person reads the member of staff in a page's path.
func (p *Pages) Person(r *http.Request, who *session.Identity) (*desk.Staff, error) {
	return session.Read(p.Service, r, who, desk.Reader.StaffMember, r.PathValue("account"))
}

// SetPerson handles POST /people/{account}. It also enables somebody who was disabled.
func (p *Pages) SetPerson(w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff) error {
	f := readPerson(r)
	if p.outdated(r, who, form.Fingerprint(member)) { // what was typed goes, so that no second click brings back an earlier role
		return p.showPerson(w, r, who, member.Account, personData{}, form.Late(member.Name+" has been changed since you opened the page. Here is the current version.", "").Err())
	}
	changed, err := p.manage(r, who).ChangeStaff(r.Context(), member.Account, func(x *manage.Person) { *x = f })
	if err != nil {
		return p.showPerson(w, r, who, member.Account, personData{Form: &f}, err)
	}
	text := changed.Name + " was changed."
	if member.Disabled {
		text = changed.Name + " may sign in again, and their chat programs’ passwords work again."
	}
	return p.Done(w, r, "/people/"+member.Account, text)
}

// DisablePerson handles POST /people/{account}/disable.
func (p *Pages) DisablePerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.disable(w, r, who, "/people/"+url.PathEscape(r.PathValue("account")))
}

func (p *Pages) disable(w http.ResponseWriter, r *http.Request, who *session.Identity, page string) error {
	was, err := p.manage(r, who).DisableStaff(r.Context(), r.PathValue("account"))
	switch {
	case err != nil:
		return p.NothingChanged(w, r, page, err)
	case was.Disabled:
		return p.Done(w, r, page, was.Name+" stays out until an admin lets them in again.")
	}
	return p.Done(w, r, page, was.Name+" is signed out everywhere and can't sign in. Their chats wait for somebody else.")
}

// InvitePerson handles POST /people/{account}/invite: a link for the first sign-in, or, with kind=reset, for a new password.
// With "show" the link is shown here instead of mailed.
func (p *Pages) InvitePerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.sendInvitation(w, r, who, r.PathValue("account"))
}

func (p *Pages) sendInvitation(w http.ResponseWriter, r *http.Request, who *session.Identity, account string) error {
	kind, what := desk.LinkInvite, "An invitation"
	if r.PostFormValue("kind") == "reset" {
		kind, what = desk.LinkReset, "A link to a new password"
	}
	mail, page := r.PostFormValue("show") == "", "/people/"+url.PathEscape(account)
	x, err := p.manage(r, who).Invite(r.Context(), account, kind, mail)
	why := "Here is the link, since there is no e-mail address to send it to."
	switch {
	case err != nil && x.Link != "":
		p.Log.ErrorContext(r.Context(), "link not mailed", "staff", account, "err", err)
		why = what + " could not be put into the outbox, so nothing was sent. Here is the link."
	case err != nil:
		return p.NothingChanged(w, r, page, err)
	case x.OnItsWay():
		return p.Done(w, r, page, what+" is on its way to "+x.Sent+".")
	case x.Sent != "":
		why = what + " is waiting to be e-mailed to " + x.Sent + ", but the desk’s mail is at a standstill: " + x.Problem + ". So here is the link, too."
	case !mail:
		why = "Here is the link. Nothing was e-mailed."
	case x.Unsent != "":
		why = "Here is the link, since it can’t be sent by e-mail."
	}
	return p.showPerson(w, r, who, account, personData{Link: x.Link, Why: why}, nil)
}
