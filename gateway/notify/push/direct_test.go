// SPDX-License-Identifier: Apache-2.0

package push

import (
	"errors"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func (s *fakeService) expect(want string) {
	s.t.Helper()
	select {
	case got := <-s.got:
		if got.text != want {
			s.t.Errorf("got %s, want %s", got.text, want)
		}
	case <-time.After(testenv.Timeout):
		s.t.Fatalf("got no notification, want %s", want)
	}
}

// sleepingBrowser subscribes a browser in which Ben was online before it closed.
func (p *fixture) sleepingBrowser() *fakeService {
	const id = "board-session-of-ben"
	service := newFakeService(p.t)
	p.enablePush()
	p.do(p.s.node, &desk.OpenSession{ID: id, Account: "ben", FrontEnd: desk.WebFrontEnd, Node: "n0", Resource: "board"})
	p.do(desk.StaffActor("ben", id), &desk.SetShow{ID: id, Show: desk.ShowOnline})
	if err := p.s.Subscribe(p.t.Context(), "ben", strings.Repeat("b", 64), service.browser()); err != nil {
		p.t.Fatal(err)
	}

	p.do(desk.StaffActor("ben", id), &desk.SetDuty{On: true, For: time.Hour})
	p.do(p.s.node, &desk.CloseSession{ID: id})
	return service
}

func TestPushForTransferAndMessage(t *testing.T) {
	p := newFixture(t, true)
	service := p.sleepingBrowser()
	chat := p.openChat("p1")
	p.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: chat})
	p.run(p.BeginTerm())

	p.do(desk.StaffActor("ana", ""), &desk.TransferChat{Chat: chat, To: "ben"})
	service.expect(`{"title":"Chat 1 is offered to you","body":"","tag":"refdesk-1"}`)

	p.do(desk.StaffActor("ben", ""), &desk.AcceptTransfer{Chat: chat})
	p.do(desk.PatronActor("p1"), &desk.PostChatMessage{Chat: chat, ID: "2", Text: "It is about my diagnosis."})
	service.expect(`{"title":"New message in chat 1","body":"","tag":"refdesk-1"}`)
}

func TestNewLeaderPushesUnacknowledgedMessage(t *testing.T) {
	p := newFixture(t, true)
	service := p.sleepingBrowser()
	ben := desk.StaffActor("ben", "")
	chat := p.openChat("p1")
	p.do(ben, &desk.ClaimChat{Chat: chat})
	posted := p.do(desk.PatronActor("p1"), &desk.PostChatMessage{Chat: chat, ID: "2", Text: "Are you still there?"})

	term := p.BeginTerm()
	p.run(term)
	service.expect(`{"title":"New message in chat 1","body":"","tag":"refdesk-1"}`)

	count := func(seq uint64) int {
		t.Helper()
		n, err := desk.Get(t.Context(), p.Store, p.s.node, func(r desk.Reader) int { return len(unacknowledgedMessages(r, seq)) })
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	if got := count(posted.Seq - 1); got != 0 {
		t.Errorf("messages that the term's events include: got %d, want 0", got)
	}

	p.do(p.s.node, &desk.AdvanceReadPosition{Account: "ben", Seq: term.Start.Seq})
	if got := count(term.Start.Seq); got != 0 {
		t.Errorf("acknowledged messages: got %d, want 0", got)
	}
}

func TestPushAfterMissedRing(t *testing.T) {
	p := newFixture(t, true)
	service := p.sleepingBrowser()
	p.do(desk.StaffActor("ben", ""), &desk.DeclineRing{Chat: p.openChat("p1")}) // suppresses the repeats
	p.run(p.BeginTerm())

	before, errBefore := desk.Get(t.Context(), p.Store, desk.StaffActor("ben", ""), desk.Reader.StandbyShow)
	errAdvance := p.Advance(time.Minute)
	after, errAfter := desk.Get(t.Context(), p.Store, desk.StaffActor("ben", ""), desk.Reader.StandbyShow)
	if err := errors.Join(errBefore, errAdvance, errAfter); err != nil || before != desk.ShowOnline || after != desk.ShowNone {
		t.Errorf("presence for a new page: got %q, then %q, %v; want online, then none", before, after, err)
	}
	service.expect(`{"title":"You are now offline","body":"You missed chat 1. Open Chats to go online again.","tag":"refdesk-offline"}`)
}
