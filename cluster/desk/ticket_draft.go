// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Draft is an unsent reply, written line by line in an XMPP client or as a whole in the browser.
// There is at most one per account and ticket. It is private, but colleagues see that its owner is
// writing. It has no text while they type the first line in an XMPP client.
type Draft struct {
	Account string `departure:"own"`
	Ticket  uint64
	Lines   []string `text:"words"`
	At      Time     // of the last change
	Note    string   `text:"words" since:"4"` // unsent internal note from the browser
	Seen    uint64   `since:"4"`              // seq up to which its owner has seen the ticket
	Version uint64   `since:"4"`              // changes with every change of the text
	Typing  Time     `since:"4"`              // when the typing indicator expires
	To      []string `text:"name" since:"5"`  // recipients last shown to the owner
	Also    string   `text:"name" since:"5"`  // additional addresses, as typed in the browser
	IDs     []string `since:"5"`              // XMPP message IDs, parallel to a prefix of Lines; "" = none

	Formatted bool `since:"7"` // as TicketEntry.Formatted

	Options   ReplyOptions `since:"8"`
	ShownIn   []string     `since:"8"` // XMPP sessions that have listed the current Options
	NoteFiles []string     `since:"8"` // IDs of the owner's uploads
	Forward   ForwardDraft `since:"8"`

	NoteMissingFile bool   `since:"9"` // as ReplyOptions.MissingFile
	Page            uint64 `since:"9"` // the SaveDraft.Page that saved this version, or 0

	Uploads []DraftUpload `since:"9"` // oldest first; see CurrentUploads
	Omitted uint64        `since:"9"` // messages that the console kept out of the reply, and has yet to ask about

	// WrittenFor names the reply's original recipients if it could not keep them. Front ends show it with
	// the text before they send.
	WrittenFor []string `text:"name" since:"9"`
}

func draftKey(account string, ticket uint64) key { return key("").word(account).num(ticket) }
func (d *Draft) table() Table                    { return "draft" }
func (d *Draft) key() key                        { return draftKey(d.Account, d.Ticket) }
func (d *Draft) entries() []IndexEntry           { return []IndexEntry{{byChat, string(ticketKey(d.Ticket))}} }

// Text returns the reply as it would be sent.
func (d *Draft) Text() string { return strings.Join(d.Lines, "\n") }

// setText replaces the reply's lines, and drops their message IDs.
func (d *Draft) setText(text string) {
	d.Lines = nil
	d.IDs = nil
	if text != "" {
		d.Lines = strings.Split(text, "\n")
	}
}

// add appends a line. It returns false if the draft would exceed MaxBody.
func (d *Draft) add(text string) bool {
	if len(d.Text())+1+len(text) > MaxBody {
		return false
	}
	d.dropIDs()
	d.Lines = append(d.Lines, text)
	return true
}

// dropIDs truncates IDs to the length of Lines.
func (d *Draft) dropIDs() { d.IDs = firstN(d.IDs, len(d.Lines)) }

// LineIndex returns the index of the newest line with this message ID, or -1.
func (d *Draft) LineIndex(id string) int {
	for i := min(len(d.IDs), len(d.Lines)) - 1; i >= 0 && id != ""; i-- {
		if d.IDs[i] == id {
			return i
		}
	}
	return -1
}

// addFor appends text written for the recipients in to. If the existing text had other recipients,
// To is cleared, so that they have to be confirmed again.
func (d *Draft) addFor(text string, to []string) bool {
	if len(d.Lines) > 0 && !SameAddresses(d.To, to) {
		to = nil
	}
	d.To = to
	return d.add(text)
}

// draft returns an account's draft in a ticket, or a new empty one.
func (s *state) draft(t *Ticket, account string) *Draft {
	return loadOr(s.tx, &Draft{Account: account, Ticket: t.Number, Seen: s.meta.Seq})
}

// empty reports whether there is nothing to store.
func (d *Draft) empty() bool { return d.boxesEmpty() && d.Forward.Empty() && d.Omitted == 0 }

// boxesEmpty reports whether the reply and note boxes are untouched.
func (d *Draft) boxesEmpty() bool {
	return !d.HasReply() && !d.HasNote() && d.Options.equal(ReplyOptions{})
}

