// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

func TestExchangeLargeFileGoesAsLink(t *testing.T) {
	scan := strings.Repeat("x", desk.MaxReplyFile)
	upload := func(d *exchangeDesk, name, content string) (status int) {
		d.ticketPage("ana") // signs in
		body := "--b\r\nContent-Disposition: form-data; name=file; filename=" + name + "\r\n\r\n" + content + "\r\n--b--\r\n"
		r := d.newRequest("/tickets/1/files", "multipart/form-data; boundary=b", []byte(body))
		r.Host = d.cfg.HTTP.StaffHost
		r.Header.Set("Accept", "text/html")
		for _, cookie := range d.browsers["ana"].cookies {
			r.AddCookie(cookie)
		}

		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		d.must(response.Body.Close())
		return response.StatusCode
	}
	attaches := func(name, content string, want int) step {
		return func(d *exchangeDesk) {
			if got := upload(d, name, content); got != want {
				d.t.Fatalf("upload of %s: got the status %d, want %d", name, got, want)
			}
		}
	}

	var link *url.URL
	getsLink := func(d *exchangeDesk) {
		m := emailsTo(jon, d.newEmails())[0]
		if len(m.Attachments) != 1 || m.Attachments[0].Name != "form.txt" {
			d.t.Errorf("got the attachments %+v, want only form.txt", m.Attachments)
		}

		var err error
		link, err = url.Parse(regexp.MustCompile(`\S+/f/\S+`).FindString(m.Text))
		d.must(err)
		if status, _, got := d.fetchPublic(link.Host, link.Path); got != scan {
			d.t.Errorf("%s: got the status %d and %d bytes, want the scan", link, status, len(got))
		}
	}
	redactionEndsLink := func(d *exchangeDesk) {
		for _, e := range recordsOf[desk.TicketEntry](d.agingDesk) {
			if e.Ticket == 1 && e.Purpose == desk.MailAnswer && e.Mail != desk.OutUndone {
				d.as("admin", &desk.RedactTicket{Ticket: 1, Entry: e.N})
			}
		}
		d.assertDownload(link.Host, link.Path, http.StatusGone)
	}
	forwardNamesScan := func(d *exchangeDesk) {
		page := d.browsers["ana"].page("/tickets/1?forward=new", nil)
		item := regexp.MustCompile(`value="([^"]+)"[^\n]*scan.txt \(too large to forward\)`).FindStringSubmatch(page)
		if item == nil {
			d.t.Fatalf("got a Forward form that does not name the scan:\n%s", page)
		}
		forwards(url.Values{"text": {"Is it legible?"}, "include": {item[1]}}, "Not forwarded: scan.txt is too large")(d)
	}

	opensWindows := func(d *exchangeDesk) {
		address := func(ticket uint64) string { return fmt.Sprint("t", ticket, "@chat.localhost") }
		d.bot = console.New(d.node.ReplicatedStore(), d.now, console.Options{TicketAddress: address})
	}

	const tooLarge = "Too large to forward: scan.txt"
	const preview = "scan.txt (as a download link) and form.txt"
	runExchanges(t, []exchange{{"scan", []route{atBot}, steps{
		alone, attaches("huge.txt", scan+"x", http.StatusRequestEntityTooLarge),
		attaches("scan.txt", scan, http.StatusSeeOther), attaches("form.txt", "A form", http.StatusSeeOther),
		replyBoxShows("scan.txt goes as a download link"),

		setting("clock.mail_hold", "1m"), anaTypes("Here is the chapter."), anaTypes("!reply", preview), anaTypes("!send", "with 2 files"),
		anaTypes("!undo", "back in your draft"), setting("clock.mail_hold", "1ms"), anaTypes("!reply", preview), anaTypes("!send"),
		gets(jon, "Here is the chapter.", "links to our files don't last: scan.txt"), getsLink,

		forwardNamesScan, anaTypes("!forward "+itTeam+" Is it legible?", tooLarge),
		opensWindows, anaTypes("!forward "+itTeam+" Is it whole?", "It includes:", tooLarge), anaTypes("!forward "+itTeam, tooLarge),
		redactionEndsLink,
	}}})
}
