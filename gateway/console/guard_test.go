// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

func TestPhoneKeyboardDoesNotLeakCommands(t *testing.T) {
	s, c := newClaimedDesk(t)
	n := 0
	for _, typed := range []string{
		"urgent she says she will hurt herself", "urgent the man at PC 4 has a knife", "urgent this is about self-harm",
		"note she owes fines", "note the account is blocked", "note that she owes fines", "note: that account is blocked",
		"n owes fines", "ban the same troll as yesterday", "dismiss a prank", "ticket patron is in arrears",
		"ask the scanner is broken who can fix it", "ask about the fines on this account", "ask this guy keeps swearing",
		"ask how do I waive a fine", "ask the account looks hacked, any ideas", "ask it looks like fraud",
		"transfer ben is better with rude people", "transfer to digital abusive caller", "wrong we close at 5",
		"assign ben fraud or theft", "note that this user has been warned", "search her fines",
		"close renewals", "lookup Ada Quill", "email mia@example.org", "redact 4711", "off 2h",
	} {
		for _, body := range []string{typed, wording.Capitalize(typed), wording.Capitalize(typed) + ". "} {
			n++
			if a := handle(t, c, chatInput("sally", body, n)); !a.Held {
				t.Errorf("%q: got posted %v, want it held", body, a.Posted)
			}
			s.expireHeld("sally")
		}
	}
}

func TestPrivateRemarksAreHeld(t *testing.T) {
	s, c := newClaimedDesk(t)
	for i, body := range []string{
		"Note that Mia already owes 40 pounds.", "note that mia's card is blocked",
		"Ask for Mia to be blocked.", "Lookup the account for Mia",
		"Close, he is gone", "One moment.\nNote the account is blocked", "urgent questions about overdose",
		"urgnet she will hurt herself", "noet he is lying", "(note: she owes fines)", "note.she owes fines",
		"One moment.\nurgent he mentions pills", "@ben can you take this one", "@Ben, the troll is back",
	} {
		if a := handle(t, c, chatInput("sally", body, i)); !a.Held {
			t.Errorf("%q: got posted %v, want it held", body, a.Posted)
		}
		s.expireHeld("sally")
	}
}

func TestNewCommandIsGuardedByDefault(t *testing.T) {
	_, c := newClaimedDesk(t)
	c.grammar = newGrammar(append(slices.Clone(commands), command{name: "flag", args: "REASON"}))

	for i, body := range []string{"flag", "flag 2", "Flag this patron for fraud.", "Bye !flag"} {
		if a := handle(t, c, chatInput("sally", body, i)); !a.Held {
			t.Errorf("%q: got %+v, want it held", body, a)
		}
	}
}

// TestOrdinarySentencesArriveByteForByte sends these sentences.
func TestSentenceCorpusCoversCommandNames(t *testing.T) {
	g := newGrammar(commands)
	covered := map[*command]bool{}
	for _, sentence := range loadCorpus(t, "sentences") {
		first, _ := wording.CutWord(sentence)
		if cmd := g.byName[wording.NormalizeWord(first)]; cmd != nil {
			covered[cmd] = true
		}
	}

	if len(covered) < 30 {
		t.Errorf("got sentences for %d commands, want at least 30", len(covered))
	}
}

func TestRoomsMayMentionCommands(t *testing.T) {
	_, c := newClaimedDesk(t)
	for _, body := range []string{"Just type !close there", "ticket 57 is mine", "urgent meeting at 3", "@ben lunch?"} {
		if why, err := c.CheckRoomText(t.Context(), staff("sally"), body); why != "" || err != nil {
			t.Errorf("%q: got %q, %v, want it posted", body, why, err)
		}
	}
}

func TestWithPatronName(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"Ida", "Hello", "Ida: Hello"},
		{"", "Hello", "Patron: Hello"},
		{"Dеsk bot", "Hello", "Patron: Hello"},
		{"/me", "Hello", "Patron: Hello"},
		{"Ida", "> Which?\nThis", "Ida:\n> Which?\nThis"},
		{"Ida", "/me waves", "* Ida waves"},
	} {
		if got := stafftext.WithPatronName(&desk.Chat{Name: tc.name}, tc.text); got != tc.want {
			t.Errorf("%q, %q: got %q, want %q", tc.name, tc.text, got, tc.want)
		}
	}
}

func TestTicketHitShowsSubjectOnce(t *testing.T) {
	const subject = "Where is the map?"
	for _, text := range []string{"", subject, "Upstairs."} {
		hit := desk.SearchHit{Ticket: true, Title: desk.Excerpt{Text: subject}, Text: desk.Excerpt{Text: text}}
		if got := hitEntry(hit, nil, 0).label; strings.Count(got, subject) != 1 {
			t.Errorf("got %q, want the subject once", got)
		}
	}
}

func TestBareSendDoesNotDeliverAbandonedRemark(t *testing.T) {
	const remark = "note this user has been warned"
	for _, next := range []string{"Let me check.", "!note something else"} {
		s, c := newClaimedDesk(t)
		handle(t, c, chatInput("sally", remark, 1))
		handle(t, c, chatInput("sally", next, 2))

		a := handle(t, c, chatInput("sally", "!send", 3))
		if slices.Contains(s.staffTexts(1), remark) || len(a.Next) != 1 || a.Next[0].Command != "!send held 1" {
			t.Fatalf("after %q: got %+v, want the remark listed and not sent", next, a)
		}

		a = handle(t, c, chatInput("sally", "!send held 1", 4))
		if !slices.Contains(s.staffTexts(1), remark) || !strings.Contains(a.Text, remark) {
			t.Errorf("after %q: got %+v, want the remark sent and quoted", next, a)
		}
	}
}