// saveDraft stores a draft that its owner has edited, and updates the typing indicator.
func (s *state) saveDraft(t *Ticket, d *Draft) Result {
	if !d.HasReply() && !d.HasNote() {
		s.emitTicketTyping(t, d, 0)
	} else {
		s.emitTicketTyping(t, d, typingTimeout)
	}
	return s.storeDraft(t, d)
}

// storeDraft stores a changed draft, or removes an empty one, and notifies its owner's clients.
func (s *state) storeDraft(t *Ticket, d *Draft) Result {
	if !d.HasReply() {
		d.WrittenFor = nil
	}

	result := s.emitDraftChanged(t, d)
	if d.empty() {
		remove(s, d)
	} else {
		d.At = s.now
		d.Formatted = d.Formatted && len(d.Lines) > 0
		d.Page = 0
		d.Version = result.Seq
		if d.boxesEmpty() {
			d.Version = 0
		}
		put(s, d)
	}

	result.Ticket = t.Number
	result.MessageNumber = uint64(len(d.Lines))
	return result
}

func (s *state) emitDraftChanged(t *Ticket, d *Draft) Result {
	return s.emitTo(d.Account, Event{
		Kind:       DraftChanged,
		Ticket:     t.Number,
		Department: t.Department,
		Staff:      d.Account,
		N:          uint64(len(d.Lines)),
		Session:    s.env.Actor.Session,
	})
}

// How long the typing indicator lasts after a draft change, and after an XMPP "composing" chat
// state. The latter is longer because clients also report pauses.
const (
	typingTimeout    = 30 * time.Second
	composingTimeout = 5 * time.Minute
)

// emitTicketTyping shows colleagues a typing indicator for the given duration, or clears it if that is
// 0. An active indicator is refreshed before it expires, but not on every call. The caller stores
// the draft.
func (s *state) emitTicketTyping(t *Ticket, d *Draft, duration time.Duration) {
	left := max(0, d.Typing.Sub(s.now))
	upToDate := duration == left || (duration > 0 && (duration-left).Abs() < typingTimeout/2)
	if upToDate {
		return
	}

	d.Typing = s.now.Add(duration)
	s.emitTicket(t, Event{Kind: TicketTypingChanged, Staff: d.Account, N: uint64(duration / time.Second)})
}

// actorDraft loads a ticket and the acting staff member's draft in it. It fails with Ended for a
// masked ticket.
func (s *state) actorDraft(ticket uint64) (*Ticket, *Draft, error) {
	if s.env.Actor.Kind != StaffKind {
		return nil, nil, refuse(NotAllowed)
	}

	t, err := s.conversation(ticket)
	if err != nil {
		return nil, nil, err
	}
	if t.Masked() { // a stale page could restore removed personal data
		return nil, nil, refuseField(Ended, FieldTicket)
	}
	return t, withAudience(s.tx, t, s.draft(t, s.env.Actor.ID)), nil
}

// AddDraftLine appends a line to the actor's draft. The result's MessageNumber is the new line count. It
// sets Draft.To to Reader.DraftRecipients, which the front end must show if that changes it.
type AddDraftLine struct {
	Ticket uint64
	Text   string
	Resend string // as PostChatMessage.Resend
	ID     string `since:"5"` // XMPP message ID, for ChangeDraftLine

	// State is the SavedReply.Status of the reply that Text comes from. The front end must show it.
	State TicketState `since:"18"`
}

func (x *AddDraftLine) apply(s *state) (Result, error) {
	err := firstError(checkText(x.Text, FieldText), checkShort(x.Resend, "resend", 64), checkShort(x.ID, FieldID, 256))
	if err != nil {
		return Result{}, err
	}

	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}
	d.startReply()
	if !d.add(x.Text) {
		return Result{}, refuseField(Busy, FieldDraft)
	}

	if !d.Options.Chosen {
		d.To = s.defaultRecipients(t)
		d.Also = ""
	}
	d.linkLastMessage(x.ID)
	if x.State != "" && t.Parent == 0 {
		d.selectStatus(x.State, s.env.Actor.Session)
	}

	result := s.saveDraft(t, d)
	s.recordResend(x.Resend, result)
	return result, nil
}

