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
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

const (
	replyFocused = `document.activeElement === $("#pane-text")`
	noteFocused  = `document.activeElement === $("#pane-note")`
	noteSelected = `$("#pane-note").checkVisibility() && !$("#pane-text").checkVisibility()`
)

// farewell is sent before a chat is closed, or it would count as missed.
const farewell = "Goodbye"

// composerScene is Mia's chat, open on Ana's screen.
type composerScene struct {
	*stafftest.User
	v     *stafftest.Live
	relay *testenv.Relay
	store *gatedStore
	chat  uint64
}

// openComposer opens a chat that is waiting, or else claimed by owner.
func openComposer(t *testing.T, owner string) *composerScene {
	t.Helper()
	c := &composerScene{store: &gatedStore{name: "PostLine", came: make(chan struct{}, 1)}}
	c.v = stafftest.NewLive(t, lastingSessions, func(_ *session.Config, d *staff.Deps) {
		c.store.Store = d.Store
		d.Store = c.store
	})
	c.relay = testenv.NewRelay(t, c.v.Server.Listener.Addr().String())
	c.v.Server.URL = "http://" + c.relay.Addr

	c.chat = c.v.OpenChat("p1", "Mia", "Is my fine paid?")
	if owner != "" {
		c.v.Do(owner, &desk.ClaimChat{Chat: c.chat})
	}

	c.User = &stafftest.User{Screen: stafftest.NewScreen(t, c.v), Keyboard: true}
	c.SignIn("ana")
	c.Click("#start")
	c.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
	c.Click("#lists .chat-row")
	c.WaitFor(`$("#pane-name").textContent === "Mia"`)
	return c
}

func (c *composerScene) selectField(note bool) {
	c.T.Helper()
	if note {
		c.PressAccessKey("i")
		c.WaitFor(noteFocused)
		return
	}
	c.PressAccessKey("m")
	c.WaitFor(replyFocused)
}

func (c *composerScene) waitForCommand(name string) {
	c.T.Helper()
	c.WaitFor(`!$("#pane-do [data-command=` + name + `]").hidden`)
}

func (c *composerScene) closeChat(owner string) {
	c.T.Helper()
	c.v.Do(owner, &desk.PostChatMessage{Chat: c.chat, ID: "farewell", Text: farewell})
	c.v.Do(owner, &desk.CloseChat{Chat: c.chat, Tags: []string{"renewals"}, Force: true})
	c.WaitFor(`$("#pane-facts").textContent.includes("closed")`)
}

func (c *composerScene) reload() {
	c.T.Helper()
	c.Run(`window.stale = true, location.reload()`) // the browser's own button would ask for confirmation
	c.WaitFor(`!window.stale && $("#pane-name")?.textContent === "Mia"`)
}

// assertStored waits until nothing is being sent, and checks the patron's messages and the notes.
func (c *composerScene) assertStored(wantReceived, wantNotes []string) {
	c.T.Helper()
	lines := len(wantReceived) + len(wantNotes)
	c.WaitFor(fmt.Sprintf(`!$("#pane-lines .draft") && all("#pane-lines :is(.mine, .staff-note)").length >= %d`, lines))

	var received, notes []string
	for _, line := range c.v.Transcript(c.chat) {
		if text, ok := strings.CutPrefix(line, "staff: "); ok && text != farewell {
			received = append(received, text)
		}
		if text, ok := strings.CutPrefix(line, "note: "); ok {
			notes = append(notes, text)
		}
	}

	if !slices.Equal(received, wantReceived) {
		c.T.Errorf("the patron received %q, want %q", received, wantReceived)
	}
	if !slices.Equal(notes, wantNotes) {
		c.T.Errorf("notes = %q, want %q", notes, wantNotes)
	}
}

