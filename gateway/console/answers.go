// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// AnswerSuggester suggests answers to a patron's question. Package search implements it.
type AnswerSuggester interface {
	// Suggest returns the matching answers that the actor may read, best first. If question is
	// empty, it uses the last question in the chat or ticket with the given number, and returns
	// NotFound if the actor may not read that.
	Suggest(ctx context.Context, actor desk.Actor, number uint64, question string) ([]desk.SuggestedAnswer, error)
	// SuggestFAQs returns the closest FAQs to the patron's question in a chat or ticket, best first.
	SuggestFAQs(ctx context.Context, actor desk.Actor, number uint64) ([]desk.SuggestedAnswer, error)
}

// SuggestedAnswers returns suggested answers, ready to send: FAQs as plain text, saved replies with their
// placeholders filled in from the chat or ticket. If withReplies is set and question is empty, the
// other saved replies are appended.
func (c *Console) SuggestedAnswers(
	ctx context.Context, actor desk.Actor, number uint64, question string, withReplies bool,
) ([]desk.SuggestedAnswer, error) {
	cc := c.newContext(ctx, Input{Actor: actor})
	all := cc.answers(number, question, allReplies)
	if withReplies && question == "" && cc.err == nil {
		all = dedupeReplies(append(all, cc.proposeReplies(cc.invocationFor(number), "", allReplies)...))
	}
	return earlierAnswersLast(all), cc.err
}

// earlierAnswersLast moves answers to other patrons to the end. They are ranked by how well their
// question matches, which says little about the answer.
func earlierAnswersLast(all []desk.SuggestedAnswer) []desk.SuggestedAnswer {
	var prepared, earlier []desk.SuggestedAnswer
	for _, p := range all {
		if p.Kind == desk.SuggestedPastAnswer {
			earlier = append(earlier, p)
		} else {
			prepared = append(prepared, p)
		}
	}
	return append(prepared, earlier...)
}

// invocationFor returns an invocation that targets the chat or ticket with the given number.
func (cc *commandContext) invocationFor(number uint64) invocation {
	if chat, _ := cc.chat(number); chat == nil {
		return invocation{ticket: number}
	}
	return invocation{chat: number}
}

// dedupeReplies removes duplicate saved replies, keeping the first of each.
func dedupeReplies(all []desk.SuggestedAnswer) []desk.SuggestedAnswer {
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(p desk.SuggestedAnswer) bool {
		if p.Kind != desk.SuggestedSavedReply {
			return false
		}
		duplicate := seen[p.Title]
		seen[p.Title] = true
		return duplicate
	})
}

// answers returns the suggested answers. maxReplies limits the saved replies that match by name.
func (cc *commandContext) answers(number uint64, question string, maxReplies int) (all []desk.SuggestedAnswer) {
	inv := cc.invocationFor(number)
	if cc.opts.Answers != nil && cc.err == nil {
		all, cc.err = cc.opts.Answers.Suggest(cc.ctx, cc.in.Actor, number, question)
	}

	replies := cc.localizedReplies(inv)
	for i := range all {
		p := &all[i]
		p.Title = wording.OneLine(p.Title)
		switch p.Kind {
		case desk.SuggestedFAQ:
			p.Text = faqAnswerText(p.Text, cc.faqLink(p.Slug))
		case desk.SuggestedSavedReply:
			m := translationNameRE().FindStringSubmatch(p.Title)
			if m != nil && slices.ContainsFunc(replies, func(x *desk.SavedReply) bool { return x.Name == m[1] }) {
				p.Title = m[1]
			}
			if i := slices.IndexFunc(replies, func(x *desk.SavedReply) bool { return x.Name == p.Title }); i >= 0 {
				p.Text = replies[i].Text
			}
			p.Text = cc.fillPlaceholders(p.Text, inv)
		case desk.SuggestedPastAnswer:
			p.By = cc.publicName(p.By)
		}
	}

	// Also match saved replies by name: the search ignores greetings, which are common names.
	if question != "" && cc.err == nil {
		all = append(cc.proposeReplies(inv, question, maxReplies), all...)
	}
	if question == "" && cc.inDanger(inv) {
		all = append(cc.proposeHelp(inv), all...)
	}
	return dedupeReplies(all)
}

// inDanger reports whether the patron of a chat or ticket has written that they are in danger.
func (cc *commandContext) inDanger(inv invocation) bool {
	if chat, _ := cc.chat(inv.chat); chat != nil {
		return read(cc, func(r desk.Reader) (bool, error) { return danger.InChat(r, chat) })
	}
	t, _ := cc.ticket(inv.ticket)
	return t != nil && read(cc, func(r desk.Reader) (bool, error) { return danger.InTicket(r, t) })
}

