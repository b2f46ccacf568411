// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// EntryKind is the type of a ticket entry.
type EntryKind string

// The kinds of entry.
const (
	EntryPublic  EntryKind = "public"   // a patron's question as typed, or a staff reply sent by email
	EntryNote    EntryKind = "note"     // staff only
	EntryMailIn  EntryKind = "mail-in"  // a received email
	EntryMailOut EntryKind = "mail-out" // an automatic email; the front end generates its text
	EntrySystem  EntryKind = "system"   // an event, identified by What
)

// HeldReason is the reason why an entry awaits moderation by staff. A held entry has no effect and
// triggers no email.
type HeldReason string

// The reasons.
const (
	NotHeld           HeldReason = ""
	HeldUnverified    HeldReason = "unverified"  // the sender's address may be forged
	HeldUnknownSender HeldReason = "someone-new" // valid token, but the sender is not a participant
	HeldDismissed     HeldReason = "dismissed"   // rejected by staff
)

// MailState is the delivery state of an outgoing email.
type MailState string

// The delivery states. OutClaimed and OutDataSent are internal to the sender and never appear on an
// entry.
const (
	OutNone           MailState = ""
	OutToCompose      MailState = "wanted"   // waiting for the leader's mail bridge to compose it
	OutQueued         MailState = "queued"   // composed and waiting to be sent
	OutClaimed        MailState = "claimed"  // a leader is sending it
	OutDataSent       MailState = "dot"      // the final dot of SMTP DATA is being sent; the outcome is unknown
	OutSent           MailState = "sent"     // accepted by a server
	OutDeferred       MailState = "deferred" // it will be tried again
	OutFailed         MailState = "failed"   // permanently rejected or bounced
	OutOutcomeUnknown MailState = "unsure"   // connection lost at the final dot; the Sent folder may show the outcome
	OutUndone         MailState = "undone"   // withdrawn before sending
)

// MailPurpose is the kind of email that an entry requests.
type MailPurpose string

// The purposes.
const (
	MailAnswer MailPurpose = "answer" // a reply by staff
	MailAck    MailPurpose = "ack"    // automatic acknowledgement with the ticket number
)