// Each event interrupts a text in each field. The text keeps the audience that its field named.
func TestBrowserTextKeepsItsAudience(t *testing.T) {
	t.Parallel()
	events := []struct {
		name    string
		owner   string
		before  func(c *composerScene)
		press   string                            // a command whose button is pressed halfway through the text
		during  func(c *composerScene)            // or what else happens then
		send    func(c *composerScene, note bool) // replaces Enter
		refused bool                              // a reply is no longer possible
	}{
		{name: "Claim", press: "claim"},
		{name: "Accept", owner: "ben", press: "accept", before: func(c *composerScene) {
			c.v.Do("ben", &desk.TransferChat{Chat: c.chat, To: "ana"})
		}},
		{name: "Join", owner: "ben", press: "join"},
		{name: "Reopen", owner: "ana", press: "reopen", before: func(c *composerScene) { c.closeChat("ana") }},
		{
			name: "patron reopens", owner: "ana",
			before: func(c *composerScene) { c.closeChat("ana") },
			during: func(c *composerScene) {
				c.v.PostAsPatron("p1", c.chat, "l2", "thanks")
				c.waitForCommand("release")
			},
		},
		{name: "transfer away", owner: "ana", refused: true, during: func(c *composerScene) {
			c.v.Do("ana", &desk.TransferChat{Chat: c.chat, To: "ben"})
			c.v.Do("ben", &desk.AcceptTransfer{Chat: c.chat})
			c.WaitFor(`$("#pane-facts").textContent.includes("assigned to Ben")`)
		}},
		{name: "claim from another device", during: func(c *composerScene) {
			c.v.Do("ana", &desk.ClaimChat{Chat: c.chat})
			c.waitForCommand("release")
		}},
		{name: "reload", owner: "ana", during: func(c *composerScene) {
			c.reload()
			c.Click("#list-mine .chat-row")
			c.Press(kb.End)
		}},
		{name: "slow connection", send: func(c *composerScene, note bool) {
			c.v.Do("ana", &desk.ClaimChat{Chat: c.chat})
			gate := make(chan struct{})
			c.store.mu.Lock()
			c.store.gate = gate
			c.store.mu.Unlock()

			c.Enter()
			<-c.store.came
			c.WaitFor(fmt.Sprintf(`$("#pane-lines .draft").matches(".staff-note") === %t`, note))
			c.WaitFor(`$("#pane-lines .draft .text").textContent === "It is overdue"`)
			c.selectField(!note)
			close(gate)
		}},
		{name: "lost connection", owner: "ana", send: func(c *composerScene, _ bool) {
			c.relay.Silence()
			c.Enter()
		}},
		{name: "reload while unsent", owner: "ana", send: func(c *composerScene, _ bool) {
			c.v.Store.Refuse(&desk.Error{Code: desk.NoQuorum})
			c.Enter()
			c.WaitFor(`$("#pane-lines .draft .meta")?.textContent === "not sent yet"`)
			c.Do(chromedp.Navigate("about:blank"))
			c.v.Store.Refuse(nil)
			c.Open("/board")
		}},
	}

	for _, event := range events {
		for field, note := range map[string]bool{"Reply": false, "Note": true} {
			t.Run(event.name+"/"+field, func(t *testing.T) {
				t.Parallel()
				c := openComposer(t, event.owner)
				if event.before != nil {
					event.before(c)
				}
				c.selectField(note)
				c.Press("It is")

				var received, notes []string
				if event.during != nil {
					event.during(c)
				}
				if event.press != "" {
					c.Choose(event.press)
					c.WaitFor(replyFocused + ` && !$("#pane-attach").hidden`)
				}
				if event.press != "" && note {
					c.Say("Hello")
					received = append(received, "Hello")
					c.WaitFor(`$("#pane-lines .mine .tick") && $("#note-tab").innerText.includes("draft")`)
					c.selectField(true)
				}

				c.Press(" overdue")
				if event.send != nil {
					event.send(c, note)
				} else {
					c.Enter()
				}

				switch {
				case note:
					notes = append(notes, "It is overdue")
				case event.refused:
					c.WaitFor(`$("#held-text").textContent === "It is overdue"`)
				default:
					received = append(received, "It is overdue")
				}
				c.assertStored(received, notes)
			})
		}
	}
}

