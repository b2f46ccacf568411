// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// ReplyOptions are the parts of a draft reply other than its text.
type ReplyOptions struct {
	Files  []string // IDs of the owner's uploads
	Chosen bool     // Draft.To is the owner's own selection; if it is empty, they have yet to make it
	Cc     []string `text:"address"` // the addresses in Draft.Also, which may be invalid
	Quote  QuoteChoice
	State  TicketState // "" = TicketPending

	MissingFile bool `since:"9"` // a file could not be attached, and the owner has not chosen to leave it out
	Holding     bool `since:"9"` // the owner inserted a holding reply, however they have edited it since
}

// maxShownIn limits Draft.ShownIn.
const maxShownIn = 5

func (o ReplyOptions) equal(other ReplyOptions) bool {
	return slices.Equal(encode(nil, &o), encode(nil, &other))
}

// cleanOptions drops what cannot be stored. Saving a draft should not fail, so the rest is validated
// when it is sent.
func (s *state) cleanOptions(o ReplyOptions) ReplyOptions {
	o.Files = s.ownUploads(o.Files)
	o.Cc = slices.Clone(firstN(o.Cc, maxDraftRecipients))
	for i, address := range o.Cc {
		o.Cc[i] = CutBytes(cleanLine(address), maxDraftAlsoLen)
	}

	o.Chosen = o.Chosen || len(o.Cc) > 0
	o.State = draftState(o.State)
	return o
}

// draftState returns the value of ReplyOptions.State for a status.
func draftState(status TicketState) TicketState {
	if status == TicketOpen || status == TicketClosed {
		return status
	}
	return ""
}

// selectStatus sets the reply's status from an XMPP session, which shows it at once.
func (d *Draft) selectStatus(status TicketState, session string) {
	reviewed := !d.NeedsReview(session)
	d.Options.State = draftState(status)
	d.ShownIn = nil
	if reviewed && status == TicketClosed {
		d.ShownIn = []string{session}
	}
}

// DraftStatus returns the status with which the actor's reply is sent unless they choose another. That is
// o.State, except that it does not close a ticket that has an unanswered forward, or with a holding reply.
func (r Reader) DraftStatus(t *Ticket, text string, o ReplyOptions) TicketState {
	return draftStatus(r.src, t, r.who.ID, text, o)
}

func draftStatus(src ReadTx, t *Ticket, account, text string, o ReplyOptions) TicketState {
	if o.State != TicketClosed {
		return o.State
	}

	awaitsTeam := slices.ContainsFunc(openReasons(src, withMerged(src, t)), OpenReason.awaitsTeam)
	if awaitsTeam || o.Holding || containsHoldingReply(src, t, account, text) {
		return TicketOpen
	}
	return TicketClosed
}

// HasReply reports whether the reply has text or files.
func (d *Draft) HasReply() bool {
	return len(d.Lines) > 0 || len(d.Options.Files) > 0 || d.Options.MissingFile
}

// HasNote reports whether the note has text or files.
func (d *Draft) HasNote() bool { return d.Note != "" || len(d.NoteFiles) > 0 || d.NoteMissingFile }

// HasContent reports whether the draft holds more than choices for a reply that is not written yet.
func (d *Draft) HasContent() bool { return d.HasReply() || d.HasNote() || !d.Forward.Empty() }

// NeedsReview reports whether the reply has options that an XMPP session must show before it sends.
func (d *Draft) NeedsReview(session string) bool {
	o := d.Options
	unusual := len(o.Files) > 0 || o.MissingFile || o.Chosen || o.Quote.Entry != (EntryRef{}) || o.State == TicketClosed
	return unusual && !slices.Contains(d.ShownIn, session)
}

// DraftRecipients returns the addresses to which SendDraft sends a draft: those that its owner chose,
// unless they have left the ticket, or else the defaults. There are none if NeedsRecipients.
func (r Reader) DraftRecipients(t *Ticket, d *Draft) []string {
	if r.NeedsRecipients(t, d) {
		return nil
	}
	return d.recipients(withMerged(r.src, t))
}

