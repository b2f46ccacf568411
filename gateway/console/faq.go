// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// FAQs searches the FAQs. Package search implements it. lang is the patron's language, or "" if
// unknown. On a shared desk, libraries selects which libraries' own FAQs are included.
type FAQs interface {
	SearchFAQs(ctx context.Context, text, lang string, libraries []string, limit int) ([]desk.FAQHit, error)
	// Building reports whether the index is being built, so that a search may miss FAQs.
	Building() bool
	// StaffFAQs searches the staff-only FAQs that actor may read and that apply to a chat or ticket.
	StaffFAQs(ctx context.Context, actor desk.Actor, number uint64, text string) ([]desk.FAQHit, error)
}

const (
	maxFAQs    = 6   // FAQs in a list of search results
	maxOptions = 100 // FAQs in a form's drop-down list
)

const varLink = "link"

// faqFields builds the !faq form: search words and, in a chat or ticket, an FAQ to send.
func faqFields(s *formView) []Field {
	if s.place.isBot() {
		return []Field{textField("Search terms", true)}
	}

	f := Field{Var: varName, Label: "FAQ to send", Type: ListSingle}
	for _, q := range s.r.FAQsFor(s.place.number()) {
		switch {
		case q.State != desk.FAQPublished:
		case len(f.Options) == maxOptions:
			f.Label = fmt.Sprintf("FAQ to send (the first %d; search for the others)", maxOptions)
		default:
			f.Options = append(f.Options, Option{Label: wording.Inline(q.Question, 160), Value: q.Slug})
		}
	}

	return []Field{
		f,
		{Var: varLink, Label: "Send only the link", Type: Boolean, Values: []string{"0"}},
		textField("Or words to search for", false),
	}
}

func readFAQ(inv *invocation, v formValues) string {
	inv.args = v.line(varText)
	inv.items = v.chosen(varName)
	if len(inv.items) == 1 {
		inv.args = ""
		if v.checked(varLink) {
			inv.args = "link"
		}
	}

	return ""
}

// useFAQs searches the FAQs, or shows, sends or links one from the current list.
func useFAQs(cc *commandContext, inv invocation) Response {
	if len(inv.items) == 1 {
		return cc.useFAQ(inv, inv.items[0], wording.NormalizeWord(inv.args))
	}

	words := strings.Fields(inv.args)
	onlyAction := len(words) == 0 || (len(words) == 1 && isFAQAction(words[0]))

	// At the bot, "faq 2" is about chat 2 only if it cannot refer to the current list.
	picksEntry := cc.atBot() && inv.number() <= maxFAQs && cc.listWithEntry(faqList, 1) != nil
	if len(words) == 0 && !picksEntry {
		if hits := cc.questionFAQs(inv.number()); len(hits) > 0 {
			return cc.listFAQs(inv, hits, "Closest FAQs for "+inv.chatOrTicket()+":")
		}
	}

	if cc.atBot() && inv.number() != 0 && onlyAction {
		// In "faq 2 show", the number is a list entry and not a chat.
		words = append([]string{fmt.Sprint(inv.number())}, words...)
		inv = invocation{cmd: inv.cmd}
	}

	search := cc.formStep("Search the FAQs", "faq", inv.number(), "WORDS")
	if len(words) == 0 {
		return cc.refusef(notDone, "the search words are missing.").withSteps(search)
	}

	action := ""
	if len(words) == 2 {
		action = wording.NormalizeWord(words[1])
	}

	if n, isNumber := parseNumber(wording.NormalizeWord(words[0])); isNumber && (len(words) == 1 || isFAQAction(action)) {
		if l := cc.listToActOn(faqList, n); l != nil {
			return cc.useFAQ(inv, l.entries[n-1].value, action)
		}

		if cc.listWithEntry(faqList, 1) == nil { // the sender may have skipped the list that FAQHint offers
			if hits := cc.questionFAQs(inv.number()); len(hits) > 0 {
				return cc.listFAQs(inv, hits, "choose an FAQ first. These come closest to the patron's question:").asRefused(inv.publishMarker())
			}
		}
		return cc.refusef(inv.publishMarker(), "there is no FAQ %d in the latest list.", n).withSteps(search)
	}
	return cc.searchFAQs(inv)
}

// isFAQAction reports whether word is an action that may follow an FAQ's list number.
func isFAQAction(word string) bool { return word == "show" || word == "link" }

// searchFAQs lists the FAQs that match the command's arguments.
func (cc *commandContext) searchFAQs(inv invocation) Response {
	hits := cc.findFAQs(inv)
	building := cc.opts.FAQs != nil && cc.opts.FAQs.Building()
	if len(hits) == 0 && building {
		return cc.answerf("The search index is being built. Please try again in a few minutes.")
	}
	if len(hits) == 0 {
		return cc.answerf("No FAQ matches %s.", wording.Quoted(inv.args, 100)).
			withSteps(typedOnly(cc.formStep("Try other words", "faq", inv.number(), "WORDS")))
	}

	summary := wording.Count(min(len(hits), maxFAQs), "FAQ") + ":"
	if !hits[0].Likely {
		summary = "No FAQ clearly answers that. The closest:"
		if building {
			summary = "The search index is being built. The closest so far:"
		}
	}
	return cc.listFAQs(inv, hits, summary)
}

