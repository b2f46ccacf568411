// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Action is an operation that requires permission.
type Action uint8

// The actions.
const (
	ReadPublic         Action = iota + 1 // departments, public names
	ReadOwnChat                          // as its patron
	WriteOwnChat                         // as its patron
	ReadChat                             // as staff: messages, notes, contact
	ClaimWaiting                         // claim a chat
	HandleChat                           // release, transfer, close: reserved for its owner
	WriteInChat                          // write to the patron: owner or joined
	AnnotateChat                         // note, tag, join
	AnswerOffer                          // accept or decline a transfer
	ReadMissed                           // the list of missed chats
	ReadTicket                           // read entries, notes and emails
	HandleTicket                         // answer, assign, tag, merge
	OpenTickets                          // create a ticket for a patron, from a chat or manually
	WriteFAQ                             // create, edit, publish; for leads of AccessObject.Departments (nil = all)
	WriteRota                            // change the shifts of a department
	ManageDepartment                     // change its hours, tags and texts, and how it answers tickets
	WriteSites                           // set the websites that may embed the widget; see sharedObject
	WriteSavedReplies                    // edit a saved reply; without Owner it is shared, within Departments if set
	MessageStaff                         // write to a colleague
	UseRoom                              // enter a department's room, read and write there
	ReadDirectory                        // colleagues and their presence
	OwnAccount                           // the actor's own sessions, devices and data
	ManageStaff                          // manage any staff account
	ManageColleague                      // add, edit or disable staff of the actor's own library
	ManageDesk                           // departments, settings
	EraseRecords                         // permanently erase chats, tickets, people
	LookUpPatrons                        // search a patron directory, which belongs to Departments if set
	WritePatrons                         // replace a patron directory; Departments as for LookUpPatrons
	ImportRecords                        // chats and tickets from another system
	ReadLibraryProfile                   // read a library's profile; for staff who may answer its chats
	ImportInto                           // import chats and tickets into a department
	NodeOperations                       // internal operations of nodes
	ReadAll                              // everything: nodes and the administrator
	AnswerHelp                           // answer the call for help in an urgent chat
	BanPatrons                           // ban the patron of a chat, or lift that ban
	RecordQuestions                      // record and list the desk and phone questions of a department
	ChangeQuestion                       // edit or delete a recorded question: its author, or a lead
	ReadQuestionText                     // read the text of a recorded question: its author, or an operator
)

// AccessObject describes the target of an action. Only the fields relevant to the action need to be set.
type AccessObject struct {
	Token       string   // a chat's token hash
	Departments []string // the departments whose staff answer the chat
	Owner       string   // account that owns the chat, session or data
	Joined      []string // accounts that joined the chat
	To          string   // account that a transfer is offered to
	Rung        []string // accounts that the chat rang for, including fallbacks
	Home        []string // departments of a ringing chat's own library; see IsOnlyRungAsFallback
	Urgent      bool     // an UrgentChat, which its departments can't read
	Contacts    []string // contacts, if the chat is urgent
	Answered    []string // accounts that have answered the call for help
	Involved    []string // accounts that called for help or took part in the urgent chat
	Called      bool     // the call for help went to all staff
	Role        Role     // role of the staff member being managed
	Elsewhere   bool     // only admins may manage them, e.g. because they also work in other departments
	PassedOnBy  string   // account that asked for the ticket of a chat that has ended without an owner
}

// AccessSubject is an actor together with their stored role and departments.
type AccessSubject struct {
	Actor
	Role        Role
	Departments []string
	Disabled    bool

	apiKey *APIKey // nil unless the actor is a key that has not been revoked
}

// Can reports whether a subject may perform an action on an object. All permissions are decided
// here, for commands and queries alike.
func Can(who AccessSubject, action Action, object AccessObject) bool {
	switch who.Kind {
	case NodeKind, AdminKind:
		return true
	case PatronKind:
		return action == ReadPublic ||
			((action == ReadOwnChat || action == WriteOwnChat) && who.ID != "" && who.ID == object.Token)
	case APIKeyKind:
		return keyCan(who.apiKey, action, object)
	case StaffKind:
		return !who.Disabled && who.Role != 0 && staffCan(who, action, object)
	}
	return action == ReadPublic
}