func (d *Draft) recipients(parts []*Ticket) []string {
	chosen := slices.DeleteFunc(slices.Clone(d.To), func(a string) bool {
		return !isSelectable(parts, a) && !containsAddress(d.Options.Cc, a)
	})
	if !d.Options.Chosen || len(chosen) == 0 {
		chosen = selectedAddresses(correspondents(parts))
	}

	for _, a := range d.Options.Cc {
		if !containsAddress(chosen, a) {
			chosen = append(chosen, a)
		}
	}
	return chosen
}

// isSelectable reports whether the reply box has a checkbox for an address.
func isSelectable(parts []*Ticket, address string) bool {
	return slices.ContainsFunc(parts, func(t *Ticket) bool { return containsAddress(t.selectableAddresses(), address) })
}

// clearReply empties the reply box.
func (d *Draft) clearReply() {
	if d.HasReply() {
		d.Omitted = 0
	}

	d.Lines = nil
	d.Uploads = nil
	d.WrittenFor = nil
	d.To = nil
	d.Also = ""
	d.Options = ReplyOptions{}
	d.ShownIn = nil
}

func (d *Draft) clearNote() {
	d.Note = ""
	d.NoteFiles = nil
	d.NoteMissingFile = false
}

// startReply prepares a draft for text from an XMPP client. A new reply does not inherit the choices
// that were left in an empty reply box.
func (d *Draft) startReply() {
	if !d.HasReply() {
		d.clearReply()
	}
}

// joinReply appends another draft's reply. If the two have different recipients, the owner must choose
// again. The text may exceed MaxBody, so that none is lost; it then has to be shortened.
func (d *Draft) joinReply(other *Draft) {
	d.Omitted += other.Omitted
	switch {
	case !other.HasReply():
		return
	case !d.HasReply():
		d.To = other.To
		d.Also = other.Also
		d.Options = other.Options
	case !SameAddresses(d.To, other.To):
		d.To = nil
		d.Also = ""
		d.Options = ReplyOptions{Files: d.Options.Files, MissingFile: d.Options.MissingFile, Holding: d.Options.Holding, Chosen: true}
	}

	d.dropIDs()
	d.Lines = slices.Concat(d.Lines, other.Lines)
	d.Formatted = d.Formatted || other.Formatted
	d.Options.Files = joinFiles(d.Options.Files, other.Options.Files)
	d.Options.MissingFile = d.Options.MissingFile || other.Options.MissingFile
	d.Options.Holding = d.Options.Holding || other.Options.Holding
	d.ShownIn = nil
}

// AddToDraft appends a paragraph, uploads or both to the actor's draft reply.
type AddToDraft struct {
	Ticket uint64
	Text   string
	Files  []string
	ID     string `since:"9"` // as AddDraftLine.ID

	Formatted bool `since:"9"` // Text has markup, so the draft becomes formatted
}

func (x *AddToDraft) apply(s *state) (Result, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err := firstError(err, checkBody(x.Text, FieldText, len(x.Files) > 0), checkShort(x.ID, FieldID, 256)); err != nil {
		return Result{}, err
	}

	if !d.HasReply() {
		d.Seen = s.meta.Seq
	}
	if !d.HasReply() && !d.Options.Chosen {
		d.To = s.defaultRecipients(t)
	}

	text := x.Text
	if len(d.Lines) > 0 {
		text = "\n" + text
	}
	if strings.TrimSpace(text) != "" {
		if !d.add(text) {
			return Result{}, refuseField(Busy, FieldDraft)
		}
		d.linkLastMessage(x.ID)
		d.Formatted = d.Formatted || x.Formatted
	}

	d.Options.Files = joinFiles(s.ownUploads(d.Options.Files), x.Files)
	if _, err := s.filesToAttach(t, d.Options.Files); err != nil {
		return Result{}, err
	}
	if x.ID != "" {
		d.linkUploads(x.ID, x.Files)
	}

	d.ShownIn = nil
	return s.saveDraft(t, d), nil
}
