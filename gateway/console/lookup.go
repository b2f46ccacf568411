// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// Directory looks patrons up in the library's own records; gateway/ops/directory implements it.
type Directory interface {
	// LookUp finds patrons by name, email address or library ID, and returns the best matches and
	// the total count. It fails with Invalid "name" if text is too short, Busy "lookups" if the
	// actor is rate limited, and NotFound if there is no directory.
	LookUp(ctx context.Context, actor desk.Actor, text string) (found []desk.Patron, total int, err error)
}

// lookUpPatron searches the patron directory, or emails a patron from the current list.
func lookUpPatron(cc *commandContext, inv invocation) Response {
	words := strings.Fields(inv.args)
	first := ""
	if len(words) > 0 {
		first = wording.NormalizeWord(words[0])
	}

	n, isNumber := parseNumber(first)
	switch {
	case first == "wrong" && len(words) >= 2 && wording.NormalizeWord(words[1]) == "person":
		return cc.markWrongPerson(inv, strings.Join(words[2:], " "))
	case cc.opts.Directory == nil:
		return cc.refusef(notDone, "this desk has no patron directory.")
	case isNumber && len(words) >= 2 && wording.NormalizeWord(words[1]) == "write":
		return cc.writeToPatron(inv, n, strings.Join(words[2:], " "))
	case cc.atBot() && inv.number() != 0 && len(words) == 1 && first == "write":
		// In "lookup 2 write", the number is a list entry and not a chat.
		return cc.writeToPatron(invocation{cmd: inv.cmd}, int(inv.number()), "")
	}

	text := wording.OneLine(inv.args)
	chat, name := cc.lookupTarget(&inv)
	if inv.number() == 0 && name != "" { // the number matched no chat, so treat it as a library ID
		text = wording.OneLine(name + " " + text)
	} else if text == "" {
		text = name
	}

	if text == "" {
		return cc.refusef(notDone, "the name, email address or library ID is missing.").
			withSteps(cc.formStep("Look them up", "lookup", inv.number(), "NAME"))
	}
	if cc.err != nil {
		return Response{}
	}

	found, total, problem, err := cc.LookUp(cc.ctx, cc.in.Actor, text)
	switch refused := asRefusal(err); {
	case refused != nil:
		return cc.explainRefusal(refused, attempt{})
	case err != nil:
		cc.err = err
		return Response{}
	case problem != "":
		return cc.refusef(notDone, "%s", asClause(problem))
	case len(found) == 0:
		return cc.answerf("Nobody in the patron directory matches %s.", wording.Quoted(text, 100))
	}

	return cc.listPatrons(inv, chat, found, total)
}

// lookupTarget returns the target chat, if any, and the default search text. A number that matches
// no chat is removed from inv and becomes the search text.
func (cc *commandContext) lookupTarget(inv *invocation) (chat *desk.Chat, name string) {
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil {
		return nil, wording.OneLine(ticket.Name)
	}

	chat, _ = cc.chat(inv.chat)
	if chat != nil {
		return chat, wording.OneLine(chat.Name)
	}
	if inv.chat != 0 {
		name = fmt.Sprint(inv.chat)
		inv.chat = 0
	}

	return nil, name
}

// CanLookUp reports whether a patron directory exists and the actor may search it.
func (c *Console) CanLookUp(ctx context.Context, actor desk.Actor) bool {
	if c.opts.Directory == nil {
		return false
	}
	// An empty query gets as far as Invalid only if there is a directory to search.
	_, _, err := c.opts.Directory.LookUp(ctx, actor, "")
	return !desk.IsNotFound(err) && !errors.Is(err, &desk.Error{Code: desk.NotAllowed})
}

// LookUp searches the patron directory and returns the best matches and the total count. If the
// search is not possible, problem is a message for the user. LookUp doesn't wait for an unavailable
// directory, since the user can retry.
func (c *Console) LookUp(
	ctx context.Context, actor desk.Actor, text string,
) (found []desk.Patron, total int, problem string, err error) {
	const none = "This desk has no patron directory yet. A lead or an admin can import one."
	if c.opts.Directory == nil {
		return nil, 0, none, nil
	}

	found, total, err = c.opts.Directory.LookUp(ctx, actor, text)
	var refused *desk.Error
	switch {
	case err == nil && total > 0:
		_ = c.RecordRead(ctx, actor, desk.AuditDirectory, 0) // lookups must also work without a quorum
		return found, total, "", nil
	case err == nil, ctx.Err() != nil, errors.Is(err, &desk.Error{Code: desk.NotAllowed}):
		return found, total, "", err
	case !errors.As(err, &refused):
	case refused.Code == desk.NotFound && refused.Field == desk.FieldDirectory:
		return nil, 0, none, nil
	case refused.Code == desk.Invalid:
		return nil, 0, "Type at least two letters.", nil
	case refused.Code == desk.Busy:
		return nil, 0, "Too many lookups. Please try again in a minute.", nil
	}

	return nil, 0, "The patron directory can't be read at the moment. Please try again in a minute.", nil
}

