// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// FAQs searches the FAQs; package search implements it. lang is the reader's language, "" if it isn't known. The FAQs of libraries that share the
// desk are found for those that are named.
type FAQs interface {
	Search(ctx context.Context, text, lang string, libraries []string, limit int) ([]desk.FAQHit, error)
}

const (
	maxFAQs    = 6   // in a search's list
	maxOptions = 100 // in a form
)

const varLink = "link"

// faqFields asks for search words, and at a chat or a ticket also for an FAQ to use.
func faqFields(s *formView) []Field {
	if s.place.bot() {
		return []Field{textField("Words", true)}
	}
	f := Field{Var: varName, Label: "FAQ to send", Type: ListSingle}
	for _, q := range s.r.FAQsFor(s.place.number()) {
		if q.State == desk.FAQPublished && len(f.Options) < maxOptions {
			f.Options = append(f.Options, Option{Label: inline(q.Question, 160), Value: q.Slug})
		}
	}
	return []Field{
		f,
		{Var: varLink, Label: "Send its page only", Type: Boolean, Values: []string{"0"}},
		textField("Or words to search for", false),
	}
}

func readFAQ(inv *invocation, v values) string {
	inv.rest = v.line(varText)
	if inv.items = v.chosen(varName); len(inv.items) == 1 {
		inv.rest = ""
		if v.yes(varLink) {
			inv.rest = "link"
		}
	}
	return ""
}

// useFAQs searches the FAQs, or shows, sends or links one from the newest list.
func useFAQs(cc *commandContext, inv invocation) Answer {
	if len(inv.items) == 1 {
		return cc.useFAQ(inv, inv.items[0], plainWord(inv.rest))
	}
	words := strings.Fields(inv.rest)
	if cc.atBot() && inv.number() != 0 && (len(words) == 0 || len(words) == 1 && faqUse(words[0])) { // "faq 2 show": of the bot's list
		words = append([]string{fmt.Sprint(inv.number())}, words...)
		inv = invocation{row: inv.row}
	}
	search := cc.ask("Search the FAQs", "faq", inv.number(), "WORDS")
	if len(words) == 0 {
		return cc.tell("What should I look for?").next(search)
	}
	how := ""
	if len(words) == 2 {
		how = plainWord(words[1])
	}
	if n, isNumber := number(plainWord(words[0])); isNumber && (len(words) == 1 || faqUse(how)) {
		if l := cc.listOf(faqList, n); l != nil {
			return cc.useFAQ(inv, l.entries[n-1].value, how)
		}
		return cc.tell("Nothing was sent: there is no FAQ %d in the latest list.", n).next(search)
	}
	return cc.searchFAQs(inv)
}

// faqUse reports whether the word after an FAQ's number says what to do with it.
func faqUse(word string) bool { return word == "show" || word == "link" }

// searchFAQs lists the FAQs that fit some words.
func (cc *commandContext) searchFAQs(inv invocation) Answer {
	hits := cc.findFAQs(inv)
	if len(hits) == 0 {
		return cc.tell("No FAQ matches «%s».", wording.Cut(wording.OneLine(inv.rest), 100))
	}
	l := &numberedList{kind: faqList, chat: inv.number()}
	for _, h := range hits[:min(len(hits), maxFAQs)] {
		l.entries = append(l.entries, entry{label: inline(h.Question.Text, 160), value: h.Slug, run: "faq", more: "show"})
	}
	if inv.number() == 0 {
		return cc.offer(l, cc.tell("I found %s. To send the first in chat 42: faq 42 1.", wording.Count(len(l.entries), "FAQ")))
	}
	send := cc.step("Send the first answer", "faq", inv.number()).with("1")
	return cc.offer(l, cc.tell("I found %s.", wording.Count(len(l.entries), "FAQ"))).next(send, Step{Label: "Send only its link", Command: send.Command + " link"})
}

func (cc *commandContext) findFAQs(inv invocation) (hits []desk.FAQHit) {
	text, lang := desk.CutBytes(wording.OneLine(inv.rest), 400), ""
	if chat, _ := cc.chat(inv.chat); chat != nil {
		lang = chat.Locale
	}
	libraries := cc.faqLibraries(inv)
	if cc.err == nil && cc.opts.FAQs != nil {
		hits, cc.err = cc.opts.FAQs.Search(cc.ctx, text, lang, libraries, maxFAQs)
	}
	return hits
}

