// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"math/rand/v2"
	"mime/multipart"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// formerLibrary is what a library kept in LibAnswers: made up, in the shape of its exports.
type formerLibrary struct{ faqs, chats, tickets []byte }

// The words of its conversations. The last of each is rare, to be searched for.
var (
	formerThings = []string{"atlas", "thesis", "laptop", "newspaper", "locker", "scanner", "journal", "study room", "interlibrary loan", "reading list"}
	formerAsked  = []string{"Where do I find the %s?", "Can I borrow a %s over the weekend?", "My %s isn't where it should be.", "How do I renew the %s?", "Is there a %s that I can use today?"}
	formerTold   = []string{"Yes, it is on the second floor.", "Let me look that up for you.", "You can do that in your account.", "Ask at the desk and bring your card.", "It opens at nine."}
	formerStaff  = []string{"Ana Lima", "Ben Okoro", "Carla Weiss"}
)

// newFormerLibrary makes the exports of a library of some size. What is asked in chat or ticket n has the word "quagga" and n in words of
// its own, so that it can be found.
func newFormerLibrary(t testing.TB, faqs, chats, tickets int) formerLibrary {
	t.Helper()
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(from []string) string { return from[random.IntN(len(from))] }
	table := func(rows [][]string) []byte {
		var b bytes.Buffer
		if err := csv.NewWriter(&b).WriteAll(rows); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	}
	var l formerLibrary
	rows := [][]string{{"FAQ ID", "Question", "Answer", "Group", "Topics", "Status", "Views"}}
	for n := range faqs {
		thing := pick(formerThings)
		rows = append(rows, []string{fmt.Sprint(n), fmt.Sprintf(pick(formerAsked)+" (%d)", thing, n), "<p>" + pick(formerTold) + "</p>", "Main", thing, "Published", "17"})
	}
	l.faqs = table(rows)
	rows = [][]string{{
		"ID", "Name", "Contact Info", "Widget", "Department", "Answerer", "Timestamp", "Wait Time (seconds)", "Duration (seconds)", "Rating (0-4)",
		"Initial Question", "Message Count", "Transcript",
	}}
	begin := time.Now().Add(-3 * 365 * 24 * time.Hour)
	for n := range chats {
		at, staff, thing := begin.Add(time.Duration(n)*(20_000*time.Hour/time.Duration(chats))), pick(formerStaff), pick(formerThings)
		question := fmt.Sprintf(pick(formerAsked), thing) + fmt.Sprintf(" quagga%d", n)
		said := at.Format("15:04:05") + " - Mia: " + question
		for i := range 4 + random.IntN(16) {
			who := []string{staff, "Mia"}[i%2]
			said += "\n" + at.Add(time.Duration(i+1)*20*time.Second).Format("15:04:05") + " - " + who + ": " + pick(formerTold) + " " + fmt.Sprintf(pick(formerAsked), pick(formerThings))
		}
		rows = append(rows, []string{
			fmt.Sprint(n), "Mia", fmt.Sprintf("mia%d@patron.example", n), "Side", "Reference", staff, at.Format("2006-01-02 15:04:05"), "12", "400", "4", question, "9", said,
		})
	}
	l.chats = table(rows)
	rows = [][]string{{"Ticket ID", "Queue", "Question", "Details", "Asked On", "Status", "Owner", "Name", "Email", "Thread"}}
	for n := range tickets {
		at, staff, thing := begin.Add(time.Duration(n)*(21_000*time.Hour/time.Duration(tickets))), pick(formerStaff), pick(formerThings)
		rows = append(rows, []string{
			fmt.Sprint(n), "Reference", thing, fmt.Sprintf(pick(formerAsked)+" okapi%d", thing, n), at.Format("2006-01-02 15:04:05"), "Closed", staff, "Bo",
			fmt.Sprintf("bo%d@patron.example", n), at.Add(time.Hour).Format("2006-01-02 15:04:05") + " - " + staff + ": " + pick(formerTold),
		})
	}
	l.tickets = table(rows)
	return l
}

// send submits a form with an optional file, and returns the redirect location or the response
// page.
func (s *webClient) send(url, file string, content []byte, pairs ...string) (location, page string) {
	s.t.Helper()
	var body bytes.Buffer
	m := multipart.NewWriter(&body)
	for i := 0; i+1 < len(pairs); i += 2 {
		if err := m.WriteField(pairs[i], pairs[i+1]); err != nil {
			s.t.Fatal(err)
		}
	}
	if file != "" {
		w, err := m.CreateFormFile("file", file)
		if err == nil {
			_, err = w.Write(content)
		}
		if err != nil {
			s.t.Fatal(err)
		}
	}
	if err := m.Close(); err != nil {
		s.t.Fatal(err)
	}
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, url, &body)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", m.FormDataContentType())
	res, answer := s.do(r, nil)
	if res.StatusCode >= http.StatusBadRequest {
		s.t.Fatalf("uploading to %s = %s, want a status below 400:\n%.2000s", url, res.Status, answer)
	}
	return res.Header.Get("Location"), string(answer)
}

