// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// NotSentReason says why a mail by a member of staff did not go to the patron. The entry that was made of it has the word as its What.
type NotSentReason string

// The reasons. Up to NotSentRights they hold for notes too.
const (
	NotSentAuto       NotSentReason = "staff-auto"       // a program wrote it
	NotSentOff        NotSentReason = "staff-off"        // the desk doesn't take answers by e-mail
	NotSentToken      NotSentReason = "staff-token"      // the address that it came to holds no longer
	NotSentSender     NotSentReason = "staff-sender"     // it isn't from the address of whom the token belongs to
	NotSentUnverified NotSentReason = "staff-unverified" // nobody vouches for its sender
	NotSentRights     NotSentReason = "staff-rights"     // its writer can't answer the ticket
	NotSentNewer      NotSentReason = "staff-newer"      // something has come in that its writer hasn't seen; it is their draft
	NotSentRecipients NotSentReason = "staff-recipients" // answers go to others than the mail named that it answers; it is their draft
	NotSentMerged     NotSentReason = "staff-merged"     // the ticket goes on in one of somebody else's
	NotSentAddress    NotSentReason = "staff-address"    // the patron has no address
	NotSentDoubtful   NotSentReason = "staff-doubtful"   // the patron's own address is in doubt
	NotSentEmpty      NotSentReason = "staff-empty"      // it has no text
	NotSentLong       NotSentReason = "staff-long"       // … or more than the desk takes
	NotSentFiles      NotSentReason = "staff-files"      // its files are too many or too large
	NotSentQuote      NotSentReason = "staff-quote"      // what the desk wrote to its staff can't be told from the answer
)

// StaffFile is a file that was attached to an answer by e-mail. A majority has its bytes.
type StaffFile struct {
	ID   string // as File.ID; the proposer makes it
	Hash string
	Name string
	Type string
	Size uint64
}

// IngestStaffMail receives a mail to a reply address, which belongs to one member of staff and one ticket. It becomes their answer to the
// patron, as if it had been written on the ticket's page, if all of this holds: the desk allows it, the mail is from their address, the
// provider vouches for that, and they may answer the ticket. Else it becomes a note that says why.
//
// The reply's Value is as IngestMail's, or "answer".
type IngestStaffMail struct {
	Mail    IngestMail // Text is what its writer wrote, without anything that the desk sent them
	Ticket  uint64
	Number  uint64 // of whom the address belongs to: StaffMail.Number
	Proven  bool   // the provider says that DMARC passed
	Note    bool   // it is for colleagues only
	Wrong   NotSentReason
	Files   []StaffFile
	Answers []string `since:"4"` // the Message-IDs that it answers, the nearest first
}

func (x *IngestStaffMail) refers() []string {
	all := x.Mail.refers()
	for _, f := range x.Files {
		all = append(all, f.Hash)
	}
	return all
}

func (x *IngestStaffMail) apply(s *state) (Reply, error) {
	if err := checkShort(string(x.Wrong), "wrong", 32); err != nil {
		return Reply{}, err
	}
	files, err := x.files()
	if err != nil {
		return Reply{}, err
	}
	return x.Mail.receiveOnce(s, func() Reply { return x.receive(s, files) })
}

// files makes the records of the attached files.
func (x *IngestStaffMail) files() ([]*File, error) {
	var size uint64
	var out []*File
	for _, f := range x.Files {
		file, err := newFile(f.ID, f.Hash, f.Name, f.Type, f.Size)
		if err != nil {
			return nil, err
		}
		if size += f.Size; size > MaxAttachedBytes || len(out) == MaxAttachedFiles {
			return nil, refuseField(Invalid, "files")
		}
		out = append(out, file)
	}
	return out, nil
}

func (x *IngestStaffMail) receive(s *state, files []*File) Reply {
	t := s.ticketForMail(x.Ticket)
	if t == nil {
		return s.receiveMail(&x.Mail)
	}
	for _, m := range s.sameMessageID(&x.Mail) { // nobody is answered twice
		if m.From == lower(x.Mail.From) && s.now.Sub(m.At) < variantLife {
			return Reply{Ticket: m.Ticket, Entry: m.Entry, Value: "variant"}
		}
	}
	p := s.staffByMailNumber(x.Number)
	why := x.judge(s, t, p)
	if why == "" && !x.Note {
		if why = x.judgeAnswer(s, t); why == "" {
			return x.answer(s, t, p, files)
		}
	}
	return x.note(s, t, why)
}

// judge says why a mail can't be from the member of staff whom its reply address belongs to; "" = it can.
func (x *IngestStaffMail) judge(s *state, t *Ticket, p *Staff) NotSentReason {
	flood, _ := s.countMail(&x.Mail)
	switch {
	case x.Mail.Kind != MailHuman || flood:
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
		return NotSentRights
	}
	return ""
}

