// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/gateway/web/webtest"
)

var tove = adminapi.EraseArgs{Email: "tove@patron.test", Name: "Tove Hallberg"}

func newErasureDesk(t *testing.T) *agingDesk {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.ingest(0, tove.Email, "Can I renew my books?")
	return d
}

func (d *agingDesk) eraseTove() adminapi.ErasureResult {
	d.t.Helper()
	result, err := jobs.Run[adminapi.ErasureResult](d.t.Context(), d.cfg.Desk.Dir, "erase", tove, func(string, int64, int64) {})
	d.must(err)
	return result
}

func (d *agingDesk) previewErasingTove() string {
	d.t.Helper()
	return d.staffPage("/erase", url.Values{"email": {tove.Email}, "name": {tove.Name}})
}

func TestErasureListsSettingsThatNamePatron(t *testing.T) {
	d := newErasureDesk(t)
	shift := allDayShift("ana")
	shift.Location = "Home visit, Tove Hallberg"
	d.setRota(shift)
	d.saveForm("/departments/"+department, url.Values{"special": {"24 Dec closed Funeral of Tove Hallberg"}, "tags": {"Loans\nTove Hallberg"}})

	places := []string{"the rota of department", "the holidays of department", "tag, location or custom field of department"}
	d.assertShows(d.previewErasingTove(), places...)
	d.eraseTove()
	d.assertShows(d.staffPage("/erase/1", nil), "still mentioned in a department&#39;s settings, a holiday&#39;s name and a rota.")
	d.assertShows(d.previewErasingTove(), places...)
}

func TestErasureAndExportListForwardedEmail(t *testing.T) {
	d := newErasureDesk(t)
	(&emailDesk{agingDesk: d}).relayMail("kim@staff.test", "To: help@desk.test", "Can you take this?\n\n"+
		"---------- Forwarded message ---------\nFrom: Tove Hallberg <tove@patron.test>\nDate: Mon, 4 Jan 2027 at 09:00\n"+
		"Subject: Bankruptcy\nTo: <kim@staff.test>\n\nWhere are the books on bankruptcy?")
	d.waitOnStaffPage("/tickets", "Atlas")

	download := d.staffPage("/erase/export", url.Values{"export-email": {" Tove@patron.test"}})
	archive, err := zip.NewReader(strings.NewReader(download), int64(len(download)))
	d.must(err)
	review, err := fs.ReadFile(archive, "review.txt")
	d.must(err)
	d.assertShows(string(review), "forwarded or passed on their email: ticket 2")
	conversations, err := fs.ReadFile(archive, "conversations.json")
	d.must(err)
	d.assertShows(string(conversations), "Can I renew my books?")
	d.assertOmits(string(conversations), "Can you take this?")
	d.assertShows(d.staffPage("/audit", nil), "data of a patron")
	d.assertShows(d.postRefused("/erase/export", url.Values{"export-email": {"Tove"}}, http.StatusUnprocessableEntity), "Enter an email address")

	d.assertShows(d.previewErasingTove(), "passed on by another sender: ticket 2")
	if got := fmt.Sprint(d.eraseTove().Review.Tickets); got != "[2]" {
		t.Errorf("got the tickets %s to review, want [2]", got)
	}
	d.assertShows(d.staffPage("/tickets/2", nil), "Can you take this?")
}

func TestErasureDeletesPicturesOfOldFAQText(t *testing.T) {
	d := newErasureDesk(t)
	old, oldMarkdown := d.uploadPicture()
	shared, sharedMarkdown := d.uploadPicture()
	d.staffPage("/faqs/new", faqForm("Tove Hallberg drew "+oldMarkdown+sharedMarkdown, "published"))
	d.saveForm("/faqs/map", faqForm("Here: "+sharedMarkdown, "published"))
	d.assertDownload(d.cfg.HTTP.StaffHost, "/faqs/pictures/f/"+old, http.StatusOK)

	d.eraseTove()
	d.assertDownload(d.cfg.HTTP.StaffHost, "/faqs/pictures/f/"+old, http.StatusNotFound)
	d.assertDownload(d.cfg.HTTP.StaffHost, "/faqs/pictures/f/"+shared, http.StatusOK)
}

func TestErasurePreviewCountsOnlyWhatItRemoves(t *testing.T) {
	d := newErasureDesk(t)
	d.as("admin", &desk.AddNote{Ticket: d.ingest(0, "bo@patron.test", "Maps?").Ticket, Text: "Ask Tove Hallberg."})
	d.as("admin", &desk.SetTicketSubject{Ticket: 2, Subject: "Books by Tove Hallbergstrom"})

	d.assertShows(d.previewErasingTove(), ", 1 mention.")
	if got := d.eraseTove().Mentions; got != 1 {
		t.Errorf("got %d mentions erased, want 1", got)
	}
}

