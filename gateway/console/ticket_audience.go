// SPDX-License-Identifier: Apache-2.0

package console

import (
	"hash/maphash"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/audience"
	"refdesk/gateway/wording"
)

// Text also reaches a draft without passing the console, as from the browser, so !send checks every line
// for text for colleagues. The lines that were asked about are remembered only in memory. After a
// restart or on another node, the sender is asked again.

// maxPassages limits the passages in one question. The next !send asks about the rest.
const maxPassages = 10

// draftLineKey identifies a line of a draft without keeping its text.
type draftLineKey struct {
	account string
	ticket  uint64
	hash    uint64
}

var draftLineSeed = maphash.MakeSeed()

func (cc *commandContext) draftLineKey(ticket uint64, line string) draftLineKey {
	return draftLineKey{cc.me(), ticket, maphash.String(draftLineSeed, wording.OneLine(line))}
}

// confirmAudience records that the sender wants text in their draft, so that !send does not ask again.
func (cc *commandContext) confirmAudience(number uint64, text string) {
	ticket, _ := cc.ticket(number)
	if ticket == nil {
		return
	}

	for line := range strings.Lines(text) {
		cc.askedLines.Add(cc.draftLineKey(ticket.Number, line), desk.Key{})
	}
}

// askAboutAudience returns a question in place of sending a draft with lines that seem meant for
// colleagues. asked is false if there are none, or the sender has been asked about each already.
func (cc *commandContext) askAboutAudience(inv invocation, d *desk.Draft) (a Answer, asked bool) {
	var lines []draftLineKey
	var passages []string
	for text := range strings.Lines(d.Text()) {
		line := cc.draftLineKey(d.Ticket, text)
		key, known := cc.askedLines.Get(line)
		retransmitted := key != (desk.Key{}) && key == cc.in.Key
		if known && !retransmitted {
			continue
		}

		if passage := cc.passageForColleagues(d.Ticket, text); passage != "" && len(passages) < maxPassages {
			lines = append(lines, line)
			passages = append(passages, passage)
		}
	}
	if len(lines) == 0 || cc.err != nil {
		return Answer{}, cc.err != nil
	}

	for _, line := range lines {
		cc.askedLines.Add(line, cc.in.Key)
	}

	send := cc.step("Send it anyway", "send", inv.ticket)
	send.Command += inv.typedArgs()
	return cc.answerf("Not sent yet: %s You can edit your draft on the staff pages.", audience.Question(passages...)).
		withSteps(send, cc.step("See it", "reply", inv.ticket)), true
}
