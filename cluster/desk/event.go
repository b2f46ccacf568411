// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
)

// EventKind is the type of an event. The values are stored, and events are kept for seven days.
type EventKind string

// The kinds of event, with the fields that each sets besides Seq, At, Kind and Audience.
//
//   - TicketChanged has Value "state" (To = state), "subject", "tags", "requester", "seen",
//     "admitted", "linked", "merged" (Ref = the other ticket), "masked", "erased", "redacted" or
//     TicketTookOver.
//   - EntryAdded has N = 1 for an automatic message, which needs no notification.
//   - ChatMasked has Value "masked" (names and addresses removed), "purged" (messages too) or "erased"
//     (all text).
const (
	ChatOpened         EventKind = "chat-opened"        // Chat Department; the question is the ChatMessagePosted that follows
	ChatRang           EventKind = "chat-rang"          // Chat Department; N = ring count; Audience.Staff = rung accounts
	ChatClaimed        EventKind = "chat-claimed"       // Chat Department Staff; To = previous owner, after a transfer
	ChatReleased       EventKind = "chat-released"      // Chat Department Staff(previous owner or ""); Value = reason; To = handover target
	ChatTransferred    EventKind = "chat-transferred"   // Chat Department(new) Staff(by); Value = Chat.With
	ChatMissed         EventKind = "chat-missed"        // Chat Department
	ChatClosed         EventKind = "chat-closed"        // Chat Department Staff(by, "" = automatic); Value = CloseReason, if any
	BanSettled         EventKind = "ban-settled"        // Chat Department Staff(by); Value = the ban's scope, see BanNetwork
	ChatDismissed      EventKind = "chat-dismissed"     // Chat Department Staff: a missed chat needs no follow-up
	ChatReopened       EventKind = "chat-reopened"      // Chat Department Staff(owner)
	UrgencyChanged     EventKind = "urgency-changed"    // Chat Department Staff(by); Value "marked", "settled" or HelpCalled etc.; Audience.Staff = called accounts
	ChatMessagePosted  EventKind = "line-posted"        // Chat Department MessageNumber Session; Staff(by) or ""; Value = ChatMessageKind
	ChatMessageSeen    EventKind = "line-seen"          // Chat Ref = seq of the message; Value "received" or "shown"
	ChatTagged         EventKind = "chat-tagged"        // Chat Staff Value = tag
	ChatFieldsChanged  EventKind = "chat-fields"        // Chat Staff
	ChatUntagged       EventKind = "chat-untagged"      // Chat Staff Value = tag
	TransferOffered    EventKind = "transfer-offered"   // Chat Staff(by) To
	TransferDeclined   EventKind = "transfer-declined"  // Chat Staff(by) To; the owner keeps it
	TransferLapsed     EventKind = "transfer-lapsed"    // Chat Staff(by) To; no answer in time, the owner keeps it; Value "answered" = the owner has answered
	StaffJoined        EventKind = "staff-joined"       // Chat Staff
	StaffLeft          EventKind = "staff-left"         // Chat Staff Value(ValueHelperLeft or "")
	ContactChanged     EventKind = "contact-changed"    // Chat Staff(by, "" = the patron); Value AddressVerified, AddressRemoved or ""
	PatronAttached     EventKind = "patron-attached"    // Chat; Value "back" if they had left the claimed chat
	PatronDetached     EventKind = "patron-detached"    // Chat
	PatronGone         EventKind = "patron-gone"        // Chat; Value "left" or "silent": the patron of a claimed chat is away
	OperatorLost       EventKind = "operator-lost"      // Chat Staff: the owner hasn't been connected for TimeoutOperatorGrace
	OperatorBack       EventKind = "operator-back"      // Chat Staff: the owner is connected again
	SessionOpened      EventKind = "session-opened"     // Staff Session Node
	SessionClosed      EventKind = "session-closed"     // Staff Session Node; Value "closed", "lost", "disabled"
	ShowChanged        EventKind = "show-changed"       // Staff Session; Value = Show
	DirectMessageSent  EventKind = "message-sent"       // Staff(from) To Ref = number of the message; Session
	ReadMarkerMoved    EventKind = "read-marker"        // Staff
	TextHeld           EventKind = "text-held"          // Staff Chat; Value = reason, or "dropped" when discarded
	AccountDataChanged EventKind = "account-data"       // Staff; Value = namespace
	StaffChanged       EventKind = "staff-changed"      // Staff: added, renamed, other role or departments
	StaffDisabled      EventKind = "staff-disabled"     // Staff: sessions end now
	DeviceChanged      EventKind = "device-changed"     // Staff; Value = device name
	DepartmentChanged  EventKind = "department-changed" // Department
	CalendarSet        EventKind = "calendar-set"       // Department
	RotaChanged        EventKind = "rota-changed"       // Department Staff(by, "" = the administrator)
	ShiftOffered       EventKind = "shift-offered"      // Department Staff(by) To; Ref = the Time at which the shift begins
	ShiftAnswered      EventKind = "shift-answered"     // as ShiftOffered; Value "taken", "declined" or "withdrawn"
	SettingChanged     EventKind = "setting-changed"    // Value = name
	NodeIsUp           EventKind = "node-up"            // Node
	NodeIsDown         EventKind = "node-down"          // Node
	NodeAdmitted       EventKind = "node-admitted"      // Node: a machine joined; it does not serve yet
	NodeRemoved        EventKind = "node-removed"       // Node: removed permanently
	LevelRaised        EventKind = "level-raised"       // N = the feature level of the desk from here on
	DeskKeyChanged     EventKind = "desk-key"           // a key rotation started, advanced or finished

	AnswerMailed          EventKind = "answer-mailed"     // Chat Department: unread messages were emailed in a quiet ticket
	AnswerHeld            EventKind = "answer-held"       // Chat Staff(by); N = seconds until unread messages are emailed to the patron
	AnswerWithheld        EventKind = "answer-withheld"   // Chat Staff(by): unread messages are not emailed, because the patron may be in danger
	ContactWanted         EventKind = "contact-wanted"    // Chat Staff(by): the widget asks the patron for an email address
	TicketLapsed          EventKind = "ticket-lapsed"     // Chat Staff(requested by): the patron gave no address, so there is no ticket
	TicketOpened          EventKind = "ticket-opened"     // Ticket Department Staff(by, "" = the patron); Chat if it comes from one; Value = ValueOpenedByStaff
	TicketChanged         EventKind = "ticket-changed"    // Ticket Department Staff(by); Value = what, see above
	TicketAssigned        EventKind = "ticket-assigned"   // Ticket Department Staff(by) To(account or ""); Value = previous department; N = TicketCovered or TicketReturned
	EntryAdded            EventKind = "entry-added"       // Ticket Department Entry Staff(by); Value = EntryKind; To = HeldReason; N
	DraftChanged          EventKind = "draft-changed"     // Ticket Department Staff; N = lines; Session
	TicketTypingChanged   EventKind = "writing"           // Ticket Department Staff; N = TTL of the indicator in seconds, 0 = stopped
	MailQueued            EventKind = "mail-queued"       // Ticket Department Entry Staff; Ref = MailOut
	MailStateChanged      EventKind = "mail-state"        // Ticket Department Entry Staff; Value = MailState, Ref = MailOut (0 for OutToCompose)
	FAQChanged            EventKind = "faq-changed"       // Staff; Value = slug: created, changed or deleted
	SavedReplyChanged     EventKind = "canned-changed"    // Staff(owner, "" = shared); Value = name
	WebSessionEnded       EventKind = "web-session-ended" // Staff: pages have to check again whether they are signed in
	RingDeclined          EventKind = "ring-declined"     // Chat Staff: the chat doesn't ring for them again
	AlertRaised           EventKind = "alarm-raised"      // Chat Department; N = seconds waited: unclaimed at the deadline
	ChatUnattended        EventKind = "unattended"        // Chat Department: no staff are on duty for the waiting chat
	ChatAttended          EventKind = "attended"          // Chat Department: staff are on duty again
	DutyChanged           EventKind = "duty-changed"      // Staff; Value = DutyState; Ref = the Time until which !on or !off holds, or 0
	PatronSilent          EventKind = "patron-silent"     // Chat Staff(owner); N = seconds: the chat doesn't count against the owner's limit now
	StillThere            EventKind = "still-there"       // Chat Staff(owner); Ref = the Time at which the chat ends unless the patron responds
	PatronHere            EventKind = "patron-here"       // Chat: the patron answered StillThere; Value "withdrawn" = the prompt was cancelled
	MissedListSent        EventKind = "missed-list"       // Staff; N = missed chats, Ref = their unassigned tickets; sent on coming on duty, then hourly
	WaitPromised          EventKind = "wait-promised"     // Chat Staff; N = minutes, Ref = the deadline: !wait
	WaitDue               EventKind = "wait-due"          // Chat Staff; N = seconds left: reminds the holder of a promise
	WaitEnded             EventKind = "wait-ended"        // Chat Staff(by, "" = its time was up): a promise was kept
	WrapUpChanged         EventKind = "wrap-up"           // Chat Staff(by, "" = automatic); Value = the new Chat.FollowUp
	WaitLapsed            EventKind = "wait-lapsed"       // Chat Staff: a promise wasn't kept; Staff "" = its owner had gone
	ChatRated             EventKind = "rated"             // Chat; N = score 1–5
	ChatMessageRedacted   EventKind = "line-redacted"     // Chat MessageNumber Ref = seq of the message: its text was replaced; Value "" or Corrected
	FileGone              EventKind = "file-gone"         // Value = hash: no record refers to the file, and the nodes remove it
	ChatMasked            EventKind = "chat-masked"       // Chat; Value = what was removed, see above
	ContentRemoved        EventKind = "content-removed"   // a ticket lost text or an original email, and the nodes clear their disks
	ErasureBegun          EventKind = "erasure-begun"     // Ref = number of the erasure
	ErasureDone           EventKind = "erasure-done"      // Ref: the records are gone; the nodes still have to clear their disks
	ErasureConfirmed      EventKind = "erasure-confirmed" // Ref Node: that node has cleared its disk
	PatronsChanged        EventKind = "patrons-changed"   // Staff(by); N = people: the patron directory was replaced or removed
	MailAccountChanged    EventKind = "mail-account"      // Staff(by, "" = the desk itself); Value = id: a change of the account, its secret or its state
	RoomEntered           EventKind = "room-entered"      // Department Staff Session
	RoomLeft              EventKind = "room-left"         // Department Staff Session; sessions that end leave without it
	RoomMessagePosted     EventKind = "room-said"         // Department Staff Session: a RoomMessage was posted with this seq
	RoomSubjectSet        EventKind = "room-subject"      // Department Staff Session
	SlotModeChanged       EventKind = "line-mode"         // Staff; Value "lines" or "chats": see SetSlotMode
	ComponentLinkRestored EventKind = "link-restored"     // Chat Department MessageNumber(the last one by staff, 0 = none): the component link is back after a break
	ConversationImported  EventKind = "imported"          // Chat or Ticket, Department; Ref = seq of its first new message, N = number of messages, whose seqs precede the event's
	ConversationGone      EventKind = "import-gone"       // Chat or Ticket, Department; Ref = seq of its first message, N = number of messages: its import was undone
	QuestionsChanged      EventKind = "questions-changed" // Department: recorded questions were added, changed or deleted
	ImportChanged         EventKind = "import-changed"    // Staff(by, "" = the administrator); Value = id of the Import; N = 1: it was undone
	MailAccountProblem    EventKind = "mail-trouble"      // Value = id of the account; N = 0: it can't send or read; N > 0: its secret expires in N days
	LibraryChanged        EventKind = "library-changed"   // Staff(by, "" = the administrator); Value = id: created, changed or removed
	BackupProblem         EventKind = "backup-trouble"    // Node: the nightly backup failed there, or the last one is too old
	HelpRequested         EventKind = "help-requested"    // Staff(by); Chat or Ticket with Department, or none of them: see RequestHelp
	WebhookChanged        EventKind = "webhook"           // Staff(by, "" = the administrator); Value = id: it was added, removed or gets a test message
)

