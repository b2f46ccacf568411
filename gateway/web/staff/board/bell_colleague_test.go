// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// takeTicket opens ticket 1, which the assignee takes, and the unassigned ticket 2.
func takeTicket(v *stafftest.Live, assignee string) {
	v.Do(assignee, &desk.AssignTicket{Ticket: v.OpenTicket("Atlas?", "mia@patron.example"), To: assignee})
	v.OpenTicket("Globe?", "mia@patron.example")
}

func TestBellReportsColleaguesActions(t *testing.T) {
	const about = "ticket 1 Mia – Atlas?"
	var (
		note   = &desk.AddNote{Ticket: 1, Text: "The atlas is on my desk"}
		reply  = &desk.ReplyTicket{Ticket: 1, Text: "We have it."}
		merge  = &desk.MergeTickets{Ticket: 1, Into: 2}
		move   = &desk.AssignTicket{Ticket: 1, Department: "digital", Why: "Theirs"}
		snooze = &desk.SnoozeTicket{Ticket: 1, Until: desk.TimeOf(time.Now().Add(30 * 24 * time.Hour))}
	)
	type commands = []desk.Command

	for name, c := range map[string]struct {
		by   string
		do   commands
		want []string
	}{
		"note":               {"lena", commands{note}, []string{"Lena has added a note to " + about}},
		"reply":              {"lena", commands{reply}, []string{"Lena has replied in " + about + " It is waiting for the patron."}},
		"reply and close":    {"lena", commands{&desk.ReplyTicket{Ticket: 1, Text: "No.", State: desk.TicketClosed}}, []string{"replied in " + about + " It is closed."}},
		"several entries":    {"lena", commands{note, reply, note}, []string{"replied in " + about, "added a note to " + about + " It is waiting"}},
		"note, then reply":   {"lena", commands{note, reply}, []string{"added a note", "replied in " + about}},
		"mention of another": {"lena", commands{&desk.AddNote{Ticket: 1, Text: "@ana, the atlas"}}, []string{"added a note"}},
		"note, then closed":  {"lena", commands{note, &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true}}, []string{"added a note", "set ticket 1 to closed"}},
		"own actions":        {"ben", commands{note, reply, snooze, merge}, nil},
		"snooze":             {"lena", commands{snooze}, []string{"Lena has snoozed " + about + " It returns on "}},
		"snooze undone":      {"lena", commands{snooze, &desk.SnoozeTicket{Ticket: 1}}, nil},
		"spam":               {"lena", commands{&desk.MarkSpam{Ticket: 1}}, []string{"Lena has marked " + about + " as spam."}},
		"merge":              {"lena", commands{&desk.AssignTicket{Ticket: 2, To: "ana"}, merge}, []string{"Lena has merged ticket 1 into ticket 2 Mia – Globe?"}},
		"merge that assigns": {"lena", commands{merge}, []string{"Ticket 1 has been merged into 2."}},
		"merge undone":       {"lena", commands{&desk.AssignTicket{Ticket: 2, To: "ana"}, merge, &desk.UnmergeTicket{Ticket: 1}}, []string{"Lena has unmerged " + about}},
		"hand-over":          {"lena", commands{&desk.AssignTicket{Ticket: 1, To: "ana", Why: "Hers"}}, []string{"now assigned to Ana"}},
		"move":               {"lena", commands{note, move}, []string{"Ticket 1 has been moved to another department, and you no longer have access to it."}},
		"hand-over and back": {"lena", commands{
			&desk.AssignTicket{Ticket: 1, To: "ana", Why: "Hers"}, &desk.AssignTicket{Ticket: 1, To: "ben"},
		}, []string{"assigned you ticket 1"}},
		"note, hand-over and back": {"lena", commands{
			note, &desk.AssignTicket{Ticket: 1, To: "ana", Why: "Hers"}, &desk.AssignTicket{Ticket: 1, To: "ben"},
		}, []string{"added a note", "assigned you ticket 1"}},
		"merge out of reach": {"rosa", commands{&desk.AssignTicket{Ticket: 2, To: "dora", Department: "digital"}, merge}, []string{
			"Ticket 1 has been merged into a ticket that you don't have access to.",
		}},
		"new ticket with a reply": {"lena", commands{&desk.OpenTicket{
			Department: "reference", Text: "Maps?", Email: "leo@patron.example", Assignee: "ben", Answer: "Ben will look.",
		}}, []string{"assigned you ticket 3"}},
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t)
			takeTicket(v, "ben")
			for _, command := range c.do {
				v.AdvanceClock(time.Second) // events with the same time count as one action
				v.Do(c.by, command)
			}

			if got := bellOf(v, "ben"); !slices.EqualFunc(got, c.want, strings.Contains) {
				t.Errorf("bell = %q, want %q", got, c.want)
			}
		})
	}
}

