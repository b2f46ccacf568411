// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// tenantScopeTable says who reads (r) and changes (w) each kind of North Library's records, at each
// moment: the lead at home, the lead of its partner South, and the lead of East, which is no
// partner. FAQs are public, but inherited ones become drafts. Who has a chat or a ticket reads the
// replies that are made for it. An heir changes the chat by disabling the colleague who has it.
const tenantScopeTable = `
             chat      upload    urgent    ticket    card      FAQ       reply     patron    form      colleague
ringing      rw -w --  r- -- --  rw -- --  rw -- --  rw r- --  rw r- r-  rw r- --  rw -- --  rw -- --  -w -- --
at-home      rw -- --  r- -- --  rw -- --  rw -- --  rw r- --  rw r- r-  rw -- --  rw -- --  rw -- --  -w -- --
transferred  rw rw --  r- r- --  rw -- --  rw -- --  rw r- --  rw r- r-  rw r- --  rw -- --  rw -- --  -w -- --
handed-over  rw -- --  r- -- --  rw -- --  rw rw --  rw r- --  rw r- r-  rw r- --  rw -- --  rw -- --  -w -- --
moved        rw -- --  r- -- --  rw -- --  -- rw --  rw r- --  rw r- r-  rw -- --  rw -- --  rw -- --  -w -- --
removed      rw -- --  r- -- --  rw -- --  rw -- --  -w -- --  rw r- r-  rw -- --  -- -- --  rw -- --  -w -- --
inherited    rw -- -w  r- -- --  rw -- rw  rw -- --  -- -- --  rw -- rw  rw -- rw  rw -- rw  rw -- r-  -w -- -w
`

// consortium is a desk of three libraries with a record of each kind at North. Each record has the
// word "secret" and its kind.
type consortium struct {
	*stafftest.Library
	console              *console.Console
	chat, urgent, ticket uint64
}

// moments lead from a chat that rings at North to each row of tenantScopeTable.
var moments = map[string]func(c *consortium){
	"ringing": func(*consortium) {},
	"at-home": func(c *consortium) { c.Do("nils", &desk.ClaimChat{Chat: c.chat}) },
	"transferred": func(c *consortium) {
		c.Do("sam", &desk.ClaimChat{Chat: c.chat})
		c.Do("sam", &desk.TransferChat{Chat: c.chat, Department: "south"})
		c.Do("sue", &desk.ClaimChat{Chat: c.chat})
	},
	"handed-over": (*consortium).handOver,
	"moved": func(c *consortium) {
		c.handOver()
		c.Do("nora", &desk.AssignTicket{Ticket: c.ticket, Department: "south", Move: true})
	},
	"removed":   func(c *consortium) { c.handOver(); c.DoAsAdmin(&desk.RemoveLibrary{ID: "north"}) },
	"inherited": func(c *consortium) { c.handOver(); c.DoAsAdmin(&desk.RemoveLibrary{ID: "north", To: "east"}) },
}

func (c *consortium) handOver() {
	c.Do("nils", &desk.ClaimChat{Chat: c.chat})
	c.Do("nils", &desk.AssignTicket{Ticket: c.ticket, Department: "south"})
}

