// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/danger"
	"refdesk/gateway/wording"
)

// Answers proposes what a question may be answered with; package search implements it.
type Answers interface {
	// Propose returns what fits a question and the actor may read, the best first. Without a question it takes the last one
	// asked in the chat or ticket with that number; if the actor may not read that, the error is NotFound.
	Propose(ctx context.Context, actor desk.Actor, number uint64, question string) ([]desk.Proposal, error)
}

// Answers returns proposed answers to a question as they would be sent: FAQs without Markdown, canned replies filled in with
// what is known of the chat or ticket. With replies, all canned replies follow if there is no question.
func (c *Console) Answers(ctx context.Context, actor desk.Actor, number uint64, question string, replies bool) ([]desk.Proposal, error) {
	cc := c.context(ctx, Input{Actor: actor})
	all := cc.answers(number, question)
	if replies && question == "" && cc.err == nil {
		all = once(append(all, cc.proposeReplies(cc.about(number), "")...))
	}
	return all, cc.err
}

// about returns the invocation of a command for the chat or ticket with a number.
func (cc *commandContext) about(number uint64) invocation {
	if chat, _ := cc.chat(number); chat == nil {
		return invocation{ticket: number}
	}
	return invocation{chat: number}
}

// once removes canned replies that are there already.
func once(all []desk.Proposal) []desk.Proposal {
	had := map[string]bool{}
	return slices.DeleteFunc(all, func(p desk.Proposal) bool {
		if p.Kind != desk.ProposedReply {
			return false
		}
		again := had[p.Title]
		had[p.Title] = true
		return again
	})
}

func (cc *commandContext) answers(number uint64, question string) (all []desk.Proposal) {
	inv := cc.about(number)
	if question == "" && cc.inDanger(inv) {
		return cc.proposeHelp(inv)
	}
	if cc.opts.Answers != nil && cc.err == nil {
		all, cc.err = cc.opts.Answers.Propose(cc.ctx, cc.in.Actor, number, question)
	}
	replies := cc.replies(inv)
	for i := range all {
		p := &all[i]
		p.Title = wording.OneLine(p.Title)
		switch p.Kind {
		case desk.ProposedFAQ:
			p.Text = answerText(p.Text, cc.faqLink(p.Slug))
		case desk.ProposedReply:
			if m := language.FindStringSubmatch(p.Title); m != nil && slices.ContainsFunc(replies, func(x *desk.Canned) bool { return x.Name == m[1] }) {
				p.Title = m[1]
			}
			if i := slices.IndexFunc(replies, func(x *desk.Canned) bool { return x.Name == p.Title }); i >= 0 {
				p.Text = replies[i].Text
			}
			p.Text = cc.fillPlaceholders(p.Text, inv)
		case desk.ProposedAnswer:
			p.By = cc.publicName(p.By)
		}
	}
	if question != "" && cc.err == nil { // the search leaves out greetings, and replies may be called that
		all = append(cc.proposeReplies(inv, question), all...)
	}
	return once(all)
}

// inDanger reports whether the patron of a chat or ticket has written that they are in danger.
func (cc *commandContext) inDanger(inv invocation) bool {
	if chat, _ := cc.chat(inv.chat); chat != nil {
		return read(cc, func(r desk.Reader) (bool, error) { return danger.InChat(r, chat) })
	}
	t, _ := cc.ticket(inv.ticket)
	return t != nil && read(cc, func(r desk.Reader) (bool, error) { return danger.InTicket(r, t) })
}

// proposeHelp returns what is proposed in place of answers to a patron in danger: nothing once help has been called.
func (cc *commandContext) proposeHelp(inv invocation) []desk.Proposal {
	text := "The patron may be in danger. Please read what they wrote, and tell your safeguarding contacts."
	if inv.chat != 0 {
		if find(cc, func(r desk.Reader) (*desk.UrgentChat, error) { return r.Urgent(inv.chat) }) != nil {
			return nil
		}
		text = "The patron may be in danger. Please stay with them."
	}
	return []desk.Proposal{{Kind: desk.ProposedHelp, Title: "Call for help", Text: text}}
}

// maxShown is how much of an answer is shown when its number is picked.
const maxShown = 3000

// listAnswers lists proposed answers to a question, or shows the one whose number was typed. A number shows one.
func listAnswers(cc *commandContext, inv invocation) Answer {
	question := desk.CutBytes(wording.OneLine(inv.rest), 4*desk.MaxText)
	if inv.number() == 0 && question == "" {
		return cc.tell("Which question? Add a chat's number or a few words, such as: answers renew online.")
	}
	all := cc.answers(inv.number(), question)
	if refusal(cc.err) != nil {
		cc.err = nil
		return cc.unreadable(inv)
	}
	if len(all) == 0 {
		return cc.tell("I found no answer to that.").next(cc.ask("Try other words", "answers", inv.number(), "WORDS"))
	}
	if help := all[0]; help.Kind == desk.ProposedHelp {
		if inv.chat == 0 {
			return cc.tell("%s", help.Text)
		}
		return cc.tell("%s", help.Text).next(cc.step(help.Title, "urgent", inv.chat))
	}
	l := &numberedList{kind: answerList, chat: inv.number()}
	for _, p := range all {
		l.entries = append(l.entries, entry{label: proposalLabel(p, cc.now), say: wording.Cut(p.Text, maxShown)})
	}
	return cc.offer(l, cc.tell("These may help."))
}

// proposalLabel returns the line of a proposal in a list.
func proposalLabel(p desk.Proposal, now desk.Time) string {
	what := map[desk.ProposalKind]string{desk.ProposedFAQ: "FAQ", desk.ProposedReply: "saved reply"}[p.Kind]
	if p.Kind == desk.ProposedAnswer {
		what = fmt.Sprintf("%s, %s", p.By, wording.Ago(now, p.At))
	}
	return fmt.Sprintf("%s (%s): %s", inline(p.Title, 120), what, quoted(p.Text, 160))
}