func TestOpenDepartmentFormDoesNotRestoreErasedName(t *testing.T) {
	const path = "/departments/" + department
	d := newErasureDesk(t)
	until := time.Now().AddDate(0, 0, 7).Format("2006-01-02T15:04")
	d.saveForm(path, url.Values{"staff_notice": {"Call Tove Hallberg back"}, "staff_notice_until": {until}})
	untouched := d.fillForm(path, url.Values{"within": {"6"}})
	edited := d.fillForm(path, url.Values{"staff_notice": {"Call Tove Hallberg back today"}})
	d.eraseTove()

	d.staffPage(path, untouched)
	d.assertShows(d.staffPage(path, nil), "Call [redacted] back", `name="within" value="6"`)

	conflict := d.postRefused(path, edited, http.StatusConflict)
	d.assertShows(conflict, "changed “Notice for staff” in the meantime", `name="within" value="6"`)
	d.assertOmits(d.storedText(), "hallberg")
}

func TestOpenFAQFormDoesNotRestoreErasedName(t *testing.T) {
	const path = "/faqs/map"
	d := newErasureDesk(t)
	d.staffPage("/faqs/new", faqForm("Tove Hallberg drew it.", "draft"))
	form := d.fillForm(path, url.Values{"topics": {"Maps"}, "state": {"published"}})
	d.eraseTove()

	conflict := d.postRefused(path, form, http.StatusConflict)
	d.staffPage(path, webtest.ReadForm(t, conflict, path).With(url.Values{"state": {"published"}}))
	d.assertShows(d.staffPage(path, nil), "[redacted] drew it.", "Maps")
	d.assertOmits(d.storedText(), "hallberg")
}

// The erasure gives this draft another slug, so the open form can only be saved as a new FAQ.
func TestOpenFormOfRenamedDraftDoesNotRestoreErasedName(t *testing.T) {
	const path = "/faqs/can-tove-hallberg-renew"
	d := newErasureDesk(t)
	d.staffPage("/faqs/new", url.Values{"question": {"Can Tove Hallberg renew?"}, "answer": {"Yes."}, "state": {"draft"}})
	form := d.fillForm(path, url.Values{"answer": {"Yes, twice."}, "state": {"draft"}})
	d.eraseTove()

	refused := d.postRefused(path, form, http.StatusConflict)
	d.staffPage("/faqs/new", webtest.ReadForm(t, refused, "/faqs/new").With(url.Values{"question": {"Can I renew?"}, "state": {"draft"}}))
	d.assertOmits(refused, "Tove Hallberg")
	d.assertOmits(d.storedText(), "hallberg")
	d.assertShows(d.staffPage("/faqs/can-i-renew", nil), "Yes, twice.")
}

func TestPublishingDraftDerivesItsSlugAgain(t *testing.T) {
	d := newErasureDesk(t)
	faq := func(slug, question, state string) url.Values {
		return url.Values{"slug": {slug}, "question": {question}, "answer": {"Yes."}, "state": {state}}
	}
	assertSlugs := func(want ...string) {
		t.Helper()
		var got []string
		for _, q := range recordsOf[desk.FAQ](d) {
			got = append(got, q.Slug)
		}
		d.assertNames("slugs", got, want...)
	}

	d.staffPage("/faqs/new", faq("", "Can Tove Hallberg renew?", "draft"))
	d.saveForm("/faqs/can-tove-hallberg-renew", faq("", "Can I renew?", "draft"))
	d.saveForm("/faqs/can-tove-hallberg-renew", faq("", "Can I renew?", "published"))
	assertSlugs("can-i-renew")
	d.assertShows(d.staffPage("/faqs/can-i-renew", nil), "Can Tove Hallberg renew?") // under History

	t.Log("a slug that was published or typed stays")
	d.saveForm("/faqs/can-i-renew", faq("", "Renewals?", "draft"))
	d.saveForm("/faqs/can-i-renew", faq("", "Renewals?", "published"))
	d.staffPage("/faqs/new", faq("typed", "Maps?", "draft"))
	d.saveForm("/faqs/typed", faq("", "Atlases?", "published"))
	assertSlugs("can-i-renew", "typed")

	t.Log("for staff only, and with a slug that is taken")
	d.staffPage("/faqs/new", faq("", "Did Tove ask?", "draft"))
	d.saveForm("/faqs/did-tove-ask", faq("", "Can I renew?", "staff-only"))
	assertSlugs("can-i-renew", "can-i-renew-2", "typed")

	t.Log("a slug that an import has used stays")
	d.staffPage("/faqs/new", faq("", "Fines?", "draft"))
	d.importFAQs("Slug,Question,Answer,Status\nfines,Fines?,None.,draft\n", adminapi.ImportArgs{})
	d.saveForm("/faqs/fines", faq("", "Late fees?", "published"))
	assertSlugs("can-i-renew", "can-i-renew-2", "fines", "typed")
	d.assertConsistent()
}

func TestRedactionReachesEncodedLinks(t *testing.T) {
	d := newErasureDesk(t)
	ticket := d.ingest(0, "bo@patron.test", "It is Numbat#5521, see https://x.test/?p=Numbat%235521&q=red+fox and 1+1").Ticket
	d.as("admin", &desk.RedactTicket{Ticket: ticket, Word: "Numbat#5521"})
	d.as("admin", &desk.RedactTicket{Ticket: ticket, Word: "red fox"})

	d.assertShows(d.staffPage("/tickets/2", nil), "p=[redacted]&amp;q=[redacted]")
	d.assertOmits(d.storedText(), "numbat")
}
