// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"time"

	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Some clients send pasted text as one message per line. After pasteLines messages less than
// pasteGap apart, a line that looks like a command is held for pasteGap, and treated as text if
// more text follows.
const (
	pasteGap   = 300 * time.Millisecond
	pasteLines = 2
)

// paste counts the lines that came in quick succession.
type paste struct {
	to    string // recipient's bare JID
	lines int
	last  time.Time // when handling of the last line finished
}

// inPaste reports whether a message that looks like a command is part of pasted text. It must be
// called for every message to the console.
func (c *client) inPaste(ctx context.Context, to, body string) bool {
	p := &c.paste
	if p.to != to || c.r.cfg.Now().Sub(p.last) >= pasteGap {
		*p = paste{to: to}
	}
	if !console.StartsCommand(body) {
		p.lines++
		return false
	}

	if p.lines < pasteLines {
		return false
	}

	return c.s.HasQueued(ctx, c.r.cfg.After(pasteGap), func(el *element.Element) bool {
		text, _ := xmpp.ReplyBody(el)
		return el.Local == "message" && xmpp.Bare(el.Attr("to")) == to && text != "" && !console.StartsCommand(text)
	})
}

// finishedLine restarts the paste timer. The gap is measured from the end of handling, because
// later lines were queued until then.
func (c *client) finishedLine() { c.paste.last = c.r.cfg.Now() }
