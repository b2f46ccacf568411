// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/auth"
)

// Sync periodically synchronises staff accounts with an LDAP directory.
type Sync struct {
	*LDAPAuthenticator
	Every   func() time.Duration
	Trigger <-chan struct{} // triggers an immediate run; may be nil
}

var syncJob = lifetime.Job{
	Name:   "LDAP sync",
	Impact: "Staff who have left may keep access. Correct the directory or the configuration, then run refdesk reload.",
}

// syncRetryDelay is the longest pause after a temporary failure.
const syncRetryDelay = time.Minute

// Run synchronises until ctx is cancelled. It must run on only one node at a time. If the directory
// is unreachable, no accounts change.
func (s *Sync) Run(ctx context.Context) error {
	for {
		err := s.RunOnce(ctx)
		syncJob.Report(ctx, s.Log, err)

		// Retrying a rejected password could lock the service account.
		wait := s.Every()
		if err != nil && !lifetime.IsPermanent(err) && !isBadPassword(err) {
			wait = min(wait, syncRetryDelay)
		}

		select {
		case <-time.After(wait):
		case <-s.Trigger:
		case <-ctx.Done():
			return nil
		}
	}
}

// RunOnce creates and updates accounts from the directory, and disables those whose users are
// missing or have no group that grants a role. Users whose username is taken are recorded as
// conflicts (desk.UsernameConflict). It carries on after a problem, so accounts may have changed even if it
// returns an error.
func (s *Sync) RunOnce(ctx context.Context) error {
	directory := s.Directory()
	rules := s.Rules()
	known, err := s.knownIdentities(ctx, directory.Issuer())
	if err != nil {
		return err
	}

	subjects := slices.Sorted(maps.Keys(known))
	list, err := directory.list(ctx, subjects)
	if err != nil {
		return err
	}

	var failed lifetime.ItemErrors
	failed.Add(lifetime.Permanent(list.partial))
	failed.Add(lifetime.Permanent(list.skipped.Err()))
	complete := list.partial == nil && len(list.people) > 0

	// If no user matches or has a role, a renamed group is likelier than that all staff have left.
	// Roles then stay as they are, and only users who are gone altogether are disabled.
	people := list.people
	hasRole := func(p Person) bool { return len(rules.Roles) == 0 || rules.role(p.Groups) != 0 }
	if len(people) == 0 {
		failed.Add(lifetime.Permanent(errNoStaff))
		people, err = directory.existing(ctx, subjects)
		failed.Add(err)
		if len(people) == 0 {
			return failed.Err() // ldap.base or ldap.subject may be wrong too
		}
	} else if !slices.ContainsFunc(people, hasRole) {
		failed.Add(lifetime.Permanent(errNoRoles))
	}

	rolesKnown := slices.ContainsFunc(list.people, hasRole)
	people = append(people, matchIncomplete(list.incomplete, known)...)
	if !rolesKnown {
		for i := range people {
			people[i].Answer = desk.GroupsWithheld
		}
	}

	admitted := s.apply(ctx, directory.Issuer(), rules, people, known, &failed)
	if complete {
		failed.Add(s.dropStaleConflicts(ctx, admitted))
	}
	return failed.Err()
}

// Signs of a misconfiguration.
var (
	errNoStaff = errors.New("the directory returned no desk staff; check ldap.base, and whether the group in ldap.filter was renamed")
	errNoRoles = errors.New("no directory user is in a group that grants a role, so roles are unchanged; " +
		"check ldap.groups, and whether a group in groups.roles was renamed")
)

// matchIncomplete returns the account holders among the entries that lack a username or subject,
// so that they are not taken for leavers.
func matchIncomplete(incomplete []Person, known map[string]*desk.Identity) (people []Person) {
	for _, p := range incomplete {
		for _, i := range known {
			sameName := p.Account != "" && (accountName(p.Account) == i.Account || p.Account == i.Login)
			if p.Subject == i.Subject {
				p.Account = i.Account
				people = append(people, p)
			} else if p.Subject == "" && sameName {
				// A username does not prove an identity, so the account is left as it is.
				people = append(people, Person{Subject: i.Subject, Answer: desk.GroupsWithheld})
			}
		}
	}
	return people
}

