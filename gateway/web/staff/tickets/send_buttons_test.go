// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const holdingText = "We are looking into this."

func saveHoldingReply(l *stafftest.Library) {
	l.Do("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "looking", Text: holdingText, Holding: true}})
}

// openAskingTicket creates a ticket of Ana's that asks whether it was answered.
func openAskingTicket(l *stafftest.Library) uint64 {
	saveHoldingReply(l)
	mail, n := l.QueueReply("The lift is broken", holdingText, stafftest.SystemMailBody)
	l.ClaimMail(mail)
	l.Do("", &desk.MailSent{ID: mail, Term: l.Store.Term})

	l.AdvanceClock((desk.DefaultCloseAfter + 1) * 24 * time.Hour)
	for more := true; more; {
		more = l.Do("", &desk.Expire{}).Value == desk.ResultMore
	}
	return n
}

func TestBotAsksAndConfirmsWhetherAnswered(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := openAskingTicket(l)
	l.As("ana").Get("/tickets?whose=mine").AssertContains(t, http.StatusOK, "Was this answered?")

	l.Read(func(rd desk.Reader) error {
		asked := desk.Event{Kind: desk.TicketChanged, Ticket: n, Value: desk.ValueAnswerCheck}
		if got := stafftext.EventForXMPP(rd, "ana", asked).Text; !strings.Contains(got, "Close it as answered, at the bot: !close 1") {
			t.Errorf("the bot tells Ana %q, want the question", got)
		}
		return nil
	})

	for _, step := range [][2]string{
		{"!tickets", "was this answered?"},
		{"!reopen", "open again"},
		{"!email pat@gmial.com", "looks misspelt"},
		{"!email pat@gmail", "looks incomplete"},
		{"It works again.", "looks incomplete"},
		{"!send", "Status: waiting for patron"},
		{"!forward estates@uni Any news?", "looks incomplete"},
	} {
		if got := tellBot(l, n, step[0]).ForXMPP(); !strings.Contains(got, step[1]) {
			t.Errorf("%s = %q, want it to contain %q", step[0], got, step[1])
		}
	}
}

func TestBrowserAnswerCheck(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	openAskingTicket(v.Library)
	s := openAtLaptopSize(t, v, "/tickets?whose=mine")
	s.WaitFor(`$("tbody").textContent.includes("Was this answered?") && !$(".overdue")`)
	s.CheckLayout("check-list")
	s.Click("tbody a")
	s.WaitFor(`$("#answer-check")`)
	s.CheckLayout("check")

	for _, status := range []string{"closed", "open"} {
		s.Click("#answer-check [value=" + status + "]")
		s.WaitFor(`!$("#answer-check") && $("#value-state summary").textContent.toLowerCase() === "` + status + `"`)
		s.Click("#undo")
		s.WaitFor(`$("#answer-check")`)
	}
}

func TestBrowserSendButtons(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	saveHoldingReply(v.Library)
	s := openAtLaptopSize(t, v, stafftest.TicketURL(v.OpenTicket("The lift is broken", "mia@patron.example"))+"?write=reply")
	undoAfter := func(confirmation string) {
		t.Helper()
		s.WaitFor(`document.activeElement === $("#undo-what") && $("#undo-what").textContent.includes("` + confirmation + `")`)
		s.Click("#undo")
		s.WaitFor(`document.activeElement?.id === "text"`)
	}

	s.TypeIn("#text", "It works again.")
	s.Enter(chromedp.ModifierCtrl)
	undoAfter("counts as answered")

	s.Click(".send-buttons summary")
	s.WaitInView("send-menu", "#send-to, .send-buttons button[name=state]")
	s.Click("#reply button[value=closed]")
	undoAfter("is closed")

	s.TypeIn("#text", "Dear Mia,\n"+holdingText)
	s.WaitFor(`$("#reply .main").textContent === "Send and keep open"`)
	s.Enter(chromedp.ModifierCtrl)
	undoAfter("stays open")

	s.Click(".recipients summary")
	s.WaitFor(`document.activeElement.id === "reply-cc"`)
	s.TypeIn("#reply-cc", "Tutor <tutor@gmail>")
	s.Click("#reply button[value=pending]")
	s.WaitFor(`$(".address-warning")?.textContent.startsWith("tutor@gmail") && $("#send-to").textContent.includes("tutor@gmail")`)
	s.CheckLayout("send-buttons")

	// The button still counts if Send has to wait for an upload.
	s.Run(`$("#attach-input").addEventListener("change", () => $("#reply button[value=pending]").click())`)
	s.Attach("plan.txt", "Use the ramp.")
	undoAfter("counts as answered")
}

func TestBrowserRewrittenHoldingReply(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	saveHoldingReply(v.Library)
	n := v.OpenTicket("The lift is broken", "mia@patron.example")
	page := stafftest.TicketURL(n) + "?write=reply"
	s := openAtLaptopSize(t, v, page)

	s.Click("#pick-reply")
	s.Click(`#at-hand-list .choice[title="` + holdingText + `"]`)
	s.Run(`$("#text").select(), document.execCommand("insertText", false, "Estates will come by.")`)
	s.WaitFor(`$("#reply .main").textContent === "Send and keep open"`)

	s.Click("#reply button[value=pending]")
	s.WaitFor(`$("#undo-what")`)
	s.Click("#undo")
	s.WaitFor(`$("#text")?.value === "Estates will come by." && $("#reply .main").textContent === "Send and keep open"`)

	s.Click("#throw-away")
	s.TypeIn("#text", "It works again.")
	s.WaitFor(`$("#reply .main").textContent === "Send as answered"`)
}

func TestBrowserSavedReplyTagsAndSelectsSendButton(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	saveHoldingReply(v.Library)
	v.As("ana").PostBlankAndFollow("/replies", "name", "fixed", "text", "It works again.", "tags", "printing, lifts", "status", "closed")
	n := v.OpenTicket("The lift is broken", "mia@patron.example")
	page := stafftest.TicketURL(n) + "?write=reply"
	s := openAtLaptopSize(t, v, page)
	insert := func(text, button string) {
		t.Helper()
		s.Click("#pick-reply")
		s.Click(`#at-hand-list .choice[title="` + text + `"]`)
		s.WaitFor(`$("#reply .main").textContent === "` + button + `"`)
	}

	insert("It works again.", "Send and close")
	s.WaitFor(`$("#saved-reply-note").textContent === "Tagged printing. Left out lifts, which the department does not have." && $("#value-tags").textContent.includes("printing ×")`)
	s.WaitFor(`$(".draft-state").textContent === "Draft saved"`)
	s.CheckLayout("saved-reply-closes")
	if got := v.ReadTicket(n).State; got == desk.TicketClosed {
		t.Errorf("got status %s before sending", got)
	}

	s.Open(page)
	s.WaitFor(`$("#reply .main").textContent === "Send and close" && $(".send-buttons .choice").value === "pending"`)
	insert(holdingText, "Send and keep open")
	s.Click("#throw-away")
	insert("It works again.", "Send and close")
	s.Enter(chromedp.ModifierCtrl)
	s.WaitFor(`$("#undo-what")?.textContent.includes("is closed")`)

	// It does not close a ticket that waits for a team.
	n = v.OpenTicket("The ramp is broken", "tom@patron.example")
	v.Do("ana", &desk.ForwardTicket{Ticket: n, To: []string{serviceDesk}, Text: "Can you check?"})
	s.Open(stafftest.TicketURL(n) + "?write=reply")
	insert("It works again.", "Send and keep open")
	s.Enter(chromedp.ModifierCtrl)
	s.WaitFor(`$("#undo-what")?.textContent.includes("stays open")`)

	s.Open("/tickets")
	s.WaitFor(`$("tbody").textContent.includes("Waiting for ` + serviceDesk + ` (")`)
	s.CheckLayout("awaited")

	s.Open("/tickets/new")
	s.Click("#pick-reply")
	s.Click(`#at-hand-list .choice[title="It works again."]`)
	s.WaitFor(`$("#state").value === "closed" && $("#saved-reply-note").textContent.startsWith("Not tagged printing, lifts")`)

	s.Open("/replies?edit=fixed")
	s.CheckLayout("editor")
}
