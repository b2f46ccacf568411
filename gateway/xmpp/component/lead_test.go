// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// fakeLeader is a node whose leadership the test controls, and whose commands it can block.
type fakeLeader struct {
	desk.Store
	terms chan *fakeTerm

	mu      sync.Mutex
	command string        // the name of those that are held up
	reached chan struct{} // gets a token when one is
	goOn    chan struct{}
}

// fakeTerm is one term of a fakeLeader, with the server's end of its link.
type fakeTerm struct {
	*fakeServer
	number uint64
	ctx    context.Context
	lose   context.CancelFunc
	over   chan struct{}
}

// Lead implements desk.Leader.
func (n *fakeLeader) Lead(ctx context.Context, f func(context.Context, desk.Term) error) error {
	for {
		select {
		case term := <-n.terms:
			stop := context.AfterFunc(ctx, term.lose)
			err := f(term.ctx, desk.Term{Number: term.number})
			stop()
			close(term.over)
			if err != nil {
				return err
			}
		case <-ctx.Done():
			return nil
		}
	}
}

// Do implements desk.Store.
func (n *fakeLeader) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	n.mu.Lock()
	held := n.command == desk.CommandName(r.Command)
	reached := n.reached
	goOn := n.goOn
	n.mu.Unlock()

	if held {
		select {
		case reached <- struct{}{}:
		default:
		}
		select {
		case <-goOn:
		case <-ctx.Done():
		}
	}

	return n.Store.Do(ctx, r)
}

// block delays commands of one kind until goOn is called, like a paused node or a lost quorum.
func (n *fakeLeader) block(kind desk.Command) (reached <-chan struct{}, goOn func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	gate := make(chan struct{})
	n.command, n.reached, n.goOn = desk.CommandName(kind), make(chan struct{}, 1), gate
	return n.reached, func() { close(gate) }
}

// elections is a desk of two such nodes. Ana has Ida's chat, and has asked "Which book?" in the
// first term of the first node.
type elections struct {
	*linkedDesk
	server *fakeServer
	nodes  [2]*fakeLeader
	first  *fakeTerm
	ida    desk.Actor
}

func newElections(t *testing.T) *elections {
	t.Helper()
	t.Parallel()
	h := &elections{server: newFakeServer(t), ida: desk.PatronActor("ida")}
	h.linkedDesk = newLinked(t, &xmpptest.Library{Component: h.server.l.Addr().String()})
	h.disableSlots("ana")
	for i, id := range []string{"n0", "n1"} {
		h.nodes[i] = &fakeLeader{Store: h.Store, terms: make(chan *fakeTerm)}
		h.startNode(id, h.nodes[i], h.nodes[i])
	}

	h.first = h.elect(0)
	h.first.answerProbe()
	h.awaitAvailability("ana", desk.Available)
	h.do(h.ida, &desk.OpenChat{
		ID:         "ida",
		Department: "reference",
		Question:   "How do I renew?",
		Node:       "n0",
		Name:       "Ida",
	})

	h.first.expectMessage(ana, "How do I renew?")
	h.first.write(bot, "1")
	h.first.expectMessage(ana, "waited")
	h.first.write(c1, "Which book?")
	h.awaitPatronMessage("Which book?")
	return h
}

// elect makes a node the leader, and accepts its link.
func (h *elections) elect(node int) *fakeTerm {
	h.t.Helper()
	term := &fakeTerm{
		fakeServer: &fakeServer{t: h.t, l: h.server.l},
		number:     h.BeginTerm().Number,
		over:       make(chan struct{}),
	}

	term.ctx, term.lose = context.WithCancel(context.Background())
	h.nodes[node].terms <- term
	term.accept()
	return term
}

// answerProbe tells the desk that Ana is online, once it asks.
func (term *fakeTerm) answerProbe() {
	term.t.Helper()
	term.readUntil("question whether Ana is online", func(el *element.Element) bool { return el.Local == "presence" && el.Attr("to") == ana })
	term.sendPresence(ana+"/pc", "")
}

func (term *fakeTerm) write(to, text string) {
	term.t.Helper()
	term.send("<message type='chat' from='" + ana + "/pc' to='" + to + "' id='" + text + "'><body>" + text + "</body></message>")
}

// crash ends the term without closing the stream.
func (term *fakeTerm) crash() {
	term.conn.Close()
	term.lose()
	<-term.over
}

// stepDown ends the term gracefully. The messages in last race with the closing stream tag.
func (term *fakeTerm) stepDown(last ...string) {
	term.t.Helper()
	term.lose()
	for {
		el, err := term.rd.Next()
		if errors.Is(err, element.ErrEnd) {
			break
		}
		if err != nil {
			term.t.Fatal(err)
		}
		if el.First().Is(xmpp.NSPing, "ping") {
			term.send("<iq type='result' from='" + el.Attr("to") + "' to='" + el.Attr("from") + "' id='" + el.Attr("id") + "'/>")
		}
	}

	for _, text := range last {
		term.write(c1, text)
	}

	term.send("</stream:stream>")
	<-term.over
}

