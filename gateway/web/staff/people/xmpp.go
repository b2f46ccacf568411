// SPDX-License-Identifier: Apache-2.0

package people

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// externalXMPPSection is the part of the People page about the library's own XMPP server.
type externalXMPPSection struct {
	Domain  string // "" if there is no such server
	Same    bool   // usernames on that server match account names
	Waiting []pendingXMPPLink
	Others  int // number of staff who are neither linked nor waiting
}

// pendingXMPPLink is a staff member whose JID has written to the desk and awaits an admin's
// confirmation.
type pendingXMPPLink struct {
	Account, Name, Address string
	Since                  session.DisplayTime
}

func (p *Pages) externalXMPPSection(rd desk.Reader) (l externalXMPPSection) {
	l.Domain = p.deps.Connect.Library
	if l.Domain == "" {
		return l
	}

	l.Same = rd.Setting(desk.StaffDomainSetting) == l.Domain
	for _, x := range rd.StaffAddresses(l.Domain) {
		switch x.State {
		case desk.AddressNew:
			l.Others++
		case desk.AddressWaiting:
			l.Waiting = append(l.Waiting, pendingXMPPLink{
				Account: x.Account,
				Name:    rd.StaffNames()(x.Account),
				Address: x.Account + "@" + l.Domain,
				Since:   p.MomentFor(rd, "", x.Since),
			})
		}
	}

	return l
}

// SetAddress handles POST /people/{account}/address. It links a JID on the library's XMPP server to
// the account or, if "refuse" is set, rejects it.
func (p *Pages) SetAddress(w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff) error {
	m := p.FormManager(r, who)
	page := "/people/" + member.Account
	typed := form.Field(r, "address")
	if r.PostFormValue("refuse") != "" {
		err := m.UnlinkStaffJID(r.Context(), member)
		return p.Finish(w, r, page, "Chats for "+member.Name+" don’t go to the library’s XMPP server.", err)
	}

	address, err := m.LinkStaffJID(r.Context(), member, p.deps.Connect.Library, typed)
	if err != nil {
		return p.showPerson(w, r, who, member.Account, personData{Typed: typed}, err)
	}
	return p.RedirectWithSuccess(w, r, page, "Chats ring for "+member.Name+" at "+address+".")
}
