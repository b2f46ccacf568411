// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/wording"
)

func TestParse(t *testing.T) {
	g := newGrammar(commands)
	for _, c := range []struct {
		rule, body string
		bot        bool
		kind       inputKind
		cmd, rest  string
		chat       uint64
		number     int
	}{
		{rule: "a mark and a word", body: "!close renewals", kind: kindCommand, cmd: "close", rest: "renewals"},
		{rule: "case does not matter", body: "!CLOSE", kind: kindCommand, cmd: "close"},
		{
			rule: "nor does what is not seen",
			body: "\ufeff \u200b!\u200bno\u00adte x",
			kind: kindCommand,
			cmd:  "note",
			rest: "x",
		},
		{rule: "nor a wide mark", body: "！note x", kind: kindCommand, cmd: "note", rest: "x"},
		{rule: "nor a colon", body: "!note: x", kind: kindCommand, cmd: "note", rest: "x"},
		{rule: "an alias", body: "!n x", kind: kindCommand, cmd: "note", rest: "x"},
		{rule: "a word with the mark behind it, too", body: "!close! x", kind: kindCommand, cmd: "close!", rest: "x"},
		{rule: "a note on several lines", body: "!note\nx\ny", kind: kindCommand, cmd: "note", rest: "x\ny"},
		{rule: "a number", body: "!12", kind: kindPick, number: 12},
		{rule: "a number too long to be one", body: "!1234567890", kind: kindHeld},
		{rule: "no number at all", body: "!0", kind: kindHeld},
		{rule: "a lone mark", body: " ! \n", kind: kindMenu},
		{rule: "nothing", body: " \u200b\n", kind: kindEmpty},
		{rule: "two marks are one", body: "!!note x", kind: kindText},
		{rule: "a word of the bot", body: "queue", bot: true, kind: kindCommand, cmd: "queue"},
		{rule: "a mark at the bot", body: "!queue", bot: true, kind: kindCommand, cmd: "queue"},
		{rule: "a mark apart at the bot", body: "! queue", bot: true, kind: kindCommand, cmd: "queue"},
		{rule: "two marks at the bot are no text", body: "!!queue", bot: true, kind: kindHeld},
		{rule: "a number at the bot takes a chat", body: "42", bot: true, kind: kindCommand, cmd: "claim", chat: 42},
		{
			rule: "a number first at the bot",
			body: "42 tag renewals",
			bot:  true,
			kind: kindCommand,
			cmd:  "tag",
			rest: "renewals",
			chat: 42,
		},
		{
			rule: "a number and a marked word at the bot",
			body: "42 !tag renewals",
			bot:  true,
			kind: kindCommand,
			cmd:  "tag",
			rest: "renewals",
			chat: 42,
		},
		{rule: "a number and no command at the bot", body: "42 hello", bot: true, kind: kindText, chat: 42},
	} {
		t.Run(c.rule, func(t *testing.T) {
			p := g.parse(c.body, c.bot, false)
			cmd := ""
			if p.cmd != nil {
				cmd = p.cmd.name
			}
			if p.kind != c.kind || cmd != c.cmd || p.args != c.rest || p.chat != c.chat || p.number != c.number {
				t.Errorf("%q: kind %d row %q rest %q chat %d number %d", c.body, p.kind, cmd, p.args, p.chat, p.number)
			}
		})
	}
}

// startsWithBang reports whether body starts with a single "!". Such a body is never plain text.
func startsWithBang(body string) bool {
	after, ok := strings.CutPrefix(strings.TrimLeftFunc(body, wording.IsInvisible), "!")
	if !ok {
		return false
	}
	next := strings.TrimLeftFunc(after, wording.IsZeroWidth)
	_, twice := cutSigil(next, '!')
	return !twice
}

func addSeeds(f *testing.F) {
	for _, name := range []string{"slips", "sentences"} {
		for _, body := range loadCorpus(f, name) {
			f.Add(body, false)
		}
	}

	for _, cmd := range commands {
		f.Add("!"+cmd.name+" renewals, 1 ben", false)
		f.Add("!"+cmd.name, true)
	}

	f.Add("!\u200b!x", false)
	f.Add("\xff!x\x00", false)
}

