// SPDX-License-Identifier: Apache-2.0

package desk

// MailObservations is what the desk has learnt from the mails of an account since the account's last test.
type MailObservations struct {
	Account     string // a MailAccount's id, or ConfiguredMail
	PlainSender bool   // the server takes a mail's own From alone as the envelope's sender
	Copies      string // why copies of sent mails are missing in the mailbox, in one line; "" = they aren't
	At          Time
}

func (x *MailObservations) table() Table { return "mail-learnt" }
func (x *MailObservations) key() key     { return key(x.Account) }

// SetMailObservations stores what the desk has learnt from the mails of an account.
type SetMailObservations struct{ Observations MailObservations }

func (*SetMailObservations) loggedAs() string { return "SetMailLearnt" }

func (x *SetMailObservations) apply(s *state) (Reply, error) {
	v := x.Observations
	if !s.isMailAccount(v.Account) {
		return Reply{}, refuseField(NotFound, "account")
	}
	if err := checkShort(v.Copies, "copies", 1000); err != nil {
		return Reply{}, err
	}
	v.At = s.now
	put(s, &v)
	return s.mailAccountChanged(v.Account), nil
}

// MailObservations returns what the desk has learnt from the mails of an account. Those who manage the desk only.
func (r Reader) MailObservations(account string) MailObservations {
	return forAdmins(r, &MailObservations{Account: account})
}
