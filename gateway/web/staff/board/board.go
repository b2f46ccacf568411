// SPDX-License-Identifier: Apache-2.0

// Package board is the live board: who is waiting, who answers, and the chats in which somebody writes. It also has the pages
// of a chat that work without scripts.
//
// A page opens a WebSocket (socket.go; the frames are in frames.go). What the person types and clicks goes up, and the console
// interprets it. What happens on the desk comes down (events.go): first the whole board, then its changes (changes.go). The
// records behind the boards are read once for all pages that are open on a node (overview.go), and each board is made from them
// by its person's rights (lists.go). While any of their pages is open a person has a desk session there (presence.go), just as
// an XMPP client has one.
package board

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Deps are the services that the board gets from the node.
type Deps struct {
	Events Events         // nil: the board works only with forms
	Hints  Hints          // needed with Events
	Files  *files.Service // stores and serves files

	SessionGrace time.Duration // how long a board's desk session lasts without a connection; 0 means 10 s
	AnswerWithin time.Duration // how long a page's script may be silent before the page counts as gone; 0 means 2 min
	RefreshEvery time.Duration // the shortest time between two boards sent to one page; 0 means 300 ms
}

// Board is the live board and the pages of chats.
type Board struct {
	*session.Service
	deps     Deps
	presence *presence
	overview *overview
	confirms receipts
	sockets  *limit.Slots   // by account
	requests *limit.Buckets // by account
}

// The limits of one person's boards.
const (
	maxSockets   = 20
	requestBurst = 40
	requestEvery = 200 * time.Millisecond
)

// New creates the board. It starts no goroutine.
func New(s *session.Service, deps Deps) *Board {
	deps.SessionGrace = cmp.Or(deps.SessionGrace, 10*time.Second)
	deps.AnswerWithin = cmp.Or(deps.AnswerWithin, 2*time.Minute) // browsers run the timers of a hidden page once a minute
	deps.RefreshEvery = cmp.Or(deps.RefreshEvery, 300*time.Millisecond)
	if deps.Events != nil {
		s.Dock = func(ctx context.Context) *session.Dock { return &session.Dock{Files: deps.Files.Ready(ctx)} }
	}
	view := func(ctx context.Context, f func(desk.Reader) error) error { return s.View(ctx, s.Node(), f) }
	return &Board{
		Service: s, deps: deps, overview: &overview{view: view, now: s.Now, tracker: newChangeTracker()},
		presence: newPresence(s.Config.Node, s.Store, deps.SessionGrace),
		sockets:  limit.NewSlots(maxSockets), requests: limit.NewBuckets(requestEvery, requestBurst),
	}
}

// Run maintains the boards' desk sessions until ctx ends, and returns when all its goroutines have ended.
func (b *Board) Run(ctx context.Context) { b.presence.run(ctx) }

// Live lists the desk sessions of the boards on this node, including those that are just being opened.
func (b *Board) Live() []string { return b.presence.sessions() }

// Page handles GET /board: the live board if scripts run, otherwise a list.
func (b *Board) Page(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	view, err := b.read(r.Context(), who)
	if err != nil {
		return err
	}
	return b.Render(w, r, who, "board", session.Page{Title: "Board", Section: "/board", Board: true, Data: view.lists()})
}

// read reads somebody's board with everything that this node has applied.
func (b *Board) read(ctx context.Context, who *session.Identity) (*board, error) {
	if err := b.overview.tracker.follow(ctx, b.deps.Events); err != nil {
		return nil, err
	}
	var me self
	var at desk.Cursor
	err := b.View(ctx, who.Actor, func(r desk.Reader) (err error) {
		at = r.Cursor()
		me, err = readSelf(r, who.Account, b.Now())
		return err
	})
	if err == nil {
		err = b.overview.tracker.wait(ctx, at.Seq)
	}
	if err != nil {
		return nil, err
	}
	return b.overview.board(ctx, me)
}