// TicketEntry is one entry of a ticket. Entries are numbered 1..n within their ticket.
type TicketEntry struct {
	// Identity.
	Ticket    uint64
	N         uint64
	Seq       uint64 // sequence number of its EntryAdded event
	At        Time
	Kind      EntryKind
	WrittenIn []uint64 `since:"9"` // for a jointEntry that an erasure has moved, the tickets of its thread

	// The author.
	From  From
	By    string `departure:"history"` // account, when staff wrote or typed it
	Name  string `text:"name"`         // sender's display name; untrusted
	Email string `text:"address"`      // sender's address

	// Content.
	Subject    string      `text:"words" since:"5"` // the email's subject
	Text       string      `text:"words"`
	Formatted  bool        `since:"7"` // Text has markup for bold, links and lists; otherwise it is literal
	Truncated  bool        // the rest of the text is in Blob
	Trimmed    string      `text:"words" since:"9"` // IngestMail.Trimmed; never quoted, forwarded or indexed
	Answers    PreChatSpan `since:"6"`              // the part of Text that answers pre-chat questions
	Files      []MailFile
	Copied     []CopiedFile `since:"7"`  // see ForwardIncludedEntry
	DraftReply bool         `since:"18"` // a note whose text and files are its author's unsent reply

	// Threading and addresses of an email.
	MessageID  string         `text:"id"`           // incoming or outgoing, with angle brackets
	References []string       `text:"id" since:"4"` // Message-IDs of others' earlier emails in the thread
	Cc         []string       `text:"address"`      // other recipients of an incoming email, which staff can add
	Others     []OtherAddress `since:"5"`           // other addresses in the email
	Recipients []string       `text:"address"`      // recipients of an outgoing email, fixed at creation
	Aside      bool           `since:"5"`           // a reply that isn't to the requester, or a held response to one

	// The original of an incoming message.
	Blob     string // hash of the raw email
	BlobSize uint64
	Variants []string // hashes of other copies of the same email
	Date     Time     `since:"11"` // IngestMail.Date; see ArrivedLate
	Sent     Time     `since:"8"`  // IngestSMS.Sent; see WrittenAt

	// Set once a redaction or erasure has deleted the original email; see ticket_original.go.
	OriginalGone bool         `since:"8"`
	Saved        []FileSource `since:"8"` // parallel to Files

	// What was found in an incoming email.
	Auto           bool // automatically generated email
	Auth           AuthState
	Held           HeldReason
	Problems       []string // problems found while parsing the email
	PassedOn       bool     `since:"4"`  // IngestMail.PassedOn
	NewSubject     bool     `since:"5"`  // IngestMail.NewSubject
	Inline         bool     `since:"5"`  // IngestMail.Inline
	RemotePictures uint64   `since:"7"`  // IngestMail.RemotePictures
	CharsetAssumed bool     `since:"17"` // IngestMail.CharsetAssumed
	NewSender      bool     `since:"17"` // accepting this email, or an earlier one, added its sender to the ticket as a default recipient

	// DeselectedSeq is set if accepting a NewSender's email deselected a Cc, or if it is a later email of
	// theirs and omits a participant. It is the seq from which the email is news again, for staff who are
	// writing a reply.
	DeselectedSeq uint64 `since:"17"`

	// Masking and redaction.
	CardMasked  bool `since:"7"` // a payment card number was removed from Text
	QuoteMasked bool `since:"9"` // IngestMail.QuoteMasked
	MayRepeat   bool `since:"9"` // see IngestMail.MayRepeat and flagRepeats

	// An outgoing message.
	Mail      MailState
	Purpose   MailPurpose
	MailID    uint64      // the MailOut, once composed
	HoldUntil Time        // deadline for withdrawing the email
	MayExpire bool        `since:"17"` // see quietDeadline
	Quote     QuoteChoice `since:"7"`  // for a reply
	Copies    []EntryRef  `since:"4"`  // copies of this reply for the patrons of merged tickets
	CopyOf    EntryRef    `since:"4"`  // for such a copy, the original reply

	// What a reply does to the waits of its ticket and chat.
	Holding       bool         `since:"9"`  // this reply contains a holding reply; see SavedReply.Holding
	Ended         []ReplyWait  `since:"4"`  // waits that this reply ended; they resume if it is withdrawn or fails
	Settled       []OpenReason `since:"8"`  // reasons that this reply ended; they return if it is withdrawn
	LateAnswer    bool         `since:"17"` // see chat_late_answer.go
	BeforeContact settledWait  `since:"9"`  // in the first entry of ContactPatron; see MarkWrongPerson
	interim       bool         // not stored: this reply ends no wait
	closes        bool         // not stored: its author chose to close the ticket

	// Unseen marks chat messages that were written before the patron left, and emailed in a ticket that
	// already existed. They are no reply to that ticket.
	Unseen bool `since:"17"`

	// A system entry.
	What         string // type of a system entry: "bounced", "delayed", "mail-failed", "merged", …
	Ref          uint64 // system entry: a MailOut or ticket; chat text: the chat (see Reader.TicketChatMessages)
	Target       string `since:"7" departure:"history"` // the account or department of a hand-over; see AssignedToStaff
	SnoozedUntil Time   `since:"18" rewind:"keep"`      // see SnoozeEndedEarly
}

// ArrivedLate reports whether e is an email that was sent more than a day before the desk read it. Its
// sender chose that date, so it is only ever displayed.
func (e *TicketEntry) ArrivedLate() bool { return e.Date != 0 && e.At.Sub(e.Date).Hours() > 24 }

// isMessage reports whether a patron or staff member wrote the entry to the other side.
func (e *TicketEntry) isMessage() bool { return e.Kind == EntryPublic || e.Kind == EntryMailIn }

// EntryRef names an entry of a ticket.
type EntryRef struct{ Ticket, Entry uint64 }

// Repeats reports whether e is a copy of a reply in shown. It returns false once the original has
// been unmerged or erased.
func (e *TicketEntry) Repeats(shown []*TicketEntry) bool {
	isOriginal := func(o *TicketEntry) bool { return e.CopyOf == EntryRef{o.Ticket, o.N} && !o.Erased() }
	return e.CopyOf.Ticket != 0 && slices.ContainsFunc(shown, isOriginal)
}

// MailFile describes an attachment of an email that is stored as a blob.
type MailFile struct {
	Name    string `text:"words"`
	Type    string
	Size    uint64
	Flagged bool // executable type; downloading needs confirmation
}

const entryTable Table = "entry"

