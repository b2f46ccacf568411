// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// LastLine tells staff after a break of their connection which of their lines the patron has last, so that they needn't guess. e is the
// LinkRestored of the chat. It returns "" if the chat is over, or a later event says it.
func LastLine(r desk.Reader, me string, e desk.Event) (string, error) {
	chat, err := r.Chat(e.Chat)
	if err != nil || chat.State != desk.Claimed {
		return "", err
	}
	if r.BrokeAgain(e) {
		return "", nil
	}
	const broke = "The connection was interrupted for a moment. "
	since, err := r.Lines(e.Chat, e.Line, 0)
	if err != nil {
		return "", err
	}
	quote := func(l *desk.Line) string { return inline(LineWords(r, l), 200) }
	next := slices.IndexFunc(since, func(l *desk.Line) bool { return l.By == me && l.Kind != desk.NoteLine })
	if e.Line == 0 && next >= 0 {
		return fmt.Sprintf("%sThe first message that %s has from you is: «%s» If you wrote anything before it, please send that again.",
			broke, patron(chat), quote(since[next])), nil
	}
	if e.Line == 0 {
		return fmt.Sprintf("%s%s has nothing from you yet. If you have just written something, please send it again.", broke, wording.Capital(patron(chat))), nil
	}
	l, err := r.Line(e.Chat, e.Line)
	if err != nil {
		return "", err
	}
	if next >= 0 { // it must not be sent twice
		return fmt.Sprintf("%s%s has «%s» and then «%s» If you wrote anything between them, please send that again.",
			broke, wording.Capital(patron(chat)), quote(l), quote(since[next])), nil
	}
	whose := "from you"
	if l.By != me {
		whose = "from " + inline(Names(r)(l.By), 40)
	}
	return fmt.Sprintf("%sThe last message that %s has is %s: «%s» If you wrote anything after it, please send that again.", broke, patron(chat), whose, quote(l)), nil
}
