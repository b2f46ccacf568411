// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// ForwardDraft is the Forward form before it is sent. It is part of the parent's Draft, but has its own
// version, because a page shows either this form or the reply box.
type ForwardDraft struct {
	To        string `text:"name"` // as typed
	Cc        string `text:"name"` // as typed
	Subject   string `text:"words"`
	Text      string `text:"words"`
	Formatted bool
	Files     []string // IDs of the owner's uploads
	Include   []string // as ForwardTicket.Include
	Version   uint64   // 0 = there is no draft

	MissingFile bool   `since:"9"` // as in ReplyOptions
	Page        uint64 `since:"9"` // as in SaveDraft
}

// maxForwardItems limits ForwardDraft.Include.
const maxForwardItems = 1000

// Empty reports whether the form has no recipient, text or file.
func (f ForwardDraft) Empty() bool {
	return f.To == "" && f.Cc == "" && f.Text == "" && len(f.Files) == 0 && !f.MissingFile
}

// join adds another draft's text and files. If the two have different recipients, the owner must enter
// them again.
func (f *ForwardDraft) join(other ForwardDraft) {
	switch {
	case other.Empty():
		return
	case f.Empty():
		*f = other
		return
	case !strings.EqualFold(f.To, other.To) || !strings.EqualFold(f.Cc, other.Cc):
		f.To = ""
		f.Cc = ""
	}

	f.Text = strings.TrimSpace(f.Text + "\n\n" + other.Text)
	f.Formatted = f.Formatted || other.Formatted
	f.Files = joinFiles(f.Files, other.Files)
	f.MissingFile = f.MissingFile || other.MissingFile
	f.Page = 0
	f.Version++
}

// SaveForwardDraft saves the actor's Forward form, or discards it if it is empty. Draft.Version is the
// version that the page is based on. Conflicts and the result are as for SaveDraft.
type SaveForwardDraft struct {
	Ticket uint64
	Draft  ForwardDraft

	// FromReply says that Draft comes from the reply box, so it is added to any stored form. The draft
	// reply is discarded. ReplyVersion is as ReplyTicket.Draft.
	FromReply    bool
	ReplyVersion uint64
}

func (x *SaveForwardDraft) apply(s *state) (Result, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err := firstError(err, checkBody(x.Draft.Text, FieldText, true)); err != nil {
		return Result{}, err
	}
	if t.Parent != 0 {
		return Result{}, refuseField(Conflict, FieldForward)
	}
	if err := checkDraftVersion(x.ReplyVersion, d.Version); err != nil {
		return Result{}, err
	}

	f := x.Draft
	if len(f.Include) > maxForwardItems || slices.ContainsFunc(f.Include, func(id string) bool { return !isPlainText(id, 100) }) {
		return Result{}, refuseField(Invalid, FieldForwardItem)
	}
	f.To = CutBytes(cleanLine(f.To), maxDraftAlsoLen)
	f.Cc = CutBytes(cleanLine(f.Cc), maxDraftAlsoLen)
	f.Subject = CutBytes(cleanLine(f.Subject), maxSubject)
	f.Files = s.ownUploads(f.Files)

	stored := d.Forward
	extendsStored := !stored.Empty() && strings.Contains(f.Text, stored.Text) && includesFiles(f.Files, stored.Files) &&
		mayExtendDraft(f.Version, f.Page, stored.Page)
	switch {
	case x.FromReply:
		d.Forward.join(f)
	case f.Version == stored.Version || extendsStored:
		d.Forward = f
	default:
		return Result{}, refuseField(Conflict, FieldDraft)
	}

	s.storeForwardDraft(t, d)
	s.dropSent(t, x.ReplyVersion, (*Draft).clearReply)
	return Result{Seq: d.Forward.Version, Ticket: t.Number}, nil
}

// storeForwardDraft stores a draft whose Forward has changed.
func (s *state) storeForwardDraft(t *Ticket, d *Draft) {
	d.At = s.now
	d.Forward.Version = s.emitDraftChanged(t, d).Seq
	if d.Forward.Empty() {
		d.Forward = ForwardDraft{}
	}
	putOrRemove(s, d, !d.empty())
}

// takeForm returns the parts of the Forward form that the forward itself does not store. It discards
// the draft if that is what the command sends.
func (x *ForwardTicket) takeForm(s *state, host *Ticket) ForwardDraft {
	form := ForwardDraft{To: x.To[0], Cc: strings.Join(x.To[1:], ", "), Include: x.Include}
	if d := s.draft(host, s.staffActor()); x.Draft != 0 && x.Draft == d.Forward.Version {
		d.Forward = ForwardDraft{}
		s.storeForwardDraft(host, d)
	}
	return form
}

// forwardIsUnused reports whether a forward holds nothing but withdrawn messages.
func (s *state) forwardIsUnused(forward *Ticket) bool {
	return !slices.ContainsFunc(find[TicketEntry](s, Range{Prefix: string(forward.key())}), func(e *TicketEntry) bool {
		return e.Kind != EntrySystem && e.Mail != OutUndone
	})
}

// removeForward deletes the content of an unused forward, and turns its drafts into Forward forms. What
// remains looks like a forward whose text has expired, because events refer to its number.
func (s *state) removeForward(forward *Ticket, form ForwardDraft) {
	host := s.resolveTicket(forward.Parent)
	form.Subject = forward.Subject
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(forward.key())}) {
		remove(s, d)
		if d.HasReply() {
			form.Text = d.Text()
			form.Formatted = d.Formatted
			form.Files = d.Options.Files
			form.MissingFile = d.Options.MissingFile

			to := s.draft(host, d.Account)
			to.Forward.join(form)
			s.storeForwardDraft(host, to)
		}
	}

	var seqs []uint64
	for _, e := range find[TicketEntry](s, Range{Prefix: string(forward.key())}) {
		seqs = append(seqs, e.Seq)
		remove(s, e)
		s.forgetThread(e)
		s.releaseFiles(e.blobHashes()...)
	}
	s.emitGone(Event{Ticket: forward.Number, Department: forward.Department}, seqs)

	s.clearTexts(forward)
	forward.Entries = 0
	forward.State = TicketClosed
	put(s, forward)

	for _, part := range s.withMerged(host) {
		part.Forwards = slices.DeleteFunc(slices.Clone(part.Forwards), func(n uint64) bool { return n == forward.Number })
		put(s, part)
	}
	s.addSystemEntry(s.loadTicket(forward.Parent), ForwardUndone, "", 0)
}
