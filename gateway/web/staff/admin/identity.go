// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"net/url"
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
func (p *Pages) readIdentities(rd desk.Reader, member *desk.Staff, data *personData) {
	known := rd.IdentitiesOf(member.Account)
	data.Returns = member.Disabled && slices.ContainsFunc(known, func(i *desk.Identity) bool { return i.Missing })
	for _, i := range known {
		if provider := p.Provider(); provider != nil && i.Issuer == provider.Issuer() {
			data.Joined = append(data.Joined, joinedRow{i, provider.Name(), false})
		} else if i.Issuer == p.Directory() {
			data.Joined = append(data.Joined, joinedRow{i, session.DirectoryAccount, true})
		}
	}
	data.Namesakes = p.namesakes(rd, member.Account)
	if slices.ContainsFunc(data.Namesakes, func(n namesakeRow) bool { return n.Joined != 0 }) { // the page asks about that one
		data.Joined = slices.DeleteFunc(data.Joined, func(j joinedRow) bool { return j.Directory })
	}
}

// SeparateIdentity handles POST /people/{account}/separate: an account at the provider, or with "directory" one in the directory, no longer
// opens this one.
func (p *Pages) SeparateIdentity(w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff) error {
	find := p.IdentityAtProvider
	if r.PostFormValue("directory") != "" {
		find = p.IdentityInDirectory
	}
	at, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) *desk.Identity { return find(rd, member.Account) })
	if err != nil {
		return err
	}
	if at == nil {
		return p.NotDone(w, r, "/people/"+member.Account, "These two were separate already.")
	}
	return p.Perform(w, r, who, &desk.RemoveIdentity{Issuer: at.Issuer, Subject: at.Subject}, "/people/"+member.Account,
		"That account no longer signs "+member.Name+" in. If they have no password for this desk, send them a link to a new one.")
}

// namesakeRow is somebody of the directory who has the name of an account.
type namesakeRow struct {
	*desk.Namesake
	Owner string // the name of the account's owner
}

// maxNamesakes is how many the page People asks about at once.
const maxNamesakes = 5

// namesakes reads the namesakes of an account, or with "" those of all. Those who can sign in come first.
func (p *Pages) namesakes(rd desk.Reader, account string) (rows []namesakeRow) {
	if p.Directory() == "" {
		return nil
	}
	all := rd.Namesakes(account)
	slices.SortStableFunc(all, func(a, b *desk.Namesake) int { return cmp.Compare(b.Joined, a.Joined) })
	name := rd.StaffNames()
	for _, n := range all {
		rows = append(rows, namesakeRow{n, name(n.Account)})
	}
	return rows
}

func (p *Pages) readOpenNamesakes(rd desk.Reader, data *peopleData) {
	rows := p.namesakes(rd, "")
	rows = slices.DeleteFunc(rows, func(n namesakeRow) bool { return n.Separated })
	shown := min(len(rows), maxNamesakes)
	data.Namesakes, data.MoreNamesakes = rows[:shown], len(rows)-shown
}

// DecideNamesake handles POST /people/{account}/namesake: with "same", that person of the directory is the account's owner.
func (p *Pages) DecideNamesake(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	account, same := r.PathValue("account"), r.PostFormValue("same") != ""
	outcome, err := p.manage(r, who).DecideNamesake(r.Context(), account, r.PostFormValue("id"), same)
	switch {
	case err != nil:
		return p.NothingChanged(w, r, "/people", err)
	case same:
		return p.Done(w, r, "/people", outcome)
	}
	return p.Done(w, r, "/people/"+url.PathEscape(account), outcome)
}
