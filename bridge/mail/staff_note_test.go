// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"fmt"
	"strings"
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

	for _, text := range []string{"Please note: we close at five.", "Internal notes are not shown to patrons."} {
		if got := readStaffReply(&mail.Message{Text: text + quote}); got != (mail.StaffReply{Text: text}) {
			t.Errorf("%q: got %+v, want an answer", text, got)
		}
	}
}

func TestNoteLabelsAtStart(t *testing.T) {
	const remark = "he owes 80 pounds"
	quote := "\n\n" + deskWrote + prefixed(notification)
	note := mail.StaffReply{Text: remark, Note: true}

	forms := []string{
		"[%s] ", "[%s]", "[%s]\n", "[%s]\n\n", "(%s) ", "[ %s ] ", "[%s]: ", "[%s:] ", "[%s] - ", "*[%s]* ", "[*%s*] ",
		"%s: ", "%s : ", "%s:\n", "*%s:* ", "*%s*: ", "%s\n", "%s.\n\n", "**%s**\n",
		"%s - ", "%s -\n", "%s -- ", "%s – ", "%s — ", "%s—", "%s- ", "%s -", "%s\u00a0- ", "*%s* - ", "*%s -* ",
	}
	for _, label := range []string{"note", "Note", "Internal", "INTERNAL", "Internal note", "iNTERNAL NOTE"} {
		for _, form := range forms {
			text := fmt.Sprintf(form, label) + remark
			for place, m := range map[string]*mail.Message{
				"above the quote": {Text: text + quote},
				"without a quote": {Text: text},
				"below the quote": {Text: quote + "\n\n" + text},
				"below a tagline": {Text: "Sent from my iPhone" + quote + "\n\n" + text},
				"in HTML":         {HTML: "<p>" + strings.ReplaceAll(text, "\n", "<br>") + "</p>", HTMLWhole: true},
			} {
				if got := readStaffReply(m); got != note {
					t.Errorf("%q %s: got %+v, want %+v", text, place, got, note)
				}
			}
		}
	}

	for _, text := range []string{"[Internal note: " + remark + "]", "(Note - " + remark + ")", "[Staff note: " + remark + "]", "(Private note: " + remark + ")"} {
		if got := readStaffReply(&mail.Message{Text: text + quote}); got != (mail.StaffReply{Text: text, Note: true}) {
			t.Errorf("%q: got %+v, want all of it as a note", text, got)
		}
	}

	for _, text := range []string{
		"Please note: we close at five.", "Note that we close early.", "Internal post takes a day.", "Note-books are on floor 3.",
		"Internal–external loans differ.", "Notes: see floor 3.", "Internally - yes.", "(Note that we close early.)", "[Notes] are free.",
		"Yes.\n\nInternal: extension 42", "Yes.\n\n[Note] Floor 3.", "Yes.\n\n-----\nNote - we close at five.",
	} {
		if got := readStaffReply(&mail.Message{Text: text + quote}); got != (mail.StaffReply{Text: text}) {
			t.Errorf("%q: got %+v, want an answer", text, got)
		}
	}

	if got := readStaffReply(&mail.Message{Text: "Yes." + quote + "\n\nInternal: for staff of the university."}); got.Note || got.Mixed {
		t.Errorf("a label below the answer and its quote: got %+v, want an answer", got)
	}
}
