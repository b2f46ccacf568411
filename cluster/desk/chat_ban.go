// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// Ban keeps a patron from opening chats with one library for a while. A ban has a record for each mark by which it knows them: the hash of
// their chat's token, which their browser keeps, and a keyed hash of their address, which the front end computes. The desk stores no address.
type Ban struct {
	Mark  string
	Chat  uint64
	By    string // account
	Until Time

	Department string `since:"5"` // the chat's; see banObject. "" = from before level 5: it counts everywhere, and for the patron's whole network
	Reach      string `since:"5"` // in the browser's record: what By was told, see BanSettled
}

// AuditBan is what the audit log calls a ban. The entry has the number of its chat.
const AuditBan = "ban"

// banLife is how long a ban lasts.
const banLife = 24 * time.Hour

func banKey(mark string) key    { return key("").word(mark) }
func (b *Ban) table() Table     { return "ban" }
func (b *Ban) entries() []Entry { return expiry(b.Until) }

func (b *Ban) key() key {
	if b.Department == "" {
		return banKey(b.Mark)
	}
	return banKey(b.Mark).num(b.Chat) // one address can have several bans
}

// banObject describes the bans of a department to Can, with the departments for which they count: those of its library or, if it has none, all
// that have none.
func banObject(src Source, department string) Object {
	if l := libraryOf(src, department); l != nil {
		return l.object()
	}
	return Object{Departments: outside(src, scan[Library](src, Range{}))}
}

// bansOf returns the records of a chat's ban.
func bansOf(src Source, chat uint64) []*Ban {
	all := scan[Ban](src, Range{}) // a day's bans are few
	return slices.DeleteFunc(all, func(b *Ban) bool { return b.Chat != chat })
}

// BanPatron ends a chat at once, without a tag, and bans its patron, who can't continue it.
type BanPatron struct {
	Chat uint64
	Why  string // added to the chat as a note; "" = none
}

func (x *BanPatron) apply(s *state) (Reply, error) {
	chat, err := s.ownedChat(x.Chat)
	if err != nil {
		return Reply{}, err
	}
	if err := firstError(checkShort(x.Why, "why", 500), chat.notPractice()); err != nil {
		return Reply{}, err
	}
	me := s.env.Actor.ID
	b := &Ban{Mark: chat.Token, Chat: chat.Number, By: me, Until: s.now.Add(banLife)}
	if s.meta.Level >= level5 {
		if err := s.authorize(BanPatrons, s.chatObject(chat)); err != nil {
			return Reply{}, err
		}
		b.Department = chat.Department
		s.audit(AuditEntry{By: me, What: AuditChanged, Of: AuditBan, How: AuditAdded, Ref: chat.Number})
	}
	put(s, b)
	if x.Why != "" {
		s.addLine(chat, Line{From: FromStaff, By: me, Kind: NoteLine, Text: x.Why})
	}
	chat.Ending = EndedBanned
	s.endChat(chat, Closed, me)
	reply := s.emitChat(chat, true, Event{Kind: ChatClosed, Staff: me, Value: string(EndedBanned)})
	s.ringIfFreed(chat.Owner)
	return reply, nil
}

// BanNetwork extends the ban of a chat's patron to where they came from, and tells whoever banned them how far it reaches. Each node that has
// seen the patron proposes it.
type BanNetwork struct {
	Chat uint64
	Mark string // of their address, or of their network for a ban from before level 5; "" = many people share it, so it is left alone
}

// The values of BanSettled.
const (
	BanReachesBrowser = "browser"
	BanReachesAddress = "address"
)

func (x *BanNetwork) apply(s *state) (Reply, error) {
	if !plain(x.Mark, 64) && (x.Mark != "" || s.meta.Level < level5) {
		return Reply{}, refuseField(Invalid, "mark")
	}
	chat := get[Chat](s, chatKey(x.Chat))
	if chat == nil {
		return Reply{}, refuseField(NotFound, "chat")
	}
	b := cmp.Or(get[Ban](s, banKey(chat.Token).num(chat.Number)), get[Ban](s, banKey(chat.Token)))
	if b == nil || s.now >= b.Until {
		return Reply{}, nil
	}
	reach := BanReachesBrowser
	if x.Mark != "" {
		reach = BanReachesAddress
		put(s, &Ban{Mark: x.Mark, Chat: x.Chat, By: b.By, Until: b.Until, Department: b.Department})
	}
	if b.Department == "" || b.Reach == reach || b.Reach == BanReachesAddress {
		return Reply{}, nil
	}
	b.Reach = reach
	put(s, b)
	return s.emitTo(b.By, Event{Kind: BanSettled, Chat: x.Chat, Department: b.Department, Staff: b.By, Value: reach}), nil
}

// LiftBan lifts the ban of a chat's patron, if there is one. That is up to the operators who can read the chat, and to the leads of its library.
type LiftBan struct{ Chat uint64 }

func (x *LiftBan) apply(s *state) (Reply, error) {
	bans := bansOf(s.tx, x.Chat)
	if err := s.authorizeLifting(x.Chat, bans); err != nil {
		return Reply{}, err
	}
	for _, b := range bans {
		remove(s, b)
	}
	if s.meta.Level >= level5 && len(bans) > 0 {
		s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: AuditBan, How: AuditRemoved, Ref: x.Chat})
	}
	if chat := get[Chat](s, chatKey(x.Chat)); chat != nil && chat.Ending == EndedBanned {
		chat.Ending = ""
		put(s, chat)
	}
	return Reply{}, nil
}

func (s *state) authorizeLifting(chat uint64, bans []*Ban) error {
	if s.meta.Level >= level5 && len(bans) > 0 && bans[0].isLedBy(s.tx, s.actor()) {
		return nil
	}
	action := BanPatrons
	if s.meta.Level < level5 {
		action = AnnotateChat
	}
	_, err := s.chat(chat, action)
	return err
}

// isLedBy reports whether somebody is a lead of the library whose patron was banned.
func (b *Ban) isLedBy(src Source, who Subject) bool {
	department := b.Department
	if department == "" {
		chat := load[Chat](src, chatKey(b.Chat))
		if chat == nil {
			return Can(who, ManageDesk, Object{})
		}
		department = chat.Department
	}
	return Can(who, RunDepartment, banObject(src, department))
}

// Banned reports whether a ban of one of some marks counts for a department at now. Nodes only.
func (r Reader) Banned(marks []string, department string, now Time) bool {
	for _, mark := range marks {
		for _, b := range scanFor[Ban](r, RunNode, Range{Prefix: string(banKey(mark))}) {
			o := banObject(r.src, b.Department)
			if now < b.Until && (b.Department == "" || slices.Contains(o.Departments, department)) {
				return true
			}
		}
	}
	return false
}

// BrowserBan returns the ban whose mark the browser of a chat's patron is to keep; nil if there is none.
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
	Department string // "" = see Ban
	By         string
	Until      Time
	Address    bool // it reaches beyond the patron's browser
}

// Bans lists the bans that hold at now in the libraries which the actor leads, newest first.
func (r Reader) Bans(now Time) []BanView {
	all := scan[Ban](r.src, Range{Index: byExpiry, Desc: true})
	var out []BanView
	for _, b := range all {
		if !b.isLedBy(r.src, *r.who) || now >= b.Until {
			continue
		}
		if i := slices.IndexFunc(out, func(v BanView) bool { return v.Chat == b.Chat }); i >= 0 {
			out[i].Address = true // its second mark
		} else {
			out = append(out, BanView{Chat: b.Chat, Department: b.Department, By: b.By, Until: b.Until})
		}
	}
	return out
}
