// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"strings"
	"testing"

	"refdesk/bridge/mail"
)

func TestStaffReplyAroundQuote(t *testing.T) {
	const (
		intro  = "On 5 Oct 2026, at 09:10, Main Library wrote:\n"
		first  = "> May I keep the atlas for another week?\n"
		second = "> And what does a copy cost?\n"
		whole  = intro + "> " + mail.StaffMailHeader + "\n>\n" + first + second
		policy = "Our rule is this.\n> Maps stay in the building.\nSorry."
		mixed  = "(mixed)"
	)
	thread := mail.Thread{Texts: []string{strings.ReplaceAll(first+second, "> ", "")}}

	for name, tc := range map[string]struct{ text, want string }{
		"above":                   {"Yes.\n\n" + whole, "Yes."},
		"below":                   {whole + "\nYes.", "Yes."},
		"below a bare quote":      {second + "\nTen cents.", "Ten cents."},
		"greeting, trimmed quote": {"Dear Mara,\n\n" + intro + second + "\nTen cents.", "Dear Mara,\n\nTen cents."},
		"greeting, edited quote":  {"Dear Mara,\n\n" + intro + "> what [...] cost?\n\nTen cents.", "Dear Mara,\n\nTen cents."},
		"signature below":         {"Yes.\n\n" + whole + "\nEli\nMap Room", "Yes.\n\nEli\nMap Room"},
		"own quotation":           {policy, policy},
		"own quotation above":     {policy + "\n\n" + whole, policy},
		"pasted question":         {"You asked\n" + second + "Ten cents.\n\n" + whole, "You asked\n" + second + "Ten cents."},
		"between":                 {intro + first + "Yes.\n" + second + "Ten cents.", mixed},
		"between bare quotes":     {first + "Yes.\n" + second, mixed},
		"typed into the quote":    {"My answers are inline below.\n\n" + intro + first + "> Yes.\n" + second, mixed},
		"note below":              {"Hello,\n\n" + whole + "\nnote: she was rude", mixed},
	} {
		_, reply := (&mail.Message{Text: tc.text}).StaffContent(thread, 1, mail.OwnIdentity{})
		got := reply.Text
		if reply.Mixed {
			got = mixed
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestStaffReplyKeepsPastedQuestionInHTML(t *testing.T) {
	const question = "And what does a copy cost?"
	raw := "Content-Type: text/html\n\n<div>You asked<br>&gt; " + question + "<br>Ten cents.</div>" +
		`<blockquote type="cite">` + mail.StaffMailHeader + "<br>" + question + "</blockquote>"
	m := mail.Parse(t.Context(), strings.NewReader(raw))

	_, got := m.StaffContent(mail.Thread{Texts: []string{question}}, 1, mail.OwnIdentity{})
	if want := (mail.StaffReply{Text: "You asked\n> " + question + "\nTen cents."}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestStaffReplyAcceptsNoteCommand(t *testing.T) {
	for text, want := range map[string]mail.StaffReply{
		"!note She was rude.":        {Text: "She was rude.", Note: true},
		"*Note:* She was rude.":      {Text: "She was rude.", Note: true},
		"!Note: She was rude.":       {Text: "She was rude.", Note: true},
		"Note that we close at six.": {Text: "Note that we close at six."},
	} {
		m := &mail.Message{Text: text}
		if got := m.StaffReply(1, mail.OwnIdentity{}); got != want {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}
