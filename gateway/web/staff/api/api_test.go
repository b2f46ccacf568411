// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/limit"
)

const (
	plainTicket = `{"department":"north","text":"Hello"}`
	fullTicket  = `{"department":" North ","subject":"Secret\nsubject","text":"Secret\r\ntext\u0000",
		"name":"Secret Name","email":" secret@example.org","tags":["ill","ill"],"assignee":"Nils",
		"fields":{"campus":"hill","link":"https://example.org/?secret","order":"secret-7"},
		"files":[{"name":"secret.txt","content":"aGk="}],"acknowledge":true}`
)

func TestEveryOperationIsDocumentedAndNeedsItsScope(t *testing.T) {
	f := newFixture(t)
	var served []string
	for _, rt := range routes() {
		for method, op := range rt.operations {
			served = append(served, method+" "+rt.path)
			key := fmt.Sprint("key", len(served))
			f.addKey(key, strings.ReplaceAll(strings.Join(desk.APIScopes(), " "), op.scope, ""))

			request := method + " " + strings.ReplaceAll(rt.path, "{number}", "1")
			f.expect(401, "", request, "")
			f.expect(401, desk.HashAPIKey("all"), request, "")
			f.expect(403, key, request, "")
		}
	}

	doc, err := contract()
	f.must(err)
	slices.Sort(served)
	f.assertEqual("operations", served, doc.Operations())
}

func TestRevocationAndExpiry(t *testing.T) {
	f := newFixture(t)
	f.addKey("old", "chats:read")
	f.expect(200, "old", "GET /chats", "")
	f.do(admin, &desk.RevokeAPIKey{Name: "old"})
	f.expect(401, "old", "GET /chats", "")

	f.must(f.store.Advance(keyLifetime - time.Second))
	f.expect(200, "all", "GET /chats", "")
	f.must(f.store.Advance(time.Second))
	f.expect(401, "all", "GET /chats", "")
}

func TestCreateTicket(t *testing.T) {
	f := newFixture(t)
	created := f.expect(201, "all", "POST /tickets", fullTicket)
	f.assertEqual("response", created.body, `{"number":1,"url":"https://staff.example/tickets/1","acknowledged":true}`+"\n")

	got := f.expect(200, "all", "GET /tickets/1", "")
	f.assertEqual("ticket", []string{got.State, got.Subject, got.Name, got.Email, got.Assignee},
		[]string{"new", "Secret subject", "Secret Name", "secret@example.org", "nils"})
	f.assertEqual("tags", got.Tags, []string{"ill"})
	f.assertEqual("fields", got.Fields, map[string]string{"campus": "Hill", "order": "secret-7"})
	f.assertEqual("text", got.Messages[0].Text, "Secret\ntext\n\nCampus: Hill\nLink: https://example.org/?secret")
	f.assertEqual("files", got.Messages[0].Files, []string{"secret.txt"})
	f.assertEqual("audit log", f.audited("all"), []string{"read ticket", "created ticket"})

	f.expect(201, "all", "POST /tickets", `{"department":"north","text":"Hi","email":"ada@example.org"}`)
	f.assertEqual("messages without an acknowledgement", len(f.expect(200, "all", "GET /tickets/2", "").Messages), 1)
}

func TestIdempotencyKey(t *testing.T) {
	f := newFixture(t)
	f.addKey("other", "tickets:create")
	header := []string{idempotencyHeader, strings.Repeat("k", maxIdempotencyKey)}

	first := f.expect(201, "all", "POST /tickets", fullTicket, header...)
	f.assertEqual("retry", f.expect(201, "all", "POST /tickets", " "+fullTicket, header...).body, first.body)

	otherFile := strings.Replace(fullTicket, "aGk=", "aG8=", 1)
	f.assertEqual("code", f.expect(422, "all", "POST /tickets", otherFile, header...).Code, "id-reused")

	f.expect(201, "other", "POST /tickets", fullTicket, header...)
	f.assertEqual("tickets", f.numbers("all", "/tickets?"), []uint64{2, 1})
}

