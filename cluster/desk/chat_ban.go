// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// Ban temporarily stops a patron from opening chats with one library. A ban has one record per
// identifier (Mark): the hash of the chat token, which the browser keeps, and, if staff ask for it, a
// keyed hash of the IP address, which the front end computes. The IP address itself is not stored.
type Ban struct {
	Mark  string
	Chat  uint64
	By    string `departure:"history"` // account
	Until Time

	// Department is the chat's department; see banObject. It is empty in bans from before level 5,
	// which apply to the whole desk and to the patron's whole network.
	Department string `since:"5" departure:"history"`
	// Reach is the scope last reported to By in a BanSettled event. Only the browser's record has
	// it.
	Reach string `since:"5"`
	// BrowserOnly means that staff did not ask to ban the IP address, so BanNetwork does nothing.
	BrowserOnly bool `since:"17"`
}

// AuditBan is the AuditEntry.Of for bans. Ref is the chat's number.
const AuditBan = "ban"

// banDuration is how long a ban lasts.
const banDuration = 24 * time.Hour

func banKey(mark string) key         { return key("").word(mark) }
func (b *Ban) table() Table          { return "ban" }
func (b *Ban) entries() []IndexEntry { return expiry(b.Until) }

func (b *Ban) key() key {
	if b.Department == "" {
		return banKey(b.Mark)
	}
	return banKey(b.Mark).num(b.Chat) // one address can have several bans
}

// banObject returns the authorization object for a department's bans. They apply to all departments
// of its library or, if it has none, to all departments outside libraries.
func banObject(src ReadTx, department string) AccessObject {
	if l := libraryOf(src, department); l != nil {
		return l.object()
	}
	return AccessObject{Departments: departmentsOutside(src, scan[Library](src, Range{}))}
}

// bansOf returns the records of a chat's ban.
func bansOf(src ReadTx, chat uint64) []*Ban {
	all := scan[Ban](src, Range{}) // there are few, since they expire after a day
	return slices.DeleteFunc(all, func(b *Ban) bool { return b.Chat != chat })
}

// BanPatron ends a chat at once, without a tag, and bans its patron, who can't continue it.
type BanPatron struct {
	Chat uint64
	Why  string // added to the chat as a note; "" = none

	Address bool `since:"17"` // also ban the IP address; before level 17, every ban does
}

func (x *BanPatron) apply(s *state) (Result, error) {
	chat, err := s.ownedChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	if err := firstError(checkShort(x.Why, FieldWhy, 500), chat.checkNotPractice()); err != nil {
		return Result{}, err
	}
	if err := s.authorize(BanPatrons, s.chatObject(chat)); err != nil {
		return Result{}, err
	}

	me := s.env.Actor.ID
	b := &Ban{Mark: chat.Token, Chat: chat.Number, By: me, Until: s.now.Add(banDuration), Department: chat.Department}
	b.BrowserOnly = !x.Address
	s.audit(AuditEntry{By: me, What: AuditChanged, Of: AuditBan, How: AuditAdded, Ref: chat.Number})
	put(s, b)

	if x.Why != "" {
		s.addChatMessage(chat, ChatMessage{From: FromStaff, By: me, Kind: NoteMessage, Text: x.Why})
	}

	chat.CloseReason = EndedBanned
	s.endChat(chat, Closed, me)
	result := s.emitChat(chat, true, Event{Kind: ChatClosed, Staff: me, Value: string(EndedBanned)})
	s.ringIfFreed(chat.Owner)
	return result, nil
}

// BanNetwork extends the ban of a chat's patron to their IP address, unless it is BrowserOnly, and
// reports the ban's scope to the staff member who issued it. Each node that has seen the patron
// proposes it.
type BanNetwork struct {
	Chat uint64
	// Mark is the hash of the IP address. It is empty if many people share the address, which is
	// then not banned.
	Mark string
}

// Values of BanSettled events.
const (
	BanScopeBrowser   = "browser"
	BanScopeIPAddress = "address"
)

