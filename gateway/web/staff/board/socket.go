// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"encoding/json"
	"errors"
	"math"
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
	frameBytes = 64 << 10
	helloTime  = 10 * time.Second // for the first frame to arrive
)

// signInAgain is the close code of a socket whose cookie may have expired. The page then checks over HTTP.
const signInAgain websocket.StatusCode = 4401

// protocol describes the frames of the boards' sockets.
var protocol = socket.Protocol[clientFrame]{Name: "refdesk.board.v1", MaxFrame: frameBytes, Decode: decodeFrame, ID: func(f clientFrame) string { return f.ID }}

func decodeFrame(kind websocket.MessageType, data []byte) (f clientFrame, err error) {
	if kind != websocket.MessageText || json.Unmarshal(data, &f) != nil {
		return clientFrame{}, web.BadRequest("A frame is one JSON object.")
	}
	return f, nil
}

// client is the connection of one open page.
type client struct {
	board   *Board
	who     *session.Identity
	conn    *socket.Conn[clientFrame]
	session *pageSession
	feed    *updates
	merges  bool // the page accepts changes of its board
}

// Socket handles GET /board/socket. The guard has authenticated the person. Pages of other sites are recognised by their
// Origin, which browsers send with every handshake (RFC 6455 §10.2).
func (b *Board) Socket(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if err := socket.CheckHandshake(r); err != nil {
		return err
	}
	if !ownOrigin(r) {
		return web.NewProblem(http.StatusForbidden, web.CodeOrigin, "Only the desk's own pages may open the board's socket.")
	}
	if b.deps.Events == nil {
		return web.Unavailable(time.Minute, "This node has no live board.")
	}
	release, ok := b.sockets.Take(who.Account)
	if !ok {
		return web.Throttled(30*time.Second, "You have too many boards open.")
	}
	defer release()
	ctx, done, ok := b.Frame.Hold(r.Context(), w)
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

// ownOrigin reports whether a handshake comes from a page of the host that it is sent to.
func ownOrigin(r *http.Request) bool {
	u, err := url.Parse(r.Header.Get("Origin"))
	return err == nil && u.Host != "" && strings.EqualFold(u.Host, r.Host)
}

// serve reads the hello, then runs both directions of the socket until one of them ends.
func (c *client) serve(ctx context.Context) {
	hello, err := c.hello(ctx)
	if err == nil {
		err = c.board.overview.tracker.follow(ctx, c.board.deps.Events)
	}
	if err == nil {
		remembered, _ := parseShow(hello.Show)
		c.session, err = c.connect(ctx, remembered)
	}
	if err != nil {
		if ctx.Err() == nil && websocket.CloseStatus(err) == -1 { // a page that is left at once says so
			_ = c.fail(ctx, "", err)
			c.conn.Close(websocket.StatusPolicyViolation, session.AsProblem(err).Code)
		}
		return
	}
	within := c.board.deps.AnswerWithin
	if !hello.Answers {
		within = math.MaxInt64
	}
	// A page that a telephone has put to sleep keeps its connection, and its browser goes on answering the pings of WebSocket. Only what
	// the page's script says shows that somebody can be rung.
	heard, silence := time.Now(), time.AfterFunc(within, c.conn.Drop)
	defer func() {
		if silence.Stop() {
			heard = time.Now()
		}
		c.board.presence.disconnect(c.session, heard)
	}()
	c.merges = hello.Changes
	ctx, cancel := context.WithCancel(ctx)
	c.feed = newUpdates(c)
	var halves sync.WaitGroup
	defer c.feed.work.Wait()
	defer halves.Wait()
	defer cancel()
	halves.Go(func() {
		defer cancel()
		c.feed.run(ctx, desk.Cursor{Epoch: hello.Epoch, Seq: hello.After})
	})
	take := func(ctx context.Context, f clientFrame) error {
		heard = time.Now()
		silence.Reset(within)
		return c.take(ctx, f)
	}
	c.conn.Listen(ctx, take, c.fail)
}

// connect joins the session of the person's pages.
func (c *client) connect(ctx context.Context, remembered desk.Show) (*pageSession, error) {
	ctx, cancel := context.WithTimeout(ctx, c.board.Config.CommitWithin)
	defer cancel()
	p, err := c.board.presence.connect(ctx, c.who.Account, remembered)
	return p, session.OrNoQuorum(err)
}

// hello reads the first frame, which has to arrive soon.
func (c *client) hello(ctx context.Context) (clientFrame, error) {
	f, err := c.conn.First(ctx, helloTime, c.conn.Drop)
	if err == nil && (f.Type != "hello" || !validID(f.Page)) {
		err = web.BadRequest("The first frame is hello, with the page's id.")
	}
	return f, err
}

// validID reports whether a client's own id can be part of a key.
func validID(id string) bool {
	return len(id) >= 8 && len(id) <= 64 && !strings.ContainsFunc(id, func(c rune) bool { return c <= ' ' || c > '~' })
}

// parseShow parses the board's word for an availability.
func parseShow(word string) (desk.Show, bool) {
	switch word {
	case "online":
		return desk.ShowOnline, true
	case "away":
		return desk.ShowAway, true
	case "off":
		return desk.NoShow, true
	}
	return "", false
}

// take executes a frame.
func (c *client) take(ctx context.Context, f clientFrame) error {
	kind, ok := frameTypes[f.Type]
	if !ok {
		return errNoFrame
	}
	if kind.asks {
		if ok, wait := c.board.requests.Take(c.who.Account); !ok {
			return web.Throttled(wait, "That is too fast. Wait a moment.")
		}
	}
	return kind.take(c, ctx, f)
}

// actor returns the person, acting in this board's desk session.
func (c *client) actor() desk.Actor { return c.session.actor }

// place returns where something on the board is typed or clicked.
func place(chat uint64) console.Place { return console.Place{Chat: chat} }

// do executes a frame that expects an answer. A repeat with the same id, on any node, has no further effect.
func (c *client) do(ctx context.Context, f clientFrame) (*answer, error) {
	ctx, cancel := context.WithTimeout(ctx, c.board.Config.CommitWithin)
	defer cancel()
	key := desk.Key{Kind: desk.KeyWeb, Principal: c.who.Session, ID: f.ID}
	in := console.Input{Actor: c.actor(), Key: key, Place: place(f.Chat), ID: f.ID, Got: c.feed.shownUpTo, Typing: c.feed.patronTypes}
	var a console.Answer
	var err error
	switch f.Type {
	case "say":
		in.Body = f.Text
		a, err = c.board.Console.Handle(ctx, in)
	case "run":
		a, err = c.board.Console.Submit(ctx, in, f.Command, f.Values)
	case "duty":
		return c.doOne(ctx, key, &desk.SetDuty{On: f.On, For: time.Duration(min(f.Seconds, maxSeconds)) * time.Second})
	case "decline":
		return c.doOne(ctx, key, &desk.DeclineRing{Chat: f.Chat})
	case "drop":
		return c.doOne(ctx, key, &desk.DropHeld{Chat: f.Chat})
	case "tell":
		return c.doOne(ctx, key, &desk.SendMessage{To: f.To, ID: f.ID, Body: form.Text(f.Text)})
	}
	if err != nil {
		return nil, session.OrNoQuorum(err)
	}
	return answerOf(a), nil
}

// maxSeconds is more than the desk accepts as the length of a duty, and small enough not to overflow.
const maxSeconds = 1 << 20

// doOne commits a command that the console has no word for.
func (c *client) doOne(ctx context.Context, key desk.Key, command desk.Command) (*answer, error) {
	reply, err := c.board.Do(ctx, c.actor(), key, command)
	if refused, ok := errors.AsType[*desk.Error](err); ok && !desk.Undecided(err) {
		return &answer{Refused: string(refused.Code), Text: wording.RefusalSentence(refused)}, nil
	}
	return &answer{Seq: reply.Seq, Chat: reply.Chat}, err
}

// fail sends an error frame. With an id it is about that request. After "throttled" or "unavailable" the page sends the request again.
func (c *client) fail(ctx context.Context, id string, err error) error {
	p := session.AsProblem(err)
	if p.Code == web.CodeInternal && ctx.Err() == nil {
		c.board.Log.ErrorContext(ctx, "board frame failed", "staff", c.who.Account, "err", err)
	}
	return c.conn.Write(ctx, serverFrame{Type: "error", ID: id, Code: p.Code, Text: p.Detail, RetryAfter: p.RetrySeconds()})
}
