// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// importFixture is a test desk for importing conversations.
type importFixture struct {
	*testing.T
	s *desktest.Store
}

func (f *importFixture) as(who desk.Actor, c desk.Command) (desk.Result, error) {
	f.Helper()
	return do(f.T, f.s, desk.Request{Actor: who, Command: c})
}

func (f *importFixture) node(c desk.Command) desk.Result {
	f.Helper()
	result, err := f.as(desk.NodeActor("n1"), c)
	must(f.T, err)
	return result
}

var lead = desk.StaffActor("lena", "")

// begin reserves numbers for an import.
func (f *importFixture) begin(id string, kind desk.ImportKind, count int) {
	f.Helper()
	_, err := f.as(lead, &desk.SetImport{ID: id, Kind: kind, Name: id + ".csv", File: desktest.FileHash(id)})
	must(f.T, err)
	_, err = f.as(lead, &desk.BeginImport{ID: id})
	must(f.T, err)
	f.node(&desk.ReserveImport{ID: id, Count: uint64(count), Left: 1})
}

// pastConversation returns a conversation from the given number of days ago.
func (f *importFixture) pastConversation(id string, at int, days int) *desk.ImportConversation {
	then := f.s.Now().Add(-time.Duration(days) * 24 * time.Hour)
	return &desk.ImportConversation{
		Import: id, At: uint64(at), Last: true,
		Conversation: desk.Conversation{
			Department: "reference",
			Opened:     then,
			Claimed:    then.Add(time.Minute),
			Ended:      then.Add(time.Hour),
			State:      desk.TicketClosed,
			Subject:    "Atlas",
			Name:       "Mia",
			Email:      "mia@patron.test",
			Staff:      "Rosa Roe",
			Tags:       []string{"maps"},
			Score:      4,
		},
		Messages: []desk.ImportedMessage{
			{At: then, From: desk.FromPatron, Text: fmt.Sprintf("Atlas %d? Write to mia@patron.test", at)},
			{At: then.Add(time.Minute), From: desk.FromStaff, By: "ana", Text: "On the shelf."},
		},
	}
}

func (f *importFixture) imported(id string) *desk.Import {
	f.Helper()
	var out *desk.Import
	must(f.T, f.s.View(f.Context(), lead, func(r desk.Reader) error {
		all := r.Imports()
		for _, i := range all {
			if i.ID == id {
				out = i
			}
		}
		return nil
	}))

	return out
}

// chats describes the chats that a lead finds in a range of days, by age and patron name.
func (f *importFixture) chats(from, to int) string {
	f.Helper()
	var out []string
	day := func(n int) desk.Time { return f.s.Now().Add(-time.Duration(n)*24*time.Hour + time.Minute) }
	must(f.T, f.s.View(f.Context(), lead, func(r desk.Reader) error {
		for after, more := uint64(0), true; more; more = after != 0 {
			var found []uint64
			found, after = r.OpenedChats(desk.StatsFilter{From: day(from), To: day(to)}, after)
			for _, n := range found {
				chat, err := r.Chat(n)
				if err != nil {
					return err
				}
				out = append(out, fmt.Sprintf("%d:%s", int(f.s.Now().Sub(chat.Opened).Hours()/24), chat.Name))
			}
		}
		return nil
	}))

	slices.Sort(out)
	return strings.Join(out, " ")
}

func newImportFixture(t *testing.T) *importFixture {
	f := &importFixture{t, desktest.NewCurrentStore()}
	must(t, f.s.Library())
	must(t, f.s.Connect("ana"))
	return f
}

func openChat(f *importFixture, patron string) {
	f.Helper()
	_, err := f.as(desk.PatronActor(patron), &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "?",
		Name:       patron,
	})
	must(f.T, err)
}

