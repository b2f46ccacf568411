// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Staff can redact their own last message by command or dialog, without removing the patron's newer
// one.
func TestBrowserRedactsTheLineThatWasMeant(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Gita", "Is my book there?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Your card is 21234."})
	v.PostAsPatron("p1", n, "l2", "Who is this for?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`$("#pane-lines").textContent.includes("Who is this for?")`)
	s.Say("!redact last")
	s.WaitFor(`$("#pane-lines").textContent.includes("The latest message, by Gita")`)
	s.CheckLayout("redact")
	s.Say("!1")
	s.WaitFor(`!$("#pane-lines").textContent.includes("21234") && $("#pane-lines").textContent.includes("Who is this for?")`)

	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Sorry, that was for somebody else: 4711."})
	v.PostAsPatron("p1", n, "l3", "Never mind.")
	s.WaitFor(`$("#pane-lines").textContent.includes("Never mind.")`)
	s.Click("#pane-do summary")
	s.Click("[data-command=redact]")
	s.WaitFor(`$("#dock-form select")`)
	s.Run(`$("#dock-form select").value = [...$("#dock-form select").options].find((o) => o.text.startsWith("Your last message")).value`)
	s.CheckLayout("redact-form")
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`!$("#pane-lines").textContent.includes("4711") && $("#pane-lines").textContent.includes("Never mind.")`)
}

func TestBrowserPreviewsRedaction(t *testing.T) {
	t.Parallel()
	const text = "Ed returned the damaged book on Monday, but the catalogue still lists it as a loan to Ed."
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Gita", text)
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.PostAsPatron("p1", n, "l2", "Thanks")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`$("#pane-lines").textContent.includes("Thanks")`)

	s.Choose("redact")
	s.Click("#dock-form input")
	s.Press("Ed")
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`all("#dock-form mark").length === 4`)
	s.CheckLayout("redact-preview")
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`$("#pane-lines").textContent.includes("[redacted] returned the damaged") && !$("#dock-form form")`)

	s.Say("!redact logue")
	s.WaitFor(`all("#dock-form mark").length === 1`)
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`$("#dock-form").textContent.includes("All matches are inside")`)
	s.Click("#dock-form [type=checkbox]")
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`$("#pane-lines").textContent.includes("cata[redacted]") && !$("#dock-form form")`)

	s.Run(`$('.remove-line[tabindex="0"]').focus()`)
	s.Press(kb.ArrowUp)
	s.WaitFor(`document.activeElement === $(".remove-line")`)
	s.CheckLayout("redact-remove")

	s.Open("/chats/" + stafftest.Decimal(n))
	s.CheckLayout("redact-transcript")
	s.Click("#transcript .remove-line")
	s.WaitFor(`$("main .fixed")`)
	s.Click("main form .main")
	s.WaitFor(`$("#transcript") && !$("#transcript").textContent.includes("Monday")`)

	s.Open(stafftest.TicketURL(v.OpenTicket(text, "gita@example.org")) + "/redact")
	s.Click("#word")
	s.Press("Ed")
	s.Click("main form .main")
	s.WaitFor(`$("main mark")`)
	s.CheckLayout("redact-ticket-preview")
	s.Click("main form .danger")
	s.WaitFor(`$(".thread")?.textContent.includes("[redacted] returned the damaged")`)
}

func TestBrowserLimitsRedactionToOneTicket(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("My PIN is 8841", "gita@example.org")
	v.Do("ana", &desk.MergeTickets{Ticket: v.OpenTicket("Is room 8841 free?", "bo@example.org"), Into: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")

	s.Open(stafftest.TicketURL(n) + "/redact")
	s.Click("#word")
	s.Press(`"8841"`)
	s.Click("main form .main")
	s.WaitFor(`$("main mark")`)
	s.Click("[name=this-ticket]")
	s.CheckLayout("redact-this-ticket")
	s.Click("main form .danger")
	s.WaitFor(`["PIN is [redacted]", "room 8841", "still has it"].every((text) => document.body.textContent.includes(text))`)
}

func TestBrowserNamesSoleOriginals(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.Do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "long", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: "mara@patron.example", Subject: "PIN 8841", Text: "It is 8841", Truncated: true, Blob: strings.Repeat("a", 64),
	}).Ticket
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")

	s.Open(stafftest.TicketURL(n) + "/redact?entry=1")
	s.WaitFor(`$("main fieldset").textContent.includes("stored nowhere else")`)
	s.CheckLayout("redact-sole-original")
	s.Click("#word")
	s.Press("8841")
	s.Click("main form .main")
	s.WaitFor(`all("main mark").length === 2 && $("main form").textContent.includes("stored nowhere else")`)
}
