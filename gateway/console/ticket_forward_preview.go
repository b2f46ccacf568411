// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// In an XMPP client, !forward shows the whole email in the window where it was typed. That window's audience is
// still the patron, so the next line or bare !send there could be meant for either. The console takes neither.

// forwardWithPreview runs forwardTicket, and shows the draft instead of opening its window if there is one.
func forwardWithPreview(cc *commandContext, inv invocation) Response {
	a := forwardTicket(cc, inv)
	number := a.Open
	if number == 0 || cc.opts.TicketAddress == nil || inv.fromForm { // a form's answer is not shown in a window
		return a
	}

	cc.waitApplied(cc.lastResult)
	_, d := cc.draft(number)
	if d != nil {
		cc.reversal = forwardReversal(cc, number, func(cc *commandContext) Response {
			return cc.discardDraft(cc.invocationOf("undo", number, "draft"))
		})
	}

	if filesRefused := d != nil && len(d.Options.Files) == 0 && cc.findAttachment(inv.args) != nil; filesRefused {
		return a // which says why
	}
	return cc.withForwardPreview(a, number)
}

// forwardPreview is a forward's first email, as it would be sent now.
type forwardPreview struct {
	text     string
	to       []string
	sendable bool // text is whole, and has no warning
}

// readForwardPreview returns the preview of a forward, which is empty unless the sender has drafted its first email.
func (cc *commandContext) readForwardPreview(number uint64) (p forwardPreview) {
	forward, d := cc.draft(number)
	if d == nil {
		return p
	}

	var doubt, tooLarge string
	cc.view(func(r desk.Reader) error {
		if included := r.UnsentForwardEntry(forward, forward.Entries+1); included != nil {
			v := cc.ReadTicketView(r, cc.me(), forward)
			p.to = v.To
			p.text, p.sendable = stafftext.ForwardPreview(v, included)
			doubt = MissingFromReply(r, number, d.Text(), d.Options.Files).Question()
			if host, err := r.Ticket(forward.Parent); err == nil {
				tooLarge = tooLargeText(ticketops.ForwardOptions(r, host, desk.EntryRef{}))
			}
		}
		return nil
	})
	if p.text == "" {
		return p
	}

	p.text += tooLarge
	if options := cc.draftOptionsText(forward, d); options != "" {
		p.text += "\nIt is sent" + strings.TrimPrefix(options, ",") + "."
	}
	p.text += "\n" + strings.TrimSpace(stafftext.SignatureNotice(forward))

	warnings := strings.TrimSpace(wording.Capitalize(doubt) + cc.withRecipientWarnings(Response{}, number).Text)
	p.text = strings.TrimSpace(p.text + "\n" + warnings)

	misspelt := slices.ContainsFunc(p.to, func(address string) bool { return wording.AddressTypo(address) != "" }) // the heading says so
	p.sendable = p.sendable && warnings == "" && !misspelt && !d.Options.MissingFile
	return p
}

// withForwardPreview replaces the text of a with the preview of a forward, if it has one, and proposes sending it.
func (cc *commandContext) withForwardPreview(a Response, number uint64) Response {
	if forward, d := cc.draft(number); d != nil {
		cc.confirmRecipients(forward, d) // or !send would show the draft's files once more
	}

	shown := cc.readForwardPreview(number)
	if shown.text == "" {
		return a
	}

	window := wording.JIDLink(cc.opts.TicketAddress(number))
	send := cc.sendStep("Send it", number)
	if shown.sendable {
		send = cc.proposeStep(send, proposal{
			label:  "Send it to " + stafftext.AddressList(shown.to),
			inv:    cc.invocationOf("send", number, ""),
			marker: notSent,
			run:    sendForward,
			changed: func(cc *commandContext) string {
				if cc.readForwardPreview(number).text != shown.text {
					return fmt.Sprintf("forward %d has changed since you read it. Please check it in its window: %s", number, window)
				}
				return ""
			},
		})
	}

	a.Text = shown.text
	a.Next = []NextStep{send}
	a.Links = nil
	a.Open = 0
	a.Listed = number
	return a.withLink("Add to it", window)
}