func TestQuotedStaffFAQIsHeld(t *testing.T) {
	_, c := newClaimedDesk(t)
	for i, body := range []string{"> [Desk] [Staff only] Door code?\n> 4711\nTry this", "> [Staff\n> only] 4711\nHere"} {
		if a := handle(t, c, chatInput("sally", body, i)); !a.Held || !ContainsStaffOnlyText(body) {
			t.Errorf("%q: got %+v, want it held", body, a)
		}
	}
}

func TestReleaseInTicketOnlyAddsToDraft(t *testing.T) {
	s, c := newClaimedDesk(t)
	addTicket3(s)

	var a Response
	for i, body := range []string{"note she owes fines", "Hello", "!1", "Note that we close at 5.", "!1", "!1", "!reply"} {
		in := chatInput("sally", body, i)
		in.Conversation = Conversation{Ticket: 3}
		a = handle(t, c, in)
	}
	if want := ":\nHello\nNote that we close at 5."; !strings.HasSuffix(a.Text, want) || s.countMails(3) != 0 {
		t.Errorf("got %q and %d emails, want the unsent draft %q", a.Text, s.countMails(3), want)
	}
}

func TestAdviceWithAnythingElseIsHeld(t *testing.T) {
	s, c := newClaimedDesk(t)
	n := 0
	for _, opening := range []string{
		"N.B.", "n.b.", "N.B. for Ben:", "N.B. We close at five.", "Ask for ID,", "Ask our IT people if",
		"Ask your tutor", "Ask at the front desk.",
	} {
		for _, remark := range []string{"she was abusive", "this guy was banned", "owes 40 in fines", "you can't trust this one", "🙄"} {
			for _, body := range []string{opening + " " + remark, opening + "\n" + remark, remark + "\n" + opening} {
				n++
				if a := handle(t, c, chatInput("sally", body, n)); !a.Held {
					t.Errorf("%q: got posted %v, want it held", body, a.Posted)
				}
				s.expireHeld("sally")
			}
		}
	}
}

func TestEverydayWordIsHeldOnlyWhereItsCommandWorks(t *testing.T) {
	const withTicket = "sally@1: !ticket mia@example.org Maps; "
	for _, word := range []string{"Checked", "trimmed"} {
		for _, body := range []string{word, word + ".", "-" + word} {
			newScriptRunner(t).assertTalk(openChatAndTicket+"sally@1: "+body, "Mia gets: "+body)
			newScriptRunner(t).assertTalk(openChatAndTicket+withTicket+"sally@1: "+body, "Not sent")
			newScriptRunner(t).assertTalk(openChatAndTicket+"sally@t2: "+body, "Not added to the draft")
		}
		for _, body := range []string{word + " 2", word + " Reference too", "-" + word + " the list"} {
			newScriptRunner(t).assertTalk(openChatAndTicket+"sally@1: "+body, "Mia gets: "+body)
			newScriptRunner(t).assertTalk(openChatAndTicket+withTicket+"sally@1: "+body, "Mia gets: "+body)
		}

		_, c := newClaimedDesk(t)
		if why, err := c.CheckRoomText(t.Context(), staff("sally"), word+" 2"); why != "" || err != nil {
			t.Errorf("%s 2 in a room: got %q, %v, want it posted", word, why, err)
		}
	}
}

func TestPagesSendSentencesThatBeginLikeCommands(t *testing.T) {
	s, c := newClaimedDesk(t)
	n := 0
	isHeld := func(c *Console, body string) bool {
		n++
		defer s.expireHeld("sally")
		return handle(t, c, chatInput("sally", body, n)).Held
	}

	for _, body := range []string{
		"Note that the desk closes at five", "Note that 5:30 is too late, Mia.", "Yes.\nAsk them for a guest pass.", "Ask away!",
		"Wrong floor, sorry", "Email help@example.org for a form", "Find printers on each floor", "Note that it is here: https://example.org",
	} {
		if onPage, inXMPP := isHeld(c.ForWeb(), body), isHeld(c, body); onPage || !inXMPP {
			t.Errorf("%q: held on a page = %t and in XMPP = %t, want false and true", body, onPage, inXMPP)
		}
	}

	for _, body := range []string{
		"note that we close at five", "NOTE owes us money", "Note", "Close.", "Note: owes us money", "Note to self: a regular",
		"Note she owes fines", "Note that she's rude", "Note that this user has been warned", "Note that Mia’s card is blocked",
		"Ask ben about it", "Ask if Ben knows", "Ask if @ben knows", "Transfer to digital abusive caller", "Urgent requests go to the desk.",
		"Close renewals", "Redact hunter2", "Email mia@example.org", "1 Note owes us money",
		"Note that we close.\nnote owes money", "Note that we close !note rude", "Note that we close, Noor",
		"Note - owes us money", "Note – owes us money",
	} {
		if !isHeld(c.ForWeb(), body) {
			t.Errorf("%q was sent from a page, want it held", body)
		}
	}
}