// listPatrons lists lookup results. Picking one sets the patron's email address, except in a missed
// chat, where the patron can't confirm it.
func (cc *commandContext) listPatrons(inv invocation, chat *desk.Chat, found []desk.Patron, total int) Response {
	missed := chat != nil && (chat.MissedAndNotBack() || chat.FollowUp == desk.WaitInTicket)
	hasEmail := missed && chat.Email != ""
	l := &numberedList{kind: patronList, target: inv.number()}

	var ruledOut ticketops.RuledOutAddresses
	if chat != nil {
		ruledOut = get(cc, func(r desk.Reader) ticketops.RuledOutAddresses {
			return ticketops.ReadRuledOutAddresses(r, chat.Number)
		})
	}

	// Saving an address would email these messages, and picking must send nothing.
	undelivered := chat != nil && len(chat.Attached) == 0 &&
		get(cc, func(r desk.Reader) bool { return stafftext.HasUndeliveredReply(r, chat) })

	for _, p := range found {
		e := listEntry{label: patronRecordLine(p), value: p.Email, args: wording.OneLine(p.FullName())}
		if ruledOut.Has(p.Email) {
			e.label += " (already tried: wrong person)"
		}
		e.text = e.label
		switch {
		case p.Email == "":
			e.text += ". There is no email address."
		case hasEmail:
		case missed:
			e.text = cc.followUpPreview(inv, chat, e, len(l.entries)+1)
			e.outcome = OutcomePreviewed
		case undelivered:
			save := cc.step("Save the address, and email your undelivered messages to it", "email", inv.number())
			e.text = cc.answerf("%s", e.label).withSteps(save.withArgs(p.Email)).ForXMPP()
		case inv.number() != 0:
			e.command = "email"
		}

		l.entries = append(l.entries, e)
	}

	heading := wording.Number(total) + " matches"
	switch {
	case total == 1:
		heading = "1 match"
	case total > len(found):
		heading = fmt.Sprintf("The first %s of %s", wording.Number(len(found)), heading)
	}

	a := cc.answerf("%s:", heading)
	first := slices.IndexFunc(found, func(p desk.Patron) bool { return p.Email != "" }) + 1
	switch {
	case inv.number() == 0 || first == 0:
	case hasEmail:
		a = cc.answerf("%s, but the patron has left an email address:", heading).withSteps(cc.step("Reply by email", "ticket", inv.number()))
	case missed:
		l.pick = "Preview an email to them"
		label := "Ask if it was them, without the question"
		if len(found) > 1 {
			label = fmt.Sprintf("Ask match %d if it was them, without the question", first)
		}
		ask := cc.step(label, "lookup", inv.number()).withArgs(fmt.Sprint(first, " write"))
		a = cc.answerf("%s, who may be someone else:", heading).withSteps(ask)
	default:
		l.pick = "Save the address"
		if undelivered {
			l.pick = "Choose one"
		}
		a = cc.answerf("%s. Confirm the patron's identity before you save an address:", heading)
	}

	if total > len(found) {
		a = a.withSteps(cc.formStep("Narrow it down", "lookup", inv.number(), "FULL NAME"))
	}
	return cc.withList(l, a)
}

// followUpPreview shows the email that asks the person in entry n of a list whether a missed chat was theirs.
func (cc *commandContext) followUpPreview(inv invocation, chat *desk.Chat, e listEntry, n int) string {
	email := cc.followUp(chat)
	write := cc.step("Send it to "+wording.Inline(e.value, 254), "lookup", inv.number()).withArgs(fmt.Sprint(n, " write"))
	own := write.withArgs("TEXT")
	own.Label = "Send them your own text instead"

	a := cc.answerf("%s To %s:\n%s", previewNotice, e.label, strings.Join(wording.SplitLines(email.Text), "\n"))
	return a.withSteps(write, own).ForXMPP()
}

// patronRecordLine formats a directory record on one line.
func patronRecordLine(p desk.Patron) string {
	return wording.JoinFields(wording.InlineName(p.FullName()), wording.InlineName(p.Group), wording.Inline(p.Email, 80), wording.Inline(p.Phone, 80), wording.Inline(p.ID, 80))
}

// listedAddress resolves "email 2" to the email address of the second lookup result, provided that
// the list belongs to this chat and the patron can confirm the address. Other text is returned
// unchanged.
func (cc *commandContext) listedAddress(inv invocation, text string) string {
	if len(inv.items) == 1 {
		return inv.items[0]
	}

	if n, ok := parseNumber(trimFullStop(text)); ok {
		if l := cc.listToActOn(patronList, n); l != nil && l.target == inv.number() && l.entries[n-1].command != "" {
			return l.entries[n-1].value
		}
	}
	return text
}

func (cc *commandContext) followUp(chat *desk.Chat) triage.FollowUp {
	return get(cc, func(r desk.Reader) triage.FollowUp { return triage.NewFollowUp(r, chat) })
}

