// SPDX-License-Identifier: Apache-2.0

package desk

import "unicode/utf8"

// MaxSignature is the length limit of an email signature, in characters.
const MaxSignature = 1000

// FieldSignature is the Error.Field for an invalid signature.
const FieldSignature = "signature"

// staffSignature is a staff member's own email signature. It is not part of Staff, which admins,
// imports and identity providers replace as a whole.
type staffSignature struct {
	Account string `departure:"own"`
	Text    string
}

func (x *staffSignature) table() Table { return "signature" }
func (x *staffSignature) key() key     { return staffKey(x.Account) }

// SetStaffProfile sets how a staff member appears to patrons. Staff may change their own profile.
type SetStaffProfile struct {
	Account    string
	PublicName string
	Signature  string // "" = the default: PublicName and the library's name
	Askable    bool   `since:"18"` // patrons can ask for them by name; see staff_askable.go
}

func (x *SetStaffProfile) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}

	p := get[Staff](s, staffKey(x.Account))
	switch {
	case p == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case !isPlainText(x.PublicName, 100):
		return Result{}, refuseField(Invalid, FieldPublicName)
	case utf8.RuneCountInString(x.Signature) > MaxSignature || cleanText(x.Signature) != x.Signature:
		return Result{}, refuseField(Invalid, FieldSignature)
	}

	signature := &staffSignature{Account: x.Account, Text: x.Signature}
	if x.Signature == "" {
		remove(s, signature)
	} else {
		put(s, signature)
	}

	putOrRemove(s, &askableStaff{Account: x.Account}, x.Askable)

	p.PublicName = x.PublicName
	put(s, p)
	s.auditChange("staff " + p.Account)
	return s.emitStaff(StaffChanged, p), nil
}

// Signature returns an account's own email signature, or "" if it uses the default.
func (r Reader) Signature(account string) string {
	if !r.require(ReadDirectory) {
		return ""
	}
	return loadOr(r.src, &staffSignature{Account: account}).Text
}
