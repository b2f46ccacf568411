// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestCommandTableIsComplete(t *testing.T) {
	seen := map[string]bool{}
	for _, cmd := range commands {
		t.Run(cmd.name, func(t *testing.T) {
			for _, word := range slices.Compact(append([]string{cmd.name, cmd.id()}, cmd.aliases...)) {
				if seen[word] {
					t.Errorf("%s is there twice", word)
				}
				seen[word] = true
			}
			switch {
			case cmd.label == "" || cmd.help == "" || (cmd.run == nil && cmd.ticket.run == nil) || cmd.minRole == 0:
				t.Error("label, help, run or role is missing")
			case strings.HasSuffix(cmd.help, ".") || strings.ToLower(cmd.help[:1]) != cmd.help[:1]:
				t.Errorf("help %q is to be the end of a sentence without its stop", cmd.help)
			case cmd.run == nil && (cmd.ticket.run == nil || cmd.appliesTo != nil), cmd.ticket.run == nil && (cmd.ticket.appliesTo != nil || cmd.ticket.fields != nil):
				t.Error("it says something of what it is not about")
			case cmd.ticket.run != nil && cmd.args != "" && cmd.name != "who" && cmd.ticket.fields == nil && cmd.fields == nil:
				t.Error("arguments, and no fields for a ticket")
			case cmd.scope == scopeChat && !cmd.hidden && cmd.name != "send" && cmd.run != nil && cmd.appliesTo == nil:
				t.Error("nothing says to which chats it fits")
			case cmd.scope == scopeChat && !cmd.hidden && cmd.run != nil && (cmd.args != "") != (cmd.fields != nil && cmd.name != "send"):
				t.Errorf("arguments %q, and fields %t", cmd.args, cmd.fields != nil)
			case cmd.readOnly && cmd.allowDelayed:
				t.Error("its marks contradict each other")
			}
		})
	}

	for _, word := range reservedWords {
		if seen[word] {
			t.Errorf("%s is here, and still to come", word)
		}
	}
}

