// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"slices"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/session"
)

// frameType is a type of frame that a page can send after its hello.
type frameType struct {
	asks bool // it counts against the person's limit of requests
	take func(*client, context.Context, clientFrame) error
}

// frameTypes lists the types. A test sends each of them with every role, about chats of one's own department and of others.
var frameTypes = map[string]frameType{
	"ping":    {false, (*client).pong},
	"typing":  {false, (*client).typing},
	"got":     {false, (*client).got},
	"moved":   {false, (*client).moved},
	"used":    {false, (*client).used},
	"shut":    {false, (*client).shut},
	"open":    {true, (*client).open},
	"show":    {true, (*client).show},
	"form":    {true, (*client).form},
	"say":     {true, (*client).request},
	"run":     {true, (*client).request},
	"duty":    {true, (*client).request},
	"decline": {true, (*client).request},
	"drop":    {true, (*client).request},
	"tell":    {true, (*client).request},
}

// FrameTypes returns the names of the types, sorted.
func FrameTypes() []string { return slices.Sorted(maps.Keys(frameTypes)) }

var errNoFrame = web.BadRequest("There is no such frame.")

func (c *client) pong(ctx context.Context, _ clientFrame) error {
	return c.conn.Write(ctx, serverFrame{Type: "pong"})
}

func (c *client) typing(_ context.Context, f clientFrame) error {
	c.feed.staffTypes(f.Chat, f.On)
	return nil
}

func (c *client) got(_ context.Context, f clientFrame) error {
	if c.feed.shown(f.Chat, f.Seq) && c.board.presence.read(c.who.Account, f.Chat, f.Seq) {
		c.board.deps.Hints.StaffReads(c.who.Account, f.Chat, f.Seq)
	}
	return nil
}

func (c *client) moved(_ context.Context, f clientFrame) error {
	c.board.presence.received(c.session, f.Seq)
	return nil
}

func (c *client) used(ctx context.Context, f clientFrame) error {
	if _, err := c.board.Do(ctx, c.actor(), desk.Key{}, &desk.UseCanned{Name: f.Text}); err != nil {
		c.board.Log.DebugContext(ctx, "use of a reply not counted", "err", err)
	}
	return nil
}

func (c *client) shut(_ context.Context, f clientFrame) error {
	c.feed.closeChat(f.Chat)
	return nil
}

func (c *client) open(ctx context.Context, f clientFrame) error {
	return c.feed.openChat(ctx, f.Chat, f.After)
}

// show sets the availability that the person has chosen.
func (c *client) show(ctx context.Context, f clientFrame) error {
	show, ok := parseShow(f.Show)
	if !ok {
		return errNoFrame
	}
	c.feed.noteShow(show)
	ctx, cancel := context.WithTimeout(ctx, c.board.Config.CommitWithin)
	defer cancel()
	err := session.OrNoQuorum(c.board.presence.setShow(ctx, c.session, show))
	if desk.IsNotFound(err) { // the desk has ended the session: the page begins anew
		c.board.presence.forget(c.session)
		c.conn.Close(websocket.StatusTryAgainLater, "session")
	}
	return err
}

func (c *client) form(ctx context.Context, f clientFrame) error {
	form, err := c.board.Console.Form(ctx, c.actor(), place(f.Chat), f.Command)
	if err != nil {
		return err
	}
	return c.conn.Write(ctx, serverFrame{Type: "form", ID: f.ID, Chat: f.Chat, Form: shownForm(f.Command, form)})
}

// request executes a frame that expects an answer.
func (c *client) request(ctx context.Context, f clientFrame) error {
	if !validID(f.ID) {
		return web.BadRequest("What waits for an answer has an id.")
	}
	a, err := c.do(ctx, f)
	if err != nil {
		return err
	}
	if f.Chat == 0 {
		c.feed.changedSelf()
	}
	return c.conn.Write(ctx, serverFrame{Type: "answer", ID: f.ID, Chat: f.Chat, Answer: a})
}
