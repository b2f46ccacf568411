// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"slices"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/activity"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/session"
)

// frameType is a type of frame that a page can send after its hello.
type frameType struct {
	rateLimited bool // counts against the user's request limit
	handle      func(*client, context.Context, clientFrame) error
}

// frameTypes maps frame types to their handlers. A test sends each type with every role, for chats
// inside and outside the user's departments.
var frameTypes = map[string]frameType{
	"ping":    {false, (*client).handlePing},
	"typing":  {false, (*client).handleTyping},
	"got":     {false, (*client).handleReadMarker},
	"moved":   {false, (*client).handleAck},
	"shut":    {false, (*client).handleCloseChat},
	"open":    {true, (*client).handleOpenChat},
	"older":   {true, (*client).handleOlder},
	"show":    {true, (*client).handleShow},
	"form":    {true, (*client).handleForm},
	"say":     {true, (*client).handleRequest},
	"run":     {true, (*client).handleRequest},
	"duty":    {true, (*client).handleRequest},
	"decline": {true, (*client).handleRequest},
	"drop":    {true, (*client).handleRequest},
	"mark":    {true, (*client).handleRequest},
	"tell":    {true, (*client).handleRequest},
	"used":    {true, (*client).handleRequest},
}

// FrameTypes returns the sorted names of the frames that a page can send after its hello.
func FrameTypes() []string { return slices.Sorted(maps.Keys(frameTypes)) }

var errUnknownFrame = web.BadRequest("Unknown frame type.")

func (c *client) handlePing(ctx context.Context, _ clientFrame) error {
	return c.conn.Write(ctx, serverFrame{Type: "pong"})
}

func (c *client) handleTyping(_ context.Context, f clientFrame) error {
	c.feed.forwardStaffTyping(f.Chat, f.On)
	return nil
}

func (c *client) handleReadMarker(_ context.Context, f clientFrame) error {
	if c.feed.markShown(f.Chat, f.Seq) && c.board.presence.markRead(c.who.Account, f.Chat, f.Seq) {
		c.board.deps.Hints.PublishReadMarker(c.who.Account, f.Chat, f.Seq)
	}
	return nil
}

func (c *client) handleAck(_ context.Context, f clientFrame) error {
	c.board.presence.recordAck(c.session, f.Seq)
	return nil
}

// useSavedReply counts a saved reply that the page has inserted, and adds its tags to the chat.
func (c *client) useSavedReply(ctx context.Context, f clientFrame) (*answer, error) {
	if _, err := c.board.Do(ctx, c.actor(), desk.IdempotencyKey{}, &desk.UseSavedReply{Name: f.Text}); err != nil {
		c.board.Log.DebugContext(ctx, "failed to count saved reply use", "err", err)
	}

	notice, err := c.board.Console.TagForSavedReply(ctx, c.actor(), f.Chat, f.Text)
	return &answer{Chat: f.Chat, Text: notice}, session.OrNoQuorum(err)
}

func (c *client) handleCloseChat(_ context.Context, f clientFrame) error {
	c.feed.closeChat(f.Chat)
	return nil
}

func (c *client) handleOpenChat(ctx context.Context, f clientFrame) error {
	return c.feed.openChat(ctx, f.Chat)
}

// handleShow sets the user's availability.
func (c *client) handleShow(ctx context.Context, f clientFrame) error {
	show, ok := parseShow(f.Show)
	if !ok {
		return errUnknownFrame
	}

	c.feed.swapShow(show)
	ctx, cancel := context.WithTimeout(ctx, c.board.Config.CommitTimeout)
	defer cancel()

	err := session.OrNoQuorum(c.board.presence.setShow(ctx, c.session, show))
	if desk.IsNotFound(err) { // the session has ended, so make the page reconnect
		c.board.presence.forget(c.session)
		c.conn.Close(websocket.StatusTryAgainLater, "session")
	}
	if err == nil && show != desk.ShowNone {
		activity.Record(ctx, c.board.Store, c.actor())
	}
	return err
}

func (c *client) handleForm(ctx context.Context, f clientFrame) error {
	form, err := c.board.Console.Form(ctx, c.actor(), consoleConversation(f.Chat), f.Command)
	if err != nil {
		return err
	}

	view := newFormView(f.Command, form)
	if err := c.board.addCloseWarnings(ctx, c.who, f.Chat, view); err != nil {
		return err
	}
	return c.conn.Write(ctx, serverFrame{Type: "form", ID: f.ID, Chat: f.Chat, Form: view})
}

// handleRequest executes a frame that expects an answer.
func (c *client) handleRequest(ctx context.Context, f clientFrame) error {
	if !validID(f.ID) {
		return web.BadRequest("A frame that expects a response must have an id.")
	}

	a, err := c.execute(ctx, f)
	if err != nil {
		return err
	}
	if f.Chat == 0 {
		c.feed.invalidateSelf()
	}
	return c.conn.Write(ctx, serverFrame{Type: "answer", ID: f.ID, Chat: f.Chat, Answer: a})
}
