// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// PushKey is the desk's VAPID key pair (RFC 8292). All nodes share it, because a push subscription
// is bound to one key.
type PushKey struct {
	Public string // base64url, as the Push API expects
	Sealed []byte // the private key, sealed with a key derived from the desk's
}

func (k *PushKey) table() Table { return "pushkey" }
func (k *PushKey) key() key     { return key("") }

// WebPushSubscription is a browser's registration for push notifications, through which chats ring while
// no staff page is open.
type WebPushSubscription struct {
	ID      string // hex SHA-256 of the push endpoint URL
	Account string `departure:"own"`
	Session string // hash of the web session in which it was last seen
	Sealed  []byte // endpoint and browser keys, sealed with a key derived from the desk key
	Expires Time   // extended whenever the browser loads a staff page

	Standby PushStandby `since:"7"`
}

// Limits on push subscriptions.
const (
	maxPushBrowsers     = 10 // per account
	maxPushSealed       = 4 << 10
	pushSubscriptionTTL = 60 * 24 * time.Hour
)

func (b *WebPushSubscription) table() Table { return "pushbrowser" }
func (b *WebPushSubscription) key() key     { return key("").word(b.ID) }

func (b *WebPushSubscription) entries() []IndexEntry {
	return append(expiry(b.Expires), IndexEntry{byAccount, string(key("").word(b.Account))})
}

// SetPushKey stores the VAPID key pair. Nodes may generate one concurrently, so the first wins.
type SetPushKey struct {
	Public string
	Sealed []byte
}

func (x *SetPushKey) apply(s *state) (Result, error) {
	if !isPlainText(x.Public, 200) || len(x.Sealed) == 0 || len(x.Sealed) > maxPushSealed {
		return Result{}, refuseField(Invalid, FieldKey)
	}
	if get[PushKey](s, key("")) == nil {
		put(s, &PushKey{Public: x.Public, Sealed: x.Sealed})
	}
	return Result{}, nil
}

// SetWebPushSubscription creates or refreshes a push subscription. It belongs to the account that last
// signed in with that browser.
type SetWebPushSubscription struct {
	ID      string
	Account string
	Session string // hash of the web session
	Sealed  []byte
}

func (x *SetWebPushSubscription) apply(s *state) (Result, error) {
	w := get[WebSession](s, webKey(x.Session))
	switch {
	case w == nil || w.Account != x.Account:
		return Result{}, refuseField(NotFound, "session")
	case !isHexHash(x.ID) || len(x.Sealed) == 0 || len(x.Sealed) > maxPushSealed:
		return Result{}, refuseField(Invalid, "browser")
	}

	previous := loadOr(s.tx, &WebPushSubscription{ID: x.ID, Account: x.Account})
	if previous.Account != x.Account {
		s.removePushBrowser(previous)
		previous.Standby = PushStandby{}
	}

	put(s, &WebPushSubscription{
		ID:      x.ID,
		Account: x.Account,
		Session: x.Session,
		Sealed:  x.Sealed,
		Expires: s.now.Add(pushSubscriptionTTL),
		Standby: previous.Standby,
	})
	for _, session := range sessionsOf(s.tx, x.Account) {
		if session.FrontEnd == WebFrontEnd && session.Live() {
			s.resetStandby(session)
		}
	}

	own := pushBrowsersOf(s.tx, x.Account)
	slices.SortStableFunc(own, func(a, b *WebPushSubscription) int { return int(b.Expires - a.Expires) })
	for _, b := range own[min(len(own), maxPushBrowsers):] {
		s.removePushBrowser(b)
	}
	return Result{}, nil
}

// RemoveWebPushSubscription deletes a push subscription: on request, when the push service no longer knows
// it, or when another user takes over the browser.
type RemoveWebPushSubscription struct{ ID string }

func (x *RemoveWebPushSubscription) apply(s *state) (Result, error) {
	if b := get[WebPushSubscription](s, key("").word(x.ID)); b != nil {
		s.removePushBrowser(b)
	}
	return Result{}, nil
}

