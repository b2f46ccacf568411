// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// joinedRow is an account at the provider or in the directory that opens one of the desk.
type joinedRow struct {
	*desk.Identity
	Kind      string // what people call such accounts
	Directory bool
}

// readIdentities reads for somebody's page how the provider and the directory know them.
func (p *Pages) readIdentities(rd desk.Reader, member *desk.Staff, data *personData) error {
	known, err := rd.IdentitiesOf(member.Account)
	if err != nil {
		return err
	}
	data.Returns = member.Disabled && slices.ContainsFunc(known, func(i *desk.Identity) bool { return i.Missing })
	for _, i := range known {
		if provider := p.Provider(); provider != nil && i.Issuer == provider.Issuer() {
			data.Joined = append(data.Joined, joinedRow{i, provider.Name(), false})
		} else if i.Issuer == p.Directory() {
			data.Joined = append(data.Joined, joinedRow{i, session.DirectoryAccount, true})
		}
	}
	data.Namesakes, err = p.namesakes(rd, member.Account)
	if slices.ContainsFunc(data.Namesakes, func(n namesakeRow) bool { return n.Joined != 0 }) { // the page asks about that one
		data.Joined = slices.DeleteFunc(data.Joined, func(j joinedRow) bool { return j.Directory })
	}
	return err
}

// SeparateIdentity handles POST /people/{account}/separate: an account at the provider, or with "directory" one in the directory, no longer
// opens this one.
func (p *Pages) SeparateIdentity(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	member, err := session.Read(p.Service, r, who, desk.Reader.StaffMember, r.PathValue("account"))
	if err != nil {
		return err
	}
	find := p.IdentityAtProvider
	if r.PostFormValue("directory") != "" {
		find = p.IdentityInDirectory
	}
	at, err := session.Read(p.Service, r, who, find, member.Account)
	if err != nil {
		return err
	}
	if at == nil {
		return p.NotDone(w, r, "/people/"+member.Account, "These two were separate already.")
	}
	return p.Perform(w, r, who, &desk.RemoveIdentity{Issuer: at.Issuer, Subject: at.Subject}, "/people/"+member.Account,
		"That account no longer signs "+member.Name+" in. If they have no password for this desk, send them a link to a new one.")
}
