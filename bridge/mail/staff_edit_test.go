// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"html"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
)

const (
	censusLink = "https://archive.example/census?year=1921"
	ticketURL  = "https://staff.desk.test/tickets/20"
	reference  = "Smith, J. (1998). Counting the nation. Oxford University Press."
	enquiry    = "Hello,\n\nHow do I get the 1921 census volumes?\n\nAnd can I take them home?\n\n" + censusLink + "\n\n" + reference +
		"\n\n国勢調査の本は借りられますか。\n\nI am at the café, 12 High Street, 020 7946 0000, www.jon.example 😊\n\nThanks,\nJon"
	assignment   = "admin has assigned you ticket 20, “Census”. Latest message from Jon Reyes:"
	notification = mail.StaffMailHeader + "\n\n" + assignment + "\n\n" + enquiry + "\n\n" + mail.StaffMailRecipientsLabel + " jon@uni.example\n\n" +
		"No reply goes to ruth@uni.example.\n\n" + ticketURL + "\n\n" + mail.StaffMailFooter

	deskWrote  = "On 2 Jan 2027, at 10:40, Library <help@desk.test> wrote:\n"
	deskHeader = "-----Original Message-----\nFrom: Library <help@desk.test>\nSent: 2 January 2027 10:40\nTo: Ana\nSubject: Census [#20]\n\n"
	caution    = "CAUTION: This email originated from outside the University.\n\n"
	legalText  = "This email is confidential. If you are not the intended recipient, delete it."
	linkBelow  = "You can find them at the link below.\nhttps://lib.example/census"
)

func readStaffReply(m *mail.Message) mail.StaffReply {
	thread := mail.Thread{Texts: []string{enquiry}, Messages: []string{enquiry}, Notification: notification}
	_, reply := m.StaffContent(thread, 20, mail.OwnIdentity{Addresses: []string{"help@desk.test"}})
	return reply
}

func prefixed(text string) string { return "> " + strings.ReplaceAll(text, "\n", "\n> ") }

// quotesOf returns text as it is quoted with and without prefixes.
func quotesOf(text string) []string {
	return []string{deskWrote + prefixed(text), prefixed(deskWrote + "\n" + text), deskHeader + text}
}

func changed(oldNew ...string) string { return strings.NewReplacer(oldNew...).Replace(notification) }

func scannedLink(link string) string {
	return "https://links.filter.example/?url=" + url.QueryEscape(link) + "&data=05"
}

// breakLines wraps text at a width, even within words.
func breakLines(text string, width int) string {
	var lines []string
	for l := range strings.SplitSeq(text, "\n") {
		rest := []rune(l)
		for ; len(rest) > width; rest = rest[width:] {
			lines = append(lines, string(rest[:width]))
		}
		lines = append(lines, string(rest))
	}
	return strings.Join(lines, "\n")
}

func TestQuoteWithoutAnswersIsDropped(t *testing.T) {
	scanned := changed(censusLink, scannedLink(censusLink), ticketURL, scannedLink(ticketURL))
	for name, text := range map[string]string{
		"untouched":             notification,
		"banner and disclaimer": caution + notification + "\n\n" + legalText,
		"scanned links":         scanned,
		"broken scanned links":  breakLines(scanned, 72),
		"broken words":          breakLines(notification, 30),
		"joined lines":          changed("Thanks,\nJon", "ThanksJon", "\n\n", " "),
		"opaque link":           changed(ticketURL, "https://scan.example/s/Ab3dE"),
		"labelled link":         changed(censusLink, "https://urldefense.com/v3/__"+censusLink+"__;!!Ab$ [archive[.]example]"),
		"scanned host name":     changed("www.jon.example", scannedLink("www.jon.example")),
		"targets":               changed(ticketURL, ticketURL+"<"+scannedLink(ticketURL)+">", "jon@uni.example", "jon@uni.example<mailto:jon@uni.example>"),
		"wrapped target":        changed("www.jon.example", "www.jon.example <\nhttp://www.jon.example/\n>"),
		"Markdown":              changed(ticketURL, "["+ticketURL+"]("+ticketURL+")", "ruth@uni.example", "[ruth@uni.example](mailto:ruth@uni.example)"),
		"footnotes":             changed(ticketURL, ticketURL+" [2]", censusLink, "[1]"+censusLink),
		"detected data":         changed("0000", "0000 <tel:(020)%207946>", "Street", "Street\n<https://www.google.com/maps/search/12+High?entry=gmail>"),
		"ASCII":                 changed("é", "e", "“", `"`, "😊", "?", "国勢調査の本は借りられますか。", "???"),
		"damaged characters":    changed("é", "\ufffd", "“", "â€œ", "”", "&rdquo;", "😊", "[image: 😊]"),
		"only the question":     "And can I take them home?",
		"no head":               caution + changed(mail.StaffMailHeader, ""),
		"no foot":               changed(mail.StaffMailFooter, legalText),
		"deleted words":         changed("the 1921 census", "[...]", reference, ""),
	} {
		for _, quote := range quotesOf(text) {
			if got := readStaffReply(&mail.Message{Text: linkBelow + "\n\n" + quote}); got != (mail.StaffReply{Text: linkBelow}) {
				t.Errorf("%s, %.12q: got %.90q, held %t, want the answer sent", name, quote, got.Text, got.Mixed)
			}
		}
	}
}

