// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// An answer to the sender's own input may propose one step, which !ok takes. A command passes the step with
// its full command through proposeStep, and adds the result to its answer like any other step:
//
//	step := cc.step("Use it", "email", number).withArgs(address)
//	return a.withSteps(cc.proposeStep(step, proposal{
//		label: "Save " + address + " as the patron's address",
//		inv:   cc.invocationOf("email", number, address),
//		changed: func(cc *commandContext) string {
//			if chat, _ := cc.chat(number); chat == nil || chat.Email != "" {
//				return "the chat has an email address now."
//			}
//			return ""
//		},
//	}))
//
// An XMPP client then shows "Save … as the patron's address: !ok". Wherever nothing can be proposed, as on
// the staff pages, the step stays as it is. Never propose a step that overrides a warning.

// okCommand is the name of the command that takes a proposal.
const okCommand = "ok"

// proposalTTL is how long a proposal lasts if the sender types nothing else in its window.
const proposalTTL = 2 * time.Minute

// proposal is a stored command that !ok runs. Its functions run during a later input, so they must use the
// commandContext that they are given, and not the one that made them.
type proposal struct {
	label string     // says who gets what, because "!ok" says nothing by itself
	inv   invocation // the command, with its resolved target and its arguments
	run   runFunc    // replaces the command's run function, for a step that no typed command takes; may be nil

	// changed compares the desk with what the answer showed, such as a text, a draft or its recipients. It
	// returns "" if they are the same, or else a clause with a full stop that says what is different. It
	// must change nothing. It is nil if the command's own checks are enough.
	changed func(cc *commandContext) string
	marker  string // of the refusal if something has changed; "" for notDone

	// The console sets the rest.
	step     NextStep            // stands for the proposal in the answer
	made     desk.Time           // when it was last shown
	obsolete []string            // texts held in the window's chat, which taking the proposal discards
	begun    desk.IdempotencyKey // of an !ok whose outcome is unknown
}

// neverProposed are the commands that must be typed in full, besides those that override warnings.
var neverProposed = []string{"redact", "ban", okCommand}

// canPropose reports whether the answer to this input can have a proposal. A form's answer does not appear
// in a window, and the sender of a delayed message may have typed an !ok for something else since.
func (cc *commandContext) canPropose() bool {
	_, hasWindow := cc.windowKey()
	typed := cc.in.Body != ""
	return hasWindow && typed && !cc.onPages && cc.in.Delayed == 0
}

// proposeStep returns step, and makes p the input's proposal in its place. That takes effect only if step
// is, unchanged, among the steps of the final answer. A later call replaces an earlier one.
func (cc *commandContext) proposeStep(step NextStep, p proposal) NextStep {
	cmd := p.inv.cmd
	if cc.canPropose() && !p.inv.force && !cmd.isForceVariant() && !slices.Contains(neverProposed, cmd.name) {
		p.step = step
		cc.proposal = &p
	}
	return step
}

// invocationOf returns the named command for a chat, a ticket or, if number is 0, the desk.
func (cc *commandContext) invocationOf(name string, number uint64, args string) invocation {
	inv := invocation{cmd: cc.grammar.byName[name], chat: number, args: args}
	cc.resolveNumber(&inv)
	return inv
}

// showProposal replaces the proposed step of a with "!ok". It returns the proposal, or nil if a has none.
func (cc *commandContext) showProposal(a Response) (Response, *proposal) {
	if cc.proposal == nil || a.Text == "" {
		return a, nil
	}
	i := slices.Index(a.Next, cc.proposal.step)
	if i < 0 {
		return a, nil
	}

	p := *cc.proposal
	p.step = NextStep{Label: p.label, Command: "!" + okCommand}
	p.made = cc.clock()
	a.Next[i] = p.step
	return a, &p
}

// pendingProposal returns what !ok would take in the input's window, or nil.
func (cc *commandContext) pendingProposal() *proposal {
	p := cc.window().proposal
	if p == nil || cc.retries(p) {
		return p
	}
	if cc.now.Sub(p.made) > proposalTTL || !cc.typedHereLast() {
		return nil
	}
	return p
}

// EndProposal ends the proposal in the window of an input that the front end has refused itself.
func (c *Console) EndProposal(in Input) {
	cc := &commandContext{Console: c, in: in}
	w := cc.window()
	w.proposal = nil
	cc.storeWindow(w)
}

// retries reports whether the input has already tried to take p, with an unknown outcome.
func (cc *commandContext) retries(p *proposal) bool {
	return p.begun != desk.IdempotencyKey{} && p.begun == cc.in.Key
}