// ChangeDraftLine replaces the draft line that was added with ID, or removes it if Text is empty.
// Editing the text in the browser discards the IDs, after which it fails with NotFound (Field "line").
type ChangeDraftLine struct {
	Ticket uint64
	ID     string
	Text   string
}

func (x *ChangeDraftLine) apply(s *state) (Result, error) {
	if err := checkText(x.Text, FieldText); err != nil && x.Text != "" {
		return Result{}, err
	}

	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	switch i := d.LineIndex(x.ID); {
	case i < 0:
		return Result{}, refuseField(NotFound, FieldChatMessage)
	case x.Text == "":
		d.Lines = slices.Delete(slices.Clone(d.Lines), i, i+1)
		d.IDs = slices.Delete(slices.Clone(d.IDs), i, i+1)
	case len(d.Text())-len(d.Lines[i])+len(x.Text) > MaxBody:
		return Result{}, refuseField(Busy, FieldDraft)
	default:
		d.Lines = slices.Replace(slices.Clone(d.Lines), i, i+1, x.Text)
	}

	return s.saveDraft(t, d), nil
}

// SaveDraft saves a draft from the browser, making it available on all the actor's devices. If it
// has nothing in it, it discards the draft. It fails with Conflict (Field "draft") if that
// would overwrite changes made elsewhere. The result's Seq is the new Draft.Version.
type SaveDraft struct {
	Ticket  uint64
	Text    string
	Note    string
	Version uint64   // Draft.Version that the page is based on; 0 = none
	Seen    uint64   // seq up to which the actor had seen the ticket when they began; see SetTicketState
	To      []string `since:"5"` // recipients shown on the page; empty = unchanged, or the defaults
	Also    string   `since:"5"` // Draft.Also

	Formatted bool `since:"7"` // as TicketEntry.Formatted

	Options   ReplyOptions `since:"8"`
	NoteFiles []string     `since:"8"`

	NoteMissingFile bool   `since:"9"`
	Page            uint64 `since:"9"` // random ID of the page load; 0 = unknown
}

// Limits on the number of addresses in Draft.To and the bytes in Draft.Also.
const (
	maxDraftRecipients = 100
	maxDraftAlsoLen    = 2000
)

func (x *SaveDraft) apply(s *state) (Result, error) {
	if err := firstError(checkBody(x.Text, FieldText, true), checkBody(x.Note, "note", true)); err != nil {
		return Result{}, err
	}

	to := firstN(validEmails(x.To), maxDraftRecipients)
	also := CutBytes(cleanLine(x.Also), maxDraftAlsoLen)
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	options := s.cleanOptions(x.Options)
	noteFiles := s.ownUploads(x.NoteFiles)
	if len(to) == 0 && !options.Chosen {
		to = d.To
		if len(d.Lines) == 0 {
			to = s.defaultRecipients(t)
		}
	}

	extendsStored := !d.boxesEmpty() && strings.Contains(x.Text, d.Text()) && strings.Contains(x.Note, d.Note) &&
		includesFiles(options.Files, d.Options.Files) && includesFiles(noteFiles, d.NoteFiles) &&
		mayExtendDraft(x.Version, x.Page, d.Page)
	sameContent := d.Text() == x.Text && d.Note == x.Note && d.Options.equal(options) && slices.Equal(d.NoteFiles, noteFiles) &&
		d.NoteMissingFile == x.NoteMissingFile
	sameHeader := SameAddresses(d.To, to) && d.Also == also && d.Formatted == x.Formatted
	switch {
	case d.Version != x.Version && !extendsStored:
		return Result{}, refuseField(Conflict, FieldDraft)
	case sameContent && (sameHeader || (x.Text == "" && !options.Chosen)):
		return Result{Seq: d.Version, Ticket: t.Number}, nil
	}

	keepsLines := x.Text != "" && x.Text == d.Text()
	if !keepsLines {
		d.setText(x.Text)
	}

	d.Note = x.Note
	d.To = to
	d.Also = also
	d.Formatted = x.Formatted
	d.Options = options
	d.ShownIn = nil
	d.NoteFiles = noteFiles
	d.NoteMissingFile = x.NoteMissingFile

	d.Seen = cmp.Or(x.Seen, d.Seen)
	result := s.saveDraft(t, d)
	if d.boxesEmpty() {
		result.Seq = 0
	} else if x.Page != 0 {
		d.Page = x.Page
		put(s, d)
	}
	return result, nil
}

