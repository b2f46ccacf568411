// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package account

import (
	"strings"
	"testing"

	"refdesk/gateway/ops/adminops"
)

func TestEachClientHasSettings(t *testing.T) {
	s := xmppSettings{Account: "ana", Connect: adminops.Connect{
		Domain: "d.example",
		Bot:    "desk@chat.d.example",
		Host:   "127.0.0.1",
		Port:   5222,
		TLS:    5223,
	}}

	seen := map[string]bool{}
	for _, c := range xmppClients() {
		steps := strings.Join(c.Steps(s), "\n")
		if seen[c.ID] || xmppClientByID(c.ID).Name != c.Name || !strings.Contains(steps, "ana") || len(c.Steps(s)) < 2 {
			t.Errorf("client %s: steps = %s, want a unique client with at least 2 steps naming ana", c.ID, steps)
		}

		seen[c.ID] = true
		s2 := s
		s2.Host, s2.TLS = "", 0
		if strings.Contains(strings.Join(c.Steps(s2), "\n"), "127.0.0.1") {
			t.Errorf("the instructions for %s still name the host", c.ID)
		}
	}

	for _, id := range []string{"gajim", "dino", "conversations", "monal", "pidgin", "psi", "profanity", "converse"} {
		if !seen[id] {
			t.Errorf("client %s is missing", id)
		}
	}

	if xmppClientByID("<script>").ID != "other" {
		t.Error("an unknown client ID does not fall back to the generic client")
	}
}

// A server entered by hand overrides the SRV record, which a desk needs if its domain points at a
// reverse proxy on another machine.
func TestClientStepsPreferServerDiscovery(t *testing.T) {
	s := xmppSettings{Account: "ana", Connect: adminops.Connect{Domain: "d.example", Port: 5222}}
	for _, c := range xmppClients() {
		for _, step := range c.Steps(s) {
			if strings.Contains(step, "d.example, port") && !strings.HasPrefix(step, "If it doesn't find the server") {
				t.Errorf("%s: got %q, want the server only as a fallback", c.ID, step)
			}
		}
	}
}
