// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// readIdentities reads for somebody's page how the provider and the directory know them.
func (p *Pages) readIdentities(rd desk.Reader, member *desk.Staff, data *personData) error {
	known, err := rd.IdentitiesOf(member.Account)
	if err != nil {
		return err
	}
	data.Returns = member.Disabled && slices.ContainsFunc(known, func(i *desk.Identity) bool { return i.Missing })
	if data.Identity, err = p.IdentityAtProvider(rd, member.Account); data.Identity != nil {
		data.Provider, data.Since = p.Provider().Name(), p.Moment(data.Identity.Came)
	}
	return err
}

// SeparateIdentity handles POST /people/{account}/separate: an account at the provider no longer opens this one.
func (p *Pages) SeparateIdentity(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	member, err := p.person(r, who, r.PathValue("account"))
	if err != nil {
		return err
	}
	at, err := session.Read(p.Service, r, who, p.IdentityAtProvider, member.Account)
	if err != nil {
		return err
	}
	if at == nil {
		return p.NotDone(w, r, "/people/"+member.Account, "These two were separate already.")
	}
	return p.Perform(w, r, who, &desk.RemoveIdentity{Issuer: at.Issuer, Subject: at.Subject}, "/people/"+member.Account,
		"The "+p.Provider().Name()+" no longer signs "+member.Name+" in. If they have no password for this desk, send them a link to a new one.")
}
