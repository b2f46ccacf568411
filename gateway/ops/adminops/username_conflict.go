// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

var conflictMessages = errorMessages{
	"exists identity": "That campus account is linked to another staff member. Unlink it on their page first.",
	"exists account":  "Another campus account is already linked to this staff member. Unlink it on their page first.",
	"namesake":        "This username conflict has already been resolved.",
}

// ResolveUsernameConflict resolves a conflict: same states whether the LDAP or single sign-on user and the
// account's owner are one person. subject is the user's ID at the issuer, and may be "" if the
// account has only one conflict. It returns a description of the outcome.
func (m Manager) ResolveUsernameConflict(ctx context.Context, account, subject string, same bool) (outcome string, err error) {
	p, err := m.Staff(ctx, account)
	if err != nil {
		return "", err
	}

	n, err := m.findConflict(ctx, p.Account, subject)
	if err != nil {
		return "", err
	}
	if same && n.Joined != 0 && m.isSelf(p) { // the actor may be the LDAP user in question
		return "", invalid("account", "To link your own account, enter both passwords on the Staff page.")
	}

	if !same && n.Joined != 0 {
		err := m.Store.View(ctx, m.Actor, func(r desk.Reader) error {
			return m.checkUnlink(r, p, &desk.RemoveIdentity{Issuer: n.Issuer, Subject: n.Subject})
		})
		if err != nil {
			return "", err
		}
	}

	user := "single sign-on account " + n.Login
	if desk.IsDirectory(n.Issuer) {
		user = "directory account " + n.Login
	}

	err = m.commit(ctx, &desk.ResolveUsernameConflict{Account: n.Account, Subject: n.Subject, Same: same}, conflictMessages)
	switch {
	case err != nil:
		return "", err
	case same:
		return fmt.Sprintf("The %s is now linked to the account %s.", user, p.Account), nil
	case n.Joined == 0:
		return fmt.Sprintf("The %s will not be linked to the account %s. If they also work here and their username is taken, add them with a different username.",
			user, p.Account), nil
	}

	return fmt.Sprintf("The directory account %s is no longer linked to the account %s. The account’s sessions and "+
		"device passwords were revoked, and its email address was removed. Restore the owner’s "+
		"name, email address and role: it has the role %s. If the owner’s password doesn’t work, "+
		"send them a password reset link.", n.Login, p.Account, p.Role), nil
}

// findConflict returns an account's username conflict with the given subject. If subject is "",
// undecided conflicts take precedence.
func (m Manager) findConflict(ctx context.Context, account, subject string) (*desk.UsernameConflict, error) {
	found, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) []*desk.UsernameConflict { return r.UsernameConflicts(account) })
	if err != nil {
		return nil, err
	}

	hasUndecided := slices.ContainsFunc(found, func(n *desk.UsernameConflict) bool { return !n.Separated })
	found = slices.DeleteFunc(found, func(n *desk.UsernameConflict) bool {
		return n.Subject != subject && (subject != "" || (hasUndecided && n.Separated))
	})
	switch len(found) {
	case 0:
		return nil, &ValidationError{
			Code:  desk.NotFound,
			Field: "namesake",
			Text:  "No such username conflict for " + account + " is listed. It may already have been resolved.",
		}
	case 1:
		return found[0], nil
	}

	return nil, invalid("id", account+" conflicts with several users. Specify one by ID.")
}
