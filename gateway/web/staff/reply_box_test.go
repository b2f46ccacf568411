// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/webtest"
)

func (s *screen) attach(namesAndContents ...string) {
	s.t.Helper()
	s.run(`$("#attach-input").files = ` + webtest.Files(namesAndContents...) + `.files, $("#attach-input").dispatchEvent(new Event("change"))`)
}

// reportBrokenLink creates a ticket from a form with a chosen option, free text and a link.
func (l *library) reportBrokenLink() uint64 {
	l.doAsAdmin(&desk.SetCustomField{Department: "reference", PreChat: true, Field: desk.ClosingField{Name: "where", Label: "Where are you?", Choices: []string{"At home", "On campus"}}})
	return l.doAsPatron("p1", &desk.AskQuestion{
		ID: "1", Department: "reference", Name: "Mara Okafor", Email: "mara@patron.example", FieldLines: 4,
		Question: "This link gives an error\n\nWhere are you? At home\nCitation: Ibis 12(3)\n  page 7\nLink: https://find.example/record?docid=alma991&token=s3cret",
	}).Ticket
}

func assertForwarded(t *testing.T, got string, included, omitted []string) {
	t.Helper()
	for _, text := range slices.Concat(included, omitted) {
		if count, want := strings.Count(got, text), slices.Contains(included, text); count > 1 || (count == 1) != want {
			t.Errorf("the forward has %q %d times, want it included: %v\n%s", text, count, want, got)
		}
	}
}

func TestForwardPreselectsTheConversationAndLink(t *testing.T) {
	l := newLibrary(t)
	n := l.reportBrokenLink()
	l.do("ana", &desk.ReplyTicket{Ticket: n, Text: "I will ask."})
	l.do("ana", &desk.NoteTicket{Ticket: n, Text: "She sounded upset."})
	l.ingestPatronMail("2", "ok thanks, bye", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})

	answer := l.tellBot(n, "!forward "+serviceDesk+" Can you check?")
	assertForwarded(t, l.entries(answer.Open)[0].Text,
		[]string{"gives an error", "At home", "docid=alma991", "I will ask.", "ok thanks"}, []string{"Ibis", "page 7", "s3cret", "upset", "Okafor"})
	assertForwarded(t, answer.Text, []string{"gives an error", "Link", "1 more item"}, nil)
}

func TestForwardPreselectsTheChat(t *testing.T) {
	l := newLibrary(t)
	if err := l.store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	chat := l.doAsPatron("p1", &desk.OpenChat{
		ID: "1", Department: "reference", Node: "n0", Email: "mara@patron.example", Question: "hello\n\nCard: X17", FieldLines: 1,
	}).Chat
	l.do("ana", &desk.ClaimChat{Chat: chat})
	l.doAsPatron("p1", &desk.PostLine{Chat: chat, ID: "2", Kind: desk.TextLine, Text: "I get error 403"})
	n := l.do("ana", &desk.OpenTicket{Chat: chat}).Ticket

	forward := l.tellBot(n, "!forward "+serviceDesk+" Can you check?").Open
	assertForwarded(t, l.entries(forward)[0].Text, []string{"hello", "error 403"}, []string{"X17"})
}