// apply updates the accounts of people and disables the other known ones. It adds errors to failed,
// and returns the users that it tried to admit.
func (s *Sync) apply(
	ctx context.Context, issuer string, rules Rules, people []Person, known map[string]*desk.Identity, failed *lifetime.ItemErrors,
) []*desk.AdmitIdentity {
	authorized := make(map[string]bool, len(people))
	var admins, others []*desk.AdmitIdentity
	for _, p := range people {
		x := rules.Admit(issuer, p)
		i := known[p.Subject]
		noRole := x.Managed && x.Role == 0
		authorized[p.Subject] = !noRole || (i != nil && i.CreatedByAdmin)

		switch {
		case noRole || (i != nil && p.Answer == desk.GroupsWithheld):
		case x.Role == desk.RoleAdmin:
			admins = append(admins, x)
		default:
			others = append(others, x)
		}
	}

	// Promote admins before disabling or demoting anyone, so that the last admin is never one who
	// has left.
	for _, x := range admins {
		failed.Add(s.admit(ctx, x))
	}
	for _, subject := range slices.Sorted(maps.Keys(known)) {
		if i := known[subject]; !authorized[subject] && !i.Missing {
			failed.Add(lifetime.ItemError("disable", i.Account, s.disable(ctx, i)))
		}
	}
	for _, x := range others {
		failed.Add(s.admit(ctx, x))
	}

	return slices.Concat(admins, others)
}

// admit commits the changes for a user. A refusal is only logged.
func (s *Sync) admit(ctx context.Context, x *desk.AdmitIdentity) error {
	same, err := desk.Get(ctx, s.Store, s.actor(), func(r desk.Reader) bool { return r.IsIdentityUpToDate(x) })
	if err == nil && !same { // most users are unchanged
		_, err = s.identities().Admit(ctx, x)
	}

	switch {
	case errors.Is(err, auth.ErrUsernameConflict):
		s.Log.Info("username conflict: LDAP user not linked to the existing account", "staff", x.Account)
	case auth.AsRefusal(err) != nil:
		s.Log.Warn("LDAP user denied access", "staff", x.Account, "err", err)
	case err != nil:
		return fmt.Errorf("sync %s: %w", x.Account, err)
	}
	return nil
}

// dropStaleConflicts removes the username conflicts of users who have left the directory, were
// renamed, or now have an account.
func (s *Sync) dropStaleConflicts(ctx context.Context, people []*desk.AdmitIdentity) error {
	known, err := s.knownIdentities(ctx, s.Directory().Issuer())
	if err != nil {
		return err
	}

	stale, err := desk.Get(ctx, s.Store, s.actor(), func(r desk.Reader) []*desk.UsernameConflict {
		return slices.DeleteFunc(r.UsernameConflicts(""), func(n *desk.UsernameConflict) bool {
			sameAccount := func(c desk.UsernameConflict) bool { return c.Account == n.Account }
			current := known[n.Subject] == nil && slices.ContainsFunc(people, func(x *desk.AdmitIdentity) bool {
				return x.Subject == n.Subject && slices.ContainsFunc(r.ConflictsToRecord(x), sameAccount)
			})
			return current || !n.AwaitsLink() || !desk.IsDirectory(n.Issuer)
		})
	})
	for _, n := range stale {
		if err == nil {
			err = s.do(ctx, &desk.RecordUsernameConflict{UsernameConflict: *n, Gone: true})
		}
	}
	return err
}

// disable disables the account of a user who has left.
func (s *Sync) disable(ctx context.Context, i *desk.Identity) error {
	p, err := desk.Read(ctx, s.Store, s.actor(), func(r desk.Reader) (*desk.Staff, error) {
		return r.StaffMember(i.Account)
	})
	if err != nil || p.Disabled { // already disabled by an admin
		return err
	}

	err = s.do(ctx, &desk.DisableIdentity{Issuer: i.Issuer, Subject: i.Subject})
	if errors.Is(err, &desk.Error{Code: desk.Conflict}) {
		return lifetime.Permanent(errors.New("the user has left, but is the last admin; appoint another one"))
	}
	if err == nil {
		s.Log.Info("account disabled: the user is no longer in the directory or in an allowed group", "staff", i.Account)
	}
	return desk.IgnoreNotFound(err) // NotFound: an admin has just unlinked the account
}

// knownIdentities returns the desk's identities for an issuer, by subject.
func (s *Sync) knownIdentities(ctx context.Context, issuer string) (map[string]*desk.Identity, error) {
	all, err := desk.Get(ctx, s.Store, s.actor(), func(r desk.Reader) []*desk.Identity { return r.Identities(issuer) })
	known := map[string]*desk.Identity{}
	for _, i := range all {
		known[i.Subject] = i
	}
	return known, err
}

func (s *Sync) actor() desk.Actor { return desk.NodeActor(s.Node) }

func (s *Sync) do(ctx context.Context, c desk.Command) error {
	_, err := s.Store.Do(ctx, desk.Request{Actor: s.actor(), Command: c})
	return err
}
