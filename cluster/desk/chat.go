// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// ChatState is the state of a chat: Waiting → Claimed → Closed, or Waiting → Missed and from there
// to Waiting (the patron is back), Claimed (followed up), Ticketed or Dismissed. Listings use
// Chat.List instead.
type ChatState string

// The states of a chat.
const (
	Waiting   ChatState = "waiting"
	Claimed   ChatState = "claimed"
	Missed    ChatState = "missed"
	Closed    ChatState = "closed"
	Dismissed ChatState = "dismissed" // a missed chat that needs no follow-up
	Ticketed  ChatState = "ticketed"  // a missed chat that became a ticket
)

// CloseReason is how a closed chat ended.
type CloseReason string

// The close reasons. The zero value means that the owner closed the chat, or that its patron disappeared.
const (
	EndedSilent CloseReason = "silent" // the patron stopped writing
	EndedBanned CloseReason = "banned" // staff banned the patron
	EndedLeft   CloseReason = "left"   // the patron ended it, even if staff continued it; see Chat.Left
	EndedAway   CloseReason = "away"   // the patron disconnected while waiting for another reply
)

// Chat is a conversation between a patron and the desk. At any seq, at most one member of staff owns it.
type Chat struct {
	// Identity and state.
	Number         uint64
	ID             string // client-generated UUID
	Token          string // hex SHA-256 of the patron's token
	Department     string `departure:"history"`
	State          ChatState
	CloseReason    CloseReason
	ImportedTicket uint64 `since:"7"` // its ticket in the system that both came from; see import_join.go

	// The patron, and where they came from.
	Name       string   `text:"name"`           // as the patron gave it, unverified
	OtherNames []string `text:"name" since:"7"` // earlier values of Name, for retention to mask
	Locale     string
	PageURL    string `text:"name"`
	PageTitle  string `text:"name"`
	Invited    bool   `since:"6"` // the patron started it from the widget's proactive invitation

	// The patron's email address.
	Email           string      `text:"address"` // as the patron gave it, unverified
	EmailFromPatron bool        `since:"7"`      // the patron entered Email, as opposed to staff
	Verified        bool        `since:"4"`      // the patron has verified Email
	Code            AddressCode `since:"4"`      // the pending verification code
	ContactUntil    Time        // the widget asks for an email address until then; 0 = not asking

	// HadStaffEmail is set for good once staff enter an address that the patron has not given.
	HadStaffEmail bool `since:"9"`

	// StaffEmailSeq is the desk's seq when staff last changed the patron's address, in the chat or its
	// ticket, or 0; see readUpTo.
	StaffEmailSeq uint64 `since:"17"`

	// RetiredEmails has the addressID of each address that staff have removed or replaced.
	RetiredEmails []string `since:"18"`

	// TranscriptLink is the TranscriptLinkID of the emailed link that opens the chat; "" = none.
	TranscriptLink string `since:"17"`

	// Staff.
	Owner             string        `departure:"release"` // account; "" unless claimed (or closed: who closed it)
	Joined            []string      `departure:"history"` // accounts that can write in it too
	Watching          []string      `departure:"history"` // accounts that only read
	Offer             TransferOffer // the pending transfer, if any
	Partner           string        `since:"4"` // the partner library whose staff claimed it, if any; see Library
	ClosedBy          string        `departure:"history"`
	LostAt            Time          // when the owner's last session ended
	OwnerLossNotified bool          // the patron was notified that the owner is disconnected

	// With is the partner department to which a waiting chat was transferred. It rings there first.
	With string `since:"5" departure:"history"`

	// ReleasedBy is the owner from whom the chat returned to the queue, until it is claimed again.
	ReleasedBy string `since:"9" departure:"history"`

	// Times.
	Opened    Time
	ClaimedAt Time
	MissedAt  Time
	ClosedAt  Time

	// The queue.
	Since     Time   // start of the patron's current or most recent wait; see Waiter
	Queued    Time   // queue sort key, earliest first: Since, unless a transfer changed it
	Step      uint64 // escalation steps done so far
	Rings     uint64
	Rung      []string `departure:"history"` // accounts it has rung for since it began to wait
	RingAcked []string `departure:"history"` // accounts in Rung whose client acknowledged the latest ring
	Declined  []string `departure:"history"` // accounts in Rung that declined
	Helped    bool     `since:"7"`           // the patron left the queue because they found the answer

	// AskedFor is the account that the patron asked for, which gets the first ring. Ringing anew clears it.
	AskedFor string `since:"18" departure:"history"`

	// Unattended is set once a waiting patron was notified that no staff are on duty.
	Unattended bool `since:"5"`

	// Messages, and what the patron has seen of them.
	MessageCount uint64 // number of the last message
	PatronSeq    uint64 // seq of the patron's last message
	Received     uint64 // highest seq that the widget has received
	Shown        uint64 // highest seq that the widget has displayed

	// PatronSeen is the seq up to which the patron had seen the chat when they wrote. It is 0 if their last
	// message did not say; see seenByWriting.
	PatronSeen uint64 `since:"18"`

	// LeftSeq is the desk's seq when the patron last ended the chat, or LeaveChat.Seen, or 0. Earlier messages
	// count as seen.
	LeftSeq uint64 `since:"17"`

	// ClearedSeq is the desk's seq when the patron cleared the chat, or 0; see ClearChat.
	ClearedSeq uint64 `since:"16"`

	// The patron's presence.
	Attached []string // nodes on which the patron is attached
	Detached Time     // when the patron's last connection closed
	Silent   uint64   // stage of the patron's silence; the chat counts against the owner's limit only at 0

	// Whether the patron waits for an answer.
	Answered bool // staff have sent the patron more than holding replies
	Promise  WaitPromise
	FollowUp WaitChannel `since:"5"` // where the patron waits after the chat, if State doesn't imply it; see List
	Settled  uint64      `since:"5"` // patron messages up to this seq moved to the ticket or need no reply

	// Owed means that the patron is owed an answer whatever was written before, because the chat was
	// handed over, a transfer failed, a wait was promised, or it needs follow-up. The next reply
	// clears it.
	Owed bool `since:"7"`

	// Lapsed is when a promise last expired while the chat was claimed. The patron counts as
	// waiting from then until the next reply.
	Lapsed Time `since:"5"`

	// BeforeAnswer is set while a reply in the chat's ticket keeps it off the missed list.
	BeforeAnswer answeredWait `since:"18"`

	// OutOfReach is set when staff follow up with a patron who left without an answer, until the
	// patron returns or the wait is settled. Meanwhile only an email reaches them.
	OutOfReach   bool `since:"6"`
	MailWithheld bool `since:"7"` // with OutOfReach: not even an email does; see withholdsMail

	// Wrap-up and rating.
	Tags    []string `text:"item"`
	Fields  []FieldValue
	ToTag   bool // closed without a tag before level 7; see NeedsWrapUp
	Undo    ChatUndo
	Score   uint64 // the patron's rating, 1–5; 0 = none
	Comment string `text:"words"` // submitted with the rating
	Unrated bool   `since:"5"`    // the patron isn't asked for a rating

	// Undecided is set when the chat ends without staff closing it, until a person decides whether
	// the question was answered or a ticket takes it over.
	Undecided bool `since:"7"`

	// Privacy and safety.
	NoStore bool // messages are deleted after the chat and never indexed
	Masked  bool // everything that identifies the patron was removed

	// OptedOut means that the patron asked for NoStore, which a department can also impose.
	OptedOut bool `since:"12"`

	// Danger is set once a message of the patron suggests that they are in danger. It stops
	// automatic emails and quotes (see chat_withheld.go), and overrides AskedFor.
	Danger bool `since:"17"`

	// WithheldSeq is the desk's seq when the chat last stopped being urgent, or 0. Earlier messages stay withheld.
	WithheldSeq uint64 `since:"18"`
}

