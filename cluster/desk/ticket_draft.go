// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Draft is what somebody writes in a ticket and hasn't sent: line by line in an XMPP client, or as a whole on a page. There is one for each
// account and ticket. Nobody else reads it, but colleagues see that its owner is writing. It has no text yet while they write the first line
// in an XMPP client.
type Draft struct {
	Account string
	Ticket  uint64
	Lines   []string `text:"words"`
	At      Time     // of the last change
	Note    string   `text:"words" since:"4"` // a note for colleagues, begun on a page
	Seen    uint64   `since:"4"`              // seq up to which its owner has seen the ticket
	Version uint64   `since:"4"`              // changes with every change of the text
	Writing Time     `since:"4"`              // colleagues see until then that its owner is writing
	To      []string `text:"name" since:"5"`  // whom its owner has last seen named as the recipients of the answer
	Also    string   `text:"name" since:"5"`  // further addresses, as they were typed on a page
	IDs     []string `since:"5"`              // of the messages that the first of its lines were typed as in a chat program; "" = none
}

func draftKey(account string, ticket uint64) key { return key("").word(account).num(ticket) }
func (d *Draft) table() Table                    { return "draft" }
func (d *Draft) key() key                        { return draftKey(d.Account, d.Ticket) }
func (d *Draft) entries() []Entry                { return []Entry{{byChat, string(ticketKey(d.Ticket))}} }

// Text is the answer as it would be sent.
func (d *Draft) Text() string { return strings.Join(d.Lines, "\n") }

// add appends a text; false when the draft would grow beyond what an answer may be.
func (d *Draft) add(text string) bool {
	if len(d.Text())+1+len(text) > MaxBody {
		return false
	}
	d.dropIDs()
	d.Lines = append(d.Lines, text)
	return true
}

// dropIDs drops the ids of lines that are gone from the end.
func (d *Draft) dropIDs() { d.IDs = firstN(d.IDs, len(d.Lines)) }

// LineOf returns the index of the newest line that was typed as the message with an id, or -1.
func (d *Draft) LineOf(id string) int {
	for i := min(len(d.IDs), len(d.Lines)) - 1; i >= 0 && id != ""; i-- {
		if d.IDs[i] == id {
			return i
		}
	}
	return -1
}

// addFor appends a text that was written for some people. If what is there was for others, nobody has been named for the whole.
func (d *Draft) addFor(text string, to []string) bool {
	if len(d.Lines) > 0 && !SameAddresses(d.To, to) {
		to = nil
	}
	d.To = to
	return d.add(text)
}

// draft is an account's draft in a ticket, empty if there is none.
func (s *state) draft(t *Ticket, account string) *Draft {
	return loadOr(s.tx, &Draft{Account: account, Ticket: t.Number, Seen: s.meta.Seq})
}

// empty reports whether nothing was written.
func (d *Draft) empty() bool { return len(d.Lines) == 0 && d.Note == "" }

// saveDraft stores a draft that its owner has changed, and tells colleagues that they are writing, or have stopped.
func (s *state) saveDraft(t *Ticket, d *Draft) Reply {
	if d.empty() {
		s.tellWriting(t, d, 0)
	} else {
		s.tellWriting(t, d, writingFor)
	}
	return s.storeDraft(t, d)
}

// storeDraft stores a draft whose text has changed, or removes one that is empty, and tells its owner's clients.
func (s *state) storeDraft(t *Ticket, d *Draft) Reply {
	reply := s.emitTo(d.Account, Event{
		Kind: DraftChanged, Ticket: t.Number, Department: t.Department, Staff: d.Account, N: uint64(len(d.Lines)), Session: s.env.Actor.Session,
	})
	if d.empty() {
		remove(s, d)
	} else {
		d.At, d.Version = s.now, reply.Seq
		put(s, d)
	}
	reply.Ticket, reply.Line = t.Number, uint64(len(d.Lines))
	return reply
}

// How long somebody counts as writing: after a change of their draft, and after an XMPP client has said that they began. Such a client also
// says when they pause.
const (
	writingFor   = 30 * time.Second
	composingFor = 5 * time.Minute
)

// tellWriting tells colleagues that somebody is writing in a ticket, and for how long that holds; 0 = they have stopped. While it goes on, it
// is told again before it is over. The caller stores the draft.
func (s *state) tellWriting(t *Ticket, d *Draft, lasts time.Duration) {
	left := max(0, d.Writing.Sub(s.now))
	if s.meta.Level < level4 || lasts == left || lasts > 0 && (lasts-left).Abs() < writingFor/2 {
		return
	}
	d.Writing = s.now.Add(lasts)
	s.emitTicket(t, Event{Kind: WritingChanged, Staff: d.Account, N: uint64(lasts / time.Second)})
}

