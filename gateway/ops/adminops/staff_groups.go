// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
)

// GroupsWarning says what campus groups will overwrite in an account. It returns "" if groups assign no
// roles, or if the account's owner uses only a local password. account may be "" for a new account.
func (m Manager) GroupsWarning(ctx context.Context, account string) (string, error) {
	if !m.GroupRoles || len(m.Issuers) == 0 {
		return "", nil
	}

	fields := "role"
	if m.GroupDepartments {
		fields = "role and departments"
	}

	return desk.Get(ctx, m.Store, m.Node, func(r desk.Reader) string {
		when := "the first campus sign-in"
		switch linked := m.linkedIssuers(r, account); {
		case slices.ContainsFunc(linked, desk.IsDirectory):
			when = "the next directory sync"
		case len(linked) > 0:
			when = "the next campus sign-in"
		case r.CanSignIn(account, nil):
			return ""
		}
		return "Campus groups set the " + fields + ", and overwrite changes at " + when + ". " +
			"For a lasting change, edit the person’s groups, or [groups] in refdesk.toml."
	})
}

// linkedIssuers returns the configured issuers at which an account has an identity.
func (m Manager) linkedIssuers(r desk.Reader, account string) (issuers []string) {
	for _, i := range r.IdentitiesOf(account) {
		if slices.Contains(m.Issuers, i.Issuer) {
			issuers = append(issuers, i.Issuer)
		}
	}
	return issuers
}

// groupsWarningFor returns GroupsWarning if an edit changes something that groups control.
func (m Manager) groupsWarningFor(ctx context.Context, before, after *desk.Staff) (string, error) {
	moved := !slices.Equal(slices.Sorted(slices.Values(before.Departments)), slices.Sorted(slices.Values(after.Departments)))
	if before.Role != after.Role || (moved && m.GroupDepartments) {
		return m.GroupsWarning(ctx, after.Account)
	}
	return "", nil
}
