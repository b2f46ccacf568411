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
	"refdesk/gateway/danger"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Limits of the board's lists.
const (
	maxRows       = 50  // of a list; the person's own chats and ringing ones are always shown
	maxRinging    = 200 // waiting chats, ringing ones included
	maxColleagues = 100
	maxExcerpt    = 140
)

// board is the content of the board at one moment. Times are milliseconds since 1970. The rows are shared by the boards of many
// people and never change.
type board struct {
	facts
	Waiting     []*row        `json:"waiting"`
	Mine        []*row        `json:"mine"`
	Offered     []*row        `json:"offered"`
	Others      []*row        `json:"others"`
	ToTag       []*row        `json:"to_tag"`
	Colleagues  []*colleague  `json:"colleagues"`
	Departments []*department `json:"departments"`
}

// facts are what the board shows beside its lists. Every change of a board contains all of them.
type facts struct {
	Now     desk.Time `json:"now"`
	Me      self      `json:"me"`
	Missed  int       `json:"missed"`
	Urgent  int       `json:"urgent"`  // chats with a call for help to the reader
	Tickets int       `json:"tickets"` // with something unread for the reader
	Total   total     `json:"total"`
}

// total has the lengths of the lists that the board may show only in part.
type total struct {
	Waiting    int `json:"waiting"`
	Others     int `json:"others"`
	ToTag      int `json:"to_tag"`
	Colleagues int `json:"colleagues"`
}

// self is the reader of the board.
type self struct {
	Account string    `json:"account"`
	Name    string    `json:"name"`
	Role    string    `json:"role"`
	Duty    string    `json:"duty"`   // on, away, off, off-shift, gone, no-department
	Until   desk.Time `json:"until"`  // of the duty, 0 = open
	Shifts  string    `json:"shifts"` // a sentence on the next shifts, "" = on no rota; or how to get into a department
}

// row is a chat in one of the lists.
type row struct {
	Chat       uint64    `json:"chat"`
	Who        string    `json:"who"` // as given, "" = unknown
	Department string    `json:"department"`
	State      string    `json:"state"`
	Owner      string    `json:"owner"` // public name
	Since      desk.Time `json:"since"` // when it began to wait, was claimed or was offered
	Text       string    `json:"text"`  // the question, or the patron's last words if the chat is the reader's or offered to them
	Page       string    `json:"page"`
	Rings      uint64    `json:"rings"` // how often it has rung for the reader; 0 = it isn't ringing
	Lines      uint64    `json:"lines"` // 0 in the chats of colleagues
	Gone       bool      `json:"gone"`  // the patron is not attached
	By         string    `json:"by"`    // offered by; promised by
	Why        string    `json:"why"`
	Waits      desk.Time `json:"waits"`    // since when the patron has waited for an answer; 0 = it is their turn
	Promised   desk.Time `json:"promised"` // by when staff have promised to be with the patron; 0 = they haven't
	Late       bool      `json:"late"`     // it is offered because By hasn't kept such a promise
	Danger     bool      `json:"danger"`   // its patron has written that they are in danger, or it is Urgent
	Urgent     bool      `json:"urgent"`   // somebody has called for help in it
}

// colleague is a member of staff with their duty state.
type colleague struct {
	Account string `json:"account"`
	Name    string `json:"name"`
	Duty    string `json:"duty"`  // as desk.DutyState, or "busy"
	Chats   int    `json:"chats"` // that the reader may read
}

// department has the state and the figures of a department.
type department struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	State   string `json:"state"` // online, away, closed
	Waiting int    `json:"waiting"`
	On      int    `json:"on"`
}

// readSelf reads what only the person themselves is shown.
func readSelf(r desk.Reader, account string, now desk.Time) (self, error) {
	p, err := r.StaffMember(account)
	if err != nil {
		return self{}, err
	}
	duty, until, err := r.Duty(account, now)
	if err != nil {
		return self{}, err
	}
	me := self{
		Account: account, Name: p.PublicName, Role: p.Role.String(), Duty: string(duty), Until: until,
		Shifts: console.OwnShifts(r, account, now, 2),
	}
	way, err := console.NoDepartment(r, account)
	if way != "" {
		me.Duty, me.Until, me.Shifts = noDepartment, 0, way
	}
	return me, err
}

