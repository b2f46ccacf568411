// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web"
	"refdesk/gateway/web/socket"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Limits of a socket.
const (
	maxFrameBytes = 64 << 10
	helloTimeout  = 10 * time.Second // for the first frame to arrive
)

// statusSignInAgain is the close code of a socket whose cookie may have expired. The page then checks
// over HTTP.
const statusSignInAgain websocket.StatusCode = 4401

// errOtherAccount refuses a page that was rendered for one account and connects with the cookie of
// another. The page then leaves.
var errOtherAccount = web.NewProblem(http.StatusForbidden, "other-account", "Another user has signed in to this browser.")

// protocol describes the frames of the boards' sockets.
var protocol = socket.Protocol[clientFrame]{
	Name:     "refdesk.board.v1",
	MaxFrame: maxFrameBytes,
	Decode:   decodeFrame,
	ID:       func(f clientFrame) string { return f.ID },
}

func decodeFrame(kind websocket.MessageType, data []byte) (f clientFrame, err error) {
	if kind != websocket.MessageText || json.Unmarshal(data, &f) != nil {
		return clientFrame{}, web.BadRequest("A frame must be one JSON object.")
	}
	return f, nil
}

// client is the connection of one open page.
type client struct {
	board       *Board
	who         *session.Identity
	conn        *socket.Conn[clientFrame]
	session     *pageSession
	feed        *eventFeed
	ticketsSeen uint64 // clientFrame.Tickets
}

// Socket handles GET /board/socket for an authenticated user. It rejects cross-site requests by
// their Origin header, which browsers send with every handshake (RFC 6455 §10.2).
func (b *Board) Socket(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if err := socket.CheckHandshake(r); err != nil {
		return err
	}
	if !isSameOrigin(r) {
		return web.NewProblem(http.StatusForbidden, web.CodeOrigin, "Only the desk's own pages may open this WebSocket.")
	}
	if b.deps.Events == nil {
		return web.Unavailable(time.Minute, "Live updates are not available on this node.")
	}

	release, ok := b.sockets.Take(who.Account)
	if !ok {
		return web.Throttled(30*time.Second, "You have too many tabs open.")
	}
	defer release()

	ctx, done, ok := b.Server.RegisterLongLived(r.Context(), w)
	if !ok {
		return &desk.Error{Code: desk.Stopping}
	}
	defer done()

	if conn, ok := socket.Accept(w, r, protocol); ok {
		defer conn.Drop()
		c := &client{board: b, who: who, conn: conn}
		c.serve(ctx)
	}
	return nil
}

// isSameOrigin reports whether the request's Origin header matches its Host.
func isSameOrigin(r *http.Request) bool {
	u, err := url.Parse(r.Header.Get("Origin"))
	return err == nil && u.Host != "" && strings.EqualFold(u.Host, r.Host)
}

// serve reads the hello, then runs both directions of the socket until one of them ends.
func (c *client) serve(ctx context.Context) {
	hello, err := c.readHello(ctx)
	if err == nil {
		err = c.board.overview.tracker.subscribe(ctx, c.board.deps.Events)
	}
	if err == nil {
		remembered, _ := parseShow(hello.Show)
		c.session, err = c.connect(ctx, remembered)
	}

	if err != nil {
		if ctx.Err() == nil && !errors.Is(err, socket.ErrDisconnected) {
			_ = c.sendError(ctx, "", err)
			c.conn.Close(websocket.StatusPolicyViolation, session.AsProblem(err).Code)
		}
		return
	}

	idleTimeout := c.board.deps.AnswerWithin

	// A page suspended by a phone keeps its connection, and the browser still answers WebSocket
	// pings. Only frames from the page's script prove that it can ring.
	lastActive := time.Now()
	idleTimer := time.AfterFunc(idleTimeout, c.conn.Drop)
	defer func() {
		if idleTimer.Stop() {
			lastActive = time.Now()
		}
		c.board.presence.disconnect(c.session, lastActive)
	}()

	c.ticketsSeen = hello.Tickets
	ctx, cancel := context.WithCancel(ctx)
	c.feed = newEventFeed(c)
	c.feed.readRows.Store(hello.Rows)
	var sender sync.WaitGroup
	defer c.feed.wg.Wait()
	defer sender.Wait()
	defer cancel()

	sender.Go(func() {
		defer cancel()
		c.feed.run(ctx, desk.Cursor{Epoch: hello.Epoch, Seq: hello.After}, hello.Recall)
	})

	onFrame := func(ctx context.Context, f clientFrame) error {
		lastActive = time.Now()
		idleTimer.Reset(idleTimeout)
		return c.dispatch(ctx, f)
	}
	c.conn.Listen(ctx, onFrame, c.sendError)
}

// connect joins the desk session shared by the user's pages.
func (c *client) connect(ctx context.Context, remembered desk.PresenceShow) (*pageSession, error) {
	ctx, cancel := context.WithTimeout(ctx, c.board.Config.CommitTimeout)
	defer cancel()
	p, err := c.board.presence.connect(ctx, c.who.Account, remembered)
	return p, session.OrNoQuorum(err)
}

