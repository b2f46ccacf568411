// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/console"
	"refdesk/gateway/web/webtest"
)

func (d *agingDesk) assertShows(got string, want ...string) {
	d.t.Helper()
	for _, part := range want {
		if !strings.Contains(got, part) {
			d.t.Errorf("want %q in:\n%s", part, got)
		}
	}
}

// botAt returns a function that types to the bot as Ana, and checks its answer.
func (d *agingDesk) botAt(conversation console.Conversation) func(text, want string) {
	bot := console.New(d.node.ReplicatedStore(), d.now, console.Options{})
	return func(text, want string) {
		d.t.Helper()
		a, err := bot.Handle(d.t.Context(), console.Input{Actor: desk.StaffActor("ana", ""), Conversation: conversation, Body: text})
		d.must(err)
		d.assertShows(a.ForXMPP(), want)
		if strings.Contains(strings.ToLower(a.ForXMPP()), retained.prefix()) {
			d.t.Errorf("the answer to %q repeats a secret: %s", text, a.ForXMPP())
		}
	}
}

// previewAndRedact submits a redaction form, checks its preview, and confirms that with the defaults.
func (d *agingDesk) previewAndRedact(path, field, word string, want ...string) {
	d.t.Helper()
	form := url.Values{field: {word}}
	page := d.staffPage(path, form)
	d.assertShows(page, want...)

	for _, m := range regexp.MustCompile(`name="match-count" value="(\d+)"`).FindAllStringSubmatch(page, 1) {
		form.Set("match-count", m[1])
	}
	d.staffPage(path, form)
}

// assertDownload checks the status of a GET. Requests to the staff host are signed in.
func (d *agingDesk) assertDownload(host, path string, want int) {
	d.t.Helper()
	r := d.newRequest(path, "", nil)
	r.Host = host
	if host == d.cfg.HTTP.StaffHost {
		d.addSession(r)
	}

	response, err := http.DefaultTransport.RoundTrip(r)
	d.must(err)
	d.must(response.Body.Close())
	if response.StatusCode != want {
		d.t.Errorf("GET %s: got %s, want %d", path, response.Status, want)
	}
}

func (d *agingDesk) addSession(r *http.Request) {
	r.Host = d.cfg.HTTP.StaffHost
	for _, cookie := range d.cookies {
		r.AddCookie(cookie)
	}
}

// uploadOnPage uploads a file as a ticket's page does, and returns its ID and link.
func (d *agingDesk) uploadOnPage(ticket uint64, content string) (id, link string) {
	d.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", "scan.txt")
	d.must(err)
	_, err = file.Write([]byte(content))
	d.must(errors.Join(err, form.Close()))

	r := d.newRequest(fmt.Sprintf("/tickets/%d/files", ticket), form.FormDataContentType(), body.Bytes())
	d.addSession(r)
	response, _ := d.send(r)

	var upload struct{ File, URL string }
	d.must(json.Unmarshal([]byte(response), &upload))
	return upload.File, upload.URL
}

// TestSecretsAreRemovedExactly plants secrets in a ticket, a chat and drafts, and removes them on the
// pages and through the bot. They must leave the disk, and the text around them must stay.
func TestSecretsAreRemovedExactly(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	secret := func() string { return d.newMarker(retained, "secret") }

	writer := d.newPatron(openWork)
	writer.redactInTicket(secret)
	chatter := d.newPatron(openWork)
	chatter.redactInChat(secret)
	writer.discardDraftFiles(secret)

	d.assertShows(d.staffPage("/audit?what=redacted", nil),
		fmt.Sprint("redacted text or a file in ticket ", writer.ticket), fmt.Sprint("redacted text or a file in chat ", chatter.chat))
	d.assertGone(retained)
	d.assertConsistent()
}

const (
	beforeRedaction = "Oz and Al also froze 2 dozen books."
	afterRedaction  = "[redacted] and [redacted] also froze 2 dozen books."
)

func (p *patron) redactInTicket(secret func() string) {
	wrapped := []string{secret(), secret()}
	p.sendWithFiles("", beforeRedaction+" Passphrase: "+strings.Join(wrapped, "\n"))
	p.sendWithFiles("", "My PIN is "+secret())
	p.as("admin", &desk.AddNote{Ticket: p.ticket, Text: "Call back"})

	bot := p.botAt(console.Conversation{Ticket: p.ticket})
	bot("!redact last", "!2 Message from")
	bot("!redact 2", "Pick it: !2")
	bot("!2", "Redacted from ticket")
	bot("!redact Al", "!1 Redact whole words only: 1 match")
	bot("!1", "inside longer words")

	page := fmt.Sprint("/tickets/", p.ticket)
	p.previewAndRedact(page+"/redact", "word", "oz", "<mark>Oz</mark> and", "d<mark>oz</mark>en")
	p.previewAndRedact(page+"/redact", "word", strings.Join(wrapped, " "))
	bot("!redact dact", "no message contains")
	p.assertShows(p.staffPage(page, nil), afterRedaction, "Call back")
}

