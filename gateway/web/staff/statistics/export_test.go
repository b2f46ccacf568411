// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"html"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// questionMaker creates questions with seeded random outcomes in the reference department, whose
// time zone is Berlin's and whose deadline is 45 seconds.
type questionMaker struct {
	*stafftest.Library
	random *rand.Rand
	n      int
}

func newQuestionMaker(l *stafftest.Library) *questionMaker {
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:          "reference",
		Name:        "Reference",
		Default:     true,
		TagOptional: true,
		TimeZone:    "Europe/Berlin",
		Deadline:    45,
		Fields:      []desk.CustomField{desk.ReadScalePreset()},
	}})
	return &questionMaker{Library: l, random: rand.New(rand.NewPCG(7, 8))}
}

func (m *questionMaker) advanceTo(at time.Time) {
	m.T.Helper()
	if err := m.Store.Advance(max(0, at.Sub(m.Store.Now().Std()))); err != nil {
		m.T.Fatal(err)
	}
}

// pause advances the clock by one to limit seconds.
func (m *questionMaker) pause(limit int) {
	m.advanceTo(m.Store.Now().Std().Add(time.Duration(1+m.random.IntN(limit)) * time.Second))
}

// ask creates the next question. Twelve calls cover every kind.
func (m *questionMaker) ask() {
	m.n++
	tag := []string{"borrowing", "borrowing", "research", "directions"}[m.random.IntN(4)]
	fields := []desk.FieldValue{{Name: "read", Value: strconv.Itoa(1 + m.random.IntN(4))}}
	if tag == "directions" && m.n%5 < 3 {
		fields = nil
	}

	variant := m.n / 2 % 6
	switch {
	case m.n%2 == 0:
		m.chat(variant, tag, fields)
	case variant < 4:
		m.ticket(variant)
	default:
		m.Do("ana", &desk.RecordQuestion{
			Department:      "reference",
			Channel:         []desk.Channel{desk.ChannelDesk, desk.ChannelPhone}[variant%2],
			Tag:             tag,
			QuestionDetails: desk.QuestionDetails{Fields: fields, Consultation: m.random.IntN(3) == 0},
		})
	}
}

func (m *questionMaker) chat(variant int, tag string, fields []desk.FieldValue) {
	const missed, reclaimed, withTicket = 0, 1, 2

	token := fmt.Sprint("p", m.n)
	chat := m.OpenChat(token, "Mia", "How?")
	m.pause(55)
	switch variant {
	case missed:
		leave := desk.Request{Actor: stafftest.PatronActor(token), Command: &desk.LeaveChat{Chat: chat}}
		if _, err := m.Store.Do(m.T.Context(), leave); err != nil {
			m.T.Fatal(err)
		}
		return
	case reclaimed:
		m.Do("ana", &desk.ClaimChat{Chat: chat})
		m.Do("ana", &desk.ReleaseChat{Chat: chat})
		m.pause(30)
	}

	m.Do("ana", &desk.ClaimChat{Chat: chat})
	m.Do("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Use the catalogue."})
	m.pause(200)
	m.Do("ana", &desk.CloseChat{Chat: chat, Tags: []string{tag}, Fields: fields})
	if variant == withTicket {
		m.Do("ana", &desk.OpenTicket{Chat: chat, Email: token + "@patron.example"})
	}
}

func (m *questionMaker) ticket(variant int) {
	const spam, unanswered, unsent = 0, 1, 2

	id := fmt.Sprint("q", m.n)
	ticket := m.Do("", &desk.AskQuestion{ID: id, Department: "reference", Question: "How?", Email: id + "@patron.example"}).Ticket
	m.pause(600)
	switch variant {
	case spam:
		m.Do("ana", &desk.MarkSpam{Ticket: ticket})
		return
	case unanswered:
		return
	case unsent:
		result := m.Do("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Wrong.", State: desk.TicketPending})
		m.Do("ana", &desk.UndoReply{Ticket: ticket, Entry: result.Entry})
		m.pause(600)
	}

	m.Do("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Use the catalogue.", State: desk.TicketClosed})
}

