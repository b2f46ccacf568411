// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"maps"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestTranscriptEditsFields(t *testing.T) {
	l := stafftest.NewLibrary(t)
	define := func(preChat bool, name, label string, options ...string) {
		field := desk.CustomField{Name: name, Label: label, Choices: options}
		l.DoAsAdmin(&desk.SetCustomField{Department: "reference", PreChat: preChat, Field: field})
	}
	define(true, "type", "Patron type", "Student", "Alumni")
	define(true, "card", "Card number")

	chat := l.OpenChat("p1", "Mia", "Can I renew?")
	page := "/chats/" + stafftest.Decimal(chat)
	ana := l.As("ana")
	if p := ana.Get(page); !p.HasField("field.type") || p.HasField("field.card") {
		t.Error("want an input for the multiple-choice question only")
	}

	define(false, "course", "Course")
	define(false, "read", "READ scale", "1", "2")
	l.Do("ana", &desk.TagChat{Chat: chat, Fields: []desk.FieldValue{{Name: "type", Value: "Alumni"}, {Name: "course", Value: "Law"}}})
	define(true, "type", "Patron type", "Student")

	p := ana.Get(page)
	p.AssertContains(t, http.StatusOK, "Patron type", "Alumni (not on the list)", "2 · Basic")
	if p.Value("field.course") != "Law" || p.Value("shown.type") != "Alumni" || strings.Contains(p.Body, "/do/set") || strings.Contains(p.Body, "/do/scale") {
		t.Errorf("want the current values in one form, got %s", p.Body)
	}

	assertFields := func(want map[string]string) {
		t.Helper()
		got := map[string]string{}
		l.Read(func(rd desk.Reader) error {
			c, err := rd.Chat(chat)
			for _, v := range c.Fields {
				got[v.Name] = v.Value
			}
			return err
		})
		if !maps.Equal(got, want) {
			t.Errorf("got fields %v, want %v", got, want)
		}
	}

	// The older form sets a value while this one is open.
	ana.Post(page+"/do/set", "name", "read", "text", "2")
	ana.PostAndFollow(page+"/do/fields",
		"field.type", "Alumni", "shown.type", "Alumni", "field.course", "", "shown.course", "Law", "field.read", "", "shown.read", "",
	).AssertContains(t, http.StatusOK, "Saved: Course.")
	assertFields(map[string]string{"type": "Alumni", "read": "2"})

	ana.PostAndFollow(page+"/do/fields", "field.read", "2", "shown.read", "2").AssertContains(t, http.StatusOK, "No field was changed.")
	ana.Post(page+"/do/fields", "field.read", "9", "field.course", "Art").AssertContains(t, http.StatusUnprocessableEntity, "no longer has the option")
	ana.Post(page+"/do/fields", "field.card", "123").AssertContains(t, http.StatusUnprocessableEntity, "Not saved")
	l.As("tia").Post(page+"/do/fields", "field.course", "Art")
	assertFields(map[string]string{"type": "Alumni", "read": "2"})
}

// While a chat is open in the dock, its transcript page hides its forms. The custom fields must stay
// visible, although they are a form too.
func TestBrowserTranscriptOfOpenChatShowsFields(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	field := desk.CustomField{Name: "campus", Label: "Which campus?", Choices: []string{"Hill", "Town"}}
	v.DoAsAdmin(&desk.SetCustomField{Department: "reference", PreChat: true, Field: field})
	s, chats := startShift(t, v, "Mia")
	v.Do("ana", &desk.TagChat{Chat: chats[0], Fields: []desk.FieldValue{{Name: "campus", Value: "Hill"}}})

	s.Open("/chats/" + stafftest.Decimal(chats[0]))
	s.WaitFor(`document.body.classList.contains("twice")`)
	if !s.EvalBool(`$("#chat-fields select").checkVisibility() && $("#chat-fields select").value === "Hill"`) {
		t.Error("the campus is not shown under Chat details")
	}
	if s.EvalBool(`$("main #text").checkVisibility()`) {
		t.Error("the page shows a second reply field")
	}
}

func TestSavedQuestionKeepsItsPunctuation(t *testing.T) {
	l := stafftest.NewLibrary(t)
	field := desk.CustomField{Name: "campus", Label: "Which campus?", Choices: []string{"Hill", "Town"}}
	l.DoAsAdmin(&desk.SetCustomField{Department: "reference", PreChat: true, Field: field})
	chat := l.OpenChat("p1", "Mia", "Can I renew?")

	page := l.As("ana").PostAndFollow("/chats/"+stafftest.Decimal(chat)+"/do/fields", "field.campus", "Hill")
	page.AssertContains(t, http.StatusOK, "Saved: Which campus?")
	if strings.Contains(page.Text(), "campus?.") {
		t.Error("the confirmation has a full stop after the question mark")
	}
}

func TestTransferredChatShowsItsFields(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: "order-number"}})
	chat := l.OpenChat("p1", "Mia", "Where is my order?")
	l.Do("ana", &desk.TagChat{Chat: chat, Fields: []desk.FieldValue{{Name: "order-number", Value: "PO-40417"}}})
	if err := l.Store.Connect("dora"); err != nil {
		t.Fatal(err)
	}
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.Do("ana", &desk.TransferChat{Chat: chat, Department: "digital"})

	l.As("rosa").Get("/chats/"+stafftest.Decimal(chat)).AssertContains(t, http.StatusOK, "Digital Learning", "order-number PO-40417")
}