// Imported chats keep their dates, are masked if past the retention period, are counted and found by
// date beside the desk's own, and cause no notifications.
func TestImportChats(t *testing.T) {
	f := newImportFixture(t)
	openChat(f, "before")
	f.begin("a", desk.ImportedChats, 3)
	openChat(f, "after")
	for i, days := range []int{400, 40, 4} {
		f.node(f.pastConversation("a", i, days))
		f.node(f.pastConversation("a", i, days)) // it is sent again
	}

	more := f.pastConversation("a", 2, 4)
	more.After = 2
	more.Messages = more.Messages[1:]
	f.node(more)
	f.node(&desk.EndImport{ID: "a"})
	if got := f.chats(500, 0); got != "0:after 0:before 400: 40:Mia 4:Mia" {
		t.Errorf("all: %s", got)
	}
	if got := f.chats(41, 3); got != "40:Mia 4:Mia" {
		t.Errorf("from 41 days ago until 3 days ago: %s", got)
	}

	if i := f.imported("a"); i.State != desk.ImportDone || i.Done != 3 || i.Left != 1 || i.File != "" {
		t.Errorf("the import: %+v", i)
	}

	first := f.imported("a").First
	must(t, f.s.View(t.Context(), lead, func(r desk.Reader) error {
		messages, err := r.ChatMessages(first, 0, 0)
		if err != nil || len(messages) != 2 || messages[0].Text != "Atlas 0? Write to [masked]" {
			t.Errorf("an old chat: %+v, %v", messages, err)
		}

		messages, err = r.ChatMessages(first+2, 0, 0)
		if err != nil || len(messages) != 3 || messages[0].Text != "Atlas 2? Write to mia@patron.test" || messages[2].Seq <= messages[1].Seq {
			t.Errorf("a new one: %+v, %v", messages, err)
		}

		x := r.Stats(desk.StatsFilter{From: 1, To: f.s.Now() + 1, Now: f.s.Now()})
		if wait, _ := x.All.Wait(100); x.All.Chats != 5 || x.All.Ratings != 3 || wait != time.Minute {
			t.Errorf("figures: %+v", x.All)
		}
		return nil
	}))

	if told := eventsSentTo(t, f.s, "ana", desk.ConversationImported, desk.ImportChanged); len(told) != 0 {
		t.Errorf("staff were told %q", told)
	}

	must(t, f.s.Read(func(src desk.ReadTx) error {
		report, err := desk.Verify(src)
		if err == nil && len(report.Problems) > 0 {
			t.Errorf("verify: got problems %q, want none", report.Problems)
		}
		return err
	}))
}

// Closed tickets stay closed, and open ones wait for staff.
func TestImportTickets(t *testing.T) {
	f := newImportFixture(t)
	f.begin("a", desk.ImportedTickets, 3)
	for i, days := range []int{400, 40, 4} {
		x := f.pastConversation("a", i, days)
		if i == 2 {
			x.State = desk.TicketOpen
			x.Ended = 0
			x.Staff = "ana"
		}
		f.node(x)
	}

	first := f.imported("a").First
	must(t, f.s.View(t.Context(), lead, func(r desk.Reader) error {
		var got []string
		for n := range uint64(3) {
			k, err := r.Ticket(first + n)
			if err != nil {
				return err
			}

			entries, err := r.Entries(k.Number, 0, 0)
			if err != nil || len(entries) != 2 || entries[1].Mail != desk.OutNone || entries[1].By != "ana" {
				t.Errorf("ticket %d: %+v, %v", k.Number, entries, err)
			}
			got = append(got, fmt.Sprintf("%s %q %s %s", k.State, k.Name, k.Assignee, entries[0].Text))
		}

		want := `closed "" Rosa Roe Atlas 0? Write to [masked]; closed "Mia" Rosa Roe Atlas 1? Write to mia@patron.test; open "Mia" ana Atlas 2? Write to mia@patron.test`
		if all := strings.Join(got, "; "); all != want {
			t.Errorf("got  %s\nwant %s", all, want)
		}
		return nil
	}))

	must(t, f.s.View(t.Context(), desk.NodeActor("n1"), func(r desk.Reader) error {
		wanted := r.MailsToCompose(10)
		if len(wanted) > 0 {
			t.Errorf("it mails: %+v", wanted)
		}
		return nil
	}))
}