// rawQuestion is a chat, ticket or recorded question as the raw exports describe it.
type rawQuestion struct {
	Kind                       string
	Opened, Claimed, Ended     time.Time
	Missed, Spam, Consultation bool
	Chat                       int
	Tags                       []string
	Fields                     map[string]string
	Messages                   []struct {
		At         time.Time
		From, Kind string
		Unsent     bool
	}
}

func (q rawQuestion) counts() bool { return !q.Spam && q.Chat == 0 }

func (q rawQuestion) firstReply() time.Time {
	for _, m := range q.Messages {
		if m.From == "staff" && m.Kind != "note" && !m.Unsent {
			return m.At
		}
	}
	return time.Time{}
}

func fetchStatsCSV(t *testing.T, v *stafftest.Visitor, path string) [][]string {
	t.Helper()
	p := v.Get(path)
	records, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(p.Body, "\ufeff"))).ReadAll()
	if err != nil || p.Status != http.StatusOK {
		t.Fatalf("%s: got status %d and %v, want CSV", path, p.Status, err)
	}
	return records
}

// fetchRawQuestions downloads the whole year, so that selecting a period is left to the test.
func fetchRawQuestions(t *testing.T, v *stafftest.Visitor) (all []rawQuestion) {
	t.Helper()
	const year = "?from=2026-01-01&to=2026-12-31"
	for _, path := range []string{"/chats.json", "/tickets.json"} {
		var some []rawQuestion
		if err := json.Unmarshal([]byte(v.Get(path+year).Body), &some); err != nil {
			t.Fatal(err)
		}
		all = append(all, some...)
	}

	records := fetchStatsCSV(t, v, "/record/export.csv"+year)
	for _, record := range records[1:] {
		cell := func(column string) string { return record[slices.Index(records[0], column)] }
		at, err := time.Parse(time.RFC3339, cell("Time"))
		if err != nil {
			t.Fatal(err)
		}

		fields := cell("Fields")
		all = append(all, rawQuestion{
			Kind:         "recorded",
			Opened:       at,
			Consultation: cell("Consultation") == "yes",
			Fields:       map[string]string{"read": fields[max(0, len(fields)-1):]},
			Tags:         []string{cell("Topic")},
		})
	}
	return all
}

// recomputeHeadlines follows docs/admin/statistics.md, and returns the values in the page's order.
func recomputeHeadlines(t *testing.T, all []rawQuestion, from, to time.Time) []string {
	t.Helper()
	var questions, inTime, missed int
	var waits, durations, replies []time.Duration
	for _, q := range all {
		if q.Opened.Before(from) || !q.Opened.Before(to) {
			continue
		}
		if q.counts() {
			questions++
		}

		switch reply := q.firstReply(); {
		case q.Kind == "ticket" && reply.After(q.Opened):
			replies = append(replies, reply.Sub(q.Opened))
		case q.Kind != "chat":
		case !q.Claimed.Equal(reply) || q.Missed != reply.IsZero(): // in this test, staff reply as they claim
			t.Errorf("got claim %v and missed %v, want them to match the first reply at %v", q.Claimed, q.Missed, reply)
		case q.Missed:
			missed++
		default:
			waits = append(waits, reply.Sub(q.Opened))
			durations = append(durations, q.Ended.Sub(reply))
			if reply.Sub(q.Opened) <= 45*time.Second {
				inTime++
			}
		}
	}

	median := func(all []time.Duration) float64 {
		slices.Sort(all)
		return all[(len(all)-1)/2].Seconds()
	}
	share := 100 * inTime / (len(waits) + missed)
	return strings.Fields(fmt.Sprint(questions, share, median(waits), median(durations), missed, median(replies)))
}

func recomputeAnnual(all []rawQuestion) []string {
	var transactions, consultations, virtual, directional, unanswered, total int
	for _, q := range all {
		switch {
		case !q.counts():
			continue
		case q.Consultation:
			consultations++
		case q.Fields["read"] == "1", q.Fields["read"] == "" && slices.Equal(q.Tags, []string{"directions"}):
			directional++
		case q.Kind == "recorded":
			transactions++
		case q.firstReply().IsZero():
			unanswered++
		default:
			transactions++
			virtual++
		}
		total++
	}
	return strings.Fields(fmt.Sprint(transactions, consultations, virtual, directional, unanswered, total, 0)) // no FAQ helped
}