// actorDraft loads the ticket in which the actor, a member of staff, drafts. Once names and addresses were removed from it, nobody does.
func (s *state) actorDraft(ticket uint64) (*Ticket, *Draft, error) {
	if s.env.Actor.Kind != StaffKind {
		return nil, nil, refuse(NotAllowed)
	}
	t, err := s.ticket(ticket)
	if err != nil {
		return nil, nil, err
	}
	if t.Masked() && s.meta.Level >= level4 { // a page that is still open would bring back what was removed
		return nil, nil, refuseField(Over, "ticket")
	}
	return t, s.draft(t, s.env.Actor.ID), nil
}

// AddDraftLine adds a line to the actor's draft. The reply's Line says how many it has. The draft is for the default recipients then: the
// front end names them if Draft.To has changed.
type AddDraftLine struct {
	Ticket uint64
	Text   string
	Resend string // as PostLine.Resend
	ID     string `since:"5"` // the message's own id, for ChangeDraftLine
}

func (*AddDraftLine) loggedAs() string { return "DraftLine" }

func (x *AddDraftLine) apply(s *state) (Reply, error) {
	if err := firstError(checkText(x.Text, "text"), checkShort(x.Resend, "resend", 64), checkShort(x.ID, "id", 256)); err != nil {
		return Reply{}, err
	}
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if reply, ok := s.resentReply(x.Resend); ok {
		return reply, nil
	}
	if !d.add(x.Text) {
		return Reply{}, refuseField(Busy, "draft")
	}
	if s.meta.Level >= level5 {
		d.To, d.Also = s.defaultRecipients(t), ""
		if x.ID != "" {
			d.IDs = slices.Concat(d.IDs, make([]string, len(d.Lines)-1-len(d.IDs)), []string{x.ID})
		}
	}
	reply := s.saveDraft(t, d)
	s.recordResend(x.Resend, reply)
	return reply, nil
}

// ChangeDraftLine replaces the line of the actor's draft that was added with an ID; an empty Text removes it. Once the text was edited on a
// page, its lines have no ids: that is NotFound (Field "line").
type ChangeDraftLine struct {
	Ticket uint64
	ID     string
	Text   string
}

func (x *ChangeDraftLine) apply(s *state) (Reply, error) {
	if err := checkText(x.Text, "text"); err != nil && x.Text != "" {
		return Reply{}, err
	}
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	switch i := d.LineOf(x.ID); {
	case i < 0:
		return Reply{}, refuseField(NotFound, "line")
	case x.Text == "":
		d.Lines, d.IDs = slices.Delete(slices.Clone(d.Lines), i, i+1), slices.Delete(slices.Clone(d.IDs), i, i+1)
	case len(d.Text())-len(d.Lines[i])+len(x.Text) > MaxBody:
		return Reply{}, refuseField(Busy, "draft")
	default:
		d.Lines = slices.Replace(slices.Clone(d.Lines), i, i+1, x.Text)
	}
	return s.saveDraft(t, d), nil
}

// KeepDraft keeps what the actor has typed on a page, so that it is there on every page and device until it is sent or thrown away. Both
// texts empty throw it away. If the draft was changed elsewhere since the page got it, and something of it would be lost, that is refused as a
// Conflict (Field "draft"). The reply's Seq is the new Draft.Version.
type KeepDraft struct {
	Ticket  uint64
	Text    string
	Note    string
	Version uint64   // of the draft that the page has; 0 = none
	Seen    uint64   // seq up to which the actor had seen the ticket when they began; see SetTicketState
	To      []string `since:"5"` // whom the page names as the recipients; none = as before, or else the default ones
	Also    string   `since:"5"` // Draft.Also
}

// Limits on the recipients that a draft keeps: addresses, and bytes of those that were typed.
const (
	maxNamed = 100
	maxAlso  = 2000
)

