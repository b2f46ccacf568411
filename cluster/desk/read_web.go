// SPDX-License-Identifier: Apache-2.0

package desk

// WebPassword returns an account's password hash, or NotFound if it has none or is disabled. Nodes only.
func (r Reader) WebPassword(account string) (*WebPassword, error) {
	w, err := readOneAuthorized[WebPassword](r, NodeOperations, staffKey(account), FieldPassword)
	if err == nil && !load[Staff](r.src, staffKey(account)).enabled() {
		return nil, refuseField(NotFound, FieldPassword)
	}
	return w, err
}

// WebSession returns the session that belongs to a cookie's hash and is valid at now, or NotFound.
// Nodes only.
func (r Reader) WebSession(hash string, now Time) (*WebSession, error) {
	w, err := readOneAuthorized[WebSession](r, NodeOperations, webKey(hash), "session")
	if err == nil && (now >= w.Expires || !load[Staff](r.src, staffKey(w.Account)).enabled()) {
		return nil, refuseField(NotFound, "session")
	}
	return w, err
}

// WebSessions lists an account's web sessions, including expired ones. Only for nodes and the
// account itself.
func (r Reader) WebSessions(account string) []*WebSession {
	if !r.requireAccount(account) {
		return nil
	}
	return webSessionsOf(r.src, account)
}

// OneTimeLink returns a one-time link by its hash, even if it was used or has expired. Nodes only.
func (r Reader) OneTimeLink(hash string) (*OneTimeLink, error) {
	return readOneAuthorized[OneTimeLink](r, NodeOperations, linkKey(hash), "link")
}

// OneTimeLinks lists an account's one-time links. It requires ManageStaff.
func (r Reader) OneTimeLinks(account string) []*OneTimeLink {
	if !r.require(ManageStaff) {
		return nil
	}
	return linksOf(r.src, account)
}
