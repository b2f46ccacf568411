// SPDX-License-Identifier: Apache-2.0

package triage

import "testing"

func TestIsHolding(t *testing.T) {
	for want, texts := range map[bool][]string{
		true: {
			"One moment, please.", "one sec", "Just a minute Mia 🙂", "Hi Mia! Good question - let me check the catalogue.",
			"Please bear with me", "I'm with another patron, I’ll be with you in 5 minutes. Thanks!",
			"Give me a few minutes while I look", "ok hang on", "Still looking…", "Un momento, por favor. Voy a mirarlo.",
			"Un instant, s’il vous plaît.", "Einen Moment bitte", "请稍等。",
		},
		false: {
			"", "Yes", "Thanks, Mia", "Let me know if you need anything else.", "Hold on to your receipt.",
			"A second copy is on floor 2.", "Give me your card number, please.", "I'll see you tomorrow!",
			"Let me check... yes, it is on the shelf.", "One moment. Which edition?", "It only takes a minute.",
			"Let me check: yes.", "Checking out is free.",
		},
	} {
		for _, text := range texts {
			if got := IsHoldingReply(text, Patron{Name: "Mia Okafor"}); got != want {
				t.Errorf("IsHoldingReply(%q) = %v, want %v", text, got, want)
			}
		}
	}
}

func TestIsHoldingInContext(t *testing.T) {
	for _, c := range []struct {
		unanswered, reply string
		want              bool
	}{
		{"How long does printing a poster take?", "5 minutes", false},
		{"Do you know how far the station is?", "Just a few minutes.", false},
		{"How long does printing a poster take?", "Give me 5 minutes", true},
		{"How long is a loan?", "One minute", true},
		{"How long will you be?", "5 minutes", true},
		{"How long will this take?", "5 minutes", true},
		{"Can you find it?", "5 minutes", true},
		{"Any news?", "Thanks for your patience, Mia", true},
		{"Any news?", "Still looking. Sorry for the delay!", true},
		{"Any news?", "It is on shelf 3. Sorry for the wait!", false},
		{"", "Thanks for your patience", false},
		{"It is still down", "I'll raise a ticket, and someone will contact you.", true},
		{"It is still down", "You can raise a ticket with IT.", false},
		{"", "I'll raise a ticket.", false},
		{"Is the atlas in?", "Hi Mia!", true},
		{"Is the atlas in?", "Good morning, Mia 🙂", true},
		{"Is the atlas in?", "Hi Mia! Yes.", false},
		{"Hello?", "Hi Mia!", false},
		{"", "Hello?", false},
	} {
		patron := Patron{Name: "Mia", LastMessage: c.unanswered, Waiting: c.unanswered != ""}
		if got := IsHoldingReply(c.reply, patron); got != c.want {
			t.Errorf("IsHoldingReply(%q) after %q = %v, want %v", c.reply, c.unanswered, got, c.want)
		}
	}
}
