// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"html"
	"image"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/ops/export"
)

// fetchPublic gets a path from a host without signing in. It follows no redirects.
func (d *agingDesk) fetchPublic(host, path string) (status int, location, body string) {
	d.t.Helper()
	r := d.newRequest(path, "", nil)
	r.Host = host
	response, err := http.DefaultTransport.RoundTrip(r)
	d.must(err)
	defer response.Body.Close()

	content, err := io.ReadAll(response.Body)
	d.must(err)
	return response.StatusCode, response.Header.Get("Location"), string(content)
}

func (d *agingDesk) awaitPublicText(path, text string) {
	d.t.Helper()
	testenv.Eventually(d.t, text+" on "+path, func() bool {
		_, _, body := d.fetchPublic("localhost", path)
		return strings.Contains(body, text)
	})
}

func (d *agingDesk) importFAQs(table string, args adminapi.ImportArgs) adminapi.ImportResult {
	d.t.Helper()
	args.Kind = desk.ImportedFAQs
	args.Name = "faqs.csv"
	result, err := adminapi.Import(d.t.Context(), d.cfg.Desk.Dir, []byte(table), args, func(string, int64, int64) {})
	d.must(err)
	return result
}

// crawlHelpCentre returns all English pages that can be reached from /faq, and the sitemap.
func (d *agingDesk) crawlHelpCentre() string {
	d.t.Helper()
	var site strings.Builder
	links := regexp.MustCompile(`href="(/faq[^"#]*)`)
	paths := []string{"/faq", "/sitemap.xml", "/robots.txt"}
	for i := 0; i < len(paths); i++ {
		status, _, body := d.fetchPublic("localhost", paths[i])
		if status != http.StatusOK {
			d.t.Errorf("%s: got status %d, want 200", paths[i], status)
		}

		site.WriteString(body)
		for _, m := range links.FindAllStringSubmatch(body, -1) {
			if path := html.UnescapeString(m[1]); !strings.Contains(path, "lang=") && !slices.Contains(paths, path) {
				paths = append(paths, path)
			}
		}
	}
	return site.String()
}

func (d *agingDesk) assertText(got string, want ...string) {
	d.t.Helper()
	for _, text := range want {
		if !strings.Contains(got, text) {
			d.t.Errorf("got no %q in %.600s", text, got)
		}
	}
}

func (d *agingDesk) tinyPNG() []byte {
	var b bytes.Buffer
	d.must(png.Encode(&b, image.NewGray(image.Rect(0, 0, 4, 4))))
	return b.Bytes()
}

func TestFAQMigrationKeepsLinks(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()

	var downloads atomic.Int64
	picture := d.tinyPNG()
	old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		downloads.Add(1)
		_, _ = w.Write(picture)
	}))
	defer old.Close()

	table := strings.ReplaceAll(`ID,Question,Answer,Topics,URL
101,How do I book the kiln?,"Open the page
Choose a day, see OLD/faq/102.",Studio,OLD/faq/101
102,What does clay cost?,"<p><a href='/faq/101#top'>Book</a> first. <img src='/clay.png' alt='Clay'></p>",Studio,OLD/faq/102
`, "OLD", old.URL)

	d.assertText(fmt.Sprint(d.importFAQs(table, adminapi.ImportArgs{Try: true}).Remarks), "/clay.png is still on the old service")
	d.assertText(fmt.Sprint(d.importFAQs(table, adminapi.ImportArgs{CopyPictures: true}).Remarks), "isn't public")
	if n := downloads.Load(); n != 0 {
		t.Errorf("got %d downloads from a private address, want none", n)
	}

	d.stop()
	d.cfg.Alarm.Networks = []string{"127.0.0.1/32"}
	d.start()
	d.importFAQs(table, adminapi.ImportArgs{CopyPictures: true})
	if again := d.importFAQs(table, adminapi.ImportArgs{}); again.Changes != 0 || downloads.Load() != 1 {
		t.Errorf("got %d changes on a repeat and %d downloads, want 0 and 1", again.Changes, downloads.Load())
	}

	d.awaitPublicText("/faq/how-do-i-book-the-kiln", "Related questions")
	site := d.crawlHelpCentre()
	d.assertText(site, "Open the page<br>", `alt="Clay"`, `rel="noreferrer">Book</a>`, "2 answers", "/faq/what-does-clay-cost</loc>",
		`<link rel="canonical" href="`+d.cfg.HTTP.PublicURL+`/faq/what-does-clay-cost">`, "Sitemap: "+d.cfg.HTTP.PublicURL)
	if strings.Contains(site, old.URL+"/") {
		t.Error("the help centre still links to the old host")
	}

	if status, to, _ := d.fetchPublic("localhost", "/faq/102"); status != http.StatusMovedPermanently || to != "/faq/what-does-clay-cost" {
		t.Errorf("got %d to %q, want a permanent redirect to the FAQ", status, to)
	}

	for from, want := range map[string]string{"/faq/102/?lang=fr": "/faq/102?lang=fr", "/faq/": "/faq"} {
		if status, to, _ := d.fetchPublic("localhost", from); status != http.StatusMovedPermanently || to != want {
			t.Errorf("%s: got %d to %q, want a permanent redirect to %s", from, status, to, want)
		}
	}

	var redirects strings.Builder
	d.must(adminapi.WriteFAQRedirects(t.Context(), d.cfg.Desk.Dir, &redirects))
	row := old.URL + "/faq/102," + d.cfg.HTTP.PublicURL + "/faq/what-does-clay-cost,102"
	d.assertText(redirects.String(), row)
	d.assertText(d.staffPage("/faqs/export/redirects.csv", nil), row)

	// One FAQ is edited, so it stays. Both lose their redirects.
	d.saveForm("/faqs/what-does-clay-cost", url.Values{"question": {"Clay?"}, "answer": {"Free."}, "state": {"published"}})
	for _, m := range regexp.MustCompile(`action="(/import/faqs/[^"]+/undo)"`).FindAllStringSubmatch(d.staffPage("/import/faqs", nil), -1) {
		d.staffPage(m[1], url.Values{})
	}
	for path, want := range map[string]int{"/faq/101": 404, "/faq/102": 404, "/faq/what-does-clay-cost": 200} {
		if got, _, _ := d.fetchPublic("localhost", path); got != want {
			t.Errorf("%s after the undo: got %d, want %d", path, got, want)
		}
	}
}