func TestBellTellsTargetsAssigneeOfUnmerge(t *testing.T) {
	merge := &desk.MergeTickets{Ticket: 2, Into: 1}
	unmerge := &desk.UnmergeTicket{Ticket: 2}
	const unmerged = "Rosa has unmerged ticket 2 from ticket 1 Mia – Atlas?"

	for name, c := range map[string]struct {
		assignee, department string // of ticket 2
		then                 []desk.Command
		want                 string
	}{
		"a colleague's ticket": {"ana", "", nil, unmerged},
		"out of reach":         {"dora", "digital", nil, unmerged},
		"own ticket":           {"ben", "", nil, "Rosa has unmerged ticket 2 Mia – Globe? from ticket 1."},
		"merged again":         {"ana", "", []desk.Command{merge}, "Ticket 2 has been merged into 1."},
		"unmerged again":       {"ana", "", []desk.Command{merge, unmerge}, unmerged},
		"merged elsewhere":     {"ana", "", []desk.Command{&desk.MergeTickets{Ticket: 2, Into: 3}}, unmerged},
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t)
			takeTicket(v, "ben")
			v.OpenTicket("Maps?", "mia@patron.example")
			v.Do("rosa", &desk.AssignTicket{Ticket: 2, To: c.assignee, Department: c.department})
			for _, command := range append([]desk.Command{merge, unmerge}, c.then...) {
				v.AdvanceClock(time.Second)
				v.Do("rosa", command)
			}

			got := slices.DeleteFunc(bellOf(v, "ben"), func(row string) bool { return !strings.Contains(row, "merged") })
			if !slices.Equal(got, []string{c.want}) {
				t.Errorf("bell = %q, want %q", got, c.want)
			}
		})
	}
}

func TestBrowserBellFollowsUnmerge(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	takeTicket(v, "ana")
	v.Do("ben", &desk.AssignTicket{Ticket: 2, To: "ben"})
	v.Do("lena", &desk.MergeTickets{Ticket: 2, Into: 1})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	const merged = `$("#told").textContent.includes("has been merged into")`
	s.WaitFor(merged)

	v.AdvanceClock(time.Second)
	v.Do("lena", &desk.UnmergeTicket{Ticket: 2})
	s.WaitFor(`$("#told").textContent.includes("Lena has unmerged ticket 2") && $("#notices-new").textContent === "1" && !` + merged)
}

func TestBellLinksToRemainingTicket(t *testing.T) {
	v := stafftest.NewLive(t)
	takeTicket(v, "ben")
	v.Do("lena", &desk.AddNote{Ticket: 1, Text: "The atlas is on my desk"})
	v.Do("ben", &desk.MergeTickets{Ticket: 1, Into: 2})

	board := v.OpenBoard(v.Session("ben"), nil)
	notices, _ := board.WaitFor("bell")["notices"].([]any)
	if len(notices) != 1 {
		t.Fatalf("bell = %v, want one row", notices)
	}

	row := notices[0].(stafftest.Object)
	if row["link"] != "/tickets/2" || row["label"] != "Open ticket 2" {
		t.Errorf("row = %v, want a link to ticket 2", row)
	}
}

func TestBellDoesNotBlameWhoClearedSpam(t *testing.T) {
	v := stafftest.NewLive(t)
	takeTicket(v, "ben")
	v.Do("ben", &desk.MarkSpam{Ticket: 1})
	v.Do("lena", &desk.MarkSpam{Ticket: 1, Not: true})
	v.AdvanceClock(time.Minute)
	v.Do("ben", &desk.MarkSpam{Ticket: 1})

	if got := strings.Join(bellOf(v, "ben"), "\n"); strings.Contains(got, "Lena has marked") {
		t.Errorf("bell = %q, want nothing about Lena marking it", got)
	}
}

func TestBellListsMentionOnce(t *testing.T) {
	v := stafftest.NewLive(t)
	takeTicket(v, "ben")
	v.As("lena").Post("/tickets/1/note", "text", "@ben the atlas is on my desk")

	want := []string{"I mentioned you in a note on ticket 1."}
	if got := bellOf(v, "ben"); !slices.Equal(got, want) {
		t.Errorf("bell = %q, want %q", got, want)
	}
}

