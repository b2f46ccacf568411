// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// EntryKind says what an entry of a ticket is.
type EntryKind string

// The kinds of entry.
const (
	EntryPublic  EntryKind = "public"   // From patron: the question, as typed. From staff: an answer, which goes out by mail
	EntryNote    EntryKind = "note"     // staff only
	EntryMailIn  EntryKind = "mail-in"  // a mail that came
	EntryMailOut EntryKind = "mail-out" // a mail that the desk writes by itself; the front end makes its text
	EntrySystem  EntryKind = "system"   // something happened; What says what
)

// HeldReason says why staff have to accept or dismiss an entry first. A held entry changes nothing and nobody gets mail for it.
type HeldReason string

// The reasons.
const (
	NotHeld           HeldReason = ""
	HeldUnverified    HeldReason = "unverified"  // the sender's address may be forged
	HeldUnknownSender HeldReason = "someone-new" // a right token, but from an address that has no part in the ticket
	HeldDismissed     HeldReason = "dismissed"   // staff have looked at it and left it out
)

// MailState is the state of an outgoing mail.
type MailState string

// The states. An entry shows all but claimed and dot; those are the sender's own.
const (
	OutNone     MailState = ""
	OutWanted   MailState = "wanted"   // the leader's bridge is to compose it
	OutQueued   MailState = "queued"   // its bytes are fixed
	OutClaimed  MailState = "claimed"  // a leader is sending it
	OutDot      MailState = "dot"      // the final dot is on its way: it may or may not have been accepted
	OutSent     MailState = "sent"     // a server took it
	OutDeferred MailState = "deferred" // it will be tried again
	OutFailed   MailState = "failed"   // refused for good, or it bounced
	OutUnsure   MailState = "unsure"   // the connection ended at the dot; the Sent folder may tell
	OutUndone   MailState = "undone"   // withdrawn before it went
)

// MailPurpose says what kind of mail an entry requests.
type MailPurpose string

// The purposes.
const (
	MailAnswer MailPurpose = "answer" // a member of staff wrote it
	MailAck    MailPurpose = "ack"    // "we have your question, its number is …"
)

// TicketEntry is one entry of a ticket. Entries are numbered 1..n within their ticket.
type TicketEntry struct {
	Ticket     uint64
	N          uint64
	Seq        uint64 // of its EntryAdded
	At         Time
	Kind       EntryKind
	From       From
	By         string // account, when staff wrote or typed it
	Name       string `text:"name"`    // of a mail: as its sender says, not to be believed
	Email      string `text:"address"` // of a mail: its sender's address
	Text       string `text:"words"`
	Truncated  bool   // the rest of the text is in Blob
	Blob       string // hash of the mail as it came
	BlobSize   uint64
	Files      []MailFile
	Variants   []string // hashes of further copies of the same mail
	Auto       bool     // a program wrote the mail
	Auth       AuthState
	Held       HeldReason
	Problems   []string // what of the mail could not be read
	MessageID  string   `text:"id"`      // of the mail, in or out, with its angle brackets
	Cc         []string `text:"address"` // of a mail: who else got it, for staff to add
	Recipients []string `text:"address"` // of a mail out: fixed when the entry was made
	Mail       MailState
	Purpose    MailPurpose
	MailID     uint64         // the MailOut, once composed
	HoldUntil  Time           // until then the mail can be withdrawn
	What       string         // of a system entry: "bounced", "delayed", "mail-failed", "merged", …
	Ref        uint64         // of a system entry: the MailOut or the other ticket. Of what was said in a chat: the chat, see Reader.TicketChatLines
	References []string       `text:"id" since:"4"`    // of a mail: the Message-IDs of others' mails before it in its thread
	Ended      []Wait         `since:"4"`              // of an answer: who waited for it. They wait again if it is taken back or doesn't arrive
	Copies     []EntryRef     `since:"4"`              // of an answer: the same one to patrons of tickets that were merged with this one
	PassedOn   bool           `since:"4"`              // IngestMail.PassedOn
	CopyOf     EntryRef       `since:"4"`              // of such a copy: the answer that has it among its Copies
	Aside      bool           `since:"5"`              // of an answer: it isn't for the ticket's requester. Of a held mail: it replies to such a one
	Others     []OtherAddress `since:"5"`              // of a mail
	Subject    string         `text:"words" since:"5"` // of a mail
	NewSubject bool           `since:"5"`              // IngestMail.NewSubject
	Inline     bool           `since:"5"`              // IngestMail.Inline

	interim bool // while it is added: it is an answer that ends no wait
}

