// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"refdesk/cluster/desk"
)

// Options are the console's settings; the zero value is usable.
type Options struct {
	// Addresses that answers contain; nil leaves them out.
	Address       func(chat uint64) string   // of a chat, such as "c42@chat.desk.example"
	LineAddress   func(line uint64) string   // of one of the sender's fixed lines, such as "line2@chat.desk.example"
	TicketAddress func(ticket uint64) string // of a ticket, such as "t57@chat.desk.example"
	FAQLink       func(slug string) string   // of an FAQ's page; "" = it has none

	FAQs      FAQs         // nil: none is found
	Find      desk.Finder  // nil: there is no search
	Answers   Answers      // nil: nothing is proposed
	Files     Files        // nil: none can be sent
	Directory Directory    // nil: patrons can't be looked up
	Codes     AddressCodes // nil: addresses can't be verified

	MailStalled func() bool // reports that no mail account can send; nil: one can
}

// Console turns what staff type into commands. Its methods may be called concurrently.
type Console struct {
	store   desk.Store
	clock   func() desk.Time
	opts    Options
	grammar *grammar
	shared  *grammar // of desks that several libraries share
	lists   *lru.Cache[listKey, *numberedList]
	// noted has who has read what since when, so that reading the same again costs no command. The desk itself makes sure that there is no
	// second entry.
	noted *lru.Cache[string, desk.Time]
}

// New creates a console on a store. now is the clock for ages and times in texts.
func New(store desk.Store, now func() desk.Time, opts Options) *Console {
	lists, _ := lru.New[listKey, *numberedList](maxLists) // it fails only without a size
	noted, _ := lru.New[string, desk.Time](maxNoted)
	return &Console{
		store: store, clock: now, opts: opts, lists: lists, noted: noted,
		grammar: newGrammar(commands), shared: newGrammar(slices.Concat(commands, libraryCommands())),
	}
}

// ForPages returns the same console for the staff pages. Its answers name no XMPP addresses, which only help in a chat program.
func (c *Console) ForPages() *Console {
	pages := *c
	pages.opts.Address, pages.opts.LineAddress, pages.opts.TicketAddress = nil, nil, nil
	return &pages
}

// Handle executes what a message asks for. An error means that nothing was decided (no quorum, the node stops, ctx ended):
// nothing is said and the front end leaves the stanza unacknowledged. Refusals are not errors; they are in the Answer.
func (c *Console) Handle(ctx context.Context, in Input) (Answer, error) {
	in.Body = cleaned(in.Body)
	cc := c.context(ctx, in)
	if why := cc.enterLine(); why != "" && (cc.in.Place.Chat != 0 || !cc.forDesk()) {
		return cc.finish(cc.heldBack(why))
	}
	p := cc.disambiguate(cc.grammar.parse(in.Body, cc.atBot(), in.Reply))
	if in.Pasted && !cc.atBot() && p.kind != isText && p.kind != isEmpty && p.why != whyNote {
		return cc.finish(cc.pasted())
	}
	return cc.finish(cc.answer(p))
}

// StartsCommand reports whether a message starts with the mark of commands.
func StartsCommand(body string) bool {
	after, ok := marked(strings.TrimLeftFunc(body, isInvisible), '!')
	_, twice := marked(after, '!')
	return ok && !twice
}

// samePaste is how old a held text may be at most to come from the same pasted text as a line that has just arrived.
const samePaste = 3 * time.Second

// pasted keeps a line of a pasted text that looks like a command. In a ticket it becomes a part of the draft, which nobody gets unseen.
func (cc *commandContext) pasted() Answer {
	if ticket := cc.in.Place.Ticket; ticket != 0 {
		a := cc.addToDraft(ticket, cc.in.Body)
		if a.Refused == nil && cc.err == nil {
			a.Text += " It came as part of a longer text, so it doesn't count as a command."
		}
		return a
	}
	text := cc.in.Body
	if before := cc.held(cc.in.Place.Chat); before != nil && cc.now.Sub(before.At) < samePaste {
		text = before.Text + "\n" + text
	}
	const why = "Not sent: this line looks like a command, but more text came right after it. If it is one, please type it again."
	return cc.notSent(cc.hold(text, whyPaste, why), text, "Send it as it is")
}

// emptyMessage answers a message in which nothing can be seen.
const emptyMessage = "Your message was empty, so nothing was sent."

func (cc *commandContext) answer(p parsed) Answer {
	inTicket := cc.in.Place.Ticket != 0
	switch p.kind {
	case isEmpty:
		return cc.tell("%s", emptyMessage)
	case isMenu:
		return cc.menu()
	case isPick:
		return cc.pick(p)
	case isNote:
		return writeNote(cc, invocation{row: cc.grammar.words["note"], chat: cc.in.Place.Chat, ticket: cc.in.Place.Ticket, rest: p.rest})
	case isCommand:
		return cc.dispatch(p)
	}
	switch {
	case cc.atBot():
		return cc.notUnderstood(p)
	case inTicket && p.kind == isHeld && !quotesOnly(p):
		return cc.refuseTypo(p)
	case inTicket:
		return cc.addToDraft(cc.in.Place.Ticket, p.text)
	case p.kind == isHeld:
		return cc.holdTypo(p)
	}
	return cc.say(p.text)
}

// CheckRoomText says why a text is not posted in a department's room: it looks like a command, and commands are for the desk. "" means
// that it can be posted.
func (c *Console) CheckRoomText(ctx context.Context, actor desk.Actor, body string) (why string, err error) {
	cc := c.context(ctx, Input{Actor: actor, Body: cleaned(body)})
	p := cc.grammar.parse(cc.in.Body, false, false)
	if p.kind == isAmbiguous && (p.row == nil || p.rest != "") { // a word alone tells nobody anything
		p = cc.disambiguate(p)
	}
	const instead = "Please write it to the desk's bot, or in the chat's own window."
	switch {
	case cc.err != nil:
		return "", cc.err
	case p.kind == isHeld && (p.why == whyUnmarked || p.why == whyNumber):
		return fmt.Sprintf("Not posted: it looks like a command for the desk. %s To post it here, put another word first.", instead), nil
	case p.kind == isHeld && p.why != whyQuote && p.why != whyList && p.why != whyNote,
		p.kind == isCommand, p.kind == isNote, p.kind == isPick, p.kind == isMenu:
		return fmt.Sprintf("Not posted: commands don't work in rooms. %s", instead), nil
	}
	return "", nil
}

// mailStalled reports whether outgoing mail stays queued for lack of a mail account.
func (o Options) mailStalled() bool { return o.MailStalled != nil && o.MailStalled() }
