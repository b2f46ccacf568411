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
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// steered is a node that leads when a test says so, and whose commands the test can hold up.
type steered struct {
	desk.Store
	terms chan *steeredTerm

	mu      sync.Mutex
	command string        // the name of those that are held up
	reached chan struct{} // gets a token when one is
	goOn    chan struct{}
}

// steeredTerm is a term of such a node, with the server's end of its link.
type steeredTerm struct {
	*scripted
	number uint64
	ctx    context.Context
	lose   context.CancelFunc
	over   chan struct{}
}

// Lead implements desk.Leader.
func (n *steered) Lead(ctx context.Context, f func(context.Context, desk.Term) error) error {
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
func (n *steered) Do(ctx context.Context, r desk.Request) (desk.Reply, error) {
	n.mu.Lock()
	held, reached, goOn := n.command == desk.CommandName(r.Command), n.reached, n.goOn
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

// holdUp keeps commands of one kind from the log, as a pause of the node or the lack of a majority does, until goOn is called.
func (n *steered) holdUp(kind desk.Command) (reached <-chan struct{}, goOn func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	gate := make(chan struct{})
	n.command, n.reached, n.goOn = desk.CommandName(kind), make(chan struct{}, 1), gate
	return n.reached, func() { close(gate) }
}

// elections is a desk of two such nodes. Ana has Ida's chat, and has asked "Which book?" in the first term of the first node.
type elections struct {
	*linked
	server *scripted
	nodes  [2]*steered
	first  *steeredTerm
	ida    desk.Actor
}

func newElections(t *testing.T) *elections {
	t.Helper()
	t.Parallel()
	h := &elections{server: newScripted(t), ida: desk.PatronActor("ida")}
	h.linked = newLinked(t, &xmpptest.Library{Component: h.server.l.Addr().String()})
	h.ownAddresses("ana")
	for i, id := range []string{"n0", "n1"} {
		h.nodes[i] = &steered{Store: h.Store, terms: make(chan *steeredTerm)}
		h.startNode(id, h.nodes[i], h.nodes[i])
	}
	h.first = h.elect(0)
	h.first.greets()
	h.online("ana", desk.Available)
	h.do(h.ida, &desk.OpenChat{ID: "ida", Department: "reference", Question: "How do I renew?", Node: "n0", Name: "Ida"})
	h.first.message(ana, "How do I renew?")
	h.first.write(bot, "1")
	h.first.message(ana, "waited")
	h.first.write(c1, "Which book?")
	h.patronReads("Which book?")
	return h
}

// elect makes a node the leader, and accepts its link.
func (h *elections) elect(node int) *steeredTerm {
	h.t.Helper()
	term := &steeredTerm{scripted: &scripted{t: h.t, l: h.server.l}, number: h.BeginTerm().Number, over: make(chan struct{})}
	term.ctx, term.lose = context.WithCancel(context.Background())
	h.nodes[node].terms <- term
	term.accept()
	return term
}

// greets tells the desk that Ana is online, once it asks.
func (term *steeredTerm) greets() {
	term.t.Helper()
	term.until("question whether Ana is online", func(el *element.Element) bool { return el.Local == "presence" && el.Attr("to") == ana })
	term.presence(ana+"/pc", "")
}

func (term *steeredTerm) write(to, text string) {
	term.t.Helper()
	term.send("<message type='chat' from='" + ana + "/pc' to='" + to + "' id='" + text + "'><body>" + text + "</body></message>")
}

// breaks ends the term without a word to the server.
func (term *steeredTerm) breaks() {
	term.conn.Close()
	term.lose()
	<-term.over
}

// ends ends the term in the way of a node that lives on. Ana's last words cross the end of the desk's stream.
func (term *steeredTerm) ends(last ...string) {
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

// told checks whether Ana learns in a term that the last line which Ida has is "Which book?". It returns when the desk knows that she
// has read everything.
func (h *elections) told(term *steeredTerm, want bool) {
	h.t.Helper()
	term.greets()
	reply, err := h.Do(h.t.Context(), desk.Request{Actor: desk.StaffActor("ben", ""), Command: &desk.SendMessage{To: "ana", Body: "Lunch?"}})
	if err != nil {
		h.t.Fatal(err)
	}
	times := 0
	term.until("Ben's message", func(el *element.Element) bool {
		body := el.ChildText("jabber:component:accept", "body")
		if el.Attr("from") == c1 && strings.Contains(body, "«Which book?» If you wrote anything after it") {
			times++
		}
		return strings.Contains(body, "Lunch?")
	})
	if times > 1 || (times == 1) != want {
		h.t.Errorf("in term %d, Ana is told %d times", term.number, times)
	}
	term.until("ping", func(el *element.Element) bool { return el.First().Is(xmpp.NSPing, "ping") })
	h.await("Ana has read it", func(r desk.Reader) (bool, error) {
		return r.Position("ana") >= reply.Seq, nil
	})
}

func TestALeadThatIsHandedOverInOrderIsNoNews(t *testing.T) {
	h := newElections(t)
	h.first.ends()
	h.told(h.elect(1), false)
}

// What Ana sends again after one break gets lost in the next, a moment later.
func TestEachBreakIsTold(t *testing.T) {
	h := newElections(t)
	h.first.breaks()
	second := h.elect(1)
	h.told(second, true)
	second.breaks()
	h.told(h.elect(1), true)
}

// Ana has looked for the book for some minutes, and her program doesn't say that she types.
func TestABreakIsToldInAQuietChat(t *testing.T) {
	h := newElections(t)
	if err := h.Advance(4 * time.Minute); err != nil {
		t.Fatal(err)
	}
	h.first.breaks()
	h.told(h.elect(1), true)
}

// The line is held back, and the sentence that says so has no stream to go on.
func TestALineThatCrossesTheEndOfTheLinkIsTold(t *testing.T) {
	h := newElections(t)
	h.first.ends("/renewed it")
	h.told(h.elect(0), true)
}

// The node loses the lead before it has recorded its link, and closes that properly. That says nothing about the link before.
func TestAShortTermHidesNoBreak(t *testing.T) {
	h := newElections(t)
	h.first.breaks()
	reached, goOn := h.nodes[0].holdUp(&desk.OpenLibraryLink{})
	short := h.elect(0)
	<-reached
	short.ends()
	goOn()
	h.told(h.elect(0), true)
}

// The server has given lines to a node that fails before it has recorded its link.
func TestALinkThatWasNeverRecordedIsABreak(t *testing.T) {
	h := newElections(t)
	h.first.ends()
	reached, _ := h.nodes[1].holdUp(&desk.OpenLibraryLink{})
	short := h.elect(1)
	<-reached
	short.breaks()
	h.told(h.elect(0), true)
}

// A leader that was paused goes on with a line that Ana has been told to send again.
func TestAPausedLeaderDeliversNothingLate(t *testing.T) {
	h := newElections(t)
	reached, goOn := h.nodes[0].holdUp(&desk.PostLine{})
	h.first.write(c1, "It is due on Friday.")
	<-reached
	second := h.elect(1)
	h.told(second, true)
	second.send("<message type='chat' from='" + ana + "/pc' to='" + c1 + "' id='again'><body>It is due on Friday.</body></message>")
	h.patronReads("It is due on Friday.")
	goOn()
	h.first.ends()
	h.patronReads("It is due on Friday.")
}

// A leader that was paused before it had recorded its link doesn't take it from its successor.
func TestAPausedLeaderDoesNotTakeTheLinkBack(t *testing.T) {
	h := newElections(t)
	h.first.breaks()
	reached, goOn := h.nodes[0].holdUp(&desk.OpenLibraryLink{})
	paused := h.elect(0)
	<-reached
	third := h.elect(1)
	h.told(third, true)
	goOn()
	paused.conn.Close()
	<-paused.over
	third.write(c1, "It is due on Friday.")
	h.patronReads("It is due on Friday.")
}

// Ana has written on before the desk could tell her. It doesn't ask for that line again.
func TestALineAfterTheBreakIsNotAskedFor(t *testing.T) {
	h := newElections(t)
	h.first.breaks()
	second := h.elect(1)
	second.until("question whether Ana is online", func(el *element.Element) bool { return el.Local == "presence" && el.Attr("to") == ana })
	h.do(desk.StaffActor("ana", ""), &desk.PostLine{Chat: 1, Kind: desk.TextLine, Text: "Shall I renew it?"})
	second.presence(ana+"/pc", "")
	second.message(ana, "Ida has «Which book?» and then «Shall I renew it?» If you wrote anything between them")
}

// Of two breaks that Ana hasn't heard of yet, she is told once.
func TestAFlickerIsToldOnce(t *testing.T) {
	h := newElections(t)
	h.first.breaks()
	second := h.elect(1)
	second.until("first stanza", func(*element.Element) bool { return true })
	second.breaks()
	if err := h.Advance(time.Second); err != nil {
		t.Fatal(err)
	}
	h.told(h.elect(1), true)
}