// Audience lists who may see an event. It is fixed when the event is emitted.
type Audience struct {
	Patron      bool     // the patron of Event.Chat
	Staff       []string `departure:"history"` // accounts
	Departments []string `departure:"history"` // everyone in these departments
}

// Event is a committed change. It never contains message text; subscribers look that up by Chat and
// MessageNumber.
type Event struct {
	Seq           uint64 // desk-wide sequence number
	At            Time
	Kind          EventKind
	Chat          uint64
	MessageNumber uint64
	Department    string `departure:"history"`
	Staff         string `departure:"history"`
	To            string `departure:"history"`
	Session       string
	Node          string
	Value         string `departure:"history"`
	Ref           uint64
	N             uint64
	Audience      Audience
	Ticket        uint64
	Entry         uint64 // number of the entry within its ticket
}

const eventTable Table = "event"

func (e *Event) table() Table { return eventTable }
func (e *Event) key() key     { return key("").num(e.Seq) }

func (e *Event) entries() []IndexEntry {
	out := []IndexEntry{{byTime, string(key("").num(uint64(e.At)))}}
	if e.Chat != 0 {
		out = append(out, IndexEntry{byChat, string(key("").num(e.Chat).num(e.Seq))})
	}
	if e.Ticket != 0 { // chats and tickets share one number sequence, so they can share the index
		out = append(out, IndexEntry{byChat, string(key("").num(e.Ticket).num(e.Seq))})
	}

	for _, a := range e.Audience.Staff {
		out = append(out, IndexEntry{byAccount, string(key("").word(a).num(e.Seq))})
	}

	for _, d := range e.Audience.Departments {
		out = append(out, IndexEntry{byDepartment, string(key("").word(d).num(e.Seq))})
	}
	return out
}

