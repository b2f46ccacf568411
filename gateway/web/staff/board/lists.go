// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/url"
	"slices"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Limits of the board's lists.
const (
	maxRows       = 50  // per list; the user's own chats and ringing chats are exempt
	maxRinging    = 200 // waiting chats, ringing ones included
	maxColleagues = 100
	maxExcerpt    = 140
)

// board is a snapshot of one user's board. Times are Unix milliseconds. Rows are shared between
// users' boards and must not be modified.
type board struct {
	summary
	Waiting     []*row        `json:"waiting"`
	Mine        []*row        `json:"mine"`
	Offered     []*row        `json:"offered"`
	Others      []*row        `json:"others"`
	ToTag       []*row        `json:"to_tag"`
	Colleagues  []*colleague  `json:"colleagues"`
	Departments []*department `json:"departments"`
}

// summary is the part of the board other than its lists. Every diff includes it in full.
type summary struct {
	Now     desk.Time  `json:"now"`
	Me      selfStatus `json:"me"`
	Missed  int        `json:"missed"`
	Urgent  int        `json:"urgent"`  // chats with a call for help to the user
	Tickets int        `json:"tickets"` // tickets waiting for staff
	Total   listTotals `json:"total"`
}

// listTotals holds the full lengths of the lists that may be truncated.
type listTotals struct {
	Waiting    int `json:"waiting"`
	Others     int `json:"others"`
	ToTag      int `json:"to_tag"`
	Colleagues int `json:"colleagues"`
}

// selfStatus describes the user who is viewing the board.
type selfStatus struct {
	Account string    `json:"account"`
	Name    string    `json:"name"`
	Role    string    `json:"role"`
	Duty    string    `json:"duty"`   // on, away, off, off-shift, gone, no-department
	Until   desk.Time `json:"until"`  // end of the duty; 0 if open-ended
	Shifts  string    `json:"shifts"` // upcoming shifts, or how to join a department; "" if not on a rota

	Closed      string    `json:"closed,omitempty"` // see stafftext.OutsideHours
	hoursChange desk.Time // when Closed may change; 0 if never
}

// row is a chat in one of the lists.
type row struct {
	Chat       uint64    `json:"chat"`
	Who        string    `json:"who"` // patron's name; "" if unknown
	Department string    `json:"department"`
	State      string    `json:"state"`
	Owner      string    `json:"owner"` // public name
	Since      desk.Time `json:"since"` // when it began to wait, was claimed or was offered
	Text       string    `json:"text"`  // the question; in own and offered chats, a recent message (see entry)
	Page       string    `json:"page"`
	Rings      uint64    `json:"rings"` // number of rings; 0 if it is not ringing for the user
	Lines      uint64    `json:"lines"` // 0 in the chats of colleagues
	Gone       bool      `json:"gone"`  // the patron is disconnected
	By         string    `json:"by"`    // who offered the chat or promised a response
	Why        string    `json:"why"`
	Waits      desk.Time `json:"waits"`    // when the patron began waiting for an answer; 0 if not waiting
	Promised   desk.Time `json:"promised"` // promised response time; 0 if none
	Late       bool      `json:"late"`     // offered because By missed the promised time
	Danger     bool      `json:"danger"`   // its patron has written that they are in danger, or it is Urgent
	Urgent     bool      `json:"urgent"`   // staff have called for help

	From      string `json:"from,omitempty"`       // who had a waiting chat before
	OwnerGone bool   `json:"owner_gone,omitempty"` // the patron has been told that the owner is disconnected
}

// colleague is a member of staff with their duty state.
type colleague struct {
	Account string `json:"account"`
	Name    string `json:"name"`
	Duty    string `json:"duty"`  // as desk.DutyState, or "busy"
	Chats   int    `json:"chats"` // counts only chats that the user may read
}

// department holds a department's state, queue length and number of available staff.
type department struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	State   string `json:"state"` // online, away, closed
	Waiting int    `json:"waiting"`
	On      int    `json:"on"`
}

// readSelf reads the user's own duty state and shifts.
func readSelf(r desk.Reader, account string, now desk.Time) (selfStatus, error) {
	p, err := r.StaffMember(account)
	if err != nil {
		return selfStatus{}, err
	}

	duty, until, err := r.Duty(account, now)
	if err != nil {
		return selfStatus{}, err
	}

	me := selfStatus{
		Account: account,
		Name:    p.PublicName,
		Role:    p.Role.String(),
		Duty:    string(duty),
		Until:   until,
		Shifts:  console.OwnShifts(r, account, now, 2),
	}
	me.Closed, me.hoursChange = stafftext.OutsideHours(r, account, duty, now)
	if duty == desk.DutyOff && r.Unresponsive(account) {
		me.Duty = unresponsive
	}

	advice, err := stafftext.NoDepartmentWarning(r, account)
	if advice != "" {
		me.Duty = noDepartment
		me.Until = 0
		me.Shifts = advice
	}
	return me, err
}

