// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web"
)

// fakeFileKeeper keeps the files of questions for a test.
type fakeFileKeeper struct{ kept []FormFile }

func (s *fakeFileKeeper) StoreFiles(_ context.Context, q *desk.AskQuestion, files []FormFile) error {
	s.kept = append(s.kept, files...)
	f := files[0]
	q.Blob, q.BlobSize, q.Files = desktest.FileHash(f.Name), uint64(len(f.Data)), []desk.MailFile{{Name: f.Name, Type: f.Type, Size: uint64(len(f.Data))}}
	return nil
}

// fill submits a website's form as a browser does. An empty origin simulates a non-browser client.
func (h *testDesk) fill(origin string, values url.Values, file string) httpResult {
	h.t.Helper()
	body := new(bytes.Buffer)
	kind := "application/x-www-form-urlencoded"
	if file == "" {
		body.WriteString(values.Encode())
	} else {
		w := multipart.NewWriter(body)
		for name := range values {
			_ = w.WriteField(name, values.Get(name))
		}

		part, err := w.CreateFormFile("file", file)
		if err != nil {
			h.t.Fatal(err)
		}

		fmt.Fprint(part, "%PDF-1.4 a plan")
		_ = w.Close()
		kind = w.FormDataContentType()
	}

	r, err := http.NewRequestWithContext(h.t.Context(), http.MethodPost, h.urls[0]+"/form/reference", body)
	if err != nil {
		h.t.Fatal(err)
	}

	r.Header = http.Header{"Content-Type": {kind}, "Origin": {origin}, "Sec-Fetch-Site": {"cross-site"}, "Accept": {"text/html"}}
	res, err := http.DefaultTransport.RoundTrip(r) // which follows no redirect
	if err != nil {
		h.t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()

	text, err := io.ReadAll(res.Body)
	if err != nil {
		h.t.Fatal(err)
	}
	return httpResult{status: res.StatusCode, header: res.Header, body: text}
}

// A form on the library's website creates one ticket and redirects only to a thank-you page on a
// listed site.
func TestSiteForm(t *testing.T) {
	kept := &fakeFileKeeper{}
	h := newTestDesk(t, options{keeper: kept})
	const site = "https://library.example"
	form := url.Values{"question": {"Where is the atlas?"}, "email": {"noor@example.org"}, "name": {"Noor"}, "Card number": {"7"}, "thanks": {site + "/thanks?a=1"}}
	a := h.fill(site, form, "")
	if a.status != http.StatusSeeOther || a.header.Get("Location") != site+"/thanks?a=1" {
		t.Fatalf("%d to %q: %s", a.status, a.header.Get("Location"), a.body)
	}
	h.fill(site, form, "") // pressed twice
	want := []string{"Noor <noor@example.org> Where is the atlas?\n\nCard number: 7"}
	if got := h.listTickets("reference"); len(got) != 1 || got[0] != want[0] {
		t.Errorf("asked %q", got)
	}

	form.Set("thanks", "https://evil.example/")
	form.Set("question", "And the globe?")
	if a := h.fill("null", form, "plan.pdf"); a.status != http.StatusOK || a.header.Get("Location") != "" || !strings.Contains(string(a.body), "Thank you for your question") {
		t.Errorf("without a page of thanks: %d %s", a.status, a.body)
	}
	if len(kept.kept) != 1 || kept.kept[0].Name != "plan.pdf" || kept.kept[0].Type != "application/pdf" {
		t.Errorf("kept %+v", kept.kept)
	}
	form.Set("homepage", "https://spam.example")
	form.Set("question", "Cheap atlases")
	if a := h.fill(site, form, ""); a.status != http.StatusOK {
		t.Errorf("a program that fills in everything: %d", a.status)
	}
	form.Del("homepage")
	form.Set("email", "nobody")
	if a := h.fill(site, form, ""); a.status != http.StatusUnprocessableEntity || !strings.Contains(string(a.body), "Cheap atlases") || !strings.Contains(string(a.body), "email address that we can reply to") {
		t.Errorf("a wrong address: %d %s", a.status, a.body)
	}
	form.Set("email", "noor@example.org")
	if a := h.fill("https://evil.example", form, ""); a.status != http.StatusForbidden {
		t.Errorf("a form on another site: %d", a.status)
	}
	if got := h.listTickets("reference"); len(got) != 2 {
		t.Errorf("asked %q", got)
	}
}

// Campus networks are exempt from the question rate limit, but acknowledgements per recipient stay
// limited.
func TestQuestionsFromTheCampus(t *testing.T) {
	for _, campus := range []bool{false, true} {
		h := newTestDesk(t, options{frame: func(c *web.Config) {
			if campus {
				c.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
				c.CampusLimits = 1
			}
		}})

		taken, throttled := 0, 0
		for i := range 40 {
			a := h.call("POST", "/api/v1/questions", "", obj{"id": fmt.Sprint(i), "department": "digital", "question": fmt.Sprint("Question ", i), "email": "stranger@example.org"})
			switch {
			case a.status == http.StatusCreated:
				taken++
			case a.code() == web.CodeThrottled:
				throttled++
			}
		}

		if (campus && taken != 40) || (!campus && (taken != 20 || throttled != 20)) {
			t.Errorf("campus %v: %d taken, %d throttled", campus, taken, throttled)
		}

		mails := 0
		err := h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
			for _, x := range rd.Tickets(desk.TicketFilter{Department: "digital"}) {
				if x.Acked {
					mails++
				}
			}
			return nil
		})
		if err != nil || mails != 3 {
			t.Errorf("campus %v: %d acknowledgements to one address, %v", campus, mails, err)
		}
	}
}
