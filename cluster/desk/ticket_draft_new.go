// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// Limits of a NewTicketDraft.
const (
	newTicketDraftTTL  = 7 * 24 * time.Hour
	maxNewTicketFields = 20
)

// NewTicketDraft is an account's unfinished Create ticket form.
type NewTicketDraft struct {
	Account string   `departure:"own"`
	Fields  []Field  // by the form's own names
	Files   []string // IDs of the account's uploads
	Expires Time
}

func (d *NewTicketDraft) table() Table     { return "new-ticket-draft" }
func (d *NewTicketDraft) key() key         { return staffKey(d.Account) }
func (d *NewTicketDraft) entries() []Entry { return expiry(d.Expires) }

// KeepNewTicketDraft replaces the actor's NewTicketDraft. Without fields and files it discards it.
type KeepNewTicketDraft struct {
	Fields []Field
	Files  []string
}

func (x *KeepNewTicketDraft) apply(s *state) (Reply, error) {
	me := s.staffActor()
	if me == "" || s.authorize(OpenTickets, Object{}) != nil {
		return Reply{}, refuse(NotAllowed)
	}
	if len(x.Fields) > maxNewTicketFields {
		return Reply{}, refuseField(Busy, FieldDraft)
	}
	for _, f := range x.Fields {
		if err := firstError(checkShort(f.Name, FieldName, 64), checkBody(f.Value, FieldText, true)); err != nil {
			return Reply{}, err
		}
	}

	d := &NewTicketDraft{Account: me, Fields: x.Fields, Files: s.ownUploads(x.Files), Expires: s.now.Add(newTicketDraftTTL)}
	putOrRemove(s, d, len(d.Fields) > 0 || len(d.Files) > 0)
	return Reply{}, nil
}

// NewTicketDraft returns the actor's unfinished Create ticket form, or nil.
func (r Reader) NewTicketDraft() *NewTicketDraft {
	if r.who.Kind != StaffKind {
		return nil
	}
	return load[NewTicketDraft](r.src, staffKey(r.who.ID))
}

// scrubNewTicketDraft deletes a form that was filled in for the person, and redacts any other.
func (r *eraser) scrubNewTicketDraft(d *NewTicketDraft) {
	for _, f := range d.Fields {
		if (f.Name == FieldName && r.person.owns(f.Value, "")) || (f.Name == FieldEmail && r.person.hasAddress(f.Value)) {
			remove(r.state, d)
			r.removeUploads(d.Files)
			r.erasure.Tally.Mentions++
			return
		}
	}

	if r.redact(d) {
		putRedacted(r, d)
	}
}