// shownHeadlines returns the page's headline statistics as bare numbers, with durations in seconds.
func shownHeadlines(p stafftest.Page) (values []string) {
	for _, m := range regexp.MustCompile(`class="stats-number">([^<%]*)`).FindAllStringSubmatch(p.Body, -1) {
		value := m[1]
		if d, err := time.ParseDuration(strings.NewReplacer(" ", "", "min", "m").Replace(value)); err == nil {
			value = fmt.Sprint(d.Seconds())
		}
		values = append(values, value)
	}
	return values
}

// Berlin's clocks go back on Sunday 25 October 2026 at 01:00 UTC. The expected values use only the
// raw exports and UTC offsets that are written out here.
func TestStatisticsMatchRawExport(t *testing.T) {
	october := func(day, hour int) time.Time { return time.Date(2026, 10, day, hour, 0, 0, 0, time.UTC) }
	assertEqual := func(what string, got, want []string) {
		t.Helper()
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", what, diff)
		}
	}

	m := newQuestionMaker(stafftest.NewLibrary(t))
	for at := october(22, 20); at.Before(october(27, 1)); at = at.Add(30 * time.Minute) {
		m.advanceTo(at)
		m.ask()
	}

	lena := m.As("lena")
	raw := fetchRawQuestions(t, lena)
	const period = "?from=2026-10-25&to=2026-10-26"
	from := october(24, 22)
	to := october(26, 23)
	want := recomputeHeadlines(t, raw, from, to)
	page := lena.Get("/figures" + period)
	assertEqual("headlines", shownHeadlines(page), want)

	var current, previous []string
	for _, record := range fetchStatsCSV(t, lena, "/figures.csv"+period+"&table=summary")[1:7] {
		current = append(current, record[1])
		previous = append(previous, record[2])
	}
	assertEqual("summary", current, want)
	assertEqual("previous period", previous, recomputeHeadlines(t, raw, october(22, 22), from))

	days := fetchStatsCSV(t, lena, "/figures.csv"+period+"&table=periods")
	assertEqual("dates", []string{days[1][0], days[2][0]}, []string{"2026-10-25", "2026-10-26"})
	assertEqual("Sunday", days[1][4:], recomputeHeadlines(t, raw, from, october(25, 23)))
	assertEqual("Monday", days[2][4:], recomputeHeadlines(t, raw, october(25, 23), to))

	var sunday [24]int
	for _, q := range raw {
		local := q.Opened.UTC().Add(time.Hour)
		if q.Opened.Before(october(25, 1)) {
			local = local.Add(time.Hour)
		}
		if q.counts() && local.Day() == 25 {
			sunday[local.Hour()]++
		}
	}
	hours := fetchStatsCSV(t, lena, "/figures.csv"+period+"&table=hours")
	assertEqual("hours of Sunday", hours[7][1:], strings.Fields(strings.Trim(fmt.Sprint(sunday), "[]")))

	annual := recomputeAnnual(raw)
	assertEqual("annual file", fetchStatsCSV(t, lena, "/figures/annual.csv?month=7&year=2026")[13][1:], annual)
	assertEqual("annual page", shownHeadlines(lena.Get("/figures/annual?month=7&year=2026")), annual[:3])

	// Every table of the period is the same once retention has masked the conversations.
	before := map[string][]string{}
	links := regexp.MustCompile(`/figures\.csv\?[^"]*table=(periods|hours|missed|tags|channels|field|departments)[^"]*`)
	for _, link := range links.FindAllString(page.Body, -1) {
		link = html.UnescapeString(link)
		before[link] = slices.Concat(fetchStatsCSV(t, lena, link)...)
	}
	if len(before) != 7 {
		t.Errorf("got %d links to tables, want 7", len(before))
	}

	m.advanceTo(to.AddDate(0, 0, 100))
	for m.Do("", &desk.Expire{}).Value == desk.ResultMore {
	}
	for link, want := range before {
		assertEqual(link+" after retention", slices.Concat(fetchStatsCSV(t, m.As("vera"), link)...), want)
	}
}