// noDepartment replaces the duty state of somebody for whom no chat can ring.
const noDepartment = "no-department"

// boardOf returns the board of a member of staff, made from what was read for all.
func (o *overview) boardOf(me self, now desk.Time) (*board, error) {
	p := o.people[me.Account]
	if p == nil || p.Disabled {
		return nil, &desk.Error{Code: desk.NotAllowed}
	}
	who := p.subject()
	b := &board{
		facts:   facts{Now: now, Me: me, Missed: o.missed.count(who, o.departments), Tickets: o.tickets.count(who, o.departments)},
		Waiting: []*row{}, Mine: []*row{}, Offered: []*row{}, Others: []*row{}, ToTag: []*row{},
	}
	b.Urgent = o.urgent[me.Account]
	chats := map[string]int{} // how many each account has
	for _, e := range o.queue {
		if !desk.CanRead(who, e.chat.State, e.object) {
			continue
		}
		b.place(e.shownTo(who), me.Account)
		if e.chat.State == desk.Claimed {
			chats[e.chat.Owner]++
		}
	}
	for _, e := range o.toTag[me.Account] {
		if !desk.CanRead(who, e.chat.State, e.object) {
			continue
		}
		if b.Total.ToTag++; b.Total.ToTag <= maxRows {
			b.ToTag = append(b.ToTag, e.asked)
		}
	}
	b.Departments = o.figures
	b.Colleagues, b.Total.Colleagues = o.colleaguesOf(me.Account, chats)
	return b, nil
}

// place puts a waiting or claimed chat into the right list for the reader.
func (b *board) place(e *entry, me string) {
	chat := e.chat
	switch {
	case chat.State == desk.Waiting:
		b.Total.Waiting++
		rings := e.ringing != nil && slices.Contains(chat.Rung, me) && !slices.Contains(chat.Declined, me)
		if rings && len(b.Waiting) < maxRinging {
			b.Waiting = append(b.Waiting, e.ringing)
		} else if b.Total.Waiting <= maxRows || e.asked.Danger && len(b.Waiting) < maxRinging {
			b.Waiting = append(b.Waiting, e.asked)
		}
	case chat.Owner == me || slices.Contains(chat.Joined, me):
		b.Mine = append(b.Mine, e.own)
	case chat.Offer.To == me:
		b.Offered = append(b.Offered, e.offered)
	default:
		if b.Total.Others++; b.Total.Others <= maxRows {
			b.Others = append(b.Others, e.asked)
		}
	}
}

// colleaguesOf lists a person's colleagues with the number of chats that each has, and counts them. If there are many it lists
// only those who are connected.
func (o *overview) colleaguesOf(me string, chats map[string]int) (out []*colleague, all int) {
	beside := func(p *person) bool { return p.Account != me && !p.Disabled && p.Role >= desk.RoleTrainee }
	for _, p := range o.staff {
		if beside(p) {
			all++
		}
	}
	out = make([]*colleague, 0, min(all, maxColleagues))
	for _, p := range o.staff {
		if !beside(p) || all > maxColleagues && p.standing.Reach == desk.Unavailable || len(out) == maxColleagues {
			continue
		}
		c := p.row
		if n := chats[p.Account]; n > 0 {
			with := *c
			with.Chats, c = n, &with
		}
		out = append(out, c)
	}
	return out, all
}

// entry is a chat with its rows, one for each list that it may be in. It never changes.
type entry struct {
	chat    *desk.Chat
	object  desk.Object
	first   *desk.Line // the question or, if that was removed, the patron's last words; nil if nothing is left
	asked   *row       // with the question
	ringing *row       // for those for whom it rings; nil: it isn't ringing
	own     *row       // with the last line; nil while nobody has claimed the chat
	offered *row       // for the person to whom it is offered; nil: it isn't
	across  *entry     // for those who are desk.OnlyRung; nil: nobody is
}

