// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/form"
)

// DirectoryAccount is the user-facing term for an LDAP identity.
const DirectoryAccount = "directory account"

// LinkDirectoryPath is the form for linking an account to an LDAP identity.
const LinkDirectoryPath = "/devices/directory"

type linkDirectoryData struct {
	form.ValidationError
	Login string // as typed
	Roles bool   // roles are derived from directory groups
}

// LinkDirectoryPage handles GET /devices/directory.
func (s *Service) LinkDirectoryPage(w http.ResponseWriter, r *http.Request, who *Identity) error {
	return s.showLinkDirectory(w, r, who, who.Account, nil)
}

func (s *Service) showLinkDirectory(
	w http.ResponseWriter, r *http.Request, who *Identity, login string, formErr error,
) error {
	if s.Directory() == "" {
		return PageNotFound()
	}

	data := linkDirectoryData{Login: login, Roles: len(s.Rules().Roles) > 0}
	return s.Render(w, r, who, "join_directory", Page{
		Title:   "Link your " + DirectoryAccount,
		Section: "/devices",
		Confirm: "confirm",
		Data:    &data,
		Err:     formErr,
	})
}

// LinkDirectory handles POST /devices/directory. Linking requires the passwords of both accounts.
func (s *Service) LinkDirectory(w http.ResponseWriter, r *http.Request, who *Identity) error {
	attempt := auth.WebAttempt{
		Username: form.Field(r, "login"),
		Password: r.PostFormValue("theirs"),
		From:     s.Server.Address(r),
	}

	if err := s.VerifyReauth(w, r, who, auth.ChangeOwnCredentials, "confirm"); err != nil {
		return s.showLinkDirectory(w, r, who, attempt.Username, err)
	}

	err := s.Accounts.LinkDirectory(r.Context(), who.Account, attempt)
	if err == nil {
		return s.RedirectWithSuccess(w, r, "/devices", "Accounts linked. You can now sign in with your "+DirectoryAccount+" as well.")
	}
	if e := auth.AsRefusal(err); e != nil {
		return s.RedirectWithError(w, r, "/devices", linkRefusalText(e, DirectoryAccount))
	}

	wrong := form.Invalid("That username and password don’t match a staff account in the directory. Nothing was linked.", "theirs")
	return s.showLinkDirectory(w, r, who, attempt.Username, s.authError(w, r, err, wrong))
}

// IdentityInDirectory returns the LDAP identity linked to an account, or nil.
func (s *Service) IdentityInDirectory(rd desk.Reader, account string) *desk.Identity {
	return identityAt(rd, s.Directory(), account)
}

// identityAt returns the account's linked identity from issuer, or nil.
func identityAt(rd desk.Reader, issuer, account string) *desk.Identity {
	known := rd.IdentitiesOf(account)
	if i := slices.IndexFunc(known, func(i *desk.Identity) bool { return i.Issuer == issuer }); i >= 0 {
		return known[i]
	}
	return nil
}
