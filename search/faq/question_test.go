// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"slices"
	"strings"
	"testing"
	"testing/quick"

	"refdesk/search/analysis"
)

// sampleFAQs returns a few typical public library FAQs.
func sampleFAQs() []Entry {
	faq := func(question, answer string, also ...string) Entry {
		return Entry{ID: question, Question: question, Also: also, Answer: answer, Language: "en"}
	}
	return []Entry{
		faq("How do I join?", "Bring a letter with your address to the front desk. Children join with a parent.", "become a member"),
		faq("How do I renew a loan?", "Under My loans, until somebody else asks for the book.", "keep a book longer"),
		faq("Where do I find a book?", "The catalogue has its shelf mark. The signs at the ends of the shelves show the numbers.", "shelf mark"),
		faq("What can I do on the computers?", "They have LibreOffice, Inkscape and Audacity. Your files are gone when you sign out."),
		faq("Do you have sheet music?", "Scores and songbooks stand beside the piano. Two digital keyboards with headphones can be booked."),
		faq("Can I see old maps of the town?", "The strongroom has tithe maps and the papers of the tramway company. Come on a Tuesday."),
		faq("How do I get a book from elsewhere?", "We order it from another library. That costs 3.", "inter-library loan"),
		faq("When is the story hour?", "Every Thursday at 4, for children from three years on."),
		faq("Can I rent the hall?", "Clubs of the town have it for free in the evening. Write to us a month before."),
		faq("Is there wifi?", "Choose Townlib and accept the rules."),
		faq("Do you lend tools?", "A drill, a sander and a sewing machine can be borrowed for a week."),
		faq("Where can I leave my pram?", "Under the stairs. There is a lock on the wall."),
	}
}

func TestAnswersShownToPatrons(t *testing.T) { withAndWithoutModel(t, testAnswersShownToPatrons) }

func testAnswersShownToPatrons(t *testing.T, encode Encoder) {
	x := New(sampleFAQs(), languages())
	x.Embed(encode)
	for _, tc := range []struct{ kind, text, want string }{ // both while somebody types and when they have finished
		{"a name in one answer", "audacity", "What can I do on the computers?"},
		{"a thing in one answer", "sewing machine", "Do you lend tools?"},
		{"a name with a request around it", "hi, do you have inkscape?", "What can I do on the computers?"},
		{"a shelf mark", "where is 641.5 QUI", "Where do I find a book?"},
		{"a shelf mark of the Library of Congress", "PN1995.9.W6", "Where do I find a book?"},
		{"two words written as one", "interlibrary", "How do I get a book from elsewhere?"},
		{"one word written as two", "inter library loans", "How do I get a book from elsewhere?"},
		{
			"a letter", "Dear all,\nI am a retired nurse from Leeds and moved here in May. I looked on your website and at the notice board, but I am none the wiser. " +
				"How can I become a member? I will be in town on Friday.\nKind regards\nMaud Berry", "How do I join?",
		},
		{"a field of study", "sheet music for sociology", "Do you have sheet music?"},
		{"small words", "can you tell me something about it", ""},
		{"another matter", "how do I get a passport", ""},
		{"another matter in a letter", "Good morning, my neighbour plays the trumpet at night and the council does nothing. Can you stop that? Yours, Maud Berry", ""},
		{"thanks", "ok thank you so much, bye", ""},
	} {
		for _, typing := range []bool{false, true} {
			if a := x.Search(tc.text, Options{Encoder: encode, Typing: typing}); shownMatch(a) != tc.want {
				t.Errorf("%s: %q shows %q, want %q (%v, typing: %t)", tc.kind, tc.text, shownMatch(a), tc.want, a.Matches[0], typing)
			}
		}
	}
}

// TestMeaning asks in other words than the FAQs have, and for something else with their words.
func TestMeaning(t *testing.T) { withAndWithoutModel(t, testMeaning) }

