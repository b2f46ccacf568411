// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// campusOnly reports whether the staff pages accept only sign-ins through a provider or a directory.
func campusOnly(src ReadTx) bool {
	return settingOf(src, CampusOnlySetting) == SettingOn
}

// CampusOnly reports whether CampusOnlySetting is in force. It is public.
func (r Reader) CampusOnly() bool { return campusOnly(r.src) }

// admits reports whether the identity can sign in, as far as the desk knows.
func (i *Identity) admits() bool { return !i.Missing && !i.Refused }

// campusAdmins returns the identities with which enabled admins have signed in.
func campusAdmins(src ReadTx) (found []*Identity) {
	for _, account := range administrators(src) {
		found = append(found, identitiesOf(src, account)...)
	}
	return slices.DeleteFunc(found, func(i *Identity) bool { return i.LastSignIn == 0 || !i.admits() })
}

// startCampusOnly ends the web sessions that did not come from a provider. That includes directory
// users, because a session does not record which password opened it.
func (s *state) startCampusOnly() error {
	if len(campusAdmins(s.tx)) == 0 {
		return refuseField(Invalid, FieldCampusAdmin)
	}

	for _, w := range find[WebSession](s, Range{}) {
		if !w.Provider {
			s.dropWebSession(w)
			s.webSessionsEnded(w.Account)
		}
	}
	return nil
}

// CampusSignIn describes how ready a desk is for CampusOnlySetting.
type CampusSignIn struct {
	On        bool     // it is in force
	HasAdmin  bool     // an admin has signed in at one of the issuers
	LockedOut []*Staff // enabled accounts that can sign in only with a local password
}

// CampusSignIn returns the state of sign-in at the configured issuers. It requires ManageStaff.
func (r Reader) CampusSignIn(issuers []string) CampusSignIn {
	if !r.require(ManageStaff) {
		return CampusSignIn{}
	}

	usable := func(i *Identity) bool { return i.admits() && slices.Contains(issuers, i.Issuer) }
	c := CampusSignIn{
		On:       campusOnly(r.src),
		HasAdmin: slices.ContainsFunc(campusAdmins(r.src), usable),
	}

	for _, password := range scan[WebPassword](r.src, Range{}) {
		p := load[Staff](r.src, staffKey(password.Account))
		if p.enabled() && !slices.ContainsFunc(identitiesOf(r.src, p.Account), usable) {
			c.LockedOut = append(c.LockedOut, p)
		}
	}
	return c
}
