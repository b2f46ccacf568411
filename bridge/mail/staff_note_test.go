// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"testing"

	"refdesk/bridge/mail"
)

func TestInternalNoteLabel(t *testing.T) {
	const remark = "he owes 80 pounds"
	quote := "\n\n" + deskWrote + prefixed(notification)

	for _, label := range []string{"Internal note:", "INTERNAL NOTE:", "internal\u00a0note :", "*Internal note:*", "*Internal Note*:"} {
		text := label + " " + remark
		if got := readStaffReply(&mail.Message{Text: text + quote}); got != (mail.StaffReply{Text: remark, Note: true}) {
			t.Errorf("%q at the start: got %+v, want a note", label, got)
		}

		for place, text := range map[string]string{
			"under a rule":     "Yes.\n\n-----\n" + text + quote,
			"below an excerpt": "> And can I take them home?\n\n" + text + quote,
			"below the quote":  "Yes." + quote + "\n\nFloor 3.\n---\n" + text,
		} {
			if got := readStaffReply(&mail.Message{Text: text}); !got.Mixed {
				t.Errorf("%q %s: got %+v, want it held", label, place, got)
			}
		}
	}

	for _, text := range []string{"Please note: we close at five.", "Internal notes are not shown to patrons.", "Internal: floor 3."} {
		if got := readStaffReply(&mail.Message{Text: text + quote}); got != (mail.StaffReply{Text: text}) {
			t.Errorf("%q: got %+v, want an answer", text, got)
		}
	}
}