func newConsortium(t *testing.T) *consortium {
	t.Helper()
	var people *directory.Directory
	c := &consortium{Library: stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) { people, _ = deps.Admin.Patrons.(*directory.Directory) })}
	c.MakeConsortium()
	c.console = console.New(c.Store, c.Store.Now, console.Options{Directory: people})

	for _, account := range []string{"nils", "sam", "sue", "emil"} {
		if err := c.Store.Connect(account); err != nil {
			t.Fatal(err)
		}
	}

	c.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "sue emil"}})
	c.Do("nora", &desk.SetLibrary{Library: desk.Library{
		ID:          "north",
		Name:        "North Library",
		Departments: []string{"north"},
		Profile:     "secretcard",
	}})

	c.Do("nora", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "fees",
		Question: "Fees?",
		Answer:   "secretfaq",
		State:    desk.FAQPublished,
		Library:  "north",
	}})

	c.Do("nora", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "guest", Text: "secretreply"}})
	c.Do("nora", &desk.SetDepartment{Department: desk.Department{
		ID:             "north",
		Name:           "North desk",
		TagOptional:    true,
		Default:        true,
		Fallbacks:      []string{"#south"},
		OfflineMessage: "secretform",
	}})

	if err := people.Replace(t.Context(), desk.StaffActor("nora", ""), "", directory.Encode([]desk.Patron{{Last: "Quill", Group: "secretpatron"}})); err != nil {
		t.Fatal(err)
	}

	c.urgent = c.DoAsPatron("u", &desk.OpenChat{
		ID:         "u",
		Department: "north",
		Question:   "secreturgent",
		Node:       "n0",
	}).Chat

	c.Do("nils", &desk.ClaimChat{Chat: c.urgent})
	c.Do("nils", &desk.MarkUrgent{Chat: c.urgent, Why: "secreturgent"})
	c.Do("nora", &desk.AnswerHelpCall{Chat: c.urgent})
	c.Do("nils", &desk.CloseChat{Chat: c.urgent, Force: true})

	c.ticket = c.Do("", &desk.AskQuestion{
		ID:         "q",
		Department: "north",
		Question:   "secretticket",
		Name:       "secretticket",
		Email:      "secretticket@patron.test",
	}).Ticket

	c.chat = c.DoAsPatron("c", &desk.OpenChat{
		ID: "c", Department: "north", Question: "secretchat", Name: "secretchat", PageURL: "https://north.example/secretchat", PageTitle: "secretchat", Node: "n0",
	}).Chat

	c.DoAsPatron("c", &desk.PostFile{
		Chat: c.chat,
		ID:   "f",
		File: strings.Repeat("f", 22),
		Hash: desktest.FileHash("f"),
		Name: "secretupload.txt",
		Size: 1,
	})

	c.Do("nils", &desk.DeclineRing{Chat: c.chat}) // so that it rings for South
	return c
}

// states describes each kind of record, so that a change shows.
func (c *consortium) states() map[string]string {
	out := map[string]string{}
	c.Read(func(rd desk.Reader) error {
		say := func(kind string) func(any, error) {
			return func(x any, err error) { out[kind] += fmt.Sprintf("%+v %v\n", x, err) }
		}

		for kind, n := range map[string]uint64{"chat": c.chat, "urgent": c.urgent} {
			chat, err := rd.Chat(n)
			if err != nil {
				return err
			}
			chat.Rung = nil // the chat rings for staff as they come on duty
			say(kind)(chat, nil)
		}

		say("urgent")(rd.Urgent(c.urgent))
		say("ticket")(rd.Ticket(c.ticket))
		say("card")(rd.Library("north"))
		say("FAQ")(rd.FAQ("fees"))
		say("form")(rd.Department("north"))
		say("colleague")(rd.StaffMember("nils"))
		all, _ := rd.SavedReplies("nils")
		for _, savedReply := range all {
			say("reply")(savedReply.Text, nil)
		}

		lists, _ := rd.PatronLists()
		say("patron")(len(lists), nil)
		return nil
	})

	return out
}