// A lead imports LibAnswers data during a live chat, searches it and undoes the import. `make proof`
// uses 300 FAQs, 10,000 chats and 3,000 tickets.
func TestMigration(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	faqs, chats, tickets := 30, 200, 60
	if proof() {
		faqs, chats, tickets = 300, 10_000, 3000
	}
	former := newFormerLibrary(t, faqs, chats, tickets)
	r := start(t, 1)
	n := r.Nodes[0]
	newWriter(t, r.Desk, "ana", "1", 0).signIn(t)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, n.HTTP) })
	p := demotest.NewPatron([]string{n.HTTP}, 0)
	if err := p.Open(t.Context(), "reference", "Is anybody there?"); err != nil {
		t.Fatal(err)
	}
	page := func(path string) string { return nodeURL(n, "staff.localhost", path) }
	lena := newWebClient(t)
	lena.signIn(n, r.Operator(t, "lena"))
	r.Until("the desk knows imports", func() error {
		if at, answer := lena.send(page("/import/faqs"), "faqs.csv", former.faqs, "do", "try"); at == "" {
			return fmt.Errorf("no file is kept yet: %.300s", answer)
		}
		return nil
	})
	before := peakMemory(t, n.PID)
	if _, answer := lena.send(page("/import/faqs"), "faqs.csv", former.faqs, "do", "import"); !strings.Contains(answer, fmt.Sprint(faqs, " new")) {
		t.Errorf("FAQs: %.2000s", answer)
	}
	for _, x := range []struct {
		name, kind, word string
		file             []byte
		count            int
	}{{"chats.csv", "chats", "quagga", former.chats, chats}, {"tickets.csv", "tickets", "okapi", former.tickets, tickets}} {
		began := time.Now()
		at, _ := lena.send(page("/import/chats"), x.name, x.file)
		if shown := string(lena.get(page(at))); !strings.Contains(shown, fmt.Sprint(x.count, " ", x.kind, " from ")) {
			t.Fatalf("preview of %s does not show %d %s:\n%.3000s", x.name, x.count, x.kind, shown)
		}
		lena.send(page(at), "", nil, "do", "import", "kind", x.kind)
		slowest := chatMeanwhile(t, r, p, func() bool {
			return strings.Contains(string(lena.get(page("/import/chats"))), fmt.Sprintf("%s</strong> was imported: %d %s", x.name, x.count, x.kind))
		})
		t.Logf("%s, %d MB: in after %.1f s; a patron's line waited %d ms at most; the node has had %d MB of memory, %d before", x.name, len(x.file)>>20, time.Since(began).Seconds(),
			slowest.Milliseconds(), peakMemory(t, n.PID), before)
		found := regexp.MustCompile(`<mark>` + x.word + fmt.Sprint(x.count-1))
		search := page("/search?q=" + x.word + fmt.Sprint(x.count-1))
		r.Until("the search finds the last of "+x.name, func() error {
			if answer := lena.get(search); !found.Match(answer) {
				return fmt.Errorf("%.3000s", answer)
			}
			return nil
		})
		lena.send(page(at+"/undo"), "", nil)
		r.Until("the desk has taken "+x.name+" back", func() error {
			if answer := string(lena.get(page("/import/chats"))); strings.Contains(answer, x.name) {
				return fmt.Errorf("%.3000s", answer)
			}
			if answer := lena.get(search); found.Match(answer) {
				return fmt.Errorf("the search still finds it: %.3000s", answer)
			}
			return nil
		})
	}
}

// chatMeanwhile has a patron write until something is done, and returns how long a message took at most.
func chatMeanwhile(t *testing.T, r *runningDemo, p *demotest.Patron, done func() bool) (slowest time.Duration) {
	t.Helper()
	r.Until("the import is done", func() error {
		began := time.Now()
		if err := p.Post(t.Context(), "Hello?"); err != nil {
			t.Fatalf("a patron, meanwhile: %v", err)
		}
		if slowest = max(slowest, time.Since(began)); !done() {
			return errors.New("it isn't")
		}
		return nil
	})
	return slowest
}

// peakMemory returns the most that a process has had in memory, in megabytes.
func peakMemory(t testing.TB, pid int) (megabytes int) {
	t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		t.Fatal(err)
	}
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	if _, err := fmt.Sscan(peak, &megabytes); err != nil {
		t.Fatal(err)
	}
	return megabytes >> 10
}
