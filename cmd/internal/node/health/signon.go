// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/membership"
	"refdesk/gateway/wording"
)

// oidcProblems reports signs of a misconfigured OIDC group claim.
func (m *Monitor) oidcProblems(ctx context.Context, now time.Time) (out []problem) {
	provider := m.SSO.OIDC()
	if provider == nil {
		return nil
	}

	err := m.Store.View(ctx, m.Store.Actor(), func(r desk.Reader) error {
		message := provider.GroupsProblem(r, m.SSO.Rules(), desk.TimeOf(now))
		misconfigured := !provider.SendsGroups() || groupsRefuseMany(r, provider.Issuer(), desk.TimeOf(now))
		out = nonEmpty(problem{title: "Single sign-on needs attention", text: message, userCaused: !misconfigured})
		return nil
	})
	if err != nil {
		m.Log.Debug("failed to check single sign-on health", "err", err)
	}

	return out
}

// groupsRefuseMany reports whether more staff are being refused than a leaver or two would explain.
func groupsRefuseMany(r desk.Reader, issuer string, now desk.Time) bool {
	kind, disabled := r.GroupsProblem(issuer, now)
	return kind != desk.GroupsOK && len(disabled)+len(r.RefusedAccounts(issuer, now)) >= desk.RefusalRunLength
}

// checksPerProbe makes the OIDC provider's probe less frequent than the other checks.
const checksPerProbe = 3

// RunOIDCProbe checks the OIDC provider in the background, so that Status does not wait for it.
func (m *Monitor) RunOIDCProbe(ctx context.Context) error {
	for ctx.Err() == nil {
		m.SSO.ProbeOIDC(ctx)
		lifetime.Every(ctx, checksPerProbe*m.Timing.Interval)
	}
	return nil
}

// signInProblems reports that campus sign-in fails on this node, and saves the result for
// LocalReport. Usually all nodes are affected, so a follower alerts only if the leader is not.
func (m *Monitor) signInProblems(ctx context.Context, members []membership.Member) []problem {
	out := m.ldapProblems(ctx)
	if reason := m.SSO.OIDCProblem(ctx); reason != "" {
		const title = "Single sign-on is failing"
		out = append(out, problem{title: title, text: title + ": " + reason})
	}

	for i, p := range out {
		out[i].text = wording.OneLine(p.text)
		out[i].local = slices.ContainsFunc(members, func(x membership.Member) bool {
			return x.Leads && !strings.Contains(x.Problem, symptom(p.text))
		})
	}

	if ctx.Err() == nil {
		m.signInReport.Store(new(texts(out)))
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
		out = conflictProblems(slices.DeleteFunc(r.UsernameConflicts(""), func(n *desk.UsernameConflict) bool { return !n.AppliesTo(issuers) }))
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
func conflictProblems(all []*desk.UsernameConflict) (out []problem) {
	const decide = " Resolve the conflict on the Staff page, or see refdesk staff conflicts."
	var joined, waiting []string
	for _, n := range all {
		if n.Joined != 0 {
			joined = append(joined, n.Account)
		} else if n.AwaitsLink() {
			waiting = append(waiting, n.Account)
		}
	}

	if len(joined) > 0 {
		out = append(out, problem{
			title: "A username conflict grants access",
			text:  "A directory user can sign in as " + wording.ListWithOr(joined) + " only because the usernames match." + decide,
		})
	}
	if len(waiting) > 0 {
		out = append(out, problem{
			title:      "A username conflict blocks sign-in",
			userCaused: true,
			text:       "A campus user can't sign in because their username or email address is already taken: " + wording.List(slices.Compact(waiting)) + "." + decide,
		})
	}
	return out
}
