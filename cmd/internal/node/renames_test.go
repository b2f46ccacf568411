// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/web/webtest"
)

var (
	inputValue    = regexp.MustCompile(`<input[^>]* name="([^"]+)"[^>]* value="([^"]*)"`)
	textareaValue = regexp.MustCompile(`(?s)<textarea[^>]* name="([^"]+)"[^>]*>(.*?)</textarea>`)
	importUndo    = regexp.MustCompile(`/import/faqs/[^"]+/undo`)
)

// formOn returns the values that a page has for some inputs and text areas.
func formOn(page string, names ...string) url.Values {
	form := url.Values{}
	for _, m := range slices.Concat(inputValue.FindAllStringSubmatch(page, -1), textareaValue.FindAllStringSubmatch(page, -1)) {
		if slices.Contains(names, m[1]) && !form.Has(m[1]) {
			form.Set(m[1], html.UnescapeString(m[2]))
		}
	}
	return form
}

// postRefused posts a form as the admin, and returns the page that refuses it with the given status.
func (d *agingDesk) postRefused(path string, form url.Values, want int) string {
	d.t.Helper()
	r := d.newRequest(path, "application/x-www-form-urlencoded", []byte(form.Encode()))
	d.addSession(r)
	response, err := http.DefaultTransport.RoundTrip(r)
	d.must(err)
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	d.must(err)
	if response.StatusCode != want {
		d.t.Fatalf("POST %s: got %s, want %d", path, response.Status, want)
	}
	return string(body)
}

func (d *agingDesk) assertNames(what string, got []string, want ...string) {
	d.t.Helper()
	if !slices.Equal(got, want) {
		d.t.Errorf("%s: got %q, want %q", what, got, want)
	}
}

func (d *agingDesk) renameTopic(from, to string) {
	d.t.Helper()
	d.staffPage("/faqs/bulk/rename-topic", url.Values{"topic": {from}, "name": {to}})
}

func TestDepartmentFormKeepsRenamedTags(t *testing.T) {
	const path = "/departments/maps"
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", Tags: []string{"overdue", "atlases", "fines"}})

	read := func(page string) url.Values { return webtest.ReadForm(t, page, path).With(nil) }
	open := func() url.Values { return read(d.staffPage(path, nil)) }
	rename := func(was, now string) {
		d.staffPage(path+"/tags", url.Values{desk.FieldTag: {was}, desk.FieldNewTag: {now}})
	}
	assertSaved := func(name string, tags ...string) *desk.Department {
		t.Helper()
		all := recordsOf[desk.Department](d)
		got := all[slices.IndexFunc(all, func(x *desk.Department) bool { return x.ID == "maps" })]
		d.assertNames("name and tags", append([]string{got.Name}, got.Tags...), append([]string{name}, tags...)...)
		return got
	}

	form := open()
	rename("overdue", "fines")
	form.Set("name", "Map Room")
	d.staffPage(path, form)
	assertSaved("Map Room", "atlases", "fines")

	// The user edits the list too, and needs a second attempt.
	form = open()
	rename("atlases", "globes")
	form.Set("tags", "atlases\nfines\nscans")
	form.Set("within", "soon")
	form = read(d.postRefused(path, form, http.StatusUnprocessableEntity))
	form.Set("within", "")
	d.staffPage(path, form)
	assertSaved("Map Room", "globes", "fines", "scans")

	// A colleague's edit stays if the user has left that field alone, and is a conflict otherwise.
	form = open()
	rename("fines", "fees")
	d.saveForm(path, url.Values{"name": {"Charts"}, "tags": {"globes\nfees\nscans\nprints"}})
	d.staffPage(path, form)
	assertSaved("Charts", "globes", "fees", "scans", "prints")

	form = open()
	form.Set("name", "Map Room")
	form.Set("tags", "globes\nfees\nscans\nplans")
	d.saveForm(path, url.Values{"tags": {"globes\nfees\nscans"}})
	d.staffPage(path, read(d.postRefused(path, form, http.StatusConflict)))
	assertSaved("Map Room", "globes", "fees", "scans", "plans")

	form = open()
	rename("scans", "copies")
	form.Set("tags", form.Get("tags")+"\natlases")
	d.staffPage(path, form)
	saved := assertSaved("Map Room", "globes", "fees", "copies", "plans", "atlases")
	d.assertNames("current names", saved.CurrentTags([]string{"overdue", "atlases", "scans"}), "fees", "atlases", "copies")
}

