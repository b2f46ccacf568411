// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/gateway/web"
)

// uploadPicture uploads a picture as the FAQ editor does, and returns its ID and Markdown.
func (d *agingDesk) uploadPicture() (id, markdown string) {
	d.t.Helper()
	r := d.multipartRequest("/faqs/pictures/add", url.Values{"id": {d.newID()}}, string(d.tinyPNG()))
	d.addSession(r)
	response, _ := d.send(r)

	var upload struct{ URL string }
	d.must(json.Unmarshal([]byte(response), &upload))
	return strings.TrimPrefix(upload.URL, desk.PictureScheme), "![Map](" + upload.URL + ")"
}

// assertPublic checks whether the files host serves a file, however it is asked, and that no cache may
// keep the response.
func (d *agingDesk) assertPublic(id string, want bool) {
	d.t.Helper()
	for _, header := range []http.Header{{}, {"Accept": {"text/html"}}, {"Range": {"bytes=0-3"}}, {"If-None-Match": {"*"}}} {
		for _, path := range []string{"/f/" + id, "/f/" + id + "/map.png"} {
			r := d.newRequest(path, "", nil)
			r.Host = d.cfg.HTTP.FilesHost
			r.Header = header
			response, err := http.DefaultTransport.RoundTrip(r)
			d.must(err)
			d.must(response.Body.Close())

			served := response.StatusCode < http.StatusBadRequest
			caching := response.Header.Get("Cache-Control")
			if served != want || (!served && response.StatusCode != http.StatusNotFound) || caching != "no-store" {
				d.t.Fatalf("GET %s with %v: got %s and %q, want served = %t and no-store", path, header, response.Status, caching, want)
			}
		}
	}
}

// assertStaffSeePicture checks that a staff page loads a picture from the staff host, and only from there.
func (d *agingDesk) assertStaffSeePicture(page, id string) {
	d.t.Helper()
	path := "/faqs/pictures/f/" + id
	sources := regexp.MustCompile(`<img src="([^"]*/f/[^"]*)"`).FindAllStringSubmatch(page, -1)
	if len(sources) == 0 {
		d.t.Errorf("got no picture in %.600s", page)
	}
	for _, source := range sources {
		if source[1] != path {
			d.t.Errorf("got a picture from %s, want %s", source[1], path)
		}
	}

	d.assertDownload(d.cfg.HTTP.StaffHost, path, http.StatusOK)
	if status, _, _ := d.fetchPublic(d.cfg.HTTP.StaffHost, path); status == http.StatusOK {
		d.t.Errorf("%s is served without a session", path)
	}
}

func faqForm(answer, state string) url.Values {
	return url.Values{"question": {"Map?"}, "answer": {answer}, "state": {state}}
}

func TestFAQPictureIsPublicOnlyWhilePublished(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	id, picture := d.uploadPicture()
	preview := func() string { return d.staffPage("/faqs/preview/answer", url.Values{"answer": {picture}}) }

	d.assertPublic(id, false)
	d.assertStaffSeePicture(preview(), id)

	d.staffPage("/faqs/new", faqForm(picture, "draft"))
	for _, state := range []string{"draft", "published", "staff-only", "published", "draft", "published"} {
		d.saveForm("/faqs/map", faqForm(picture, state))
		d.assertPublic(id, state == "published")
		d.assertStaffSeePicture(d.staffPage("/faqs/map", nil), id)
	}

	d.as("admin", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "copy", Question: "Copy?", Answer: picture, State: desk.FAQPublished}})
	d.saveForm("/faqs/map", faqForm("Ask us.", "published"))
	d.assertPublic(id, true)

	d.staffPage("/faqs/copy/delete", url.Values{})
	d.assertPublic(id, false)
	d.assertStaffSeePicture(preview(), id) // as after restoring it from the history

	ticket := d.as("admin", &desk.OpenTicket{Department: department, Email: "mira@patron.test", Text: "Map?"}).Ticket
	d.as("admin", &desk.ProposeFAQ{Number: ticket, Question: "Map?", Answer: picture})
	d.assertStaffSeePicture(d.staffPage(fmt.Sprint("/faqs/new?proposal=", ticket), nil), id)

	d.staffPage("/deleted-faqs/1/restore", url.Values{})
	d.assertPublic(id, false)
	d.staffPage("/faqs/bulk/change", url.Values{"do": {"state:published"}, "faq": {"copy"}})
	d.assertPublic(id, true)
	d.staffPage("/faqs/copy/delete", url.Values{})

	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{department}, Profile: picture}})
	d.assertStaffSeePicture(d.staffPage("/libraries/north/card", nil), id)
	d.assertPublic(id, false)
}

