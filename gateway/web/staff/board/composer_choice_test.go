// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const (
	miaCannotSee = "Note saved. Mia can’t see it."
	miaWaits     = "Mia is still waiting for a reply."
)

func hintIs(text string) string { return fmt.Sprintf(`$("#pane-hint").textContent === %q`, text) }

func TestBrowserAnswerAfterNoteIsNoticed(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.Run(recordAnnouncements)
	c.selectField(true)
	c.WaitFor(hintIs(miaWaits))
	c.WaitForAnnouncement(miaWaits)

	c.selectField(false)
	c.Say("It was paid on Monday.")
	c.WaitFor(`$("#pane-lines .mine .tick")`)
	c.selectField(true)
	c.WaitFor(hintIs(""))

	c.Say("Has two cards")
	c.WaitFor(hintIs(miaCannotSee))
	c.Say("Yes, it is paid")
	c.assertStored([]string{"It was paid on Monday."}, []string{"Has two cards", "Yes, it is paid"})
	c.WaitFor(noteFocused + ` && $("#pane-text").value === "" && ` + hintIs(miaCannotSee))

	c.v.PostAsPatron("p1", c.chat, "l2", "Well?")
	c.WaitFor(noteFocused + ` && ` + hintIs(miaCannotSee+" "+miaWaits))
	c.CheckLayout("note-saved-waiting")

	c.Run(fmt.Sprintf(`$("#pane-note").value = "x".repeat(%d), $("#pane-save-note").click()`, desk.MaxText+1))
	c.WaitFor(`$("#pane-lines").textContent.includes("Not saved") && ` + hintIs(miaWaits))
}

func TestBrowserChatRemembersItsField(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, mia, leo, open := twoChats(t, v)
	v.Do("ana", &desk.PostChatMessage{Chat: mia, ID: "a1", Text: "Upstairs"})
	open(mia)
	s.Click("#note-tab")
	s.Say("First note")
	s.WaitFor(hintIs(miaCannotSee))

	open(leo)
	s.WaitFor(replyFocused)
	open(mia)
	s.WaitFor(noteFocused + ` && ` + hintIs(""))
	s.Say("Second note")
	s.WaitFor(hintIs(miaCannotSee))

	open(leo)
	v.PostAsPatron("p1", mia, "l2", "Which floor?")
	open(mia)
	s.WaitFor(noteFocused + ` && ` + hintIs(miaWaits))
	s.Open("/board")
	s.WaitFor(noteSelected + ` && ` + hintIs(miaWaits))

	// The choice also wins over an unfinished note.
	s.Click("#pane-note")
	s.Press("Unfinished")
	s.Click("#reply-tab")
	open(leo)
	s.Open("/board")
	open(mia)
	s.WaitFor(replyFocused + ` && $("#note-tab").innerText.includes("draft")`)

	lines := v.Transcript(mia)
	if !slices.Contains(lines, "note: Second note") || slices.Contains(lines, "staff: Second note") {
		t.Errorf("transcript = %q, want the second note as a note", lines)
	}
}

func TestBrowserClaimOverridesRememberedNote(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "")
	c.selectField(true)
	c.WaitFor(hintIs("")) // nobody's reply is awaited in particular
	c.Click("#pane-title")
	c.Run(`$("#pane-back").click()`)

	c.Click("#list-waiting .take")
	c.WaitFor(replyFocused + ` && !$("#pane-attach").hidden`)
	c.reload()
	c.WaitFor(`!$("#pane-attach").hidden && $("#pane-text").checkVisibility()`)

	c.v.Do("ana", &desk.TransferChat{Chat: c.chat, To: "ben"})
	c.v.Do("ben", &desk.AcceptTransfer{Chat: c.chat})
	c.reload()
	c.WaitFor(noteSelected)
}

func TestBrowserMissedChatIsClaimedOnReply(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "")
	c.selectField(true)
	c.v.Do("ana", &desk.ClaimChat{Chat: c.chat})
	c.v.Do("ana", &desk.CloseChat{Chat: c.chat, Tags: []string{"renewals"}, Force: true}) // unanswered, so it is missed

	c.Open("/missed")
	c.Click(`form[action$="/claim"] button`)
	c.WaitFor(`location.pathname !== "/missed" && !$("#pane-attach").hidden && $("#pane-text").checkVisibility()`)
}

func TestBrowserOwnMessagesShowTheDesksTime(t *testing.T) {
	t.Parallel()
	c := openComposer(t, "ana")
	c.Inject(`{ const now = Date.now; Date.now = () => now() + 600_000 }`)
	c.reload()
	c.Run(`window.times = new Set(), new MutationObserver(() => {
		for (const meta of all("#pane-lines li:not(.draft) .meta")) times.add(meta.textContent.slice(0, 5));
	}).observe($("#pane-lines"), {subtree: true, childList: true})`)

	c.selectField(false)
	c.Say("It is")
	c.selectField(true)
	c.Say("Checked")
	c.assertStored([]string{"It is"}, []string{"Checked"})
	if got := c.Text(`[...times]`); len(got) != len("10:28") { // the desk's clock stands still
		t.Errorf("times shown = %s, want only that of the patron's message", got)
	}
}
