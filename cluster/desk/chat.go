// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// ChatState is the state of a chat: Waiting → Claimed → Closed, or Waiting → Missed and from there to Waiting (the patron is back),
// Claimed (followed up), Ticketed or Dismissed. Lists go by Chat.List.
type ChatState string

// The states of a chat.
const (
	Waiting   ChatState = "waiting"
	Claimed   ChatState = "claimed"
	Missed    ChatState = "missed"
	Closed    ChatState = "closed"
	Dismissed ChatState = "dismissed" // a missed chat that nobody needs to follow up
	Ticketed  ChatState = "ticketed"  // a missed chat that became a ticket
)

// Ending is how a closed chat ended.
type Ending string

// The endings. The zero value means that the owner closed the chat, or that its patron disappeared.
const (
	EndedSilent Ending = "silent" // the patron stopped writing
	EndedBanned Ending = "banned" // staff banned the patron
	EndedLeft   Ending = "left"   // the patron ended it, even if it went on later; see Chat.Left
	EndedAway   Ending = "away"   // the patron was out of reach while waiting for another answer
)

// Chat is a conversation between a patron and the desk. At any seq, at most one member of staff owns it.
type Chat struct {
	Number     uint64
	ID         string // the client's own id (UUID)
	Token      string // hex SHA-256 of the patron's token
	Department string
	State      ChatState
	Owner      string   // account; "" unless claimed (or closed: who closed it)
	Joined     []string // accounts that can write in it too
	Watching   []string // accounts that only read
	Name       string   `text:"name"`    // as the patron gave it, unverified
	Email      string   `text:"address"` // as the patron gave it, unverified
	Locale     string
	PageURL    string   `text:"name"`
	PageTitle  string   `text:"name"`
	Tags       []string `text:"item,4"`
	Offer      Offer    // a transfer that is still to be accepted
	Opened     Time
	Queued     Time // its place in the queue, earliest first: Since, or what a transfer gave it
	ClaimedAt  Time
	ClosedAt   Time
	ClosedBy   string
	MissedAt   Time
	Lines      uint64 // number of the last line
	PatronSeq  uint64 // seq of the patron's last line
	Answered   bool   // a member of staff has written to the patron
	Received   uint64 // highest seq that the patron's page has received
	Shown      uint64 // highest seq that the patron's page has shown
	Rings      uint64
	Attached   []string // nodes on which the patron is attached
	Detached   Time     // when the last of them was lost
	LostAt     Time     // when the owner's last session ended
	Told       bool     // the patron was told that the owner has lost their connection

	Since        Time     // when the patron began to wait for an answer, before the last claim if they don't wait; see Waiter
	Step         uint64   // escalation steps done so far
	Rung         []string // accounts it has rung for since it began to wait
	Heard        []string // those of them whose client confirmed the newest ring
	Declined     []string // those of them who declined
	Silent       uint64   // stage of the patron's silence; the chat counts against the owner's limit only at 0
	Ending       Ending
	ToTag        bool // closed without a tag, so it is on its owner's list
	Fields       []Field
	ContactUntil Time // how long the patron's page asks for an address; 0 = it doesn't
	Promise      Promise
	Score        uint64 // the patron's rating, 1–5; 0 = none
	Comment      string `text:"words"` // with the rating
	Undo         Undo
	NoStore      bool // lines are deleted after the chat and never indexed
	Masked       bool // everything that identifies the patron was removed

	Verified bool        `since:"4"` // the patron has proved that they read the mail to Email
	Code     AddressCode `since:"4"` // the proof that they were asked for
	Partner  string      `since:"4"` // the other library whose staff took it; "" = its own did, see Library

	FollowUp Place  `since:"5"` // where its patron has waited since it ended, unless its state says so; see List
	Settled  uint64 `since:"5"` // what the patron wrote up to this seq doesn't wait here: the ticket has it, or it needs no answer
	Unrated  bool   `since:"5"` // the patron isn't asked for a rating

	With string `since:"5"` // while it waits: the partner's department to which it was transferred, and for which it rings first

	Unattended bool `since:"5"` // while it waits: its patron has been told that nobody is on duty

	Lapsed Time `since:"5"` // when a promise last ran out while somebody had the chat: its patron waits until the next answer
}

