// SPDX-License-Identifier: Apache-2.0

package adminops

import "testing"

func TestWithPort(t *testing.T) {
	for address, want := range map[string]string{
		"":                    "",
		"none":                "none",
		"OFF":                 "OFF",
		"office":              "office:465",
		"587":                 "587",
		" mail.example ":      "mail.example:465",
		"mail.example:2525":   "mail.example:2525",
		"192.0.2.1":           "192.0.2.1:465",
		"[::1]":               "[::1]:465",
		"[::1]:25":            "[::1]:25",
		"smtp://mail.example": "smtp://mail.example",
	} {
		if got := withPort(address, submissionPorts, "tls"); got != want {
			t.Errorf("withPort(%q) = %q, want %q", address, got, want)
		}
	}
}

func TestWithPortInUnknownMode(t *testing.T) {
	if got, want := withPort("mail.example", submissionPorts, "STARTTLS"), "mail.example:587"; got != want {
		t.Errorf("withPort = %q, want %q", got, want)
	}
}