// An undo keeps the conversations that staff have worked on since, and is refused after a day.
func TestAnImportOfChatsCanBeUndone(t *testing.T) {
	f := newImportFixture(t)
	f.begin("a", desk.ImportedChats, 60)
	for i := range 60 {
		f.node(f.pastConversation("a", i, 80-i))
	}
	f.node(&desk.EndImport{ID: "a"})
	must(t, f.s.Advance(time.Minute))
	_, err := f.as(lead, &desk.PostChatMessage{Chat: f.imported("a").First + 59, Kind: desk.NoteMessage, Text: "worth reading"})
	must(t, err)
	_, err = f.as(desk.StaffActor("ana", ""), &desk.UndoImport{ID: "a"})
	assertErrorCode(t, "an operator undoes it", err, desk.NotAllowed)
	_, err = f.as(lead, &desk.UndoImport{ID: "a"})
	must(t, err)
	steps := 1
	for f.node(&desk.ContinueUndo{ID: "a"}).Value == "more" {
		steps++
	}
	if got := f.chats(500, 0); got != "21:Mia" || steps != 3 {
		t.Errorf("after %d steps: %s", steps, got)
	}

	f.begin("b", desk.ImportedChats, 1)
	f.node(f.pastConversation("b", 0, 50))
	f.node(&desk.EndImport{ID: "b"})
	must(t, f.s.Advance(25*time.Hour))
	_, err = f.as(lead, &desk.UndoImport{ID: "b"})
	assertErrorCode(t, "a day later", err, desk.NotFound)
}

// An import refuses a name that could become an account, a future time, and NoStore departments.
func TestImportValidation(t *testing.T) {
	f := newImportFixture(t)
	f.begin("a", desk.ImportedChats, 1)
	for what, change := range map[string]func(*desk.ImportConversation){
		"staff":      func(x *desk.ImportConversation) { x.Staff = "nobody" },
		"time":       func(x *desk.ImportConversation) { x.Ended = f.s.Now().Add(time.Hour) },
		"department": func(x *desk.ImportConversation) { x.Department = "nowhere" },
		"text":       func(x *desk.ImportConversation) { x.Messages[0].Text = "\x00" },
		"at":         func(x *desk.ImportConversation) { x.At = 1 },
	} {
		x := f.pastConversation("a", 0, 3)
		change(x)
		_, err := f.as(desk.NodeActor("n1"), x)
		if e := (*desk.Error)(nil); !errors.As(err, &e) || e.Field != what {
			t.Errorf("got %v, want a refusal for field %q", err, what)
		}
	}

	_, err := f.as(desk.StaffActor("ana", ""), &desk.SetImport{
		ID:   "b",
		Kind: desk.ImportedChats,
		File: desktest.FileHash("b"),
	})
	assertErrorCode(t, "an operator", err, desk.NotAllowed)
}

// Unstarted imports may mention the person, so an erasure drops them. A running import continues.
func TestErasureDropsUnstartedImports(t *testing.T) {
	f := newImportFixture(t)
	f.begin("begun", desk.ImportedChats, 1)
	_, err := f.as(lead, &desk.SetImport{ID: "waits", Kind: desk.ImportedChats, File: desktest.FileHash("waits")})
	must(t, err)
	_, err = f.as(desk.Actor{Kind: desk.AdminKind}, &desk.Erase{Person: xyzzy})
	must(t, err)
	if f.imported("waits") != nil || f.imported("begun") == nil {
		t.Errorf("after the erasure there are %v and %v", f.imported("waits"), f.imported("begun"))
	}
}