// boardList is one list of chats on the page.
type boardList struct {
	Name  string // as in the frames of the socket
	Title string
	None  string // what an empty one says; "" = it is hidden
	Rows  []listRow
	Blank listRow // what the script makes further rows of
	Total int     // including those that only the list's own page shows
}

// ID is the list's name in addresses and on the page.
func (l boardList) ID() string { return strings.ReplaceAll(l.Name, "_", "-") }

// listRow is a chat in a list of a page.
type listRow struct {
	row
	Time    string // how long it has been waiting, in words
	Where   string
	Ringing bool
	Do      string // the command of the row's button, "" = it has none
}

// DoLabel is the text of the row's button.
func (r listRow) DoLabel() string {
	if r.Do == "accept" {
		return "Accept"
	}
	return "Take"
}

// lists returns the board's lists. The person's own chats come first, so that they stay where they are when somebody begins to wait.
func (b *board) lists() []boardList {
	made := func(name, title, none string, rows []*row, total int) boardList {
		l := boardList{Name: name, Title: title, None: none, Total: total, Blank: newListRow(name, &row{}, b.Now, false)}
		for _, x := range rows {
			l.Rows = append(l.Rows, newListRow(name, x, b.Now, len(b.Departments) > 1))
		}
		return l
	}
	return []boardList{
		made("mine", "Mine", "You have no chat.", b.Mine, len(b.Mine)),
		made("offered", "Offered to you", "", b.Offered, len(b.Offered)),
		made("waiting", "Waiting", "Nobody is waiting.", b.Waiting, b.Total.Waiting),
		made("to_tag", "To tag", "", b.ToTag, b.Total.ToTag),
		made("others", "With colleagues", "", b.Others, b.Total.Others),
	}
}

// newListRow returns a row of the list with a name. A waiting chat names its department if the desk has several. The script updates the row
// with the same words (lists.ts).
func newListRow(list string, x *row, now desk.Time, several bool) listRow {
	r := listRow{row: *x, Ringing: x.Rings > 0 || list == "offered"}
	if x.Waits != 0 {
		r.Time = wording.Roughly(now.Sub(x.Waits))
	}
	var where []string
	switch list {
	case "waiting":
		if r.Do = "claim"; several {
			where = append(where, x.Department)
		}
	case "offered":
		r.Do = "accept"
	case "others":
		where = append(where, "with "+x.Owner)
	}
	switch {
	case x.By == "":
	case x.Late:
		where = append(where, "has waited too long for "+x.By)
	case list == "offered":
		where = append(where, "from "+x.By)
	default:
		where = append(where, "promised by "+x.By)
	}
	if x.Gone && list != "to_tag" {
		where = append(where, "offline")
	}
	r.Where = strings.Join(where, " · ")
	return r
}

// StillSignedIn handles GET /board/alive, with which a page checks whether its person is still signed in.
func (b *Board) StillSignedIn(w http.ResponseWriter, _ *http.Request, _ *session.Identity) error {
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// webURL returns an address if a browser may be sent there, or "".
func webURL(raw string) string {
	u, ok := web.ParseURL(raw)
	if !ok || u.User != nil {
		return ""
	}
	return u.String()
}

// Events delivers what happens on the desk; gateway.Dispatcher implements it. Without it the board works only with forms.
type Events interface {
	Subscribe(ctx context.Context, account string, a gateway.Subscriber) (at desk.Cursor, unsubscribe func(), err error)
	SubscribeAll(ctx context.Context, a gateway.Subscriber) (at desk.Cursor, err error)
}

// Hints passes typing notifications between the front ends and nodes of a desk. They may get lost; nothing waits for them.
type Hints interface {
	// StaffTypes tells a chat's patron that staff are typing, or have stopped. It does not block.
	StaffTypes(chat uint64, on bool)
	// PatronTypes returns whether the patron of a chat is typing, until stop is called. A slow reader misses some hints.
	PatronTypes(chat uint64) (hints <-chan bool, stop func())
	// StaffReads tells the boards of the other nodes how far somebody has read a chat. It does not block.
	StaffReads(account string, chat, seq uint64)
}
