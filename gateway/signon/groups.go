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

// ErrTooManyGroups means that a provider sends none of somebody's groups because they are in too many.
var ErrTooManyGroups = errors.New("somebody is in so many groups that none are sent; have only those sent that this desk needs")

// groupsIn reads the groups from a provider's claims. If they are missing, withheld is set only when the provider does have
// them.
func groupsIn(claims map[string]any, name string) (groups []string, answer desk.GroupsClaim, withheld error) {
	switch said := claimIn(claims, name).(type) {
	case nil:
		if isExternalClaim(claims, name) {
			return nil, desk.GroupsWithheld, ErrTooManyGroups
		}
		return nil, desk.GroupsAbsent, nil
	case string: // one group, whose name may have blanks, or several
		groups = strings.Fields(said)
		if whole := strings.TrimSpace(said); len(groups) > 1 {
			groups = append(groups, whole)
		}
	case []any:
		for _, g := range said {
			if s, ok := g.(string); ok {
				groups = append(groups, s)
			}
		}
		if len(groups) < len(said) {
			return groups, desk.GroupsWithheld, fmt.Errorf("the claim %q lists something other than names", name)
		}
	default:
		return nil, desk.GroupsWithheld, fmt.Errorf("the claim %q is no list", name)
	}
	return groups, desk.GroupsListed, nil
}

// claimIn returns a claim by its name. Dots lead into claims that contain others: Keycloak sends "realm_access.roles". Names can have
// dots themselves, such as "https://university.example/groups".
func claimIn(claims map[string]any, name string) any {
	if said := claims[name]; said != nil {
		return said
	}
	for i, c := range name {
		if c != '.' {
			continue
		}
		if inner, ok := claims[name[:i]].(map[string]any); ok {
			if said := claimIn(inner, name[i+1:]); said != nil {
				return said
			}
		}
	}
	return nil
}

// claimNames lists the names of claims, in the form that claimIn reads, without those that belong to the protocol.
func claimNames(claims map[string]any) (names []string) {
	for name, said := range claims {
		inner, nested := said.(map[string]any)
		switch {
		case said == nil || strings.HasPrefix(name, "_claim_") || slices.Contains(protocolClaims, name):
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

// isExternalClaim reports whether a provider says that a claim exists but has to be fetched from another URL (OpenID Connect Core
// §5.6.2). Microsoft Entra ID does so for people who are in more than 200 groups, and has a word of its own for it, too.
func isExternalClaim(claims map[string]any, name string) bool {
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

// GroupsProblem returns what an admin has to do about the groups that the provider sends, or "". If no group gives a role, they don't
// matter.
func (o *OIDC) GroupsProblem(r desk.Reader, rules Rules, now desk.Time) string {
	if len(rules.Roles) == 0 {
		return ""
	}
	if !o.SendsGroups() {
		return fmt.Sprintf("People sign in with their %s, and Google sends no groups. Take groups.roles out of the configuration, and choose each person’s role on the page People.", o.Name())
	}
	trouble, disabled := r.GroupsProblem(o.Issuer(), now)
	if trouble == desk.GroupsOK {
		return o.tooManyGroups(r)
	}
	what := fmt.Sprintf("People sign in with their %s, and it doesn’t say any more which groups they are in. They keep the rights that they have until it does. Have the provider send the claim “%s” to this desk.", o.Name(), o.cfg.Groups)
	if trouble == desk.GroupsRenamed {
		what = fmt.Sprintf("The last people who signed in with their %s are in no group that may work here. If the groups have other names now, correct groups.roles in the configuration.", o.Name())
	}
	if len(disabled) > 0 {
		what += fmt.Sprintf(" Disabled meanwhile: %s. An admin can let them in again.", wording.List(disabled))
	}
	return what
}

// ManyGroupsRemedy says what to set at the provider for people who are in too many groups.
const ManyGroupsRemedy = "At the provider, have only “Groups assigned to the application” sent."

// tooManyGroups returns what to do about people who are in so many groups that the provider sends none, or "" if there are none.
func (o *OIDC) tooManyGroups(r desk.Reader) string {
	var who []string
	for _, a := range r.SignInReports() {
		if a.TooMany && a.Issuer == o.Issuer() && a.Account != "" {
			who = append(who, a.Account)
		}
	}
	if len(who) == 0 {
		return ""
	}
	slices.Sort(who)
	const named = 3
	if more := len(who) - named; more > 1 {
		who = append(who[:named:named], fmt.Sprintf("%d others", more))
	}
	return fmt.Sprintf("The %s sends no groups for %s, because there are too many. Their rights here stay as they are, whatever changes at the university. %s", o.Name(), wording.List(who), ManyGroupsRemedy)
}
