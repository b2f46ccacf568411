// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp/xmpptest"
)

// block is what some clients make of a pasted text: a message for each line, all at once.
func block(to string, lines ...string) string {
	var b strings.Builder
	for i, l := range lines {
		b.WriteString(xmpptest.Message(to, "line"+strings.Repeat("x", i), l))
	}
	return b.String()
}

func TestPastedLineIsNotACommand(t *testing.T) {
	h := newTestDesk(t, 1)
	h.after = func(time.Duration) <-chan time.Time { return nil } // only what follows decides
	ana := h.online("ana", 0)
	p := h.openChat("p1", "How do I close it?")
	ana.write(bot, "1")
	ana.receive(bot, "Chat 1 is yours")
	ana.Send(block(c1, "These are the steps:", "Open the lid.", "!close the lid", "!send it back", "Press twice.", "Done."))
	ana.receive(c1, "\"!close the lid\"")
	ana.receive(c1, "\"!close the lid\n!send it back\"")
	ana.sync()
	h.assertTranscript(p, "How do I close it?", "These are the steps:", "Open the lid.", "Press twice.", "Done.")
	if err := h.Advance(pasteGap); err != nil { // she reads it first
		t.Fatal(err)
	}

	ana.write(c1, "!send held 1")
	ana.receive(c1, `Sent: "`)
	h.assertTranscript(p, "How do I close it?", "These are the steps:", "Open the lid.", "Press twice.", "Done.", "!close the lid\n!send it back")
}

// Programs send lines and then commands, as quickly as they can.
func TestCommandsAfterQuickLinesRun(t *testing.T) {
	h := newTestDesk(t, 1)
	over := make(chan time.Time)
	close(over)
	h.after = func(time.Duration) <-chan time.Time { return over }
	ana := h.online("ana", 0)
	h.openChat("p1", "How do I close it?")
	ana.write(bot, "1")
	ana.receive(bot, "Chat 1 is yours")
	ana.Send(block(c1, "Open the lid.", "Press twice.", "!tag printing", "!close") + block(bot, "mine", "queue"))
	ana.receive(c1, "Chat 1 is tagged printing.")
	ana.receive(c1, "Chat 1 is closed.")
	ana.receive(bot, "Nobody is waiting.")
}

func TestOneLineBeforeCommandIsNotAPaste(t *testing.T) {
	h := newTestDesk(t, 1)
	h.after = func(time.Duration) <-chan time.Time {
		t.Error("a command waits")
		return nil
	}

	ana := h.online("ana", 0)
	h.openChat("p1", "How do I close it?")
	ana.write(bot, "1")
	ana.receive(bot, "Chat 1 is yours")
	ana.Send(block(c1, "Open the lid.", "!tag printing", "Press twice."))
	ana.receive(c1, "Chat 1 is tagged printing.")
	ana.sync() // the last line is handled before time goes on
	if err := h.Advance(pasteGap); err != nil {
		t.Fatal(err)
	}

	ana.write(c1, "!untag printing")
	ana.receive(c1, "Removed the tag")
	h.do(desk.StaffActor("ana", ""), &desk.ReleaseChat{Chat: 1})
}