// unresponsive is shown as the duty state of a user who is offline because they missed chats.
const unresponsive = "unresponsive"

// noDepartment is shown as the duty state of staff without a department, for whom no chat rings.
const noDepartment = "no-department"

// boardOf filters the overview by the user's permissions. The caller must hold mu.
func (o *overview) boardOf(me selfStatus, now desk.Time) (*board, error) {
	p := o.people[me.Account]
	if p == nil || p.Disabled {
		return nil, &desk.Error{Code: desk.NotAllowed}
	}

	who := p.subject()
	tickets, missedTickets := o.tickets.count(who, o.departments)
	b := &board{
		summary: summary{
			Now:     now,
			Me:      me,
			Missed:  o.missed.count(who, o.departments) + missedTickets,
			Tickets: tickets,
		},
		Waiting: []*row{},
		Mine:    []*row{},
		Offered: []*row{},
		Others:  []*row{},
		ToTag:   []*row{},
	}

	b.Urgent = o.urgent[me.Account]
	chats := map[string]int{} // number of chats by owner
	for _, e := range o.queue {
		if !desk.CanRead(who, e.chat.State, e.object) {
			continue
		}
		b.addChat(e.shownTo(who), me.Account)
		if e.chat.State == desk.Claimed {
			chats[e.chat.Owner]++
		}
	}

	for _, e := range o.toTag[me.Account] {
		if !desk.CanRead(who, e.chat.State, e.object) {
			continue
		}
		b.Total.ToTag++
		if b.Total.ToTag <= maxRows {
			b.ToTag = append(b.ToTag, e.base)
		}
	}

	b.Departments = o.departmentRows
	b.Colleagues, b.Total.Colleagues = o.colleaguesOf(me.Account, chats)
	return b, nil
}

// addChat appends a waiting or claimed chat to the appropriate list for account me.
func (b *board) addChat(e *entry, me string) {
	chat := e.chat
	switch {
	case chat.State == desk.Waiting:
		b.Total.Waiting++
		rings := e.ringing != nil && slices.Contains(chat.Rung, me) && !slices.Contains(chat.Declined, me)
		if rings && len(b.Waiting) < maxRinging {
			b.Waiting = append(b.Waiting, e.ringing)
		} else if b.Total.Waiting <= maxRows || (e.base.Danger && len(b.Waiting) < maxRinging) {
			b.Waiting = append(b.Waiting, e.base)
		}
	case chat.Owner == me && e.replied != nil:
		b.Mine = append(b.Mine, e.replied)
	case chat.Owner == me || slices.Contains(chat.Joined, me):
		b.Mine = append(b.Mine, e.own)
	case chat.Offer.To == me:
		b.Offered = append(b.Offered, e.offered)
	default:
		b.Total.Others++
		if b.Total.Others <= maxRows {
			b.Others = append(b.Others, e.base)
		}
	}
}

// colleaguesOf returns the user's colleagues with their chat counts, and the total number of
// colleagues. Above maxColleagues, it omits those who are disconnected.
func (o *overview) colleaguesOf(me string, chats map[string]int) (out []*colleague, all int) {
	isColleague := func(p *person) bool { return p.Account != me && !p.Disabled && p.Role >= desk.RoleTrainee }
	for _, p := range o.staff {
		if isColleague(p) {
			all++
		}
	}

	out = make([]*colleague, 0, min(all, maxColleagues))
	for _, p := range o.staff {
		if !isColleague(p) || (all > maxColleagues && p.status.Availability == desk.Unavailable) || len(out) == maxColleagues {
			continue
		}

		c := p.row
		if n := chats[p.Account]; n > 0 {
			clone := *c
			clone.Chats = n
			c = &clone
		}
		out = append(out, c)
	}

	return out, all
}

// entry is a cached chat with a prebuilt row for each list that it can appear in. It is immutable.
type entry struct {
	chat      *desk.Chat
	object    desk.AccessObject
	first     *desk.ChatMessage // the question or, if removed, the patron's last message; may be nil
	base      *row              // default row, showing the question
	ringing   *row              // for staff being rung; nil if not ringing
	own       *row              // for participants, showing the patron's last message; nil if unclaimed
	replied   *row              // for the owner, showing their own message; nil unless they wrote last
	offered   *row              // for the transfer target; nil if there is no offer
	anonymous *entry            // for partner staff (see desk.IsOnlyRungAsFallback); nil if there are none
}

// shownTo returns the version of the entry that who may see.
func (e *entry) shownTo(who desk.AccessSubject) *entry {
	if desk.IsOnlyRungAsFallback(who, e.object) {
		return e.anonymous
	}
	return e
}

// anonymize returns a copy of a waiting chat's entry that shows the patron's language instead of
// their name, page and question.
func (e *entry) anonymize() *entry {
	base := *e.base
	base.Who = ""
	base.Page = ""
	base.Text = "A partner’s patron, in " + locale.Get(e.chat.Locale).English + ". Claim the chat to read the question."

	x := &entry{chat: e.chat.WithoutPatronDetails(), base: &base}
	if e.ringing != nil {
		ringing := base
		ringing.Rings = e.ringing.Rings
		x.ringing = &ringing
	}

	return x
}

