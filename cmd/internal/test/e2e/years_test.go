// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/web/webtest"
)

// filledDesk is a desk of one node that has taken in what a library of some size kept, and a patron who chats there.
type filledDesk struct {
	*runningDemo
	b      *testing.B
	chats  int
	admin  *webClient
	patron *demotest.Patron
	apiKey string
}

// newFilledDesk fills a desk as its people would: by the command line.
func newFilledDesk(b *testing.B, chats int) *filledDesk {
	b.Helper()
	d := &filledDesk{runningDemo: start(b, 1, highLimitFlags()...), b: b, chats: chats}
	d.signInAdmin()
	d.keepNames(3650)
	d.addAPIKey()
	former := newFormerLibrary(b, chats*3/100, chats, chats*3/10)
	for _, x := range []struct {
		name string
		file []byte
		args []string
	}{
		{"faqs.csv", former.faqs, []string{"faq", "import", "--value", "Group=Main=published"}},
		{"chats.csv", former.chats, []string{"chats", "import", "--quiet", "--kind", "chats"}},
		{"tickets.csv", former.tickets, []string{"chats", "import", "--quiet", "--kind", "tickets"}},
	} {
		name := filepath.Join(b.TempDir(), x.name)
		if err := os.WriteFile(name, x.file, 0o600); err != nil {
			b.Fatal(err)
		}
		d.command(append(x.args, "--dir", d.data(), name)...)
	}
	newWriter(b, d.Desk, "ana", "1", 0).signIn(b)
	d.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, d.Nodes[0].HTTP) })
	d.patron = demotest.NewPatron([]string{d.Nodes[0].HTTP}, 0)
	if err := d.patron.Open(b.Context(), "digital", "Is anybody there?"); err != nil {
		b.Fatal(err)
	}
	return d
}

func (d *filledDesk) signInAdmin() {
	var saved struct{ Admin demotest.Operator }
	if data, err := os.ReadFile(filepath.Join(d.Dir, "demo.json")); err != nil {
		d.b.Fatal(err)
	} else if err := json.Unmarshal(data, &saved); err != nil {
		d.b.Fatal(err)
	}
	d.admin = newWebClient(d.b)
	d.admin.signIn(d.Nodes[0], saved.Admin)
}

func (d *filledDesk) data() string { return filepath.Join(d.Dir, d.Nodes[0].ID, "data") }

func (d *filledDesk) page(path string) []byte {
	if strings.HasPrefix(path, "/api/") {
		return d.callAPI(path)
	}
	return d.admin.get(nodeURL(d.Nodes[0], "staff.localhost", path))
}

