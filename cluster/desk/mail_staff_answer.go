// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// NotSentReason is why a staff member's emailed reply was not sent to the patron. It is stored in
// the What field of the resulting note.
type NotSentReason string

// The reasons. Those up to NotSentPermission also apply to emailed notes.
const (
	NotSentAuto       NotSentReason = "staff-auto"       // it is an automatic message
	NotSentOff        NotSentReason = "staff-off"        // replying by email is disabled
	NotSentToken      NotSentReason = "staff-token"      // the reply address is no longer valid
	NotSentSender     NotSentReason = "staff-sender"     // From is not the owner of the reply address
	NotSentUnverified NotSentReason = "staff-unverified" // the sender is not authenticated
	NotSentPermission NotSentReason = "staff-rights"     // the sender may not reply to the ticket
	NotSentNewer      NotSentReason = "staff-newer"      // the ticket has unseen messages; saved as a draft
	NotSentRecipients NotSentReason = "staff-recipients" // the recipients have changed; saved as a draft
	NotSentMerged     NotSentReason = "staff-merged"     // the ticket was merged into another patron's
	NotSentForward    NotSentReason = "staff-forward"    // the notification was about a forward
	NotSentAddress    NotSentReason = "staff-address"    // the patron has no address
	NotSentSMS        NotSentReason = "staff-sms"        // the patron is answered by SMS
	NotSentDoubtful   NotSentReason = "staff-doubtful"   // the patron's address may be forged
	NotSentEmpty      NotSentReason = "staff-empty"      // it has no text
	NotSentLong       NotSentReason = "staff-long"       // the text is too long
	NotSentFiles      NotSentReason = "staff-files"      // its files are too many or too large
	NotSentQuote      NotSentReason = "staff-quote"      // the quoted notification can't be separated from the reply

	NotSentMention     NotSentReason = "staff-mention"     // it mentions a colleague as @name
	NotSentColleague   NotSentReason = "staff-colleague"   // To lacks the patron, and has a colleague or lacks the desk
	NotSentPlaceholder NotSentReason = "staff-placeholder" // it has a saved reply's unfilled placeholder
	NotSentCommand     NotSentReason = "staff-command"     // one of its lines is a bot command

	NotSentAsForward NotSentReason = "staff-as-forward" // it forwards the notification, and To lacks the patron
	NotSentNoReply   NotSentReason = "staff-no-reply"   // it replies to a StaffBounced or StaffHeld notice
	NotSentFlood     NotSentReason = "staff-flood"      // its author has exceeded the flood limit
)

// Reasons that only a StaffNotice has. They tell the owner of a reply address about an email that may
// not be theirs.
const (
	NotSentOtherAddress NotSentReason = "staff-other-address" // for NotSentSender
	NotSentInternal     NotSentReason = "staff-internal"      // for NotSentUnverified, if TrustInternalSetting would have helped
)

// StaffFile is an attachment of an emailed staff reply. A majority of the nodes has its content.
type StaffFile struct {
	ID   string // becomes File.ID; chosen by the proposer
	Hash string
	Name string
	Type string
	Size uint64

	Width uint64 `since:"15"` // in pixels, at which the email shows a picture; 0 = not stated
}

// IngestStaffMail files an email sent to a reply address, which identifies one staff member and one
// ticket. It is sent on to the patron like a reply from the ticket's page if the desk allows that,
// From is the staff member's address, the provider authenticated it, and they may reply to the
// ticket. Otherwise it becomes a note with the reason.
//
// The result's Value is as for IngestMail.
type IngestStaffMail struct {
	Mail    IngestMail // Text excludes the quoted notification
	Ticket  uint64
	Number  uint64        // the StaffMail.Number in the reply address
	Proven  bool          // the provider says that DMARC passed
	Note    bool          // it is an internal note
	Wrong   NotSentReason // a problem found by the front end, if any
	Files   []StaffFile
	Answers []string `since:"4"` // the referenced Message-IDs, parent first
}

func (x *IngestStaffMail) fileHashes() []string {
	all := x.Mail.fileHashes()
	for _, f := range x.Files {
		all = append(all, f.Hash)
	}
	return all
}

func (x *IngestStaffMail) apply(s *state) (Result, error) {
	if err := checkShort(string(x.Wrong), "wrong", 32); err != nil {
		return Result{}, err
	}
	files, err := x.files(s)
	if err != nil {
		return Result{}, err
	}
	return x.Mail.receiveOnce(s, func() Result { return x.receive(s, files) })
}

// files validates the attachments and returns their File records.
func (x *IngestStaffMail) files(s *state) ([]*File, error) {
	var size uint64
	var out []*File
	for _, f := range x.Files {
		file, err := s.newFile(f.ID, f.Hash, f.Name, f.Type, f.Size, MaxFile)
		if err != nil {
			return nil, err
		}

		file.Width = f.Width
		size += f.Size
		if size > MaxAttachedBytes || len(out) == MaxAttachedFiles {
			return nil, refuseField(Invalid, FieldFiles)
		}
		out = append(out, file)
	}

	return out, nil
}