// posts are the same doings, typed at the chat, typed at the bot, and filled in at both; each at a
// desk of its own.
var posts = []struct {
	name   string
	typed  string
	rest   string // behind the chat's number at the bot
	values map[string][]string
	by     string
	before func(*deskStore)
	ticket bool // at ticket 3, which is sally's, not at chat 1
}{
	{
		name:   "claim",
		typed:  "!claim",
		by:     "ben",
		before: func(s *deskStore) { s.mustDo(staff("sally"), &desk.ReleaseChat{Chat: 1}) },
	},
	{name: "release", typed: "!release"},
	{
		name:   "transfer",
		typed:  "!transfer ben knows dogs",
		rest:   "ben knows dogs",
		values: map[string][]string{"to": {"ben"}, "why": {"knows dogs"}},
	},
	{name: "transfer", typed: "!transfer #archive", rest: "#archive", values: map[string][]string{"to": {"#archive"}}},
	{name: "accept", typed: "!accept", by: "ben", before: offerToBen},
	{name: "decline", typed: "!decline", by: "ben", before: offerToBen},
	{name: "join", typed: "!join", by: "ben"},
	{
		name:   "leave",
		typed:  "!leave",
		by:     "ben",
		before: func(s *deskStore) { s.mustDo(staff("ben"), &desk.JoinChat{Chat: 1}) },
	},
	{
		name:   "close",
		typed:  "!close renewals, printing",
		rest:   "renewals, printing",
		values: map[string][]string{"tags": {"renewals", "printing"}},
	},
	{
		name:   "close",
		typed:  "!close! renew",
		rest:   "!",
		values: map[string][]string{"tags": {"renewals"}, "force": {"1"}},
	},
	{name: "ban", typed: "!ban only a test", rest: "only a test", values: map[string][]string{"why": {"only a test"}}},
	{
		name:   "dismiss",
		typed:  "!dismiss only a test",
		rest:   "only a test",
		values: map[string][]string{"why": {"only a test"}},
		before: func(s *deskStore) {
			s.mustDo(staff("sally"), &desk.ReleaseChat{Chat: 1})
			s.mustDo(patronActor("Mia"), &desk.LeaveChat{Chat: 1})
		},
	},
	{
		name:   "note",
		typed:  "!note upset\nvery",
		rest:   "upset\nvery",
		values: map[string][]string{"text": {"upset", "very"}},
	},
	{
		name:   "tag",
		typed:  "!tag opening hours renewals",
		rest:   "opening renew",
		values: map[string][]string{"tags": {"opening hours", "renewals"}},
	},
	{name: "untag", typed: "!untag printers", rest: "printers", values: map[string][]string{"tag": {"printers"}}},
	{
		name:   "decline",
		typed:  "!decline",
		before: func(s *deskStore) { s.mustDo(staff("sally"), &desk.ReleaseChat{Chat: 1}) },
	},
	{name: "watch", typed: "!watch", by: "ben"},
	{name: "wait", typed: "!wait 3", rest: "3", values: map[string][]string{"text": {"3"}}},
	{name: "still", typed: "!still"},
	{name: "form", typed: "!form"},
	{name: "verify", typed: "!verify", before: func(s *deskStore) {
		s.mustDo(staff("sally"), &desk.SetContact{Chat: 1, Email: "mia@example.org"})
	}},
	{name: "name", typed: "!name Mia Okafor", rest: "Mia Okafor", values: map[string][]string{"text": {"Mia Okafor"}}},
	{
		name:   "email",
		typed:  "!email mia@example.org",
		rest:   "mia@example.org",
		values: map[string][]string{"text": {"mia@example.org"}},
	},
	{
		name:   "set",
		typed:  "!set course=Biology",
		rest:   "course = bio",
		values: map[string][]string{"name": {"course"}, "text": {"biology"}},
		before: withFields,
	},
	{name: "scale", typed: "!scale 4", rest: "4", values: map[string][]string{"text": {"4"}}, before: withFields},
	{name: "redact", typed: "!redact renew", rest: "renew", values: map[string][]string{"text": {"renew"}}},
	{
		name:   "redact",
		typed:  "!redact last",
		rest:   "last",
		values: map[string][]string{"text": {"last"}},
		before: func(s *deskStore) {
			s.mustDo(staff("sally"), &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "For Noor."})
		},
	},
	{name: "undo", typed: "!undo"},
	{name: "reopen", typed: "!reopen", before: func(s *deskStore) {
		s.mustDo(staff("sally"), &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Done."})
		s.mustDo(staff("sally"), &desk.CloseChat{Chat: 1})
	}},
	{name: "mail", typed: "!mail", values: map[string][]string{"text": {""}}},
	{name: "claim", typed: "!claim", ticket: true, by: "ben"},
	{name: "release", typed: "!release", ticket: true},
	{
		name:   "assign",
		typed:  "!assign ben knows maps",
		rest:   "ben knows maps",
		values: map[string][]string{"to": {"ben"}, "why": {"knows maps"}},
		ticket: true,
	},
	{
		name:   "assign",
		typed:  "!assign #archive",
		rest:   "#archive",
		values: map[string][]string{"to": {"#archive"}},
		ticket: true,
	},
	{
		name:   "delay",
		typed:  "!delay thursday",
		rest:   "thursday",
		values: map[string][]string{"text": {"Thursday"}},
		ticket: true,
	},
	{name: "transfer", typed: "!transfer ben", rest: "ben", values: map[string][]string{"to": {"ben"}}, ticket: true},
	{
		name:   "reply",
		typed:  "!reply Dear Mia,\nyes.",
		rest:   "Dear Mia,\nyes.",
		values: map[string][]string{"text": {"Dear Mia,", "yes."}},
		ticket: true,
	},
	{
		name:   "forward",
		typed:  "!forward it@uni.example Any idea?",
		rest:   "it@uni.example Any idea?",
		values: map[string][]string{"address": {"it@uni.example"}, "text": {"Any idea?"}},
		ticket: true,
	},
	{
		name:   "cc",
		typed:  "!cc mia@example.org",
		rest:   "mia@example.org",
		values: map[string][]string{"text": {"mia@example.org"}},
		before: addDraft,
		ticket: true,
	},
	{name: "send", typed: "!send", ticket: true, before: addDraft},
	{name: "undo", typed: "!undo", ticket: true, before: addDraft},
	{name: "undo", typed: "!undo", ticket: true, before: func(s *deskStore) {
		addDraft(s)
		s.mustDo(staff("sally"), &desk.SendDraft{Ticket: 3})
	}},
	{
		name:   "note",
		typed:  "!note upset\nvery",
		rest:   "upset\nvery",
		values: map[string][]string{"text": {"upset", "very"}},
		ticket: true,
	},
	{
		name:   "tag",
		typed:  "!tag opening hours renewals",
		rest:   "opening renew",
		values: map[string][]string{"tags": {"opening hours", "renewals"}},
		ticket: true,
	},
	{
		name:   "untag",
		typed:  "!untag printers",
		rest:   "printers",
		values: map[string][]string{"tag": {"printers"}},
		ticket: true,
		before: func(s *deskStore) {
			s.mustDo(staff("sally"), &desk.TagTicket{Ticket: 3, Tags: []string{"printers"}})
		},
	},
	{name: "close", typed: "!close", values: map[string][]string{"tags": nil}, ticket: true},
	{name: "reopen", typed: "!reopen", ticket: true, before: func(s *deskStore) {
		s.mustDo(staff("sally"), &desk.SetTicketState{Ticket: 3, State: desk.TicketClosed})
	}},
	{name: "name", typed: "!name Mia", rest: "Mia", values: map[string][]string{"text": {"Mia"}}, ticket: true},
	{
		name:   "email",
		typed:  "!email m@example.org",
		rest:   "m@example.org",
		values: map[string][]string{"text": {"m@example.org"}},
		ticket: true,
	},
	{
		name:   "set",
		typed:  "!set subject=Maps",
		rest:   "subject=Maps",
		values: map[string][]string{"name": {"subject"}, "text": {"Maps"}},
		ticket: true,
	},
	{
		name:   "set",
		typed:  "!set state=pending",
		rest:   "state=pending",
		values: map[string][]string{"name": {"state"}, "text": {"pending"}},
		ticket: true,
	},
	{
		name:   "send",
		typed:  "!send",
		before: func(s *deskStore) { s.mustDo(staff("sally"), &desk.HoldText{Chat: 1, Text: "x", Why: "slip"}) },
	},
	{name: "endwait", typed: "!endwait", before: replyDuringWait},
	{
		name:   "followup",
		typed:  "!followup renewals",
		rest:   "renewals",
		values: map[string][]string{"tags": {"renewals"}},
		before: func(s *deskStore) {
			replyDuringWait(s)
			s.advance(time.Hour)
		},
	},
}

