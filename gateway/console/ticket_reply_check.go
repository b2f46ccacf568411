// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/audience"
	"refdesk/gateway/wording"
)

// CheckEmailedReply returns the reason why text seems unfinished or not meant for the patron, or "". r must
// read as the author.
func CheckEmailedReply(r desk.Reader, author string, ticket uint64, text string) desk.NotSentReason {
	conversation := func() audience.Conversation { return audience.Read(r, author, ticket) }
	switch {
	case hasCommandLine(text):
		return desk.NotSentCommand
	case audience.ForColleagues(text, conversation) != "":
		return desk.NotSentMention
	case len(UnfilledPlaceholders(r, ticket, text)) > 0:
		return desk.NotSentPlaceholder
	}
	return ""
}

// placeholderNotice returns a space and a warning if text that joins a draft is unfinished, or "".
func (cc *commandContext) placeholderNotice(ticket uint64, text string) string {
	missing := cc.unfilledPlaceholders(ticket, text)
	if len(missing) == 0 {
		return ""
	}
	return " Please fill in " + wording.List(missing) + " before you send it."
}