func (x *KeepDraft) apply(s *state) (Reply, error) {
	if err := firstError(checkBody(x.Text, "text", true), checkBody(x.Note, "note", true)); err != nil {
		return Reply{}, err
	}
	to := firstN(addresses(x.To), maxNamed)
	also := CutBytes(cleanLine(x.Also), maxAlso)
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if len(to) == 0 && s.meta.Level >= level5 {
		if to = d.To; len(d.Lines) == 0 {
			to = s.defaultRecipients(t)
		}
	}
	// A page that is left may send its last words before it knows the version that the ones before have got.
	goesOn := !d.empty() && strings.Contains(x.Text, d.Text()) && strings.Contains(x.Note, d.Note)
	switch {
	case d.Version != x.Version && !goesOn:
		return Reply{}, refuseField(Conflict, "draft")
	case d.Text() == x.Text && d.Note == x.Note && (x.Text == "" || SameAddresses(d.To, to) && d.Also == also):
		return Reply{Seq: d.Version, Ticket: t.Number}, nil
	}
	d.Lines, d.IDs, d.Note, d.To, d.Also = nil, nil, x.Note, to, also
	if x.Text != "" {
		d.Lines = strings.Split(x.Text, "\n")
	}
	d.Seen = cmp.Or(x.Seen, d.Seen)
	return s.saveDraft(t, d), nil
}

// dropSent removes from the actor's draft what they have sent from a page; version is that of the draft that the page had. What was typed
// elsewhere since stays.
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

// nameRecipients records whom the actor has seen named as the recipients of their draft.
func (s *state) nameRecipients(t *Ticket, to []string) {
	if d := get[Draft](s, draftKey(s.staffActor(), t.Number)); d != nil && len(to) > 0 && takePart(s.withMerged(t), to) {
		d.To, d.Also = to, ""
		put(s, d)
	}
}

// addressDrafts records that the drafts from before level 5 are for the default recipients, so that they can be sent as they are.
func (s *state) addressDrafts() {
	for _, d := range find[Draft](s, Range{}) {
		if t := get[Ticket](s, ticketKey(d.Ticket)); t != nil && len(d.Lines) > 0 {
			d.To = s.defaultRecipients(t)
			put(s, d)
		}
	}
}

// SendDraft sends the actor's draft as an answer, to the default recipients. It is refused as NewerLine if something has come in that its writer
// hasn't seen, and by checkNamed if they have seen others named; MarkTicketRead says that they have seen either.
type SendDraft struct {
	Ticket uint64
	State  TicketState // as ReplyTicket.State
}

func (*SendDraft) loggedAs() string { return "DraftSend" }

func (x *SendDraft) apply(s *state) (Reply, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if len(d.Lines) == 0 {
		return Reply{}, refuseField(NotFound, "draft")
	}
	if err := s.checkSeen(t, d.Seen); err != nil {
		return Reply{}, err
	}
	if s.meta.Level >= level5 && t.Email != "" {
		if err := s.checkNamed(d.To, s.defaultRecipients(t)); err != nil {
			return Reply{}, err
		}
	}
	text := d.Text()
	d.Lines = nil
	s.saveDraft(t, d)
	return (&ReplyTicket{Ticket: t.Number, Text: text, State: x.State}).apply(s)
}

// DiscardDraft deletes the actor's answer from their draft, or with Last its last line. In a ticket that is another department's by now it
// deletes all that they have left there.
type DiscardDraft struct {
	Ticket uint64
	Last   bool
}

func (*DiscardDraft) loggedAs() string { return "DraftDrop" }

func (x *DiscardDraft) apply(s *state) (Reply, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if lost := get[Draft](s, draftKey(s.staffActor(), x.Ticket)); err != nil && lost != nil && s.meta.Level >= level4 {
		remove(s, lost)
		return Reply{}, nil
	}
	if err != nil {
		return Reply{}, err
	}
	if len(d.Lines) == 0 {
		return Reply{}, refuseField(NotFound, "draft")
	}
	if x.Last {
		d.Lines = d.Lines[:len(d.Lines)-1]
	} else {
		d.Lines = nil
	}
	return s.saveDraft(t, d), nil
}

// SetWriting says that the actor has begun to write in a ticket, or has stopped. XMPP clients say so before there is a text.
type SetWriting struct {
	Ticket uint64
	On     bool
}

func (x *SetWriting) apply(s *state) (Reply, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	lasts := time.Duration(0)
	if x.On {
		lasts = composingFor
	}
	s.tellWriting(t, d, lasts)
	putOrRemove(s, d, x.On || !d.empty())
	return Reply{Ticket: t.Number}, nil
}

// Writer is somebody who is writing in a ticket.
type Writer struct {
	Account string
	Until   Time // they count as writing until then, unless they go on
}

// Writers lists who is writing in a ticket at the moment, without the actor, sorted by account.
func (r Reader) Writers(t *Ticket, now Time) (out []Writer) {
	for _, d := range scan[Draft](r.src, Range{Index: byChat, Prefix: string(ticketKey(t.Number))}) {
		if d.Writing > now && !(r.who.Kind == StaffKind && d.Account == r.who.ID) {
			out = append(out, Writer{d.Account, d.Writing})
		}
	}
	return out
}