func (p *patron) redactInChat(secret func() string) {
	p.connect("ana")
	p.openChat()
	p.as("ana", &desk.ClaimChat{Chat: p.chat})
	say := func(text string) { p.inChat("messages", map[string]any{"id": p.newID(), "text": text}) }

	files := map[string]*desk.PostFile{}
	lines := map[string]string{}
	for _, name := range []string{"passport.txt", "licence.txt"} {
		hash, size, err := p.node.ReplicatedStore().Files.Put(p.t.Context(), strings.NewReader(secret()), desk.MaxFile)
		p.must(err)
		files[name] = &desk.PostFile{Chat: p.chat, File: p.newID(), Hash: hash, Name: name, Size: uint64(size)}
		lines[name] = fmt.Sprint(p.as("ana", files[name]).MessageNumber)
	}

	wrapped := []string{secret(), secret()}
	say(beforeRedaction + "\n" + strings.Join(wrapped, "\n"))
	p.as("ana", &desk.HoldText{Chat: p.chat, Text: strings.Join(wrapped, " "), Why: "slip"})
	say("My PIN is " + secret())

	bot := p.botAt(console.Conversation{Chat: p.chat})
	bot("!redact last", "!2 The latest message")
	bot("!status", "You")
	bot("!2", "that list has expired")
	bot("!redact last", "!2 The latest message")
	bot("!redact 2", "Pick it: !2")
	bot("!2", "was redacted")
	bot("!redact "+strings.Join(wrapped, " "), "Redacted everywhere")
	bot("!redact Al", "!1 Redact whole words only: 1 match")
	bot("!1", "inside longer words")
	bot("!redact passport.txt", "This deletes 1 file")
	p.assertDownload(p.cfg.HTTP.FilesHost, "/f/"+files["passport.txt"].File, http.StatusOK)
	bot("!1", "Redacted everywhere")

	page := fmt.Sprint("/chats/", p.chat)
	remove := page + "/remove?line=" + lines["licence.txt"]
	p.previewAndRedact(page+"/do/redact", "text", "oz", "<mark>Oz</mark> and", "d<mark>oz</mark>en")
	p.assertShows(p.staffPage(page, nil), afterRedaction, remove)
	ticket := p.as("ana", &desk.OpenTicket{Chat: p.chat}).Ticket
	p.assertShows(p.staffPage(fmt.Sprint("/tickets/", ticket), nil), remove)
	p.assertShows(p.staffPage(remove, nil), "Remove file", "licence.txt")
	p.staffPage(page+"/do/redact", url.Values{"line": {lines["licence.txt"]}})
	for _, f := range files {
		p.assertDownload(p.cfg.HTTP.FilesHost, "/f/"+f.File, http.StatusGone)
	}

	preview := p.staffPage(page+"/do/redact", url.Values{"text": {"roz"}})
	p.assertShows(p.staffPage(page, nil), "froze")
	p.staffPage(page+"/do/redact", webtest.ReadForm(p.t, preview, page+"/do/redact").With(url.Values{"in-words": {"1"}}))
	p.assertShows(p.staffPage(page, nil), "f[redacted]e")
}

func (p *patron) discardDraftFiles(secret func() string) {
	public := p.cfg.HTTP.FilesHost
	staff := p.cfg.HTTP.StaffHost
	var version uint64
	save := func(noteFiles ...string) {
		version = p.as("admin", &desk.SaveDraft{Ticket: p.ticket, Version: version, NoteFiles: noteFiles}).Seq
	}

	discarded, discardedLink := p.uploadOnPage(p.ticket, secret())
	restored, restoredLink := p.uploadOnPage(p.ticket, "a map")
	p.assertDownload(public, "/f/"+discarded, http.StatusNotFound)
	save(discarded, restored)
	p.assertDownload(public, "/f/"+discarded, http.StatusNotFound)
	p.assertDownload(staff, discardedLink, http.StatusOK)

	save()
	save(restored)
	p.assertDownload(public, "/f/"+discarded, http.StatusNotFound)
	p.assertDownload(staff, discardedLink, http.StatusNotFound)

	dropped, _ := p.uploadOnPage(p.ticket, secret())
	p.as("admin", &desk.AddToDraft{Ticket: p.ticket, Files: []string{dropped, restored}})
	p.staffPage(fmt.Sprintf("/tickets/%d/draft", p.ticket), url.Values{})
	p.assertDownload(public, "/f/"+dropped, http.StatusGone)

	p.advance(2 * time.Hour)
	p.assertDownload(public, "/f/"+discarded, http.StatusGone)
	p.assertDownload(staff, restoredLink, http.StatusOK)
}
