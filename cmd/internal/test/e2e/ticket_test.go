// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/web/webtest"
	"refdesk/gateway/xmpp/xmpptest"
)

// These tests are a stretch of a library's day with nothing mocked: the binary, browsers, XMPP clients, mail servers and mail
// programs that people use.

// mailed is a desk whose tickets go out by Postfix and come in from a mailbox at Dovecot.
type mailed struct {
	*runningDemo
	box  *mailtest.Dovecot
	post *mailtest.Postfix
}

func startMailed(t *testing.T, flags ...string) *mailed {
	t.Helper()
	return startMailedOn(t, 1, flags...)
}

// startMailedOn starts it with more nodes.
func startMailedOn(t *testing.T, nodes int, flags ...string) *mailed {
	t.Helper()
	box := mailtest.StartDovecot(t)
	post := mailtest.StartPostfix(t, box, "")
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("deskpw\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var own []string
	for _, s := range []string{
		"mail.domain=desk.test", "mail.tls=none", "mail.server=" + mailtest.Loopback(post.MX),
		"mail.imap=" + mailtest.Loopback(box.IMAP), "mail.imap_user=desk", "mail.imap_password_file=" + password, "clocks.mail_hold=1s",
	} {
		own = append(own, "--set", s)
	}
	return &mailed{start(t, nodes, append(own, flags...)...), box, post}
}

// got waits until a mailbox holds n mails and returns the newest.
func (m *mailed) got(name string, n int) *mail.Message {
	m.T.Helper()
	testenv.Eventually(m.T, fmt.Sprintf("%s has %d mails", name, n), func() bool { return len(m.box.Mails(name, "")) >= n })
	mails := m.box.Mails(name, "")
	if len(mails) != n {
		m.T.Fatalf("%s has %d mails, want %d", name, len(mails), n)
	}
	var newest *mail.Message // by its place in the thread: two may come within a second
	for _, raw := range mails {
		got := mail.Parse(m.T.Context(), strings.NewReader(raw))
		if newest == nil || len(got.References) >= len(newest.References) {
			newest = got
		}
	}
	return newest
}

var ticketNumber = regexp.MustCompile(`(?i)ticket (\d+)`)

// A chat becomes a ticket, continues by email in both directions and is found by search.
func TestChatBecomesTicket(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := startMailed(t)
	r := m.runningDemo
	bot := "desk@" + r.ChatDomain
	ana := onProfanity{xmpptest.StartProfanity(t, r.Login("ana", 0))}
	ben := onSlixmpp{xmpptest.StartSlixmpp(t, r.Login("ben", 0))}
	page := startBrowser(t, r.HTTP)
	page.openWidget()
	page.ask("Have you the 1921 survey map of Willowmere?")

	number := numberIn(t, ben.waitMessage(bot, "1921 survey"))
	ana.waitMessage(bot, xmpptest.Ring(number))
	ana.Say(bot, number)
	page.waitPhase("talking")
	ben.waitMessage(bot, number+" has been answered by Ana")
	chat := "c" + number + "@" + r.ChatDomain
	ana.waitMessage(chat, "1921 survey map")

	r.Until("the FAQs can be searched", func() error {
		if !strings.Contains(get(t, r.HTTP+"/faq?q=books+borrow"), "How many books can I borrow?") {
			return errors.New("not found")
		}
		return nil
	})
	ana.Say(chat, "!faq how many books can I borrow")
	ana.waitMessage(chat, "How many books can I borrow?")
	ana.Say(chat, "!faq 1")
	page.wait("the FAQ's answer", `[...$("lines").children].some((l) => !l.classList.contains("patron") && l.textContent.includes("20 books"))`)

	ana.Say(chat, "!ticket Survey map of 1921")
	ana.waitMessage(chat, "address")
	page.wait("the page asks for an address", `!$("contact").hidden && $("contact-email").offsetParent`)
	page.typeInto("contact-email", "alice@patron.test")
	page.click(`$("contact").querySelector("button[type=submit]")`)
	page.wait("the address is repeated large", `!$("contact-check").hidden && $("contact-address").textContent === "alice@patron.test"`)
	page.click(`$("contact-yes")`)
	waitMessage := ana.waitMessage(chat, " is now ticket ")
	ticket := lastMatch(t, ticketNumber, waitMessage)

	first := m.got("alice", 1)
	if !strings.Contains(first.Subject, "#"+ticket) || len(first.From) != 1 || !strings.HasSuffix(first.From[0].Addr, "@desk.test") {
		t.Errorf("the first mail is %q from %v", first.Subject, first.From)
	}
	ana.Say(bot, "assign "+ticket+" me")
	ana.waitMessage(bot, "Ticket "+ticket+" is now yours")
	mailtest.Neomutt(t, m.box, m.post, "alice", "It is for a talk on Friday.")
	thread := "t" + ticket + "@" + r.ChatDomain
	ana.waitMessage(thread, "It is for a talk on Friday.")
	ana.Say(thread, "Dear Alice, the map is on shelf 12 and may be copied.")
	ana.waitMessage(thread, "Draft to")
	ana.Say(thread, "!send")
	answer := m.got("alice", 2)
	if !strings.Contains(answer.Text, "shelf 12") || !slices.Contains(answer.References, first.MessageID) || strings.Contains(answer.Text, "!send") {
		t.Errorf("the answer is %q with references %q", answer.Text, answer.References)
	}

	ana.Say(chat, "!close other")
	page.waitPhase("closed")
	r.waitIndexed(t, 0, "survey map", "1921")
	ana.Say(bot, "find survey map")
	ana.waitMessage(bot, "Survey map of 1921")

	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	staff.Do(chromedp.Navigate(r.Staff + "/search?q=" + url.QueryEscape("survey map")))
	for _, want := range []string{"Chat #" + number, "Ticket #" + ticket} {
		staff.wait(want+" is found", `[...document.querySelectorAll(".hit h2")].some((h) => h.textContent.includes(`+quote(want)+`))`)
	}
	staff.Do(chromedp.Navigate(r.Staff + "/tickets/" + ticket))
	for _, want := range []string{"It is for a talk on Friday.", "shelf 12"} {
		staff.wait(want+" is in the ticket", `document.querySelector("main").textContent.includes(`+quote(want)+`)`)
	}
	staff.wait("a file is attached and sent", `document.getElementById("attach-input") && (() => {
		const input = document.getElementById("attach-input");
		input.files = `+webtest.Files("Willowmere 1921.png", string(webtest.Picture(64)))+`.files;
		document.getElementById("text").value = "Here is a copy.";
		input.dispatchEvent(new Event("change"));
		document.getElementById("reply").requestSubmit();
		return true;
	})()`)
	last := m.got("alice", 3)
	if len(last.Attachments) != 1 || last.Attachments[0].Name != "Willowmere 1921.png" || !strings.HasPrefix(last.Text, "Here is a copy.") {
		t.Errorf("the last mail is %q with %+v", last.Text, last.Attachments)
	}
}

// If a patron leaves before the chat is claimed, it becomes a ticket and the next operator is
// notified.
func TestMissedChat(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := startMailed(t, "--set", "clocks.patron_detached=1s", "--set", "clocks.patron_polled=2s", "--set", "clocks.patron_gone=2s")
	r := m.runningDemo
	bot := "desk@" + r.ChatDomain
	listener := xmpptest.StartSendxmpp(t, r.Login("lena", 0)) // the desk is open while somebody is there; nobody looks
	page := startBrowser(t, r.HTTP)
	page.openWidget()
	page.typeInto("name", "Alice Wren")
	page.typeInto("email", "alice@patron.test")
	page.ask("Is there a quiet room for a viva?")
	listener.WaitMessage("quiet room")
	page.Do(chromedp.Navigate("about:blank")) // the patron walks away
	listener.WaitMessage("was missed")

	ana := onProfanity{xmpptest.StartProfanity(t, r.Login("ana", 0))} // her shift begins
	ana.waitMessage(bot, "1 missed chat needs an email reply")
	ana.Say(bot, "tickets")
	ticket := lastMatch(t, regexp.MustCompile(`!(\d+) Alice Wren`), ana.waitMessage(bot, "Unassigned"))
	if got := m.got("alice", 1); !strings.Contains(got.Subject, "#"+ticket) {
		t.Errorf("the mail is %q", got.Subject)
	}
	ana.Say(bot, "missed")
	ana.waitMessage(bot, "now a ticket, unanswered for")
}

// A reply written after the patron closes the page is emailed, and the patron's response reaches the
// same operator.
func TestAnswerAfterThePatronLeft(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := startMailed(t, "--set", "clocks.patron_detached=1s", "--set", "clocks.patron_gone=2s",
		"--set", "clocks.mail_hold=8s") // both messages go in one mail
	r := m.runningDemo
	bot := "desk@" + r.ChatDomain
	ana := onProfanity{xmpptest.StartProfanity(t, r.Login("ana", 0))}
	page := startBrowser(t, r.HTTP)
	page.openWidget()
	page.typeInto("name", "Alice Wren")
	page.typeInto("email", "alice@patron.test")
	page.ask("Have you the 1921 survey map?")
	number := numberIn(t, ana.waitMessage(bot, "1921 survey"))
	ana.Say(bot, number)
	page.waitPhase("talking")
	page.Do(chromedp.Navigate("about:blank"))
	chat := "c" + number + "@" + r.ChatDomain
	ana.waitMessage(chat, "Alice Wren is offline in chat "+number+" and may come back. Until then, your reply will be emailed to alice@patron.test.")
	ana.Say(chat, "The map is on shelf 12.")
	ana.Say(chat, "It may be copied.")
	answer := m.got("alice", 1)
	if !strings.HasPrefix(answer.Text, "The map is on shelf 12.\nIt may be copied.\n") || !strings.Contains(answer.Text, "\n> Have you the 1921") {
		t.Errorf("email: got %q, want both messages above the quoted question", answer.Text)
	}
	mailtest.Neomutt(t, m.box, m.post, "alice", "Thank you, I come on Friday.")
	ticket := lastMatch(t, regexp.MustCompile(`#(\d+)`), answer.Subject)
	ana.waitMessage("t"+ticket+"@"+r.ChatDomain, "I come on Friday.")
}

// An operator handles a whole chat in the browser, without an XMPP client.
func TestChatOnTheBoard(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1, "--set", "clocks.mail_hold=1s")
	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ben"))
	staff.Do(chromedp.Navigate(r.Staff + "/board"))
	staff.wait("the board can start", `$("start") && $("start").offsetParent`)
	staff.click(`$("start")`)
	staff.wait("ben is on", `$("duty").textContent.startsWith("You are on")`)

	page := startBrowser(t, r.HTTP)
	page.openWidget()
	page.ask("Where do I return a book? " + demotest.ManyScripts)
	staff.wait("the board rings", `document.querySelector("[accesskey=t]")`)
	staff.click(`document.querySelector("[accesskey=t]")`)
	page.waitPhase("talking")
	staff.wait("the question is read", `$("pane-lines").textContent.includes("Where do I return a book?")`)
	staff.sayOnBoard("At the desk by the door. " + demotest.ManyScripts)
	page.waitStaffMessage("At the desk by the door. " + demotest.ManyScripts)
	page.say("Thanks! " + demotest.ManyScripts)
	staff.wait("the thanks are read", `$("pane-lines").textContent.includes(`+quote("Thanks! "+demotest.ManyScripts)+`)`)
	staff.sayOnBoard("!note came in a hurry")
	staff.wait("the note is there", `$("pane-lines").textContent.includes("came in a hurry")`)
	staff.sayOnBoard("!close other")
	page.waitPhase("closed")
	for _, l := range page.lines() {
		if strings.Contains(l, "hurry") {
			t.Errorf("the patron reads a note: %q", l)
		}
	}
	number, err := eval[string](staff, `(location.pathname.match(/\d+/) || $("pane-title").textContent.match(/\d+/) || [""])[0]`)
	if err != nil || number == "" {
		t.Fatalf("the pane names no chat: %v", err)
	}
	staff.Do(chromedp.Navigate(r.Staff + "/search?q=return+book"))
	staff.wait("the chat is found", `[...document.querySelectorAll(".hit h2")].some((h) => h.textContent.includes(`+quote("Chat #"+number)+`))`)
}

