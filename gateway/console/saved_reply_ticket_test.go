// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// TestSavedRepliesUsePatronsLanguage checks that the version in the patron's language is used, and that
// each saved reply is listed once, most used first.
func TestSavedRepliesUsePatronsLanguage(t *testing.T) {
	all := []*desk.SavedReply{
		{Name: "bye", Text: "Goodbye!"},
		{Name: "bye.pt-br", Text: "Tchau!"},
		{Name: "bye.pt", Text: "Adeus!"},
		{Name: "hello", Text: "Hello!", Uses: 3},
		{Name: "hello.es", Text: "¡Hola!"},
		{Name: "hours.de", Text: "Wir haben auf."},
	}
	for locale, want := range map[string]string{
		"": "Hello! Goodbye! Wir haben auf.", "en-GB": "Hello! Goodbye! Wir haben auf.", "es-MX": "¡Hola! Goodbye! Wir haben auf.",
		"pt_BR": "Hello! Tchau! Wir haben auf.", "pt": "Hello! Adeus! Wir haben auf.",
	} {
		var got []string
		for _, savedReply := range localizeReplies(all, locale) {
			got = append(got, savedReply.Text)
		}
		if s := strings.Join(got, " "); s != want {
			t.Errorf("%q: %s, want %s", locale, s, want)
		}
	}
}

func TestSavedRepliesAreFoundByName(t *testing.T) {
	for _, c := range []struct {
		name, words string
		want        bool
	}{
		{"morning", "morning", true},
		{"morning", "Good morning", true},
		{"morning", "Good morning!", true},
		{"morning", "morn", true},
		{"good-morning", "morning", true},
		{"opening-hours", "hours opening", true},
		{"opening-hours", "opening h", true},
		{"morning", "evening", false},
		{"morning", "", false},
		{"opening-hours", "Are you at the opening?", false},
		{"morning", "?!", false},
	} {
		if got := matchesName(&desk.SavedReply{Name: c.name}, c.words); got != c.want {
			t.Errorf("%s by %q: %v", c.name, c.words, got)
		}
	}
}

func TestTicketFormShowsLocalizedReply(t *testing.T) {
	w := newScriptRunner(t)
	w.s.admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hello", Text: "Hello!"}})
	w.s.admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hello.es", Text: "¡Hola!"}})
	chat := w.s.openChat("Mia", desk.OpenChat{
		Department: "reference",
		Question:   "¿Abren hoy?",
		Email:      "mia@example.org",
		Locale:     "es",
	})

	w.s.mustDo(staff("sally"), &desk.ClaimChat{Chat: chat})
	ticket := w.s.mustDo(staff("sally"), &desk.OpenTicket{Chat: chat}).Ticket
	f, err := w.c.Form(t.Context(), staff("sally"), Conversation{Ticket: ticket}, "c")
	if err != nil || f.Fields[0].Options[0].Label != "hello – ¡Hola!" {
		t.Errorf("got %+v, %v, want the Spanish text as first option", f, err)
	}
}
