// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"strings"
	"testing"
)

func TestUnusualAddressesNeedNoSMTPUTF8(t *testing.T) {
	s := newServer(t, map[string]string{})
	c := (&Route{Config: s.config()}).Connection()
	defer func() { _ = c.Close() }()

	m := Mail{From: "help@bücher.test", To: []string{"jo@München.test", `ann\x{20}lee@patron.test`}, Body: testMail.Body}
	if _, err := c.Send(t.Context(), m, Hooks{}); err != nil {
		t.Fatal(err)
	}

	s.mu.Lock()
	got := strings.Join(s.heard, "\n")
	s.mu.Unlock()

	for _, want := range []string{"FROM:<help@xn--bcher-kva.test>", "TO:<jo@xn--mnchen-3ya.test>", `TO:<"ann lee"@patron.test>`} {
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}