// Offer is a transfer offered to a colleague. An empty To means none.
type Offer struct {
	To  string
	By  string
	At  Time
	Why string `text:"words"`

	Late bool `since:"4"` // the desk offers it, because the patron has waited longer than By promised
}

const chatTable Table = "chat"

func (c *Chat) table() Table { return chatTable }
func (c *Chat) key() key     { return chatKey(c.Number) }
func chatKey(n uint64) key   { return key("").num(n) }

func (c *Chat) entries() []Entry {
	out := []Entry{
		{byToken, string(key("").word(c.Token).num(c.Number))},
		{byState, string(key("").word(string(c.List())).word(c.Department).num(uint64(c.Queued)))},
	}
	if c.State == Claimed {
		writers := append([]string{c.Owner}, c.Joined...)
		for _, a := range writers {
			out = append(out, Entry{byOwner, string(key("").word(a).num(c.Number))})
		}
		for _, a := range unique(append([]string{c.Offer.To}, c.Watching...)) {
			if a != "" && !slices.Contains(writers, a) {
				out = append(out, Entry{byGuest, string(key("").word(a).num(c.Number))})
			}
		}
	}
	if c.ToTag && c.State == Closed {
		out = append(out, Entry{byToTag, string(key("").word(c.Owner).num(c.Number))})
	}
	if at, over := c.ended(); over && !c.Masked {
		out = append(out, Entry{byEnd, string(key("").word(c.Department).num(uint64(at)))})
	}
	if at, over := c.ended(); over && c.Masked && c.Lines > 0 && !c.Erased() {
		out = append(out, Entry{byTexts, string(key("").num(uint64(at)).num(c.Number))})
	}
	if c.Email != "" {
		out = append(out, Entry{byEmail, string(key("").word(lower(c.Email)).num(c.Number))})
	}
	for _, n := range c.Attached {
		out = append(out, Entry{byNode, string(key("").word(n))})
	}
	return out
}

// ended reports whether and when the chat ended.
func (c *Chat) ended() (Time, bool) {
	switch c.State {
	case Closed, Dismissed, Ticketed:
		return c.ClosedAt, true
	case Missed:
		return c.MissedAt, true
	}
	return 0, false
}

// EndTime returns when the chat ended; 0 if it is open.
func (c *Chat) EndTime() Time {
	at, _ := c.ended()
	return at
}

// parties returns the accounts that follow the chat's lines.
func (c *Chat) parties() []string {
	var out []string
	if (c.State == Claimed || c.State == Closed) && c.Owner != "" {
		out = append(out, c.Owner)
	}
	return append(append(out, c.Joined...), c.Watching...)
}

// ForeignTo reports whether a chat is a colleague's, or was, and a member of staff has no part in it. If they read it, the audit log says so.
// A chat that waits is everybody's.
func (c *Chat) ForeignTo(account string) bool {
	return c.State != Waiting && !slices.Contains(c.parties(), account)
}

// chatObject describes a chat to Can.
func (s *state) chatObject(chat *Chat) Object {
	o := Object{Token: chat.Token, Owner: chat.Owner, Joined: chat.Joined, To: chat.Offer.To, Rung: chat.Rung}
	if s.env.Actor.Kind != StaffKind {
		return o // nobody else is asked for departments
	}
	o.Departments = s.answering(chat.Department)
	return restricted(s.tx, o, chat)
}

// knownChat loads a chat, and reports whether the actor may do an action to it. It is nil if they may not even know that it exists.
func (s *state) knownChat(number uint64, action Action) (chat *Chat, allowed bool) {
	if chat = get[Chat](s, chatKey(number)); chat == nil {
		return nil, false
	}
	who, o := s.actor(), s.chatObject(chat)
	if allowed = Can(who, action, o); !allowed && !Can(who, ReadChat, o) && !Can(who, ClaimWaiting, o) {
		return nil, false
	}
	return chat, allowed
}

// chat loads a chat if the actor may do an action to it. A chat that they may not even read is NotFound.
func (s *state) chat(number uint64, action Action) (*Chat, error) {
	chat, allowed := s.knownChat(number, action)
	switch {
	case chat == nil:
		return nil, refuseField(NotFound, "chat")
	case !allowed:
		return nil, refuse(NotAllowed)
	case action == AnnotateChat && chat.Erased() && s.has(featureOwnership):
		return nil, refuseErased()
	}
	return chat, nil
}