// readEntry builds the entry for a chat that is waiting, claimed or still to be wrapped up.
func readEntry(r desk.Reader, chat *desk.Chat, d *desk.Department) (*entry, error) {
	e := &entry{chat: chat, object: r.AccessObjectOf(chat, d), first: session.OrNil(r.ChatMessage(chat.Number, 1))}
	name := stafftext.PublicNames(r)
	base := row{
		Chat:       chat.Number,
		Who:        chat.Name,
		Department: chat.Department,
		State:      string(chat.State),
		Since:      chat.ClosedAt,
		Page:       pagePath(chat.PageURL),
		Gone:       len(chat.Attached) == 0,
		Promised:   chat.Promise.Until,
		Waits:      r.Waiter(chat).Since,
	}

	if d != nil && d.Name != "" {
		base.Department = d.Name
	}

	base.Owner = name(chat.Owner)
	base.OwnerGone = chat.OwnerLossNotified
	if e.first != nil && e.first.Removed() {
		e.first = lastPatronMessage(r, chat)
	}

	base.Text = excerpt(e.first)
	e.base = &base
	if chat.State == desk.Waiting || chat.State == desk.Claimed || chat.NeedsWrapUp() {
		inDanger, err := danger.InChat(r, chat)
		if err != nil {
			return nil, err
		}
		base.Urgent = session.OrNil(r.Urgent(chat.Number)) != nil
		base.Danger = base.Urgent || inDanger
	}

	switch chat.State {
	case desk.Waiting:
		base.Since = base.Waits
		base.Lines = chat.MessageCount
		base.By = name(chat.Promise.By)
		base.From = name(chat.ReleasedBy)
		if len(chat.Rung) > 0 && !base.Gone {
			ringing := base
			ringing.Rings = max(chat.Rings, 1)
			e.ringing = &ringing
		}

		if e.object.Home != nil {
			e.anonymous = e.anonymize()
		}
	case desk.Claimed:
		base.Since = chat.ClaimedAt
		own := base
		own.Text = excerpt(cmp.Or(lastPatronMessage(r, chat), e.first))
		own.Lines = chat.MessageCount
		e.own = &own

		// The words of a patron in danger stay next to the warning.
		last := lastMatchingMessage(r, chat, isMessage)
		if last != nil && last.From == desk.FromStaff && last.By == chat.Owner && !own.Danger {
			replied := own
			replied.Text = "You: " + excerpt(last)
			e.replied = &replied
		}

		if chat.Offer.To != "" {
			offered := own
			offered.By = name(chat.Offer.By)
			offered.Why = chat.Offer.Why
			offered.Since = chat.Offer.At
			offered.Late = chat.Offer.Late
			e.offered = &offered
		}
	}

	return e, nil
}

// lastPatronMessage returns the patron's latest message that has not been removed, or nil if there is no
// recent one. Rows show it as a reminder of what the patron wants.
func lastPatronMessage(r desk.Reader, chat *desk.Chat) *desk.ChatMessage {
	return lastMatchingMessage(r, chat, func(m *desk.ChatMessage) bool { return m.From == desk.FromPatron })
}

// isMessage reports whether the patron and staff exchanged a message.
func isMessage(m *desk.ChatMessage) bool {
	return m.From != desk.FromSystem && m.Kind != desk.NoteMessage
}

// lastMatchingMessage returns the latest recent message that matches and has not been removed, or nil.
func lastMatchingMessage(r desk.Reader, chat *desk.Chat, match func(*desk.ChatMessage) bool) *desk.ChatMessage {
	const maxLookback = 30
	for n := chat.MessageCount; n > chat.MessageCount-min(chat.MessageCount, maxLookback); n-- {
		if m := session.OrNil(r.ChatMessage(chat.Number, n)); m == nil || (match(m) && !m.Removed()) {
			return m
		}
	}
	return nil
}

// excerpt returns the beginning of a message, or "" if it was removed.
func excerpt(m *desk.ChatMessage) string {
	if m == nil {
		return ""
	}
	return wording.FirstWords(m.Body(), maxExcerpt)
}

// pagePath returns the path of the page where the chat started. It returns "" for the home page,
// whose path is uninformative.
func pagePath(raw string) string {
	u, err := url.Parse(raw)
	if raw == "" || err != nil {
		return ""
	}

	path := u.EscapedPath()
	if decoded, err := url.PathUnescape(path); err == nil && utf8.ValidString(decoded) {
		path = decoded
	}
	if u.RawQuery != "" { // only parameters allowed by an admin are stored
		path += "?" + u.RawQuery
	}
	if path == "/" {
		return ""
	}

	return wording.FirstWords(path, 80)
}