func TestImagesOutsideFAQsStayPublic(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	hash, size, err := d.node.ReplicatedStore().Files.Put(t.Context(), bytes.NewReader(d.tinyPNG()), desk.MaxFile)
	d.must(err)
	upload := func(id string) string {
		d.as("admin", &desk.AddFile{File: id, Hash: hash, Name: "map.png", Type: "image/png", Size: uint64(size)})
		return id
	}

	// Every release has given an XMPP client's upload such an ID.
	keys, err := keyring.Load(d.cfg)
	d.must(err)
	nonce := strings.Repeat("n", 16)
	mac := web.SigningKey(keyring.Derive(keys.Current, "refdesk uploads")).MAC("file", "admin", nonce)
	shared := upload(base64.RawURLEncoding.EncodeToString(append([]byte(nonce), mac...)))
	d.assertPublic(shared, true)
	d.as("admin", &desk.ShareFile{File: shared})
	d.assertPublic(shared, true)

	ticket := d.as("admin", &desk.OpenTicket{Department: department, Email: "mira@patron.test", Text: "Map?"}).Ticket
	attached := upload(d.newID())
	d.as("admin", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: ticket, Text: "Here."}, Files: []string{attached}})

	d.connect("ana")
	p := d.newPatron(openWork)
	p.openChat()
	d.as("admin", &desk.ClaimChat{Chat: p.chat})
	posted := upload(d.newID())
	d.as("admin", &desk.PostFile{Chat: p.chat, Upload: posted})

	d.staffPage("/faqs/new", faqForm("![](picture:"+attached+") ![](picture:"+posted+")", "draft"))
	d.assertPublic(attached, true)
	d.assertPublic(posted, true)
}

func TestSaveDoesNotUndoDeletionOfFAQ(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	const table = "Question,Answer\nMap?,Upstairs.\n"

	d.importFAQs(table, adminapi.ImportArgs{})
	stale := recordsOf[desk.FAQ](d)[0]
	d.staffPage("/faqs/map/delete", url.Values{})
	for _, c := range []desk.Command{&desk.SetFAQ{FAQ: *stale}, &desk.ImportFAQ{Import: "1", FAQ: *stale}} {
		if err := d.tryCommand("admin", c); !desk.IsNotFound(err) {
			t.Errorf("%T after the deletion: got %v, want NotFound", c, err)
		}
	}

	d.staffPage("/deleted-faqs/1/restore", url.Values{})
	d.saveForm("/faqs/map", faqForm("Downstairs.", "published"))
	d.awaitPublicText("/faq/map", "Downstairs.")
	d.staffPage("/faqs/map/delete", url.Values{})

	// Whichever request wins, the FAQ stays deleted.
	for range 10 {
		if got := d.importFAQs(table, adminapi.ImportArgs{}).Changes; got != 1 {
			t.Fatalf("importing the deleted FAQ made %d changes, want 1", got)
		}

		form := d.fillForm("/faqs/map", faqForm("In the annex.", "published"))
		var deletion sync.WaitGroup
		deletion.Go(func() {
			if err := d.tryCommand("admin", &desk.DeleteFAQ{Slug: "map"}); err != nil {
				t.Error(err)
			}
		})

		r := d.newRequest("/faqs/map", "application/x-www-form-urlencoded", []byte(form.Encode()))
		d.addSession(r)
		response, err := http.DefaultTransport.RoundTrip(r)
		deletion.Wait()
		d.must(err)
		page, err := io.ReadAll(response.Body)
		d.must(err)
		d.must(response.Body.Close())

		if response.StatusCode != http.StatusSeeOther {
			d.assertText(string(page), "Not saved: this FAQ was deleted", "In the annex.")
		}
		if left := recordsOf[desk.FAQ](d); len(left) > 0 {
			t.Fatalf("got %+v, want no FAQ", left[0])
		}
	}
}

func TestAuditLogOmitsFAQSlugs(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.importFAQs("Question,Answer\nIs Quill in?,No.\nWho is Quill?,A poet.\nWhere is Quill?,Away.\n", adminapi.ImportArgs{})

	d.saveForm("/faqs/is-quill-in", faqForm("Yes.", "published"))
	d.staffPage("/faqs/is-quill-in/delete-history", url.Values{})
	d.staffPage("/faqs/is-quill-in/delete", url.Values{})
	d.staffPage("/deleted-faqs/1/restore", url.Values{})
	d.staffPage(regexp.MustCompile(`/import/faqs/[^"]+/undo`).FindString(d.staffPage("/import/faqs", nil)), url.Values{})

	page := d.staffPage("/audit", nil)
	d.assertText(page, "removed the history for published FAQ", "added an unpublished FAQ", "imported FAQs", "undid an import of FAQs")
	if got := strings.Count(page, "removed a published FAQ"); got != 1 {
		t.Errorf("got %d entries for deleted FAQs, want 1: an undone import has one entry of its own", got)
	}

	for _, a := range recordsOf[desk.AuditEntry](d) {
		if strings.Contains(strings.ToLower(fmt.Sprint(a.Of, a.Changes)), "quill") {
			t.Errorf("got %+v, want no slug", a)
		}
	}
}
