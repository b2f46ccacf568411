// SPDX-License-Identifier: Apache-2.0

// Package signon authenticates staff with their institution's OpenID Connect provider or LDAP
// directory. Both produce a Person, whose groups Rules maps to a role and departments.
package signon

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Person is a user as described by an OIDC provider or LDAP directory.
type Person struct {
	Subject     string // stable user ID at the issuer
	Account     string // suggested name for a new account of the desk
	Name, Email string
	Login       string   // username at the issuer
	Claims      []string // names of the claims or attributes received
	Groups      []string
	Answer      desk.GroupsClaim // whether Groups is complete
	Withheld    error            // the cause, if Answer is desk.GroupsWithheld
	Asked       CredentialPrompt

	EmailVerified   bool   // the provider states that it has verified Email
	UnverifiedEmail string // set instead of Email if the provider states the opposite
}

// Issuers lists the issuers of a provider, which may be nil, and a directory, which may be "".
func Issuers(provider *OIDC, directory string) (issuers []string) {
	if provider != nil {
		issuers = append(issuers, provider.Issuer())
	}
	if directory != "" {
		issuers = append(issuers, directory)
	}
	return issuers
}

// Rules maps groups to roles and departments. If Roles is empty, admins assign roles in the desk
// itself.
type Rules struct {
	Roles       map[string]desk.Role // by group
	Departments map[string]string    // department ID by group
	Default     desk.Role            // for new accounts whose groups grant no role; 0 denies access
}

// Admit returns the command that creates or updates p's account from the issuer's data.
func (r Rules) Admit(issuer string, p Person) *desk.AdmitIdentity {
	x := &desk.AdmitIdentity{
		Issuer:         issuer,
		Subject:        p.Subject,
		Account:        accountName(p.Account),
		Name:           oneLine(p.Name, 100),
		Email:          strings.TrimSpace(p.Email),
		Role:           cmp.Or(r.role(p.Groups), r.Default),
		Managed:        len(r.Roles) > 0 && p.Answer != desk.GroupsWithheld,
		OwnDepartments: len(r.Departments) == 0,
	}

	for _, g := range p.Groups {
		for group, department := range r.Departments {
			if sameGroup(g, group) && !slices.Contains(x.Departments, department) {
				x.Departments = append(x.Departments, department)
			}
		}
	}

	slices.Sort(x.Departments)
	return x
}

// SignIn is like Admit, but also records that p has just signed in.
func (r Rules) SignIn(issuer string, p Person) *desk.AdmitIdentity {
	x := r.Admit(issuer, p)
	x.SignIn = true
	x.Groups = p.Answer
	x.Login = oneLine(p.Login, 100)
	x.UnverifiedEmail = oneLine(p.UnverifiedEmail, 254)

	// Withheld groups might be ones that refuse the user, so an admin has to link the account.
	mayBeRefused := len(r.Roles) > 0 && x.Role == 0
	x.EmailVerified = p.EmailVerified && !mayBeRefused
	return x
}

// GrantsOfGroup returns the role and departments that membership of group grants, if any.
func (r Rules) GrantsOfGroup(group string) (role desk.Role, departments []string) {
	x := r.Admit("", Person{Groups: []string{group}})
	return r.role([]string{group}), x.Departments
}

// role returns the highest role that the groups grant, or 0.
func (r Rules) role(groups []string) (highest desk.Role) {
	for _, g := range groups {
		for group, role := range r.Roles {
			if sameGroup(g, group) {
				highest = max(highest, role)
			}
		}
	}
	return highest
}

// sameGroup compares group names or DNs, ignoring case, spaces around commas and Keycloak's leading
// slash. want may be just the CN.
func sameGroup(have, want string) bool {
	have = foldGroup(have)
	want = foldGroup(want)
	if have == want {
		return true
	}
	first, _, _ := strings.Cut(have, ",")
	return !strings.Contains(want, "=") && strings.TrimPrefix(first, "cn=") == want
}

func foldGroup(s string) string {
	parts := strings.Split(strings.TrimPrefix(strings.ToLower(strings.TrimSpace(s)), "/"), ",")
	for i := range parts {
		parts[i] = strings.TrimSpace(parts[i])
	}
	return strings.Join(parts, ",")
}

// accountName derives an account name from an external username: "Maya.Ortiz@university.example"
// becomes maya.ortiz. Invalid characters become dashes.
func accountName(s string) string {
	s, _, _ = strings.Cut(strings.TrimSpace(s), "@")
	return desk.DeriveID(s)
}

func oneLine(s string, limit int) string {
	runes := []rune(strings.Join(strings.Fields(s), " "))
	return strings.TrimSpace(string(runes[:min(len(runes), limit)]))
}
