// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/offcampus"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// No typed command takes the steps in this file, so they are offered only where !ok works. The staff pages
// have a button instead.

// convertLinks rewrites the licensed links in text for the proxy of a chat's or ticket's library.
func (cc *commandContext) convertLinks(number uint64, text string) (converted string, links []string) {
	if !strings.Contains(text, "://") && !strings.Contains(strings.ToLower(text), "www.") {
		return text, nil
	}
	return offcampus.Convert(get(cc, func(r desk.Reader) desk.LinkProxy { return r.PatronLinkProxy(number) }), text)
}

// withOffCampusMessage proposes to follow text, which was just sent in a chat, with its off-campus links.
func (cc *commandContext) withOffCampusMessage(a Response, number uint64, text string) Response {
	_, links := cc.convertLinks(number, text)
	if len(links) == 0 || !cc.canPropose() {
		return a
	}

	chat, _ := cc.chat(number)
	if chat == nil {
		return a
	}

	message := strings.Join(links, "\n")
	p := proposal{
		label: "Send that to " + stafftext.PatronInSentence(chat) + " too",
		inv:   cc.invocationOf("send", number, ""),
		run: func(cc *commandContext, inv invocation) Response {
			response, ok := cc.try(inv, cc.textMessage(number, message), notSent)
			if !ok {
				return response
			}
			return response.withText("%s", sentText(message))
		},
	}

	a.Text = strings.TrimSpace(a.Text + "\nYour message was sent as typed. From off campus, the patron needs:\n" + message)
	return a.withSteps(cc.proposeStep(NextStep{Label: p.label}, p))
}

// withOffCampusDraft proposes to replace the links in the sender's draft with off-campus links.
func (cc *commandContext) withOffCampusDraft(a Response, number uint64) Response {
	if !cc.canPropose() {
		return a
	}

	cc.waitApplied(a.Reply)
	_, shown := cc.draft(number)
	if shown == nil {
		return a
	}

	text, links := cc.convertLinks(number, shown.Text())
	if len(links) == 0 {
		return a
	}

	p := proposal{
		label: "Use " + wording.Count(len(links), "off-campus link") + " in your draft for the patron",
		inv:   cc.invocationOf("reply", number, ""),
		changed: func(cc *commandContext) string {
			if _, d := cc.draft(number); d == nil || d.Version != shown.Version {
				return "your draft has changed."
			}
			return ""
		},
		run: func(cc *commandContext, inv invocation) Response {
			result, err := cc.ticketOps().SetDraftText(cc.ctx, shown, text)
			if response, ok := cc.outcome(inv, result, err, notDone); !ok {
				return response
			}
			cc.waitApplied(result)
			return draftReply(cc, inv)
		},
	}
	return a.withSteps(cc.proposeStep(NextStep{Label: p.label}, p))
}