// The audit log records who imported patrons and chats, and who undid the import.
func TestAuditedImports(t *testing.T) {
	f := newImportFixture(t)
	count := 0
	audited := func() (out []string) {
		must(t, f.s.View(t.Context(), desk.Actor{Kind: desk.AdminKind, ID: "test"}, func(r desk.Reader) error {
			found := r.AuditLog(desk.AuditFilter{}, desk.PageRequest{Limit: 100})
			for _, a := range found.Rows[:len(found.Rows)-count] {
				out = append(out, a.By+" "+a.What+" "+a.Of)
			}
			count = len(found.Rows)
			return nil
		}))
		return out
	}

	audited()
	f.begin("a", desk.ImportedTickets, 1)
	f.node(f.pastConversation("a", 0, 4))
	f.node(&desk.EndImport{ID: "a"})
	for _, c := range []desk.Command{&desk.UndoImport{ID: "a"}, &desk.SetPatrons{Hash: desktest.FileHash("patrons"), Count: 1}} {
		_, err := f.as(lead, c)
		must(t, err)
	}

	want := []string{"lena changed patron directory", "lena changed earlier tickets", "lena changed earlier tickets"}
	if got := audited(); !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// Only its uploader and admins can manage an import, at every step. It reaches only the departments
// into which the person who starts it may import.
func TestImportPermissions(t *testing.T) {
	f := newImportFixture(t)
	must(t, f.s.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:     "leo",
		Name:        "Leo",
		PublicName:  "Leo",
		Role:        desk.RoleLead,
		Departments: []string{"digital"},
	}}))
	leo := desk.StaffActor("leo", "")
	boss := desk.Actor{Kind: desk.AdminKind, ID: "test"}
	set := func(to string) *desk.SetImport {
		return &desk.SetImport{
			ID:          "a",
			Kind:        desk.ImportedChats,
			Name:        "a.csv",
			File:        desktest.FileHash("a"),
			Departments: []desk.FieldValue{{Name: "Maps", Value: to}},
		}
	}
	refuses := func(who desk.Actor, c desk.Command, code desk.ErrorCode, field string) {
		t.Helper()
		if _, err := f.as(who, c); !errors.Is(err, &desk.Error{Code: code, Field: field}) {
			t.Errorf("%s by %s: %v", desk.CommandName(c), who.ID, err)
		}
	}
	sees := func(who desk.Actor, want int) {
		t.Helper()
		must(t, f.s.View(t.Context(), who, func(r desk.Reader) error {
			all := r.Imports()
			if _, no := r.Import("a"); len(all) != want || (no == nil) != (want == 1) {
				t.Errorf("%s sees %d imports, and of the one %v", who.ID, len(all), no)
			}
			return nil
		}))
	}
	refuses(lead, set("digital"), desk.NotAllowed, "department")
	_, err := f.as(lead, set("reference"))
	must(t, err)
	sees(lead, 1)
	sees(leo, 0)
	sees(boss, 1)
	for _, c := range []desk.Command{set("digital"), &desk.BeginImport{ID: "a"}, &desk.UndoImport{ID: "a"}} {
		refuses(leo, c, desk.NotFound, "import")
	}

	// The uploader cannot start an import with departments that an admin chose, and conversations go
	// only to allowed departments.
	_, err = f.as(boss, set("digital"))
	must(t, err)
	refuses(lead, &desk.BeginImport{ID: "a"}, desk.NotAllowed, "department")
	_, err = f.as(lead, set("reference"))
	must(t, err)
	_, err = f.as(lead, &desk.BeginImport{ID: "a"})
	must(t, err)
	f.node(&desk.ReserveImport{ID: "a", Count: 3})
	f.node(f.pastConversation("a", 0, 4))
	elsewhere := f.pastConversation("a", 1, 4)
	elsewhere.Department = "digital"
	refuses(desk.NodeActor("n1"), elsewhere, desk.Invalid, "department")
	f.node(f.pastConversation("a", 2, 4))
	f.node(&desk.EndImport{ID: "a", Left: 1})
	refuses(leo, &desk.UndoImport{ID: "a"}, desk.NotFound, "import")

	// The uploader has changed departments since. Conversations in the old one stay until an admin
	// undoes the import.
	undo := func(who desk.Actor) (left int) {
		t.Helper()
		_, err := f.as(who, &desk.UndoImport{ID: "a"})
		must(t, err)
		for f.node(&desk.ContinueUndo{ID: "a"}).Value == "more" {
			continue
		}

		must(t, f.s.View(t.Context(), boss, func(r desk.Reader) error {
			left = len(r.ChatsByEmail("mia@patron.test", 5))
			return nil
		}))
		return left
	}
	must(t, f.s.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "lena",
		Name:        "Lena",
		PublicName:  "Lena",
		Role:        desk.RoleLead,
		Departments: []string{"digital"},
	}}))
	if n := undo(lead); n != 2 {
		t.Errorf("%d chats are left of two that their uploader may not touch", n)
	}
	if n := undo(boss); n != 0 {
		t.Errorf("%d chats are left after an administrator has taken them back", n)
	}
}
