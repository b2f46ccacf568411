// SPDX-License-Identifier: Apache-2.0

package search

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// converse runs and closes a chat between a patron and ana, whose messages start with "ana: ".
func (td *testDesk) converse(open *desk.OpenChat, lines ...string) uint64 {
	td.t.Helper()
	who := desk.PatronActor("patron-" + open.ID)
	open.Department = "reference"
	open.Node = "n0"
	n := td.do(who, open).Chat
	td.do(ana, &desk.ClaimChat{Chat: n})

	for i, l := range lines {
		if text, ours := strings.CutPrefix(l, "ana: "); ours {
			td.do(ana, &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: text})
		} else {
			td.do(who, &desk.PostChatMessage{Chat: n, ID: string(rune('a' + i)), Kind: desk.TextMessage, Text: l})
		}
	}

	td.do(ana, &desk.CloseChat{Chat: n, Tags: []string{"renewals"}})
	return n
}

// proposalTexts returns the texts of the suggested answers, by kind.
func (td *testDesk) proposalTexts(account string, number uint64, question string) map[desk.SuggestedAnswerSource][]string {
	td.t.Helper()
	td.waitIndexed()
	found, err := NewAnswerSuggester(td.searcher, td.faqs).Suggest(td.t.Context(), desk.StaffActor(account, ""), number, question)
	if err != nil {
		td.t.Fatal(err)
	}

	out := map[desk.SuggestedAnswerSource][]string{}
	for _, p := range found {
		out[p.Kind] = append(out[p.Kind], p.Text)
	}
	return out
}

func TestProposeSuggestsAnswers(t *testing.T) {
	f := newTestDesk(t)
	f.do(admin, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "renew",
		Question: "How do I renew a book?",
		Answer:   "Under **My account**.",
		State:    desk.FAQPublished,
	}})
	f.do(admin, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "renewals", Text: "You can renew what nobody waits for."}})
	f.converse(&desk.OpenChat{ID: "1", Name: "Ida Quill", Question: "Ida here, can I renew the atlas online?"},
		"ana: Hello Ida, one moment please.", "ana: Which one do you mean?", "the big one",
		"ana: An atlas renews by itself, Ida, until somebody reserves it.", "ana: You get a mail then.",
		"And where is the microfilm?", "ana: In the cellar, behind the door.", "Thanks!", "ana: You're welcome. Bye!")
	f.converse(&desk.OpenChat{ID: "2", Question: "where are the toilets"}, "ana: On the second floor.")
	waiting := f.do(patron, &desk.OpenChat{
		ID:         "3",
		Department: "reference",
		Node:       "n0",
		Question:   "Hi! Can I renew an atlas?",
	}).Chat

	want := map[desk.SuggestedAnswerSource][]string{
		desk.SuggestedFAQ:        {"Under **My account**."},
		desk.SuggestedPastAnswer: {"An atlas renews by itself, until somebody reserves it.\nYou get a mail then."},
		desk.SuggestedSavedReply: {"You can renew what nobody waits for."},
	}
	if diff := cmp.Diff(want, f.proposalTexts("ana", waiting, "")); diff != "" {
		t.Errorf("mismatch (-want +got):\n%s", diff)
	}
	if got := f.proposalTexts("ana", 0, "where's the microfilm?")[desk.SuggestedPastAnswer]; !cmp.Equal(got, []string{"In the cellar, behind the door."}) {
		t.Errorf("a question in the middle of a chat: %q", got)
	}
	if got := f.proposalTexts("dora", 0, "Can I renew an atlas?"); got[desk.SuggestedPastAnswer] != nil || got[desk.SuggestedFAQ] == nil {
		t.Errorf("dora, of another department: %q", got)
	}
	f.do(patron, &desk.PostChatMessage{Chat: waiting, ID: "4", Kind: desk.TextMessage, Text: "hello?"})
	if got := f.proposalTexts("ana", waiting, ""); got[desk.SuggestedPastAnswer] == nil {
		t.Errorf("after a message that asks nothing: %q", got)
	}
	_, err := NewAnswerSuggester(f.searcher, f.faqs).Suggest(t.Context(), desk.StaffActor("dora", ""), waiting, "")
	if !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
		t.Errorf("dora asks for a chat that isn't hers: %v", err)
	}
}