func TestUseInReplyAndSendFromTheBot(t *testing.T) {
	l := newLibrary(t, withPictures)
	n := l.ingestPatronMail("1", "I get error 403.")
	forward := l.do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
	answer := l.do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "team", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: serviceDesk, Text: "Clear the cookies.", Blob: strings.Repeat("ef", 32), BlobSize: 12,
		Files:      []desk.MailFile{{Name: "steps.png", Type: "image/png", Size: 2000}},
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: forward}},
	})

	ana := l.as("ana")
	ana.post(ticketURL(n)+"/kept", "text", "Dear Mara,", "to", "mara@patron.example", "cc", "tutor@uni.example")
	ana.get(ticketURL(n)).assertContains(t, http.StatusOK, "Use in reply")
	ana.postAndFollow(fmt.Sprintf("/tickets/%d/entries/%d/use", forward, answer.Entry), "key", "use-key-0001").
		assertContains(t, http.StatusOK, "Copied to your draft. Check")

	if got, want := l.tellBot(n, "!send").Text, "Cc tutor@uni.example, with the file steps.png"; !strings.Contains(got, want) || len(l.attachedTo(n)) != 0 {
		t.Fatalf("first !send = %q, want it only to list %q", got, want)
	}
	l.tellBot(n, "!send")
	if e := l.newestEntry(n); e.Text != "Dear Mara,\n\nClear the cookies." || len(e.Recipients) != 2 || len(l.attachedTo(n)) != 1 {
		t.Errorf("sent %q to %q with %q, want the whole draft", e.Text, e.Recipients, l.attachedTo(n))
	}
}

func TestReplyBoxAtFeatureLevel7(t *testing.T) {
	store := desktest.NewStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	l := libraryAtLevel(t, store, 7)
	n := l.ingestPatronMail("1", "Is there a map?")
	at := ticketURL(n)
	ana := l.as("ana")

	uploaded := ana.upload(at+"/files", "file-key-1", "map.pdf", "%PDF-1.7")
	file := ana.get(strings.TrimSuffix(uploaded.location(), "#head-reply")).value("file")
	ana.post(at+"/kept", "text", "Attached.", "file", file).assertContains(t, http.StatusOK)
	ana.postAndFollow(at+"/reply", "text", "Attached.", "file", file).assertContains(t, http.StatusOK, "Undo send", "map.pdf")
	ana.postAndFollow(at+"/entries/"+decimal(l.newestEntry(n).N)+"/undo").assertContains(t, http.StatusOK, "without any files", "Attached.")

	ana.post(at+"/reply", "ticks", "1", "forwards", "1", "cc", serviceDesk, "text", "Have we?").assertContains(t, http.StatusOK, "Not sent yet", "Have we?")
	ana.postAndFollow(at+"/forward", "to", serviceDesk, "text", "Have we?", "from-reply", "1").assertContains(t, http.StatusOK, "Forwarded to")
}

// openAtLaptopSize signs in as Ana and opens a page.
func openAtLaptopSize(t *testing.T, v *live, path string) *screen {
	s := newScreen(t, v)
	s.signIn("ana")
	s.resize(1366, 700)
	s.open(path)
	return s
}

// waitInView waits until a selector has matches, and none of them is scrolled away or covered.
func (s *screen) waitInView(state, selector string) {
	s.t.Helper()
	s.waitFor(fmt.Sprintf(`$(%q) && all(%[1]q).every(%s)`, selector, inWindow))
	s.screenshot("laptop-" + state)
}

func TestBrowserReplyBoxShowsItsContents(t *testing.T) {
	v := newLive(t)
	n := v.reportBrokenLink()
	var files []string
	for i := range 7 {
		v.do("ana", &desk.SetCanned{Canned: desk.Canned{Owner: "ana", Name: fmt.Sprintf("link%d", i), Text: "Please try the link again."}})
		files = append(files, fmt.Sprintf("Wetland birds, chapter %d.pdf", i), "%PDF-1.7")
	}

	s := openAtLaptopSize(t, v, ticketURL(n)+"?write=reply")
	s.click("#pick-reply")
	s.waitInView("picker", "#at-hand-list li:nth-child(-n+3)")
	s.waitInView("picker", ".recipients, #text")
	s.press(kb.Escape)

	s.typeIn("#text", strings.Repeat("The article is attached.\n", 60))
	s.attach(append(files, "empty.txt", "")...)
	s.waitFor(`all("#attached [name=file]").length === 7`)
	s.click("#reply .main")
	s.waitFor(`document.activeElement.textContent === "Leave it out"`)
	s.waitInView("full", ".recipients, #attached li, #reply .main")
	s.checkLayout("reply-full")

	s.press(kb.Enter)
	s.click("#reply .main")
	s.waitFor(`document.activeElement.textContent === "Undo send" && document.activeElement.accessKey === "z"`)
	s.press(kb.Enter)
	s.waitFor(`document.activeElement === $("#text") && all("#attached .attached").length === 7 && !$(".entry.staff")`)
	s.waitInView("undone", ".recipients, #attached li, #reply .main")

	s.click("#needs-none")
	s.waitFor(`$("#no-answer") && document.activeElement === $("#text")`)
}