func staffCan(who AccessSubject, action Action, o AccessObject) bool {
	owns := o.Owner == who.ID
	serves := who.Role >= RoleAdmin || (!o.Urgent && overlap(o.Departments, who.Departments))
	participates := owns || slices.Contains(o.Joined, who.ID) || (o.To == who.ID && o.To != "")

	switch action {
	case ReadPublic, ReadDirectory, MessageStaff:
		return true
	case UseRoom:
		return serves
	case OwnAccount:
		return owns || who.Role >= RoleAdmin
	case ManageColleague:
		return who.Role >= RoleAdmin || (who.Role >= RoleLead && serves && !o.Elsewhere && o.Role <= who.Role)
	case ManageStaff, ManageDesk, EraseRecords:
		return who.Role >= RoleAdmin
	case ClaimWaiting:
		return who.Role >= RoleTrainee && (serves || slices.Contains(o.Rung, who.ID) || slices.Contains(o.Answered, who.ID))
	case ReadLibraryProfile:
		return who.Role >= RoleTrainee && (serves || slices.Contains(o.Rung, who.ID))
	case ReadChat, AnnotateChat:
		return participates ||
			slices.Contains(slices.Concat(o.Contacts, o.Answered, o.Involved), who.ID) ||
			(who.Role >= RoleOperator && serves) ||
			(who.Role >= RoleTrainee && serves && o.PassedOnBy == who.ID)
	case RecordQuestions:
		return who.Role >= RoleTrainee && serves
	case ChangeQuestion:
		return serves && (who.Role >= RoleLead || (who.Role >= RoleTrainee && owns))
	case ReadQuestionText:
		return serves && (who.Role >= RoleOperator || (who.Role >= RoleTrainee && owns))
	case BanPatrons:
		return who.Role >= RoleOperator && staffCan(who, AnnotateChat, o)
	case AnswerHelp:
		called := o.Called || slices.Contains(o.Answered, who.ID)
		return who.Role >= RoleAdmin || slices.Contains(o.Contacts, who.ID) || (who.Role >= RoleTrainee && called)
	case HandleChat:
		return owns && who.Role >= RoleTrainee
	case WriteInChat:
		return who.Role >= RoleTrainee && (owns || slices.Contains(o.Joined, who.ID))
	case AnswerOffer:
		return who.Role >= RoleTrainee && o.To == who.ID
	case ReadMissed, OpenTickets:
		return who.Role >= RoleOperator
	case ReadTicket, HandleTicket:
		return who.Role >= RoleOperator && (owns || serves || slices.Contains(o.Contacts, who.ID))
	case LookUpPatrons:
		return who.Role >= RoleOperator && (o.Departments == nil || serves)
	case WriteRota, ManageDepartment, ImportInto:
		return who.Role >= RoleLead && serves
	case WritePatrons, WriteFAQ:
		return who.Role >= RoleLead && (o.Departments == nil || serves)
	case WriteSites:
		return who.Role >= RoleAdmin || (who.Role >= RoleLead && o.Departments == nil)
	case ImportRecords:
		return who.Role >= RoleLead
	case WriteSavedReplies:
		shared := o.Owner == "" && (o.Departments == nil || serves)
		return who.Role >= RoleAdmin || (who.Role >= RoleLead && shared) || (who.Role >= RoleTrainee && owns)
	}

	return false
}

// objectOf returns the AccessObject for a chat, ignoring whether it is urgent.
func objectOf(chat *Chat, d *Department) AccessObject {
	o := AccessObject{Token: chat.Token, Owner: chat.Owner, Joined: chat.Helpers(), To: chat.Offer.To, Rung: chat.Rung}
	if d != nil {
		o.Departments = d.AnsweringDepartments()
	}
	return o
}

// CanRead reports whether a subject may read a chat in this state. Trainees can read waiting chats,
// to claim them.
func CanRead(who AccessSubject, state ChatState, o AccessObject) bool {
	if who.Kind == PatronKind {
		return Can(who, ReadOwnChat, o)
	}
	return Can(who, ReadChat, o) || (state == Waiting && Can(who, ClaimWaiting, o))
}

// CanInChat reports whether the actor has the permission for an action on a chat. A command may still
// be refused because of the chat's state.
func (r Reader) CanInChat(chat *Chat, action Action) bool {
	return Can(*r.who, action, r.AccessObjectOf(chat, load[Department](r.src, departmentKey(chat.Department))))
}

// subjectOf loads an actor's role and departments.
func subjectOf(src ReadTx, a Actor) AccessSubject {
	who := AccessSubject{Actor: a}
	if a.Kind == APIKeyKind {
		who.apiKey = apiKeyOf(src, a.ID)
	}
	if a.Kind != StaffKind {
		return who
	}

	if p := load[Staff](src, staffKey(a.ID)); p != nil {
		who.Role = p.Role
		who.Departments = p.Departments
		who.Disabled = p.Disabled
	}
	return who
}

// authorize returns NotAllowed unless the command's actor may perform the action.
func (s *state) authorize(action Action, object AccessObject) error {
	if !Can(subjectOf(s.tx, s.env.Actor), action, object) {
		return refuse(NotAllowed)
	}
	return nil
}

// ownAccount returns the actor's account, or NotAllowed unless the actor is an enabled staff
// member.
func (s *state) ownAccount() (string, error) {
	if s.env.Actor.Kind != StaffKind {
		return "", refuse(NotAllowed)
	}
	return s.env.Actor.ID, s.authorize(OwnAccount, AccessObject{Owner: s.env.Actor.ID})
}