func (e *TicketEntry) table() Table { return entryTable }
func (e *TicketEntry) key() key     { return entryKey(e.Ticket, e.N) }
func entryKey(ticket, n uint64) key { return key("").num(ticket).num(n) }

func (e *TicketEntry) entries() []IndexEntry {
	var out []IndexEntry
	if e.Mail == OutToCompose {
		out = append(out, IndexEntry{byTime, string(key("").num(uint64(e.At)))})
	}

	if e.MayRepeat && e.Mail != OutUndone {
		out = append(out, IndexEntry{byFlagged, string(e.key())})
	}

	for _, h := range e.blobHashes() {
		out = append(out, hashEntry(h))
	}

	for _, id := range e.References {
		out = append(out, IndexEntry{byReference, string(key("").word(id))})
	}
	return out
}

// blobHashes returns the blob hashes of an entry's raw emails, or of the files that it copied or saved.
func (e *TicketEntry) blobHashes() []string {
	if sources := e.fileReferences(); len(sources) > 0 {
		var hashes []string
		for _, f := range sources {
			hashes = append(hashes, f.Hash)
		}
		return withoutString(unique(hashes), "")
	}
	if e.Blob == "" {
		return e.Variants
	}
	return append([]string{e.Blob}, e.Variants...)
}

// addEntry appends an entry to a ticket, emits EntryAdded and stores both. An entry moved from
// another ticket keeps its time. Card numbers are masked in the text, but remain in the raw email's
// blob.
func (s *state) addEntry(t *Ticket, e TicketEntry) Result {
	if e.isMessage() && !e.Auto {
		s.endQuiet(t, false)
	}

	t.Entries++
	e.Ticket = t.Number
	e.N = t.Entries
	e.At = cmp.Or(e.At, s.now)
	e.Text, e.CardMasked = s.maskLiveCards(e.Text)
	e.Subject, _ = s.maskLiveCards(e.Subject)
	s.setTrimmed(&e, e.Trimmed)
	t.Updated = s.now

	event := Event{Kind: EntryAdded, Entry: e.N, Staff: e.By, Value: string(e.Kind), To: string(e.Held)}
	if e.Auto || e.Unseen || t.Spam || e.What == ForwardIncludedEntry || e.CopyOf != (EntryRef{}) {
		event.N = 1
	}

	result := s.emitTicket(t, event)
	e.Seq = result.Seq
	result.Entry = e.N
	if !e.Unseen {
		s.updateWaits(t, &e)
	}

	outgoing := e.Mail == OutToCompose
	s.dispatch(t, &e)
	put(s, &e)
	s.summarizeEntry(t, &e)
	put(s, t)
	s.holdMail(&e)
	result.Seq = cmp.Or(s.updateState(t).Seq, result.Seq)
	if outgoing {
		result = result.and(s.emitMailState(t, &e))
	}
	return result
}

// addSystemEntry appends a system entry.
func (s *state) addSystemEntry(t *Ticket, what, text string, ref uint64) Result {
	return s.addEntry(t, TicketEntry{
		Kind: EntrySystem,
		From: FromSystem,
		By:   s.staffActor(),
		What: what,
		Text: text,
		Ref:  ref,
	})
}

// emitMailState emits MailStateChanged for an entry.
func (s *state) emitMailState(t *Ticket, e *TicketEntry) Result {
	of := *t
	of.Number = e.Ticket // the entry of a merged ticket keeps its number
	return s.emitTicket(&of, Event{
		Kind:  MailStateChanged,
		Entry: e.N,
		Staff: e.By,
		Value: string(e.Mail),
		Ref:   e.MailID,
	})
}

// acknowledge requests an automatic acknowledgement, subject to the rate limits on automatic email.
func (s *state) acknowledge(t *Ticket, to string, hourly, daily int) {
	turnedOff := !t.Verified && loadOr(s.tx, &Department{ID: t.Department}).NoUnverifiedAck
	withheld := withholdsAutomaticMail(s.tx, get[Chat](s, chatKey(t.Chat)))
	if t.Acked || to == "" || turnedOff || withheld || !s.allowAutomaticMail(to, hourly, daily) {
		return
	}
	t.Acked = true
	s.addEntry(t, TicketEntry{
		Kind: EntryMailOut, From: FromSystem, Recipients: []string{to}, Mail: OutToCompose, Purpose: MailAck,
	})
}

// maxPastEntries limits how far back a command searches a ticket's entries.
const maxPastEntries = 200
