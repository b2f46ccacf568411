// SPDX-License-Identifier: Apache-2.0

package desk

import "bytes"

// SecretKind identifies a record field that is encrypted with a key derived from the desk key.
type SecretKind string

// The kinds of sealed secrets. Their values are stored in the log.
const (
	SecretMailAccount         SecretKind = "mail-account"
	SecretWebhook             SecretKind = "webhook"
	SecretSMS                 SecretKind = "sms"
	SecretSecondFactor        SecretKind = "second-factor"
	SecretCertificate         SecretKind = "certificate"
	SecretPushKey             SecretKind = "push-key"
	SecretWebPushSubscription SecretKind = "push-browser"
	SecretPushDevice          SecretKind = "push-device"
)

// AdditionalData returns the AEAD additional data that binds a secret to the record with this ID.
func (k SecretKind) AdditionalData(id string) string {
	switch k {
	case SecretMailAccount:
		return "secret of " + id
	case SecretWebhook:
		return "webhook " + id
	case SecretSMS:
		return "SMS number " + id
	case SecretPushKey:
		return "key for push services"
	default:
		return id
	}
}

// SealedSecret is the ciphertext that one record holds.
type SealedSecret struct {
	Kind   SecretKind
	ID     string // of the record; empty for SecretPushKey
	Sealed []byte
}

// SealedSecrets lists the secrets to reseal after a key change. The cluster CA's key is not among
// them, because a key change replaces it. Nodes only.
func (r Reader) SealedSecrets() []SealedSecret {
	var secrets []SealedSecret
	collect := func(kind SecretKind, id string, sealed []byte) {
		if len(sealed) > 0 {
			secrets = append(secrets, SealedSecret{Kind: kind, ID: id, Sealed: sealed})
		}
	}

	for _, x := range scanAuthorized[MailSecret](r, NodeOperations, Range{}) {
		collect(SecretMailAccount, x.Account, x.Sealed)
	}
	for _, x := range scanAuthorized[Webhook](r, NodeOperations, Range{}) {
		collect(SecretWebhook, x.ID, x.Sealed)
	}
	for _, x := range r.SMSNumbers() {
		collect(SecretSMS, x.Settings.Number, x.Sealed)
	}
	for _, x := range scanAuthorized[SecondFactor](r, NodeOperations, Range{}) {
		collect(SecretSecondFactor, x.Account, x.Secret)
	}
	for _, x := range scanAuthorized[CertificateItem](r, NodeOperations, Range{}) {
		collect(SecretCertificate, x.Name, x.Sealed)
	}
	for _, x := range scanAuthorized[PushKey](r, NodeOperations, Range{}) {
		collect(SecretPushKey, "", x.Sealed)
	}
	for _, x := range scanAuthorized[WebPushSubscription](r, NodeOperations, Range{}) {
		collect(SecretWebPushSubscription, x.ID, x.Sealed)
	}
	for _, x := range scanAuthorized[PushDevice](r, NodeOperations, Range{}) {
		collect(SecretPushDevice, x.ID(), x.Sealed)
	}

	return secrets
}

// ResealSecret replaces a ciphertext with another encryption of the same plaintext. It is a
// compare-and-swap: it does nothing if the secret was changed or removed since Old was read.
// Versions and timestamps stay as they are, and no event is emitted.
type ResealSecret struct {
	Kind SecretKind
	ID   string
	Old  []byte
	New  []byte
}

func (x *ResealSecret) apply(s *state) (Result, error) {
	// An equal length keeps the ciphertext within its record's size limit.
	if len(x.New) != len(x.Old) {
		return Result{}, refuseField(Invalid, "secret")
	}

	switch x.Kind {
	case SecretMailAccount:
		swapSealed(s, x, &MailSecret{Account: x.ID}, func(r *MailSecret) *[]byte { return &r.Sealed })
	case SecretWebhook:
		swapSealed(s, x, &Webhook{ID: x.ID}, func(r *Webhook) *[]byte { return &r.Sealed })
	case SecretSMS:
		swapSealed(s, x, &SMSNumber{Settings: SMSSettings{Number: x.ID}}, func(r *SMSNumber) *[]byte { return &r.Sealed })
	case SecretSecondFactor:
		swapSealed(s, x, &SecondFactor{Account: x.ID}, func(r *SecondFactor) *[]byte { return &r.Secret })
	case SecretCertificate:
		swapSealed(s, x, &CertificateItem{Name: x.ID}, func(r *CertificateItem) *[]byte { return &r.Sealed })
	case SecretPushKey:
		swapSealed(s, x, &PushKey{}, func(r *PushKey) *[]byte { return &r.Sealed })
	case SecretWebPushSubscription:
		swapSealed(s, x, &WebPushSubscription{ID: x.ID}, func(r *WebPushSubscription) *[]byte { return &r.Sealed })
	case SecretPushDevice:
		swapSealed(s, x, pushDeviceWithID(x.ID), func(r *PushDevice) *[]byte { return &r.Sealed })
	default:
		return Result{}, refuseField(Invalid, "kind")
	}

	return Result{}, nil
}

// swapSealed applies x to one field of the stored record that has the same key as probe.
func swapSealed[T any, P recordPointer[T]](s *state, x *ResealSecret, probe P, field func(P) *[]byte) {
	stored := get[T, P](s, probe.key())
	if stored == nil || !bytes.Equal(*field(stored), x.Old) {
		return
	}

	*field(stored) = x.New
	put(s, stored)
}
