// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// Without JavaScript, the chat's owner can send a file. Submitting twice sends it once.
func TestFileForm(t *testing.T) {
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	n := l.OpenChat("p1", "Mia", "Have you a map?")
	ana := l.As("ana")
	ana.Upload("/chats/1/files", "key-00000", "map.pdf", "%PDF-1.7").AssertContains(t, http.StatusForbidden, "Not sent: map.pdf; claim the chat first.")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	if p := ana.Upload("/chats/1/files", "key-00001", "map.pdf", "%PDF-1.7"); p.Status != http.StatusSeeOther || p.Location() != "/chats/1" {
		t.Fatalf("got %d %s, want 303 to /chats/1", p.Status, p.Text())
	}

	ana.Upload("/chats/1/files", "key-00001", "map.pdf", "%PDF-1.7") // pressed twice
	p := ana.Get("/chats/1")
	p.AssertContains(t, http.StatusOK, "Sent: map.pdf", "map.pdf 8 bytes", "Send a file to Mia")
	if n := strings.Count(p.Body, `<a class="file" href="https://files.localhost/f/`); n != 1 {
		t.Errorf("the page links to %d files, want 1", n)
	}

	l.As("lena").Upload("/chats/1/files", "key-00002", "b.pdf", "%PDF-1.7").AssertContains(t, http.StatusConflict, "Not sent: b.pdf; a colleague has this chat.")
	ana.Upload("/chats/1/files", "key-00003", "c.pdf", "").AssertContains(t, http.StatusUnprocessableEntity, "The file is empty.")
}

// Files can be previewed and removed before sending, and stay with their chat. The patron's files are
// shown too.
func TestBrowserBoardFiles(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "What is this mountain?")
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on") && $("#lists .take")`)
	s.Run(`$("#lists .take").click()`) // by script: the list is drawn anew while a hand moves
	s.WaitFor(`$("#pane-attach") && !$("#pane-attach").hidden`)
	picture := string(webtest.Picture(480))
	pick := func(pairs ...string) {
		s.Run(`$("#pane-file").files = ` + webtest.Files(pairs...) + `.files, $("#pane-file").dispatchEvent(new Event("change"))`)
	}
	pick("mountain.png", picture, "notes.txt", "It is the Hornspitze.", "wrong.txt", "For somebody else")
	s.WaitFor(`all("#pane-files li").length === 3 && $("#pane-files img").naturalWidth === 480 && document.activeElement === $("#pane-text")`)
	s.CheckLayout("files-chosen")
	s.Click(`#pane-files li:last-child button`)
	s.WaitFor(`all("#pane-files li").length === 2`)
	if got := v.Transcript(n); len(got) != 1 {
		t.Errorf("transcript before Send = %q, want only the question", got)
	}
	other := v.OpenChat("p2", "Jo", "Hello?")
	s.Click(`#list-waiting [data-chat="` + stafftest.Decimal(other) + `"]`)
	s.WaitFor(`$("#pane-title").textContent.includes("Jo") && all("#pane-files li").length === 0`) // they stay with their chat
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`all("#pane-files li").length === 2`)
	s.Say("This one?")
	s.WaitFor(`all("#pane-lines .mine a.file").length === 2 && !$("#pane-files li") && !$("progress") && $("#pane-lines img").naturalWidth === 480`)
	hash, size, err := v.Blobs.Put(t.Context(), strings.NewReader(picture), desk.MaxFile)
	if err == nil {
		up := files.Upload{ID: "f1", Hash: hash, Name: "my postcard.png", Type: "image/png", Size: uint64(size)}
		_, err = v.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("p1"), Command: up.Command(n)})
	}
	if err != nil {
		t.Fatal(err)
	}
	s.WaitFor(`all("#pane-lines .patron a.file").length === 1`)
	pick("empty.txt", "")
	s.WaitFor(`$("#pane-lines .told.bad")`)

	// Typing the command opens the dialog.
	s.Run(`$("#pane-file").click = () => { document.body.dataset.asked = "1" }`)
	s.Run(`$("#pane-text").focus()`)
	s.Say("!upload")
	s.WaitFor(`document.body.dataset.asked === "1" && $("#pane-text").value === ""`)
	for name, width := range map[string]int64{"narrow": 320, "wide": 1280} {
		s.Do(chromedp.EmulateViewport(width, 800))
		s.Accessible(name, func(scheme string) {
			s.Name = "files-" + scheme
			s.Screenshot(name)
		})
	}
}
