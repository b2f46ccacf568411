// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// assertTalk runs script lines, and checks that their output contains want.
func (sr *scriptRunner) assertTalk(script string, want ...string) {
	sr.t.Helper()
	sr.out = &strings.Builder{}
	for line := range strings.SplitSeq(script, "; ") {
		sr.runLine(line)
	}

	for _, text := range want {
		if !strings.Contains(sr.out.String(), text) {
			sr.t.Errorf("got\n%swant %q", sr.out, text)
		}
	}
}

func TestUnresponsiveStaffAndLeadsAreTold(t *testing.T) {
	const miss = "Mia asks reference: Hi; wait 5m; Mia leaves 1; Noor asks reference: Hi; wait 1m; Noor leaves 2"
	sr := newScriptRunner(t)
	sr.s.admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.AutoOfflineSetting, Value: desk.SettingOn}})

	sr.assertTalk("lena connects; lena: off; "+miss, "sally is told: "+stafftext.UnresponsiveText, "lena is told: Chat has closed for Reference")
	sr.assertTalk("lena: who", "Reference: nobody online")
	sr.assertTalk("ben disconnects; wait 1h; ben connects", "ben is told: "+stafftext.UnresponsiveText)
	sr.assertTalk("sally: status", "sally reads: You are online")
	sr.assertTalk("ben: hello?", "ben is told: You are online")
}

func TestBareOnTellsPhoneWhenItEnds(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("sally: on", "chats ring for you.\n")

	hash := strings.Repeat("a", 64)
	sr.s.admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushSetting, Value: desk.SettingOn}})
	sr.s.admin(&desk.OpenWebSession{Hash: hash, Account: "sally"})
	sr.s.admin(&desk.SetWebPushSubscription{ID: hash, Account: "sally", Session: hash, Sealed: []byte("x")})

	sr.assertTalk("sally: on", "only until it locks", "!on 2h")
	sr.assertTalk("sally: off; sally: on", "only until it locks")
	sr.assertTalk("sally: on 2h", "chats ring for you.\n")
}