// judgeAnswer says why a genuine mail from staff doesn't go to the patron; "" = it does.
func (x *IngestStaffMail) judgeAnswer(s *state, t *Ticket) NotSentReason {
	own := s.loadTicket(x.Ticket)
	switch {
	case s.meta.Level >= level4:
		t = own
	case t.Email == "":
		return NotSentAddress
	case own.Number != t.Number && !sameAddress(own.Email, t.Email):
		return NotSentMerged
	}
	switch {
	case t.Email == "":
		return NotSentAddress
	case t.Doubtful(find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number))})):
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
func (x *IngestStaffMail) answer(s *state, t *Ticket, p *Staff, files []*File) Reply {
	node := s.env.Actor
	defer func() { s.env.Actor = node }()
	s.env.Actor = StaffActor(p.Account, "")
	seen, named := x.told(s)
	own := s.loadTicket(x.Ticket)
	to := own.Ticked() // nobody whose ticket was merged with theirs
	var why NotSentReason
	switch {
	case s.checkSeen(t, seen) != nil:
		why = NotSentNewer
	case s.checkNamed(named, to) != nil || isGroup(own.Email, own.Others):
		why = NotSentRecipients
	}
	if why != "" {
		if d := s.draft(t, p.Account); d.addFor(x.Mail.Text, named) {
			d.Seen = seen
			s.storeDraft(t, d)
		}
		return x.note(s, t, why)
	}
	answer := &ReplyTicket{Ticket: t.Number, Text: x.Mail.Text, State: TicketPending}
	if s.meta.Level >= level4 {
		answer.To = to
	}
	reply, err := answer.apply(s)
	if err != nil { // the page would refuse it too
		return x.note(s, t, NotSentRights)
	}
	s.dropRefused(t, p.Account)
	e := get[TicketEntry](s, entryKey(reply.Ticket, reply.Entry))
	e.Email, e.Auth, e.Blob, e.BlobSize = x.Mail.From, x.Mail.Auth, x.Mail.Blob, x.Mail.BlobSize
	put(s, e)
	if len(files) > 0 {
		files = slices.DeleteFunc(files, func(f *File) bool { return get[File](s, f.key()) != nil })
		for _, f := range files {
			f.Owner, f.At = p.Account, s.now
			put(s, f)
		}
		s.attachFiles(e.Ticket, e.N, files)
	}
	s.rememberMail(&x.Mail, e.Ticket, e.N)
	reply.Value = "answer"
	return reply
}

// dropRefused drops the draft that was made of somebody's last answer by e-mail, because they have answered anew. What they have changed in it
// since stays.
func (s *state) dropRefused(t *Ticket, account string) {
	d := get[Draft](s, draftKey(account, t.Number))
	if d == nil {
		return
	}
	for _, e := range newestEntries(s.tx, t) {
		if (e.What == string(NotSentNewer) || e.What == string(NotSentRecipients)) && e.By == account && e.Text == d.Text() {
			d.Lines = nil
			s.storeDraft(t, d)
			return
		}
	}
}

// told returns how far the writer had seen the ticket, and whom they had seen named: what the mail told that they answer. If they don't say
// which that is, they have seen the newest, and people are named only if all agree. A mail without recipients names the requester.
func (x *IngestStaffMail) told(s *state) (seen uint64, named []string) {
	requester := []string{s.loadTicket(x.Ticket).Email}
	named, found := requester, false
	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(ticketKey(x.Ticket)), Desc: true, Limit: maxNewEntries}) {
		if len(m.Named) == 0 {
			m.Named = requester
		}
		switch {
		case m.Purpose != MailStaff || !contains(m.To, x.Mail.From):
			continue
		case slices.Contains(x.Answers, m.MessageID):
			return m.Seen, m.Named
		case !found:
			named = m.Named
		case !SameAddresses(named, m.Named):
			named = nil
		}
		seen, found = max(seen, m.Seen), true
	}
	if len(x.Answers) > 0 { // the desk keeps it no longer
		return seen, nil
	}
	return seen, named
}

// note adds a mail as a note for colleagues. One that its writer meant for the patron is unread, and they are told if they are who they
// say.
func (x *IngestStaffMail) note(s *state, t *Ticket, why NotSentReason) Reply {
	e := x.Mail.entry()
	e.Kind, e.From, e.MessageID, e.What, e.Auto = EntryNote, FromStaff, "", string(why), why == NotSentAuto
	if x.Proven {
		e.By = s.staffWithAddress(x.Mail.From)
	}
	if why != "" && !e.Auto {
		t.Unread++
	}
	reply := s.addEntry(t, e)
	reply.Value = "note"
	s.rememberMail(&x.Mail, t.Number, reply.Entry)
	if why != "" && !e.Auto && e.By != "" && s.allowAutomaticMail(x.Mail.From, notSentHour, notSentDay) {
		n := &StaffNotice{Ticket: t.Number, Account: e.By, Kind: StaffNotSent, Entry: reply.Entry, Why: why, At: s.now}
		if s.meta.Level >= level5 { // the next try is for the same people, whatever their ticket was merged into
			n.Ticket = x.Ticket
		}
		if why == NotSentNewer {
			n.Seen, _ = x.told(s)
		}
		put(s, n)
	}
	return reply
}

// Limits on the mails that say "not sent" to one address, in an hour and in a day.
const (
	notSentHour = 10
	notSentDay  = 50
)
