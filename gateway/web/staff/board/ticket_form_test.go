// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const (
	formAddress = "dialog[open] [inputmode=email]"
	formReply   = "dialog[open] textarea"
	formSubmit  = "dialog[open] .main"
)

func replaceAddress(s *stafftest.Screen, address string) {
	s.Click(formAddress)
	s.Run(`document.activeElement.select()`)
	s.Press(address)
}

func clickStep(s *stafftest.Screen, label string) {
	button := `all(".told-do").find(b => b.textContent === "` + label + `")`
	s.WaitFor(button)
	s.Run(button + ".click()")
}

func TestBrowserTicketFormOutlastsPage(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, leo, open := twoChats(t, v)
	open(mia)
	s.Choose("ticket")
	s.Click(formReply)
	s.Press("In the basement.")
	replaceAddress(s, "mia at home")
	s.Click(formSubmit)
	s.WaitFor(`!$("dialog[open] .error").hidden`)

	s.Run(`location.assign("/sign-out/chats")`)
	s.WaitFor(`$("#unsent-list")?.textContent.includes("Create ticket: In the basement.")`)
	s.Click(`#hand-over-form .buttons a`)
	open(leo)
	s.Choose("ticket")
	s.WaitFor(`$("` + formReply + `")?.value === ""`)
	open(mia)
	s.Choose("ticket")
	s.WaitFor(`$("` + formReply + `")?.value === "In the basement." && $("#replaced-address")`)
	s.CheckLayout("ticket-form-resumed")

	s.Run(`window.confirm = () => true`)
	s.Click("dialog[open] .discard")
	s.Choose("ticket")
	s.WaitFor(`$("` + formReply + `")?.value === "" && !$("#replaced-address")`)
}

func TestBrowserTicketFormCorrections(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, open := twoChats(t, v)
	open(mia)
	s.Choose("ticket")
	s.Click(formReply)
	s.Press("Upstairs.")

	v.Do("ana", &desk.SetContact{Chat: mia, Email: "wrong@example.org"})
	s.WaitFor(`$("` + formAddress + `").value === "wrong@example.org"`)
	s.Click(formSubmit)
	clickStep(s, "Undo send")
	clickStep(s, "Edit reply or address")
	s.WaitFor(`$("` + formReply + `")?.value === "Upstairs."`)
	replaceAddress(s, "right@example.org")
	s.Click(formSubmit)
	s.WaitFor(`!$("dialog[open]") && $("#patron-email").value === "right@example.org"`)

	s.Open("/sign-out/chats")
	s.WaitFor(`$("#unsent").hidden`)
}

func TestBrowserUndoCloseAwaitsReply(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, _ := twoChats(t, v)
	v.Do("ana", &desk.OpenTicket{Chat: mia})
	v.PostAsPatron("p1", mia, "l2", "And the atlases?")
	v.Do("ana", &desk.CloseChat{Chat: mia, Tags: []string{"renewals"}, Force: true})
	s.WaitFor(`!$('#list-mine [data-chat="1"]')`)
	v.Do("ana", &desk.UndoChat{Chat: mia})
	s.WaitFor(`$('#list-mine [data-chat="1"]')?.outerHTML.includes("awaiting reply")`)
}

func TestBrowserHeldMentionBecomesNote(t *testing.T) {
	t.Parallel()
	s, mia, _, open := twoChats(t, stafftest.NewLive(t, lastingSessions))
	open(mia)
	s.Click("#pane-text")
	s.Say("@ben can you help?")
	s.WaitFor(`!$("#held").hidden`)
	clickStep(s, "Write a note")
	s.WaitFor(noteFocused + ` && $("#pane-note").value === "@ben can you help?"`)
	s.Enter()
	s.WaitFor(`$("#held").hidden && /Internal note.*can you help/.test($("#pane-lines").textContent)`)
}

func TestBrowserChatUsesLibraryTime(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, open := twoChats(t, v)
	s.WaitFor(`$("#dock").dataset.zone`)
	s.Run(`$("#dock").dataset.zone = "Etc/GMT+8"`)
	open(mia)

	want := v.Chat(mia).Opened.Std().UTC().Add(-8 * time.Hour).Format("15:04")
	s.WaitFor(`["#pane-started", "#pane-lines"].every(id => $(id).textContent.includes("` + want + `"))`)
}

func TestBrowserTicketFormOfEndedChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, _, open := twoChats(t, v)
	open(mia)
	s.Choose("ticket")
	s.Click(formReply)
	s.Press("In the basement.")
	v.Do("ana", &desk.CloseChat{Chat: mia, Tags: []string{"renewals"}, Force: true})

	s.Run(`location.assign("/tickets")`)
	s.WaitFor(`location.pathname === "/tickets" && $("#told")?.textContent.includes("In the basement.")`)
}

func TestBrowserTicketFormWarnsOfTypo(t *testing.T) {
	t.Parallel()
	s, mia, _, open := twoChats(t, stafftest.NewLive(t, lastingSessions))
	open(mia)
	s.Choose("ticket")
	replaceAddress(s, "mia@gmial.com")
	s.Click(formReply)
	s.WaitFor(`$("dialog[open] .address-warning")?.textContent.includes("Please check it")`)
	s.Click(formSubmit)
	s.WaitFor(`$("dialog[open] .address-warning")?.textContent.includes("looks misspelt. Correct it")`)
}

func TestRepeatedTicketFormSetsAssignee(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenChat("p1", "Mia", "Where is it?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	l.Do("ana", &desk.OpenTicket{Chat: n, Email: "mia@example.org", Assignee: "lena"})

	ana := l.As("ana")
	form := "/chats/" + stafftest.Decimal(n) + "/do/ticket"
	for _, c := range [][2]string{{"auto", "Lena"}, {"maker", "Ana"}, {"department", "unassigned"}, {"auto", "unassigned"}} {
		ana.Post(form, "key", ana.Get(form).Value("key"), "whose", c[0], "status", "open")
		ana.Get(form).AssertContains(t, http.StatusOK, "No change ("+c[1])
	}
}

func TestBrowserTicketFormAsksAboutMention(t *testing.T) {
	t.Parallel()
	const anyway = "dialog[open] [type=checkbox]"
	s, mia, _, open := twoChats(t, stafftest.NewLive(t, lastingSessions))
	open(mia)
	s.Choose("ticket")
	s.Click(formReply)
	s.Press("Upstairs, right @ben?")
	replaceAddress(s, "mia@example.org")
	s.WaitFor(`!$("` + anyway + `").checkVisibility()`)

	s.Click(formSubmit)
	s.WaitFor(`$("dialog[open] .error")?.textContent.includes("for a colleague?") && $("` + anyway + `").checkVisibility()`)
	s.Click(anyway)
	s.Click(formSubmit)
	clickStep(s, "Undo send")
}

func TestBrowserTicketFormOffersTypedAddress(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	const offer = "dialog[open] .patron-emails button"
	const onlyOffered = `$("` + offer + `") && $("` + formAddress + `").value === ""`

	s.Choose("ticket")
	s.WaitFor(`document.activeElement === $("` + formAddress + `")`)
	v.PostAsPatron("mine0", chats[0], "l2", "It is mia@example.org")
	s.WaitFor(onlyOffered)

	s.Click("dialog[open] form > .row .quiet")
	s.Choose("ticket")
	s.WaitFor(onlyOffered)
	s.Click(offer)
	s.WaitFor(`!$("` + offer + `")`)
	s.Click(formSubmit)
	s.WaitFor(`!$("dialog[open]") && $("#patron-email").value === "mia@example.org"`)
}

func TestBrowserTicketFormOnALaptop(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	s.Resize(1280, 595)
	const asksForAddress = `$("#pane [role=log]").textContent.includes("is being asked for an email address")`

	s.Choose("ticket")
	s.WaitFor(stafftest.InWindow + `($("` + formSubmit + `"))`)
	s.Click(formSubmit)
	s.WaitFor(asksForAddress)

	v.DoAsPatron("mine0", &desk.SetContact{Chat: chats[0], Email: "mia@example.org"})
	s.WaitFor(`!` + asksForAddress)
}
