// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/web/staff/form"
)

// LinkProviderPath starts linking an account to an OIDC identity. The confirmation form is posted to
// LinkProviderPath + "/now".
const LinkProviderPath = "/devices/provider"

// linkOfferTTL is how long the confirmation form is valid.
const linkOfferTTL = 10 * time.Minute

// linkOffer is a freshly authenticated OIDC identity. The confirmation form carries it sealed, to
// prevent tampering.
type linkOffer struct {
	Command *desk.AdmitIdentity `json:"Command"`
}

// linkAccountData is the template data for the confirmation form.
type linkAccountData struct {
	form.ValidationError
	Provider string
	Offer    string // sealed
	Theirs   *desk.AdmitIdentity
	Role     string // role mapped from the identity's groups, if it differs
	Leaves   string // the user's departments that those groups do not grant
}

// StartProviderLink handles GET /devices/provider, which redirects to the OIDC provider to choose the
// identity to link. It uses GET because the CSP's form-action blocks cross-site redirects from
// forms. It changes nothing by itself.
func (s *Service) StartProviderLink(w http.ResponseWriter, r *http.Request, who *Identity) error {
	return s.redirectToProvider(w, r, oidcState{Next: "/devices", Join: who.Account, Choose: true})
}

// offerToLink asks the user to confirm the link after authenticating at the provider. Confirmation
// is needed because on a shared computer the identity may be a colleague's.
func (s *Service) offerToLink(
	w http.ResponseWriter, r *http.Request, who *Identity, state oidcState, person signon.Person,
) error {
	if who == nil || who.Account != state.Join {
		message := "You were signed out of this desk in the meantime. Please sign in with its password, then link the accounts."
		return s.showOIDCError(w, r, oidcState{Next: state.Next}, message)
	}
	x := s.Rules().SignIn(s.Provider().Issuer(), person)
	return s.showLinkAccount(w, r, who, linkOffer{x}, nil)
}

func (s *Service) showLinkAccount(
	w http.ResponseWriter, r *http.Request, who *Identity, offer linkOffer, formErr error,
) error {
	raw, err := json.Marshal(offer)
	if err != nil {
		return err
	}

	data := linkAccountData{
		Provider: s.Provider().Name(),
		Offer:    s.Seal(who, "join", string(raw), linkOfferTTL),
		Theirs:   offer.Command,
	}

	if x := offer.Command; x.Managed && x.Role != 0 && x.Role != who.Role {
		data.Role = x.Role.String()
	}

	data.Leaves, err = desk.Read(r.Context(), s.Store, s.Node(), func(rd desk.Reader) (string, error) {
		return departmentsLost(rd, who.Account, offer.Command)
	})
	if err != nil {
		return err
	}

	return s.Render(w, r, who, "join", Page{
		Title:   "Link accounts",
		Section: "/devices",
		Confirm: "confirm",
		Data:    &data,
		Err:     formErr,
	})
}

// departmentsLost names the departments from which linking x would remove an account.
func departmentsLost(r desk.Reader, owner string, x *desk.AdmitIdentity) (string, error) {
	p, err := r.StaffMember(owner)
	if err != nil || !x.Managed || x.OwnDepartments || x.Role == 0 {
		return "", err
	}

	var names []string
	for _, id := range p.Departments {
		if d, err := r.Department(id); err == nil && !slices.Contains(x.Departments, id) {
			names = append(names, d.Name)
		}
	}
	return strings.Join(names, ", "), nil
}

// LinkProvider handles POST /devices/provider/now, which links the confirmed identity. It requires the
// local account's password and second factor.
func (s *Service) LinkProvider(w http.ResponseWriter, r *http.Request, who *Identity) error {
	provider := s.Provider()
	if provider == nil {
		return PageNotFound()
	}

	var offer linkOffer
	if json.Unmarshal([]byte(s.Open(who, "join", r.PostFormValue("offer"))), &offer) != nil || offer.Command == nil {
		return s.RedirectWithError(w, r, "/devices", "That took too long. Nothing was linked; please start again.")
	}
	if err := s.VerifyReauth(w, r, who, auth.ChangeOwnCredentials, "confirm"); err != nil {
		return s.showLinkAccount(w, r, who, offer, err)
	}

	ctx, cancel := context.WithTimeout(r.Context(), s.Config.CommitTimeout)
	defer cancel()

	err := s.identities().Link(ctx, offer.Command, who.Account)
	if e := auth.AsRefusal(err); e != nil {
		return s.RedirectWithError(w, r, "/devices", linkRefusalText(e, provider.Name()))
	}
	if err != nil {
		return OrNoQuorum(err)
	}
	message := "Accounts linked. You can now sign in with your " + provider.Name() + " " + offer.Command.Login + " as well."
	return s.RedirectWithSuccess(w, r, "/devices", message)
}

// linkRefusalText explains why an OIDC or LDAP identity could not be linked.
func linkRefusalText(e *desk.Error, provider string) string {
	switch {
	case errors.Is(e, auth.ErrUsernameConflict):
		return "Nothing was linked: another " + provider + " is already linked to your account. An admin can unlink it."
	case e.Code == desk.Exists:
		return "Nothing was linked: this " + provider + " is linked to another account here. If both are yours, ask an admin to unlink that one first."
	}
	return "Nothing was linked. " + accessDeniedText(e, provider, signon.Person{})
}