// claimedChat is chat for what can only be done while a chat is claimed. The refusal says what has become of it, or who has it.
func (s *state) claimedChat(number uint64, action Action) (*Chat, error) {
	chat, allowed := s.knownChat(number, action)
	switch {
	case chat == nil:
		return nil, refuseField(NotFound, "chat")
	case chat.State != Claimed:
		return nil, chat.refuseUnclaimed()
	case !allowed:
		return nil, chat.refuseTaken()
	}
	return chat, nil
}

// ownedChat loads a claimed chat that the actor owns.
func (s *state) ownedChat(number uint64) (*Chat, error) { return s.claimedChat(number, HandleChat) }

// writableChat loads a chat in which the actor, a member of staff, can write to the patron now.
func (s *state) writableChat(number uint64) (*Chat, error) { return s.claimedChat(number, WriteInChat) }

// refuseOver returns the refusal that says who has closed the chat, and when.
func (c *Chat) refuseOver() *Error {
	return &Error{Code: Over, Staff: c.ClosedBy, At: c.ClosedAt, Chat: c.Number}
}

// refuseTaken returns the refusal that says who has claimed the chat, and when.
func (c *Chat) refuseTaken() *Error {
	return &Error{Code: Conflict, Staff: c.Owner, At: c.ClaimedAt, Chat: c.Number}
}

// refuseUnclaimed returns the refusal for a chat that isn't claimed: it has to be first, or it is over.
func (c *Chat) refuseUnclaimed() *Error {
	if c.State == Waiting || c.State == Missed {
		return &Error{Code: NotAllowed, Field: "claim", Chat: c.Number}
	}
	return c.refuseOver()
}

// emitChat emits an event about a chat to its parties, to the departments that answer it and, if patron is set, to the patron.
// Lines of a claimed chat go only to its parties, and events of an urgent one to its parties and the contacts.
func (s *state) emitChat(chat *Chat, patron bool, e Event) Reply {
	e.Chat, e.Department = chat.Number, chat.Department
	e.Audience.Patron = patron
	e.Audience.Staff = append(e.Audience.Staff, chat.parties()...)
	private := chat.State == Claimed && (e.Kind == LinePosted || e.Kind == LineSeen)
	switch {
	case chat.Practice(): // the pretend patron follows it
		e.Audience.Departments = append(e.Audience.Departments, chat.Department)
	case private:
	case chat.State != Waiting && s.urgent(chat.Number) != nil:
		e.Audience.Staff = append(e.Audience.Staff, contactsFor(s.tx, chat.Department)...)
	default:
		e.Audience.Departments = append(e.Audience.Departments, s.answering(chat.Department)...)
	}
	e.Audience.Staff = unique(e.Audience.Staff)
	e.Audience.Departments = unique(e.Audience.Departments)
	reply := s.emit(e)
	reply.Chat = chat.Number
	switch e.Kind {
	case ChatClaimed, ChatReleased, ChatTransferred, ChatMissed, ChatClosed, ChatReopened:
		s.settleLines(chat, reply.Seq)
		s.moves(chat)
	case ChatDismissed:
		s.moves(chat)
	case ContactChanged:
		if chat.List() == Missed {
			s.moves(chat)
		}
	}
	return reply
}

func unique(words []string) []string {
	slices.Sort(words)
	return slices.Compact(words)
}

// chatsOf lists the claimed chats that an account owns or has joined.
func chatsOf(src Source, account string) []*Chat {
	return scan[Chat](src, Range{Index: byOwner, Prefix: string(staffKey(account))})
}

func (s *state) ownedBy(account string) []*Chat {
	return slices.DeleteFunc(chatsOf(s.tx, account), func(chat *Chat) bool { return chat.Owner != account })
}

// chatsIn returns the range of the chats on a list, of one department or, for "", of all.
func chatsIn(list ChatState, department string) Range {
	prefix := key("").word(string(list))
	if department != "" {
		prefix = prefix.word(department)
	}
	return Range{Index: byState, Prefix: string(prefix)}
}

