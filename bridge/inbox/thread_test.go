// SPDX-License-Identifier: Apache-2.0

package inbox

import "testing"

// Replies in several clients' formats yield the right text and Inline and NewSubject flags.
func TestReplies(t *testing.T) {
	const (
		asked = "Is the atlas of 1780 on the shelf?\nAnd may I take photos of it?"
		intro = "On 5 Oct 2026, at 09:10, Alice Moor <alice@patron.test> wrote:\n"
		quote = intro + "> Is the atlas of 1780 on the shelf?\n> And may I take photos of it?"
		block = "From: Alice Moor <alice@patron.test>\nSent: 5 October 2026 09:10\nTo: help@desk.test\nSubject: Renewals\n\n"
		parts = "Content-Type: multipart/mixed; boundary=b"
		photo = "--b\nContent-Type: image/jpeg; name=card.jpg\n\nxx\n--b\n\n\n\nSent from my iPhone\n"
	)
	between := intro + "> Is the atlas of 1780 on the shelf?\nI mean the second volume.\n> And may I take photos of it?\nWithout flash."
	for name, tc := range map[string]struct {
		head, body, want   string
		inline, newSubject bool
	}{
		"empty":                  {"Subject: Re: Renewals [#1]", "\n\n" + quote, "", false, false},
		"empty, from a phone":    {"Subject: AW: [EXT] Re: Renewals", "Sent from my iPhone\n\n" + quote, "", false, false},
		"empty, by Outlook":      {"Subject: RE: renewals", "\n" + block + asked, "", false, false},
		"typed below that quote": {"Subject: RE: Renewals", block + asked + "\n\nTomorrow would suit me.", block + asked + "\n\nTomorrow would suit me.", false, false},
		"a lone photo":           {parts, photo + "\n" + quote + "\n--b--", "", false, false},
		"between the lines":      {"Subject: Re: Renewals", between, between, true, false},
		"a new question":         {"Subject: lost card", "Please block it now!\n\n" + quote, "Please block it now!", false, true},
		"Yahoo on Android": {
			"Subject: Re: Renewals", "Never mind.\n\nSent from Yahoo Mail on Android \n \n  On Mon, Oct 5, 2026 at 9:10, Alice Moor<alice@patron.test> wrote:   " + asked + "  ",
			"Never mind.", false, false,
		},
		"a calendar's answer": {
			"Content-Type: text/calendar; method=REPLY",
			"BEGIN:VCALENDAR\nMETHOD:REPLY\nBEGIN:VTIMEZONE\nBEGIN:STANDARD\nDTSTART:16010101T030000\nEND:STANDARD\nEND:VTIMEZONE\nBEGIN:VEVENT\n" +
				"ATTENDEE;CN=\"Moor: Alice\";PARTSTAT=DECLINED:mailto:alice@patron.test\nSUMMARY:Map room\\, with\n  Ana\nCOMMENT:I am away.\\n\n" +
				"DTSTART;TZID=Europe/Dublin:20261006T140000\nEND:VEVENT\nEND:VCALENDAR",
			"Declined: Map room, with Ana\nTuesday, 6 October 2026, 14:00 (Europe/Dublin)\nI am away.", false, false,
		},
	} {
		r := newRig(t)
		r.take(patronEmail("1", asked))
		e := r.entry(r.take(patronEmail("2", tc.body, tc.head, "In-Reply-To: <1@patron.test>")))
		if e.Text != tc.want || e.Inline != tc.inline || e.NewSubject != tc.newSubject {
			t.Errorf("%s: %q, between the lines %v, new subject %v; want %q", name, e.Text, e.Inline, e.NewSubject, tc.want)
		}
	}

	r := newRig(t)
	result := r.take(patronEmail("1", photo+"--b--", parts, "Subject:"))
	if ticket, _ := r.ticket(result.Ticket); r.entry(result).Text != "" || ticket.Subject != "card.jpg" {
		t.Errorf("a first mail with a photo alone says %q, under %q", r.entry(result).Text, ticket.Subject)
	}
}
