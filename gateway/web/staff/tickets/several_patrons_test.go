// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// askAs opens a ticket from the web form. The patron's address is name@x.test, in lower case.
func askAs(l *stafftest.Library, name, question string) uint64 {
	email := strings.ToLower(name) + "@x.test"
	return l.Do("", &desk.AskQuestion{ID: name + question, Department: "reference", Name: name, Email: email, Question: question}).Ticket
}

var tickedRecipient = regexp.MustCompile(`name="to" value="(\w+)@x.test" checked`)

func assertTicked(t *testing.T, page stafftest.Page, want string) {
	t.Helper()
	var names []string
	for _, match := range tickedRecipient.FindAllStringSubmatch(page.Body, -1) {
		names = append(names, match[1])
	}
	if got := strings.Join(names, " "); got != want {
		t.Errorf("ticked recipients = %q, want %q", got, want)
	}
}

func TestSeveralPatronsAreNeverPreselected(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	root := askAs(l, "Cat", "Outage")
	page := stafftest.TicketURL(root)
	merge := func(name string) { l.Do("ana", &desk.MergeTickets{Ticket: askAs(l, name, "Fees"), Into: root}) }

	ana.Post(page+"/requester", "cc", "tutor@x.test")
	merge("Cat")
	assertTicked(t, ana.Get(page), "cat tutor")

	merge("Dan")
	assertTicked(t, ana.Get(page), "")

	// This draft gets the default recipients, and keeps them through the next merge.
	l.Do("ana", &desk.AddToDraft{Ticket: root, Text: "You owe 6."})
	assertTicked(t, ana.Get(page), "")
	merge("Eve")
	assertTicked(t, ana.Get(page), "")
	ana.Post(page + "/draft")

	rejected := ana.Post(page+"/reply", "text", "Fixed.", "to", "cat@x.test", "to", "dan@x.test", "missing-file", "1")
	assertTicked(t, rejected, "cat dan")

	// A post without checkboxes still goes to the defaults.
	answered := ana.PostAndFollow(page+"/reply", "text", "Fixed.")
	answered.AssertContains(t, http.StatusOK, "To cat@x.test", "To dan@x.test", "To eve@x.test")
	assertTicked(t, answered, "")

	merge("Fay")
	assertTicked(t, ana.Get(page), "fay")

	// Ticks that were left in an empty box do not apply to a later reply.
	ana.Post(page+"/kept", "to-default", "fay@x.test", "to", "cat@x.test", "to", "dan@x.test")
	assertTicked(t, ana.Get(page), "")
}

func TestMergeShowsDifferentPatronsFirst(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	askAs(l, "Cat", "Outage")
	askAs(l, "Cat", "Again")
	askAs(l, "Dan", "Fees")

	ana.PostAndFollow("/tickets/2/merge", "preview", "1", "into", "1").AssertContains(t, http.StatusOK, "was merged into this one")
	ana.PostAndFollow("/tickets/3/merge", "preview", "1", "into", "9").AssertContains(t, http.StatusOK, "there is no ticket 9")
	ana.PostAndFollow("/tickets/3/merge", "preview", "1", "into", "2").
		AssertContains(t, http.StatusOK, "different patrons", "#3 Fees", "Dan dan@x.test", "#1 Outage", "Cat cat@x.test")
	if got := l.ReadTicket(3).Number; got != 3 {
		t.Errorf("ticket 3 was merged into %d without confirmation", got)
	}

	merged := ana.PostAndFollow("/tickets/3/merge", "into", "1")
	if !strings.Contains(merged.Body, `<strong dir="auto">Dan</strong>`) {
		t.Error("Dan's question is not shown under his name")
	}
	ana.PostAndFollow("/tickets/1/merge", "preview", "1", "into", "3").AssertContains(t, http.StatusOK, "merged into itself")
}

func TestBrowserChoosesAmongMergedPatrons(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	askAs(v.Library, "Cat", "Outage")
	askAs(v.Library, "Dan", "Fees")
	v.Do("ana", &desk.ReplyTicket{Ticket: 1, Text: "Is it down?", To: []string{"it@x.test"}, Cc: []string{"it@x.test"}})

	s := openAtLaptopSize(t, v, "/tickets/2")
	s.Click("#value-more summary")
	s.Click("#into")
	s.Press("1")
	s.Enter()
	s.WaitFor(`$("#confirm-merge")`)
	s.CheckLayout("confirm-merge")
	s.Click("#confirm-merge button")
	s.WaitFor(`$("#ticket").dataset.ticket === "1"`)

	const saved = `$(".draft-state").textContent === "Draft saved"`
	s.Click("#open-reply")
	s.TypeIn("#text", "It works again.")
	s.WaitFor(saved)
	d, err := desk.Read(t.Context(), v.Store, desk.Actor{Kind: desk.StaffKind, ID: "ana"}, func(rd desk.Reader) (*desk.Draft, error) {
		return rd.Draft(1)
	})
	if err != nil || len(d.To) > 0 {
		t.Errorf("autosaved draft = %+v, %v, want one without recipients", d, err)
	}

	s.Click("#reply .main")
	s.WaitFor(`$("#wrong")?.textContent.includes("select at least one recipient")`)
	s.Click("#all-patrons")
	s.WaitFor(saved)

	s.Open("/tickets/1")
	s.WaitFor(`$("#send-to").textContent === "To 2 people: cat@x.test, dan@x.test"`)
	s.CheckLayout("all-patrons")
	s.Click("#reply .main")
	s.WaitFor(`$("#messages").textContent.includes("The same reply was sent") && !$("#reply [name=to]:checked")`)
}