func TestSuggestedFAQHasPreviewAndDirection(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.importFAQs("Question,Answer,Language,Slug\nWi-Fi: كيف أتصل؟,**eduroam** هي الشبكة.,ar,wifi\n", adminapi.ImportArgs{})

	d.awaitPublicText("/api/v1/faqs?q=eduroam", `"preview":"eduroam هي الشبكة."`)
	d.awaitPublicText("/faq?q=eduroam", `dir="rtl"><b>Wi-Fi`)
	d.awaitPublicText("/faq/wifi", `dir="rtl" lang="ar"><p><strong>eduroam`)
}

func TestStaffOnlyFAQReachesNoPatron(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.importFAQs("Question,Answer,Topics\nHow do I use the printer?,Tap your card.,Printing\n", adminapi.ImportArgs{})
	d.awaitPublicText("/api/v1/faqs?q=printer", "how-do-i-use-the-printer")

	searches := func() (responses string) {
		for _, query := range []string{"zanzibar", "zanzibr", "zanz", "unlock+the+printer"} {
			_, _, body := d.fetchPublic("localhost", "/api/v1/faqs?q="+query)
			responses += strings.ReplaceAll(body, `,"indexing":true`, "")
		}
		return responses
	}
	before := searches()

	const row = `77,How do I unlock the zanzibar printer?,"Type zanzibar-42. ![Panel](data:image/png;base64,%s)",Printing; zanzibar,%s`
	for _, status := range []string{"Staff only", "Published"} { // an import cannot publish it
		d.importFAQs("ID,Question,Answer,Topics,Status\n"+fmt.Sprintf(row, base64.StdEncoding.EncodeToString(d.tinyPNG()), status), adminapi.ImportArgs{})
	}
	d.stop()
	d.start() // rebuilds the caches and the FAQ index
	d.awaitPublicText("/api/v1/faqs?q=printer", "how-do-i-use-the-printer")

	if after := searches(); after != before {
		t.Errorf("patrons' searches changed: got %s, want %s", after, before)
	}
	if site := d.crawlHelpCentre(); strings.Contains(strings.ToLower(site), "zanzibar") || !strings.Contains(site, "1 answer<") {
		t.Error("the help centre shows or counts the staff-only FAQ")
	}

	const slug = "how-do-i-unlock-the-zanzibar-printer"
	picture := "/f/" + recordsOf[desk.File](d)[0].ID
	for path, host := range map[string]string{"/faq/77": "localhost", "/faq/" + slug: "localhost", picture: d.cfg.HTTP.FilesHost} {
		if status, _, _ := d.fetchPublic(host, path); status != http.StatusNotFound {
			t.Errorf("%s: got %d, want 404", path, status)
		}
	}

	d.assertText(d.staffPage("/faqs/"+slug, nil), "zanzibar-42", `src="/faqs/pictures`+picture)
	d.assertText(d.staffPage("/faqs/pictures"+picture, nil), "PNG")
	d.assertText(d.staffPage("/search?q=zanzibar", nil), slug, "Staff only")
	suggestions := d.staffPage("/answers?chat=0&q=unlock+the+printer", nil)
	if !strings.Contains(suggestions, `"staff-faq"`) || strings.Contains(suggestions, "zanzibar-42") {
		t.Errorf("got %s, want the FAQ without text to insert", suggestions)
	}

	d.saveForm("/faqs/"+slug, url.Values{"question": {"Panel?"}, "answer": {"![Panel](picture:" + picture[3:] + ")"}, "state": {"published"}})
	if status, _, _ := d.fetchPublic(d.cfg.HTTP.FilesHost, picture); status != http.StatusOK {
		t.Errorf("the picture once published: got %d, want 200", status)
	}
}

