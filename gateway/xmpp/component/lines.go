// SPDX-License-Identifier: Apache-2.0

package component

import (
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/wording"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Fixed lines are contacts that people accept once. Each line asks when they have accepted the one before: all at once would be a crowd of
// windows, and too much for ejabberd, which also counts what people answer.

const (
	askAgain    = 2 * time.Minute // without an answer; then after twice the time
	maxAskAgain = 3               // until the person signs in again
	perPause    = 2               // answers that ejabberd surely takes from one client at once; see subscriptions
)

// lineRequests is how far somebody's lines are with becoming contacts. Only the person's jobs use it.
type lineRequests struct {
	line     uint64   // the line that is asking; 0 = none
	there    []string // names of those that were accepted
	answered int      // since the last pause
	repeats  int      // of the request
	next     *time.Timer
}

// RequestLines has the person's lines ask to become contacts.
func (s *session) RequestLines() { s.p.post(func() { s.p.askLines(1) }) }

// beginLines gives somebody who has just been connected with the desk fixed lines, if the desk can't edit their contact list: some clients,
// such as Converse.js, show nothing from strangers.
func (p *person) beginLines() {
	if p.t.lists.Load() {
		return
	}
	x := &desk.BeginLines{Account: p.account}
	if p.session != nil {
		x.Session = p.session.id
	}
	if reply, err := p.t.do(x); err != nil || reply.Value != "lines" {
		return
	}
	p.tell(fmt.Sprintf("Thank you! Chats ring here from now on. The ones you take come to %d contacts, %s to %s. Please accept their requests too; they come one after another.",
		desk.FixedLineCount, console.LineName(1, ""), console.LineName(desk.FixedLineCount, "")))
	p.askLines(1)
}

// resumeLines goes on with requests that an earlier session or node has begun.
func (p *person) resumeLines() {
	l, _ := desk.Get(p.t.work, p.t.store, desk.StaffActor(p.account, ""), desk.Reader.FixedLines)
	if l != nil && l.On && l.Asks != 0 {
		p.askLines(l.Asks)
	}
}

// askLines has the lines from n on ask to become contacts, unless they do so already.
func (p *person) askLines(n uint64) {
	if p.lines.line == 0 && !p.t.lists.Load() {
		p.lines = lineRequests{answered: 1} // they may just have accepted the bot
		for i := uint64(1); i < n; i++ {    // an earlier session or node got their answers
			p.lines.there = append(p.lines.there, console.LineName(i, ""))
		}
		p.nextLine(n)
	}
}

// nextLine has a line ask; after the last one it says what the person has.
func (p *person) nextLine(n uint64) {
	p.stopAsking()
	if n > desk.FixedLineCount {
		n = 0
	}
	p.lines.line, p.lines.repeats = n, 0
	_, _ = p.t.do(&desk.NoteLineRequest{Account: p.account, Line: n})
	switch {
	case n != 0 && p.lines.answered >= perPause && !p.t.subscriptions.unlimited.Load():
		p.lines.answered = 0
		p.lines.next = time.AfterFunc(p.t.subscriptions.pause, func() { p.post(p.requestLine) })
	case n != 0:
		p.requestLine()
	case len(p.lines.there) > 0:
		p.tell(fmt.Sprintf("%s on your contact list now. The chats you take come there.", have(p.lines.there)))
	}
}

// requestLine sends the request of the line that is asking, and repeats it while there is no answer.
func (p *person) requestLine() {
	n := p.lines.line
	if n == 0 {
		return
	}
	name := console.LineName(n, "")
	p.t.answer(xmpp.Presence(xmpp.Subscribe, p.t.domains.LineAddress(n), p.address).Add(
		element.Text(xmpp.NSClient, "status", "Patrons' chats from the library's desk come here. Please accept, so that you see them."), element.Text(nsNick, "nick", name)))
	if p.lines.repeats == 1 {
		missing := fmt.Sprintf("%s isn't on your contact list yet. Please accept its request, or add %s yourself.", name, p.t.domains.LineAddress(n))
		if len(p.lines.there) > 0 {
			missing = have(p.lines.there) + " there. " + missing
		}
		p.tell(missing)
	}
	if p.lines.repeats < maxAskAgain {
		p.lines.next = time.AfterFunc(askAgain<<p.lines.repeats, func() {
			p.post(func() {
				if p.lines.line == n {
					p.lines.repeats++
					p.requestLine()
				}
			})
		})
	}
}

// lineAnswered processes somebody's answer to a line, or their own request to it.
func (p *person) lineAnswered(address string, accepted bool) {
	n := p.lines.line
	if n == 0 || address != p.t.domains.LineAddress(n) {
		return
	}
	if p.lines.answered++; accepted {
		p.lines.there = append(p.lines.there, console.LineName(n, ""))
	}
	p.nextLine(n + 1)
}

func (p *person) stopAsking() {
	if p.lines.next != nil {
		p.lines.next.Stop()
		p.lines.next = nil
	}
}

// tell sends the person a sentence from the bot.
func (p *person) tell(text string) {
	p.t.answer(p.t.notForArchive(xmpp.Message(xmpp.Chat, p.t.domains.Bot(), p.address, xmpp.NewID(), text)))
}

// have begins a sentence about some lines.
func have(names []string) string {
	if len(names) == 1 {
		return names[0] + " is"
	}
	return wording.List(names) + " are"
}
