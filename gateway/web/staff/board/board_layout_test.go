// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// startShift signs Ana in, starts her shift with one chat per name, and opens the first.
func startShift(t *testing.T, v *stafftest.Live, names ...string) (s *stafftest.Screen, chats []uint64) {
	for i, name := range names {
		chats = append(chats, v.OpenChat(fmt.Sprint("mine", i), name, "Question of "+name))
		v.Do("ana", &desk.ClaimChat{Chat: chats[i]})
	}

	s = stafftest.NewScreen(t, v)
	s.Inject(stafftest.SavedReplies)
	s.SignIn("ana")
	s.Click("#start")
	s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	if len(chats) > 0 {
		s.Click(`#list-mine [data-chat="` + stafftest.Decimal(chats[0]) + `"]`)
		s.WaitFor(`document.activeElement === $("#pane-text") && $("#hand-list button")`)
	}

	return s, chats
}

// With four chats open and two ringing, each appears once, the controls do not move and the
// conversation keeps most of the space.
func TestBrowserChatIsListedOnce(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Ruth Adeyemi", "Jonas", "Aisha", "Lee")
	const places = `all("#list-mine li, #pane-text, #pane-do > *").map((e) => e.getBoundingClientRect().y).join()`
	before := s.Text(places)
	priya := v.OpenChat("p1", "Priya Nair", "Do you have the old maps of the harbour?")
	wilhelmina := v.OpenChat("p2", "Wilhelmina Featherstonehaugh", "Hello?")
	s.WaitFor(`all("#list-waiting .rings").length === 2 && $("[accesskey=t]").closest("li")?.dataset.chat === "` + stafftest.Decimal(priya) + `"`)
	if s.Text(places) != before {
		t.Error("the user's own chats moved in the list")
	}
	if s.EvalBool(`$("#ring button") || $("#ring").offsetWidth > 1`) || !s.EvalBool(`$("#ring").textContent.includes("Priya")`) {
		t.Error("the dock repeats the ring visibly, or hides it from screen readers")
	}
	const seen = `.filter((e) => e.checkVisibility({visibilityProperty: true}) && !e.closest(".unseen, .skip, #nav, #pane-log") && e.offsetWidth > 1)`
	t.Log("to press:", s.Text(`all("a, button, summary, input, textarea")`+seen+`.length`), "· px for the conversation:", s.Text(`$("#pane-log").offsetHeight`))
	if !s.EvalBool(`all("a, button, summary, input, textarea")` + seen + `.length <= 30 && $("#pane-log").offsetHeight >= 570`) {
		t.Error("the page has more than 30 controls, or the chat log is under 570 px high")
	}
	if got := s.Text(`all("#pane-do > button, #pane-do summary")` + seen + `.map((e) => e.textContent).join()`); got != "Transfer,Create ticket,Close chat,More actions" {
		t.Errorf("chat header buttons = %s, want Transfer, Create ticket, Close chat and More actions", got)
	}
	if !s.EvalBool(`all("#list-mine .chat-row, #list-waiting li:last-child .chat-row").every((e) => e.offsetHeight < 64)`) {
		t.Error("a chat row is more than two lines high")
	}
	s.CheckLayout("board-busy")

	s.Click("#list-waiting .not-now")
	s.WaitFor(`all("#list-waiting .rings").length === 1 && $("[accesskey=t]").closest("li")?.dataset.chat === "` + stafftest.Decimal(wilhelmina) + `"`)
	if chat := v.Chat(priya); !slices.Contains(chat.Declined, "ana") {
		t.Errorf("Priya's chat was declined by %v, want ana", chat.Declined)
	}

	// Where its row is out of sight, the dock rings, and covers nothing of the open chat.
	for _, size := range [][2]int64{{1280, 420}, {390, 800}} {
		s.Resize(size[0], size[1])
		s.WaitFor(`$("#ring [accesskey=t]") && [$("[accesskey=t]"), $("#pane-lines .text"), $("#pane-title"), $("#pane-text")].every(` + stafftest.InWindow + `)`)
		s.Tidy("ring in the dock")
	}
	s.Name = "light-390"
	s.Screenshot("board-ring-in-chat")
	s.Click("#ring .main")
	s.WaitFor(`$("#pane-title").textContent.includes("Wilhelmina") && !$("#ring").textContent`)
}

