// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"iter"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// counted is a store that counts the records that are read.
type counted struct {
	*desktest.Store
	reads int
}

func (c *counted) View(_ context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	return c.Read(func(src desk.ReadTx) error {
		return desk.View(countedSource{src, &c.reads}, actor, f)
	})
}

type countedSource struct {
	desk.ReadTx
	reads *int
}

func (c countedSource) Get(t desk.Table, key string) ([]byte, bool) {
	*c.reads++
	return c.ReadTx.Get(t, key)
}

func (c countedSource) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for k, data := range c.ReadTx.Scan(t, r) {
			*c.reads++
			if !yield(k, data) {
				return
			}
		}
	}
}

// Long lists show at most 50 rows per page and read a bounded number of records. Paging reaches each
// row once and also works backwards.
func TestLongListsArePaginated(t *testing.T) {
	testenv.SkipIfShort(t)
	store := &counted{}
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
		store.Store, _ = d.Store.(*desktest.Store)
		d.Store = store
	})

	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "rosa"}})
	thread := l.OpenTicket("Is it open?", "mia@example.org")
	fill := func(from, to int) {
		for i := from; i < to; i++ {
			if i%3 != 0 { // some come at the same moment
				if err := l.Store.Advance(time.Millisecond); err != nil {
					t.Fatal(err)
				}
			}

			l.Do("ana", &desk.AddNote{Ticket: thread, Text: fmt.Sprintf("note-%d.", i)})
			l.Do("rosa", &desk.AddDraftLine{Ticket: l.OpenTicket(fmt.Sprintf("Question-%d.", i), ""), Text: "Dear"})
			l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
				Slug:     fmt.Sprint("q", i),
				Question: fmt.Sprintf("FAQ-%d.", i),
				Answer:   "Yes.",
				State:    desk.FAQPublished,
			}})

			l.Do("", &desk.QueueSystemMail{
				To:        "a@b.example",
				MessageID: fmt.Sprintf("<%d@b.example>", i),
				Body:      []byte(fmt.Sprintf("Subject: Notice-%d.\r\n\r\nx", i)),
			})

			l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
				Account:    fmt.Sprint("staff", i),
				Name:       fmt.Sprintf("Name-%d.", i),
				PublicName: "N",
				Role:       desk.RoleViewer,
			}, New: true})

			l.Do("ana", &desk.MarkUrgent{Chat: l.OpenChat(fmt.Sprint("w", i), fmt.Sprintf("Waiting-%d.", i), "Hello?"), Why: "Help"})
			l.DoAsAdmin(&desk.Erase{Ticket: l.OpenTicket("Gone", "")})
			l.OpenMissedChat(fmt.Sprint("p", i), fmt.Sprintf("Patron-%d.", i), "Hello?")
		}
	}

	rosa, lists := l.As("rosa"), map[string]string{
		stafftest.TicketURL(thread): `note-\d+\.`, "/tickets": `Question-\d+\.`, "/faqs": `FAQ-\d+\.`, "/outbox": `Notice-\d+\.`, "/people": `Name-\d+\.`,
		"/missed": `Patron-\d+\.`, "/chats?list=waiting": `Waiting-\d+\.`, "/urgent": `Waiting-\d+\.`, "/erase": `"/erase/\d+"`,
		"/departments": `Maps-\d+\.`, "/replies": `Reply-\d+\.`, "/rota/reference?view=shifts": `Place-\d+\.`,
	}

	read := func(path string) int {
		store.reads = 0
		rosa.Get(path).AssertContains(t, http.StatusOK)
		return store.reads
	}

	const few = 120
	many := testenv.Size(300, 2000)
	var shifts []desk.Shift
	for i := range few { // these have bounds
		day := desk.DayOf(store.Now().Std()) + 100
		shifts = append(shifts, desk.Shift{
			Staff:    "ana",
			Location: fmt.Sprintf("Place-%d.", i),
			Days:     127,
			Every:    1,
			First:    day,
			Last:     day,
			From:     540,
			To:       600,
		})

		l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: fmt.Sprint("d", i), Name: fmt.Sprintf("Maps-%d.", i)}})
		l.Do("rosa", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: fmt.Sprint("reply", i), Text: fmt.Sprintf("Reply-%d.", i)}})
	}

	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: shifts})
	fill(0, few)
	reads := map[string]int{}
	for path, mark := range lists {
		reads[path] = read(path)
		items := regexp.MustCompile(mark)
		seen := map[string]bool{}
		pages := 0
		last := ""

		for at := path; at != ""; at = rosa.Get(at).Next() {
			found := items.FindAllString(rosa.Get(at).Body, -1)
			slices.Sort(found)
			found = slices.Compact(found)
			if len(found) == 0 || len(found) > 50 {
				t.Errorf("%s: got %d items, want 1 to 50", at, len(found))
			}

			for _, x := range found {
				if seen[x] {
					t.Errorf("%s is on two pages of %s", x, path)
				}
				seen[x] = true
			}
			last, pages = at, pages+1
		}

		if len(seen) < few {
			t.Errorf("%s: the pages list only %d items in total", path, len(seen))
		}

		for at := last; at != ""; at = rosa.Get(at).Previous() {
			pages--
		}

		if pages != 0 {
			t.Errorf("%s: paging backwards visits %d fewer pages than paging forwards", path, pages)
		}
	}

	rosa.Get("/people?from="+base64.RawURLEncoding.EncodeToString([]byte("zoe\x00"))).AssertContains(t, http.StatusOK, "Name-99.", "Previous") // past the end
	fill(few, many)
	rosa.Get("/board").AssertContains(t, http.StatusOK, fmt.Sprintf("Show all %d", many))
	for path := range lists {
		for _, at := range []string{path, rosa.Get(path).Next()} {
			most := reads[path] + reads[path]/4
			if path == "/tickets" { // its filters count as many tickets as this, and no more
				most += 3 * 500
			}
			if path == "/faqs" { // sorting by views and counting the tabs read each FAQ once
				most += many - few
			}

			if n := read(at); n > most {
				t.Errorf("%s: read %d records, want about as many as for the short list (%d)", at, n, reads[path])
			} else {
				t.Logf("%s: %d records, of the short list %d", at, n, reads[path])
			}
		}
	}
}

// Paginated lists pass the layout and accessibility checks.
func TestBrowserLongLists(t *testing.T) {
	t.Parallel()
	if !webtest.Thorough() {
		t.Skip("takes long: make proof")
	}

	axe := webtest.Axe(t)
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Is it open?", "mia@example.org")
	for i := range 110 {
		l.Do("ana", &desk.AddNote{Ticket: n, Text: "She called again."})
		l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
			Account:    fmt.Sprint("staff", i),
			Name:       fmt.Sprint("Nia Moss ", i),
			PublicName: "Nia",
			Role:       desk.RoleOperator,
		}, New: true})

		l.OpenMissedChat(fmt.Sprint("p", i), "Mia", "Is the library open on Sundays?")
		l.OpenChat(fmt.Sprint("w", i), "Jo", "Where can I print?")
		l.OpenTicket("May I keep the book?", "jo@example.org")
	}

	b := l.Browse(t)
	rosa := l.As("rosa")
	b.Inject(axe)
	b.SignIn("rosa")
	for _, path := range []string{rosa.Get("/people").Next(), rosa.Get("/tickets").Next(), stafftest.TicketURL(n), "/chats"} {
		checkPage(b, path, strings.Split(path, "?")[0])
	}
}
