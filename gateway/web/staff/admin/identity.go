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

// linkedIdentityRow is an OIDC or LDAP identity linked to an account.
type linkedIdentityRow struct {
	*desk.Identity
	Kind      string // display name for the type of identity
	Directory bool
}

// readIdentities loads a staff member's linked identities and username conflicts.
func (p *Pages) readIdentities(rd desk.Reader, member *desk.Staff, data *personData) {
	known := rd.IdentitiesOf(member.Account)
	data.Returns = member.Disabled && slices.ContainsFunc(known, func(i *desk.Identity) bool { return i.Missing })
	for _, i := range known {
		if provider := p.Provider(); provider != nil && i.Issuer == provider.Issuer() {
			data.Joined = append(data.Joined, linkedIdentityRow{i, provider.Name(), false})
		} else if i.Issuer == p.Directory() {
			data.Joined = append(data.Joined, linkedIdentityRow{i, session.DirectoryAccount, true})
		}
	}

	data.Namesakes = p.usernameConflicts(rd, member.Account)
	// A linked LDAP identity that is in conflict is shown only as a conflict.
	if slices.ContainsFunc(data.Namesakes, func(n usernameConflictRow) bool { return n.Joined != 0 }) {
		data.Joined = slices.DeleteFunc(data.Joined, func(j linkedIdentityRow) bool { return j.Directory })
	}
}

// SeparateIdentity handles POST /people/{account}/separate. It unlinks the OIDC identity or, if
// "directory" is set, the LDAP identity.
func (p *Pages) SeparateIdentity(
	w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff,
) error {
	find := p.IdentityAtProvider
	if r.PostFormValue("directory") != "" {
		find = p.IdentityInDirectory
	}

	identity, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) *desk.Identity {
		return find(rd, member.Account)
	})
	if err != nil {
		return err
	}
	if identity == nil {
		return p.NotDone(w, r, "/people/"+member.Account, "These accounts were already unlinked.")
	}

	cmd := &desk.RemoveIdentity{Issuer: identity.Issuer, Subject: identity.Subject}
	return p.Perform(w, r, who, cmd, "/people/"+member.Account,
		"That account no longer signs "+member.Name+" in. If they have no password for this desk, send them a password reset link.")
}

// usernameConflictRow is an LDAP or single sign-on user who may own a local account.
type usernameConflictRow struct {
	*desk.Namesake
	Owner     string // the name of the account's owner
	Directory bool
}

// maxUsernameConflicts limits the conflicts shown on the People page.
const maxUsernameConflicts = 5

// usernameConflicts returns the conflicts of one account, or of all if account is "". Identities
// that are already linked come first.
func (p *Pages) usernameConflicts(rd desk.Reader, account string) (rows []usernameConflictRow) {
	all := rd.Namesakes(account)
	slices.SortStableFunc(all, func(a, b *desk.Namesake) int { return cmp.Compare(b.Joined, a.Joined) })
	name := rd.StaffNames()
	for _, n := range all {
		if n.AppliesTo(p.issuers()) {
			rows = append(rows, usernameConflictRow{n, name(n.Account), desk.IsDirectory(n.Issuer)})
		}
	}
	return rows
}

func (p *Pages) readUnresolvedConflicts(rd desk.Reader, data *peopleData) {
	rows := p.usernameConflicts(rd, "")
	rows = slices.DeleteFunc(rows, func(n usernameConflictRow) bool { return n.Separated })
	shown := min(len(rows), maxUsernameConflicts)
	data.Namesakes = rows[:shown]
	data.MoreNamesakes = len(rows) - shown
}

// DecideNamesake handles POST /people/{account}/namesake, which resolves a username conflict.
// "same" confirms that the user owns the account.
func (p *Pages) DecideNamesake(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	account := r.PathValue("account")
	same := r.PostFormValue("same") != ""
	outcome, err := p.formManager(r, who).DecideNamesake(r.Context(), account, r.PostFormValue("id"), same)
	switch {
	case err != nil:
		return p.NothingChanged(w, r, "/people", err)
	case same:
		return p.Done(w, r, "/people", outcome)
	}

	return p.Done(w, r, "/people/"+url.PathEscape(account), outcome)
}
