// SPDX-License-Identifier: Apache-2.0

package people

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/session"
)

// linkedIdentityRow is an OIDC or LDAP identity linked to an account.
type linkedIdentityRow struct {
	*desk.Identity
	Kind      string // display name for the type of identity
	Directory bool   // it is in the configured directory
}

// readIdentities loads a staff member's linked identities and username conflicts.
func (p *Pages) readIdentities(rd desk.Reader, member *desk.Staff, data *personData) {
	known := rd.IdentitiesOf(member.Account)
	data.Returns = member.Disabled && slices.ContainsFunc(known, func(i *desk.Identity) bool { return i.Missing })
	for _, i := range p.AdminManager(p.Node()).LinkedIdentities(rd, member.Account) {
		row := linkedIdentityRow{Identity: i, Kind: "former campus account", Directory: i.Issuer == p.Directory()}
		if provider := p.Provider(); provider != nil && i.Issuer == provider.Issuer() {
			row.Kind = provider.Name()
		} else if row.Directory {
			row.Kind = session.DirectoryAccount
		}
		data.Joined = append(data.Joined, row)
	}

	data.UsernameConflicts = p.usernameConflicts(rd, member.Account)
	unlinked := slices.ContainsFunc(rd.UsernameConflicts(member.Account), func(n *desk.UsernameConflict) bool { return n.Separated })
	emptied := member.Email == "" && len(rd.Devices(member.Account)) == 0
	data.NeedsInvitation = (unlinked || emptied) && len(known) == 0 && data.State == "" && !rd.CanSignIn(member.Account, nil)

	// A linked LDAP identity that is in conflict is shown only as a conflict.
	if slices.ContainsFunc(data.UsernameConflicts, func(n usernameConflictRow) bool { return n.Joined != 0 }) {
		data.Joined = slices.DeleteFunc(data.Joined, func(j linkedIdentityRow) bool { return j.Directory })
	}
}

// UnlinkIdentity handles POST /people/{account}/separate. It unlinks the identity named by "issuer" and
// "id". Without them, it unlinks the OIDC identity or, if "directory" is set, the LDAP identity.
// person=wrong states that its user is not the account's owner, and needs no identity.
func (p *Pages) UnlinkIdentity(
	w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff,
) error {
	x := adminops.Unlink{
		Account:     member.Account,
		Issuer:      r.PostFormValue("issuer"),
		ID:          r.PostFormValue("id"),
		WrongPerson: r.PostFormValue("person") == "wrong",
	}

	page := "/people/" + member.Account
	directory := r.PostFormValue("directory") != ""
	switch provider := p.Provider(); {
	case x.ID != "", x.WrongPerson && !directory:
	case directory && p.Directory() != "":
		x.Issuer = p.Directory()
	case !directory && provider != nil:
		x.Issuer = provider.Issuer()
	default:
		return p.RedirectWithError(w, r, page, "These accounts were already unlinked.")
	}

	outcome, err := p.FormManager(r, who).Unlink(r.Context(), x)
	if err != nil {
		return p.NothingChanged(w, r, page, err)
	}
	return p.RedirectWithSuccess(w, r, page, outcome)
}

// usernameConflictRow is an LDAP or single sign-on user who may own a local account.
type usernameConflictRow struct {
	*desk.UsernameConflict
	Owner     string // the name of the account's owner
	Directory bool
	Evicts    bool // the user has had access, and can be unlinked as the wrong person
}

// maxUsernameConflicts limits the conflicts shown on the People page.
const maxUsernameConflicts = 5

// usernameConflicts returns the conflicts of one account, or of all if account is "". Identities
// that are already linked come first.
func (p *Pages) usernameConflicts(rd desk.Reader, account string) (rows []usernameConflictRow) {
	all := rd.UsernameConflicts(account)
	slices.SortStableFunc(all, func(a, b *desk.UsernameConflict) int { return cmp.Compare(b.Joined, a.Joined) })
	name := rd.StaffNames()
	for _, n := range all {
		if n.AppliesTo(p.Issuers()) {
			rows = append(rows, usernameConflictRow{n, name(n.Account), desk.IsDirectory(n.Issuer), n.Joined != 0})
		}
	}
	return rows
}

func (p *Pages) readUnresolvedConflicts(rd desk.Reader, data *peopleData) {
	rows := p.usernameConflicts(rd, "")
	rows = slices.DeleteFunc(rows, func(n usernameConflictRow) bool { return n.Separated })
	shown := min(len(rows), maxUsernameConflicts)
	data.UsernameConflicts = rows[:shown]
	data.MoreUsernameConflicts = len(rows) - shown
}

// ResolveUsernameConflict handles POST /people/{account}/namesake, which resolves a username conflict.
// "same" confirms that the user owns the account.
func (p *Pages) ResolveUsernameConflict(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	account := r.PathValue("account")
	same := r.PostFormValue("same") != ""
	outcome, err := p.FormManager(r, who).ResolveUsernameConflict(r.Context(), account, r.PostFormValue("id"), same)
	switch {
	case err != nil:
		return p.NothingChanged(w, r, "/people", err)
	case same:
		return p.RedirectWithSuccess(w, r, "/people", outcome)
	}

	return p.RedirectWithSuccess(w, r, "/people/"+url.PathEscape(account), outcome)
}