func (x *BanNetwork) apply(s *state) (Result, error) {
	if x.Mark != "" && !isPlainText(x.Mark, 64) {
		return Result{}, refuseField(Invalid, "mark")
	}

	chat := get[Chat](s, chatKey(x.Chat))
	if chat == nil {
		return Result{}, refuseField(NotFound, FieldChat)
	}

	b := cmp.Or(get[Ban](s, banKey(chat.Token).num(chat.Number)), get[Ban](s, banKey(chat.Token)))
	if b == nil || b.BrowserOnly || s.now >= b.Until {
		return Result{}, nil
	}

	reach := BanScopeBrowser
	if x.Mark != "" {
		reach = BanScopeIPAddress
		put(s, &Ban{Mark: x.Mark, Chat: x.Chat, By: b.By, Until: b.Until, Department: b.Department})
	}
	if b.Department == "" || b.Reach == reach || b.Reach == BanScopeIPAddress {
		return Result{}, nil
	}

	b.Reach = reach
	put(s, b)
	return s.emitTo(b.By, Event{
		Kind:       BanSettled,
		Chat:       x.Chat,
		Department: b.Department,
		Staff:      b.By,
		Value:      reach,
	}), nil
}

// LiftBan lifts the ban of a chat's patron, if there is one. It is allowed for operators who can
// read the chat and for leads of its library.
type LiftBan struct{ Chat uint64 }

func (x *LiftBan) apply(s *state) (Result, error) {
	bans := bansOf(s.tx, x.Chat)
	if err := s.authorizeLifting(x.Chat, bans); err != nil {
		return Result{}, err
	}

	for _, b := range bans {
		remove(s, b)
	}

	if len(bans) > 0 {
		s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: AuditBan, How: AuditRemoved, Ref: x.Chat})
	}
	if chat := get[Chat](s, chatKey(x.Chat)); chat != nil && chat.CloseReason == EndedBanned {
		chat.CloseReason = ""
		put(s, chat)
	}
	return Result{}, nil
}

func (s *state) authorizeLifting(chat uint64, bans []*Ban) error {
	if len(bans) > 0 && bans[0].isManagedBy(s.tx, s.actor()) {
		return nil
	}

	_, err := s.chat(chat, BanPatrons)
	return err
}

// isManagedBy reports whether who is a lead of the library that the ban applies to.
func (b *Ban) isManagedBy(src ReadTx, who AccessSubject) bool {
	department := b.Department
	if department == "" {
		chat := load[Chat](src, chatKey(b.Chat))
		if chat == nil {
			return Can(who, ManageDesk, AccessObject{})
		}
		department = chat.Department
	}

	return Can(who, ManageDepartment, banObject(src, department))
}

// Banned reports whether any of the identifiers in marks is banned from the department at now.
// Nodes only.
func (r Reader) Banned(marks []string, department string, now Time) bool {
	for _, mark := range marks {
		for _, b := range scanAuthorized[Ban](r, NodeOperations, Range{Prefix: string(banKey(mark))}) {
			o := banObject(r.src, b.Department)
			if now < b.Until && (b.Department == "" || slices.Contains(o.Departments, department)) {
				return true
			}
		}
	}
	return false
}

// BrowserBan returns the ban whose Mark the patron's browser should store, or nil if there is none.
func (r Reader) BrowserBan(number uint64) (*Ban, error) {
	chat, err := r.Chat(number)
	if err != nil {
		return nil, err
	}
	return load[Ban](r.src, banKey(chat.Token).num(number)), nil
}

// BanView is a ban as leads see it.
type BanView struct {
	Chat       uint64
	Department string // see Ban.Department
	By         string
	Until      Time
	Address    bool // the IP address is banned as well as the browser
}

// Bans lists the active bans in the libraries that the actor leads, newest first.
func (r Reader) Bans(now Time) []BanView {
	all := scan[Ban](r.src, Range{Index: byExpiry, Desc: true})
	var out []BanView
	for _, b := range all {
		if !b.isManagedBy(r.src, *r.who) || now >= b.Until {
			continue
		}
		if i := slices.IndexFunc(out, func(v BanView) bool { return v.Chat == b.Chat }); i >= 0 {
			out[i].Address = true // a second record for the chat means an IP ban
		} else {
			out = append(out, BanView{Chat: b.Chat, Department: b.Department, By: b.By, Until: b.Until})
		}
	}

	return out
}
