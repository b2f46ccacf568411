// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"fmt"
	"html/template"
	"image"
	"image/color"
	"image/png"
	"io"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/tickets"
)

// pictured is an email with a picture between two sentences.
type pictured struct{ fakeOriginals }

func (pictured) Read(_ context.Context, _ string, picture func(int) string) ([]tickets.MailView, error) {
	return []tickets.MailView{
		{
			Subject: "The catalogue says “Error 500”", Remote: 2, Fields: []tickets.MailField{{Name: "From", Value: "Mara Test <mara@patron.example>"}, {Name: "To", Value: "help@library.example"}, {Name: "Date", Value: "Fri, 18 Dec 2026 10:00:00 +0000"}},
			Body: template.HTML(`<div class="para">I see this:</div><img src="` + picture(0) + `" alt="Screenshot"><div class="para">What now? I tried <a href="https://library.example/">the other page</a>, and:</div>` +
				`<ul><li>one</li><li>two</li></ul><blockquote>We have got your question.</blockquote><table><tr><td>Loan</td><td>4 weeks</td></tr></table>`),
		},
		{
			Subject: "Your account",
			Fields:  []tickets.MailField{{Name: "From", Value: "Library <no-reply@library.example>"}},
			Body: `<div class="as-typed">It is blocked.

Really.</div>`,
		},
	}, nil
}

func (pictured) Attachment(_ context.Context, _ string, _ int, w io.Writer) error {
	m := image.NewRGBA(image.Rect(0, 0, 900, 300))
	for x := range 900 {
		for y := range 300 {
			m.Set(x, y, color.RGBA{R: uint8(x / 4), G: uint8(y), B: 200, A: 255})
		}
	}
	return png.Encode(w, m)
}

// The original email view shows inline images in place, without horizontal scrolling.
func TestBrowserOriginal(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Originals = pictured{} })
	r := v.Do("", &desk.IngestMail{
		Group:      "reference",
		DedupeKey:  "1",
		Department: "reference",
		From:       "mara@patron.example",
		FromName:   "Mara Test",
		Subject:    "Error",
		Text:       "I see this:\n\n[picture: shot.png]\n\nWhat now?",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthFail,
		Blob:       strings.Repeat("ef", 32),
		BlobSize:   12,
		BodyHash:   "1",
		Files: []desk.MailFile{{Name: "shot.png", Type: "image/png", Size: 22_000}, {
			Name:    "run.exe",
			Type:    "application/octet-stream",
			Size:    1,
			Flagged: true,
		}},
	})

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/tickets")
	s.WaitFor(`$("table")`)
	s.CheckLayout("held in the list")
	s.Open(fmt.Sprintf("/tickets/%d", r.Ticket))
	s.WaitFor(`$(".thread")`)
	s.CheckLayout("held ticket")
	s.Click(".entry-menu summary")
	s.Click(`.entry-menu a[href$="/original"]`)
	s.WaitFor(`$(".mail-page img") && $(".mail-page img").naturalWidth === 900`)
	s.CheckLayout("original")
	if !s.EvalBool(`$(".mail-page img").getBoundingClientRect().top > $(".mail-page .para").getBoundingClientRect().top && document.documentElement.scrollWidth <= innerWidth`) {
		t.Error("the picture is not below the text, or the page scrolls horizontally")
	}
}
