// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lru"
	"refdesk/gateway/ops/readaudit"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// Options are the console's settings; the zero value is usable.
type Options struct {
	// These functions build the JIDs and URLs shown in answers. If one is nil, answers omit it.
	Address       func(chat uint64) string   // chat JID, such as "c42@chat.desk.example"
	SlotAddress   func(line uint64) string   // chat slot JID, such as "line2@chat.desk.example"
	TicketAddress func(ticket uint64) string // ticket JID, such as "t57@chat.desk.example"
	FAQLink       func(slug string) string   // URL of an FAQ's public page, or ""
	StaffURL      func() string              // base URL of the staff pages

	FAQs      FAQs            // nil disables FAQ search
	Find      Searcher        // nil disables search
	Answers   AnswerSuggester // nil disables suggested answers
	Files     Files           // nil disables file uploads
	Directory Directory       // nil disables patron lookup
	Codes     AddressCodes    // nil disables email verification

	MailStalled func() bool // reports whether no mail account can send; may be nil

	// IsOwnAddress reports whether email to an address comes back to the desk. It may be nil.
	IsOwnAddress func(ctx context.Context, address string) bool

	// OwnText is ticketops.AnswerSource.OwnText.
	OwnText func(ctx context.Context, e *desk.TicketEntry) (string, error)

	// CopyAttachment stores attachment i of an email as a new file, and returns the command that adds it. The
	// same key, unless it is empty, gives the same file ID. If it is nil, !use copies no files.
	CopyAttachment func(ctx context.Context, e *desk.TicketEntry, i int, key string) (*desk.AddFile, error)

	// RetryAudit takes an audit entry that could not be committed. It must not block, and may be nil.
	RetryAudit func(desk.Actor, desk.RecordAccess)
}

// Console turns what staff type into commands. Its methods may be called concurrently.
type Console struct {
	store         desk.Store
	clock         func() desk.Time
	opts          Options
	grammar       *grammar
	sharedGrammar *grammar // used instead of grammar if several libraries share the desk
	lists         lru.Cache[listKey, *numberedList]
	chatLists     lru.Cache[listKey, []*numberedList] // the newest first; see list_chats.go
	sendOffers    lru.Cache[sendOfferKey, sendOffer]
	refusedCcs    lru.Cache[draftKey, refusedCc]
	incomplete    lru.Cache[draftKey, incompleteDraft]
	unknownWords  lru.Cache[draftKey, int] // see countUnknownWords
	windows       lru.Cache[windowKey, windowRecord]
	lastTypedIn   lru.Cache[listKey, windowKey] // see typedHereLast
	audit         *readaudit.Log
	tickets       *ticketops.Service
	onPages       bool // see ForWeb
}

// New creates a console on a store. now is the clock for ages and times in texts.
func New(store desk.Store, now func() desk.Time, opts Options) *Console {
	audit := readaudit.New(store, now, opts.RetryAudit)
	return &Console{
		store:         store,
		clock:         now,
		opts:          opts,
		lists:         lru.New[listKey, *numberedList](maxLists),
		chatLists:     lru.New[listKey, []*numberedList](maxLists),
		sendOffers:    lru.New[sendOfferKey, sendOffer](maxLists),
		refusedCcs:    lru.New[draftKey, refusedCc](maxLists),
		incomplete:    lru.New[draftKey, incompleteDraft](maxLists),
		unknownWords:  lru.New[draftKey, int](maxLists),
		windows:       lru.New[windowKey, windowRecord](maxLists),
		lastTypedIn:   lru.New[listKey, windowKey](maxLists),
		audit:         audit,
		tickets:       ticketops.New(store, audit, opts.IsOwnAddress),
		grammar:       newGrammar(commands),
		sharedGrammar: newGrammar(slices.Concat(commands, libraryCommands())),
	}
}

// ForWeb returns a console for the web UI. It shares c's state, but its answers omit JIDs, and it
// sends more of the sentences that begin with a command's name.
func (c *Console) ForWeb() *Console {
	pages := *c
	pages.onPages = true
	pages.opts.Address = nil
	pages.opts.SlotAddress = nil
	pages.opts.TicketAddress = nil
	return &pages
}

// Handle parses and executes a message. An error means that the outcome is unknown (no quorum, node
// stopping, ctx cancelled); the front end should then show nothing and leave the stanza
// unacknowledged. Refusals are reported in the Response, not as errors.
func (c *Console) Handle(ctx context.Context, in Input) (Response, error) {
	in.Body = normalizeBody(in.Body)
	cc := c.newContext(ctx, in)
	if why := cc.resolveSlot(); why != "" && (cc.in.Conversation.Chat != 0 || (!cc.worksInFreeSlot() && !cc.picksListedChat())) {
		a, err := cc.finish(cc.rejectSlotInput(why))
		if err == nil {
			a = cc.settleWindow(a)
		}
		return a, err
	}

	if l, ok := c.lists.Peek(listKey{cc.me(), cc.in.Conversation}); ok && l.kind == heldList {
		cc.keptOut = l
		defer cc.dropHeldList()
	}

	p := cc.preferSentence(cc.parseInput())
	looksLikeCommand := p.kind != kindText && p.kind != kindEmpty && p.holdReason != holdQuotedNote && p.colleagueReason == ""
	if in.Pasted && !cc.atBot() && looksLikeCommand {
		return cc.finishInput(cc.handlePasted())
	}

	if a, outdated := cc.refuseOutdated(p); outdated {
		cc.inert = true
		return cc.finish(a)
	}
	if a, handled := cc.answerProposal(p); handled {
		return cc.finishInput(a)
	}
	if a, handled := cc.answerYesOrNo(); handled {
		return cc.finishInput(a)
	}
	if a, handled := cc.askForAudience(p); handled {
		return cc.finishInput(a)
	}

	cc.resolveRetyped(p)
	a := cc.withCorrection(cc.withSettingsLink(cc.answer(p), p), p)
	cc.dropRetypedHeld(p, a)
	return cc.finishInput(a)
}