func (s *state) removePushBrowser(b *WebPushSubscription) {
	remove(s, b)
	s.refreshStandby(b.Account)
}

func pushBrowsersOf(src ReadTx, account string) []*WebPushSubscription {
	return scan[WebPushSubscription](src, Range{Index: byAccount, Prefix: string(key("").word(account))})
}

// PushKey returns the VAPID key pair, or NotFound if there is none yet. Nodes only.
func (r Reader) PushKey() (*PushKey, error) {
	return readOneAuthorized[PushKey](r, NodeOperations, key(""), FieldKey)
}

// WebPushSubscription returns a push subscription by ID, or NotFound. Nodes only.
func (r Reader) WebPushSubscription(id string) (*WebPushSubscription, error) {
	return readOneAuthorized[WebPushSubscription](r, NodeOperations, (&WebPushSubscription{ID: id}).key(), "browser")
}

// PushTargetsForChat returns the subscriptions to notify about a waiting chat: those of disconnected staff
// who were rung, or are on shift for its department by rota or override. Nodes only.
func (r Reader) PushTargetsForChat(number uint64, now Time) []*WebPushSubscription {
	if !r.require(NodeOperations) {
		return nil
	}
	return r.pushTargets(now, r.answersChat(number, now))
}

// answersChat returns a filter for the staff to notify about a waiting chat, or nil if there are none.
func (r Reader) answersChat(number uint64, now Time) func(*Staff) bool {
	chat := load[Chat](r.src, chatKey(number))
	if chat == nil || chat.State != Waiting || chat.Practice() || chat.Promise.By != "" {
		return nil
	}

	d := load[Department](r.src, departmentKey(cmp.Or(chat.With, chat.Department)))
	if d == nil {
		return nil
	}

	return func(p *Staff) bool {
		onShift := overlap(shiftDepartments(r.src, p, now), d.AnsweringDepartments())
		skipped := slices.Contains(chat.Declined, p.Account) || chat.isReservedAgainst(p.Account)
		return !skipped && (onShift || slices.Contains(chat.Rung, p.Account))
	}
}

// PushTargetsForHelpCall returns the subscriptions to notify about a call for help: those of the contacts
// and, once the call has escalated, of all staff on shift. Connected staff are skipped, as their
// sessions get the call. Nodes only.
func (r Reader) PushTargetsForHelpCall(number uint64, now Time) []*WebPushSubscription {
	if !r.require(NodeOperations) {
		return nil
	}
	return r.pushTargets(now, r.calledForHelp(number, now))
}

// calledForHelp is like answersChat, for a call for help.
func (r Reader) calledForHelp(number uint64, now Time) func(*Staff) bool {
	u := load[UrgentChat](r.src, chatKey(number))
	chat := load[Chat](r.src, chatKey(number))
	if u == nil || chat == nil {
		return nil
	}

	call := helpCall(r.src, u)
	if !call.Open {
		return nil
	}

	contacts := contactsFor(r.src, chat.Department)
	return func(p *Staff) bool {
		called := call.All && answersFor(r.src, p, chat.Department) && len(shiftDepartments(r.src, p, now)) > 0
		return p.Account != u.By && (called || slices.Contains(contacts, p.Account))
	}
}

// pushTargets returns the subscriptions of the disconnected staff whom wantsPush accepts.
func (r Reader) pushTargets(now Time, fits func(*Staff) bool) (out []*WebPushSubscription) {
	if r.Setting(PushSetting) == "" {
		return nil
	}

	for _, b := range scan[WebPushSubscription](r.src, Range{}) {
		if !receivesRings(r.src, b.Account) && r.wantsPush(b.Account, now, fits) {
			out = append(out, b)
		}
	}
	return out
}

// wantsPush reports whether an account answers chats, has no !off override and passes the filter.
func (r Reader) wantsPush(account string, now Time, fits func(*Staff) bool) bool {
	p := load[Staff](r.src, staffKey(account))
	return fits != nil && p.worksAs(RoleTrainee) && loadDuty(r.src, account).override(now) != DutyOff && fits(p)
}