func TestColleaguesActionsAreNewOnlyInBell(t *testing.T) {
	v := stafftest.NewLive(t)
	takeTicket(v, "ben")
	v.Do("lena", &desk.AddNote{Ticket: 1, Text: "The atlas is on my desk"})
	last := v.Do("lena", &desk.SnoozeTicket{Ticket: 1, Until: v.Store.Now().Add(48 * time.Hour)})

	read := func(check func(desk.Reader, *notice.Inbox)) {
		t.Helper()
		err := v.Store.View(t.Context(), desk.StaffActor("ben", ""), func(r desk.Reader) error {
			check(r, notice.Open(r, "ben"))
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	assertUnread := func(want int) {
		t.Helper()
		read(func(_ desk.Reader, inbox *notice.Inbox) {
			if got := inbox.Recent(inbox.Events(0), v.Store.Now(), 0); len(got) != want {
				t.Errorf("unread = %+v, want %d", got, want)
			}
		})
	}

	read(func(r desk.Reader, inbox *notice.Inbox) {
		if got := inbox.Undelivered(0, v.Store.Now()); len(got) > 0 {
			t.Errorf("notifications for XMPP = %+v, want none", got)
		}
		if text := stafftext.EventForXMPP(r, "ben", *r.OwnEvent(last.Seq)).Text; text != "" {
			t.Errorf("the bot says %q, want nothing", text)
		}
	})
	assertUnread(2)

	// An XMPP client has shown the note, but not the snooze.
	acknowledge := desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.AdvanceReadPosition{Account: "ben", Seq: last.Seq}}
	if _, err := v.Store.Do(t.Context(), acknowledge); err != nil {
		t.Fatal(err)
	}
	assertUnread(1)

	v.Do("ben", &desk.MoveReadMarker{Seq: last.Seq})
	assertUnread(0)
}

func TestBrowserBellFollowsColleaguesActions(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	takeTicket(v, "ana")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#duty").textContent`)
	waitForRow := func(text string, rows, links int) {
		t.Helper()
		const check = `all("#told-desk li").length === %d && $("#told-desk").textContent.includes(%q) && all("#told-desk a").length === %d`
		s.WaitFor(fmt.Sprintf(check, rows, text, links))
	}

	v.Do("lena", &desk.AddNote{Ticket: 1, Text: "The atlas is on my desk"})
	waitForRow("Lena has added a note", 1, 1)
	v.Do("ben", &desk.ReplyTicket{Ticket: 1, Text: "We have it."})
	waitForRow("Ben has replied", 2, 2)
	v.Do("lena", &desk.AssignTicket{Ticket: 1, Department: "digital"})
	waitForRow("no longer have access", 1, 0)
}

func TestBellListsDepartmentsMergedAssignmentOnce(t *testing.T) {
	v := stafftest.NewLive(t)
	var recall []uint64
	for _, subject := range []string{"Atlas?", "Globe?"} {
		n := v.OpenTicket(subject, "mia@patron.example")
		recall = append(recall, v.Do("lena", &desk.AssignTicket{Ticket: n, Department: "digital"}).Seq)
	}
	if got := bellOf(v, "dora", recall...); len(got) != 2 {
		t.Errorf("bell = %q, want two assignments", got)
	}

	v.Do("dora", &desk.MergeTickets{Ticket: 1, Into: 2})
	if got := bellOf(v, "dora", recall...); len(got) != 1 {
		t.Errorf("bell after the merge = %q, want one assignment", got)
	}
}

func TestBrowserBellFollowsMergesAndReading(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#duty").textContent`)
	waitForRows := func(text string, rows, unread int) {
		t.Helper()
		const check = `all("#told-desk li").filter((li) => li.textContent.includes(%q)).length === %d && $("#notices-new").textContent === "%d"`
		s.WaitFor(fmt.Sprintf(check, text, rows, unread))
	}

	for _, subject := range []string{"Atlas?", "Globe?", "Maps?"} {
		v.Do("lena", &desk.AssignTicket{Ticket: v.OpenTicket(subject, "mia@patron.example"), To: "ana"})
	}
	s.WaitFor(`$("#told-desk").textContent.includes("assigned you ticket 3")`)
	s.Click(`[popovertarget="notices"]`)
	s.WaitFor(`$("#notices-new").textContent === ""`)
	s.Click(`[popovertarget="notices"]`)

	v.AdvanceClock(time.Second)
	v.Do("lena", &desk.MergeTickets{Ticket: 3, Into: 2})
	waitForRows("assigned you", 2, 1)

	lena := v.As("lena")
	lena.Post("/tickets/1/reply", "text", "We have it.")
	lena.Post("/tickets/1/note", "text", "The atlas is on my desk")
	lena.Post("/tickets/2/note", "text", "The globe is not")
	waitForRows("Lena has replied", 1, 4)

	s.Open("/tickets/1")
	waitForRows("added a note", 2, 2)

	v.DoAsAdmin(&desk.IngestMail{
		Group: "help", Department: "reference", DedupeKey: "charts", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: "mia@patron.example", Text: "Charts?", Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 2}},
	})
	var last uint64
	v.Read(func(r desk.Reader) error {
		ticket, err := r.Ticket(2)
		if err == nil {
			last = ticket.Entries
		}
		return err
	})
	v.Do("lena", &desk.SplitTicket{Ticket: 2, Entry: last})
	s.WaitFor(`$("#told-desk a[href='/tickets/4']")?.parentNode.textContent.includes("off ticket 2 into ticket 4")`)
}