// What isn't to be kept, what was erased and what isn't over yet is proposed to nobody.
func TestProposeSkipsPrivateChats(t *testing.T) {
	f := newTestDesk(t)
	f.converse(&desk.OpenChat{ID: "1", Question: "Can I renew an atlas?", NoStore: true}, "ana: It renews by itself.")
	erased := f.converse(&desk.OpenChat{ID: "2", Question: "Can I renew an atlas?"}, "ana: Of course you can renew it.")
	f.do(admin, &desk.Erase{Chat: erased})
	f.do(desk.NodeActor("n0"), &desk.ContinueErasure{})

	open := f.do(patron, &desk.OpenChat{
		ID:         "3",
		Department: "reference",
		Node:       "n0",
		Question:   "Can I renew an atlas?",
	}).Chat

	f.do(ana, &desk.ClaimChat{Chat: open})
	f.do(ana, &desk.PostChatMessage{Chat: open, Kind: desk.TextMessage, Text: "Yes, on our website."})
	if got := f.proposalTexts("ana", 0, "Can I renew an atlas?"); len(got) != 0 {
		t.Errorf("got %q, want no proposals", got)
	}
}

func TestProposalTitleOmitsPreamble(t *testing.T) {
	m := &masker{names: []string{"Ida"}}
	story := "Good morning, I hope you are well. My daughter and I came by last week and had a lovely time in the garden. Where is the microfilm? Thanks, Ida"
	for text, want := range map[string]string{
		story:                         "Where is the microfilm? Thanks",
		"My card is blocked, I'm Ida": "My card is blocked",
		"Can Ida renew?":              "Can renew?",
	} {
		if got := m.maskQuestion(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestProposalsAreAnonymized(t *testing.T) {
	w := &answerBuilder{langs: NewFAQs(nil).languages, public: contactSet{}}
	w.public.addFrom("Call (030) 123-456 or write to [us](mailto:desk@library.example).")
	m := w.newMasker(conversationInfo{names: []string{"Ida de la Quill"}}, []message{{fromPatron: true, text: "My card is 00815 4711"}})
	for _, tc := range []struct{ what, text, want string }{
		{"a greeting", "Hi Ida, you can renew it.", "you can renew it."},
		{"a name", "It is yours, Ida, until Friday.", "It is yours, until Friday."},
		{"a small word of a name", "Se puede renovar en la página de la biblioteca.", "Se puede renovar en la página de la biblioteca."},
		{"an address", "I wrote to ida.q@uni.example. It comes on Monday.", "It comes on Monday."},
		{"a number", "Your card 008154711 was blocked. Cards are unblocked at the desk.", "Cards are unblocked at the desk."},
		{"the library's own contacts", "Call 030 123456 or write to desk@library.example.", "Call 030 123456 or write to desk@library.example."},
		{"a link", "See https://guides.example/c.php?g=123456.", "See https://guides.example/c.php?g=123456."},
		{"a link with their number", "See https://library.example/card/008154711 for fines.", ""},
		{"a link with their name", "See https://library.example/ida for fines.", ""},
		{"a letter", "Dear Ms Quill,\n\nThe reading room opens at 9. It has 20 seats.\nPlease ring the bell.\n\nKind regards,\nAna\nReference desk", "The reading room opens at 9. It has 20 seats.\nPlease ring the bell."},
		{"waiting", "Let me check that for you. One moment. Sure, I'll look at the shelf!", ""},
		{"a question back", "Which floor are you on?", ""},
		{"thanks", "You're welcome, have a nice day!", ""},
	} {
		if got := w.reusableText(tc.text, m); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.what, got, tc.want)
		}
	}
}
