// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// PushKey is the key pair with which the desk signs what it sends to push services (VAPID, RFC 8292). There is one for all nodes: browsers
// accept messages of the key for which their owners have allowed them, and of no other.
type PushKey struct {
	Public string // as browsers want it: base64url
	Sealed []byte // the private key, sealed with a key derived from the desk's
}

func (k *PushKey) table() Table { return "pushkey" }
func (k *PushKey) key() key     { return key("") }

// PushBrowser is a browser in which chats ring for somebody while it is closed (Push API).
type PushBrowser struct {
	ID      string // hex SHA-256 of the address at its push service
	Account string
	Session string // hash of the web session in which it was last seen
	Sealed  []byte // that address and the browser's keys, sealed with a key derived from the desk's
	Expires Time   // put off whenever the browser shows a staff page
}

// Limits on browsers that ring while they are closed.
const (
	maxPushBrowsers = 10 // of an account
	maxPushSealed   = 4 << 10
	pushLife        = 60 * 24 * time.Hour
)

func (b *PushBrowser) table() Table { return "pushbrowser" }
func (b *PushBrowser) key() key     { return key("").word(b.ID) }

func (b *PushBrowser) entries() []Entry {
	return append(expiry(b.Expires), Entry{byAccount, string(key("").word(b.Account))})
}

// SetPushKey stores the desk's key pair for push services. The first one stays: nodes may make one at the same time.
type SetPushKey struct {
	Public string
	Sealed []byte
}

func (x *SetPushKey) apply(s *state) (Reply, error) {
	if !plain(x.Public, 200) || len(x.Sealed) == 0 || len(x.Sealed) > maxPushSealed {
		return Reply{}, refuseField(Invalid, "key")
	}
	if get[PushKey](s, key("")) == nil {
		put(s, &PushKey{Public: x.Public, Sealed: x.Sealed})
	}
	return Reply{}, nil
}

// SetPushBrowser lets chats ring for an account in a closed browser, or says that the browser is still in use. A browser belongs to whoever
// has signed in there last.
type SetPushBrowser struct {
	ID      string
	Account string
	Session string // hash of the web session
	Sealed  []byte
}

func (x *SetPushBrowser) apply(s *state) (Reply, error) {
	w := get[WebSession](s, webKey(x.Session))
	switch {
	case w == nil || w.Account != x.Account:
		return Reply{}, refuseField(NotFound, "session")
	case !hexHash(x.ID) || len(x.Sealed) == 0 || len(x.Sealed) > maxPushSealed:
		return Reply{}, refuseField(Invalid, "browser")
	}
	put(s, &PushBrowser{ID: x.ID, Account: x.Account, Session: x.Session, Sealed: x.Sealed, Expires: s.now.Add(pushLife)})
	own := s.pushBrowsersOf(x.Account)
	slices.SortStableFunc(own, func(a, b *PushBrowser) int { return int(b.Expires - a.Expires) })
	for _, b := range own[min(len(own), maxPushBrowsers):] {
		remove(s, b)
	}
	return Reply{}, nil
}

// RemovePushBrowser ends the ringing in a browser: its owner wants that, its push service no longer knows it, or somebody else uses it.
type RemovePushBrowser struct{ ID string }

func (x *RemovePushBrowser) apply(s *state) (Reply, error) {
	remove(s, &PushBrowser{ID: x.ID})
	return Reply{}, nil
}

func (s *state) pushBrowsersOf(account string) []*PushBrowser {
	return find[PushBrowser](s, Range{Index: byAccount, Prefix: string(key("").word(account))})
}

// PushKey returns the desk's key pair for push services, or NotFound before there is one. Nodes only.
func (r Reader) PushKey() (*PushKey, error) {
	return oneFor[PushKey](r, RunNode, key(""), "key")
}

// PushBrowser returns the browser with an id, or NotFound. Nodes only.
func (r Reader) PushBrowser(id string) (*PushBrowser, error) {
	return oneFor[PushBrowser](r, RunNode, (&PushBrowser{ID: id}).key(), "browser")
}

// PushesFor returns the closed browsers in which a waiting chat is to ring at now: those of people who are at work for its department by the
// rota and by their own word, but aren't connected. That doesn't put them on duty. Nodes only.
func (r Reader) PushesFor(number uint64, now Time) []*PushBrowser {
	if !r.may(RunNode) {
		return nil
	}
	chat := load[Chat](r.src, chatKey(number))
	if chat == nil || chat.State != Waiting || chat.Practice() || chat.Promise.By != "" {
		return nil
	}
	d := load[Department](r.src, departmentKey(cmp.Or(chat.With, chat.Department)))
	if d == nil {
		return nil
	}
	return r.pushes(now, func(p *Staff) bool {
		return !slices.Contains(chat.Declined, p.Account) && overlap(shiftDepartments(r.src, p, now), d.AnsweringDepartments())
	})
}

// PushesForHelp returns the closed browsers that a call for help is to reach at now: those of the contacts and, once everybody is called,
// of all who are at work by the rota. Who is connected learns of it there. Nodes only.
func (r Reader) PushesForHelp(number uint64, now Time) []*PushBrowser {
	if !r.may(RunNode) {
		return nil
	}
	u, chat := load[UrgentChat](r.src, chatKey(number)), load[Chat](r.src, chatKey(number))
	if u == nil || chat == nil {
		return nil
	}
	call := helpCall(r.src, u)
	if !call.Open {
		return nil
	}
	contacts := contactsFor(r.src, chat.Department)
	return r.pushes(now, func(p *Staff) bool {
		called := call.All && answersFor(r.src, p, chat.Department) && len(shiftDepartments(r.src, p, now)) > 0
		return p.Account != u.By && (called || slices.Contains(contacts, p.Account))
	})
}

// pushes returns the closed browsers of those staff whom a condition fits and who aren't connected, unless they are off duty by their own word.
func (r Reader) pushes(now Time, fits func(*Staff) bool) (out []*PushBrowser) {
	if r.Setting(PushSetting) == "" {
		return nil
	}
	clocks := loadClocks(r.src)
	for _, b := range scan[PushBrowser](r.src, Range{}) {
		p := load[Staff](r.src, staffKey(b.Account))
		if !p.worksAs(RoleTrainee) || availabilityOf(r.src, b.Account, clocks, now) != Unavailable {
			continue
		}
		if loadDuty(r.src, b.Account).override(now) != DutyOff && fits(p) {
			out = append(out, b)
		}
	}
	return out
}