// A click on Claim is ignored for 500 ms after another chat's row has moved under the pointer.
func TestBrowserClickOnMovedRow(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	first := v.OpenChat("p1", "Mia", "Hello?")
	second := v.OpenChat("p2", "Jo", "Hello?")
	s := stafftest.NewScreen(t, v)
	s.Inject(`window.now = 1e9; performance.now = () => now`) // the page's time stands still
	s.SignIn("ana")
	s.WaitFor(`all("#list-waiting .take").length === 2`)
	s.Run(`window.spot = $("#list-waiting .take").getBoundingClientRect(), window.press = () => {
		const click = Object.defineProperty(new MouseEvent("click", {bubbles: true, cancelable: true, detail: 1}), "timeStamp", {value: now});
		(window.pressed = document.elementFromPoint(spot.x + spot.width / 2, spot.y + spot.height / 2)).dispatchEvent(click);
	}, now += 1000`)

	v.Do("ben", &desk.ClaimChat{Chat: first})
	s.WaitFor(`all("#list-waiting .take").length === 1`)
	s.Run(`now += 200`)
	v.PostAsPatron("p2", second, "l2", "Anybody?")
	v.OpenChat("p3", "Kim", "Hello?")
	s.WaitFor(`all("#list-waiting .take").length === 2`)
	s.Run(`now += 299, press()`)
	if !s.EvalBool(`pressed.matches(".take") && pressed.closest("li").textContent.includes("Jo")`) {
		t.Fatalf("the click hit %s, want Jo's Claim button", s.Text(`pressed.outerHTML`))
	}

	s.Run(`$("#ask-text").value = "status", $("#ask").requestSubmit()`) // the desk answers in order
	s.WaitFor(`$("#told li")`)
	if c := v.Chat(second); c.State != desk.Waiting {
		t.Errorf("the chat that moved under the pointer is %s with owner %q, want waiting", c.State, c.Owner)
	}

	s.Run(`$("#notices").hidePopover(), now += 1, press()`)
	s.WaitFor(`$("#pane-title").textContent === "` + stafftest.Decimal(second) + ` Jo"`)
}

// Access keys open the chat's dialogs and the colleagues panel.
func TestBrowserChatShortcuts(t *testing.T) {
	t.Parallel()
	s, _ := startShift(t, stafftest.NewLive(t), "Mia")
	h := &stafftest.User{Screen: s, Keyboard: true}
	for key, title := range map[string]string{"k": "Create ticket", "g": "Add tags", "c": "Close chat"} {
		h.PressAccessKey(key)
		s.WaitFor(`$("dialog[open] h2").textContent === "` + title + `"`)
		s.CheckLayout("dialog " + title)
		s.Press(kb.Escape)
		s.WaitFor(`!$("dialog[open]") && document.activeElement === $("#pane-text")`)
	}

	if s.EvalBool(`$("#colleagues").offsetWidth || $("#ask").offsetWidth`) {
		t.Error("the list of colleagues is visible beside the chat")
	}

	h.PressAccessKey("w")
	s.WaitFor(`document.activeElement === $("#ask-text") && $("#colleagues").offsetWidth && $("#pane").offsetWidth`)
	h.PressAccessKey("w")
	s.WaitFor(`document.activeElement === $("#pane-text") && !$("#colleagues").offsetWidth`)
	s.Do(chromedp.EmulateViewport(900, 800))
	h.PressAccessKey("w")
	s.WaitFor(`document.activeElement === $("#ask-text") && $("#pane").hidden`)
}

// Command dialogs show no typed-command syntax, such as !names or uppercase placeholders.
func TestBrowserCommandDialogTexts(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: "course"}})
	s, _ := startShift(t, v, "Mia")
	for _, command := range []string{"transfer", "fields", "wait", "ticket", "ask", "urgent", "redact", "ban"} {
		s.Run(`$("[data-command=` + command + `]").click()`)
		s.WaitFor(`$("dialog[open] form")`)
		if got := s.Text(`$("dialog[open]").innerText.match(/\b[A-Z]{3,}\b|![a-z]+/) ?? ""`); got != "" {
			t.Errorf("the %s dialog contains bot syntax: %q", command, got)
		}
		s.CheckLayout("dialog " + command)
		s.Press(kb.Escape)
		s.WaitFor(`!$("dialog[open]")`)
	}
}

// A late close event from the previous dialog does not clear the current one.
func TestBrowserDialogIgnoresStaleCloseEvent(t *testing.T) {
	t.Parallel()
	s, _ := startShift(t, stafftest.NewLive(t), "Mia")
	s.Run(`$("[data-command=transfer]").click()`)
	s.WaitFor(`$("dialog[open] form")`)
	if !s.EvalBool(`$("dialog[open]").dispatchEvent(new Event("close")), $("dialog[open] form")`) {
		t.Error("the dialog is open and empty")
	}
	s.Press(kb.Escape)
	s.WaitFor(`!$("#dock-form").open && !$("#dock-form form")`)
}

// The composer shows the internal note hint exactly when the server will store a note. After the
// patron leaves, it shows their email address.
func TestBrowserComposerShowsAudience(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s, chats := startShift(t, v, "Mia")
	for i, text := range []string{"!note she has two cards", "!N asks every week", ">>ask Ben", "Take note of the hours.", "It is >>here<<."} {
		s.Press(text)
		said := s.Text(`$("#pane-hint").textContent`)
		s.Enter()
		s.WaitFor(fmt.Sprintf(`all("#pane-lines li:not(.told, .draft)").length === %d && $("#pane-hint").textContent === ""`, i+2))
		var last *desk.ChatMessage
		v.Read(func(rd desk.Reader) (err error) {
			last, err = rd.ChatMessage(chats[0], uint64(i+2))
			return err
		})

		if want := map[bool]string{true: "Internal note: only staff see this."}[last.Kind == desk.NoteMessage]; said != want {
			t.Errorf("%q was posted as kind %v, which contradicts the composer's label %q", text, last.Kind, said)
		}
	}

	const address = "wilhelmina.featherstonehaugh@students.a-rather-long-name.example"
	leaveChat(v.Library, "mine0", chats[0], address)
	s.Resize(390, 800)
	s.WaitFor(`$("#pane-hint").textContent.endsWith("` + address + `.") && ` + stafftest.InWindow + `($("#pane-hint"))`)
	s.CheckLayout("goes-by-mail")
}