func TestBrowserEverythingInNoteIsANote(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.Run(recordAnnouncements)
	c.Choose("note")
	c.WaitFor(noteFocused + ` && !$("dialog[open]")`)
	c.WaitFor(`["#answers-open", "#pane-attach", "#pane-send"].every((q) => !$(q).checkVisibility())`)

	notes := []string{"!close", "!!send", "/ two cards", "1 book", ">>ask Ben"}
	for _, text := range notes {
		c.Say(text)
	}
	c.Press("by mouse")
	c.Click("#pane-save-note")
	c.assertStored(nil, append(notes, "by mouse"))
	c.WaitFor(`spoken.includes("Note saved")`)
	c.WaitFor(noteFocused + ` && $("#pane-hint").textContent === "Note saved. Mia can’t see it. Mia is still waiting for a reply."`)
	c.CheckLayout("note-saved")

	c.Click("#reply-tab")
	c.WaitFor(replyFocused + ` && $("#pane-hint").textContent === ""`)
	c.Run(`$("#reply-tab").focus()`)
	c.Press(kb.ArrowRight)
	c.WaitFor(noteSelected + ` && document.activeElement === $("#note-tab")`)
}

func TestBrowserFilePastedIntoNoteIsRefused(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.selectField(true)
	c.Run(`$("#pane-note").dispatchEvent(new ClipboardEvent("paste", {clipboardData: ` + webtest.Files("card.txt", "29000") + `}))`)

	c.WaitFor(`$("#pane-lines").textContent.includes("Not attached: a note can’t hold files.")`)
	c.WaitFor(noteFocused + ` && !$("#pane-files li")`)
}

func TestBrowserSwitchingFieldsIsAnnounced(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.WaitFor(replyFocused)
	c.Run(recordAnnouncements)

	c.selectField(true)
	c.WaitFor(`spoken.includes("Internal note")`)
	c.selectField(false)
	c.WaitFor(`spoken.includes("Reply to Mia")`)
}

func TestBrowserRefusedNoteReturnsToNote(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.selectField(true)
	c.Run(fmt.Sprintf(`$("#pane-note").value = "x".repeat(%d)`, desk.MaxText+1))
	c.Run(`$("#pane-save-note").click(), $("#reply-tab").click()`)

	c.WaitFor(`$("#pane-lines").textContent.includes("Not saved")`)
	c.WaitFor(replyFocused + ` && $("#pane-text").value === "" && /^x+$/.test($("#pane-note").value)`)
	c.assertStored(nil, nil)
}

func TestBrowserHeldTextDoesNotJoinTheGreeting(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "")
	c.selectField(false)
	c.Say("He was rude")
	c.WaitFor(`$("#held-text").textContent === "He was rude" && !$("#pane-lines .draft")`)

	c.Choose("claim")
	c.WaitFor(replyFocused + ` && !$("#pane-attach").hidden`)
	c.Say("Hi Mia")
	c.assertStored([]string{"Hi Mia"}, nil)
}

func TestBrowserHiddenReplyIsMarked(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	const marked = `$("#reply-tab").innerText.includes("draft")`
	c.selectField(false)
	c.Press("It is")
	c.WaitFor(`$("#pane-text").value === "It is" && !` + marked)

	c.selectField(true)
	c.WaitFor(marked)
	c.CheckLayout("hidden-reply")
}

func TestBrowserCursorStaysInReplyWithoutDialog(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.v.Do("ana", &desk.HoldText{Chat: c.chat, Text: "Hi Leo", Why: "slip"})
	c.WaitFor(`!$("#held").hidden`)

	for _, button := range []string{"#held-send", "[data-command=form]", "[data-command=still]"} {
		if !c.EvalBool(fmt.Sprintf(`$(%q).click(), %s`, button, replyFocused)) {
			t.Errorf("the cursor left Reply after a click on %s", button)
		}
	}
	c.assertStored([]string{"Hi Leo"}, nil)
}

func TestBrowserTypingKeepsTheLogAtItsEnd(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.Resize(390, 664)
	for i := range 12 {
		c.v.Do("ana", &desk.PostChatMessage{Chat: c.chat, ID: fmt.Sprint("line-", i), Text: "One moment"})
	}
	c.WaitFor(`all("#pane-lines .mine").length === 12`)
	c.Run(`$("#pane-log").style.overflowAnchor = "none"`) // as in Safari

	const atEnd = `$("#pane-log").scrollHeight - $("#pane-log").scrollTop - $("#pane-log").clientHeight < 2`
	c.selectField(false)
	c.Say("Here it is")
	c.WaitFor(`!$("#pane-lines .draft") && ` + atEnd)

	c.Press(strings.Repeat("I can renew it for you. ", 4))
	c.WaitFor(atEnd)
	c.Press("x")
	c.WaitFor(`$("#pane-text").value.endsWith("x") && ` + atEnd)
}