func FuzzParse(f *testing.F) {
	addSeeds(f)
	g := newGrammar(commands)
	tags := []string{"renewals", "opening hours"}

	f.Fuzz(func(t *testing.T, body string, reply bool) {
		body = normalizeBody(body)
		p := g.parse(body, false, reply)
		if startsWithBang(body) && (p.kind == kindText || p.kind == kindAmbiguous) {
			t.Errorf("%q became text", body)
		}
		if p.kind == kindText && p.text != body && "!"+p.text != strings.TrimLeftFunc(body, wording.IsInvisible) && !strings.HasPrefix(p.text, "!") {
			t.Errorf("%q became %q", body, p.text)
		}
		if p.kind == kindHeld && p.holdReason == "" {
			t.Errorf("%q is held and doesn't say why", body)
		}

		_, rest := cutLeadingWord(body)
		startsWithArgument(rest, tags)
		if q := g.parse(body, true, reply); q.kind == kindText && q.text != "" {
			t.Errorf("%q at the bot became text", body)
		}

		splitTags(p.args, tags, func(n int) (string, bool) { return "renewals", n == 1 })
		splitFreeTags(p.args, nil)
		matchRecipient(p.args, []*desk.Staff{{Account: "ben", Name: "Ben Okoro"}}, []desk.DepartmentView{{ID: "digital", Name: "Digital Learning"}})
	})
}

func FuzzHandle(f *testing.F) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, body string, reply bool) {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}
		if err := s.Connect("ana"); err != nil {
			t.Fatal(err)
		}

		ctx := context.Background()
		ana := desk.StaffActor("ana", desktest.SessionID("ana"))
		for _, r := range []desk.Request{
			{Actor: patronActor("Mia"), Command: &desk.OpenChat{
				ID:         "q",
				Department: "reference",
				Question:   "?",
				Node:       "n0",
			}},
			{Actor: ana, Command: &desk.ClaimChat{Chat: 1}},
			{Actor: ana, Command: &desk.OpenTicket{Department: "reference", Subject: "Maps", Email: "mia@example.org"}},
		} {
			if _, err := s.Do(ctx, r); err != nil {
				t.Fatal(err)
			}
		}

		c := New(s, s.Now, Options{})
		a, err := c.Handle(ctx, Input{Actor: ana, Conversation: Conversation{Chat: 1}, Body: body, Reply: reply})
		if err != nil {
			t.Fatal(err)
		}

		got := staffMessages(t, s)
		switch {
		case a.Posted != (len(got) == 1), len(got) > 1:
			t.Errorf("%q: answer %+v, the patron got %q", body, a, got)
		case a.Posted && startsWithBang(normalizeBody(body)):
			t.Errorf("%q became the message %q", body, got)
		case a.Posted && got[0] != normalizeBody(body) && !strings.HasSuffix(normalizeBody(body), got[0][1:]):
			t.Errorf("%q became the message %q", body, got)
		case !a.Posted && a.Text == "" && a.Command != "on" && a.Command != "off": // an event tells all of the sender's clients
			t.Errorf("%q: the sender is told nothing", body)
		}

		bot, err := c.Handle(ctx, Input{Actor: ana, Body: body})
		if err != nil || bot.Posted || bot.Held || (len(staffMessages(t, s)) != len(got) && bot.Command != "send") {
			t.Errorf("%q at the bot: %+v, %v", body, bot, err)
		}

		in, err := c.Handle(ctx, Input{Actor: ana, Conversation: Conversation{Ticket: 2}, Body: body, Reply: reply})
		if err != nil || in.Posted || in.Held || (in.Text == "" && in.Command != "on" && in.Command != "off") || (hasQueuedReply(t, s) && in.Command != "send" && bot.Command != "send" && a.Command != "send") {
			t.Errorf("%q in a ticket: %+v, %v", body, in, err)
		}
	})
}

// hasQueuedReply reports whether ticket 2 has a reply waiting to be emailed.
func hasQueuedReply(t *testing.T, s *desktest.Store) (found bool) {
	err := s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		all, err := r.Entries(2, 0, 0)
		for _, e := range all {
			found = found || e.Purpose == desk.MailAnswer
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return found
}

// staffMessages returns the messages that staff sent to the patron in chat 1.
func staffMessages(t *testing.T, s *desktest.Store) (out []string) {
	err := s.View(context.Background(), patronActor("Mia"), func(r desk.Reader) error {
		all, err := r.ChatMessages(1, 0, 0)
		for _, m := range all {
			if m.From == desk.FromStaff {
				out = append(out, m.Text)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return out
}
