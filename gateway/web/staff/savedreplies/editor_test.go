// SPDX-License-Identifier: Apache-2.0

package savedreplies_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// assertReplies compares an account's stored replies with a list of name=text.
func assertReplies(l *stafftest.Library, account, want string) {
	l.T.Helper()
	var stored []string
	for _, line := range strings.Split(strings.TrimSpace(l.As(account).Get("/replies.csv").Body), "\n")[1:] {
		stored = append(stored, strings.Join(strings.Split(line, ",")[:2], "="))
	}
	if got := strings.Join(stored, " "); got != want {
		l.T.Errorf("replies of %s = %q, want %q", account, got, want)
	}
}

func TestReplyAndTranslationsChangeTogether(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	for range 2 {
		ana.PostBlankAndFollow("/replies", "key", "k", "new", "1", "name", "hi", "text", "Hello", "text.es", "Hola", "text.fr", "Salut", "text.de", "").
			AssertContains(t, http.StatusOK, "All 1 Shared 0 Personal 1", "ES FR")
	}
	ana.PostBlank("/replies", "name", "hi", "text", "Changed", "text.es", "", "text.fr", strings.Repeat("x", desk.MaxText+1)).
		AssertContains(t, http.StatusUnprocessableEntity, "up to 4,000", "Changed")
	ana.PostBlank("/replies", "new", "1", "name", "hi", "text", "Other").AssertContains(t, http.StatusUnprocessableEntity, "already exists")
	ana.PostBlank("/replies", "name", strings.Repeat("x", 64), "text", "a", "text.es", "b").AssertContains(t, http.StatusUnprocessableEntity, "too long")
	assertReplies(l, "ana", "hi=Hello hi.es=Hola hi.fr=Salut")

	l.As("lena").PostBlankAndFollow("/replies", "shared", "1", "name", "bye", "text", "Bye", "text.es", "Adiós")
	ana.Get("/replies?q=ADIOS").AssertContains(t, http.StatusOK, "All 1 Shared 1 Personal 0")
	ana.Post("/replies/delete", "shared", "1", "name", "bye").AssertContains(t, http.StatusForbidden)
	ana.PostBlankAndFollow("/replies", "name", "hi", "text", "Hey", "text.es", "")
	assertReplies(l, "ana", "bye=Bye bye.es=Adiós hi=Hey hi.fr=Salut")

	ana.PostAndFollow("/replies/delete", "name", "hi")
	assertReplies(l, "ana", "bye=Bye bye.es=Adiós")
}

func TestReplyOverTheLimitSavesNothing(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range desk.MaxSavedReplies - 1 {
		l.Do("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: fmt.Sprint("r", i), Text: "Text"}})
	}
	l.As("ana").PostBlank("/replies", "name", "hi", "text", "Hello", "text.es", "Hola").
		AssertContains(t, http.StatusUnprocessableEntity, "The limit is 500 replies", "All 499")
}

func TestBrowserReplyEditor(t *testing.T) {
	v := stafftest.NewLive(t)
	v.As("lena").PostBlankAndFollow("/replies", "shared", "1", "name", "bye", "text", "Goodbye!")
	v.As("lena").PostBlankAndFollow("/replies", "name", "hello", "text", "Hi {name|there}!", "text.fr", "Bonjour !")
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("lena")
	s.Resize(1280, 800)
	s.Open("/replies?edit=hello")

	s.Click("#add-language summary")
	s.Click(`#add-language [value="es"]`)
	s.Press("Soy ")
	s.Click("#placeholders summary")
	s.Click(`#placeholders [value="{me}"]`)
	s.CheckBothWidths("reply editor")

	s.Resize(1280, 800)
	s.Click(`[aria-label="Remove French"]`)
	s.Click(`#reply-search [name="q"]`)
	s.Press("good")
	s.WaitFor(`all("#reply-list b").map((e) => e.textContent).join() === "bye"`)
	s.Click("#form .main")
	s.WaitFor(`$(".flash")`)
	assertReplies(v.Library, "lena", "bye=Goodbye! hello=Hi {name|there}! hello.es=Soy {me}")
}

func TestReplyNameIgnoresCaseAndLeadingSlash(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.PostBlankAndFollow("/replies", "new", "1", "name", " /Parking ", "text", "Free")
	ana.PostBlank("/replies", "new", "1", "name", "PARKING", "text", "Paid").AssertContains(t, http.StatusUnprocessableEntity, "already exists")
	assertReplies(l, "ana", "parking=Free")
}
