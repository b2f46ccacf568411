// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

func TestSendIsHeldOnlyForWhatArrivedSinceTheReplyBegan(t *testing.T) {
	for script, wantHeld := range map[string]bool{
		"typing; !forward it@example.org Is it you?; !ok; mail; typing; Yes.": false,
		"typing; !who; mail; typing; Yes.":                                    false,
		"typing; !note Hm; mail; Yes.":                                        false,
		"typing; !frobnicate; mail; typing; Yes.":                             false,
		"typing; edit; mail; typing; Yes.":                                    false,
		"typing; elsewhere; typing; !who; mail; Yes.":                         false,

		"typing; !who; typing; mail; Yes.":      true,
		"typing; Yes.; typing; !who; mail":      true,
		"typing; mail; !reply Yes.":             true,
		"typing; elsewhere; mail; Yes.":         true,
		"typing; mail; note that we close; !1":  true,
		"typing; Yes.; mail; typing; !note Hm.": true,
	} {
		t.Run(script, func(t *testing.T) {
			h := newTestDesk(t, 1)
			h.ticket()
			ana := h.online("ana", 0)
			h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})
			ana.receive(t1, "Have you got them?")

			for step := range strings.SplitSeq(script+"; typing; !send", "; ") {
				switch step {
				case "typing":
					ana.Send("<message type='chat' to='" + t1 + "'><composing xmlns='" + xmpp.NSChatStates + "'/></message>")
				case "edit":
					ana.Send("<message type='chat' to='" + t1 + "'><body>!who</body><replace xmlns='" + xmpp.NSCorrect + "' id='x'/></message>")
				case "mail":
					h.mail("ida@example.org", "Any news?")
				case "elsewhere":
					ana.write(bot, "!queue")
				default:
					ana.write(t1, step)
				}
				ana.sync()
			}

			if held := h.answers() == 0; held != wantHeld {
				t.Errorf("got held = %t, want %t", held, wantHeld)
			}
		})
	}
}