// OpenChat opens a chat with a patron's question. If the patron already has a chat that is open or ended recently, the question
// becomes its next line instead. The actor is the patron.
type OpenChat struct {
	ID         string
	Department string
	Question   string
	Name       string
	Email      string
	Locale     string
	PageURL    string
	PageTitle  string
	Node       string // the node to which this call attaches the patron
	NoStore    bool   // the patron doesn't want the chat to be stored
}

// asSent clears the node that received the call.
func (x *OpenChat) asSent() Command {
	sent := *x
	sent.Node = ""
	return &sent
}

func (x *OpenChat) check() error {
	if err := checkText(x.Question, "question"); err != nil {
		return err
	}
	if !plain(x.ID, 64) {
		return refuseField(Invalid, "id")
	}
	return firstError(
		checkShort(x.Name, "name", 200), checkEmail(x.Email), checkShort(x.Locale, "locale", 35),
		checkShort(x.PageURL, "page_url", 2000), checkShort(x.PageTitle, "page_title", 300),
	)
}

func (x *OpenChat) apply(s *state) (Reply, error) {
	token := s.env.Actor.ID
	if s.env.Actor.Kind != PatronKind || !plain(token, 64) {
		return Reply{}, refuse(NotAllowed)
	}
	if err := x.check(); err != nil {
		return Reply{}, err
	}
	if chat := s.continued(token); chat != nil {
		s.attach(chat, x.Node)
		return s.patronLine(chat, x.ID, x.Question)
	}
	d := get[Department](s, departmentKey(x.Department))
	if d == nil {
		return Reply{}, refuseField(NotFound, "department")
	}
	if s.staffOf(d).state() == StateClosed {
		return Reply{}, refuseField(Offline, "department")
	}
	s.meta.Number++
	chat := &Chat{
		Number: s.meta.Number, ID: x.ID, Token: token, Department: d.ID, State: Waiting, Opened: s.now, Queued: s.now,
		Since: s.now, NoStore: x.NoStore || d.NoStore,
		Name: x.Name, Email: x.Email, Locale: x.Locale, PageURL: x.PageURL, PageTitle: x.PageTitle,
	}
	if x.Node != "" {
		chat.Attached = []string{x.Node}
	} else {
		chat.Detached = s.now
		s.startTimer(DueGone, chat.Number, s.clock(ClockGone))
	}
	put(s, chat)
	s.emitChat(chat, true, Event{Kind: ChatOpened})
	reply := s.addLine(chat, Line{From: FromPatron, Kind: TextLine, ID: x.ID, Text: x.Question})
	reply.Opened = true
	put(s, chat)
	s.ring(chat)
	return reply, nil
}

// continued finds a chat of this token that can still go on.
func (s *state) continued(token string) *Chat {
	chat := lastChatOf(s.tx, token)
	if chat == nil {
		return nil
	}
	if at, over := chat.ended(); over && (chat.Masked || s.now.Sub(at) >= s.clock(ClockResumable)) {
		return nil
	}
	return chat
}

// lastChatOf returns the newest chat of a patron; nil if there is none.
func lastChatOf(src Source, token string) *Chat {
	return scanFirst[Chat](src, Range{Index: byToken, Prefix: string(key("").word(token)), Desc: true})
}

func (s *state) staffOf(d *Department) crew {
	return departmentStaffAt(s.tx, d, s.clockTable(), s.now)
}

// ownStaffOf is staffOf without the department's backups.
func (s *state) ownStaffOf(d *Department) crew {
	return ownStaffAt(s.tx, d, s.clockTable(), s.now)
}

func firstError(errs ...error) error { return cmp.Or(errs...) }

// ValidEmail reports whether a has the form of an e-mail address. Only sending mail shows whether the address exists.
func ValidEmail(a string) bool {
	local, domain, ok := strings.Cut(a, "@")
	return ok && local != "" && domain != "" && plain(a, 254) && !strings.ContainsAny(a, " <>,;\"()") && !strings.Contains(domain, "@")
}

// checkEmail refuses a malformed e-mail address; it may be empty.
func checkEmail(a string) error {
	if a != "" && !ValidEmail(a) {
		return refuseField(Invalid, "email")
	}
	return nil
}