func TestFAQWrittenFromTicket(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.importFAQs("Question,Answer\nWhat does clay cost?,Nothing.\n", adminapi.ImportArgs{})
	ticket := fmt.Sprint(d.as("admin", &desk.OpenTicket{Department: department, Email: "mira@patron.test", Text: "Kilns?"}).Ticket)

	const link = `href="/faq/what-does-clay-cost"`
	form := url.Values{
		"source":    {ticket},
		"confirmed": {"1"},
		"question":  {"Kilns?"},
		"answer":    {"Bring [clay](/faq/what-does-clay-cost)."},
		"state":     {"published"},
	}
	d.assertText(d.staffPage("/faq-proposals/"+ticket, nil), `name="source" value="`+ticket+`"`)
	d.assertText(d.staffPage("/faqs/links/find?q=clay", nil), `"url":"/faq/what-does-clay-cost"`)
	d.assertText(d.staffPage("/faqs/preview/answer", form), link)
	d.assertText(d.staffPage("/faqs/editor/html", form), `<div>Bring <a href="/faq/what-does-clay-cost">clay</a>.</div>`)
	d.assertText(d.staffPage("/faqs/editor/markdown", url.Values{"html": {"<div># of <b>kilns</b></div>"}}), `\\# of **kilns**`)

	d.staffPage("/faqs/new", form)
	d.awaitPublicText("/faq/kilns", "Bring <a "+link)
}

func TestFAQReviewReminderIsSentOnce(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("staff add", adminapi.StaffArgs{Account: "olga", Email: "olga@library.test", NoDevice: true})

	form := url.Values{"answer": {"Yes."}, "owner": {"olga"}, "review": {time.Now().AddDate(0, 0, 3).Format(time.DateOnly)}}
	for _, faq := range [][2]string{{"Zanzibar?", "staff-only"}, {"Umbrellas?", "published"}} {
		form.Set("question", faq[0])
		form.Set("state", faq[1])
		d.staffPage("/faqs/new", form)
	}

	reminders := func() []*desk.MailOut {
		return slices.DeleteFunc(recordsOf[desk.MailOut](d), func(m *desk.MailOut) bool { return !strings.HasPrefix(m.MessageID, "<faqs.") })
	}
	d.advance(5 * day)
	testenv.Eventually(t, "the relay to accept the reminder", func() bool {
		return slices.ContainsFunc(reminders(), func(m *desk.MailOut) bool { return m.State == desk.OutSent })
	})

	body := string(reminders()[0].Body)
	d.assertText(body, "olga@library.test", "2 FAQs are due for review", "Umbrellas?")
	if strings.Contains(body, "Zanzibar") {
		t.Error("the reminder names a staff-only FAQ")
	}

	d.saveForm("/faqs/umbrellas", form) // an edit that keeps the date
	d.advance(time.Hour)
	if pending, sent := len(recordsOf[desk.StaffNotice](d)), len(reminders()); pending != 0 || sent != 1 {
		t.Errorf("got %d pending and %d sent reminders, want 0 and 1", pending, sent)
	}
	d.assertText(d.staffPage("/faqs?show=due", nil), "Umbrellas?", "Zanzibar?")
}

type emptyDirectory struct{}

func (emptyDirectory) LookUp(context.Context, desk.Actor, string) ([]desk.Patron, int, error) {
	return nil, 0, nil
}

func TestFAQProposalIsExportedAndErased(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	const email = "mira@patron.test"
	ticket := d.as("admin", &desk.OpenTicket{Department: department, Email: email, Text: "Kilns?"}).Ticket
	d.staffPage(fmt.Sprint("/faq-proposals/", ticket), url.Values{"question": {"Kilns?"}, "answer": {"Zanzibar."}})

	var archive bytes.Buffer
	store := d.node.ReplicatedStore()
	exporter := export.Exporter{Store: store, Files: store.Files, Patrons: emptyDirectory{}}
	_, err := exporter.WritePerson(t.Context(), desk.StaffActor("admin", ""), email, &archive)
	d.must(err)
	z, err := zip.NewReader(bytes.NewReader(archive.Bytes()), int64(archive.Len()))
	d.must(err)
	file, err := z.Open("faq-proposals.json")
	d.must(err)
	content, err := io.ReadAll(file)
	d.must(err)
	d.assertText(string(content), "Zanzibar.")

	d.as("admin", &desk.Erase{Ticket: ticket})
	testenv.Eventually(t, "the proposal to be erased", func() bool { return len(recordsOf[desk.FAQProposal](d)) == 0 })
}
