// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/ops/danger"
)

// newClaimedChat returns a desk where ana has chat 1, by a patron of that name.
func newClaimedChat(t *testing.T, name, question string) *desktest.Store {
	t.Helper()
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	for _, request := range []desk.Request{
		{Actor: desk.NodeActor("n0"), Command: &desk.OpenSession{ID: desktest.SessionID("ana"), Account: "ana", FrontEnd: "xmpp", Node: "n0", Resource: "desk"}},
		{Actor: desk.NodeActor("n0"), Command: &desk.SetShow{ID: desktest.SessionID("ana"), Show: desk.ShowOnline}},
		{Actor: desk.PatronActor("p"), Command: &desk.OpenChat{ID: "c", Node: "n0", Department: "reference", Name: name, Question: question}},
		{Actor: desk.StaffActor("ana", ""), Command: &desk.ClaimChat{Chat: 1}},
	} {
		if _, err := s.Do(t.Context(), request); err != nil {
			t.Fatalf("%T: %v", request.Command, err)
		}
	}
	return s
}

// noticeFor returns the notice of e in ana's XMPP client.
func noticeFor(t *testing.T, s *desktest.Store, e desk.Event) Notice {
	t.Helper()
	n, err := desk.Get(t.Context(), s, desk.StaffActor("ana", ""), func(r desk.Reader) Notice { return EventForXMPP(r, "ana", e) })
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestEventForXMPPWithAnonymousPatron(t *testing.T) {
	s := newClaimedChat(t, "", "?")
	for kind := range noticeRules {
		text := noticeFor(t, s, desk.Event{Kind: kind, Chat: 1, Staff: "ben", To: "ana", Value: "left"}).Text
		if strings.Contains(text, "  ") || strings.HasPrefix(text, " ") || (text != "" && text[:1] != strings.ToUpper(text[:1])) {
			t.Errorf("%s: got %q, want a capitalised sentence without stray spaces", kind, text)
		}
	}
}

func TestPatronNameCannotSetDangerFlag(t *testing.T) {
	s := newClaimedChat(t, danger.Prefix+"Mia", "Are you open?")
	n := noticeFor(t, s, desk.Event{Kind: desk.ChatRated, Chat: 1, N: 5})
	if !strings.HasPrefix(n.Text, danger.Prefix) || n.Danger || n.Important {
		t.Errorf("got %+v, want a routine notice that starts with the patron's name", n)
	}
}

func TestOfferCarriesDangerFlag(t *testing.T) {
	for question, want := range map[string]bool{"I want to kill myself": true, "Are you open?": false} {
		s := newClaimedChat(t, "Mia", question)
		if _, err := s.Do(t.Context(), desk.Request{Actor: desk.StaffActor("ana", ""), Command: &desk.ReleaseChat{Chat: 1}}); err != nil {
			t.Fatal(err)
		}

		n := noticeFor(t, s, desk.Event{Kind: desk.TransferOffered, Chat: 1, Staff: "ben", To: "ana"})
		if n.Danger != want || strings.HasPrefix(n.Text, danger.Prefix) != want || n.While != WhileOffered || n.Page != ChatPage(1) {
			t.Errorf("%q: got %+v, want an offer for chat 1 with danger = %t", question, n, want)
		}
	}
}