// assertNotified checks that Ana is told once in this term that Ida's last message from her is "Which
// book?". It returns once her deliveries are acknowledged.
func (h *elections) assertNotified(term *fakeTerm) {
	h.t.Helper()
	term.answerProbe()
	result, err := h.Do(h.t.Context(), desk.Request{Actor: desk.StaffActor("ben", ""), Command: &desk.SendDirectMessage{To: "ana", Body: "Lunch?"}})
	if err != nil {
		h.t.Fatal(err)
	}

	times := 0
	term.readUntil("Ben's message", func(el *element.Element) bool {
		body := el.ChildText("jabber:component:accept", "body")
		if el.Attr("from") == c1 && strings.Contains(body, `"Which book?". If you wrote anything after it`) {
			times++
		}
		return strings.Contains(body, "Lunch?")
	})

	if times != 1 {
		h.t.Errorf("in term %d, Ana is told %d times", term.number, times)
	}

	term.readUntil("ping", func(el *element.Element) bool { return el.First().Is(xmpp.NSPing, "ping") })
	h.await("Ana has read it", func(r desk.Reader) (bool, error) {
		return r.ReadPosition("ana") >= result.Seq, nil
	})
}

// The server bounces messages between the two links, and some clients don't show that.
func TestCleanHandoverSendsNotice(t *testing.T) {
	h := newElections(t)
	h.first.stepDown()
	h.assertNotified(h.elect(1))
}

// The message that Ana resends after one outage is lost in the next, a moment later.
func TestEachOutageSendsNotice(t *testing.T) {
	h := newElections(t)
	h.first.crash()
	second := h.elect(1)
	h.assertNotified(second)
	second.crash()
	h.assertNotified(h.elect(1))
}

// Ana has looked for the book for some minutes, and her client sends no typing notifications.
func TestOutageNoticeInIdleChat(t *testing.T) {
	h := newElections(t)
	if err := h.Advance(4 * time.Minute); err != nil {
		t.Fatal(err)
	}
	h.first.crash()
	h.assertNotified(h.elect(1))
}

// The message is held back, and the sentence that says so has no stream to go on.
func TestMessageRacingShutdownSendsNotice(t *testing.T) {
	h := newElections(t)
	h.first.stepDown("/renewed it")
	h.assertNotified(h.elect(0))
}

// The node loses the lead before it has recorded its link, and closes that properly. That says
// nothing about the link before.
func TestShortTermDoesNotHideOutage(t *testing.T) {
	h := newElections(t)
	h.first.crash()
	reached, goOn := h.nodes[0].block(&desk.OpenComponentLink{})
	short := h.elect(0)
	<-reached
	short.stepDown()
	goOn()
	h.assertNotified(h.elect(0))
}

// The server has given messages to a node that fails before it has recorded its link.
func TestUnrecordedLinkCountsAsOutage(t *testing.T) {
	h := newElections(t)
	h.first.stepDown()
	reached, _ := h.nodes[1].block(&desk.OpenComponentLink{})
	short := h.elect(1)
	<-reached
	short.crash()
	h.assertNotified(h.elect(0))
}

// A leader that was paused goes on with a message that Ana has been told to send again.
func TestPausedLeaderDeliversNothingLate(t *testing.T) {
	h := newElections(t)
	reached, goOn := h.nodes[0].block(&desk.PostChatMessage{})
	h.first.write(c1, "It is due on Friday.")
	<-reached
	second := h.elect(1)
	h.assertNotified(second)
	second.send("<message type='chat' from='" + ana + "/pc' to='" + c1 + "' id='again'><body>It is due on Friday.</body></message>")
	h.awaitPatronMessage("It is due on Friday.")
	goOn()
	h.first.stepDown()
	h.awaitPatronMessage("It is due on Friday.")
}

// A leader that was paused before it had recorded its link does not take it from its successor.
func TestPausedLeaderDoesNotReclaimLink(t *testing.T) {
	h := newElections(t)
	h.first.crash()
	reached, goOn := h.nodes[0].block(&desk.OpenComponentLink{})
	paused := h.elect(0)
	<-reached
	third := h.elect(1)
	h.assertNotified(third)
	goOn()
	paused.conn.Close()
	<-paused.over
	third.write(c1, "It is due on Friday.")
	h.awaitPatronMessage("It is due on Friday.")
}

// Ana has written on before the desk could tell her. It doesn't ask for that message again.
func TestNoResendRequestForMessageAfterOutage(t *testing.T) {
	h := newElections(t)
	h.first.crash()
	second := h.elect(1)
	second.readUntil("question whether Ana is online", func(el *element.Element) bool { return el.Local == "presence" && el.Attr("to") == ana })
	h.do(desk.StaffActor("ana", ""), &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Shall I renew it?"})
	second.sendPresence(ana+"/pc", "")
	second.expectMessage(ana, `Ida received "Which book?" and then "Shall I renew it?". If you wrote anything between them`)
}

// Two outages that Ana has not been notified of yet cause one notice.
func TestFlappingLinkSendsOneNotice(t *testing.T) {
	h := newElections(t)
	h.first.crash()
	second := h.elect(1)
	second.readUntil("first stanza", func(*element.Element) bool { return true })
	second.crash()
	if err := h.Advance(time.Second); err != nil {
		t.Fatal(err)
	}

	h.assertNotified(h.elect(1))
}
