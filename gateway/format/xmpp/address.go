// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"mellium.im/xmpp/jid"

	"refdesk/cluster/desk"
)

// ParseJID parses and normalises a JID (RFC 7622), using PRECIS for the localpart and resource, and
// IDNA for the domain.
func ParseJID(s string) (jid.JID, error) {
	if len(s) > 3071 {
		return jid.JID{}, errors.New("xmpp: bad address")
	}
	j, err := jid.Parse(s)
	if err != nil {
		return jid.JID{}, fmt.Errorf("xmpp: bad address: %w", err)
	}
	return j, nil
}

// Bare strips the resource from a valid JID.
func Bare(address string) string {
	bare, _, _ := strings.Cut(address, "/")
	return bare
}

// botLocal is the local part of the desk bot.
const botLocal = "desk"

// Domains holds the XMPP domains that a desk serves.
type Domains struct {
	Staff  string // accounts: ana@desk.example
	Chat   string // the bot and the chats: desk@chat.desk.example, c42@chat.desk.example
	Rooms  string // departments' rooms: reference@rooms.desk.example
	Upload string // the upload service (XEP-0363)
}

// NewDomains normalises the staff domain and derives the service domains from it.
func NewDomains(staff string) (Domains, error) {
	j, err := ParseJID(staff)
	if err != nil || j.Localpart() != "" || j.Resourcepart() != "" {
		return Domains{}, fmt.Errorf("xmpp: bad address: domain %q", staff)
	}
	d := j.Domainpart()
	return Domains{Staff: d, Chat: "chat." + d, Rooms: "rooms." + d, Upload: "upload." + d}, nil
}

// Bot returns the bare JID of the desk bot.
func (d Domains) Bot() string { return botLocal + "@" + d.Chat }

// Account returns the bare JID of a member of staff.
func (d Domains) Account(account string) string { return account + "@" + d.Staff }

// ChatAddress returns the bare JID of a chat by its number.
func (d Domains) ChatAddress(number uint64) string {
	return "c" + strconv.FormatUint(number, 10) + "@" + d.Chat
}

// SlotAddress returns the bare JID of a chat slot. The same JID leads to a different chat for each
// staff member.
func (d Domains) SlotAddress(slot uint64) string {
	return "line" + strconv.FormatUint(slot, 10) + "@" + d.Chat
}

// TicketAddress returns the bare JID of a ticket by its number.
func (d Domains) TicketAddress(number uint64) string {
	return "t" + strconv.FormatUint(number, 10) + "@" + d.Chat
}

// DepartmentAddress returns a department's bare JID. It returns false if id collides with the
// localpart of the bot, a chat, a slot or a ticket.
func (d Domains) DepartmentAddress(id string) (string, bool) {
	if chatTarget(id).Kind != DepartmentEntity {
		return "", false
	}
	return id + "@" + d.Chat, true
}

// RoomAddress returns the bare JID of a department's room.
func (d Domains) RoomAddress(department string) string { return department + "@" + d.Rooms }

// EntityKind is the kind of entity that a JID refers to.
type EntityKind uint8

// The kinds of entity.
const (
	ForeignEntity EntityKind = iota // a foreign JID
	ServerEntity
	AccountEntity // Account is set
	ChatDomain    // the chat domain itself
	BotEntity
	ChatEntity       // Chat is set
	DepartmentEntity // Department is set; there may be no such department
	RoomsEntity      // the MUC service or any JID in it
	TicketEntity     // Ticket is set
	UploadEntity     // the upload service
	SlotEntity       // a chat slot; Line is set
)

// Target is the entity that a JID refers to.
type Target struct {
	Kind       EntityKind
	Account    string
	Chat       uint64
	Department string
	Ticket     uint64
	Slot       uint64
}

// Target resolves j, ignoring its resource.
func (d Domains) Target(j jid.JID) Target {
	local := j.Localpart()
	switch j.Domainpart() {
	case d.Staff:
		if local == "" {
			return Target{Kind: ServerEntity}
		}
		return Target{Kind: AccountEntity, Account: local}
	case d.Chat:
		return chatTarget(local)
	case d.Rooms:
		return Target{Kind: RoomsEntity}
	case d.Upload:
		if local == "" {
			return Target{Kind: UploadEntity}
		}
	}

	return Target{}
}

// chatTarget resolves a localpart in the chat domain.
func chatTarget(local string) Target {
	switch local {
	case "":
		return Target{Kind: ChatDomain}
	case botLocal:
		return Target{Kind: BotEntity}
	}

	if n, ok := numberAfter(local, "c"); ok {
		return Target{Kind: ChatEntity, Chat: n}
	}
	if n, ok := numberAfter(local, "t"); ok {
		return Target{Kind: TicketEntity, Ticket: n}
	}
	if n, ok := numberAfter(local, "line"); ok && n <= desk.ChatSlotCount {
		return Target{Kind: SlotEntity, Slot: n}
	}

	return Target{Kind: DepartmentEntity, Department: local}
}

// Conversation resolves the bare JID of a chat, slot or ticket. It returns the zero Target for any
// other JID.
func (d Domains) Conversation(address string) Target {
	if !strings.HasSuffix(address, "@"+d.Chat) { // fast path that avoids parsing
		return Target{}
	}
	j, err := ParseJID(address)
	if at := d.Target(j); err == nil && at.Chat+at.Slot+at.Ticket != 0 {
		return at
	}
	return Target{}
}

// IsConversation reports whether a bare JID belongs to a chat, slot or ticket.
func (d Domains) IsConversation(address string) bool { return d.Conversation(address) != Target{} }

// numberAfter parses a local part such as c42. Only the canonical spelling counts, so that a chat
// has one address.
func numberAfter(local, prefix string) (uint64, bool) {
	digits, ok := strings.CutPrefix(local, prefix)
	if !ok || digits == "" || digits[0] == '0' || digits[0] == '+' {
		return 0, false
	}
	n, err := strconv.ParseUint(digits, 10, 53)
	return n, err == nil
}
