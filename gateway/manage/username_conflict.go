// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

var conflictMessages = errorMessages{
	"exists identity": "That directory account opens another account of this desk. Separate it on that person’s page first.",
	"exists account":  "Another directory account opens this one already. Separate it on the person’s page first.",
	"namesake":        "Somebody has decided about this in the meantime.",
}

// DecideNamesake resolves a username conflict: same states whether the LDAP user and the desk
// account of the same name are one person. subject is the user's directory ID, and may be "" if the
// account has only one conflict. It returns a description of the outcome.
func (m Manager) DecideNamesake(ctx context.Context, account, subject string, same bool) (outcome string, err error) {
	p, err := m.Staff(ctx, account)
	if err != nil {
		return "", err
	}

	n, err := m.findConflict(ctx, p.Account, subject)
	if err != nil {
		return "", err
	}
	if same && n.Joined != 0 && m.isSelf(p) { // the actor may be the LDAP user in question
		return "", invalid("account", "Please confirm your own account with both passwords, on the page People.")
	}

	err = m.commit(ctx, &desk.DecideNamesake{Account: n.Account, Subject: n.Subject, Same: same}, conflictMessages)
	switch {
	case err != nil:
		return "", err
	case same:
		return fmt.Sprintf("The directory account %s opens the account %s.", n.Login, p.Account), nil
	case n.Joined == 0:
		return fmt.Sprintf("The directory account %s stays out of the account %s. If they work here too, add an account with another name for them.",
			n.Login, p.Account), nil
	}

	return fmt.Sprintf("The directory account %s no longer opens the account %s. Its sign-ins and its chat programs’ passwords have ended, and its "+
		"e-mail address is removed. Please give it back its owner’s name, address and role: it has the role %s. If the owner’s password doesn’t "+
		"work, send them a link to a new one.", n.Login, p.Account, p.Role), nil
}

// findConflict returns an account's username conflict with the given subject. If subject is "",
// undecided conflicts take precedence.
func (m Manager) findConflict(ctx context.Context, account, subject string) (*desk.Namesake, error) {
	found, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) []*desk.Namesake { return r.Namesakes(account) })
	if err != nil {
		return nil, err
	}

	hasUndecided := slices.ContainsFunc(found, func(n *desk.Namesake) bool { return !n.Separated })
	found = slices.DeleteFunc(found, func(n *desk.Namesake) bool {
		return n.Subject != subject && (subject != "" || (hasUndecided && n.Separated))
	})
	switch len(found) {
	case 0:
		return nil, &ValidationError{
			Code:  desk.NotFound,
			Field: "namesake",
			Text:  "No such namesake of " + account + " is listed. Perhaps somebody has decided already.",
		}
	case 1:
		return found[0], nil
	}

	return nil, invalid("id", account+" has several namesakes in the directory. Please say which one you mean, by its id.")
}
