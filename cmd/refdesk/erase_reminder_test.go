// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"

	"refdesk/cmd/internal/node/adminapi"
)

func TestErasureMentionsTheSMSGateway(t *testing.T) {
	var out strings.Builder
	printErasure(&out, adminapi.ErasureResult{})
	if want := "SMS gateway"; !strings.Contains(out.String(), want) {
		t.Errorf("got %q, want it to contain %q", out.String(), want)
	}
}

func TestErasureMentionsKeptFAQText(t *testing.T) {
	var out strings.Builder
	printErasure(&out, adminapi.ErasureResult{})

	for _, want := range []string{"Delete history", "Delete for good"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("got %q, want it to contain %q", out.String(), want)
		}
	}
}

// The count includes notifications to staff and forwards to other teams.
func TestErasureTallyNamesNoRecipient(t *testing.T) {
	if got, want := formatTally(adminapi.EraseTally{Mails: 2}), "2 outgoing emails"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
