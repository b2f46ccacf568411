// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// reportBrokenLink creates a ticket from a form with a chosen option, free text and a link.
func reportBrokenLink(l *stafftest.Library) uint64 {
	l.DoAsAdmin(&desk.SetCustomField{Department: "reference", PreChat: true, Field: desk.CustomField{Name: "where", Label: "Where are you?", Choices: []string{"At home", "On campus"}}})
	return l.DoAsPatron("p1", &desk.AskQuestion{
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
	l := stafftest.NewLibrary(t)
	n := reportBrokenLink(l)
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "I will ask."})
	l.Do("ana", &desk.AddNote{Ticket: n, Text: "She sounded upset."})
	l.IngestPatronMail("2", "ok thanks, bye", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})

	response := tellBot(l, n, "!forward "+serviceDesk+" Can you check?")
	assertForwarded(t, l.Entries(response.Open)[0].Text,
		[]string{"gives an error", "At home", "docid=alma991", "I will ask.", "ok thanks"}, []string{"Ibis", "page 7", "s3cret", "upset", "Okafor"})
	assertForwarded(t, response.Text, []string{"gives an error", "Link", "1 more item"}, nil)
}

func TestForwardPreselectsTheChat(t *testing.T) {
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	chat := l.DoAsPatron("p1", &desk.OpenChat{
		ID: "1", Department: "reference", Node: "n0", Email: "mara@patron.example", Question: "hello\n\nCard: X17", FieldLines: 1,
	}).Chat
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.DoAsPatron("p1", &desk.PostChatMessage{Chat: chat, ID: "2", Kind: desk.TextMessage, Text: "I get error 403"})
	n := l.Do("ana", &desk.OpenTicket{Chat: chat}).Ticket

	forward := tellBot(l, n, "!forward "+serviceDesk+" Can you check?").Open
	assertForwarded(t, l.Entries(forward)[0].Text, []string{"hello", "error 403"}, []string{"X17"})
}

func TestUseInReplyAndSendFromTheBot(t *testing.T) {
	l := stafftest.NewLibrary(t, withPictures)
	n := l.IngestPatronMail("1", "I get error 403.")
	forward := l.Do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"}).Ticket
	answer := l.Do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "team", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: serviceDesk, Text: "Clear the cookies.", Blob: strings.Repeat("ef", 32), BlobSize: 12,
		Files:      []desk.MailFile{{Name: "steps.png", Type: "image/png", Size: 2000}},
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: forward}},
	})

	ana := l.As("ana")
	ana.Post(stafftest.TicketURL(n)+"/kept", "text", "Dear Mara,", "to", "mara@patron.example", "cc", "tutor@uni.example")
	ana.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, "Use in reply")
	ana.PostAndFollow(fmt.Sprintf("/tickets/%d/entries/%d/use", forward, answer.Entry), "key", "use-key-0001").
		AssertContains(t, http.StatusOK, "Copied to your draft. Check")

	if got, want := tellBot(l, n, "!send").Text, "Cc tutor@uni.example, with steps.png"; !strings.Contains(got, want) || len(attachedTo(l, n)) != 0 {
		t.Fatalf("first !send = %q, want it only to list %q", got, want)
	}
	tellBot(l, n, "!send")
	if e := l.NewestEntry(n); e.Text != "Dear Mara,\n\nClear the cookies." || len(e.Recipients) != 2 || len(attachedTo(l, n)) != 1 {
		t.Errorf("sent %q to %q with %q, want the whole draft", e.Text, e.Recipients, attachedTo(l, n))
	}
}

// openAtLaptopSize signs in as Ana and opens a page.
func openAtLaptopSize(t *testing.T, v *stafftest.Live, path string) *stafftest.Screen {
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Resize(1366, 700)
	s.Open(path)
	return s
}