// pagesOf asks for every page with a method, about each record, and returns what they show.
func (c *consortium) pagesOf(account, method string) string {
	var shown strings.Builder
	form := []string{
		"name", "guest", "shared", "1", "text", "x", "question", "x?", "answer", "x", "account", "new", "role", "operator", "state", "closed", "subject", "x",
		"why", "x", "email", "x@patron.test", "ticket", stafftest.Decimal(c.ticket), "chat", stafftest.Decimal(c.chat), "card", "x", "own", "1", "within", "9", "library", "north",
	}

	asked := map[string]bool{}
	for _, rt := range c.Pages.Routes() {
		if rt.Method != method {
			continue
		}

		for i, id := range []string{"north", "south", "east"} {
			chat := []uint64{c.chat, c.urgent}[i%2]
			if !strings.Contains(rt.Path, "{account}") { // a colleague is tried by way of each library
				id = "north"
			}

			path := strings.NewReplacer(
				"{$}", "", "{slug}", "fees", "{id}", id, "{account}", "nils", "{chat}", stafftest.Decimal(chat), "{ticket}", stafftest.Decimal(c.ticket), "{entry}", "1",
				"{file}", "1", "{what}", "resend", "{command}", "note", "{token}", "x", "{mail}", "1",
			).Replace(rt.Path)
			if asked[path] || strings.HasPrefix(path, "/sign-out") {
				continue
			}

			asked[path] = true
			var p stafftest.Page
			if v := c.As(account); method == http.MethodGet {
				p = v.Get(path + "?chat=" + stafftest.Decimal(c.chat))
			} else {
				p = v.PostBlank(path, form...)
			}

			shown.WriteString(p.Body)
			if p.Status >= http.StatusInternalServerError {
				c.T.Errorf("%s %s: status = %d, want below 500", method, path, p.Status)
			}
		}
	}

	return shown.String()
}

// commands lists the commands that anybody is offered anywhere.
func (c *consortium) commands() (names []string) {
	for _, account := range []string{"nora", "nils", "sue"} {
		for _, conversation := range []console.Conversation{{}, {Chat: c.chat}, {Chat: c.urgent}, {Ticket: c.ticket}} {
			for _, x := range c.console.Commands(c.T.Context(), desk.StaffActor(account, ""), conversation) {
				names = append(names, x.Name)
			}
		}
	}

	slices.Sort(names)
	return slices.Compact(names)
}

// typed types commands at the bot, about each record, and returns the answers.
func (c *consortium) typed(account string, commands []string, args ...string) string {
	var shown strings.Builder
	for _, name := range commands {
		for _, about := range []string{stafftest.Decimal(c.chat), stafftest.Decimal(c.urgent), stafftest.Decimal(c.ticket), ""} {
			for _, arg := range args {
				a, err := c.console.Handle(c.T.Context(), console.Input{
					Actor: desk.StaffActor(account, desktest.SessionID(account)), Body: strings.Join(strings.Fields("!"+name+" "+about+" "+arg), " "),
				})
				fmt.Fprintln(&shown, a.Text, a.Choices)
				if err != nil {
					c.T.Errorf("command !%s %s %s failed: %v", name, about, arg, err)
				}
			}
		}
	}
	return shown.String()
}

// Staff of the home library, a partner and an unrelated library try every page and command. Their
// access to each kind of record must match tenantScopeTable at every stage.
func TestTenantIsolation(t *testing.T) {
	rows := strings.Split(strings.TrimSpace(tenantScopeTable), "\n")
	kinds := strings.Fields(rows[0])
	for _, row := range rows[1:] {
		cells := strings.Fields(row)
		for side, account := range []string{"nora", "sue", "emil"} {
			t.Run(cells[0]+"/"+account, func(t *testing.T) {
				if cells[0] != "transferred" {
					testenv.SkipIfShort(t)
				}
				t.Parallel()
				c := newConsortium(t)
				moments[cells[0]](c)
				before := c.states()
				commands := c.commands()
				seen := c.pagesOf(account, http.MethodGet) + c.typed(account, []string{"history", "who", "card", "c", "queue"}, "") + c.typed(account, []string{"lookup"}, "Quill")
				everything := c.pagesOf(account, http.MethodPost) + c.typed(account, commands, "", "x", "#east")
				after := c.states()

				for i, kind := range kinds {
					got := []byte("--")
					word := "secret" + strings.ToLower(kind)
					want := cells[1+3*i+side]
					if strings.Contains(seen, word) || (strings.Contains(everything, word) && cells[0] != "ringing") { // then they have taken it
						got[0] = 'r'
					}
					if before[kind] != after[kind] {
						got[1] = 'w'
					}
					if string(got) != want {
						_, after, _ := strings.Cut(seen+everything, word)
						t.Errorf("access to %s = %s, want %s; text after its marker: %.200q", kind, got, want, after)
					}
				}
			})
		}
	}
}