func (x *IngestStaffMail) receive(s *state, files []*File) Result {
	t := s.ticketForMail(x.Ticket)
	if t == nil {
		return s.receiveMail(&x.Mail)
	}

	for _, m := range s.sameMessageID(&x.Mail) { // don't send a duplicate on to the patron
		if m.From == lower(x.Mail.From) && s.now.Sub(m.At) < duplicateWindow {
			return Result{Ticket: m.Ticket, Entry: m.Entry, Value: ResultVariant}
		}
	}

	p := s.staffByMailNumber(x.Number)
	why := x.checkSender(s, t, p)
	if why == "" && !x.Note {
		why = x.checkAnswer(s)
		if why == "" {
			return x.answer(s, t, p, files)
		}
	}

	return x.fileAsNote(s, t, why)
}

// checkSender authenticates and authorizes the email as coming from p, the owner of the reply address. It
// returns "" on success.
func (x *IngestStaffMail) checkSender(s *state, t *Ticket, p *Staff) NotSentReason {
	flood, _ := s.countMail(&x.Mail)
	fromOwner := p != nil && x.Proven && sameAddress(p.Email, x.Mail.From)

	switch {
	case x.Mail.Kind != MailHuman || (flood && !fromOwner): // the owner is told of a flood
		return NotSentAuto
	case p == nil || p.Disabled:
		return NotSentToken
	case !sameAddress(p.Email, x.Mail.From):
		return NotSentSender
	case !x.Proven:
		return NotSentUnverified
	case !s.staffMailOn():
		return NotSentOff
	case !s.mayAnswer(p, t):
		return NotSentPermission
	case flood && !x.Note:
		return NotSentFlood
	}

	return ""
}

// checkAnswer returns the reason why an authenticated staff reply can't go to the patron, or "".
func (x *IngestStaffMail) checkAnswer(s *state) NotSentReason {
	own := s.loadTicket(x.Ticket)
	switch {
	case own.Parent != 0:
		return NotSentForward
	case own.BySMS():
		return NotSentSMS
	case own.Email == "":
		return NotSentAddress
	case own.Doubtful(find[TicketEntry](s, Range{Prefix: string(own.key())})):
		return NotSentDoubtful
	case x.Mail.Truncated:
		return NotSentLong
	case x.Wrong != "":
		return x.Wrong
	case x.Mail.Text == "":
		return NotSentEmpty
	}

	return ""
}

// answer sends the mail's text to the patron, as if it had been written on the ticket's page.
func (x *IngestStaffMail) answer(s *state, t *Ticket, p *Staff, files []*File) Result {
	node := s.env.Actor
	defer func() { s.env.Actor = node }()

	s.env.Actor = StaffActor(p.Account, "")
	seen, named := x.notifiedState(s, x.Mail.From)
	own := s.loadTicket(x.Ticket)
	to := own.Ticked() // excludes the patrons of merged tickets
	var why NotSentReason

	switch {
	case s.checkSeen(t, seen) != nil:
		why = NotSentNewer
	case checkRecipientsSeen(named, to) != nil || isGroup(own.Email, own.Others):
		why = NotSentRecipients
	}

	if why != "" {
		d := s.draft(t, p.Account)
		mixed := mixedAudience(t, d, &Draft{Lines: []string{x.Mail.Text}, To: named})
		choseOthers := !d.HasReply() && d.Options.Chosen && !SameAddresses(d.To, named)
		if choseOthers { // so the author is asked for the recipients again
			mixed = slices.Concat(d.To, named)
		}

		if d.addFor(x.Mail.Text, named) {
			d.unaddress(mixed)
			d.Seen = seen
			s.addEmailedFiles(d, files)
			s.storeDraft(t, d)
		}
		return x.fileAsNote(s, t, why)
	}

	answer := &ReplyTicket{Ticket: t.Number, Text: x.Mail.Text, State: TicketPending, To: to}
	result, err := answer.apply(s)
	if err != nil { // the web form would refuse it too
		return x.fileAsNote(s, t, NotSentPermission)
	}

	s.dropRefusedDraft(t, p.Account)
	e := get[TicketEntry](s, entryKey(result.Ticket, result.Entry))
	e.Email = x.Mail.From
	e.Auth = x.Mail.Auth
	e.Blob = x.Mail.Blob
	e.BlobSize = x.Mail.BlobSize
	e.MayRepeat = x.Mail.MayRepeat
	e.CharsetAssumed = x.Mail.CharsetAssumed
	s.setTrimmed(e, x.Mail.Trimmed)
	put(s, e)

	if len(files) > 0 {
		files = slices.DeleteFunc(files, func(f *File) bool { return get[File](s, f.key()) != nil })
		for _, f := range files {
			f.Owner = p.Account
			f.At = s.now
			put(s, f)
		}
		s.attachFiles(e.Ticket, e.N, files)
	}

	s.rememberMail(&x.Mail, e.Ticket, e.N)
	result.Value = ResultAnswer
	return result
}

