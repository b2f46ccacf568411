// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
)

// Sync brings the desk's staff in line with a directory.
type Sync struct {
	*Gate
	Every   func() time.Duration
	Trigger <-chan struct{} // triggers a run at once; may be nil
}

// Run compares regularly until ctx ends. Only one node of the desk may run it at a time. If the directory doesn't answer,
// nobody changes.
func (s *Sync) Run(ctx context.Context) error {
	for {
		if err := s.RunOnce(ctx); err != nil && ctx.Err() == nil {
			s.Log.Warn("people not compared with the directory; nobody was changed by that", "err", err)
		}
		select {
		case <-time.After(s.Every()):
		case <-s.Trigger:
		case <-ctx.Done():
			return nil
		}
	}
}

// RunOnce adds and updates people as the directory says. It disables those whom a complete list lacks, or lists without a group
// that may work at the desk. An empty list is taken for a mistake, and so are groups that give nobody a role: those change
// nobody's rights. People who may not have the account of their name are listed as namesakes.
func (s *Sync) RunOnce(ctx context.Context) error {
	directory, rules := s.Directory(), s.Rules()
	people, err := directory.People(ctx)
	if err != nil {
		return err
	}
	if len(people) == 0 {
		return errors.New("the directory lists nobody who works at the desk; check base and filter")
	}
	known, err := s.known(ctx, directory.Issuer())
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(people, func(p Person) bool { return len(rules.Roles) == 0 || rules.role(p.Groups) != 0 }) {
		s.Log.Warn("nobody in the directory is in a group that gives a role, so everybody keeps what they have; check groups.roles and ldap.groups")
		for i := range people {
			people[i].Answer = desk.GroupsWithheld
		}
	}
	vouched := make(map[string]bool, len(people))
	var admins, others []*desk.AdmitIdentity
	for _, p := range people {
		x, i := rules.Admit(directory.Issuer(), p), known[p.Subject]
		outside := x.Managed && x.Role == 0
		vouched[p.Subject] = !outside || i != nil && i.ByHand
		switch {
		case outside || i != nil && p.Answer == desk.GroupsWithheld:
		case x.Role == desk.RoleAdmin:
			admins = append(admins, x)
		default:
			others = append(others, x)
		}
	}
	// In this order, nobody gives up the admin's role to somebody who has left.
	if err := s.admit(ctx, admins); err != nil {
		return err
	}
	if err := s.disableMissing(ctx, known, vouched); err != nil {
		return err
	}
	if err := s.admit(ctx, others); err != nil {
		return err
	}
	return s.dropNamesakes(ctx, slices.Concat(admins, others))
}

// admit commits what has changed about people. A refusal concerns one person, whom the log names.
func (s *Sync) admit(ctx context.Context, people []*desk.AdmitIdentity) error {
	for _, x := range people {
		same, err := desk.Get(ctx, s.Store, s.actor(), func(r desk.Reader) bool { return r.Admitted(x) })
		if err == nil && !same { // mostly the desk agrees with the directory already
			_, err = s.identities().Admit(ctx, x)
		}
		switch {
		case errors.Is(err, account.ErrTaken):
			s.Log.Info("somebody of the directory has the name of an account, and isn't joined with it", "staff", x.Account)
		case account.Refused(err) != nil:
			s.Log.Warn("somebody of the directory isn't let in", "staff", x.Account, "err", err)
		case err != nil:
			return fmt.Errorf("take over %s: %w", x.Account, err)
		}
	}
	return nil
}

// dropNamesakes takes those off the list of namesakes who have left the directory, or have another name or an account by now.
func (s *Sync) dropNamesakes(ctx context.Context, people []*desk.AdmitIdentity) error {
	known, err := s.known(ctx, s.Directory().Issuer())
	if err != nil {
		return err
	}
	listed, err := desk.Get(ctx, s.Store, s.actor(), func(r desk.Reader) []*desk.Namesake { return r.Namesakes("") })
	for _, n := range listed {
		there := slices.ContainsFunc(people, func(x *desk.AdmitIdentity) bool { return x.Subject == n.Subject && x.Account == n.Account })
		if err == nil && n.Waits() && (!there || known[n.Subject] != nil) {
			err = s.do(ctx, &desk.NoteNamesake{Namesake: *n, Gone: true})
		}
	}
	return err
}

// disableMissing disables the people for whom the directory doesn't vouch.
func (s *Sync) disableMissing(ctx context.Context, known map[string]*desk.Identity, vouched map[string]bool) error {
	for _, i := range known {
		if vouched[i.Subject] || i.Missing {
			continue
		}
		p, err := desk.Read(ctx, s.Store, s.actor(), func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(i.Account) })
		if err != nil {
			return err
		}
		if p.Disabled { // by an admin: there is nothing to do
			continue
		}
		s.Log.Info("somebody is not in the directory any more, or in none of its groups that may work here, and can't sign in", "staff", i.Account)
		err = s.do(ctx, &desk.DisableIdentity{Issuer: i.Issuer, Subject: i.Subject})
		if errors.Is(err, &desk.Error{Code: desk.Conflict}) {
			s.Log.Warn("somebody who is not in the directory keeps the account: there is no other admin", "staff", i.Account)
		} else if desk.IgnoreNotFound(err) != nil { // an admin has just separated them
			return fmt.Errorf("disable %s: %w", i.Account, err)
		}
	}
	return nil
}

// known returns the people of a directory whom the desk knows, by subject.
func (s *Sync) known(ctx context.Context, issuer string) (map[string]*desk.Identity, error) {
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