// sendForward sends a forward's draft from another window, where !undo then unsends it.
func sendForward(cc *commandContext, inv invocation) Response {
	unsend := cc.invocationOf("undo", inv.ticket, "send")
	cc.reversal = reversal{
		run:  func(cc *commandContext) Response { return cc.run(unsend) },
		step: cc.step("Unsend the forward", "undo", inv.ticket).withArgs("send"),
	}

	a := sendDraft(cc, inv)
	if i := slices.Index(a.Next, cc.step("Unsend it", "undo", inv.ticket)); i >= 0 && !cc.atBot() {
		a.Next[i] = cc.step("Unsend it", "undo", 0)
	}
	return a
}

// forwardReversal runs undo on a forward's draft from another window, unless the draft has changed by then.
func forwardReversal(cc *commandContext, number uint64, undo func(*commandContext) Response) reversal {
	_, shown := cc.draft(number)
	step := cc.step("See the forward", "reply", number)
	return reversal{step: step, run: func(cc *commandContext) Response {
		if _, d := cc.draft(number); d == nil || shown == nil || d.Version != shown.Version {
			return cc.refusef(notUndone, "forward %d has changed since.", number).withSteps(step)
		}
		return undo(cc)
	}}
}

// forwardLineReversal removes the line that has just been added to a forward's draft from another window.
func forwardLineReversal(cc *commandContext, number uint64) reversal {
	return forwardReversal(cc, number, func(cc *commandContext) Response {
		a := cc.undoDraft(cc.invocationOf("undo", number, ""))
		return a.withText("Forward %d: %s", number, asClause(a.Text))
	})
}

// askForAudience handles a line or a bare !send while the window has an unsentForward.
func (cc *commandContext) askForAudience(p parsedInput) (a Response, handled bool) {
	forward := cc.unsentForward()
	if forward == nil {
		return a, false
	}

	inTicket := cc.in.Conversation.Ticket != 0
	kept := ""
	if cc.keptOut != nil && cc.keptOut.forward == forward.Number {
		kept = cc.keptOut.entries[0].args
	}

	switch isSend := cc.isBareSend(p); {
	case inTicket && (p.kind == kindText || isQuoteOnly(p)):
		a = cc.keepFromDrafts(forward, strings.TrimPrefix(kept+"\n"+p.text, "\n"), kept != "")
	case isSend && kept != "":
		a = cc.keepFromDrafts(forward, kept, true).asRefused(notSent)
	case isSend && cc.heldText(cc.in.Conversation.Chat) == nil: // a held text has offered !send for the patron
		a = cc.askWhatToSend(forward)
	case p.kind == kindText:
		if obj, posted := cc.checkOutgoing(p.text); obj != nil || posted { // that holds it too
			return a, false
		}
		a = cc.holdForAudience(forward, p.text)
	default:
		return a, false
	}
	return a, true
}

// withPatronNamed turns a bare !send among the steps of a into "!send patron", if askForAudience would question it.
func (cc *commandContext) withPatronNamed(a Response) Response {
	i := slices.IndexFunc(a.Next, func(s NextStep) bool { return s.Command == "!send" && !s.Bot })
	if i >= 0 && cc.in.Conversation.Ticket != 0 && cc.unsentForward() != nil {
		a.Next[i] = a.Next[i].withArgs("patron")
	}
	return a
}

// isBareSend reports whether p is a !send that does not name its audience.
func (cc *commandContext) isBareSend(p parsedInput) bool {
	options, ok := parseSendOptions(p.args)
	return p.kind == kindCommand && p.cmd.sendsHeld && ok && !options.toPatron && len(options.to) == 0
}