// StartsCommand reports whether body starts with "!", but not with the escape "!!".
func StartsCommand(body string) bool {
	after, ok := cutSigil(strings.TrimLeftFunc(body, wording.IsInvisible), '!')
	_, twice := cutSigil(after, '!')
	return ok && !twice
}

// pasteWindow is the maximum gap between two held lines that are treated as parts of one paste.
const pasteWindow = 3 * time.Second

// handlePasted holds a pasted line that looks like a command. In a ticket it adds the line to the
// draft instead, which is safe because a draft needs an explicit !send.
func (cc *commandContext) handlePasted() Response {
	if ticket := cc.in.Conversation.Ticket; ticket != 0 {
		if passage := cc.passageForColleagues(ticket, cc.in.Body); passage != "" {
			return cc.refuseTypo(ticket, heldForColleague(cc.in.Body, passage))
		}

		if a, handled := cc.askForAudience(parsedInput{kind: kindText, text: cc.in.Body}); handled {
			return a
		}

		a := cc.addToDraft(ticket, cc.in.Body)
		if a.Refused == nil && cc.err == nil {
			a.Text += " It was part of a longer message, so it wasn't treated as a command."
		}
		return a
	}

	text := cc.in.Body
	if before := cc.heldText(cc.in.Conversation.Chat); before != nil && cc.now.Sub(before.At) < pasteWindow {
		text = before.Text + "\n" + text
	}

	const why = "this line looks like a command, but more text came right after it. If it is one, type it again."
	return cc.withUnsent(cc.hold(text, holdPasted, why), text, sendAnyway)
}

// refuseEmpty answers a message with no visible characters.
func (cc *commandContext) refuseEmpty() Response {
	return cc.refusef(notSent, "your message was empty.")
}

// answer handles a parsed message: it runs a command, or sends, drafts or holds the text.
func (cc *commandContext) answer(p parsedInput) Response {
	if a, handled := cc.answerRingReply(p); handled {
		return a
	}

	inTicket := cc.in.Conversation.Ticket != 0
	switch p.kind {
	case kindEmpty:
		return cc.refuseEmpty()
	case kindMenu:
		return cc.menu()
	case kindPick:
		return cc.pick(p)
	case kindNote:
		return cc.warnOfOtherNumber(invocation{
			cmd:    cc.grammar.byName["note"],
			chat:   cc.in.Conversation.Chat,
			ticket: cc.in.Conversation.Ticket,
			args:   p.args,
		}, writeNote)
	case kindCommand:
		if l, hit, ok := cc.pickedHit(p); ok {
			return cc.runEntry(l, hit, strings.Fields(hit.value))
		}
		if p.bareNumber {
			return cc.withListEntry(cc.dispatch(p), int(p.chat))
		}
		return cc.dispatch(p)
	}

	switch {
	case cc.atBot():
		return cc.notUnderstood(p)
	case inTicket && p.kind == kindHeld && !isQuoteOnly(p):
		return cc.refuseTypo(cc.in.Conversation.Ticket, p)
	case inTicket:
		return cc.addToDraft(cc.in.Conversation.Ticket, p.text)
	case p.kind == kindHeld:
		return cc.holdTypo(p)
	}

	return cc.sendToPatron(p.text)
}

// CheckRoomText keeps commands out of department rooms (MUC). It returns an explanation if body
// looks like a command, and "" if it can be posted.
func (c *Console) CheckRoomText(ctx context.Context, actor desk.Actor, body string) (why string, err error) {
	cc := c.newContext(ctx, Input{Actor: actor, Body: normalizeBody(body)})
	p := cc.disambiguate(cc.grammar.parse(cc.in.Body, false, false))

	const notPosted = "Not posted"
	const instead = "Send it to the bot, or type it in the chat's own window."
	switch {
	case cc.err != nil:
		return "", cc.err
	case p.weak: // only staff read a room, and they talk about commands
		return "", nil
	case p.kind == kindHeld && (p.holdReason == holdMissingBang || p.holdReason == holdChatNumber):
		return cc.refusef(notPosted, "%s", "it looks like a command for the desk. "+instead+" To post it here, put another word first.").withMarker().Text, nil
	case p.kind == kindHeld && p.holdReason != holdQuote && p.holdReason != holdListNumber && p.holdReason != holdQuotedNote,
		p.kind == kindCommand, p.kind == kindNote, p.kind == kindPick, p.kind == kindMenu:
		return cc.refusef(notPosted, "%s", "commands don't work in rooms. "+instead).withMarker().Text, nil
	}

	return "", nil
}

// mailStalled reports whether outgoing mail stays queued for lack of a mail account.
func (o Options) mailStalled() bool { return o.MailStalled != nil && o.MailStalled() }
