// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestForwardIsRecalledAfterReconnecting(t *testing.T) {
	const (
		forward  = "sally@t2: !forward it@uni.example Can you check?"
		inChat   = "sally@1: !ticket mia@example.org; sally@1: !forward it@uni.example Hm?"
		line     = "sally@t2: Kim has been abusive."
		asks     = "Not added to the draft: your forward is not sent yet"
		toPatron = "Draft to kim@example.org"
	)

	tests := []struct{ name, before, after, want string }{
		{"a line", forward, line, asks},
		{"a line for the forward", forward, line + "; sally@t2: !ok", "| Can you check?\n    | Kim has been abusive.\n"},
		{"a line for the patron", forward, line + "; sally@t2: !1; sally@t2: Sorry.; sally@t2: !send", "(2 lines) to kim@example.org"},
		{"a forward from another window", "wait 1s", "sally: !forward 2 it@uni.example Hm?; " + line, asks},
		{"a forward without text", "sally@t2: !forward it@uni.example", line, asks},
		{"a bare !send", "sally@t2: Hello.; wait 1s; " + forward, "sally@t2: !send", "Not sent: your forward is not sent yet"},
		{"a chat", inChat, "sally@1: It is urgent.", "your forward is not sent yet"},
		{"a chat after a refused !undo", inChat, "sally@1: !undo; sally@1: It is urgent.", "your forward is not sent yet"},
		{"a chat that went on", inChat + "; wait 1s; sally@1: Hello.; sally@1: !send", "sally@1: Any luck?", "Mia gets: Any luck?"},
		{"a sent forward", forward + "; sally@t2: !ok", line, toPatron},
		{"an old forward", forward + "; wait 61m", line, asks},
		{"an old forward without text", "sally@t2: !forward it@uni.example; wait 61m", line, toPatron},
		{"a discarded forward", forward + "; sally@t2: !undo", line, toPatron},
		{"a colleague's forward", "ben@t2: !forward it@uni.example Can you check?", line, toPatron},
		{"a later draft", forward + "; wait 1s; sally@t2: !reply Hello.", line, "Draft, 2 lines."},
		{"!undo", "sally@t2: Hello.; wait 1s; " + forward + "; sally@t2: !ok", "sally@t2: !undo", "Unsend the forward to it@uni.example: !ok"},
		{"!undo and !ok", forward + "; sally@t2: !ok", "sally@t2: !undo; sally@t2: !ok", "was cancelled"},
		{"a line after a refused !undo", forward, "sally@t2: !undo; " + line, asks},
		{"!undo of a later line", forward + "; sally@t2: !ok; wait 1s; " + line, "sally@t2: !undo", `"Kim has been abusive."`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			sr := newScriptRunner(t)
			sr.assertTalk(openChatAndTicket + test.before + "; wait 1s")

			sr.c.windows.Purge()
			sr.s.admin(&desk.OpenSession{ID: staff("sally").Session, Account: "sally", FrontEnd: "xmpp", Node: "n0", Resource: "phone"})
			sr.assertTalk(test.after, test.want)
		})
	}
}

func TestForwardOutlastsReconnectingDevice(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk(openChatAndTicket + "sally@t2: !forward it@uni.example Can you check?")
	sr.c.DeviceReconnected(staff("sally"), "")
	sr.assertTalk("sally@t2: Kim has been abusive.", "your forward is not sent yet")
}

func TestUnsentForwardAsksForAudience(t *testing.T) {
	const (
		forward = "HERE: !forward it@uni.example Can you check?; "
		empty   = "HERE: !forward it@uni.example; "
		asks    = "your forward is not sent yet"
	)

	for _, window := range []struct{ name, setup, confirm, toPatron string }{
		{"sally@t2", "", "!1", "Draft"},
		{"sally@t2", "sally@t2: Dear Kim,; ", "!1", "Draft"},
		{"sally@1", "sally@1: !ticket mia@example.org; sally@1: Hello.; ", "!send", "Mia gets: It is urgent."},
	} {
		inForward := "sally@t3"
		if window.name == "sally@1" {
			inForward = "sally@t4"
		}
		expand := strings.NewReplacer("HERE", window.name, "FORWARD", inForward, "CONFIRM", window.confirm)

		for script, wantQuestion := range map[string]bool{
			forward + "HERE: !note Asked IT.; ":                          true,
			forward + "HERE: !who; ":                                     true,
			forward + "wait 2h; ":                                        true,
			forward + "HERE: Hm.; HERE: !note Asked IT.; ":               true,
			forward + "HERE: !ok; HERE: !undo; ":                         true,
			forward + "HERE: !ok; HERE: !undo; HERE: !undo; ":            true,
			forward + "HERE: !ok; FORWARD: !undo; ":                      true,
			forward + "HERE: Hm.; HERE: !ok; HERE: !undo; HERE: !undo; ": true,
			forward + "HERE: Hm.; HERE: CONFIRM; FORWARD: More.; ":       true,
			empty + "HERE: !note Asked IT.; ":                            true,
			empty + "HERE: Hm.; HERE: !ok; HERE: !undo; ":                true,

			forward + "HERE: !ok; ":                           false,
			forward + "HERE: !undo; ":                         false,
			forward + "HERE: !undo; HERE: !undo; ":            false,
			forward + "FORWARD: !undo draft; ":                false,
			forward + "HERE: Hm.; HERE: CONFIRM; ":            false,
			forward + forward + "HERE: !ok; ":                 false,
			empty + "FORWARD: Hm?; FORWARD: !undo draft; ":    false,
			empty + "FORWARD: Hm?; FORWARD: !send; wait 2m; ": false,
		} {
			script = window.setup + expand.Replace(script)
			t.Run(script, func(t *testing.T) {
				sr := newScriptRunner(t)
				sr.assertTalk(openChatAndTicket + script + "wait 1s")
				sr.assertTalk(window.name + ": It is urgent.")

				got := sr.out.String()
				if strings.Contains(got, asks) != wantQuestion || strings.Contains(got, window.toPatron) == wantQuestion {
					t.Errorf("got\n%swant a question: %t", got, wantQuestion)
				}
			})
		}
	}
}

func TestSendStepNamesPatronWhileForwardIsUnsent(t *testing.T) {
	assertLastAnswers(t, "sally@t2: Hello.; sally@t2: !forward it@uni.example Can you check?; ", map[string]string{
		"sally@t2: !reply":                         "Send it to the patron: !send patron\n",
		"sally@t2: !reply; sally@t2: !send patron": `Sending "Hello." to kim@example.org`,
		"sally@t2: !note Asked.; sally@t2: !send":  "Not sent: your forward is not sent yet",
		"sally@t2: !reply Bye.":                    "Send it to the patron: !send\n",
		"sally@t2: !ok; sally@t2: !reply":          "Send it to the patron: !send\n",
	})
}

func TestLineIsNotAddedToFinishedForward(t *testing.T) {
	assertLastAnswers(t, "sally@t2: !forward it@uni.example Can you check?; sally@t2: Soon.; ", map[string]string{
		"sally@t3: !send; sally@t2: !ok":       "forward 3 has been sent or discarded",
		"sally@t3: !undo draft; sally@t2: !ok": "forward 3 has been sent or discarded",
	})
}