func replyDuringWait(s *deskStore) {
	s.mustDo(staff("sally"), &desk.PromiseWait{Chat: 1, Minutes: 5})
	s.mustDo(staff("sally"), &desk.PostChatMessage{Chat: 1, Text: "Found it."})
}

func offerToBen(s *deskStore) { s.mustDo(staff("sally"), &desk.TransferChat{Chat: 1, To: "ben"}) }

// withFields gives the reference department custom fields for a course and the READ scale.
func withFields(s *deskStore) {
	s.admin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Tags:    []string{"renewals", "printing", "opening hours", "printers"},
		Fields:  []desk.CustomField{{Name: "course", Choices: []string{"biology", "law"}}, {Name: "read"}},
	}})
}

// addTicket3 makes ticket 3 and gives it to sally.
func addTicket3(s *deskStore) {
	s.mustDo(staff("sally"), &desk.OpenTicket{
		Department: "reference",
		Subject:    "Old maps",
		Name:       "Mia",
		Email:      "mia@example.org",
	})
	s.mustDo(staff("sally"), &desk.AssignTicket{Ticket: 3, To: "sally"})
}

func addDraft(s *deskStore) {
	s.mustDo(staff("sally"), &desk.AddDraftLine{Ticket: 3, Text: "Dear Mia,"})
}

