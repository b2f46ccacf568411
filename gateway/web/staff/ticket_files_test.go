// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/webtest"
)

// attachedTo are the names of the files of a ticket's answers.
func (l *library) attachedTo(n uint64) (names []string) {
	l.t.Helper()
	entries := l.entries(n)
	l.read(func(rd desk.Reader) error {
		for _, e := range entries {
			found, err := rd.Attached(n, e.N)
			if err != nil {
				return err
			}
			for _, f := range found {
				names = append(names, string(e.Mail)+" "+f.Name)
			}
		}
		return nil
	})

	return names
}

// Without JavaScript, a file can be attached to a reply, and stays attached after Undo or a validation
// error.
func TestTicketFilesWithoutScripts(t *testing.T) {
	l := newLibrary(t)
	n := l.openTicket("Is there a map?", "mia@example.org")
	ana := l.as("ana")
	at := ticketURL(n)
	p := ana.upload(at+"/files", "file-key-1", "map.pdf", "%PDF-1.7")
	if p.status != http.StatusSeeOther {
		t.Fatalf("got %d %s, want 303", p.status, p.text())
	}

	ana.upload(at+"/files", "file-key-1", "map.pdf", "%PDF-1.7")
	p = ana.get(at)
	if strings.Count(p.body, "data-file=") != 1 {
		t.Error("an upload that is sent again becomes another file")
	}

	p.assertContains(t, http.StatusOK, "Attached: map.pdf", "map.pdf 1 kB")
	file := p.value("file")
	ana.postAndFollow(at+"/reply", "key", "reply-key-01", "text", "Here it is.", "file", file).assertContains(t, http.StatusOK, "Here it is.", "map.pdf")
	e := l.entries(n)

	l.read(func(rd desk.Reader) error { // colleagues read of it in their XMPP clients
		if got := console.EntryText(rd, "ben", e[len(e)-1]); !strings.Contains(got, "[file: map.pdf") {
			t.Errorf("entry text = %q, want it to name map.pdf", got)
		}
		return nil
	})

	p = ana.postAndFollow(at+"/entries/"+decimal(e[len(e)-1].N)+"/undo", "key", "undo-key-01")
	if p.value("file") != file {
		t.Errorf("the draft has lost its file: %s", p.text())
	}

	// What isn't taken comes back with its text.
	ana.post(at+"/reply", "key", "reply-key-02", "text", "Words that took long", "cc", "nonsense", "file", file).
		assertContains(t, http.StatusUnprocessableEntity, "Words that took long", "Cc addresses", "map.pdf")
	ana.post(at+"/reply", "key", "reply-key-03", "text", "x", "file", url.PathEscape("no such file")).assertContains(t, http.StatusUnprocessableEntity, "Not sent: the file is no longer available.")
	if got := l.attachedTo(n); len(got) != 0 {
		t.Errorf("attached: %q", got)
	}
	l.as("dora").upload(at+"/files", "file-key-2", "map.pdf", "%PDF-1.7").assertContains(t, http.StatusNotFound)
}

// Attachments can be chosen, pasted and removed. Sending waits for uploads in progress.
func TestBrowserTicketFiles(t *testing.T) {
	v := newLive(t)
	n := v.openTicket("Is there a map?", "mia@patron.example")
	s := newScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.signIn("ana")
	s.open(ticketURL(n))
	s.click("#open-reply")
	s.waitFor(`$("#attach")`)
	s.run(`$("#attach-input").files = ` + webtest.Files("map.pdf", "%PDF-1.7", "old map.pdf", "%PDF-1.7 old") + `.files, $("#attach-input").dispatchEvent(new Event("change"))`)
	s.waitFor(`all("#attached input[name=file]").length === 2`)
	s.click(`#attached [aria-label="Remove old map.pdf"]`)
	s.run(`$("#attach-input").files = ` + webtest.Files("empty.txt", "") + `.files, $("#attach-input").dispatchEvent(new Event("change"))`)
	s.waitFor(`$(".failed [role=alert]")?.textContent === "Not attached: empty.txt is empty."`)
	s.run(`$("#text").focus()`)
	s.press("Here it is.")
	s.checkBothWidths("ticket files")
	s.click(".failed button")

	s.run(`(() => {
		const data = ` + webtest.Files("plan.png", string(webtest.Picture(8))) + `;
		$("#text").dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, bubbles: true, cancelable: true}));
		$("#reply").requestSubmit();
	})()`)

	s.waitFor(`$(".flash") && $(".flash").textContent.includes("on its way")`)
	if got := v.attachedTo(n); len(got) != 2 {
		t.Errorf("attachments = %q, want 2", got)
	}
}