// TransferOffer is a transfer offered to a colleague. An empty To means none.
type TransferOffer struct {
	To  string `departure:"release"`
	By  string `departure:"history"`
	At  Time
	Why string `text:"words"`

	Late bool `since:"4"` // offered automatically, because By's promise expired
}

const chatTable Table = "chat"

func (c *Chat) table() Table { return chatTable }
func (c *Chat) key() key     { return chatKey(c.Number) }
func chatKey(n uint64) key   { return key("").num(n) }

func (c *Chat) entries() []IndexEntry {
	out := []IndexEntry{
		{byToken, string(key("").word(c.Token).num(c.Number))},
		{byState, string(key("").word(string(c.List())).word(c.Department).num(uint64(c.Queued)))},
	}

	if c.State == Claimed {
		writers := append([]string{c.Owner}, c.Joined...)
		for _, a := range writers {
			out = append(out, IndexEntry{byOwner, string(key("").word(a).num(c.Number))})
		}

		for _, a := range unique(append([]string{c.Offer.To}, c.Watching...)) {
			if a != "" && !slices.Contains(writers, a) {
				out = append(out, IndexEntry{byGuest, string(key("").word(a).num(c.Number))})
			}
		}
	}

	if !c.NoStore {
		out = append(out, openedEntry(c.Department, c.Opened, c.Number))
	}
	if c.NeedsWrapUp() {
		out = append(out, IndexEntry{byToTag, string(key("").word(c.Owner).num(c.Number))})
	}
	if at, over := c.ended(); over && !c.Masked {
		out = append(out, IndexEntry{byEnd, string(key("").word(c.Department).num(uint64(at)))})
	}
	if at, over := c.ended(); over && c.Masked && c.MessageCount > 0 && !c.Erased() {
		out = append(out, IndexEntry{byTexts, string(key("").num(uint64(at)).num(c.Number))})
	}
	if c.Undo.What == undoDismiss {
		out = append(out, IndexEntry{byTime, string(key("").num(uint64(c.Undo.At)).num(c.Number))})
	}
	if c.Email != "" {
		out = append(out, IndexEntry{byEmail, string(key("").word(lower(c.Email)).num(c.Number))})
	}

	for _, n := range c.Attached {
		out = append(out, IndexEntry{byNode, string(key("").word(n))})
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

// parties returns the accounts that receive the chat's messages.
func (c *Chat) parties() []string {
	var out []string
	if (c.State == Claimed || c.State == Closed) && c.Owner != "" {
		out = append(out, c.Owner)
	}
	return append(append(out, c.Joined...), c.Watching...)
}

// IsNonParticipant reports whether the account is not a participant of the chat, in which case its reads
// are audited. It is always false for a waiting chat.
func (c *Chat) IsNonParticipant(account string) bool {
	return c.State != Waiting && !slices.Contains(c.parties(), account)
}

// chatObject returns the authorization object for a chat.
func (s *state) chatObject(chat *Chat) AccessObject {
	o := AccessObject{Token: chat.Token, Owner: chat.Owner, Joined: chat.Joined, To: chat.Offer.To, Rung: chat.Rung}
	if s.env.Actor.Kind != StaffKind {
		return o // departments matter only for staff
	}
	o.Departments = s.answeringDepartments(chat.Department)
	return withChatRestrictions(s.tx, o, chat)
}

// visibleChat loads a chat and reports whether the actor may perform the action on it. The chat is
// nil if it does not exist or is hidden from the actor.
func (s *state) visibleChat(number uint64, action Action) (chat *Chat, allowed bool) {
	chat = get[Chat](s, chatKey(number))
	if chat == nil {
		return nil, false
	}

	who := s.actor()
	o := s.chatObject(chat)
	allowed = Can(who, action, o)
	if !allowed && !Can(who, ReadChat, o) && !Can(who, ClaimWaiting, o) {
		return nil, false
	}
	return chat, allowed
}

// chat loads a chat and authorizes the action. It returns NotFound if the chat is hidden from the
// actor.
func (s *state) chat(number uint64, action Action) (*Chat, error) {
	chat, allowed := s.visibleChat(number, action)
	switch {
	case chat == nil:
		return nil, refuseField(NotFound, FieldChat)
	case !allowed:
		return nil, refuse(NotAllowed)
	case action == AnnotateChat && chat.Erased():
		return nil, refuseErased()
	}

	return chat, nil
}

// claimedChat is like chat, for actions that require a claimed chat. The error identifies the
// chat's state or its current owner.
func (s *state) claimedChat(number uint64, action Action) (*Chat, error) {
	chat, allowed := s.visibleChat(number, action)
	switch {
	case chat == nil:
		return nil, refuseField(NotFound, FieldChat)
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

// refuseOver returns an Ended error with who closed the chat, and when.
func (c *Chat) refuseOver() *Error {
	return &Error{Code: Ended, Staff: c.ClosedBy, At: c.ClosedAt, Chat: c.Number}
}

// refuseTaken returns a Conflict error with who claimed the chat, and when.
func (c *Chat) refuseTaken() *Error {
	return &Error{Code: Conflict, Staff: c.Owner, At: c.ClaimedAt, Chat: c.Number}
}

// refuseUnclaimed returns the error for a chat that has yet to be claimed or has ended.
func (c *Chat) refuseUnclaimed() *Error {
	if c.State == Waiting || c.State == Missed {
		return &Error{Code: NotAllowed, Field: FieldClaim, Chat: c.Number}
	}
	return c.refuseOver()
}

// emitChat emits an event about a chat to its parties, to the departments that answer it and, if
// patron is set, to the patron. Messages of a claimed chat go only to its parties, and events of an
// urgent one to its parties and the contacts.
func (s *state) emitChat(chat *Chat, patron bool, e Event) Result {
	e.Chat = chat.Number
	e.Department = chat.Department
	e.Audience.Patron = patron
	e.Audience.Staff = append(e.Audience.Staff, chat.parties()...)
	private := chat.State == Claimed && (e.Kind == ChatMessagePosted || e.Kind == ChatMessageSeen)

	switch {
	case chat.Practice(): // the simulated patron subscribes to the department
		e.Audience.Departments = append(e.Audience.Departments, chat.Department)
	case private:
	case chat.State != Waiting && s.urgent(chat.Number) != nil:
		e.Audience.Staff = append(e.Audience.Staff, contactsFor(s.tx, chat.Department)...)
	default:
		e.Audience.Departments = append(e.Audience.Departments, s.answeringDepartments(chat.Department)...)
	}

	e.Audience.Staff = unique(e.Audience.Staff)
	e.Audience.Departments = unique(e.Audience.Departments)
	result := s.emit(e)
	result.Chat = chat.Number

	switch e.Kind {
	case ChatClaimed, ChatReleased, ChatTransferred, ChatMissed, ChatClosed, ChatReopened:
		s.updateChatSlots(chat, result.Seq)
		s.markWaitMoved(chat)
	case ChatDismissed:
		s.markWaitMoved(chat)
	case ContactChanged:
		if chat.List() == Missed {
			s.markWaitMoved(chat)
		}
	}

	return result
}

func unique(words []string) []string {
	slices.Sort(words)
	return slices.Compact(words)
}

// chatsOf lists the claimed chats that an account owns or has joined.
func chatsOf(src ReadTx, account string) []*Chat {
	return scan[Chat](src, Range{Index: byOwner, Prefix: string(staffKey(account))})
}

func (s *state) ownedBy(account string) []*Chat {
	return slices.DeleteFunc(chatsOf(s.tx, account), func(chat *Chat) bool { return chat.Owner != account })
}

// chatsIn returns the index range of a department's chats on a list. An empty department means all.
func chatsIn(list ChatState, department string) Range {
	prefix := key("").word(string(list))
	if department != "" {
		prefix = prefix.word(department)
	}
	return Range{Index: byState, Prefix: string(prefix)}
}

// OpenChat opens a chat with a patron's question. If the patron already has a chat that is open or
// ended recently, the question becomes its next message instead. The actor is the patron.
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

	// Answers holds the answers to pre-chat questions. It is an array so that OpenChat stays
	// comparable; unused elements are zero.
	Answers [MaxPreChatQuestions]FieldValue `since:"6"`

	Invited bool `since:"6"` // see Chat.Invited

	FieldLines uint64 `since:"7"` // how many lines at the end of Question are fields; see PreChatSpan
	ExtraLines uint64 `since:"8"` // see PreChatSpan.Extra

	MoreAnswers [MaxFormQuestions - MaxPreChatQuestions]FieldValue `since:"7"` // continues Answers

	Danger bool `since:"17"` // see Chat.Danger; the front end decides

	Staff string `since:"18"` // the account that the patron asks for
}

// asSent returns a copy without Node, Danger and Staff, so that a retry through another node compares equal.
func (x *OpenChat) asSent() Command {
	sent := *x
	sent.Node = ""
	sent.Danger = false
	sent.Staff = ""
	return &sent
}

func (x *OpenChat) check() error {
	if err := checkText(x.Question, "question"); err != nil {
		return err
	}
	if !isPlainText(x.ID, 64) {
		return refuseField(Invalid, FieldID)
	}

	return firstError(
		checkShort(x.Name, FieldName, 200), checkEmail(x.Email), checkShort(x.Locale, "locale", 35),
		checkShort(x.PageURL, "page_url", 2000), checkShort(x.PageTitle, "page_title", 300),
	)
}

func (x *OpenChat) apply(s *state) (Result, error) {
	token := s.env.Actor.ID
	if s.env.Actor.Kind != PatronKind || !isPlainText(token, 64) {
		return Result{}, refuse(NotAllowed)
	}
	if err := x.check(); err != nil {
		return Result{}, err
	}

	question := ChatMessage{From: FromPatron, Kind: TextMessage, ID: x.ID, Text: x.Question}
	question.Answers = s.locateAnswers(x.Department, x.Question, x.FieldLines, x.ExtraLines)
	if chat := s.resumableChat(token); chat != nil {
		s.attach(chat, x.Node)
		s.markDanger(chat, x.Danger)
		return s.addPatronMessage(chat, question)
	}

	d := get[Department](s, departmentKey(x.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if s.staffOf(d).state() == StateClosed {
		return Result{}, refuseField(Offline, FieldDepartment)
	}

	s.meta.Number++
	chat := &Chat{
		Number:     s.meta.Number,
		ID:         x.ID,
		Token:      token,
		Department: d.ID,
		State:      Waiting,
		Opened:     s.now,
		Queued:     s.now,
		Since:      s.now,
		NoStore:    x.NoStore || d.NoStore,
		Name:       x.Name,
		Email:      x.Email,
		Locale:     x.Locale,
		PageURL:    x.PageURL,
		PageTitle:  x.PageTitle,
		Fields:     s.preChatAnswers(d.ID, append(x.Answers[:], x.MoreAnswers[:]...)),
		Invited:    x.Invited,
		Danger:     x.Danger,

		EmailFromPatron: x.Email != "",
		OptedOut:        x.NoStore,
	}

	if s.isAskable(d.ID, x.Staff) {
		chat.AskedFor = x.Staff
	}
	if x.Node != "" {
		chat.Attached = []string{x.Node}
	} else {
		chat.Detached = s.now
		s.startTimer(TimerPatronGone, chat.Number, s.timeout(TimeoutPatronGone))
	}

	put(s, chat)
	s.emitChat(chat, true, Event{Kind: ChatOpened})
	result := s.addChatMessage(chat, question)
	result.Opened = true
	put(s, chat)
	s.ring(chat)
	return result, nil
}

// resumableChat returns the patron's latest chat if it is open or can be resumed, or else nil.
func (s *state) resumableChat(token string) *Chat {
	chat := lastChatOf(s.tx, token)
	if chat == nil {
		return nil
	}
	if at, over := chat.ended(); over && (chat.Masked || s.now.Sub(at) >= s.timeout(TimeoutResumable)) {
		return nil
	}
	return chat
}

// lastChatOf returns the newest chat of a patron; nil if there is none.
func lastChatOf(src ReadTx, token string) *Chat {
	return scanFirst[Chat](src, Range{Index: byToken, Prefix: string(key("").word(token)), Desc: true})
}

func (s *state) staffOf(d *Department) staffing {
	return departmentStaffAt(s.tx, d, s.timeoutTable(), s.now)
}

// ownStaffOf is staffOf without the department's fallbacks.
func (s *state) ownStaffOf(d *Department) staffing {
	return ownStaffAt(s.tx, d, s.timeoutTable(), s.now)
}

func firstError(errs ...error) error { return cmp.Or(errs...) }

// ValidEmail reports whether a is syntactically an email address.
func ValidEmail(a string) bool {
	local, domain, ok := strings.Cut(a, "@")
	return ok && local != "" && domain != "" && isPlainText(a, 254) &&
		!strings.ContainsAny(a, " <>,;\"()") && !strings.Contains(domain, "@")
}

// checkEmail refuses a malformed email address; it may be empty.
func checkEmail(a string) error {
	if a != "" && !ValidEmail(a) {
		return refuseField(Invalid, FieldEmail)
	}
	return nil
}
