// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Members of staff may have their chats on a few fixed lines instead of an address for each. What they type before their device
// has shown them that a line has another chat must not reach that patron. Router.linesTold remembers what each device has been
// shown, and the console holds the text back.

// deviceLine is a fixed line on one device of an account.
type deviceLine struct {
	account, device string
	line            uint64
}

// lineDelivery is the token of a stanza that only tells a client which chat is on a line.
type lineDelivery struct{ line, seq uint64 }

// sharedStream is a stream that delivers stanzas to all of somebody's devices. An acknowledged stanza therefore needn't have
// reached any particular device.
type sharedStream interface {
	Devices() []string // full addresses of those online
	RequestLines()     // asks the person to add their fixed lines to their contacts, unless the desk edits these
}

// onDevice returns a line on the client's device, or, if there are several devices, on the one that last wrote. A device that
// signs in again counts as the same.
func (c *client) onDevice(line uint64) deviceLine {
	device := c.s.Resource()
	if s, ok := c.s.(deviceStream); ok {
		name, made := s.Device()
		device = fmt.Sprintf("%s %d %s", name, made, device)
		if name == "" { // opened with the password of a directory, which all devices have
			device = c.s.ID()
		}
	}
	return deviceLine{c.m.account, device, line}
}

// sawLine records that the client has been told about the chat that an event put on a line.
func (c *client) sawLine(line, seq uint64) {
	if c.shared == nil && line != 0 {
		c.r.linesTold.set(c.onDevice(line), seq)
	}
}

// untoldDevices returns the addresses of the client's devices that haven't been told about the chat that an event put on a line.
func (c *client) untoldDevices(line, seq uint64) []string {
	if c.shared == nil {
		if c.r.linesTold.get(c.onDevice(line)) >= seq {
			return nil
		}
		return []string{c.s.Bare()}
	}
	return slices.DeleteFunc(c.shared.Devices(), func(address string) bool {
		_, device, _ := strings.Cut(address, "/")
		return c.r.linesTold.get(deviceLine{c.m.account, device, line}) >= seq
	})
}

// linePing begins the ids of the pings that follow such announcements if the stream doesn't say which devices have received
// them.
const linePing = "line-"

// pingDevices pings those of several devices that still have to confirm what was sent before.
func (c *client) pingDevices(line, seq uint64) {
	if c.shared == nil {
		return
	}
	from := c.r.domains.LineAddress(line)
	for _, device := range c.untoldDevices(line, seq) {
		c.send(xmpp.IQ(xmpp.Get, from, device, linePing+strconv.FormatUint(seq, 10), element.New(xmpp.NSPing, "ping")))
	}
}

// lineAnswered processes the answer to such a ping. An error counts, too: a device that doesn't support pings has still read the stanza.
func (c *client) lineAnswered(line uint64, el *element.Element) {
	if c.shared == nil {
		return
	}
	if seq, err := strconv.ParseUint(strings.TrimPrefix(el.Attr("id"), linePing), 10, 64); err == nil {
		c.r.linesTold.set(c.onDevice(line), seq)
	}
}

// lineReader remembers which chat the console found on a message's line.
type lineReader struct {
	knew  uint64 // the newest event that the writer knew there
	found desk.LineUse
}

// saw is console.Input.Saw.
func (r *lineReader) saw(u desk.LineUse) bool {
	r.found = u
	return r.knew >= u.Seq
}

// readsLine returns the lineReader of a message typed on a line. The writer knows the chat there if the device had received it
// before they began to type.
func (c *client) readsLine(line uint64) *lineReader {
	x := c.onDevice(line)
	knew := c.r.linesTold.get(x)
	if began, writing := c.writing[x]; writing {
		knew = min(knew, began)
		delete(c.writing, x)
	}
	return &lineReader{knew: knew}
}

// noteWriting records what the writer knew about a line when they began to type (XEP-0085). That ends with the message, or when
// the field is empty again.
func (c *client) noteWriting(line uint64, state string) {
	x := c.onDevice(line)
	_, writing := c.writing[x]
	switch {
	case state == "active":
		delete(c.writing, x)
	case state == "composing" && !writing && len(c.writing) < maxSent:
		c.writing[x] = c.r.linesTold.get(x)
	}
}

// answerOnLine answers what was typed on a line. The answer names the chat there, so whoever receives it knows that chat.
func (c *client) answerOnLine(from, text string, r *lineReader) {
	if text == "" || r.found.Line == 0 {
		c.say(from, text)
		return
	}
	c.tellOfLine(c.r.sentence(from, c.s.JID(), text), r.found)
}

// tellOfLine sends a stanza that names the chat on a line.
func (c *client) tellOfLine(el *element.Element, u desk.LineUse) {
	_ = c.s.Send(el, lineDelivery{u.Line, u.Seq})
	c.pingDevices(u.Line, u.Seq)
}

// refuseUnseenLine answers a command that was chosen on a line whose chat the client can't know about.
func (q request) refuseUnseenLine(ctx context.Context, node string) bool {
	if q.target.Line == 0 {
		return false
	}
	on := q.readsLine(q.target.Line)
	why := q.r.console.UnseenChat(ctx, console.Input{Actor: q.actor, Line: q.target.Line, Saw: on.saw})
	if why == "" {
		return false
	}
	note := element.Text(xmpp.NSCommands, "note", "Nothing was done: "+why+". If you mean that chat, please choose this again.").Set("type", "error")
	q.tellOfLine(xmpp.Result(q.iq, q.step(node, newStanzaID(), "completed").Add(note)), on.found)
	return true
}
