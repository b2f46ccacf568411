// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"fmt"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
)

func TestQuotedAuthors(t *testing.T) {
	const (
		fields   = "Sent: Saturday, January 2, 2027 10:40 AM\nTo: Sales <sales@vendor.example>;\n it@vendor.example\nSubject: Census\n\n"
		fromAna  = "Please help.\n\nThanks\n\n-----Original Message-----\nFrom: Ana <ana@uni.example>\n" + fields
		jonWrote = "On Sat, Jan 2, 2027 at 9:40 AM Jon <jon@uni.example>\nwrote:\n> Ask sales@vendor.example?"
	)

	for text, want := range map[string]string{
		fromAna + "Write to it@vendor.example.": "[Ana <ana@uni.example>]",
		fromAna + "Soon.\n\n" + jonWrote:        "[Ana <ana@uni.example> jon@uni.example]",
		fromAna + jonWrote:                      "[Ana <ana@uni.example> jon@uni.example]",

		fromAna + "Soon.\n\nFrom: Ana Lima\n" + fields + "Hello?":                    "[Ana <ana@uni.example> Ana Lima]",
		fromAna + "Soon.\n\nFrom: Jon\n [mailto:jon@uni.example]\n" + fields + "Hi?": "[Ana <ana@uni.example> Jon <jon@uni.example>]",
		fromAna + "Soon.\n\n-----Original Message-----\n" + fields + "Hello?":        "[Ana <ana@uni.example>]",
	} {
		if got := fmt.Sprint((&mail.Message{Text: text}).QuotedAuthors()); got != want {
			t.Errorf("got %s, want %s in\n%s", got, want, text)
		}
	}

	attached := &mail.Message{Forwarded: []*mail.Message{{From: []mimeparse.Address{{Addr: "ana@uni.example"}}, Text: "Soon.\n\nAna\n\n" + jonWrote}}}
	if got, want := fmt.Sprint(attached.QuotedAuthors()), "[ana@uni.example jon@uni.example]"; got != want {
		t.Errorf("attached message: got %s, want %s", got, want)
	}
}
