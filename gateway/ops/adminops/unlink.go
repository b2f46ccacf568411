// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Unlink is a request to unlink a campus account from a staff account.
type Unlink struct {
	Account string
	// Issuer and ID choose among several campus accounts. ID is a subject or an issuer. "" matches any.
	Issuer, ID  string
	WrongPerson bool // the account's user is not its owner; no campus account need be linked
}

// Unlink unlinks an LDAP or single sign-on identity, and returns a description of the outcome. It
// refuses to lock out the actor or the last admin.
func (m Manager) Unlink(ctx context.Context, x Unlink) (outcome string, err error) {
	p, err := m.Staff(ctx, x.Account)
	if err != nil {
		return "", err
	}

	var cmd *desk.RemoveIdentity
	err = m.Store.View(ctx, m.Actor, func(r desk.Reader) error {
		cmd, err = m.unlinkCommand(r, p.Account, x)
		if err != nil {
			return err
		}

		outcome = describeUnlink(r, p, cmd)
		return m.checkUnlink(r, p, cmd)
	})
	if err != nil {
		return "", err
	}

	return outcome, m.commit(ctx, cmd, errorMessages{"identity": "These accounts were already unlinked."})
}

// unlinkCommand returns the command that carries out x.
func (m Manager) unlinkCommand(r desk.Reader, account string, x Unlink) (*desk.RemoveIdentity, error) {
	if x.WrongPerson && x.Issuer == "" && x.ID == "" && len(r.IdentitiesOf(account)) == 0 {
		// The admin may mean the user in the conflict, who never had access.
		if slices.ContainsFunc(r.UsernameConflicts(account), (*desk.UsernameConflict).AwaitsLink) {
			return nil, invalid("account", account+" has a username conflict with a campus user who never had access. Resolve it first.")
		}
		return &desk.RemoveIdentity{Account: account, WrongPerson: true}, nil
	}

	id, err := m.findIdentity(r, account, x)
	if err != nil {
		return nil, err
	}
	return &desk.RemoveIdentity{
		Issuer:      id.Issuer,
		Subject:     id.Subject,
		WrongPerson: x.WrongPerson,
		Former:      !slices.Contains(m.Issuers, id.Issuer),
	}, nil
}

// wrongAddressWarning is for an admin who corrects an email address after an invitation was accepted,
// and may think that this locks its recipient out. It returns "" for other edits.
func (m Manager) wrongAddressWarning(ctx context.Context, before, after *desk.Staff) (string, error) {
	if before.Email == "" || strings.EqualFold(before.Email, after.Email) || m.isSelf(before) {
		return "", nil
	}

	accepted := func(l *desk.OneTimeLink) bool { return l.Kind == desk.LinkInvite && l.Used != 0 }
	return desk.Get(ctx, m.Store, m.Node, func(r desk.Reader) string {
		if !slices.ContainsFunc(r.OneTimeLinks(before.Account), accepted) || !r.CanSignIn(before.Account, m.Issuers) {
			return ""
		}
		return "An invitation was already accepted. If that was the wrong person, they still have access: remove them on the " +
			"account’s page, or with refdesk staff unlink " + before.Account + " --wrong-person."
	})
}

// LinkedIdentities lists an account's identities, except those under an earlier URL of the configured
// directory.
func (m Manager) LinkedIdentities(r desk.Reader, account string) []*desk.Identity {
	all := r.IdentitiesOf(account)
	return slices.DeleteFunc(slices.Clone(all), func(old *desk.Identity) bool {
		return desk.IsDirectory(old.Issuer) && slices.ContainsFunc(all, func(i *desk.Identity) bool {
			return i != old && i.Subject == old.Subject && desk.IsDirectory(i.Issuer) && slices.Contains(m.Issuers, i.Issuer)
		})
	})
}