func TestBrowserColleaguesChatOpensOnNote(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ben")
	c.WaitFor(noteSelected)
	c.selectField(false)
	c.WaitFor(`$("#pane-hint").textContent === "Join this chat to reply."`)

	c.closeChat("ben")
	c.WaitFor(replyFocused + ` && $("#pane-hint").textContent.startsWith("This chat has ended.")`)
	c.selectField(true)
	c.Press("Has two")
	c.reload()
	c.WaitFor(noteSelected)
	c.selectField(true)
	c.Press(kb.End)
	c.Say(" cards")
	c.assertStored(nil, []string{"Has two cards"})
}

func TestBrowserUnfinishedNoteStaysWithItsChat(t *testing.T) {
	t.Parallel()
	s, mia, leo, open := twoChats(t, stafftest.NewLive(t, lastingSessions))
	open(mia)
	s.Click("#note-tab")
	s.Press("Was rude")
	open(leo)
	s.WaitFor(replyFocused + ` && $("#pane-note").value === "" && !$("#note-tab").innerText.includes("draft")`)
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(mia) + `"]`)
	s.WaitFor(noteFocused + ` && $("#pane-note").value === "Was rude"`)

	s.Open("/sign-out/chats")
	s.WaitFor(`$("#unsent-list").textContent.includes("Note: Was rude")`)

	s.Run(`window.confirm = (text) => (window.asked = text, false), $("#hand-over-form").requestSubmit()`)
	s.WaitFor(`window.asked?.includes("unsent text in chat 1")`)
}

func TestBrowserCursorWaitsOutsideReplyWhileDialogLoads(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	if c.EvalBool(`$("[data-command=ask]").click(), ` + replyFocused) {
		t.Error("the cursor is in Reply while Ask colleagues loads")
	}
	c.WaitFor(`$("dialog[open]")`)
	c.Press(kb.Escape)
	c.WaitFor(replyFocused)

	c.selectField(true)
	c.Choose("close")
	c.WaitFor(`$("dialog[open]")`)
	c.Press(kb.Escape)
	c.WaitFor(noteFocused)

	// In a narrow pane, the ticket form takes the place of both fields.
	c.Resize(700, 800)
	c.Choose("ticket")
	c.WaitFor(`$("dialog[open]") && !$("#pane-form").checkVisibility()`)
	c.selectField(true)
}

func TestBrowserSecondMessageToColleagueIsNotSentToPatron(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.v.Do("ben", &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})
	c.WaitFor(replyFocused + ` && !$("#latest-reply").hidden`)
	c.Run(`$("#latest-reply").click()`) // as in Safari, where a click does not focus a button
	c.WaitFor(`$("dialog[open] textarea") === document.activeElement`)
	c.Say("Yes.")
	c.WaitFor(`!$("#dock-form form")`)

	c.Say("After this pest")
	c.assertStored(nil, nil)
}

func TestBrowserClaimShortcutWithoutRing(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	walt := c.v.OpenChat("p2", "Walt", "Can I renew?")
	c.WaitFor(`$("#list-waiting .take[accesskey]")`)
	c.v.Do("ben", &desk.ClaimChat{Chat: walt})
	c.WaitFor(replyFocused + ` && !$("#list-waiting li")`)

	c.PressAccessKey("t")
	c.Say("Hello, how can I help?")
	c.assertStored(nil, nil)
	c.WaitFor(dockFocused + ` && $("#latest").textContent === "No chat is ringing."`)

	c.v.OpenChat("p3", "Kim", "Are you open?")
	c.WaitFor(`$("#list-waiting .take[accesskey]")`)
	c.PressAccessKey("t")
	c.WaitFor(replyFocused + ` && $("#pane-name").textContent === "Kim"`)
}