// dropSent calls drop to clear the sent part of the actor's draft. It does nothing if the draft no
// longer has the given version, so that edits made elsewhere survive.
func (s *state) dropSent(t *Ticket, version uint64, drop func(*Draft)) {
	me := s.staffActor()
	if version == 0 || me == "" {
		return
	}
	if d := get[Draft](s, draftKey(me, t.Number)); d != nil && d.Version == version {
		drop(d)
		s.saveDraft(t, d)
	}
}

// confirmDraft records the recipients that were shown to the actor for their draft. If the draft has
// the given version, its options were shown too.
func (s *state) confirmDraft(t *Ticket, to []string, version uint64) {
	d := get[Draft](s, draftKey(s.staffActor(), t.Number))
	if d == nil {
		return
	}

	d = withAudience(s.tx, t, d)
	current := version != 0 && version == d.Version
	undecided := needsRecipients(t, d)
	switch {
	case undecided != (len(to) == 0): // only a draft that needs recipients is shown without any
	case current && (undecided || SameAddresses(to, d.recipients(s.withMerged(t)))):
		if !undecided {
			d.To = to
		}
		d.Options.Files = s.ownUploads(d.Options.Files)
		d.ShownIn = firstN(append([]string{s.env.Actor.Session}, d.ShownIn...), maxShownIn)
		put(s, d)
	case !d.Options.Chosen && allParticipate(s.withMerged(t), to):
		d.To = to
		d.Also = ""
		put(s, d)
	}
}

// SendDraft sends the actor's draft to Reader.DraftRecipients. It fails with NewerMessage if the
// ticket has entries that the actor hasn't seen, and with Conflict if they were shown other
// recipients, or this session has not shown the draft's options. MarkTicketRead acknowledges either.
type SendDraft struct {
	Ticket uint64
	State  TicketState // as ReplyTicket.State
	Quote  QuoteChoice `since:"7"`
	To     string      `since:"9"` // space-separated addresses; set if and only if Reader.NeedsRecipients
}

func (x *SendDraft) apply(s *state) (Result, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if len(d.Lines) == 0 {
		return Result{}, refuseField(NotFound, FieldDraft)
	}
	if err := s.checkSeen(t, d.Seen); err != nil {
		return Result{}, err
	}

	chosen := strings.Fields(x.To)
	if needsRecipients(t, d) != (len(chosen) > 0) {
		return Result{}, refuseField(Conflict, FieldRecipients)
	}
	if len(chosen) > 0 {
		d.To = chosen
		d.Options.Cc = nil
	}

	emailed := t.Email != "" || (!t.BySMS() && hasOtherRecipients(s.tx, t))
	if emailed {
		if err := checkRecipientsSeen(d.To, d.recipients(s.withMerged(t))); err != nil {
			return Result{}, err
		}
	}

	if d.NeedsReview(s.env.Actor.Session) {
		return Result{}, refuseField(Conflict, FieldRecipients)
	}

	send := ReplyWithFiles{Files: d.Options.Files, Reply: ReplyTicket{
		Ticket:    t.Number,
		Text:      d.Text(),
		Cc:        d.Options.Cc,
		State:     cmp.Or(x.State, draftStatus(s.tx, t, d.Account, d.Text(), d.Options)),
		Quote:     cmp.Or(x.Quote, d.Options.Quote),
		Formatted: d.Formatted,
		Holding:   d.Options.Holding,
	}}
	if d.Options.Chosen {
		send.Reply.To = d.To
	}

	d.clearReply()
	s.saveDraft(t, d)
	return send.apply(s)
}

// DiscardDraft deletes the reply in the actor's draft, or only its last line if Last is set. If the
// actor has lost access to the ticket, it deletes the whole draft.
type DiscardDraft struct {
	Ticket uint64
	Last   bool
	File   string `since:"9"` // remove only this file
}