func TestFormMatchesTypedCommand(t *testing.T) {
	covered := map[string]bool{}
	m, _ := newClaimedDesk(t)
	for _, p := range posts {
		covered[p.name] = true
		t.Run(p.typed, func(t *testing.T) {
			if p.by == "" {
				p.by = "sally"
			}

			number := "1"
			before := p.before
			here := func(in Input) Input { return in }
			if p.ticket {
				number = "3"
				before = func(s *deskStore) {
					addTicket3(s)
					if p.before != nil {
						p.before(s)
					}
				}

				here = func(in Input) Input {
					in.Conversation = Conversation{Ticket: 3}
					return in
				}
			}

			typed := captureCommand(t, m, before, func(ctx context.Context, c *Console) (Response, error) {
				return c.Handle(ctx, here(chatInput(p.by, p.typed, 1)))
			})

			bot := chatInput(p.by, fmt.Sprintf("%s %s %s", p.name, number, p.rest), 1)
			if p.rest == "!" {
				bot.Body = "close! 1 renewals"
			}

			bot.Conversation = Conversation{}
			ways := map[string]func(context.Context, *Console) (Response, error){
				"typed at the bot": func(ctx context.Context, c *Console) (Response, error) { return c.Handle(ctx, bot) },
				"filled in at its address": func(ctx context.Context, c *Console) (Response, error) {
					return c.Submit(ctx, here(chatInput(p.by, "", 1)), p.name, p.values)
				},
				"filled in at the bot": func(ctx context.Context, c *Console) (Response, error) {
					values := map[string][]string{"chat": {number}}
					maps.Copy(values, p.values)
					return c.Submit(ctx, Input{Actor: bot.Actor, Key: bot.Key, ID: bot.ID}, p.name, values)
				},
			}

			for way, do := range ways {
				if diff := cmp.Diff(typed, captureCommand(t, m, before, do)); diff != "" {
					t.Errorf("%s: command differs from the typed one (-want +got):\n%s", way, diff)
				}
			}
		})
	}

	for _, cmd := range commands {
		if cmd.scope == scopeChat && !cmd.hidden && !cmd.readOnly && !covered[cmd.id()] {
			t.Errorf("no case for %s", cmd.name)
		}
	}
}

// captureCommand runs an action on a copy of m, and returns the single accepted command that it
// must produce.
func captureCommand(t *testing.T, m *deskStore, before func(*deskStore), do func(context.Context, *Console) (Response, error)) desk.Request {
	t.Helper()
	s, c := m.clone(t)
	if before != nil {
		before(s)
	}

	n := len(s.done)
	a, err := do(context.Background(), c)
	want := 1
	if a.Command == "cc" { // it also records that the new recipients were shown
		want = 2
	}
	if err != nil || a.Refused != nil || a.Failed || len(s.done) != n+want || a.Reply.At == 0 {
		t.Fatalf("%d commands, answer %+v, %v", len(s.done)-n, a, err)
	}
	if (a.Chat+a.Ticket != 1 && a.Ticket != 3) || a.Command == "" || a.Text == "" {
		t.Errorf("answer %+v", a)
	}

	return s.done[n]
}

func TestEveryOfferedCommandHasAForm(t *testing.T) {
	ctx := context.Background()
	offered := map[string]bool{}
	m, _ := newClaimedDesk(t)
	for i, p := range posts {
		s, c := m.clone(t)
		if p.ticket {
			addTicket3(s)
		}
		if p.before != nil {
			p.before(s)
		}

		accounts := []string{"sally", "ben"}
		places := []Conversation{{}, {Chat: 1}}
		if p.ticket {
			places[1] = Conversation{Ticket: 3}
		}
		if i == 0 {
			accounts = append(accounts, "tom", "vera", "dora", "nobody")
			places = append(places, Conversation{Chat: 2}, Conversation{Chat: 9}, Conversation{Ticket: 3})
		}

		for _, account := range accounts {
			for _, conversation := range places {
				for _, i := range c.Commands(ctx, staff(account), conversation) {
					offered[i.Name] = true
					f, err := c.Form(ctx, staff(account), conversation, i.Name)
					if err != nil || f.Title != i.Label || f.Instructions == "" {
						t.Errorf("%s at %v: %s: %+v, %v", account, conversation, i.Name, f, err)
					}
					if cmd := c.grammar.lookup(i.Name); cmd.fields != nil && conversation.Ticket == 0 && len(f.Fields) == 0 {
						t.Errorf("%s: no fields", i.Name)
					}
				}
			}
		}
	}

	for _, cmd := range commands {
		if offered[cmd.id()] == cmd.hidden && !(cmd.scope == scopeDesk && cmd.hidden) {
			t.Errorf("%s: offered %t, hidden %t", cmd.name, offered[cmd.id()], cmd.hidden)
		}
	}
}