func TestBrowserUndoReopensTheForwardForm(t *testing.T) {
	v := newLive(t)
	n := v.reportBrokenLink()
	s := openAtLaptopSize(t, v, ticketURL(n)+"?forward=new")
	s.typeIn("#forward [name=to]", "wrong@uni.example")
	s.typeIn("#forward textarea", "Can you check?")
	s.attach("log.txt", "403")
	s.click("[value=message-1-1-answer-2]")
	s.press(kb.Escape)
	s.waitFor(`document.activeElement === $("#open-reply")`)

	const filled = `$("#forward [name=to]")?.value === "wrong@uni.example" && $("#attached .attached") && $(".forward-preview").innerText.includes("Ibis")`
	s.click("#start-forward")
	s.waitFor(filled)
	s.click("#forward .primary")
	s.click("#undo")
	s.waitFor(filled + ` && document.activeElement.name === "to" && !$(".side-thread")`)
	s.waitInView("forward", "#forward :is(.header-field, .included .pick, .attached, .primary)")
	s.checkLayout("forward-filled")
}

func TestBrowserCreateTicketKeepsItsDraft(t *testing.T) {
	s := openAtLaptopSize(t, newLive(t), "/tickets/new")
	s.typeIn("#text", "Is there a map?")
	s.typeIn("#email", "mia@patron.example")
	s.typeIn("#answer", "Attached.")
	s.attach("map.pdf", "%PDF-1.7")
	s.click(".crumb")
	s.waitFor(`$("#ticket-list")`)

	s.open("/tickets/new")
	s.waitFor(`$("#text").value === "Is there a map?" && $("#answer").value === "Attached." && $("#attached .attached")`)
	s.checkLayout("create-restored")
	s.click("#new-ticket .main")
	s.waitFor(`$("#undo") && $(".entry.staff").textContent.includes("map.pdf")`)
	s.open("/tickets/new")
	s.waitFor(`$("#text").value === ""`)
}

func TestBrowserPasteKeepsLinksAndNumbers(t *testing.T) {
	v := newLive(t)
	s := openAtLaptopSize(t, v, ticketURL(v.openTicket("How?", "mia@patron.example"))+"?write=reply")
	paste := func(html, want string) {
		t.Helper()
		s.run(fmt.Sprintf(`$("#text").select(), window.data = new DataTransfer(), data.setData("text/html", %q),
			$("#text").dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, cancelable: true}))`, html))
		if got := s.text(`$("#text").value`); got != want {
			t.Errorf("pasting %s = %q, want %q", html, got, want)
		}
	}

	paste(`<p>Steps:</p> <ol start=3> <li><p>Open <a href="https://a.example/x">the list </a>now.</p> <li value=7>wom*n<ol type=a><li>one<li>two</ol></ol>Done`,
		"Steps:\n\n3. Open the list <https://a.example/x> now.\n7. wom*n\n  a. one\n  b. two\n\nDone")
	paste(`<style>p{}</style><ul><li><a href="https://a.example/">a.example</a><li><a href="#top">Top</a><br><a href="mailto:a@b.example">a@b.example</a></ul>`,
		"- https://a.example/\n- Top\na@b.example")
	s.run(`$("#formatted").checked = true`)
	paste(`<a href="https://a.example/E_(n)">Emma</a>`, "[Emma](https://a.example/E_%28n%29)")
}
