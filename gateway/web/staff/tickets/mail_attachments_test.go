// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/tickets"
)

// fakeOriginals holds raw emails by hash.
type fakeOriginals map[string]string

func (k fakeOriginals) Open(_ context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	return desktest.OpenFile([]byte(k[hash])), int64(len(k[hash])), nil
}

func (k fakeOriginals) Attachment(_ context.Context, hash string, file int, w io.Writer) error {
	_, err := fmt.Fprintf(w, "file %d of %s", file, k[hash])
	return err
}

func (k fakeOriginals) Read(_ context.Context, hash string, picture func(int) string) ([]tickets.MailView, error) {
	return []tickets.MailView{
		{
			Subject: "A plan",
			Fields:  []tickets.MailField{{Name: "From", Value: "Mia <mia@example.org>"}},
			Remote:  1,
			Body:    template.HTML(`<div class="para">` + k[hash] + `</div><img src="` + picture(0) + `" alt="">`),
		},
		{Body: `<div class="as-typed">older</div>`},
	}, nil
}

// Attachments and originals are served as sandboxed downloads, only to staff who may read the ticket.
func TestMailAttachmentDownloads(t *testing.T) {
	blob := strings.Repeat("ef", 32)
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Originals = fakeOriginals{blob: "From: a mail"} })
	n := l.OpenTicket("Is it open?", "mia@example.org")
	l.Do("", &desk.IngestMail{
		Group:      "main",
		DedupeKey:  strings.Repeat("ab", 32),
		Department: "reference",
		From:       "mia@example.org",
		Subject:    "Re",
		Text:       "Here",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
		BodyHash:   strings.Repeat("cd", 32),
		Blob:       blob,
		BlobSize:   12,
		Files:      []desk.MailFile{{Name: "ein Plan \".html", Type: "text/html", Size: 22}, {Type: "x/y", Size: 22, Flagged: true}},
	})

	es := l.Entries(n)
	at := fmt.Sprintf("%s/entries/%d", stafftest.TicketURL(n), es[len(es)-1].N)
	ana := l.As("ana")
	ana.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, "Show original email", "ein Plan", "unnamed", "Download anyway")

	for path, want := range map[string][3]string{
		"/mail": {"message/rfc822", "From: a mail", ".eml"}, "/files/1": {"application/octet-stream", "file 0 of From: a mail", "ein Plan"},
		"/files/2": {"application/octet-stream", "file 1 of From: a mail", "ticket-"},
	} {
		p := ana.Get(at + path)
		h := p.Header
		if p.Status != http.StatusOK || p.Body != want[1] || h.Get("Content-Type") != want[0] || h.Get("X-Content-Type-Options") != "nosniff" ||
			!strings.HasPrefix(h.Get("Content-Disposition"), "attachment;") || !strings.Contains(h.Get("Content-Disposition"), want[2]) || !strings.Contains(h.Get("Content-Security-Policy"), "sandbox") {
			t.Errorf("%s: got %d %q %v, want a sandboxed download %q", path, p.Status, p.Body, h, want)
		}
	}

	ana.Get(at+"/original").AssertContains(t, http.StatusOK, "A plan", "From: a mail", "Forwarded: (no subject)", "older", "One remote image was blocked", "Download email")
	if p := ana.Get(at + "/original"); !strings.Contains(p.Body, `<img src="`+at+`/pictures/1"`) {
		t.Error("the original email lacks its inline picture")
	}

	for _, path := range []string{"/files/0", "/files/3", "/files/x", "/pictures/0", "/pictures/1", "/pictures/3"} { // the first file is no picture
		ana.Get(at+path).AssertContains(t, http.StatusNotFound)
	}

	ana.Get(fmt.Sprintf("%s/entries/1/mail", stafftest.TicketURL(n))).AssertContains(t, http.StatusNotFound) // typed, not mailed
	l.As("dora").Get(at+"/mail").AssertContains(t, http.StatusNotFound)
	l.As("dora").Get(at+"/original").AssertContains(t, http.StatusNotFound)
	l.As("dora").Get(at+"/files/1").AssertContains(t, http.StatusNotFound)
}