// readHello reads and validates the first frame, which must arrive within helloTimeout.
func (c *client) readHello(ctx context.Context) (clientFrame, error) {
	f, err := c.conn.First(ctx, helloTimeout, c.conn.Drop)
	switch {
	case err != nil:
	case f.Type != "hello" || !validID(f.Page):
		err = web.BadRequest("The first frame must be hello, with the page's id.")
	case f.Account != c.who.Account:
		err = errOtherAccount
	}
	return f, err
}

// validID reports whether a client-generated ID can be used in an idempotency key.
func validID(id string) bool {
	return len(id) >= 8 && len(id) <= 64 && !strings.ContainsFunc(id, func(c rune) bool { return c <= ' ' || c > '~' })
}

// parseShow parses the wire name of an availability.
func parseShow(word string) (desk.PresenceShow, bool) {
	switch word {
	case "online":
		return desk.ShowOnline, true
	case "away":
		return desk.ShowAway, true
	case "off":
		return desk.ShowNone, true
	}
	return "", false
}

// dispatch applies the rate limit and calls the frame's handler.
func (c *client) dispatch(ctx context.Context, f clientFrame) error {
	kind, ok := frameTypes[f.Type]
	if !ok {
		return errUnknownFrame
	}

	if kind.rateLimited {
		if ok, wait := c.board.requests.Take(c.who.Account); !ok {
			return web.Throttled(wait, "Too many requests. Wait a moment.")
		}
	}
	return kind.handle(c, ctx, f)
}

// actor returns the user's actor, bound to the board's desk session.
func (c *client) actor() desk.Actor { return c.session.actor }

// consoleConversation returns the console context for input in a chat, or outside any chat if chat is 0.
func consoleConversation(chat uint64) console.Conversation { return console.Conversation{Chat: chat} }

// execute runs a request frame. The frame's ID is its idempotency key, so it can be retried on any
// node.
func (c *client) execute(ctx context.Context, f clientFrame) (*answer, error) {
	ctx, cancel := context.WithTimeout(ctx, c.board.Config.CommitTimeout)
	defer cancel()

	key := desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: c.who.Session, ID: f.ID}
	in := console.Input{
		Actor:        c.actor(),
		Key:          key,
		Conversation: consoleConversation(f.Chat),
		ID:           f.ID,
		Got:          c.feed.shownUpTo,
		Typing:       c.feed.isPatronTyping,

		Previews: f.Chat != 0,
	}

	var a console.Response
	var err error
	switch f.Type {
	case "say":
		in.Body = f.Text
		a, err = c.board.Console.Handle(ctx, in)
	case "run":
		a, err = c.board.Console.Submit(ctx, in, f.Command, f.Values)
	case "duty":
		cmd := &desk.SetDuty{On: f.On, For: time.Duration(min(f.Seconds, maxDutySeconds)) * time.Second}
		return c.commit(ctx, key, cmd)
	case "decline":
		return c.commit(ctx, key, &desk.DeclineRing{Chat: f.Chat})
	case "drop":
		return c.commit(ctx, key, &desk.DiscardHeldText{Chat: f.Chat, N: f.Held})
	case "mark":
		return c.markNoticesRead(ctx, f)
	case "used":
		return c.useSavedReply(ctx, f)
	case "tell":
		return c.commit(ctx, key, &desk.SendDirectMessage{To: f.To, ID: f.ID, Body: form.Text(f.Text)})
	}

	if err != nil {
		return nil, session.OrNoQuorum(err)
	}
	return answerOf(a), nil
}

// maxDutySeconds clamps a requested duty length to prevent overflow. It exceeds any valid length.
const maxDutySeconds = 1 << 20

// commit commits a command that has no console equivalent.
func (c *client) commit(ctx context.Context, key desk.IdempotencyKey, command desk.Command) (*answer, error) {
	result, err := c.board.Do(ctx, c.actor(), key, command)
	if refused, ok := errors.AsType[*desk.Error](err); ok && !desk.IsOutcomeUnknown(err) {
		return &answer{Refused: string(refused.Code), Text: wording.RefusalSentence(refused)}, nil
	}
	return &answer{Seq: result.Seq, Chat: result.Chat}, err
}

// sendError sends an error frame. id identifies the failed request, if any. The page retries after
// "throttled" and "unavailable".
func (c *client) sendError(ctx context.Context, id string, err error) error {
	p := session.AsProblem(err)
	if p.Code == web.CodeInternal && ctx.Err() == nil {
		c.board.Log.ErrorContext(ctx, "board frame failed", "staff", c.who.Account, "err", err)
	}

	return c.conn.Write(ctx, serverFrame{
		Type:       "error",
		ID:         id,
		Code:       p.Code,
		Text:       p.Detail,
		RetryAfter: p.RetrySeconds(),
	})
}
