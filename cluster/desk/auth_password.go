// SPDX-License-Identifier: Apache-2.0

package desk

import "strings"

// WebPassword is an account's password for the staff pages, as an argon2id hash in PHC format. XMPP
// uses device passwords instead.
type WebPassword struct {
	Account string `departure:"own"`
	PHC     string
	Changed Time
}

func (p *WebPassword) table() Table { return "web-password" }
func (p *WebPassword) key() key     { return staffKey(p.Account) }

// SetWebPassword sets an account's password and ends its web sessions, except the one in Keep.
type SetWebPassword struct {
	Account string
	PHC     string
	Keep    string // hash of the session that stays open
}

func (x *SetWebPassword) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}
	if get[Staff](s, staffKey(x.Account)) == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}
	return s.setPassword(x.Account, x.PHC, PasswordSet, x.Keep)
}

// setPassword stores a password hash. kind and keep are passed to accountChanged.
func (s *state) setPassword(account, phc string, kind ChangeKind, keep string) (Result, error) {
	if campusOnly(s.tx) {
		return Result{}, refuseField(NotAllowed, FieldCampusOnly)
	}
	if !isPlainText(phc, 255) || !strings.HasPrefix(phc, "$argon2id$v=") {
		return Result{}, refuseField(Invalid, FieldPassword)
	}

	result := s.accountChanged(account, kind, "", keep)
	put(s, &WebPassword{Account: account, PHC: phc, Changed: s.now})

	by := s.staffActor()
	if s.env.Actor.Kind == NodeKind { // its owner has used a link
		by = account
	}
	s.audit(AuditEntry{By: by, What: AuditChanged, Of: "password of " + account})

	return result, nil
}

// WebPassword returns an account's password hash, or NotFound if it has none or is disabled. Nodes only.
func (r Reader) WebPassword(account string) (*WebPassword, error) {
	w, err := readOneAuthorized[WebPassword](r, NodeOperations, staffKey(account), FieldPassword)
	if err == nil && !load[Staff](r.src, staffKey(account)).enabled() {
		return nil, refuseField(NotFound, FieldPassword)
	}
	return w, err
}