func TestQuoteInWesternCharsetIsDropped(t *testing.T) {
	thread := mail.Thread{Notification: changed("café", "Łódź archive with Đorđe Yıldız")}
	for _, quote := range quotesOf(changed("café", "Lódz archive with Ðorde Yildiz")) {
		m := &mail.Message{Text: "Yes.\n\n" + quote}
		if _, got := m.StaffContent(thread, 20, mail.OwnIdentity{}); got != (mail.StaffReply{Text: "Yes."}) {
			t.Errorf("%.12q: got %.90q, held %t, want the answer sent", quote, got.Text, got.Mixed)
		}
	}
}

func TestTargetOfUnusualLinkIsIgnored(t *testing.T) {
	for link, target := range map[string]string{
		"https://de.wiki.example/Bücherei":     " <https://de.wiki.example/B%C3%BCcherei>",
		"https://cat.example/s?f[]=Book&q=map": "<https://cat.example/s?f%5B%5D=Book&q=map>",
		"192.0.2.1":                            "<http://192.0.2.1>",
	} {
		thread := mail.Thread{Notification: changed(censusLink, link+"，坏了 is down")}
		for quoted, wantHeld := range map[string]bool{
			link + target + "，坏了 is down":                false,
			link + "，坏了<https://lib.example/a> is down":  true,
			link + "，坏了 is <https://lib.example/a> down": true,
		} {
			m := &mail.Message{Text: "Yes.\n\n" + deskHeader + changed(censusLink, quoted)}
			if _, got := m.StaffContent(thread, 20, mail.OwnIdentity{}); got.Mixed != wantHeld {
				t.Errorf("%s: got held %t, want %t", quoted, got.Mixed, wantHeld)
			}
		}
	}
}

func TestAnswerInQuoteIsHeld(t *testing.T) {
	for answer, text := range map[string]string{
		"Floor 3":                  changed("volumes?", "volumes? Floor 3"),
		"Shelf 12":                 changed("volumes?", "volumes?\nShelf 12"),
		"1921 1921":                changed("the 1921", "the 1921 1921"),
		"はい":                       changed("ますか。", "ますか。はい"),
		"✅":                        changed("home?", "home? ✅"),
		"<not these>":              changed("home?", "home? <not these>"),
		"[picture: map.png]":       changed("home?", "home?\n[picture: map.png]"),
		"https://lib.example/a":    changed("home?", "home?\nhttps://lib.example/a"),
		"https://lib.example/b":    changed("volumes?", "volumes <https://lib.example/b>?"),
		"https://proxy.example":    changed(censusLink, censusLink+"\nhttps://proxy.example/?url="+censusLink),
		"year=1931":                changed("year=1921", "year=1931"),
		"HA1134/2":                 changed(censusLink, censusLink+"\nHA1134/2"),
		"Broken.":                  changed(censusLink, "https://scan.example/s/"+strings.Repeat("a", 45)+"\nBroken."),
		"Yes":                      changed(assignment, "Yes"),
		"Bring ID":                 notification + " Bring ID",
		"home? No":                 "And can I take them home? No\n\n" + mail.StaffMailFooter,
		"Reference only":           "And can I take them home? Reference only",
		"https://lib.example/last": "How do I get the 1921 census volumes? https://lib.example/last",
	} {
		for _, quote := range quotesOf(text) {
			if got := readStaffReply(&mail.Message{Text: "Hi Jon,\n\n" + quote}); !got.Mixed || !strings.Contains(got.Text, answer) {
				t.Errorf("%.12q: got %.90q, held %t, want it held with %q", quote, got.Text, got.Mixed, answer)
			}
		}
	}
}

