// SPDX-License-Identifier: Apache-2.0

// Package signon lets staff sign in with the accounts that their university or town gave them: at an OpenID Connect provider,
// or with the password of an LDAP directory. Both say who somebody is; Rules turn their groups into a role and departments.
package signon

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Person is what a provider or a directory says about somebody.
type Person struct {
	Subject     string // never changes
	Account     string // suggested name for a new account of the desk
	Name, Email string
	Login       string   // what they are called there
	Claims      []string // names of the claims or attributes that came
	Groups      []string
	Answer      desk.GroupsClaim // whether Groups is complete
	Withheld    error            // why it isn't, with desk.GroupsWithheld
	Asked       Asked
}

// Rules map groups to roles and departments. Without any Roles, the desk's own pages decide who may do what.
type Rules struct {
	Roles       map[string]desk.Role // by group
	Departments map[string]string    // id of a department by group
	Default     desk.Role            // of new accounts whose groups give no role; 0 = they can't sign in
}

// Admit returns the command that takes over what an issuer says about somebody.
func (r Rules) Admit(issuer string, p Person) *desk.AdmitIdentity {
	x := &desk.AdmitIdentity{
		Issuer: issuer, Subject: p.Subject, Account: accountName(p.Account), Name: oneLine(p.Name, 100), Email: strings.TrimSpace(p.Email),
		Role: cmp.Or(r.role(p.Groups), r.Default), Managed: len(r.Roles) > 0 && p.Answer != desk.GroupsWithheld,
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

// SignIn is Admit for somebody who has just signed in with the issuer.
func (r Rules) SignIn(issuer string, p Person) *desk.AdmitIdentity {
	x := r.Admit(issuer, p)
	x.SignIn, x.Groups, x.Login = true, p.Answer, oneLine(p.Login, 100)
	return x
}

// Gives returns the role and the departments that a group gives, or 0 and none.
func (r Rules) Gives(group string) (role desk.Role, departments []string) {
	x := r.Admit("", Person{Groups: []string{group}})
	return r.role([]string{group}), x.Departments
}

// role returns the highest role that the groups give, or 0.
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

// sameGroup compares names of groups as directories do: ignoring letter case, and spaces after commas. want may be just the
// common name. The slash that begins the names of Keycloak's groups doesn't matter.
func sameGroup(have, want string) bool {
	have, want = foldGroup(have), foldGroup(want)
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

// accountName turns an outside name into an account name: "Maya.Ortiz@university.example" becomes maya.ortiz. Characters that
// accounts can't have become dashes.
func accountName(s string) string {
	s, _, _ = strings.Cut(strings.TrimSpace(s), "@")
	return desk.MakeName(s)
}

func oneLine(s string, most int) string {
	runes := []rune(strings.Join(strings.Fields(s), " "))
	return strings.TrimSpace(string(runes[:min(len(runes), most)]))
}