func (x *DiscardDraft) apply(s *state) (Result, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if lost := get[Draft](s, draftKey(s.staffActor(), x.Ticket)); err != nil && lost != nil {
		remove(s, lost)
		return Result{}, nil
	}
	if err != nil {
		return Result{}, err
	}
	if !d.HasReply() {
		return Result{}, refuseField(NotFound, FieldDraft)
	}

	switch {
	case x.File != "" && !slices.Contains(d.Options.Files, x.File):
		return Result{}, refuseField(NotFound, FieldFile)
	case x.File != "":
		d.Options.Files = withoutString(d.Options.Files, x.File)
	case x.Last && (len(d.Lines) > 1 || (len(d.Lines) == 1 && len(d.Options.Files) > 0)):
		d.Lines = d.Lines[:len(d.Lines)-1]
	case x.Last:
		d.Lines = nil // first, so that Omitted is kept
		d.clearReply()
	default:
		d.clearReply()
	}
	return s.saveDraft(t, d), nil
}

// SetTicketTyping turns the actor's typing indicator in a ticket on or off. XMPP clients report typing
// before there is any text.
type SetTicketTyping struct {
	Ticket uint64
	On     bool
}

func (x *SetTicketTyping) apply(s *state) (Result, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	duration := time.Duration(0)
	if x.On {
		duration = composingTimeout
	}

	s.emitTicketTyping(t, d, duration)
	putOrRemove(s, d, x.On || !d.empty())
	return Result{Ticket: t.Number}, nil
}

// Typist is a staff member who is typing in a ticket.
type Typist struct {
	Account string
	Until   Time // when the typing indicator expires
}

// Typists lists the staff other than the actor who are typing in a ticket, sorted by account.
func (r Reader) Typists(t *Ticket, now Time) (out []Typist) {
	for _, d := range scan[Draft](r.src, Range{Index: byChat, Prefix: string(ticketKey(t.Number))}) {
		if d.Typing > now && !(r.who.Kind == StaffKind && d.Account == r.who.ID) {
			out = append(out, Typist{d.Account, d.Typing})
		}
	}
	return out
}

// DraftAuthors lists the colleagues who have an unsent reply or note in a ticket.
func (r Reader) DraftAuthors(ticket uint64) (accounts []string) {
	t, err := r.Ticket(ticket)
	if err != nil || r.who.Kind != StaffKind {
		return nil
	}

	for _, d := range scan[Draft](r.src, Range{Index: byChat, Prefix: string(t.key())}) {
		if d.HasContent() && d.Account != r.who.ID {
			accounts = append(accounts, d.Account)
		}
	}
	return accounts
}

// Draft returns the actor's draft in a ticket, or NotFound if it is missing or empty.
func (r Reader) Draft(ticket uint64) (*Draft, error) {
	if r.who.Kind != StaffKind {
		return nil, refuseField(NotFound, FieldDraft)
	}

	t, err := r.Ticket(ticket)
	if err != nil {
		return nil, err
	}

	d, err := readOne[Draft](r, draftKey(r.who.ID, t.Number), FieldDraft)
	if err != nil {
		return nil, err
	}
	if d.empty() {
		return nil, refuseField(NotFound, FieldDraft)
	}
	return withAudience(r.src, t, d), nil
}

// Drafts lists the actor's drafts by the numbers of their tickets, at most limit (0 = all).
func (r Reader) Drafts(limit int) (out []*Draft) {
	if r.who.Kind != StaffKind {
		return nil
	}

	for d := range each[Draft](r.src, Range{Prefix: string(staffKey(r.who.ID))}) {
		if !d.HasContent() {
			continue
		}
		out = append(out, d)
		if len(out) == limit {
			break
		}
	}

	return out
}

// checkDraftVersion returns Conflict (Field "draft") if a message comes from a version of a draft that
// has since been changed, sent or discarded. Version 0 means that it comes from no draft.
func checkDraftVersion(version, current uint64) error {
	if version != 0 && version != current {
		return refuseField(Conflict, FieldDraft)
	}
	return nil
}

// mayExtendDraft reports whether a page may add to a draft without naming its current version. A page
// that is unloading may save again before it learns the version of its previous save. Any other page
// would bring back what has been removed.
func mayExtendDraft(version, page, savedBy uint64) bool {
	unversioned := version == 0 && page == 0
	return unversioned || (page != 0 && page == savedBy)
}