func TestRecordQuestion(t *testing.T) {
	f := newFixture(t)
	const body = `{"department":"north","channel":"Phone","topic":"Research","minutes":20,"fields":{"campus":"Town"}}`
	for range 2 {
		f.expect(201, "all", "POST /recorded-questions", body, idempotencyHeader, "1")
	}

	var got []string
	f.must(f.store.View(t.Context(), admin, func(rd desk.Reader) error {
		for q := range rd.RecordedQuestions("north", 0, f.Now()+1) {
			got = append(got, fmt.Sprintf("%s, %s, %s, %v", q.Channel, q.Tag, q.Spent.Label(), q.Fields))
		}
		return nil
	}))
	f.assertEqual("questions", got, []string{"phone, research, Over 15 min, [{campus Town}]"})
}

func TestProblemsNameTheField(t *testing.T) {
	f := newFixture(t)
	long := func(n int) string { return `"` + strings.Repeat("x", n) + `"` }

	for _, c := range [][2]string{
		{"department", `"department":""`},
		{"department", `"department":"west"`},
		{"text", `"text":" "`},
		{"text", `"text":7`},
		{"text", `"text":` + long(desk.MaxBody+1)},
		{"subject", `"subject":` + long(201)},
		{"name", `"name":` + long(201)},
		{"email", `"email":"ada"`},
		{"email", `"email":"help@desk.example"`},
		{"email", `"acknowledge":true`},
		{"acknowlege", `"acknowlege":true`},
		{"assignee", `"assignee":"nobody"`},
		{"assignee", `"assignee":"eve"`},
		{"assignee", `"assignee":"sam"`},
		{"tags", `"tags":[` + long(65) + `]`},
		{"fields.colour", `"fields":{"colour":"red"}`},
		{"fields.campus", `"fields":{"campus":"Moon"}`},
		{"fields.order", `"fields":{"order":` + long(201) + `}`},
		{"fields.link", `"fields":{"link":` + long(2001) + `}`},
		{"files.0.name", `"files":[{"content":"aGk="}]`},
		{"files.0.content", `"files":[{"name":"a","content":"?"}]`},
		{"files", `"files":[{}` + strings.Repeat(",{}", maxFiles) + `]`},
	} {
		got := f.expect(422, "all", "POST /tickets", `{"department":"north","text":"Hi",`+c[1]+`}`)
		f.assertEqual(shorten(c[1]), got.Field, c[0])
	}
	f.assertEqual("tickets", len(f.numbers("all", "/tickets?")), 0)

	for field, value := range map[string]string{
		"channel": `"fax"`, "asked": `"1970-01-01T00:00:00Z"`, "topic": `"x"`, "location": `"x"`, "minutes": "-1",
	} {
		body := fmt.Sprintf(`{"department":"north",%q:%s}`, field, value)
		f.assertEqual(body, f.expect(422, "all", "POST /recorded-questions", body).Field, field)
	}

	for _, query := range []string{
		"limit=0", "limit=101", "from=May", "to=2020-01-01&from=2021-01-01", "cursor=AAAA", "cursor=!", "dept=north",
		"department=west", "department=", "q=a&q=b", "q=%ff",
	} {
		field, _, _ := strings.Cut(query, "=")
		f.assertEqual(query, f.expect(422, "all", "GET /chats?"+query, "").Field, field)
	}
}

