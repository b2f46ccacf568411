// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/node/nodetest"
)

func TestProblemHistory(t *testing.T) {
	const day = 24 * 60
	repeat := strings.Repeat

	// Each letter is a minute: x has a problem, p a peer's problem with changing details, a only a
	// failed alert, and f a problem while this node is a follower. R restarts the node. u has a
	// user-caused problem with the same title as x.
	for _, tc := range []struct {
		name, minutes, emails string
		notices               int
	}{
		{"brief", "xxxx" + repeat(".", 20), "", 2},
		{"brief, twice", repeat("xxxx"+repeat(".", 20), 2), "", 4},
		{"lasting", "xxxxxx" + repeat(".", 60), "digest@5 recovery@15", 2},
		{"flapping", repeat("xx..", 30), "digest@9", 1},
		{"daily", repeat("x", day+10), "digest@5 digest@1445", 1},
		{"relapse", "xxxxxx" + repeat(".", 20) + repeat("x", day), "digest@5 recovery@15 digest@1445", 3},
		{"restart", "xxxxxxR..xxxxxxxxxxxx", "digest@5", 2},
		{"peer", "pppppp", "digest@5", 1},
		{"new leader", "ffffffffx", "digest@8", 1},
		{"user-caused", repeat("u", 60), "", 1},
		{"user-caused after a brief failure", "xxxx" + repeat("u", 60), "", 2},
		{"failure amid user-caused", repeat("u", 10) + "xxxxxx" + repeat("u", 20), "digest@15 recovery@25", 2},
		{"failed alert", repeat("a", 60), "", 1},
	} {
		t.Run(tc.name, func(t *testing.T) {
			h := &history{}
			now := nodetest.Noon()
			var state emailState
			var emails []string
			notices := 0

			for minute, letter := range tc.minutes {
				var list []problem
				switch letter {
				case 'x', 'f':
					list = []problem{{title: "Disk", text: fmt.Sprint(minute, " GB left")}}
				case 'p':
					list = peerProblems("n1", []membership.Member{{ID: "n2", Up: true, Problem: "A job fails: " + repeat("e", minute)}}, nil)
				case 'a':
					list = []problem{{text: "Alerts fail", failedAlert: true}}
				case 'u':
					list = []problem{{title: "Disk", text: "Refused", userCaused: true}}
				case 'R':
					h = &history{}
				}

				for range time.Minute / alertInterval {
					if h.record(now, DefaultTiming(), list, letter != 'f') != "" {
						notices++
					}
					if next, due := state.next(h.assessment(), desk.TimeOf(now)); due {
						state = next
						emails = append(emails, fmt.Sprint(map[bool]string{true: "digest@", false: "recovery@"}[next.Open], minute))
					}
					now = now.Add(alertInterval)
				}
			}

			if got := strings.Join(emails, " "); got != tc.emails || notices != tc.notices {
				t.Errorf("got emails %q and %d notices, want %q and %d", got, notices, tc.emails, tc.notices)
			}
		})
	}
}

func TestDigestListsAllCurrentProblems(t *testing.T) {
	var h history
	timing := DefaultTiming()
	now := nodetest.Noon()
	h.record(now, timing, []problem{{text: "sso"}}, true)
	h.record(now.Add(timing.Lasting), timing, []problem{
		{text: "sso"}, {text: "backup"}, {text: "conflict", userCaused: true}, {text: "alert", failedAlert: true},
	}, true)

	a := h.assessment()
	if got, want := strings.Join(a.digest, " "), "sso backup conflict"; got != want || !a.lasting {
		t.Errorf("digest = %q, lasting = %t, want %q and true", got, a.lasting, want)
	}
	if got := strings.Join(a.announced, " "); got != "sso" {
		t.Errorf("told on connecting: %q, want only what the next check will not announce", got)
	}
}