func TestTextAroundStoredNotification(t *testing.T) {
	const (
		held      = "(held)"
		rule      = "> Reference volumes may not leave the building."
		jones     = "> Jones, P. (2001). Maps. Routledge.\n"
		list      = "Your list should read\n" + jones + "> " + reference + "\nGood luck!"
		reversed  = "Try this\n> " + reference + "\n" + jones + "Good luck!"
		confirmed = "This is right:\n> " + reference + "\nGood luck!"
		python    = "Type this:\n>>> Entrez.email = 'you@uni.example'\nGood luck!"
		groupWise = ">>> Library <help@desk.test> 1/2/2027 10:40 AM >>>\n" + notification
		signed    = "Floor 3.\n\nAna\nOpen 9:00-17:00\nEmail: Ask a Librarian<mailto:help@desk.test>"
	)
	whole := deskWrote + prefixed(notification)
	long := "Try these\n" + strings.TrimSpace(strings.Repeat(jones, 7))

	for name, tc := range map[string]struct{ text, want string }{
		"announced answer below":     {"See my answer below.\n\n" + deskHeader + notification + "\n\nFloor 3.", held},
		"the same, in a footer":      {"See my answer below.\n\n" + deskHeader + notification + "\n\nFloor 3.\n" + legalText, held},
		"announced answer above":     {"See my answer below.\n\n" + deskHeader + "Floor 3.\n\n" + notification, held},
		"answer in a short quote":    {"Hi,\n\n" + deskWrote + "> And can I take them home?\n> Sorry, never.", held},
		"unknown banner, footer":     {"Yes.\n\n" + deskHeader + "Think first!\n\n" + notification + "\n\nTop for research", "Yes."},
		"footer of a short quote":    {"Yes.\n\n" + deskHeader + mail.StaffMailHeader + "\n\nThe best for research", "Yes."},
		"wrapped without prefix":     {"Yes.\n\n" + strings.Replace(whole, "from Jon", "from\nJon", 1), "Yes."},
		"reference list":             {list, list},
		"reversed list":              {reversed, reversed},
		"list and notification":      {list + "\n\n" + whole, list},
		"confirmed citation":         {confirmed, confirmed},
		"long quotation":             {long, long},
		"quotation ends the text":    {"No.\n" + rule + "\n\n" + whole, "No.\n" + rule},
		"the same, in Apple Mail":    {"No.\n" + rule + "\n\n" + prefixed(deskWrote+notification), "No.\n" + rule},
		"the same, in two quotes":    {"No.\n" + rule + "\n\n> " + deskWrote + "\n" + prefixed(notification), "No.\n" + rule},
		"the same, in Outlook":       {"No.\n" + rule + "\n\n" + deskHeader + notification, "No.\n" + rule},
		"attributed quotation":       {"No.\n\nIn 1998 the board wrote:\n" + rule + "\n\n" + whole, "No.\n\nIn 1998 the board wrote:\n" + rule},
		"quotation below":            {whole + "\n\n" + rule + "\nSo no.", rule + "\nSo no."},
		"pasted email":               {"Ben knows.\n\nOn 1 Jan 2027, at 09:00, Ben <ben@uni.example> wrote:\n" + rule + "\n\n" + whole, held},
		"quotation with our words":   {"Look:\n> " + assignment + "\n" + rule + "\nSorry.", held},
		"signature with the desk":    {signed + "\n\n" + whole, signed},
		"the same, without quote":    {signed, signed},
		"unknown attribution":        {"Yes.\n\nYsgrifennodd Library <help@desk.test> ddydd Sadwrn, yr ail o Ionawr, am 10:40:", held},
		"GroupWise":                  {"Yes.\n\n" + groupWise, "Yes."},
		"GroupWise, no answer":       {groupWise, held},
		"GroupWise, earlier note":    {"Yes.\n\n>>> Ana 1/2/2027 10:50 AM >>>\nnote: a pest.\n\n" + groupWise, held},
		"GroupWise, wrapped":         {"Yes.\n\n>>> Ben\n<ben@uni.example> 1/2/2027\n10:50 AM >>>\nA pest.\n\n" + groupWise, held},
		"last word unquoted":         {strings.Replace(whole, " “note:”.", "\n“note:”.", 1) + "\n\nnote: a pest.", held},
		"quotation above bare quote": {"No.\n" + rule + "\n\n" + prefixed(notification), "No.\n" + rule},
		"note below an excerpt":      {"> And can I take them home?\n\nnote: a pest.\n\n" + whole, held},
		"note under a rule":          {"Yes.\n\n----------\nnote: a pest, ask ben@uni.example\n\n" + whole, held},
		"Note under a rule":          {"Yes.\n\n----------\nNote: he was rude\n\n" + whole, held},
		"NOTE under a rule":          {"Yes.\n\n----------\nNOTE: This is not legal advice.\n\n" + whole, held},
		"note under asterisks":       {"Yes.\n\n***\nnote: he was rude\n\n" + whole, held},
		"Note: within a signature":   {"Yes.\n\n----------\nAna\nNote: I am away on Fridays.\n\n" + whole, "Yes.\n\n----------\nAna\nNote: I am away on Fridays."},
		"quoted note":                {"Yes.\n\nAna wrote:\n> note: a pest.", held},
		"Python prompt":              {python + "\n\n" + whole, python},
		"detached attribution":       {"Yes.\n\n> Ar 2 Ion, am 10:40, ysgrifennodd Library <help@desk.test>:\n\n" + prefixed(notification), "Yes."},
		"detached banner":            {"Yes.\n\n> " + caution + prefixed(notification), "Yes."},
		"unknown header":             {"Yes.\n\nOddi wrth: Library <help@desk.test>\nPwnc: Census [#20]\n\n" + notification, held},
	} {
		reply := readStaffReply(&mail.Message{Text: tc.text})
		got := reply.Text
		if reply.Mixed {
			got = held
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestNoteUnderRule(t *testing.T) {
	const (
		held  = "(held)"
		ruled = "Yes.\n\n----------\n"
		legal = "This email is confidential. If you are not the intended recipient, please delete it."
	)
	quote := "\n\n" + deskWrote + prefixed(notification)

	for name, tc := range map[string]struct{ text, want, unsent string }{
		"bold":                   {ruled + "*NOTE:* he was rude" + quote, held, ""},
		"French spacing":         {ruled + "NOTE\u00a0: il doit 80 $" + quote, held, ""},
		"French, plain space":    {ruled + "*Note :* il doit 80 $" + quote, held, ""},
		"command":                {ruled + "!NOTE he was rude" + quote, held, ""},
		"indented":               {"Yes.\n ===== \n\u00a0\n\u00a0nOtE: he was rude" + quote, held, ""},
		"under a tagline":        {ruled + "Sent from my iPhone\nNOTE: he was rude" + quote, held, ""},
		"after a quotation":      {"Yes:\n> Maps stay here.\nSorry.\n\n---\nNOTE: he was rude" + quote, held, ""},
		"answer under the quote": {ruled + "NOTE: he was rude" + quote + "\n\nFloor 3.", held, ""},
		"joined to a disclaimer": {ruled + "NOTE: he was rude.\n" + legal + quote, held, ""},
		"above a disclaimer":     {ruled + "NOTE: he was rude.\n\n-----\nNOTE: " + legal + quote, held, ""},
		"above more answer":      {ruled + "NOTE: " + legal + "\n\nAnd floor 3." + quote, held, ""},

		"disclaimer":              {ruled + "NOTE: " + legal + quote, "Yes.", legal},
		"disclaimer with a title": {ruled + "Note:\n" + legal + "\n-----" + quote, "Yes.", legal},
		"disclaimer, then answer": {ruled + "Note: " + legal + quote + "\n\nFloor 3.", "Yes.\n\nFloor 3.", legal},
		"only a disclaimer":       {"-----\nNote: " + legal + quote, "", legal},
		"in a signature":          {"Yes.\n\n-- \nAna\n-----\nNOTE: away on Fridays" + quote, "Yes.", "Fridays"},

		"NOTE below the quote": {"Yes." + quote + "\n\nFloor 3.\n---\nNOTE: closed today", "Yes.\n\nFloor 3.\n---\nNOTE: closed today", ""},
		"Note below the quote": {"Yes." + quote + "\n\nFloor 3.\n---\nNote: he was rude", held, ""},
	} {
		thread := mail.Thread{Texts: []string{enquiry}, Messages: []string{enquiry}, Notification: notification}
		content, reply := (&mail.Message{Text: tc.text}).StaffContent(thread, 20, mail.OwnIdentity{Addresses: []string{"help@desk.test"}})
		got := reply.Text
		if reply.Mixed {
			got = held
		}
		if got != tc.want || !strings.Contains(content.Trimmed, tc.unsent) {
			t.Errorf("%s: got %q without %q, want %q without %q", name, got, content.Trimmed, tc.want, tc.unsent)
		}
	}
}

// A reply to one's own sent note has the staff token too, but answers no notification.
func TestQuoteOfAnotherEmailIsNotSent(t *testing.T) {
	for _, m := range []*mail.Message{
		{Text: "Yes.\n\nOn Sat, 2 Jan 2027, Ana wrote:\n\n> note: a pest."},
		{HTML: `<p>Yes.</p><blockquote type="cite">note: a pest.</blockquote>`, HTMLWhole: true},
	} {
		if _, got := m.StaffContent(mail.Thread{Texts: []string{enquiry}}, 20, mail.OwnIdentity{}); got != (mail.StaffReply{Text: "Yes."}) {
			t.Errorf("%q: got %+v, want only the answer", m.Text+m.HTML, got)
		}
	}
}

// The comparison holds no untouched quote that is sent without it, and finds an answer in every quote.
func TestQuoteComparisonWithEveryClient(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range append(mailtest.Clients(), mailtest.RareClients()...) {
		for _, text := range []string{notification, caution + notification + "\n\nTop for research", changed("home?", "home? Never.")} {
			plain, page := c.Answer("Good question.", mailtest.Sent{
				Name: "Library", Addr: "help@desk.test", To: "Ana", ToAddr: "ana@uni.example", Subject: "Census [#20]",
				Date: time.Date(2026, 12, 18, 9, 14, 0, 0, time.UTC),
				Text: text, HTML: strings.ReplaceAll(html.EscapeString(text), "\n", "<br>\n"),
			})

			for _, m := range []*mail.Message{{Text: plain}, {Text: plain, HTML: page, HTMLWhole: true}} {
				wantHeld := strings.Contains(m.Text+m.HTML, "Never.") || m.StaffReply(20, mail.OwnIdentity{Addresses: []string{"help@desk.test"}}).Mixed
				got := readStaffReply(m)
				leaks := strings.Contains(got.Text, ">") || strings.Contains(got.Text, "ensus")
				if got.Mixed != wantHeld || (!got.Mixed && leaks) {
					t.Errorf("%s, HTML %t: got %.300q, held %t, want held %t", c.Name, m.HTMLWhole, got.Text, got.Mixed, wantHeld)
				}
			}
		}
	}
}

func TestOnlyInsertionsHoldAReply(t *testing.T) {
	reached := map[bool]bool{}
	rapid.Check(t, func(t *rapid.T) {
		var kept []string
		for p := range strings.SplitSeq(notification, "\n\n") {
			if p == mail.StaffMailHeader || p == mail.StaffMailFooter || rapid.Bool().Draw(t, "keep") {
				kept = append(kept, p)
			}
		}

		inserted := rapid.Bool().Draw(t, "insert")
		if inserted {
			answer := rapid.SampledFrom([]string{" Yes", "\nFloor 3, shelf 12.", " いいえ", "\nSee https://lib.example/a"}).Draw(t, "answer")
			kept[rapid.IntRange(0, len(kept)-2).Draw(t, "paragraph")] += answer
		}
		if i := slices.Index(kept, ticketURL); i >= 0 && rapid.Bool().Draw(t, "scan") {
			kept[i] = scannedLink(ticketURL)
		}

		text := breakLines(strings.Join(kept, "\n\n"), rapid.IntRange(60, 80).Draw(t, "width"))
		got := readStaffReply(&mail.Message{Text: "Hi Jon,\n\n" + rapid.SampledFrom(quotesOf(text)).Draw(t, "quote")})
		if got.Mixed != inserted || (!inserted && got.Text != "Hi Jon,") {
			t.Fatalf("got %+v, want held %t", got, inserted)
		}
		reached[inserted] = true
	})

	if len(reached) != 2 {
		t.Errorf("got outcomes %v, want both", reached)
	}
}

// Whatever the patron wrote, an untouched quote holds no reply.
func FuzzStaffContent(f *testing.F) {
	for _, quote := range quotesOf(notification) {
		f.Add(enquiry, "Yes.\n\n"+quote)
	}
	f.Add("See [1] x.example <https://x.example/a>\n> Ann <ann@x.example> a\n<tel:1> b\n&#10;", "> a\n\nb:\n> c")

	f.Fuzz(func(t *testing.T, question, reply string) {
		question = strings.ReplaceAll(strings.ToValidUTF8(question[:min(len(question), 900)], ""), "\r", "")
		thread := mail.Thread{Notification: mail.StaffMailHeader + "\n\n" + question + "\n\n" + mail.StaffMailFooter}
		if _, got := (&mail.Message{Text: reply}).StaffContent(thread, 20, mail.OwnIdentity{}); !got.Mixed && strings.Contains(got.Text, mail.StaffMailHeader) {
			t.Errorf("got %q, want no text of the notification", got.Text)
		}

		m := &mail.Message{Text: "Yes.\n\n" + deskWrote + prefixed(thread.Notification)}
		if _, got := m.StaffContent(thread, 20, mail.OwnIdentity{}); got != (mail.StaffReply{Text: "Yes."}) {
			t.Errorf("got %+v, want the answer sent", got)
		}
	})
}