// command runs refdesk to its end, however long it takes.
func (d *filledDesk) command(args ...string) {
	d.b.Helper()
	cmd := testenv.CommandContext(d.b.Context(), d.Program, args...)
	cmd.Stdin = strings.NewReader("yes\n") // an erasure asks
	if out, err := cmd.CombinedOutput(); err != nil {
		d.b.Fatalf("refdesk %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

// keepNames sets for how many days the department that everything was imported to keeps names and addresses.
func (d *filledDesk) keepNames(days int) {
	d.b.Helper()
	const path = "/departments/reference"
	values := webtest.ReadForm(d.b, string(d.page(path)), path).With(url.Values{"zone": {"UTC"}, "retention": {fmt.Sprint(days)}})
	for weekday := range 7 {
		values.Set(fmt.Sprint("from", weekday), "0:00")
		values.Set(fmt.Sprint("to", weekday), "24:00")
	}
	res, err := d.admin.client.PostForm(nodeURL(d.Nodes[0], "staff.localhost", path), values)
	if err != nil {
		d.b.Fatal(err)
	}
	if res.Body.Close(); res.StatusCode >= 400 {
		d.b.Fatalf("the department's term: %s", res.Status)
	}
}

// longestWait returns how long a message of the patron took at most while something was done.
func (d *filledDesk) longestWait(work func()) (longest time.Duration) {
	d.b.Helper()
	ctx, cancel := context.WithCancel(d.b.Context())
	done := make(chan error)
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			began := time.Now()
			if err := d.patron.Post(d.b.Context(), "Hello?"); err != nil {
				done <- err
				return
			}
			longest = max(longest, time.Since(began))
		}
	}()
	work()
	cancel()
	if err := <-done; err != nil {
		d.b.Fatal(err)
	}
	return longest
}

// BenchmarkYears compares page and API latency on desks with one and ten years of data. On the larger
// desk it also measures the longest chat delay during maintenance jobs.
func BenchmarkYears(b *testing.B) {
	first := 10_000
	if testing.Short() {
		first = 100
	}
	usual, tenfold := newFilledDesk(b, first), newFilledDesk(b, 10*first)
	for _, x := range []struct{ name, path string }{
		{"board", "/board"},
		{"tickets open", "/tickets"},
		{"tickets closed", "/tickets?state=closed"},
		{"tickets closed, the last page", "/tickets?state=closed&from=AAAAAAAAAAAAAAAAAAAAAA"},
		{"chats missed", "/missed"},
		{"faqs", "/faqs"},
		{"faqs, the last page", "/faqs?from=enp6eg"},
		{"figures", "/figures"},
		{"outbox", "/outbox"},
		{"transcripts", "/search"},
		{"search, a rare word", "/search?q=quagga17"},
		{"search, a common word", "/search?q=laptop"},
		{"API chats", "/api/v1/chats"},
		{"API chats by date", "/api/v1/chats?to=" + time.Now().AddDate(-1, 0, 0).Format(time.DateOnly)},
		{"API chats of a quiet department", "/api/v1/chats?department=digital"},
		{"API tickets", "/api/v1/tickets"},
		{"API search, a rare word", "/api/v1/chats?q=quagga17"},
		{"API search, a common word", "/api/v1/chats?q=laptop"},
	} {
		b.Run(x.name, func(b *testing.B) {
			took := map[*filledDesk][]time.Duration{}
			for b.Loop() {
				for _, d := range []*filledDesk{usual, tenfold} {
					began := time.Now()
					d.page(x.path)
					took[d] = append(took[d], time.Since(began))
				}
			}
			median := func(d *filledDesk) float64 {
				slices.Sort(took[d])
				return took[d][len(took[d])/2].Seconds() * 1000
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(usual), "usual-ms")
			b.ReportMetric(median(tenfold), "tenfold-ms")
			b.ReportMetric(median(tenfold)/median(usual), "tenfold/usual")
		})
	}
	b.Run("statistics of a year", tenfold.benchmarkStatistics)

	saved := filepath.Join(b.TempDir(), "saved")
	waits := func(name string, work func()) {
		longest := tenfold.longestWait(work) // once, however often the benchmark is to run
		b.Run("a line's longest wait during "+name, func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(longest.Seconds()*1000, "longest-ms")
		})
	}
	waits("nothing", func() {
		for range 20 {
			tenfold.page("/tickets")
		}
	})
	waits("backup", func() { tenfold.command("backup", saved, "--dir", tenfold.data()) })
	waits("verify", func() { tenfold.command("verify", "--dir", tenfold.data()) })
	waits("restore", func() {
		tenfold.command("restore", saved, filepath.Join(b.TempDir(), "data"), "--key", filepath.Join(tenfold.data(), "desk.key"))
	})
	waits("export", func() { tenfold.page("/chats.csv") })
	waits("erasure", func() { tenfold.command("erase", "--person", "mia7@patron.example", "--dir", tenfold.data()) })
	oldest, newest := tenfold.asked(0), tenfold.asked(tenfold.chats-1)
	tenfold.keepNames(1)
	tenfold.Kill(0) // who begins to lead looks soon for what is over, and then every hour
	tenfold.Restart(0)
	for tenfold.names(oldest) {
		time.Sleep(100 * time.Millisecond) // between two looks
	}
	waits("retention", func() {
		for tenfold.names(newest) {
			time.Sleep(time.Second) // the page gives no other sign
		}
	})
}

// asked returns the page of a chat that was imported; they are numbered from the oldest on, in which order their names go.
func (d *filledDesk) asked(n int) (path string) {
	d.b.Helper()
	word := fmt.Sprint("quagga", n)
	link := regexp.MustCompile(`/chats/\d+`).Find(d.page("/search?q=" + word))
	if link == nil || !d.names(string(link)) {
		d.b.Fatalf("the search for %s leads to %q, which names no patron", word, link)
	}
	return string(link)
}

// names says whether a chat's page still names the patron.
func (d *filledDesk) names(path string) bool { return strings.Contains(string(d.page(path)), "Mia") }