// editedFollowUp quotes a cancelled look-up email so that it can be used again, unless it is the standard one.
func (cc *commandContext) editedFollowUp(undone desk.Result, e *desk.TicketEntry) string {
	chat, _ := cc.chat(undone.Chat)
	if chat == nil || strings.TrimSpace(e.Text) == strings.TrimSpace(cc.followUp(chat).Text) {
		return ""
	}
	return ` You wrote: "` + e.Text + `"`
}

// writeToPatron emails lookup result n to ask whether a missed chat was theirs. A non-empty text
// replaces the default body.
func (cc *commandContext) writeToPatron(inv invocation, n int, text string) Response {
	l := cc.listToActOn(patronList, n)
	switch {
	case l == nil || (inv.number() != 0 && inv.number() != l.target):
		return cc.refusef(notSent, "the last list has no patron %d.", n).
			withSteps(cc.formStep("Search", "lookup", inv.number(), "NAME"))
	case l.target == 0:
		return cc.refusef(notSent, "that list isn't for a missed chat.").
			withSteps(cc.exampleStep("Search for a chat's patron", "lookup", "CHAT NAME"))
	}

	e := l.entries[n-1]
	if e.value == "" {
		return cc.refusef(notSent, "%s has no email address there.", e.args)
	}

	inv.chat = l.target
	inv.ticket = 0
	result, err := cc.ticketOps().ContactPatron(cc.ctx, ticketops.PatronContact{Chat: inv.chat, Name: e.args, Email: e.value, Text: text})

	chat, _ := cc.chat(inv.chat)
	waitsInTicket := chat != nil && chat.FollowUp == desk.WaitInTicket

	response, ok := cc.outcome(inv, result, err, notSent)
	switch refused := response.Refused; {
	case ok:
		ticket := response.Reply.Ticket
		response.Text = fmt.Sprintf("%s will get an email asking whether it was them. Their reply will go to ticket %d.",
			e.args, ticket)
		return response.withSteps(cc.step("Cancel the email within a minute", "undo", ticket))
	case refused != nil && (refused.Code == desk.Exists || (refused.Field == desk.FieldMissed && waitsInTicket)):
		response = response.withText("the patron in chat %d has left an email address.", inv.chat).asRefused(notSent)
		response.Next = []NextStep{cc.step("Reply by email", "ticket", inv.chat)}
	}

	return response
}

// pendingContact returns the sender's look-up email about a chat while that can be cancelled, or nil.
func (cc *commandContext) pendingContact(chat uint64) *desk.TicketEntry {
	for _, t := range cc.snapshot().tickets {
		for _, number := range append([]uint64{t.Number}, t.Parts...) {
			first := find(cc, func(r desk.Reader) (*desk.TicketEntry, error) { return r.Entry(number, 1) })
			if first == nil || first.What != "reached" || first.Ref != chat {
				continue
			}

			entries := find(cc, func(r desk.Reader) ([]*desk.TicketEntry, error) { return r.Entries(number, 1, maxRecentEntries) })
			for _, e := range slices.Backward(entries) {
				if e.By == cc.me() && cc.canUnsend(e) {
					return e
				}
			}
		}
	}
	return nil
}

// markWrongPerson unlinks a look-up ticket from its chat. which is the chat's number, and is only
// needed if several such tickets were merged.
func (cc *commandContext) markWrongPerson(inv invocation, which string) Response {
	chats := cc.lookedUpChats(inv.ticket)
	if len(chats) > 1 {
		which = trimFullStop(which)
	}
	if n, ok := parseNumber(which); ok {
		chats = slices.DeleteFunc(chats, func(chat uint64) bool { return chat != uint64(n) })
	}

	switch {
	case len(chats) == 0:
		return cc.refusef(notChanged, "this needs the ticket of a look-up email that is still linked to its chat.")
	case len(chats) > 1:
		return cc.refusef(notChanged, "the chat's number is missing.").withSteps(cc.wrongPersonSteps(inv.ticket)...)
	}

	result, message, err := cc.ticketOps().MarkWrongPerson(cc.ctx, inv.ticket, chats[0])
	response := cc.outcomeOrFail(inv, result, err, notChanged).withText("%s", message)
	if result.Chat != 0 {
		return response.withSteps(cc.step("See the missed chats", "missed", 0))
	}
	return response
}

func (cc *commandContext) lookedUpChats(ticket uint64) []uint64 {
	return get(cc, func(r desk.Reader) []uint64 { return r.LookedUpChats(ticket) })
}

// wrongPersonSteps offers markWrongPerson if the ticket came from a look-up.
func (cc *commandContext) wrongPersonSteps(ticket uint64) (steps []NextStep) {
	for _, chat := range cc.lookedUpChats(ticket) {
		label := fmt.Sprintf("Return chat %d to Missed chats if it wasn't theirs", chat)
		steps = append(steps, cc.step(label, "lookup", ticket).withArgs(fmt.Sprint("wrong person ", chat)))
	}
	return steps
}