// proposeHelp suggests calling for help, ahead of the answers to a patron in danger. It returns nil
// if the chat is already marked urgent.
func (cc *commandContext) proposeHelp(inv invocation) []desk.SuggestedAnswer {
	text := "The patron may be in danger. Please read what they wrote, and tell your safeguarding contacts."
	if inv.chat != 0 {
		if find(cc, func(r desk.Reader) (*desk.UrgentChat, error) { return r.Urgent(inv.chat) }) != nil {
			return nil
		}
		text = "The patron may be in danger. Please stay with them."
	}
	return []desk.SuggestedAnswer{{Kind: desk.SuggestedHelp, Title: "Call for help", Text: text}}
}

// maxAnswerLen limits the characters shown when an FAQ or saved reply is picked from the list.
const maxAnswerLen = 3000

// listAnswers lists the suggested answers to a question. Picking an entry shows its text.
func listAnswers(cc *commandContext, inv invocation) Response {
	question := answersQuestion(inv.args)
	if inv.number() == 0 && question == "" {
		return cc.answerf("The question is missing. Add a chat's number or a few words, such as: !answers renew online.")
	}

	all := earlierAnswersLast(cc.answers(inv.number(), question, maxSavedReplies))
	if asRefusal(cc.err) != nil {
		cc.err = nil
		return cc.notFound(inv)
	}
	if len(all) == 0 {
		return cc.answerf("%sNo matching answers found.", cc.indexProgress()).
			withSteps(cc.formStep("Try other words", "answers", inv.number(), "WORDS"))
	}

	intro := cc.answerf("%sThese may help.", cc.indexProgress())
	if help := all[0]; help.Kind == desk.SuggestedHelp {
		all = all[1:]
		if len(all) > 0 {
			help.Text += " These answers may also help."
		}

		intro = cc.answerf("%s", help.Text)
		if inv.chat != 0 {
			intro = intro.withSteps(cc.step(help.Title, "urgent", inv.chat))
		}
	}
	if len(all) == 0 {
		return intro
	}

	return cc.withList(cc.answersList(inv, all), intro)
}

// answersList returns the list of suggested answers for inv's chat or ticket, if it has one.
func (cc *commandContext) answersList(inv invocation, all []desk.SuggestedAnswer) *numberedList {
	chat, _ := cc.chat(inv.chat)
	canSend := chat != nil && isActiveParticipant(chat, cc.me()) && cc.canPropose()

	l := &numberedList{kind: answerList, target: inv.number()}
	for _, p := range all {
		if p.Kind == desk.SuggestedStaffFAQ {
			l.entries = append(l.entries, staffFAQEntry(p))
			continue
		}

		e := proposalEntry(p, cc.now)
		e.text = previewNotice + " To use it, copy it into your reply.\n" + e.text
		e.outcome = OutcomePreviewed
		if p.Kind == desk.SuggestedFAQ && canSend {
			e = listEntry{label: e.label, value: p.Slug, command: "faq", args: "show"} // which proposes it
		}
		l.entries = append(l.entries, e)
	}
	return l
}

// IndexProgress returns a sentence while the search index is filling, and otherwise "".
func (c *Console) IndexProgress() string {
	if c.opts.Find == nil {
		return ""
	}
	return c.opts.Find.Progress()
}

// indexProgress returns IndexProgress as a prefix for another sentence.
func (cc *commandContext) indexProgress() string {
	if progress := cc.IndexProgress(); progress != "" {
		return progress + " "
	}
	return ""
}

// proposalEntry formats a suggested answer as a list entry. An earlier answer may hold details of
// its own patron, so it is labelled, and shown either whole or not at all.
func proposalEntry(p desk.SuggestedAnswer, now desk.Time) listEntry {
	title := wording.Inline(p.Title, 120)
	if p.Kind == desk.SuggestedPastAnswer {
		origin := fmt.Sprintf("to another patron by %s, %s", cmp.Or(p.By, "staff"), wording.Ago(now, p.At))
		return listEntry{
			label: fmt.Sprintf("%s (written %s)", title, origin),
			text:  fmt.Sprintf("Written %s. Check it for their details before you use it:\n%s", origin, p.Text),
		}
	}

	what := map[desk.SuggestedAnswerSource]string{desk.SuggestedFAQ: "FAQ", desk.SuggestedSavedReply: "saved reply"}[p.Kind]
	return listEntry{
		label: fmt.Sprintf("%s (%s): %s", title, what, wording.Quoted(p.Text, 160)),
		text:  wording.Truncate(p.Text, maxAnswerLen),
	}
}
