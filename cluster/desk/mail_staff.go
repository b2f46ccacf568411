// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// StaffMail records that a staff member receives their tickets by email. Number is part of their
// reply addresses. Turning the option off and on again changes it, so that replies to earlier
// notifications no longer reach patrons.
type StaffMail struct {
	Account string `departure:"own"`
	Number  uint64
	At      Time
}

func (m *StaffMail) table() Table { return "staff-mail" }
func (m *StaffMail) key() key     { return staffKey(m.Account) }

// SetStaffMail switches email about their tickets on or off for a member of staff. To switch it
// on, the desk has to allow it (Conflict, Field "setting"), and the account needs an address
// (NeedsEmail).
type SetStaffMail struct {
	Account string
	On      bool
}

func (x *SetStaffMail) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}

	p := get[Staff](s, staffKey(x.Account))
	was := get[StaffMail](s, staffKey(x.Account))
	switch {
	case p == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case x.On == (was != nil):
		return Result{}, nil
	case !x.On:
		remove(s, was)
	case !s.staffMailOn():
		return Result{}, refuseField(Conflict, FieldSetting)
	case p.Disabled || p.Role < RoleOperator:
		return Result{}, refuse(NotAllowed)
	case p.Email == "":
		return Result{}, refuse(NeedsEmail)
	}

	s.auditChange("tickets by e-mail of " + x.Account)
	result := s.emitTo(p.Account, Event{Kind: StaffChanged, Staff: p.Account})
	if x.On {
		put(s, &StaffMail{Account: p.Account, Number: result.Seq, At: s.now})
	}
	return result, nil
}

func (s *state) staffMailOn() bool { return settingOf(s.tx, StaffMailSetting) == SettingOn }

// staffByMailNumber returns the staff member with the given StaffMail.Number, or nil.
func (s *state) staffByMailNumber(number uint64) *Staff {
	for _, m := range find[StaffMail](s, Range{}) {
		if m.Number == number {
			return get[Staff](s, staffKey(m.Account))
		}
	}
	return nil
}

// mayAnswer reports whether p has permission to reply to a ticket.
func (s *state) mayAnswer(p *Staff, t *Ticket) bool {
	return Can(subjectOf(s.tx, StaffActor(p.Account, "")), HandleTicket, ticketObject(s.tx, t))
}

// StaffMail returns an account's StaffMail record, or nil if it does not receive tickets by email.
func (r Reader) StaffMail(account string) *StaffMail {
	if !r.requireAccount(account) {
		return nil
	}
	return load[StaffMail](r.src, staffKey(account))
}

// addEmailedFiles adds the attachments of a refused email reply to its author's draft, as their uploads.
// The caller stores the draft.
func (s *state) addEmailedFiles(d *Draft, files []*File) {
	for _, f := range files {
		repeated := slices.ContainsFunc(d.Options.Files, func(id string) bool {
			known := get[File](s, fileKey(id))
			return known != nil && known.Hash == f.Hash && known.Name == f.Name
		})
		if repeated || get[File](s, f.key()) != nil {
			continue
		}

		d.ShownIn = nil
		if s.atUploadLimit(d.Account) {
			d.Options.MissingFile = true
			return
		}

		f.Owner = d.Account
		s.renewUpload(f)
		d.Options.Files = joinFiles(d.Options.Files, []string{f.ID})
	}
}

// takeEmailedFiles takes the attachments of a refused email out of a draft, and returns their IDs. They
// are matched by size, because the email's entry has no hashes and cleans names differently.
func (s *state) takeEmailedFiles(d *Draft, refused *TicketEntry) (taken []string) {
	var kept []string
	for _, id := range d.Options.Files {
		f := get[File](s, fileKey(id))
		if f != nil && slices.ContainsFunc(refused.Files, func(a MailFile) bool { return a.Size == f.Size }) {
			taken = append(taken, id)
		} else {
			kept = append(kept, id)
		}
	}

	d.Options.Files = kept
	return taken
}