// A call for help is shown in full on the Chats and Tickets pages, even while another chat rings.
func TestBrowserCallForHelpBanner(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "ana"}})
	s, _ := startShift(t, v, "Mia")
	gita := v.OpenChat("p1", "Gita", "I can't go on.")
	v.Do("ben", &desk.ClaimChat{Chat: gita})
	v.OpenChat("p2", "Jo", "Do you have a scanner?")
	const why = "she talks of harming herself, and is on the third floor"
	v.Do("ben", &desk.MarkUrgent{Chat: gita, Why: why})

	for _, path := range []string{"/board", "/tickets"} {
		s.Open(path)
		for _, width := range []int64{390, 1280} {
			s.Resize(width, 800)
			s.WaitFor(`$("#call [accesskey=t]") && $("#ring").textContent.includes("Jo") && ` + stafftest.InWindow + `($("#call p")) && $("#call p").scrollHeight <= $("#call p").clientHeight`)
		}

		if got := s.Text(`$("#call p").innerText`); !strings.Contains(got, "chat "+stafftest.Decimal(gita)) || !strings.Contains(got, why) {
			t.Errorf("call for help on %s = %q, want the chat number and the reason", path, got)
		}
		s.CheckLayout("call " + path[1:])
	}
}

// Notifications separate colleagues' messages from system messages. A colleague's claim is only
// announced to screen readers.
func TestBrowserNotificationBell(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.OpenMissedChat("p0", "Nora", "Is it open?")
	s, _ := startShift(t, v)
	n := v.OpenChat("p1", "Mia", "Hello?")
	s.WaitFor(`$("#ring").textContent.includes("Mia")`)
	v.Do("ben", &desk.ClaimChat{Chat: n})
	s.WaitFor(`$("#heard").textContent.includes("Ben claimed chat ` + stafftest.Decimal(n) + `.")`)
	v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"}).Send(stafftest.Object{"type": "tell", "id": "tell-0001", "to": "ana", "text": "Where is the key?"})
	s.WaitFor(`$("#told-colleagues").textContent.includes("Where is the key?") && $("#told-desk").textContent.includes("missed chat")`)
	if s.EvalBool(`$("#told").textContent.includes("claimed")`) {
		t.Error("the notifications include a claimed chat")
	}

	s.Click("[popovertarget=notices]")
	s.CheckLayout("notices")
}

// A chat with signs of danger stays flagged and sorted first, even after later messages.
func TestBrowserDangerComesFirst(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia", "Tom")
	v.PostAsPatron("mine1", chats[1], "l2", "I want to kill myself")
	v.PostAsPatron("mine1", chats[1], "l3", "card is 2900123")
	v.Do("ana", &desk.PostChatMessage{Chat: chats[1], Kind: desk.NoteMessage, Text: "ask Lena"})
	v.OpenChat("p1", "Jo", "Do you have a scanner?")
	v.OpenChat("p2", "Gita", "i dont want to live")
	const first = `["mine", "waiting"].map((l) => $("#list-" + l + " .chat-row").innerText.replace(/\s+/g, " ")).join("|")`
	s.WaitFor(`/^2 Tom .*May be in danger card is 2900123\|4 Gita .*May be in danger/.test(` + first + `)`)
	s.CheckLayout("danger-first")
	s.Open("/sign-out/chats")
	s.WaitFor(`$("#ring").textContent.startsWith("4 Gita may be in danger") && $("#dock-first").textContent.includes("may be in danger")`)
	s.WaitFor(`$("#chat-2-said").textContent === "May be in danger: card is 2900123"`)
	s.CheckLayout("danger-elsewhere")
}

// Reply in chat opens the Chats page. The chat's own page has the live pane instead of its fallback composer.
func TestBrowserOwnChatsPageIsLive(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.OpenMissedChat("p1", "Vera", "Is it open?")
	s, _ := startShift(t, v, "Mia")
	s.Open("/missed")
	s.Click(`.missed [action$="/claim"] button`)
	s.WaitFor(`location.pathname === "/board" && $("#pane-name").textContent === "Vera" && document.activeElement === $("#pane-text")`)
	s.WaitFor(`!$(".flash") && $("#pane-wrap-up").hidden && $("#pane-hint").textContent.includes("only if they")`)
	s.Say("Yes, until five.")
	s.WaitFor(`!$("#pane-wrap-up").hidden`)

	s.Open("/chats/1")
	s.WaitFor(`$("#pane-title").textContent === "1 Vera" && $("#pane-text").offsetWidth && !$("#text").offsetWidth`)
}