// EntryRef names an entry of a ticket.
type EntryRef struct{ Ticket, Entry uint64 }

// Repeats reports whether an entry is the copy of an answer that is among those shown with it. After tickets are parted it isn't.
func (e *TicketEntry) Repeats(shown []*TicketEntry) bool {
	return e.CopyOf.Ticket != 0 && slices.ContainsFunc(shown, func(o *TicketEntry) bool { return e.CopyOf == EntryRef{o.Ticket, o.N} })
}

// MailFile is an attachment of a mail that is kept as a blob.
type MailFile struct {
	Name    string `text:"words"`
	Type    string
	Size    uint64
	Flagged bool // of a kind that runs: one more click
}

const entryTable Table = "entry"

func (e *TicketEntry) table() Table { return entryTable }
func (e *TicketEntry) key() key     { return entryKey(e.Ticket, e.N) }
func entryKey(ticket, n uint64) key { return key("").num(ticket).num(n) }

func (e *TicketEntry) entries() []Entry {
	var out []Entry
	if e.Mail == OutWanted {
		out = append(out, Entry{byTime, string(key("").num(uint64(e.At)))})
	}
	for _, h := range e.files() {
		out = append(out, hashEntry(h))
	}
	for _, id := range e.References {
		out = append(out, Entry{byReference, string(key("").word(id))})
	}
	return out
}

// files returns the hashes of an entry's mails as they arrived.
func (e *TicketEntry) files() []string {
	if e.Blob == "" {
		return e.Variants
	}
	return append([]string{e.Blob}, e.Variants...)
}

// addEntry appends an entry to a ticket, emits it, and stores both. One that comes from another ticket keeps its time. Card
// numbers are taken out; the mail as it came, in its blob, still has them.
func (s *state) addEntry(t *Ticket, e TicketEntry) Reply {
	t.Entries++
	e.Ticket, e.N, e.At = t.Number, t.Entries, cmp.Or(e.At, s.now)
	e.Text, _ = maskCards(e.Text)
	e.Subject, _ = maskCards(e.Subject)
	t.Updated = s.now
	told := Event{Kind: EntryAdded, Entry: e.N, Staff: e.By, Value: string(e.Kind), To: string(e.Held)}
	if e.Auto || t.Spam || e.CopyOf != (EntryRef{}) {
		told.N = 1
	}
	reply := s.emitTicket(t, told)
	e.Seq, reply.Entry = reply.Seq, e.N
	if s.meta.Level >= level4 {
		s.noteWaits(t, &e)
	}
	put(s, &e)
	put(s, t)
	s.holdMail(&e)
	reply.Seq = cmp.Or(s.updateState(t).Seq, reply.Seq)
	if e.Mail == OutWanted {
		reply = reply.and(s.emitMailState(t, &e))
	}
	return reply
}

// addSystemEntry appends a system entry.
func (s *state) addSystemEntry(t *Ticket, what, text string, ref uint64) Reply {
	return s.addEntry(t, TicketEntry{Kind: EntrySystem, From: FromSystem, By: s.staffActor(), What: what, Text: text, Ref: ref})
}

// emitMailState emits the state of the mail of an entry.
func (s *state) emitMailState(t *Ticket, e *TicketEntry) Reply {
	of := *t
	of.Number = e.Ticket // the entry of a merged ticket keeps its number
	return s.emitTicket(&of, Event{Kind: MailStateChanged, Entry: e.N, Staff: e.By, Value: string(e.Mail), Ref: e.MailID})
}

// acknowledge requests the mail that says a question has arrived, unless the limits on automatic mail forbid it.
func (s *state) acknowledge(t *Ticket, to string, hourly, daily int) {
	if t.Acked || to == "" || !s.allowAutomaticMail(to, hourly, daily) {
		return
	}
	t.Acked = true
	s.addEntry(t, TicketEntry{
		Kind: EntryMailOut, From: FromSystem, Recipients: []string{to}, Mail: OutWanted, Purpose: MailAck,
	})
}