// forwardUnsent is the reason for keeping a line from both audiences.
const forwardUnsent = "your forward is not sent yet, and what you type here is for the patron."

// keepFromDrafts keeps text in a heldList, and offers to add it to the forward or to the patron's draft. counted
// says that it continues the list of the previous input.
func (cc *commandContext) keepFromDrafts(forward *desk.Ticket, text string, counted bool) Response {
	ticket := cc.in.Conversation.Ticket
	if !counted {
		cc.countOmitted(ticket, 1)
	}

	reply := cc.grammar.byName["reply"]
	entries := []listEntry{{command: reply.name, args: text}}
	cc.withList(&numberedList{kind: heldList, target: ticket, entries: entries, suspect: reply, id: cc.in.ID, omitted: true, prose: true, forward: forward.Number}, Response{})

	a := cc.refusef(notAdded, forwardUnsent)
	a.Unsent = cc.displayText(text)
	return a.withSteps(cc.addToForwardStep(forward, text, nil), NextStep{Label: "Add it to the patron's draft", Command: addAnyway.Command})
}

// holdForAudience holds a line in a chat, and offers to add it to the forward or to send it to the patron.
func (cc *commandContext) holdForAudience(forward *desk.Ticket, text string) Response {
	held := cc.withQuotation(text, cc.stanzaID())
	a := cc.hold(held, holdForward, forwardUnsent)
	if a.Held {
		a = a.withSteps(cc.addToForwardStep(forward, text, []string{held}))
	}
	return cc.withUnsent(a, text, "Send it to the patron")
}

// addToForwardStep proposes adding text to a forward's draft, which is then shown again. obsolete is as in proposal.
func (cc *commandContext) addToForwardStep(forward *desk.Ticket, text string, obsolete []string) NextStep {
	number := forward.Number
	label := "Add it to the forward to " + stafftext.AddressList(cc.draftRecipients(forward))
	step := cc.formStep(label, "reply", number, "TEXT")
	if canRepeat(text) {
		step = cc.step(label, "reply", number).withArgs(cc.displayText(text))
	}

	return cc.proposeStep(step, proposal{
		label:    label,
		inv:      cc.invocationOf("reply", number, text),
		obsolete: obsolete,
		marker:   notAdded,
		changed: func(cc *commandContext) string {
			if _, unsent := cc.forwardChanged(number); !unsent {
				return fmt.Sprintf("forward %d has been sent or discarded since.", number)
			}
			return ""
		},
		run: func(cc *commandContext, inv invocation) Response {
			a := cc.addToDraft(number, inv.args)
			if a.Outcome == OutcomeAnswered {
				cc.waitApplied(a.Reply)
				a = cc.withForwardPreview(a, number)
				cc.reversal = forwardLineReversal(cc, number)
			}
			return a
		},
	})
}

// askWhatToSend answers a bare !send with one step for each audience. It repeats a pending proposal to send the forward.
func (cc *commandContext) askWhatToSend(forward *desk.Ticket) Response {
	toTeam := cc.sendStep("Send the forward", forward.Number)
	if _, d := cc.draft(forward.Number); d == nil {
		toTeam = cc.formStep("Write the forward first", "reply", forward.Number, "TEXT")
	} else if p := cc.pendingProposal(); p != nil && p.inv.cmd.sendsHeld && p.inv.ticket == forward.Number {
		again := *p
		again.label = toTeam.Label
		toTeam = cc.proposeStep(toTeam, again)
	}

	a := cc.refusef(notSent, "your forward is not sent yet, and !send here is for the patron.").withSteps(toTeam)
	ticket := cc.in.Conversation.Ticket
	if _, d := cc.draft(ticket); d != nil {
		return a.withSteps(cc.sendStep("Send your draft", ticket).withArgs("patron"))
	}
	if ticket != 0 {
		return a.withSteps(cc.formStep("Write to the patron", "reply", ticket, "TEXT"))
	}
	return a
}