func TestLimits(t *testing.T) {
	f := newFixture(t)
	f.addKey("other", "tickets:read")
	f.expect(413, "all", "POST /tickets", strings.Repeat(" ", int(ticketBody.Max)+1))
	f.expect(413, "all", "POST /tickets", `{"files":[{}`+strings.Repeat(",{}", 70_000)+`]}`)
	f.expect(415, "all", "POST /tickets", plainTicket, "Content-Type", "text/plain")

	for _, bucket := range []**limit.Buckets{&f.storage, &f.creations, &f.requests} {
		original := *bucket
		*bucket = limit.NewBuckets(time.Hour, 1)
		f.expect(201, "all", "POST /tickets", fullTicket)
		f.expect(429, "all", "POST /tickets", fullTicket)
		f.expect(200, "other", "GET /tickets", "")
		*bucket = original
	}

	f.failures = limit.NewBuckets(time.Hour, 1)
	f.expect(401, "wrong", "GET /tickets", "")
	f.expect(429, "wrong", "GET /tickets", "")
	f.expect(200, "all", "GET /tickets", "")
}

func (f *fixture) openChat(patron, department string, noStore bool) uint64 {
	return f.do(desk.PatronActor(patron), &desk.OpenChat{
		ID:         patron,
		Department: department,
		Question:   "Secret question",
		Name:       "Secret",
		Email:      "secret@example.org",
		PageURL:    "https://example.org/secret",
		NoStore:    noStore,
	}).Chat
}

func TestTextNeedsScopeAndAudit(t *testing.T) {
	f := newFixture(t)
	f.expect(201, "all", "POST /tickets", fullTicket)
	f.openChat("ada", "north", false)
	f.addKey("counts", "tickets:read chats:read")

	for i, path := range []string{"/tickets", "/tickets/1", "/chats", "/chats/2"} {
		reader := fmt.Sprint("reader", i)
		f.addKey(reader, "tickets:read chats:read text:read")
		for key, want := range map[string]bool{"counts": false, reader: true} {
			body := strings.ToLower(f.expect(200, key, "GET "+path, "").body)
			f.assertEqual(key+" gets text from "+path, strings.Contains(body, "secret"), want)
			f.assertEqual(key+" is audited for "+path, len(f.audited(key)) == 1, want)
		}
	}
	f.expect(403, "counts", "GET /chats?q=secret", "")

	f.store.Refuse(&desk.Error{Code: desk.NoQuorum})
	f.expect(503, "all", "GET /tickets/1", "")
}

func TestHiddenRecords(t *testing.T) {
	f := newFixture(t)
	f.addKey("north", strings.Join(desk.APIScopes(), " "), "north")
	nils := desk.StaffActor("nils", desktest.SessionID("nils"))

	chat := f.openChat("ada", "north", false)
	ticket := f.expect(201, "north", "POST /tickets", plainTicket).Number
	f.openChat("unstored", "north", true)
	f.do(nils, &desk.ClaimChat{Chat: f.openChat("urgent", "north", false)})
	f.do(nils, &desk.MergeTickets{
		Ticket: f.do(nils, &desk.OpenTicket{Chat: 4}).Ticket,
		Into:   f.expect(201, "north", "POST /tickets", plainTicket).Number,
	})
	f.do(nils, &desk.MarkUrgent{Chat: 4})

	const southTicket = `{"department":"south","text":"Hello"}`
	f.openChat("partner", "south", false)
	last := f.expect(201, "all", "POST /tickets", southTicket).Number
	f.do(admin, &desk.AssignTicket{Ticket: last, Department: "north"})
	for n := range last {
		f.hits = append(f.hits, desk.SearchHit{Number: n + 1})
	}

	for path, visible := range map[string]uint64{"/chats": chat, "/tickets": ticket} {
		f.assertEqual("list", f.numbers("north", path+"?"), []uint64{visible})
		f.assertEqual("search", f.numbers("north", path+"?q=secret"), []uint64{visible})
		f.expect(403, "north", "GET "+path+"?department=south", "")
		for _, hit := range f.hits {
			if hit.Number != visible {
				f.expect(404, "north", fmt.Sprintf("GET %s/%d", path, hit.Number), "")
			}
		}
	}
	f.expect(403, "north", "POST /tickets", southTicket)
	f.expect(403, "north", "POST /recorded-questions", `{"department":"south"}`)
}

