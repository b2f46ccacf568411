// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"iter"
	"slices"
	"strings"
)

// PublicName returns an account's name as patrons see it, or "" if there is no such account. If the
// patron's library has NamesPartners set, a partner's staff get their library's name appended.
func (r Reader) PublicName(account string) string {
	if account == "" {
		return ""
	}

	p := load[Staff](r.src, staffKey(account))
	if p == nil {
		return ""
	}
	if r.who.Kind != PatronKind {
		return p.PublicName
	}

	chat := lastChatOf(r.src, r.who.ID)
	if chat == nil {
		return p.PublicName
	}

	if home := libraryOf(r.src, chat.Department); home != nil && home.NamesPartners {
		if other := helpingLibrary(r.src, chat.Department, p); other != nil {
			return p.PublicName + " (" + other.Name + ")"
		}
	}
	return p.PublicName
}

// StaffMember returns a member of staff.
func (r Reader) StaffMember(account string) (*Staff, error) {
	return readOneAuthorized[Staff](r, ReadDirectory, staffKey(account), FieldAccount)
}

// StaffList lists all members of staff, sorted by account.
func (r Reader) StaffList() []*Staff {
	return scanAuthorized[Staff](r, ReadDirectory, Range{})
}

// StaffFilter selects members of staff. Zero fields match everything.
type StaffFilter struct {
	Words string // prefixes of words in the name or account, in any case
}

func (f *StaffFilter) matches(p *Staff) bool {
	words := strings.Fields(lower(p.Account + " " + p.Name + " " + p.PublicName))
	return !slices.ContainsFunc(strings.Fields(lower(f.Words)), func(w string) bool {
		return !slices.ContainsFunc(words, func(h string) bool { return strings.HasPrefix(h, w) })
	})
}

// StaffPage returns a page of the staff, sorted by account.
func (r Reader) StaffPage(f StaffFilter, p PageRequest) Page[*Staff] {
	if !r.require(ReadDirectory) {
		return Page[*Staff]{}
	}
	return tableListing(false, f.matches).page(r.src, p)
}

// StaffNames returns a caching lookup from account to name, which yields "" if the actor may not
// read the name. Imported chats can name people without an account; these names are returned
// unchanged.
func (r Reader) StaffNames() func(account string) string {
	known := map[string]string{}
	return func(account string) string {
		displayName, ok := known[account]
		if !ok && !validName(account) {
			return account
		}

		if !ok {
			if p, err := r.StaffMember(account); err == nil {
				displayName = p.Name
			}
			known[account] = displayName
		}
		return displayName
	}
}

// EnabledStaff lists at most limit members of staff who are not disabled, sorted by account.
// more reports whether there are others.
func (r Reader) EnabledStaff(limit int) (staff []*Staff, more bool) {
	return r.enabledStaff(eachRow(r.src, new(Staff).table(), Range{Limit: limit + 1}), 0, limit)
}

// EnabledStaffOf is like EnabledStaff for the members of one department who have at least minRole.
func (r Reader) EnabledStaffOf(department string, minRole Role, limit int) (staff []*Staff, more bool) {
	members := Range{Index: byDepartment, Prefix: string(departmentKey(department))}
	return r.enabledStaff(r.src.Scan(new(Staff).table(), members), minRole, limit)
}

func (r Reader) enabledStaff(rows iter.Seq2[string, []byte], minRole Role, limit int) (staff []*Staff, more bool) {
	if !r.require(ReadDirectory) {
		return nil, false
	}

	for _, data := range rows {
		p := new(Staff)
		if !decodeRecord(r.src, data, p) {
			return nil, false
		}
		if p.Disabled || p.Role < minRole {
			continue
		}
		if len(staff) == limit {
			return staff, true
		}
		staff = append(staff, p)
	}
	return staff, false
}

// Availability returns whether a member of staff can be rung at now.
func (r Reader) Availability(account string, now Time) Availability {
	if !r.require(ReadDirectory) {
		return Unavailable
	}
	return availabilityOf(r.src, account, loadTimeouts(r.src), now)
}

// AvailableStaff lists who is available for a department's chats at now, and who is connected.
func (r Reader) AvailableStaff(department string, now Time) (available, connected []string, err error) {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, nil, err
	}

	d, err := r.Department(department)
	if err != nil {
		return nil, nil, err
	}

	staff := departmentStaffAt(r.src, d, loadTimeouts(r.src), now)
	return staff.available, staff.connected, nil
}

// Sessions lists an account's open sessions, including lost ones.
func (r Reader) Sessions(account string) []*Session {
	if !r.require(ReadDirectory) {
		return nil
	}
	return sessionsOf(r.src, account)
}

