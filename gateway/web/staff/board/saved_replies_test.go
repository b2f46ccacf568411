// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// The picker sorts saved replies by use, filters as you type and inserts the version in the patron's
// language.
func TestBrowserSavedReplies(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	lena := v.As("lena")
	for _, r := range [][]string{
		{"name", "bye", "text", "Goodbye!", "shared", "1"},
		{"name", "morning", "text", "Good morning, this is {me}.", "shared", "1"},
		{"name", "morning", "text", "Good morning, this is {me}.", "text.es", "Buenos días, soy {me}.", "shared", "1", "tags", "Printing"},
	} {
		lena.PostBlankAndFollow("/replies", r...).AssertContains(t, http.StatusOK, "is saved")
	}

	v.Do("ana", &desk.UseSavedReply{Name: "morning"})
	if err := v.Store.Connect("ben"); err != nil {
		t.Fatal(err)
	}

	result, err := v.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("p1"), Command: &desk.OpenChat{
		ID:         "q1",
		Department: "reference",
		Question:   "¿Dónde están los mapas?",
		Name:       "Mía",
		Locale:     "es-MX",
		Node:       "n0",
	}})
	if err != nil {
		t.Fatal(err)
	}

	v.Do("ana", &desk.ClaimChat{Chat: result.Chat})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#list-mine .chat-row")`)
	s.Run(`$("#list-mine .chat-row").click()`)
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	const names = `all("#answers-list strong").map((e) => e.textContent).join()`
	s.Key("/", "/")
	s.WaitFor(names + ` === "morning,bye"`)
	s.CheckLayout("replies")
	s.Press("good night")
	s.WaitFor(`$("#answers-note").textContent === "Nothing matches. Try other words."`)
	s.Run(`$("#answers-q").value = ""`)
	s.Press("good mor")
	s.WaitFor(names + ` === "morning"`)
	s.Enter()
	s.WaitFor(`$("#pane-text").value === "Buenos días, soy Ana."`)
	s.WaitFor(`$("#pane-lines").textContent.includes("Tagged printing.")`)
	s.CheckLayout("tagged")
	s.Enter()
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1`)
	if got := v.Transcript(result.Chat); !slices.Contains(got, "staff: Buenos días, soy Ana.") {
		t.Errorf("messages = %q, want the Spanish reply", got)
	}

	v.Eventually("the use is counted", func() bool {
		uses := uint64(0)
		v.Read(func(rd desk.Reader) error {
			all, err := rd.SavedReplies("")
			for _, savedReply := range all {
				if savedReply.Name == "morning" {
					uses = savedReply.Uses
				}
			}
			return err
		})

		return uses == 2
	})
}