// Paging through any period and department yields exactly the matching tickets, newest first.
func TestPagingMatchesFilter(t *testing.T) {
	f := newFixture(t)
	random := rand.New(rand.NewPCG(1, 2))
	departments := []string{"north", "south", "east", ""}

	var all []record
	for range 30 {
		f.must(f.store.Advance(time.Duration(random.IntN(2)) * time.Second))
		d := departments[random.IntN(3)]
		n := f.do(admin, &desk.OpenTicket{Department: d, Subject: "Hello"}).Ticket
		all = append(all, record{Number: n, Department: d, Opened: f.Now().Std()})
	}

	for range 40 {
		d := departments[random.IntN(4)]
		from := all[random.IntN(len(all))].Opened
		to := from.Add(time.Duration(random.IntN(15)) * time.Second)

		var want []uint64
		for _, r := range slices.Backward(all) {
			if (d == "" || d == r.Department) && !r.Opened.Before(from) && r.Opened.Before(to) {
				want = append(want, r.Number)
			}
		}

		target := fmt.Sprintf("/tickets?department=%s&from=%s&to=%s&limit=%d",
			d, from.Format(time.RFC3339), to.In(time.FixedZone("", 3600)).Format(time.RFC3339), 1+random.IntN(5))
		target = strings.Replace(target, "department=&", "", 1)
		f.assertEqual(target, f.numbers("all", target), want)
	}
}

func TestPeriodIncludesLastDate(t *testing.T) {
	zone := time.FixedZone("", -5*3600)
	from, to, err := parsePeriod("2026-03-01", "2026-03-01", zone)
	if want := desk.TimeOf(time.Date(2026, 3, 1, 0, 0, 0, 0, zone)); err != nil || from != want || to.Sub(from) != 24*time.Hour {
		t.Errorf("got %v to %v, %v; want the day from %v", from.Std(), to.Std(), err, want.Std())
	}
}

func FuzzRequests(f *testing.F) {
	f.Add(fullTicket, "from=2026-01-01&limit=1")
	f.Add("null", "cursor=_____________________w&to=0000-01-01")
	f.Add(`{"department":"north","fields":{"":""}}`, "%")

	f.Fuzz(func(t *testing.T, body, query string) {
		api := newFixture(t)
		for _, request := range []string{"POST /tickets", "POST /recorded-questions", "GET /tickets?" + query} {
			if got := api.send("all", request, body); got.status >= 500 {
				t.Errorf("%s: server error: %s", request, got.body)
			}
		}
	})
}

func TestTicketsAreRoutedAndAnnounced(t *testing.T) {
	f := newFixture(t)
	f.do(admin, &desk.SetDepartment{Department: desk.Department{ID: "loans", Name: "Loans", TeamEmail: "loans@example.org"}})
	f.do(admin, &desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{"north", "loans"}}})
	f.do(admin, &desk.SetCustomField{Department: "north", PreChat: true, Field: desk.CustomField{
		Name:    "campus",
		Choices: []string{"Hill", "Town"},
		Routes:  []desk.OptionRoute{{Option: "Hill", Assignee: "nora", Tag: "hill"}, {Option: "Town", Department: "loans"}},
	}})

	f.expect(201, "all", "POST /tickets", fullTicket)
	got := f.expect(200, "all", "GET /tickets/1", "")
	f.assertEqual("assignee", got.Assignee, "nils")
	f.assertEqual("tags", got.Tags, []string{"hill", "ill"})

	f.expect(201, "all", "POST /tickets", `{"department":"north","text":"Hi","fields":{"campus":"Town"}}`)
	f.assertEqual("routed tickets", f.numbers("all", "/tickets?department=loans"), []uint64{2})
	f.must(f.store.View(t.Context(), f.Node, func(rd desk.Reader) error {
		f.assertEqual("notifications", len(rd.DigestsDue(f.Now().Add(time.Hour), 10)), 1)
		return nil
	}))
}