// Session returns a session. Ended sessions are kept for a day.
func (r Reader) Session(id string) (*Session, error) {
	return readOneAuthorized[Session](r, ReadDirectory, key("").word(id), "session")
}

// AllSessions lists the open sessions of all accounts, including lost ones, sorted by account.
func (r Reader) AllSessions() []*Session {
	return scanAuthorized[Session](r, ReadDirectory, Range{Index: byAccount})
}

// Devices lists an account's device passwords. Only for nodes and the account itself.
func (r Reader) Devices(account string) []*Device {
	if !r.requireAccount(account) {
		return nil
	}
	return scan[Device](r.src, Range{Prefix: string(staffKey(account))})
}

// DirectMessage returns a message between members of staff by its number.
func (r Reader) DirectMessage(number uint64) (*DirectMessage, error) {
	m, err := readOne[DirectMessage](r, key("").num(number), "message")
	if err == nil && m.From != r.who.ID && m.To != r.who.ID {
		return nil, refuseField(NotFound, "message")
	}
	return m, err
}

// AccountData returns an item that the actor's client has stored; nil if there is none.
func (r Reader) AccountData(namespace, item string) []byte {
	return loadOr(r.src, &AccountData{Account: r.who.ID, Namespace: namespace, Item: item}).Data
}

// AccountItems lists the items of a namespace, sorted.
func (r Reader) AccountItems(namespace string) []*AccountData {
	return scan[AccountData](r.src, Range{Prefix: string(key("").word(r.who.ID).word(namespace))})
}

// ReadPosition returns the highest seq that any client of an account has acknowledged.
func (r Reader) ReadPosition(account string) uint64 {
	if !r.requireAccount(account) {
		return 0
	}
	return loadOr(r.src, &position{Account: account}).Seq
}

// HandledStanzaCount returns the highest stanza count that the log has for a stream management ID (XEP-0198),
// and the stream's account.
func (r Reader) HandledStanzaCount(smID string) (uint32, string, error) {
	if err := r.authorize(NodeOperations, AccessObject{}); err != nil || smID == "" || strings.ContainsRune(smID, 0) {
		return 0, "", err
	}

	session := load[Session](r.src, key("").word(smID))
	if session == nil {
		return 0, "", nil
	}

	last := scanFirst[keyRecord](r.src, Range{Prefix: string(key("").word(KeyStanza).word(smID)), Desc: true})
	if last == nil {
		return 0, session.Account, nil
	}

	var n uint32
	for _, c := range last.Key.ID {
		n = n*10 + uint32(c-'0')
	}
	return n, session.Account, nil
}

// isActiveStaff reports whether the actor is a member of staff who may use their account.
func (r Reader) isActiveStaff() bool {
	return r.who.Kind == StaffKind && Can(*r.who, OwnAccount, AccessObject{Owner: r.who.ID})
}

// OwnEvents returns the stored events after a seq whose audience names the actor, oldest first.
// Unlike EventsAfter, it does not fail if earlier ones have expired.
func (r Reader) OwnEvents(after uint64) iter.Seq[*Event] {
	if !r.isActiveStaff() {
		return slices.Values([]*Event{})
	}

	prefix := key("").word(r.who.ID)
	return each[Event](r.src, Range{Index: byAccount, Prefix: string(prefix), After: string(prefix.num(after))})
}

// OwnEvent returns an event whose audience names the actor or one of their departments, or nil.
func (r Reader) OwnEvent(seq uint64) *Event {
	e := load[Event](r.src, (&Event{Seq: seq}).key())
	if e == nil || !r.isActiveStaff() {
		return nil
	}
	if !slices.Contains(e.Audience.Staff, r.who.ID) && !overlap(e.Audience.Departments, r.who.Departments) {
		return nil
	}
	return e
}

// DirectMessages returns the actor's direct messages before a seq, newest first: those exchanged with one
// colleague, or all if colleague is "".
func (r Reader) DirectMessages(colleague string, before uint64) iter.Seq[*DirectMessage] {
	if !r.isActiveStaff() {
		return slices.Values([]*DirectMessage{})
	}

	index := byAccount
	prefix := key("").word(r.who.ID)
	if colleague != "" {
		index = byPair
		prefix = prefix.word(colleague)
	}
	return each[DirectMessage](r.src, Range{Index: index, Prefix: string(prefix), After: string(prefix.num(before)), Desc: true})
}

// XMPPPosition returns the highest seq that the actor's XMPP clients have acknowledged. Below feature
// level 9 it includes the acknowledgements of staff pages, as ReadPosition does.
func (r Reader) XMPPPosition() uint64 {
	if !r.isActiveStaff() {
		return 0
	}
	return loadOr(r.src, &position{Account: r.who.ID}).xmpp()
}