// answerProposal handles an !ok, or a lone word of assent, while a proposal is pending.
func (cc *commandContext) answerProposal(in parsedInput) (a Response, handled bool) {
	p := cc.pendingProposal()
	switch {
	case p == nil:
		return a, false
	case in.kind == kindCommand && in.cmd.name == okCommand && in.args == "" && in.chat == 0:
		return cc.takeProposal(*p), true
	case isAssent(cc.in.Body) && (cc.in.ReplyTo.Ring == 0 || cc.in.ReplyTo.Ring == p.inv.chat): // else it answers another patron
		return cc.repeatProposal(*p), true
	}
	return a, false
}

// isAssent reports whether body is only "ok" or "yes". With the escape "!!", it is text.
func isAssent(body string) bool {
	word := strings.TrimRight(wording.NormalizeWord(strings.TrimFunc(body, wording.IsInvisible)), "!. ")
	return slices.Contains([]string{"ok", "okay", "yes"}, strings.TrimPrefix(word, "!"))
}

// takeProposal runs p with the command's own checks, unless what the sender was shown has changed.
func (cc *commandContext) takeProposal(p proposal) Response {
	why := ""
	if p.changed != nil {
		why = p.changed(cc)
	}

	switch {
	case why != "" && cc.retries(&p): // the first attempt may be what changed it
		cc.inert = true
		return cc.answerf("The desk could not confirm your !ok at first. Please check whether it worked: %s.", asClause(p.label))
	case why != "":
		cc.inert = true
		a := cc.refusef(p.marker, "%s", why)
		a.Command = okCommand
		return a
	}

	w := cc.window()
	w.proposal = &p
	p.begun = cc.in.Key
	cc.storeWindow(w)

	inv := p.inv
	if p.run != nil {
		cmd := *inv.cmd
		cmd.run = p.run
		cmd.ticket.run = p.run
		inv.cmd = &cmd
	}

	cc.discardHeld(p.obsolete)
	cc.resolveRetyped(parsedInput{kind: kindCommand, cmd: p.inv.cmd, args: inv.args})
	cc.typed = &typedCommand{invocation: inv}
	return cc.run(inv)
}

// discardHeld discards the sender's newest held message with each of the texts, in the current chat.
func (cc *commandContext) discardHeld(texts []string) {
	chat := cc.in.Conversation.Chat
	proposed := cc.proposed
	for _, text := range texts {
		if held := cc.findHeld(chat, func(t *desk.HeldText) bool { return t.Text == text }); held != nil {
			result, _ := cc.propose(&desk.DiscardHeldText{Chat: chat, N: held.N}, desk.IdempotencyKey{})
			cc.waitApplied(result)
		}
	}
	cc.proposed = proposed
}

// repeatProposal answers a lone "ok" or "yes", which may be meant for p or for the patron. In a chat it
// holds the word.
func (cc *commandContext) repeatProposal(p proposal) Response {
	cc.proposal = &p
	word := wording.Quoted(cc.in.Body, 20)
	chat, _ := cc.chat(cc.in.Conversation.Chat)
	if chat == nil || StartsCommand(cc.in.Body) {
		cc.inert = true
		return cc.refusef(cc.textMarker(), "to confirm, type !ok.").withSteps(p.step)
	}

	a := cc.hold(cc.in.Body, holdMissingBang, word+" would go to "+stafftext.PatronInSentence(chat)+".").withSteps(p.step)
	if !a.Held {
		return a
	}

	p.obsolete = append(slices.Clone(p.obsolete), cc.in.Body)
	return a.withSteps(NextStep{Label: "Send " + word + " to the patron", Command: "!send"})
}

// refuseWithoutProposal answers an !ok that has nothing to take.
func refuseWithoutProposal(cc *commandContext, _ invocation) Response {
	cc.inert = true
	chat := cc.in.Conversation.Chat
	if held := cc.heldText(chat); held != nil && slices.Contains(cc.chatsWithHeldText(), chat) {
		return cc.refusef(notDone, "nothing is proposed here. Your message is still held.").withSteps(cc.offerAgain(held))
	}
	ticket := cc.in.Conversation.Ticket
	if _, d := cc.draft(ticket); d != nil && len(d.Lines) > 0 {
		return cc.refusef(notDone, "nothing is proposed here. Your draft is not sent yet.").withSteps(cc.sendOrWriteStep(ticket))
	}
	if cc.onPages {
		return cc.refusef(notDone, "nothing is proposed here. This page has buttons instead.")
	}
	return cc.refusef(notDone, "nothing is proposed here. A step with !ok lasts two minutes, until you type something else, and only on the device that asked.").
		withSteps(menuStep)
}