func TestFAQFormKeepsRenamedTopics(t *testing.T) {
	const path = "/faqs/kiln"
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.as("admin", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug: "kiln", Question: "Kiln?", Answer: "Ask.", Topics: []string{"Studio", "Rooms"}, State: desk.FAQDraft,
	}})

	read := func(page string) url.Values { return webtest.ReadForm(t, page, path).With(nil) }
	open := func() url.Values { return read(d.staffPage(path, nil)) }
	assertSaved := func(want ...string) {
		t.Helper()
		got := recordsOf[desk.FAQ](d)[0]
		d.assertNames("answer and topics", append([]string{got.Answer}, got.Topics...), want...)
	}

	form := open()
	d.renameTopic("studio", "Pottery")
	d.renameTopic("pottery", "Crafts")
	form.Set("answer", "Book it.")
	form.Set("topics", "Studio\nFees")
	d.staffPage(path, form)
	assertSaved("Book it.", "Crafts", "Fees")

	form = open()
	d.renameTopic("crafts", "Arts")
	colleague := open()
	colleague.Set("answer", "It is broken.")
	d.staffPage(path, colleague)
	form.Set("answer", "Book it online.")
	form = read(d.postRefused(path, form, http.StatusConflict))
	assertSaved("It is broken.", "Arts", "Fees")
	d.staffPage(path, form)
	assertSaved("Book it online.", "Arts", "Fees")

	form = open()
	form.Set("topics", "Arts\nStudio")
	d.staffPage(path, form)
	assertSaved("Book it online.", "Arts", "Studio")
}

func TestRenamingTopicIsNoEdit(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.importFAQs("Question,Answer,Topics,Status\nKiln?,Ask.,Studio,published\nFees?,None.,Money,published\n", adminapi.ImportArgs{})
	before := recordsOf[desk.FAQ](d)[1]
	d.advance(time.Hour)

	d.renameTopic("studio", "Crafts")
	d.awaitPublicText("/faq/"+before.Slug, "Crafts")
	if got := recordsOf[desk.FAQ](d)[1]; got.Updated != before.Updated || got.By != before.By {
		t.Errorf("got an edit by %q at %d, want %q at %d", got.By, got.Updated, before.By, before.Updated)
	}
	_, _, sitemap := d.fetchPublic("localhost", "/sitemap.xml")
	_, entry, _ := strings.Cut(sitemap, "/faq/"+before.Slug)
	d.assertText(entry, before.Updated.Std().UTC().Format(time.RFC3339))

	if err := d.tryCommand("admin", &desk.SetFAQ{FAQ: *before}); err == nil {
		t.Error("a copy from before the rename was saved")
	}

	d.staffPage(importUndo.FindString(d.staffPage("/import/faqs", nil)), url.Values{})
	if left := recordsOf[desk.FAQ](d); len(left) != 1 || !slices.Equal(left[0].Topics, []string{"Crafts"}) {
		t.Errorf("got %+v after undoing the import, want only the FAQ under Crafts", left)
	}
}

func TestFAQImportIsAudited(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	entries := func() (out []string) {
		for _, e := range recordsOf[desk.AuditEntry](d) {
			if strings.Contains(e.Of, "FAQ") {
				out = append(out, strings.TrimSpace(e.Of+" "+e.How))
			}
		}
		return out
	}

	table := "Question,Answer\n" + strings.Join(numbered(201), "?,Yes.\n") + "?,Yes.\n" // two batches to undo
	d.importFAQs(table, adminapi.ImportArgs{Try: true})
	d.assertNames("entries after a dry run", entries())

	d.importFAQs(table, adminapi.ImportArgs{})
	d.assertNames("entries after the import", entries(), "FAQ import")

	d.staffPage(importUndo.FindString(d.staffPage("/import/faqs", nil)), url.Values{})
	d.assertNames("entries after undoing it", entries(), "FAQ import", "FAQ import "+desk.AuditRemoved)
}