func testMeaning(t *testing.T, encode Encoder) {
	faq := func(question, answer string) Entry {
		return Entry{ID: question, Question: question, Answer: answer, Language: "en"}
	}

	entries := append(sampleFAQs(),
		faq("How do I report noise?", "Tell the front desk, and somebody comes round."),
		faq("Is there a quiet place to work?", "The reading room on the first floor."),
		faq("How do I book a group room?", "Choose a room and a time on the page Rooms."),
		faq("Which reference manager should I use?", "Zotero is free. EndNote suits large reviews."),
		faq("What are the opening hours?", "Every day from 8 to 22, and on Sunday from noon."),
		faq("When is the Law Library open?", "The Law Library opens from Monday to Saturday at 9. It is closed on Sunday."),
		faq("Can I borrow a laptop?", "The lockers in the hall lend them for four hours."),
		faq("How do I deposit my thesis?", "Upload the final PDF to the repository after your viva."),
	)

	x := New(entries, languages())
	x.Embed(encode)
	for _, tc := range []struct{ text, want string }{
		{"people next to me are so loud", "How do I report noise?"},
		{"can i borow a labtop", "Can I borrow a laptop?"},
		{"I want make longer the time of my book, is possible?", "How do I renew a loan?"},
		{"dizüstü bilgisayar ödünç alabilir miyim", "Can I borrow a laptop?"},
		{"怎么预约小组讨论室", "How do I book a group room?"},
		{"buch verlängren", "How do I renew a loan?"},
		{"when does the library open", "What are the opening hours?"},
		{"when does the law library open", "When is the Law Library open?"},
		{"як продовжити книгу", "How do I renew a loan?"},
		{"the projector in the group room is broken", ""},
		{"my landlord wont give me my deposit back", ""},
	} {
		if a := x.Search(tc.text, Options{Encoder: encode}); shownMatch(a) != tc.want {
			t.Errorf("%q shows %q, want %q (%v)", tc.text, shownMatch(a), tc.want, a.Matches[0])
		}
	}

	// A known loss: the model ranks this FAQ first too, but with too little confidence to suggest it.
	const indirect, want = "they won't stop chatting at the next table", "How do I report noise?"
	if got := shownMatch(x.Search(indirect, Options{})); got != want {
		t.Errorf("%q shows %q, want %q", indirect, got, want)
	}
	if got := firstMatch(x.Search(indirect, Options{Encoder: encode})); got != want {
		t.Errorf("%q finds %q, want %q", indirect, got, want)
	}
}

func TestPrefixCompletion(t *testing.T) { withAndWithoutModel(t, testPrefixCompletion) }

func testPrefixCompletion(t *testing.T, encode Encoder) {
	x := New(sampleFAQs(), languages())
	x.Embed(encode)
	for text, want := range map[string]string{"how do I rene": "How do I renew a loan?", "audac": "What can I do on the computers?", "wif": "Is there wifi?"} {
		if a := x.Search(text, Options{Encoder: encode, Typing: true}); shownMatch(a) != want {
			t.Errorf("%q shows %q, want %q (%v)", text, shownMatch(a), want, a.Matches[0])
		}
	}
}

// The table has no Polish, so the words decide.
func TestLanguageWithoutEmbeddings(t *testing.T) {
	var entries []Entry
	for _, q := range []string{"Jak przedłużyć książkę?", "Gdzie mogę drukować?", "Kiedy czytelnia jest otwarta?", "Jak założyć kartę?", "Ile kosztuje przetrzymanie?"} {
		entries = append(entries, Entry{ID: q, Question: q, Answer: "Zapytaj w wypożyczalni.", Language: "pl"})
	}

	x := New(entries, languages())
	for text, want := range map[string]string{
		"chce przedluzyc ksiazke": "Jak przedłużyć książkę?", "gdzie drukować": "Gdzie mogę drukować?", "czytelnia": "Kiedy czytelnia jest otwarta?",
		"czy są tu rowery": "",
	} {
		if a := x.Search(text, Options{}); shownMatch(a) != want {
			t.Errorf("%q shows %q, want %q (%v)", text, shownMatch(a), want, a.Matches[0])
		}
	}
}

// A word that is written in three ways counts more than its parts.
func TestOneWordOutweighsItsParts(t *testing.T) {
	x := New([]Entry{
		entry("What is a check-out?"), entry("Can you check my essay?", "check a draft", "is there somebody who checks"), entry("Is everybody out?", "out at night"),
		entry("Is there a lift?"), entry("Who are you?"),
	}, languages())
	for _, text := range []string{"checkout", "check-out", "check out", "how does check out work", "Check\u2011out"} {
		if got := firstMatch(x.Search(text, Options{})); got != "What is a check-out?" {
			t.Errorf("%q finds %q", text, got)
		}
	}
}

// Whatever is asked, the same words in another case and with other blanks around them find the same.
func TestCaseAndBlanksDontCount(t *testing.T) {
	x := New(sampleFAQs(), languages())
	words := strings.Fields("how do i renew a loan wifi check-out inter library I'm a student , but ? . audacity Dear thanks")
	same := func(picks []uint8) bool {
		var text []string
		for _, p := range picks[:min(len(picks), 40)] {
			text = append(text, words[int(p)%len(words)])
		}
		plain := strings.Join(text, " ")
		a := x.Search(plain, Options{})
		b := x.Search("  "+strings.ToUpper(plain)+" ", Options{})
		return slices.Equal(a.Matches, b.Matches)
	}

	if err := quick.Check(same, nil); err != nil {
		t.Error(err)
	}
}

// What a word would be in a language that no FAQ is in doesn't keep it from being corrected.
func TestMisspeltInAnotherLanguage(t *testing.T) {
	x := New([]Entry{entry("Can I scan here?"), entry("Is there a lift?"), entry("Who are you?")}, []*analysis.Language{analysis.NewLanguage("en"), analysis.NewLanguage("de")})
	if got := firstMatch(x.Search("is ther a scaner", Options{})); got != "Can I scan here?" {
		t.Errorf("got %q", got)
	}
}
