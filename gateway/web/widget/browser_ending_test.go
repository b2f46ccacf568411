// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

func TestBrowserStarsKeepComment(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	n := c.start("/chat/reference")
	c.answerAndClose(n)
	c.until(`!$("#rate").hidden && (d.querySelectorAll(".star")[3].click(), true)`)
	c.until(`!$("#rate-more").hidden`)
	c.run(`$("#rate-comment").value = "Kind", $("#rate").requestSubmit()`)
	c.until(`$("#rate-more").hidden`)

	c.Navigate(c.site.url + "/chat/reference")
	c.until(`!$("#rate").hidden && (d.querySelectorAll(".star")[4].click(), true)`)
	c.site.until("rated again", func(chat *desk.Chat) bool { return chat.Score == 5 }, n)
	if got := c.site.chatRecord(n).Comment; got != "Kind" {
		t.Errorf("comment: got %q, want Kind", got)
	}
}

func TestNoRatingAfterOnlyAGreeting(t *testing.T) {
	for _, holding := range []bool{true, false} {
		h := newTestDesk(t, options{})
		chat, token, n := h.openIn("en", "Maps?")
		h.as("ana", &desk.ClaimChat{Chat: n})
		h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hello!", Holding: holding})
		h.call(post, "/api/v1/chats/"+chat+"/leave", token, nil)

		var status chatStatus
		h.call(get, "/api/v1/chats/"+chat, token, nil).decode(t, &status)
		refused := h.call(post, "/api/v1/chats/"+chat+"/rating", token, obj{"score": 5}).status != 204
		if status.NoRating != holding || refused != holding {
			t.Errorf("holding reply %t: got no_rating %t and refusal %t, want both the same", holding, status.NoRating, refused)
		}
	}
}

func TestBrowserTranscriptLinkIsSentAgain(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.answerAndClose(c.start("/chat/reference"))
	c.until(inSight("#clear, #copy") + ` && !["#save", "#mail", "#print"].some((s) => $(s).checkVisibility())`)
	c.Click("#copy")
	c.until(inSight("#clear, #save, #mail, #print") + ` && $("#copy").ariaExpanded === "true"`)

	ids := map[string]bool{}
	for _, warns := range []string{"false", "true"} {
		c.Click("#mail")
		c.until(`$("#letter-email").checkVisibility() && $("#letter-hint").checkVisibility() === ` + warns)
		c.run(`$("#letter").requestSubmit()`)
		c.until(`$("#letter-done").textContent && $("#letter-hint").checkVisibility()`)
		ids[c.site.post.last(t).ID] = true
	}
	if len(ids) != 2 {
		t.Errorf("got %d different emails, want 2", len(ids))
	}
}

func TestBrowserWrappedEndingButtonsDoNotTouch(t *testing.T) {
	t.Parallel()
	const gap = `$("#back").getBoundingClientRect().top - $("#again").getBoundingClientRect().bottom`
	c := newPublicComputer(t)
	c.Resize(320, webtest.PhoneHeight)
	c.start("/chat/reference")
	c.run(endChat)
	c.until(`$("#back") && ` + gap + ` > -1`) // on a row of its own

	if !c.isTrue(gap + ` >= 4`) {
		t.Error("Go back to this chat touches Start a new chat")
	}
}

func TestBrowserChatThatIsNotKeptPromisesNoEmail(t *testing.T) {
	t.Parallel()
	const corrected = `$("#email-why").textContent.startsWith("We don’t email answers automatically")`
	c := newPublicComputer(t)
	c.fillIn("/chat/reference")
	c.until(`$("#email-why").textContent.startsWith("So we can still answer")`)
	c.run(`$("#keep-not").click(), $("#question").value = ""`)
	c.until(corrected)

	c.site.changeReference(func(d *desk.Department) { d.NoStore = true })
	c.Navigate(c.site.url + "/chat/reference")
	c.until(`!$("#keep-not").checked && ` + corrected)
}

func TestBrowserLeavingChatThatIsNotKeptPromisesNoEmail(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.fillIn("/chat/reference")
	c.run(`$("#keep-not").click(), $("#start").requestSubmit()`)
	c.until(`$('[data-tick="sent"]')`)

	c.run(endChat)
	c.until(`$("#after-text").textContent.includes("nothing is emailed automatically") && $("#after-address").textContent`)
}

func TestBrowserEveryUnusableFileIsNamed(t *testing.T) {
	t.Parallel()
	c := newPublicComputer(t)
	c.start("/chat/reference")
	c.pick("one.txt", "", "photo.jpg", "\xff\xd8\xff\xe1\x00\x01", "two.txt", "")
	c.until(`["one.txt is empty", "two.txt is empty", "photo.jpg is damaged"].every((s) => $("#compose-error").textContent.includes(s))`)
}

func TestBrowserLanguageChangeNamesDroppedFiles(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/form/digital", "/chat/digital"} {
		c := newPublicComputer(t)
		c.Navigate(c.site.url + path)
		c.until(`$("#choose").checkVisibility()`)
		chatDriver{scripter: c}.attach("a.txt", "x", "b.txt", "y")
		c.run(chooseSpanish)
		c.until(inSpanish + `$("#file-error").checkVisibility() && $("#file-error").textContent.endsWith(": a.txt, b.txt")`)
	}
}