// faqLibraries lists the libraries whose FAQs answer the patron.
func (cc *commandContext) faqLibraries(inv invocation) []string {
	return get(cc, func(r desk.Reader) []string { return r.FAQLibraries(inv.number()) })
}

// useFAQ shows, sends or links an FAQ. Without a chat it can only be shown.
func (cc *commandContext) useFAQ(inv invocation, slug, how string) Answer {
	q := find(cc, func(r desk.Reader) (*desk.FAQ, error) { return r.FAQ(slug) })
	if q == nil || q.State != desk.FAQPublished {
		return cc.tell("Nothing was sent: that FAQ has been removed.")
	}
	if inv.number() != 0 && !q.For(cc.faqLibraries(inv)) {
		return cc.tell("Nothing was sent: that FAQ is another library’s. For this patron’s library: !faq WORDS.")
	}
	link := cc.faqLink(slug)
	text := answerText(q.Answer, link)
	switch {
	case how == "link" && link == "":
		return cc.tell("Nothing was sent: this desk's FAQs have no public pages.")
	case inv.number() == 0 && how == "link":
		return cc.tell("%s – %s", inline(q.Question, 200), link)
	case inv.number() == 0 || how == "show":
		if link != "" && !strings.HasSuffix(text, link) {
			text += "\n" + link
		}
		return cc.tell("%s\n%s", wording.OneLine(q.Question), wording.Cut(text, 3000))
	case how == "link":
		return cc.publish(inv, wording.OneLine(q.Question)+" "+link)
	}
	return cc.publish(inv, text)
}

var (
	mdLink   = regexp.MustCompile(`!?\[([^\[\]\n]*)\]\(\s*<?([^\s()<>]+)>?(?:\s+"[^"\n]*")?\s*\)`)
	mdAuto   = regexp.MustCompile(`<((?:https?://|mailto:)[^\s<>]+)>`)
	mdStrong = regexp.MustCompile(`(\*\*|__)(\S(?:[^*_\n]*?\S)?)(?:\*\*|__)`)
	mdEm     = regexp.MustCompile(`(^|[\s(])[*_](\S(?:[^*_\n]*?\S)?)[*_]([\s).,;:!?]|$)`)
	mdCode   = regexp.MustCompile("`([^`\n]+)`")
	mdHead   = regexp.MustCompile(`^ {0,3}#{1,6}\s+`)
	mdBullet = regexp.MustCompile(`^(\s*)[*+]\s+`)
)

// faqLink returns the address of an FAQ's page, "" if it has none.
func (cc *commandContext) faqLink(slug string) string {
	if cc.opts.FAQLink == nil {
		return ""
	}
	return cc.opts.FAQLink(slug)
}

// answerText is plainText with the address of the FAQ's page, if there is one and the answer has pictures.
func answerText(markdown, link string) string {
	text := plainText(markdown)
	if link != "" && len(desk.Pictures(markdown)) > 0 {
		text += "\n" + link
	}
	return text
}

// plainText converts an FAQ's answer from Markdown to the text of a line, with the addresses of its links and without pictures.
func plainText(markdown string) string {
	var out []string
	for line := range strings.SplitSeq(markdown, "\n") {
		if fence := strings.TrimSpace(line); strings.HasPrefix(fence, "```") || strings.HasPrefix(fence, "~~~") {
			continue
		}
		line = mdHead.ReplaceAllString(strings.TrimRight(line, " \t\r"), "")
		line = mdBullet.ReplaceAllString(line, "$1- ")
		line = mdLink.ReplaceAllStringFunc(line, func(l string) string {
			m := mdLink.FindStringSubmatch(l)
			if strings.HasPrefix(m[2], desk.PictureScheme) {
				return ""
			}
			if m[1] == "" || m[1] == m[2] {
				return m[2]
			}
			return m[1] + " (" + m[2] + ")"
		})
		line = mdAuto.ReplaceAllString(line, "$1")
		line = mdStrong.ReplaceAllString(line, "$2")
		line = mdEm.ReplaceAllString(line, "$1$2$3")
		out = append(out, mdCode.ReplaceAllString(line, "$1"))
	}
	return strings.TrimSpace(strings.Join(out, "\n"))
}
