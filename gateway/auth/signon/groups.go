// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// ErrTooManyGroups means that the provider omitted a user's groups because there are too many.
var ErrTooManyGroups = errors.New("the user is in too many groups for the provider to send; configure it to send only the groups that this desk needs")

// parseGroupsClaim extracts the groups from the named claim. withheld is set if the user has groups
// that were omitted or can't be parsed, but not if the claim is simply absent.
func parseGroupsClaim(claims map[string]any, name string) (groups []string, status desk.GroupsClaim, withheld error) {
	switch value := lookupClaim(claims, name).(type) {
	case nil:
		if isDistributedClaim(claims, name) {
			return nil, desk.GroupsWithheld, ErrTooManyGroups
		}
		return nil, desk.GroupsAbsent, nil
	case string: // either one group name with spaces or a space-separated list
		groups = strings.Fields(value)
		if whole := strings.TrimSpace(value); len(groups) > 1 {
			groups = append(groups, whole)
		}
	case []any:
		for _, g := range value {
			if s, ok := g.(string); ok {
				groups = append(groups, s)
			}
		}
		if len(groups) < len(value) {
			return groups, desk.GroupsWithheld, fmt.Errorf("the claim %q contains values that are not strings", name)
		}
	default:
		return nil, desk.GroupsWithheld, fmt.Errorf("the claim %q is not a list", name)
	}
	return groups, desk.GroupsListed, nil
}

// lookupClaim returns the named claim, or nil. Dots select nested claims, as in Keycloak's
// "realm_access.roles", but may also be part of a name, as in "https://university.example/groups".
func lookupClaim(claims map[string]any, name string) any {
	if value := claims[name]; value != nil {
		return value
	}

	for i, c := range name {
		if c != '.' {
			continue
		}
		if inner, ok := claims[name[:i]].(map[string]any); ok {
			if value := lookupClaim(inner, name[i+1:]); value != nil {
				return value
			}
		}
	}

	return nil
}

// claimNames returns the sorted, dotted names of all claims except protocolClaims.
func claimNames(claims map[string]any) (names []string) {
	for name, value := range claims {
		inner, nested := value.(map[string]any)
		switch {
		case value == nil || strings.HasPrefix(name, "_claim_") || slices.Contains(protocolClaims, name):
		case !nested:
			names = append(names, name)
		default:
			for _, n := range claimNames(inner) {
				names = append(names, name+"."+n)
			}
		}
	}

	slices.Sort(names)
	return names
}

// protocolClaims are claims about a token or a sign-in, not about the person.
var protocolClaims = strings.Fields("iss sub aud exp iat nbf jti nonce azp at_hash c_hash s_hash auth_time acr amr sid ver uti rh aio typ")

// isDistributedClaim reports whether the claim exists but must be fetched from another URL (OpenID
// Connect Core §5.6.2). Microsoft Entra ID does this for users in more than 200 groups, or signals
// it with "hasgroups".
func isDistributedClaim(claims map[string]any, name string) bool {
	if names, ok := claims["_claim_names"].(map[string]any); ok && names[name] != nil {
		return true
	}
	has := claims["hasgroups"]
	return name == "groups" && (has == true || has == "true")
}

// SendsGroups reports whether the provider can send groups at all. Google can't.
func (o *OIDC) SendsGroups() bool {
	u, err := url.Parse(o.cfg.Issuer)
	return err != nil || u.Host != "accounts.google.com"
}

// GroupsClaim returns the name of the claim that lists groups.
func (o *OIDC) GroupsClaim() string { return o.cfg.Groups }

// GroupsProblem returns advice for admins if the provider's group claims are unusable, and
// otherwise "". Groups matter only if rules maps some to roles.
func (o *OIDC) GroupsProblem(r desk.Reader, rules Rules, now desk.Time) string {
	if len(rules.Roles) == 0 {
		return ""
	}
	if !o.SendsGroups() {
		return fmt.Sprintf("Staff sign in with their %s, but Google sends no groups. Remove groups.roles from the configuration, and set each person’s role on the Staff page.", o.Name())
	}

	problem, disabled := r.GroupsProblem(o.Issuer(), now)
	refused := o.refusedAccounts(r, now)
	if problem == desk.GroupsOK {
		return strings.TrimSpace(o.tooManyGroups(r) + refused)
	}

	advice := fmt.Sprintf("The last people who signed in with their %s had no groups. Either they have left, or the provider has stopped sending their groups: check that it sends the claim “%s” to this desk.",
		o.Name(), o.cfg.Groups)
	if problem == desk.GroupsRenamed {
		advice = fmt.Sprintf("The last people who signed in with their %s are not in any group that has access. If the groups were renamed, update groups.roles in the configuration.", o.Name())
	}
	if len(disabled) > 0 {
		advice += fmt.Sprintf(" Disabled as a result: %s. An admin can re-enable them.", wording.List(disabled))
	}
	return advice + refused
}

// refusedAccounts returns sentences to append about the accounts that are enabled although their
// owners were refused, or "" if there are none.
func (o *OIDC) refusedAccounts(r desk.Reader, now desk.Time) string {
	accounts := r.RefusedAccounts(o.Issuer(), now)
	if len(accounts) == 0 {
		return ""
	}
	return fmt.Sprintf(" Refused at sign-in for lack of a group, but still enabled: %s. Disable those who have left, because their open sessions and XMPP clients still work.",
		wording.List(accounts))
}

// ManyGroupsRemedy tells admins which provider setting avoids ErrTooManyGroups.
const ManyGroupsRemedy = "Configure the provider to send only “Groups assigned to the application”."

// tooManyGroups returns a warning that names the accounts affected by ErrTooManyGroups, or "" if
// there are none.
func (o *OIDC) tooManyGroups(r desk.Reader) string {
	var accounts []string
	for _, a := range r.SignInReports() {
		if a.TooMany && a.Issuer == o.Issuer() && a.Account != "" {
			accounts = append(accounts, a.Account)
		}
	}

	if len(accounts) == 0 {
		return ""
	}

	slices.Sort(accounts)
	const maxNamed = 3
	if more := len(accounts) - maxNamed; more > 1 {
		accounts = append(accounts[:maxNamed:maxNamed], fmt.Sprintf("%d others", more))
	}
	return fmt.Sprintf("The %s sends no groups for %s, because there are too many. Their permissions here won’t follow changes to their groups. %s",
		o.Name(), wording.List(accounts), ManyGroupsRemedy)
}