// findIdentity returns the identity that x means.
func (m Manager) findIdentity(r desk.Reader, account string, x Unlink) (*desk.Identity, error) {
	found := slices.DeleteFunc(m.LinkedIdentities(r, account), func(i *desk.Identity) bool {
		return (x.Issuer != "" && x.Issuer != i.Issuer) || (x.ID != "" && x.ID != i.Subject && x.ID != i.Issuer)
	})
	if len(found) == 0 {
		text := "No such campus account is linked to " + account + ". It may already have been unlinked."
		return nil, &ValidationError{Code: desk.NotFound, Field: desk.FieldIdentity, Text: text}
	}

	var labels []string
	for _, i := range found {
		labels = append(labels, fmt.Sprintf("%s at %s (ID %s)", cmp.Or(i.Login, account), i.Issuer, i.Subject))
	}
	choices := strings.Join(labels, ", ")

	switch {
	case x.Issuer == "" && x.ID == "" && slices.ContainsFunc(r.UsernameConflicts(account), (*desk.UsernameConflict).AwaitsLink):
		// The admin may mean the user in the conflict, who never had access.
		return nil, invalid("id", account+" also has a username conflict. Resolve it first, or specify the linked user by ID: "+choices+".")
	case len(found) > 1 && !x.WrongPerson:
		return nil, invalid("id", "Several campus accounts are linked to "+account+". Specify one by its ID or URL: "+choices+".")
	}
	return found[0], nil
}

// checkUnlink refuses a command that would lock out the actor or the last admin.
func (m Manager) checkUnlink(r desk.Reader, p *desk.Staff, cmd *desk.RemoveIdentity) error {
	lastAdmin := p.Role == desk.RoleAdmin && !p.Disabled && !slices.ContainsFunc(r.StaffList(), func(other *desk.Staff) bool {
		return other.Account != p.Account && other.Role == desk.RoleAdmin && r.CanSignIn(other.Account, m.Issuers)
	})
	remaining := slices.DeleteFunc(slices.Clone(m.Issuers), func(issuer string) bool { return issuer == cmd.Issuer })
	keepsAccess := !cmd.WrongPerson && r.CanSignIn(p.Account, remaining)

	switch {
	case keepsAccess:
	case lastAdmin && !cmd.WrongPerson && r.CampusOnly():
		return invalid("account", "That would lock out the last admin with campus sign-in. Turn off “Campus sign-in only” first.")
	case lastAdmin && !cmd.WrongPerson:
		return invalid("account", "That would lock out the last admin. Set a local password for "+p.Account+" first, with a password reset link.")
	case lastAdmin:
		return invalid("account", "That would lock out the last admin. Add another admin, who can do this after signing in.")
	case m.isSelf(p):
		return invalid("account", "That would lock you out of your own account. Another admin can do it.")
	}
	return nil
}

// describeUnlink says what cmd does to p, and what is left for the admin to do.
func describeUnlink(r desk.Reader, p *desk.Staff, cmd *desk.RemoveIdentity) string {
	if !cmd.WrongPerson {
		text := "That account no longer signs " + p.Name + " in. If they have no password for this desk, send them a password reset link."
		if desk.IsDirectory(cmd.Issuer) && !cmd.Former {
			text += " Their email address and device passwords were removed."
		}
		return text
	}

	text := "The account " + p.Account + " is signed out everywhere. Its passwords, two-factor authentication, links, " +
		"email address and campus accounts were removed. Check its name (" + p.Name + "), role (" + p.Role.String() + ") and departments, " +
		"which may be the wrong person’s, then invite its owner."
	if r.StaffAddress(p.Account, r.Setting(desk.StaffDomainSetting)).State == desk.AddressConnected {
		text += " Their JID has to be connected again."
	}

	switch p.Role {
	case desk.RoleAdmin:
		text += " Check the audit log for staff, API keys, webhooks and feed links that the wrong person added."
	case desk.RoleLead:
		text += " Check the audit log for staff whom the wrong person added."
	}
	return text
}
