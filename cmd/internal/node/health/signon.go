// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// oidcProblems reports signs of a misconfigured OIDC group claim.
func (m *Monitor) oidcProblems(ctx context.Context, now time.Time) (out []problem) {
	provider := m.SSO.OIDC()
	if provider == nil {
		return nil
	}

	err := m.Store.View(ctx, m.Store.Actor(), func(r desk.Reader) error {
		message := provider.GroupsProblem(r, m.SSO.Rules(), desk.At(now))
		out = nonEmpty(problem{title: "Single sign-on needs attention", text: message})
		return nil
	})
	if err != nil {
		m.Log.Debug("failed to check single sign-on health", "err", err)
	}

	return out
}

// ldapProblems reports an unusable LDAP server.
func (m *Monitor) ldapProblems(ctx context.Context) []problem {
	directory := m.SSO.LDAP()
	if directory == nil {
		return nil
	}

	return nonEmpty(problem{title: "LDAP sign-in is failing", text: directory.Problem(ctx)})
}

// accountProblems reports unresolved conflicts, and a desk to which no admin can sign in.
func (m *Monitor) accountProblems(ctx context.Context) (out []problem) {
	issuers := m.SSO.Issuers()
	err := m.Store.View(ctx, m.Store.Actor(), func(r desk.Reader) error {
		out = conflictProblems(slices.DeleteFunc(r.Namesakes(""), func(n *desk.Namesake) bool { return !n.AppliesTo(issuers) }))
		if r.CampusOnly() && !r.CampusSignIn(issuers).HasAdmin {
			out = append(out, problem{
				title: "No admin has campus sign-in",
				text: "Only campus sign-in is allowed, but no admin has signed in with the configured provider or directory. " +
					"To allow passwords again, run refdesk settings " + desk.CampusOnlySetting + " off.",
			})
		}
		return nil
	})
	if err != nil {
		m.Log.Debug("failed to check staff accounts", "err", err)
	}
	return out
}

// conflictProblems reports username conflicts that an admin must resolve.
func conflictProblems(all []*desk.Namesake) (out []problem) {
	const decide = " Resolve the conflict on the Staff page, or see refdesk staff conflicts."
	var joined, waiting []string
	for _, n := range all {
		if n.Joined != 0 {
			joined = append(joined, n.Account)
		} else if n.Waits() {
			waiting = append(waiting, n.Account)
		}
	}

	if len(joined) > 0 {
		out = append(out, problem{
			title: "A username conflict grants access",
			text:  "A directory user can sign in as " + wording.Either(joined) + " only because the usernames match." + decide,
		})
	}
	if len(waiting) > 0 {
		out = append(out, problem{
			title: "A username conflict blocks sign-in",
			text:  "A campus user can't sign in because their username or email address is already taken: " + wording.List(slices.Compact(waiting)) + "." + decide,
		})
	}
	return out
}