// shownTo returns the entry as somebody may see it.
func (e *entry) shownTo(who desk.Subject) *entry {
	if desk.OnlyRung(who, e.object) {
		return e.across
	}
	return e
}

// unnamed returns the entry of a waiting chat with the patron's language in the place of all that they have written.
func (e *entry) unnamed() *entry {
	asked := *e.asked
	asked.Who, asked.Page, asked.Text = "", "", "A partner’s patron, in "+locale.Get(e.chat.Locale).English+". Take the chat to read the question."
	x := &entry{chat: e.chat.Unnamed(), asked: &asked}
	if e.ringing != nil {
		ringing := asked
		ringing.Rings, x.ringing = e.ringing.Rings, &ringing
	}
	return x
}

// readEntry reads what boards show of a chat that is waiting, claimed, or still to be tagged.
func readEntry(r desk.Reader, chat *desk.Chat, d *desk.Department) (*entry, error) {
	e := &entry{chat: chat, object: r.ObjectOf(chat, d), first: session.OrNil(r.Line(chat.Number, 1))}
	name := console.Names(r)
	asked := row{
		Chat: chat.Number, Who: chat.Name, Department: chat.Department, State: string(chat.State), Since: chat.ClosedAt, Page: pagePath(chat.PageURL),
		Gone: len(chat.Attached) == 0, Promised: chat.Promise.Until, Waits: r.Waiter(chat).Since,
	}
	if d != nil && d.Name != "" {
		asked.Department = d.Name
	}
	asked.Owner = name(chat.Owner)
	if e.first != nil && e.first.Removed() {
		e.first = lastSaid(r, chat)
	}
	asked.Text = excerpt(e.first)
	e.asked = &asked
	if chat.State == desk.Waiting || chat.State == desk.Claimed {
		said, err := danger.InChat(r, chat)
		if err != nil {
			return nil, err
		}
		asked.Urgent = session.OrNil(r.Urgent(chat.Number)) != nil
		asked.Danger = asked.Urgent || said
	}
	switch chat.State {
	case desk.Waiting:
		asked.Since, asked.Lines = asked.Waits, chat.Lines
		asked.By = name(chat.Promise.By)
		if len(chat.Rung) > 0 && !asked.Gone {
			ringing := asked
			ringing.Rings = max(chat.Rings, 1)
			e.ringing = &ringing
		}
		if e.object.Home != nil {
			e.across = e.unnamed()
		}
	case desk.Claimed:
		asked.Since = chat.ClaimedAt
		own := asked
		own.Text, own.Lines = excerpt(cmp.Or(lastSaid(r, chat), e.first)), chat.Lines
		e.own = &own
		if chat.Offer.To != "" {
			offered := own
			offered.By, offered.Why, offered.Since = name(chat.Offer.By), chat.Offer.Why, chat.Offer.At
			offered.Late = chat.Offer.Late
			e.offered = &offered
		}
	}
	return e, nil
}

// lastSaid returns the patron's last words that still exist, or nil if they are far back: a row is to remind of what the patron wants.
func lastSaid(r desk.Reader, chat *desk.Chat) *desk.Line {
	const mostLines = 30
	for n := chat.Lines; n > chat.Lines-min(chat.Lines, mostLines); n-- {
		if l := session.OrNil(r.Line(chat.Number, n)); l == nil || l.From == desk.FromPatron && !l.Removed() {
			return l
		}
	}
	return nil
}

// excerpt returns the beginning of a line, or "" if it was removed.
func excerpt(l *desk.Line) string {
	if l == nil {
		return ""
	}
	return wording.FirstWords(l.Text, maxExcerpt)
}

// pagePath returns the path of the page on which a patron asked, or "" for the front page, whose path says nothing.
func pagePath(raw string) string {
	u, err := url.Parse(raw)
	if raw == "" || err != nil {
		return ""
	}
	path := u.EscapedPath()
	if decoded, err := url.PathUnescape(path); err == nil && utf8.ValidString(decoded) {
		path = decoded
	}
	if u.RawQuery != "" { // the parameters that an admin has named
		path += "?" + u.RawQuery
	}
	if path == "/" {
		return ""
	}
	return wording.FirstWords(path, 80)
}