func TestHandleMayBeCalledConcurrently(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{})
	c.lists.Resize(4)
	var all sync.WaitGroup
	for _, account := range []string{"ana", "ben", "lena", "dora"} {
		for place := range uint64(4) {
			all.Go(func() {
				for _, body := range []string{"!", "!1", "!tags", "!2", "!help", "!queue", "!note x", "hello", "close"} {
					in := Input{Actor: desk.StaffActor(account, "s"), Conversation: Conversation{Chat: place}, Body: body}
					if _, err := c.Handle(context.Background(), in); err != nil {
						t.Error(err)
					}
				}
				c.Commands(context.Background(), desk.StaffActor(account, "s"), Conversation{Chat: place})
			})
		}
	}

	all.Wait()
}

func TestSnoozeKeepsItsNode(t *testing.T) {
	g := newGrammar(commands)
	cmd := g.parse("!delay", false, false).cmd
	if cmd == nil || cmd.name != "snooze" || g.lookup("delay") != cmd || cmd.id() != "delay" {
		t.Fatalf("!delay: got %+v, want snooze with the XEP-0050 node delay", cmd)
	}
	if help := cmd.detailedHelp(false); strings.Contains(help, "delay") {
		t.Errorf("help snooze: got %q, want no mention of delay", help)
	}
}

func TestFormerNamesRunNothingAndAreNotSent(t *testing.T) {
	for body, want := range map[string]string{
		"!take":                 "there is no command !take.",
		"!take 2":               "there is no command !take.",
		"!take! 2":              "there is no command !take!.",
		"!putoff thursday":      "there is no command !putoff.",
		"! take 2":              "Not sent",
		"take":                  "Not sent",
		"take 2":                "Not sent",
		"putoff":                "Not sent",
		"1take 2":               "Not sent",
		"/take 2":               "Not sent",
		"One moment.\n!take 2":  "Not sent",
		"One moment. !putoff 2": "Not sent",
	} {
		s, _ := newClaimedDesk(t)
		c := New(s, s.Now, (&scriptRunner{s: s}).options())
		a, err := c.Handle(t.Context(), chatInput("sally", body, len(s.done)))
		if err != nil || a.Posted || !strings.Contains(a.Text, want) {
			t.Errorf("%q: got %q, posted: %t, %v; want it held with %q", body, a.Text, a.Posted, err, want)
		}
	}

	s, _ := newClaimedDesk(t)
	c := New(s, s.Now, (&scriptRunner{s: s}).options())
	if a, err := c.Handle(t.Context(), chatInput("sally", "take the lift on your left", len(s.done))); err != nil || !a.Posted {
		t.Errorf("a sentence: got %q, %v; want it sent", a.Text, err)
	}
}

func TestForPagesOmitsJIDs(t *testing.T) {
	s, _ := newClaimedDesk(t)
	c := New(s, s.Now, (&scriptRunner{s: s}).options())
	for _, tc := range []struct {
		c    *Console
		want bool
	}{{c.ForWeb(), false}, {c, true}} {
		in := chatInput("sally", "ticket reference mia@example.org Old maps", len(s.done))
		in.Conversation = Conversation{}
		a, err := tc.c.Handle(t.Context(), in)
		if err != nil || !strings.Contains(a.Text, "You have created ticket") || strings.Contains(a.Text, "@chat.") != tc.want {
			t.Errorf("got %q, %v, want a new ticket, with JID: %t", a.Text, err, tc.want)
		}
	}
}
