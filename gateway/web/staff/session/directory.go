// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/web/staff/form"
)

// DirectoryAccount is what the pages call somebody's entry in the directory.
const DirectoryAccount = "directory account"

// JoinDirectoryPath is the path of the form with which people join their account with their entry in the directory.
const JoinDirectoryPath = "/devices/directory"

type joinDirectoryData struct {
	form.Mistake
	Login string // as typed
	Roles bool   // the directory's groups give them
}

// JoinDirectoryPage handles GET /devices/directory.
func (s *Service) JoinDirectoryPage(w http.ResponseWriter, r *http.Request, who *Identity) error {
	return s.showJoinDirectory(w, r, who, who.Account, nil)
}

func (s *Service) showJoinDirectory(w http.ResponseWriter, r *http.Request, who *Identity, login string, formErr error) error {
	if s.Directory() == "" {
		return PageNotFound()
	}
	data := joinDirectoryData{Login: login, Roles: len(s.Rules().Roles) > 0}
	return s.Render(w, r, who, "join_directory", Page{Title: "Join your " + DirectoryAccount, Section: "/devices", Confirm: "confirm", Data: &data, Err: formErr})
}

// JoinDirectory handles POST /devices/directory. It takes the passwords of both accounts.
func (s *Service) JoinDirectory(w http.ResponseWriter, r *http.Request, who *Identity) error {
	try := account.WebAttempt{Username: form.Field(r, "login"), Password: r.PostFormValue("theirs"), From: s.Frame.Address(r)}
	if err := s.Prove(w, r, who, account.OwnSignIn, "confirm"); err != nil {
		return s.showJoinDirectory(w, r, who, try.Username, err)
	}
	err := s.Accounts.JoinDirectory(r.Context(), who.Account, try)
	if err == nil {
		return s.Done(w, r, "/devices", "Joined. From now on your "+DirectoryAccount+" signs you in here, too.")
	}
	if e := account.Refused(err); e != nil {
		return s.NotDone(w, r, "/devices", notJoinedText(e, DirectoryAccount))
	}
	wrong := form.Wrong("The directory doesn’t know that name and password among those who work at the desk. Nothing was joined.", "theirs")
	return s.showJoinDirectory(w, r, who, try.Username, s.refused(w, r, err, wrong))
}

// IdentityInDirectory returns the entry of the directory that opens an account, or nil.
func (s *Service) IdentityInDirectory(rd desk.Reader, account string) *desk.Identity {
	return identityAt(rd, s.Directory(), account)
}

// identityAt returns the identity at an issuer that opens an account, or nil.
func identityAt(rd desk.Reader, issuer, account string) *desk.Identity {
	known := rd.IdentitiesOf(account)
	if i := slices.IndexFunc(known, func(i *desk.Identity) bool { return i.Issuer == issuer }); i >= 0 {
		return known[i]
	}
	return nil
}
