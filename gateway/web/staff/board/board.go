// SPDX-License-Identifier: Apache-2.0

// Package board serves the live chat board: the queue, the staff on duty and the open chats. It
// also serves chat pages that work without JavaScript.
//
// Each page opens a WebSocket (socket.go, frames.go). The page sends the user's input, which the
// console interprets. The server sends events (events.go), the full board and then diffs against it
// (changes.go). All pages on a node share one cache of the underlying records (overview.go), which
// is filtered by each user's permissions (lists.go). Like an XMPP client, a user with an open page
// holds a desk session on the node (presence.go).
package board

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/notify/dispatch"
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

	SessionGrace time.Duration // how long a desk session outlives its last socket; 0 means 10 s
	AnswerWithin time.Duration // idle timeout for frames from a page; 0 means 2 min
	RefreshEvery time.Duration // minimum interval between board updates to a page; 0 means 300 ms
}

// Board serves the live board and the chat pages.
type Board struct {
	*session.Service
	deps         Deps
	presence     *presence
	overview     *overview
	ringReceipts receipts
	sockets      *limit.Slots   // by account
	requests     *limit.Buckets // by account
}

// Per-account limits on sockets and request rate.
const (
	maxSockets      = 20
	requestBurst    = 40
	requestInterval = 200 * time.Millisecond
)

// New creates the board. It starts no goroutine.
func New(s *session.Service, deps Deps) *Board {
	deps.SessionGrace = cmp.Or(deps.SessionGrace, 10*time.Second)
	// Browsers throttle the timers of a hidden page to once a minute.
	deps.AnswerWithin = cmp.Or(deps.AnswerWithin, 2*time.Minute)
	deps.RefreshEvery = cmp.Or(deps.RefreshEvery, 300*time.Millisecond)
	s.Dock = deps.Events != nil

	view := func(ctx context.Context, f func(desk.Reader) error) error { return s.View(ctx, s.Node(), f) }
	return &Board{
		Service:  s,
		deps:     deps,
		overview: &overview{view: view, now: s.Now, tracker: newChangeTracker()},
		presence: newPresence(s.Config.Node, s.Store, deps.SessionGrace),
		sockets:  limit.NewSlots(maxSockets),
		requests: limit.NewBuckets(requestInterval, requestBurst),
	}
}

// Run maintains the boards' desk sessions until ctx ends, and returns when all its goroutines have ended.
func (b *Board) Run(ctx context.Context) { b.presence.run(ctx) }

// LiveSessions returns the IDs of this node's board sessions, including those still being opened.
func (b *Board) LiveSessions() []string { return b.presence.sessions() }

// pageData is the template data for the Chats page.
type pageData struct {
	Lists []boardList
	Shift shiftData
}

// Page handles GET /board. The lists are rendered on the server and kept up to date by JavaScript.
func (b *Board) Page(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	view, err := b.readBoard(r.Context(), who)
	if err != nil {
		return err
	}

	shift, err := b.readShift(r, who, view)
	if err != nil {
		return err
	}

	return b.Render(w, r, who, "board", session.Page{
		Title:   "Chats",
		Section: "/board",
		Board:   true,
		Data:    pageData{view.lists(), shift},
	})
}

// readBoard returns the user's board, reflecting every command that this node has applied.
func (b *Board) readBoard(ctx context.Context, who *session.Identity) (*board, error) {
	if err := b.overview.tracker.subscribe(ctx, b.deps.Events); err != nil {
		return nil, err
	}

	var me selfStatus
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
	Name  string // JSON key in the socket frames
	Title string
	None  string // shown when the list is empty; "" hides an empty list
	Rows  []listRow
	Blank listRow // template row that the script clones
	Total int     // includes rows that are omitted from Rows
}

// ID returns the list's name as used in URLs and element IDs.
func (l boardList) ID() string { return strings.ReplaceAll(l.Name, "_", "-") }

// listRow is a chat row prepared for the HTML template.
type listRow struct {
	row
	Time    string // formatted waiting time
	Where   string
	Ringing bool
	Do      string // command run by the row's button; "" for no button
}

// DoLabel is the text of the row's button.
func (r listRow) DoLabel() string {
	if r.Do == "accept" {
		return "Accept"
	}
	return "Claim"
}

// lists returns the board's lists. The user's own chats come first, so that they do not move when a
// patron joins the queue.
func (b *board) lists() []boardList {
	newList := func(name, title, none string, rows []*row, total int) boardList {
		l := boardList{
			Name:  name,
			Title: title,
			None:  none,
			Total: total,
			Blank: newListRow(name, &row{}, b.Now, false),
		}

		for _, x := range rows {
			l.Rows = append(l.Rows, newListRow(name, x, b.Now, len(b.Departments) > 1))
		}
		return l
	}

	return []boardList{
		newList("mine", "Mine", "You have no open chats.", b.Mine, len(b.Mine)),
		newList("offered", "Offered to you", "", b.Offered, len(b.Offered)),
		newList("waiting", "Waiting", "No one is waiting.", b.Waiting, b.Total.Waiting),
		newList("to_tag", "To wrap up", "", b.ToTag, b.Total.ToTag),
		newList("others", "With colleagues", "", b.Others, b.Total.Others),
	}
}

// newListRow prepares a row for the named list. showDepartment adds the department to waiting
// chats. Keep the wording in sync with lists.ts, which updates the row in the browser.
func newListRow(list string, x *row, now desk.Time, showDepartment bool) listRow {
	r := listRow{row: *x, Ringing: x.Rings > 0 || list == "offered"}
	if x.Waits != 0 {
		r.Time = wording.ShortDuration(now.Sub(x.Waits))
	}

	var where []string
	switch list {
	case "waiting":
		r.Do = "claim"
		if showDepartment {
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

// StillSignedIn handles GET /board/alive, which pages call to check that their session is valid.
func (b *Board) StillSignedIn(w http.ResponseWriter, _ *http.Request, _ *session.Identity) error {
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// webURL returns the URL if it is safe to link to, or "" otherwise.
func webURL(raw string) string {
	u, ok := web.ParseURL(raw)
	if !ok || u.User != nil {
		return ""
	}
	return u.String()
}

// Events is the source of desk events, implemented by dispatch.Dispatcher. Without it, the board has
// no live updates.
type Events interface {
	Subscribe(ctx context.Context, account string, a dispatch.Subscriber) (at desk.Cursor, unsubscribe func(), err error)
	SubscribeAll(ctx context.Context, a dispatch.Subscriber) (at desk.Cursor, err error)
}

// Hints carries typing notifications and read markers between front ends and nodes. Delivery is
// best-effort and asynchronous.
type Hints interface {
	// PublishStaffTyping tells a chat's patron that staff are typing, or have stopped. It does not block.
	PublishStaffTyping(chat uint64, on bool)
	// PublishPatronTyping subscribes to the patron's typing state until stop is called. Updates are dropped
	// if the reader is slow.
	PublishPatronTyping(chat uint64) (hints <-chan bool, stop func())
	// PublishTabHidden is like PublishPatronTyping, for whether the patron's tab is in the background.
	PublishTabHidden(chat uint64) (hidden <-chan bool, stop func())
	// PublishReadMarker broadcasts an account's read marker for a chat to the other nodes. It does not
	// block.
	PublishReadMarker(account string, chat, seq uint64)
}