// signIn fills in the form of the staff pages.
func (b *browser) signIn(o demotest.Operator) {
	b.t.Helper()
	account, _, _ := strings.Cut(o.JID, "@")
	b.typeInto("username", account)
	b.typeInto("password", o.WebPassword)
	b.click(`$("password").form.querySelector("button[type=submit]")`)
	b.wait("signed in", `!$("username") && document.querySelector("nav")`)
}

// click clicks an element as a script does.
func (b *browser) click(element string) {
	b.t.Helper()
	b.wait("there is "+element, element)
	if _, err := eval[bool](b, "("+element+".click(), true)"); err != nil {
		b.t.Fatalf("browser: click %s: %v", element, err)
	}
}

// sayOnBoard writes in the pane of the open chat.
func (b *browser) sayOnBoard(text string) {
	b.t.Helper()
	b.typeInto("pane-text", text)
	b.click(`$("pane-form").querySelector("button[type=submit]")`)
	b.wait("the box is empty again", `$("pane-text").value === ""`)
}

// numberIn returns the chat's number in a ring.
func numberIn(t *testing.T, ring string) string {
	t.Helper()
	number := xmpptest.RungChat(ring)
	if number == "" {
		t.Fatalf("got %q, want a ring", ring)
	}
	return number
}

// lastMatch returns the last number that a pattern finds in what a client shows.
func lastMatch(t *testing.T, pattern *regexp.Regexp, text string) string {
	t.Helper()
	all := pattern.FindAllStringSubmatch(text, -1)
	if len(all) == 0 {
		t.Fatal(errors.New("no " + pattern.String() + " in " + strconv.Quote(text)))
	}
	return all[len(all)-1][1]
}
