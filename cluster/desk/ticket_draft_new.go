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
	Account string       `departure:"own"`
	Fields  []FieldValue // by the form's own names
	Files   []string     // IDs of the account's uploads
	Expires Time
	Page    uint64 `since:"9"` // as Draft.Page
}

// Version changes whenever the form is saved.
func (d *NewTicketDraft) Version() uint64 { return uint64(d.Expires) }

// newTicketDraft returns the actor's form, or an empty one.
func (s *state) newTicketDraft() *NewTicketDraft {
	return loadOr(s.tx, &NewTicketDraft{Account: s.staffActor()})
}

func (d *NewTicketDraft) table() Table          { return "new-ticket-draft" }
func (d *NewTicketDraft) key() key              { return staffKey(d.Account) }
func (d *NewTicketDraft) entries() []IndexEntry { return expiry(d.Expires) }

// SaveNewTicketDraft replaces the actor's NewTicketDraft. Without fields and files it discards it.
// The result's MessageNumber is the new version.
type SaveNewTicketDraft struct {
	Fields []FieldValue
	Files  []string

	// If Page is set, it fails with Conflict (Field "draft") if another page has superseded Version.
	Version uint64 `since:"9"`
	Page    uint64 `since:"9"` // as in SaveDraft
}

func (x *SaveNewTicketDraft) apply(s *state) (Result, error) {
	me := s.staffActor()
	if me == "" || s.authorize(OpenTickets, AccessObject{}) != nil {
		return Result{}, refuse(NotAllowed)
	}
	if len(x.Fields) > maxNewTicketFields {
		return Result{}, refuseField(Busy, FieldDraft)
	}
	for _, f := range x.Fields {
		if err := firstError(checkShort(f.Name, FieldName, 64), checkBody(f.Value, FieldText, true)); err != nil {
			return Result{}, err
		}
	}

	stored := s.newTicketDraft()
	if x.Page != 0 && x.Page != stored.Page && x.Version != stored.Version() {
		return Result{}, refuseField(Conflict, FieldDraft)
	}

	d := &NewTicketDraft{Account: me, Fields: x.Fields, Files: s.ownUploads(x.Files), Page: x.Page}
	d.Expires = max(s.now.Add(newTicketDraftTTL), stored.Expires+1) // it doubles as the version
	putOrRemove(s, d, len(d.Fields) > 0 || len(d.Files) > 0)
	return Result{MessageNumber: d.Version()}, nil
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