// dropRefusedDraft discards the draft saved from an account's refused email reply, now that they have
// replied again. A draft that they have edited is kept.
func (s *state) dropRefusedDraft(t *Ticket, account string) {
	d := get[Draft](s, draftKey(account, t.Number))
	if d == nil {
		return
	}

	for _, e := range newestEntries(s.tx, t) {
		if e.becameDraftOf(account) && e.Text == d.Text() {
			d.Lines = nil
			emailed := s.takeEmailedFiles(d, e)
			s.storeDraft(t, d)
			s.removeUploads(emailed)
			return
		}
	}
}

// becameDraftOf reports whether e is an account's refused email reply, whose text was added to their draft.
func (e *TicketEntry) becameDraftOf(account string) bool {
	return (e.What == string(NotSentNewer) || e.What == string(NotSentRecipients)) && e.By == account
}

// notifiedState returns what the author knew from the notification that they reply to: the last seq and the
// recipients that it listed. If the reply references no notification, seen is the newest one's, and
// named is set only if all agree. A notification without recipients implies the requester.
func (x *IngestStaffMail) notifiedState(s *state, author string) (seen uint64, named []string) {
	requester := []string{s.loadTicket(x.Ticket).Email}
	named = requester
	found := false

	recent := Range{Index: byChat, Prefix: string(ticketKey(x.Ticket)), Desc: true, Limit: maxNewEntries}
	for _, m := range find[MailOut](s, recent) {
		if len(m.Named) == 0 {
			m.Named = requester
		}

		switch {
		case m.Purpose != MailStaff || !containsAddress(m.To, author):
			continue
		case slices.Contains(x.Answers, m.MessageID):
			return m.Seen, m.Named
		case !found:
			named = m.Named
		case !SameAddresses(named, m.Named):
			named = nil
		}

		seen = max(seen, m.Seen)
		found = true
	}

	if len(x.Answers) > 0 { // the referenced notification has expired
		return seen, nil
	}
	return seen, named
}

// fileAsNote files the email as an internal note. If it was a refused reply, the ticket is marked unread,
// and its author may be notified.
func (x *IngestStaffMail) fileAsNote(s *state, t *Ticket, why NotSentReason) Result {
	e := x.Mail.entry()
	e.Kind = EntryNote
	e.From = FromStaff
	e.MessageID = ""
	e.What = string(why)
	e.Auto = why == NotSentAuto
	if x.Proven {
		e.By = s.staffWithAddress(x.Mail.From)
	}
	if why != "" && !e.Auto {
		t.Unread++
	}

	result := s.addEntry(t, e)
	result.Value = ResultNote
	s.rememberMail(&x.Mail, t.Number, result.Entry)

	author := e.By
	if why == NotSentUnverified && t.BySMS() && !x.Note {
		// Authentication would not have helped, so the owner of the reply address is told regardless.
		if owner := s.staffByMailNumber(x.Number); s.mayAnswer(owner, t) {
			author = owner.Account
			why = NotSentSMS
		}
	}

	if why != "" && !e.Auto && author != "" && s.allowAutomaticMail(x.Mail.From, maxNotSentPerHour, maxNotSentPerDay) {
		// Use the original ticket, so that a retry reaches the same people even after a merge.
		n := &StaffNotice{Ticket: x.Ticket, Account: author, Kind: StaffNotSent, Entry: result.Entry, Why: why, At: s.now}
		if why == NotSentNewer {
			n.Seen, _ = x.notifiedState(s, x.Mail.From)
		}
		n.AtLimit = s.atNotSentLimit(x.Mail.From)
		put(s, n)
	}
	if author == "" {
		x.notifyOwner(s, t, result.Entry, why)
	}

	return result
}

// notifyOwner tells the owner of the reply address that an email whose author is unknown became a note.
func (x *IngestStaffMail) notifyOwner(s *state, t *Ticket, note uint64, why NotSentReason) {
	if x.Note || (why != NotSentSender && why != NotSentUnverified) {
		return
	}

	owner := s.staffByMailNumber(x.Number)
	if owner.Email == "" || !s.mayAnswer(owner, t) || !s.allowAutomaticMail(owner.Email, maxNotSentPerHour, maxNotSentPerDay) {
		return
	}

	switch {
	case why == NotSentSender:
		why = NotSentOtherAddress
	case x.Wrong == NotSentInternal && s.staffMailOn():
		why = NotSentInternal
	}

	seen, _ := x.notifiedState(s, owner.Email)
	put(s, &StaffNotice{
		Ticket: x.Ticket, Account: owner.Account, Kind: StaffNotSent, Entry: note, Why: why, At: s.now, Seen: seen,
		AtLimit: s.atNotSentLimit(owner.Email),
	})
}

// atNotSentLimit returns StaffNotice.AtLimit for the notice that was just counted against an address.
func (s *state) atNotSentLimit(email string) bool {
	return s.sender(email).atLimit(s.now, maxNotSentPerHour, maxNotSentPerDay)
}

// Hourly and daily limits on "not sent" notifications per address.
const (
	maxNotSentPerHour = 10
	maxNotSentPerDay  = 50
)
