// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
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
		out = nonEmpty(problem{title: "Signing in at the provider needs you", text: message})
		return nil
	})
	if err != nil {
		m.Log.Debug("sign-ins at the provider not looked at", "err", err)
	}

	return out
}

// ldapProblems reports an unusable LDAP server and unresolved username conflicts.
func (m *Monitor) ldapProblems(ctx context.Context) []problem {
	directory := m.SSO.LDAP()
	if directory == nil {
		return nil
	}

	out := nonEmpty(problem{title: "Nobody can sign in with the directory", text: directory.Problem(ctx)})
	all, err := desk.Get(ctx, m.Store, m.Store.Actor(), func(r desk.Reader) []*desk.Namesake { return r.Namesakes("") })
	if err != nil {
		m.Log.Debug("namesakes not looked at", "err", err)
	}
	return append(out, conflictProblems(all)...)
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
			text:  "Somebody in the directory can sign in as " + wording.Either(joined) + " just because the name is the same." + decide,
		})
	}
	if len(waiting) > 0 {
		out = append(out, problem{
			title: "A username conflict blocks sign-in",
			text:  "Somebody in the directory is kept out because the desk has an account of their name already: " + wording.List(waiting) + "." + decide,
		})
	}
	return out
}
