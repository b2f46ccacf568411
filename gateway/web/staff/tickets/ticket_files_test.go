// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// attachedTo are the names of the files of a ticket's answers.
func attachedTo(l *stafftest.Library, n uint64) (names []string) {
	l.T.Helper()
	entries := l.Entries(n)
	l.Read(func(rd desk.Reader) error {
		for _, e := range entries {
			found, err := rd.AttachedFiles(n, e.N)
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
func TestTicketFilesWithoutJavaScript(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Is there a map?", "mia@example.org")
	ana := l.As("ana")
	at := stafftest.TicketURL(n)
	p := ana.Upload(at+"/files", "file-key-1", "map.pdf", "%PDF-1.7")
	if p.Status != http.StatusSeeOther {
		t.Fatalf("got %d %s, want 303", p.Status, p.Text())
	}

	ana.Upload(at+"/files", "file-key-1", "map.pdf", "%PDF-1.7")
	p = ana.Get(at)
	if strings.Count(p.Body, "data-file=") != 1 {
		t.Error("a retried upload did not leave exactly one file")
	}

	p.AssertContains(t, http.StatusOK, "Attached: map.pdf", "map.pdf 8 bytes")
	file := p.Value("file")
	ana.PostAndFollow(at+"/reply", "key", "reply-key-01", "text", "Here it is.", "file", file).AssertContains(t, http.StatusOK, "Here it is.", "map.pdf")
	e := l.Entries(n)

	l.Read(func(rd desk.Reader) error { // colleagues read of it in their XMPP clients
		if got := stafftext.EntryText(rd, "ben", e[len(e)-1]); !strings.Contains(got, "[file: map.pdf") {
			t.Errorf("entry text = %q, want it to name map.pdf", got)
		}
		return nil
	})

	p = ana.PostAndFollow(at+"/entries/"+stafftest.Decimal(e[len(e)-1].N)+"/undo", "key", "undo-key-01")
	if p.Value("file") != file {
		t.Errorf("the draft has lost its file: %s", p.Text())
	}

	// A rejected form is shown again with its text.
	ana.Post(at+"/reply", "key", "reply-key-02", "text", "Words that took long", "cc", "nonsense", "file", file).
		AssertContains(t, http.StatusUnprocessableEntity, "Words that took long", "Cc addresses", "map.pdf")
	ana.Post(at+"/reply", "key", "reply-key-03", "text", "x", "file", url.PathEscape("no such file")).AssertContains(t, http.StatusUnprocessableEntity, "Not sent: the file is no longer available.")
	if got := attachedTo(l, n); len(got) != 0 {
		t.Errorf("attachments = %q, want none", got)
	}
	l.As("dora").Upload(at+"/files", "file-key-2", "map.pdf", "%PDF-1.7").AssertContains(t, http.StatusNotFound)
}

// Attachments can be chosen, pasted and removed. Sending waits for uploads in progress.
func TestBrowserTicketFiles(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("Is there a map?", "mia@patron.example")
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.Click("#open-reply")
	s.WaitFor(`$("#attach")`)
	s.Run(`$("#attach-input").files = ` + webtest.Files("map.pdf", "%PDF-1.7", "old map.pdf", "%PDF-1.7 old") + `.files, $("#attach-input").dispatchEvent(new Event("change"))`)
	s.WaitFor(`all("#attached input[name=file]").length === 2`)
	s.Click(`#attached [aria-label="Remove old map.pdf"]`)
	s.Run(`$("#attach-input").files = ` + webtest.Files("empty.txt", "") + `.files, $("#attach-input").dispatchEvent(new Event("change"))`)
	s.WaitFor(`$(".failed [role=alert]")?.textContent === "Not attached: empty.txt is empty."`)
	s.Run(`$("#text").focus()`)
	s.Press("Here it is.")
	s.CheckBothWidths("ticket files")
	s.Click(".failed button")

	s.Run(`(() => {
		const data = ` + webtest.Files("plan.png", string(webtest.Picture(8))) + `;
		$("#text").dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, bubbles: true, cancelable: true}));
		$("#reply").requestSubmit();
	})()`)

	s.WaitFor(`$(".flash") && $(".flash").textContent.includes("on its way")`)
	if got := attachedTo(v.Library, n); len(got) != 2 {
		t.Errorf("attachments = %q, want 2", got)
	}
}