func TestBrowserReplyBoxShowsItsContents(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := reportBrokenLink(v.Library)
	var files []string
	for i := range 7 {
		v.Do("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: fmt.Sprintf("link%d", i), Text: "Please try the link again."}})
		files = append(files, fmt.Sprintf("Wetland birds, chapter %d.pdf", i), "%PDF-1.7")
	}

	s := openAtLaptopSize(t, v, stafftest.TicketURL(n)+"?write=reply")
	s.Click("#pick-reply")
	s.WaitInView("picker", "#at-hand-list li:nth-child(-n+3)")
	s.WaitInView("picker", ".recipients, #text")
	s.Press(kb.Escape)

	s.TypeIn("#text", strings.Repeat("The article is attached.\n", 60))
	s.Attach(append(files, "empty.txt", "")...)
	s.WaitFor(`all("#attached [name=file]").length === 7`)
	s.Run(`$("#value-tags button[name=tag]").click()`)
	s.WaitFor(`$("#undo") && $("#attached .failed button")`)
	s.Click("#reply .main")
	s.WaitFor(`document.activeElement.textContent === "Leave it out"`)
	s.WaitInView("full", ".recipients, #attached li, #reply .main")
	s.CheckLayout("reply-full")

	s.Press(kb.Enter)
	s.Click("#reply .main")
	s.WaitFor(`document.activeElement === $("#undo-what") && $(".entry.staff")`)
	s.Press(" " + kb.Tab)
	s.WaitFor(`document.activeElement.textContent === "Undo send" && document.activeElement.accessKey === "z"`)
	s.Press(kb.Enter)
	s.WaitFor(`document.activeElement === $("#text") && all("#attached .attached").length === 7 && !$(".entry.staff")`)
	s.WaitInView("undone", ".recipients, #attached li, #reply .main")

	s.Click("#needs-none")
	s.WaitFor(`$("#no-answer") && document.activeElement === $("#messages")`)
}

func TestBrowserUndoReopensTheForwardForm(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := reportBrokenLink(v.Library)
	s := openAtLaptopSize(t, v, stafftest.TicketURL(n)+"?forward=new")
	s.TypeIn("#forward [name=to]", "wrong@uni.example")
	s.TypeIn("#forward textarea", "Can you check?")
	s.Attach("log.txt", "403")
	s.Click("[value=message-1-1-answer-2]")
	s.Press(kb.Escape)
	s.WaitFor(`document.activeElement === $("#open-reply")`)

	const filled = `$("#forward [name=to]")?.value === "wrong@uni.example" && $("#attached .attached") && $(".forward-preview").innerText.includes("Ibis")`
	s.Click("#start-forward")
	s.WaitFor(filled)
	s.Click("#forward .primary")
	s.Click("#undo")
	s.WaitFor(filled + ` && document.activeElement.name === "to" && !$(".side-thread")`)
	s.WaitInView("forward", "#forward :is(.header-field, .included .pick, .attached, .primary)")
	s.CheckLayout("forward-filled")
}

func TestBrowserCreateTicketKeepsItsDraft(t *testing.T) {
	t.Parallel()
	s := openAtLaptopSize(t, stafftest.NewLive(t), "/tickets/new")
	s.TypeIn("#text", "Is there a map?")
	s.TypeIn("#email", "mia@patron.example")
	s.TypeIn("#answer", "Attached.")
	s.Attach("map.pdf", "%PDF-1.7")
	s.Click(".crumb")
	s.WaitFor(`$("#ticket-list")`)

	s.Open("/tickets/new")
	s.WaitFor(`$("#text").value === "Is there a map?" && $("#answer").value === "Attached." && $("#attached .attached")`)
	s.CheckLayout("create-restored")
	s.Click("#new-ticket .main")
	s.WaitFor(`$("#undo") && $(".entry.staff").textContent.includes("map.pdf")`)
	s.Open("/tickets/new")
	s.WaitFor(`$("#text").value === ""`)
}

func TestBrowserPasteKeepsLinksAndNumbers(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := openAtLaptopSize(t, v, stafftest.TicketURL(v.OpenTicket("How?", "mia@patron.example"))+"?write=reply")
	paste := func(html, want string) {
		t.Helper()
		s.Run(fmt.Sprintf(`$("#text").select(), window.data = new DataTransfer(), data.setData("text/html", %q),
			$("#text").dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, cancelable: true}))`, html))
		if got := s.Text(`$("#text").value`); got != want {
			t.Errorf("pasting %s = %q, want %q", html, got, want)
		}
	}

	paste(`<p>Steps:</p> <ol start=3> <li><p>Open <a href="https://a.example/x">the list </a>now.</p> <li value=7>wom*n<ol type=a><li>one<li>two</ol></ol>Done`,
		"Steps:\n\n3. Open the list <https://a.example/x> now.\n7. wom*n\n  a. one\n  b. two\n\nDone")
	paste(`<style>p{}</style><ul><li><a href="https://a.example/">a.example</a><li><a href="#top">Top</a><br><a href="mailto:a@b.example">a@b.example</a></ul>`,
		"- https://a.example/\n- Top\na@b.example")
	s.Run(`$("#formatted").checked = true`)
	paste(`<a href="https://a.example/E_(n)">Emma</a>`, "[Emma](https://a.example/E_%28n%29)")
}

func TestBrowserReplyNamesItsRecipientsOnce(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("May I renew?", "mia@x.test")
	s := openAtLaptopSize(t, v, stafftest.TicketURL(n))
	const warnsOnce = `$("main").innerText.match(/Not verified/g).length === 1`
	s.WaitFor(warnsOnce)
	s.Click("#open-reply")
	s.WaitFor(warnsOnce + ` && $(".column").innerText.match(/mia@x/g).length === 1`)

	s.Click(".recipients summary")
	s.TypeIn("#reply-cc", "first.supervisor@history.uni.example, second.supervisor@history.uni.example")
	s.WaitFor(`$("#send-to").innerText.includes("second.supervisor") && $("#send-to").scrollWidth <= $("#send-to").clientWidth`)
}