// listFAQs makes hits, which must not be empty, the current list.
func (cc *commandContext) listFAQs(inv invocation, hits []desk.FAQHit, summary string) Response {
	l := &numberedList{kind: faqList, target: inv.number()}
	for _, h := range hits[:min(len(hits), maxFAQs)] {
		l.entries = append(l.entries, listEntry{
			label:   faqLabel(h),
			value:   h.Slug,
			command: "faq",
			args:    "show",
		})
	}

	if hits[0].StaffOnly {
		return cc.withList(l, cc.answerf("%s", summary))
	}
	if inv.number() == 0 {
		return cc.withList(l, cc.answerf("%s", summary)).withSteps(cc.exampleStep("Send the first to a chat's patron", "faq", "CHAT 1"))
	}

	send := cc.step(inv.publishLabel("the first"), "faq", inv.number()).withArgs("1")
	return cc.withList(l, cc.answerf("%s", summary)).
		withSteps(send, NextStep{Label: inv.publishLabel("its link"), Command: send.Command + " link"})
}

func (cc *commandContext) findFAQs(inv invocation) (hits []desk.FAQHit) {
	text := desk.CutBytes(wording.OneLine(inv.args), 400)
	lang := ""
	if chat, _ := cc.chat(inv.chat); chat != nil {
		lang = chat.Locale
	}

	libraries := cc.faqLibraries(inv)
	if cc.err == nil && cc.opts.FAQs != nil {
		hits, cc.err = cc.opts.FAQs.SearchFAQs(cc.ctx, text, lang, libraries, maxFAQs)
	}
	return cc.withStaffFAQs(hits, inv.number(), text)
}

// faqLibraries returns the libraries whose FAQs apply to the target chat or ticket.
func (cc *commandContext) faqLibraries(inv invocation) []string {
	return get(cc, func(r desk.Reader) []string { return r.FAQLibraries(inv.number()) })
}

// useFAQ shows, sends or links an FAQ. Without a chat it can only be shown.
func (cc *commandContext) useFAQ(inv invocation, slug, action string) Response {
	q := find(cc, func(r desk.Reader) (*desk.FAQ, error) { return r.FAQ(slug) })
	if q != nil && q.State == desk.FAQStaffOnly {
		return cc.showStaffFAQ(inv, q, action)
	}
	if q == nil || q.State != desk.FAQPublished {
		return cc.refusef(inv.publishMarker(), "that FAQ has been removed.")
	}
	if inv.number() != 0 && !q.For(cc.faqLibraries(inv)) {
		return cc.refusef(inv.publishMarker(), "that FAQ belongs to another library. Search again from this patron’s conversation.")
	}

	link := cc.faqLink(slug)
	text := faqAnswerText(q.Answer, link)
	switch {
	case action == "link" && link == "":
		return cc.refusef(inv.publishMarker(), "this desk's FAQs have no public pages.")
	case inv.number() == 0 && action == "link":
		return cc.answerf("%s %s", wording.Inline(q.Question, 200), link)
	case inv.number() == 0 || action == "show":
		return cc.previewFAQ(inv, q, text)
	case action == "link":
		return cc.publish(inv, wording.OneLine(q.Question)+" "+link)
	}

	return cc.publish(inv, text)
}

// previewNotice begins every preview of an answer.
const previewNotice = "Preview, not sent."

// publishLabel returns the label of a step that calls publish.
func (inv invocation) publishLabel(what string) string {
	if inv.ticket != 0 {
		return "Add " + what + " to your draft"
	}
	return "Send " + what + " to the patron"
}

// publishMarker returns the marker of a refusal to call publish.
func (inv invocation) publishMarker() string {
	if inv.ticket != 0 {
		return notAdded
	}
	return notSent
}

// previewFAQ shows an FAQ's text, and says how to send it.
func (cc *commandContext) previewFAQ(inv invocation, q *desk.FAQ, text string) Response {
	position := 0
	if l := cc.listWithEntry(faqList, 1); l != nil {
		position = 1 + slices.IndexFunc(l.entries, func(e listEntry) bool { return e.value == q.Slug })
	}
	shown := wording.Truncate(text, maxAnswerLen)

	send := cc.step(inv.publishLabel("it"), "faq", inv.number()).withArgs(fmt.Sprint(position))
	switch {
	case position == 0:
		send = cc.exampleStep("Find it in the patron's window to send it", "faq", "WORDS")
	case inv.number() == 0:
		send = cc.exampleStep("Send it to a chat's patron", "faq", fmt.Sprint("CHAT ", position))
	}
	if shown == text {
		send = cc.proposeFAQ(send, inv.chat, q.Slug, text)
	}
	return cc.answerf("%s\n%s\n%s", previewNotice, wording.OneLine(q.Question), shown).asPreview().withLeadingSteps(send)
}

// proposeFAQ proposes step, which sends the FAQ whose whole text was shown, if the sender can write to the chat.
func (cc *commandContext) proposeFAQ(step NextStep, number uint64, slug, text string) NextStep {
	chat, _ := cc.chat(number)
	if chat == nil || !isActiveParticipant(chat, cc.me()) {
		return step
	}

	inv := cc.invocationOf("faq", number, "")
	inv.items = []string{slug}
	return cc.proposeStep(step, proposal{
		label:  "Send it to " + stafftext.PatronInSentence(chat),
		inv:    inv,
		marker: notSent,
		changed: func(cc *commandContext) string {
			q := find(cc, func(r desk.Reader) (*desk.FAQ, error) { return r.FAQ(slug) })
			if q == nil || faqAnswerText(q.Answer, cc.faqLink(slug)) != text {
				return "the FAQ has changed since you read it."
			}
			return ""
		},
	})
}

// faqLink returns the URL of an FAQ's public page, or "" if it has none.
func (cc *commandContext) faqLink(slug string) string {
	if cc.opts.FAQLink == nil {
		return ""
	}
	return cc.opts.FAQLink(slug)
}

// faqAnswerText converts an FAQ answer to plain text, followed by the link to its page, if any.
func faqAnswerText(answer, link string) string {
	return strings.TrimSpace(markdown.Text(answer, link) + "\n" + link)
}
