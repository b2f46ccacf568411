// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// setAccount creates or changes the account ID@library.test.
func (r *rig) setAccount(id string, off bool, departments ...string) {
	r.t.Helper()
	a := desk.MailAccount{
		ID: id, Address: id + "@library.test", Departments: departments, Server: "127.0.0.1:9", SignIn: desk.MailPassword, Off: off,
	}
	r.desk.Read(func(rd desk.Reader) error {
		if old, err := rd.MailAccount(id); err == nil {
			a.Version = old.Version
		}
		return nil
	})
	r.desk.Admin(&desk.SetMailAccount{Account: a})
	r.readAccounts()
}

// addLibraries puts Reference and Maps into the library north, and Digital into south.
func (r *rig) addLibraries() {
	r.desk.Admin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})
	r.desk.Admin(&desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{"reference", "maps"}}})
	r.desk.Admin(&desk.SetLibrary{Library: desk.Library{ID: "south", Name: "South", Departments: []string{"digital"}}})
}

// senders returns the distinct envelope senders of the emails to an address.
func (s *scripted) senders(to string) (from []string) {
	for _, m := range s.all() {
		if slices.Contains(m.To, to) && !slices.Contains(from, m.From) {
			from = append(from, m.From)
		}
	}
	return from
}

func TestSenderWhenAccountIsDisabled(t *testing.T) {
	const patron = "alice@patron.test"
	for name, c := range map[string]struct {
		consortium bool
		more       func(*rig)
		want       string
	}{
		"one library":                 {false, func(*rig) {}, "a-south@library.test"},
		"account without departments": {true, func(r *rig) { r.setAccount("general", false) }, "general@library.test"},
		"library's second account":    {true, func(r *rig) { r.setAccount("maps", false, "maps") }, "maps@library.test"},
		"library without an account":  {true, func(r *rig) { r.desk.Admin(&desk.RemoveMailAccount{ID: "north"}) }, "a-south@library.test"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			pass := r.manualSender(false)
			server := r.script()
			if c.consortium {
				r.addLibraries()
			}
			r.setAccount("a-south", false, "digital")
			r.setAccount("north", true, "reference")
			c.more(r)
			r.readAccounts()

			r.answer(r.desk.Ask("Alice", patron, "May I renew?"), "Yes.")
			pass(time.Second)
			if got := server.senders(patron); !slices.Equal(got, []string{c.want}) {
				t.Errorf("got senders %v, want %s", got, c.want)
			}
		})
	}
}

func TestLibraryRepliesWaitForItsDisabledAccount(t *testing.T) {
	const patron = "alice@patron.test"
	r := newRig(t)
	pass := r.manualSender(false)
	server := r.script()
	r.addLibraries()
	r.setAccount("south", false, "digital")
	r.setAccount("north", false, "reference")

	// Both this reply and the notice are composed before the account is disabled.
	ticket := r.desk.Ask("Alice", patron, "May I renew?")
	first := r.answer(ticket, "Yes.")
	r.b.composePending(t.Context())
	if err := r.b.Queue(t.Context(), desk.SystemMail{To: "ben@staff.example", Subject: "Hello", Text: "Hello"}); err != nil {
		t.Fatal(err)
	}

	r.setAccount("north", true, "reference")
	for i := range sendBatchSize {
		r.answer(ticket, fmt.Sprint("Answer ", i))
	}
	pass(time.Second)
	if got := server.senders(patron); len(got) > 0 {
		t.Fatalf("got senders %v, want none", got)
	}
	if got := server.senders("ben@staff.example"); !slices.Equal(got, []string{"south@library.test"}) {
		t.Errorf("the notice has senders %v, want the other library's account", got)
	}

	const waiting = sendBatchSize + 2 // with the acknowledgement
	r.desk.Read(func(rd desk.Reader) error {
		if got := r.b.SuspendedMail(rd); len(got) != 1 || got["north"] != waiting {
			t.Errorf("SuspendedMail = %v, want %d for north", got, waiting)
		}
		return nil
	})

	r.desk.Before(func(c desk.Command) error {
		t.Errorf("got %s for mail that is waiting already, want no command", desk.CommandName(c))
		return nil
	})
	pass(time.Second)
	r.desk.Before(nil)

	r.desk.Admin(&desk.AskQuestion{ID: "q", Department: "digital", Question: "Where?", Email: "bob@patron.test"})
	pass(time.Second)
	if got := server.senders("bob@patron.test"); !slices.Equal(got, []string{"south@library.test"}) {
		t.Errorf("the other library's email has senders %v, want it to pass the waiting replies", got)
	}

	r.setAccount("north", false, "reference")
	pass(time.Second)
	r.assertDelivery(r.entry(ticket, first).MailID, desk.OutSent)
	if got := server.senders(patron); !slices.Equal(got, []string{"north@library.test"}) {
		t.Errorf("once it is enabled: got senders %v, want the library's own account", got)
	}
}

func TestChatSystemMailIsSentFromItsLibrary(t *testing.T) {
	const patron = "alice@patron.test"
	r := newRig(t)
	pass := r.manualSender(false)
	server := r.script()
	r.addLibraries()
	r.setAccount("north", false, "reference")
	r.setAccount("south", true, "digital")

	now := desk.TimeOf(r.desk.Now())
	open := []desk.Interval{{From: now.Add(-time.Hour), To: now.Add(time.Hour)}}
	r.desk.Admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "digital", Open: open}})
	r.desk.Admin(&desk.SetStaff{Staff: desk.Staff{Account: "sol", Name: "Sol", PublicName: "Sol", Role: desk.RoleOperator, Departments: []string{"digital"}}})
	if err := r.desk.Connect("sol"); err != nil {
		t.Fatal(err)
	}
	question := &desk.OpenChat{ID: "q", Department: "digital", Question: "E-books?", Node: "n0"}
	chat, err := r.desk.Do(t.Context(), desk.Request{Actor: desk.PatronActor("p1"), Command: question})
	if err != nil {
		t.Fatal(err)
	}

	if err := r.b.Queue(t.Context(), desk.SystemMail{To: patron, Chat: chat.Chat, Subject: "Your chat", Text: "A link"}); err != nil {
		t.Fatal(err)
	}
	pass(time.Second)
	if got := server.senders(patron); len(got) > 0 {
		t.Fatalf("got senders %v while the library's account is disabled, want none", got)
	}

	r.setAccount("south", false, "digital")
	pass(time.Second)
	if got := server.senders(patron); !slices.Equal(got, []string{"south@library.test"}) {
		t.Errorf("got senders %v, want the library's own account", got)
	}
}