// TopicKind is a kind of topic.
type TopicKind uint8

// The kinds of topic.
const (
	AllTopic        TopicKind = iota // every event; nodes only
	ChatTopic                        // the events of one chat; its patron only gets those with Audience.Patron
	AccountTopic                     // the events whose audience names one account
	DepartmentTopic                  // the events whose audience names one department
)

// Topic selects events.
type Topic struct {
	Kind TopicKind
	ID   string // chat number in decimal, account, department
}

// TopicAll selects every event of the desk.
func TopicAll() Topic { return Topic{Kind: AllTopic} }

// TopicChat selects the events of a chat.
func TopicChat(number uint64) Topic {
	return Topic{Kind: ChatTopic, ID: strconv.FormatUint(number, 10)}
}

// TopicAccount selects the events whose audience names a member of staff.
func TopicAccount(account string) Topic { return Topic{Kind: AccountTopic, ID: account} }

// TopicDepartment selects the events whose audience names a department.
func TopicDepartment(department string) Topic {
	return Topic{Kind: DepartmentTopic, ID: department}
}

// Filter returns up to limit of the events that match the topic, in order.
func (t Topic) Filter(events []Event, limit int) []Event {
	if t.Kind == AllTopic {
		return slices.Clone(events[:min(limit, len(events))])
	}

	chat, _ := strconv.ParseUint(t.ID, 10, 64)
	var out []Event
	for i := range events {
		if len(out) == limit {
			break
		}
		if e := &events[i]; t.matches(e, chat) {
			out = append(out, *e)
		}
	}

	return out
}

// matches reports whether an event belongs to the topic; chat is the ID of a ChatTopic.
func (t Topic) matches(e *Event, chat uint64) bool {
	switch t.Kind {
	case ChatTopic:
		return e.Chat == chat
	case AccountTopic:
		return slices.Contains(e.Audience.Staff, t.ID)
	case DepartmentTopic:
		return slices.Contains(e.Audience.Departments, t.ID)
	}
	return true
}
