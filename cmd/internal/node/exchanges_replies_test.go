// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

const (
	disclaimer   = "This email is confidential. If you are not the intended recipient, please delete it."
	useLinkBelow = "Please use the link below.\n\nhttps://lib.uni.example/census"
	jonsCitation = "Smith, J. (1998). Counting the nation. Oxford University Press."
)

var anyLink = regexp.MustCompile(`https?://\S+`)

func withScannedLinks(text string) string {
	return anyLink.ReplaceAllStringFunc(text, func(link string) string {
		return "https://links.filter.example/?url=" + url.QueryEscape(link) + "&data=05"
	})
}

func behindGateway(text string) string {
	return "CAUTION: This email originated from outside the University.\n\n" + withScannedLinks(text)
}

func withLinkTargets(text string) string {
	text = anyLink.ReplaceAllStringFunc(text, func(link string) string { return link + "<" + withScannedLinks(link) + ">" })
	return strings.ReplaceAll(text, jon, jon+"<mailto:"+jon+">")
}

// withAnswers types an answer after each of Jon's questions.
func withAnswers(separator string) func(string) string {
	return strings.NewReplacer("volumes?", "volumes?"+separator+"Floor 3, shelf 12.", "home?", "home?"+separator+"No, reference only.").Replace
}

// ticketHas checks that an entry of a kind contains text.
func ticketHas(kind desk.EntryKind, text string) step {
	return func(d *exchangeDesk) {
		matches := func(e *desk.TicketEntry) bool { return e.Kind == kind && strings.Contains(e.Text, text) }
		if !slices.ContainsFunc(recordsOf[desk.TicketEntry](d.agingDesk), matches) {
			d.t.Errorf("got no entry of kind %v with %q", kind, text)
		}
	}
}

// reachesJon is a row in which Ana's email is sent, with these phrases.
func reachesJon(name string, e email, want ...string) exchange {
	return exchange{name, nil, steps{alone, anaEmails(e), sentTo(jon), gets(jon, want...), getsNothing(ana)}}
}

// heldBack is a row in which Ana's email is held, and her plain reply to the notice about it is sent.
func heldBack(name string, e email, told string, checks ...step) exchange {
	return exchange{name, nil, steps{alone, anaEmails(e), isHeld(told), inOrder(checks...), anaEmails(email{}), sentTo(jon)}}
}

func TestExchangeText(t *testing.T) {
	const signed = anasAnswer + "\n\nAna\nAsk a Librarian<mailto:" + theDesk + ">"
	keepsAnswers := ticketHas(desk.EntryNote, "Floor 3, shelf 12.")

	runExchanges(t, []exchange{
		reachesJon("gateway", email{quote: behindGateway}, without("CAUTION")),
		reachesJon("disclaimer", email{program: plainOutlook, under: disclaimer}, without("confidential")),
		reachesJon("link targets", email{program: plainOutlook, under: disclaimer, quote: withLinkTargets}, without("confidential")),
		reachesJon("attachment", email{program: appleMail, text: "The scan is attached.", file: "scan.pdf"}, "scan.pdf"),
		reachesJon("answer under the quote", email{program: thunderbird, text: "Hi Jon,", under: anasAnswer}, anasAnswer),
		reachesJon("own quotation", email{program: appleMail, text: "The rules say:\n\n> Reference volumes may not leave the building.\n\nSo no, sorry."}),
		reachesJon("link below in Gmail", email{program: gmail, text: useLinkBelow, under: "-- \nAna Lima\n\n" + disclaimer}),
		reachesJon("link below in Outlook", email{program: plainOutlook, text: useLinkBelow}),
		reachesJon("link below behind a gateway", email{text: useLinkBelow, quote: behindGateway, under: disclaimer}),
		reachesJon("link below with a scanned link", email{program: appleMail, text: useLinkBelow, quote: withScannedLinks}),
		reachesJon("inline citations", email{text: "APA uses inline citations, such as (Smith, 1998)."}),
		reachesJon("desk in a plain signature", email{program: noQuote, text: signed}),
		{"desk in an HTML signature", nil, steps{
			alone, answersEmailTo(ana, email{text: signed, html: anasAnswer + `<p>Ana<br><a href="mailto:` + theDesk + `">Ask a Librarian</a>`}),
			sentTo(jon), gets(jon, anasAnswer, "Ask a Librarian"),
		}},
		{"reference list with the patron's citation", nil, steps{
			asks(email{text: "Is this right in APA?\n\n" + jonsCitation}), assignedToAna,
			anaEmails(email{program: noQuote, text: "Your list should read:\n> Jones, P. (2001). Maps. Routledge.\n> " + jonsCitation + "\nGood luck!"}),
			sentTo(jon),
		}},

		heldBack("answers at line ends", email{program: thunderbird, text: "Hi Jon,", quote: withAnswers("  "), under: "Hope that helps!"}, "quoted text", keepsAnswers),
		heldBack("answers in Outlook's quote", email{text: "Hi Jon, good questions!", quote: withAnswers("\n")}, "quoted text", keepsAnswers),
		heldBack("answers in Gmail's quote", email{program: gmail, text: "Hi Jon, good questions!", quote: withAnswers("\n")}, "quoted text", keepsAnswers),
		heldBack("answer under Outlook's quote", email{text: "Hi Jon, please see my answer below.", under: "Floor 3, shelf 12."}, "quoted text", keepsAnswers),
	})
}

func TestExchangeNotForPatron(t *testing.T) {
	forwardTo := func(address string) email {
		return email{text: "Is he blocked for over-downloading?", to: []string{address}, cc: []string{theDesk}}
	}

	runExchanges(t, []exchange{
		{"colleague in Cc", nil, steps{
			alone, anaEmails(email{text: "Hi Jon, I am copying Ben, our history librarian.", cc: []string{ben}}), sentTo(jon),
			answersEmailTo(ana, email{from: ben, direct: true, to: []string{ana}, cc: []string{replyAddress}, text: "Come and see me on Tuesday."}),
			sentTo(), gets(ben, "was not sent"), getsNothing(ana), ticketHas(desk.EntryNote, "Tuesday"),
		}},
		reachesJon("requester in To", email{to: []string{jon}, cc: []string{theDesk}}),
		heldBack("colleague and desk in To", email{to: []string{replyAddress, ben}}, ben),
		heldBack("unknown alias", email{to: []string{"askus@uni.example"}}, "askus@uni.example"),
		heldBack("forward to a colleague", forwardTo(ben), ben),
		heldBack("forward to a vendor", forwardTo("support@vendor.example"), "support@vendor.example"),
		heldBack("forward to a subdomain", forwardTo("help@it.uni.example"), "help@it.uni.example"),
		{"forward to a Cc", nil, steps{asks(email{cc: []string{ruth}}), assignedToAna, anaEmails(forwardTo(ruth)), isHeld("addressed to " + ruth)}},

		heldBack("command", email{text: "!close"}, "nothing was run"),
		heldBack("command in an answer", email{text: "Floor 3.\n!assign ben\n\nAna Lima"}, "nothing was run"),
		reachesJon("unknown command", email{program: gmail, text: "In DuckDuckGo, type:\n\n!scholar census 1921"}),
		heldBack("mention", email{program: appleMail, text: "@ben can you take this one?"}, "mentions a colleague"),
		{"placeholder", nil, steps{
			alone,
			func(d *exchangeDesk) {
				d.as("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "ready", Text: "Dear {name}, it is ready until {date}."}})
			},
			anaEmails(email{program: gmail, text: "Dear {name}, your item is ready until {date}."}), isHeld("placeholder"),
		}},
		{"notes and out-of-office", nil, steps{
			alone,
			anaEmails(email{text: "Note: checked the stacks, vol 2 missing."}), sentTo(), getsNothing(ana),
			anaEmails(email{text: "!note vol 3 too"}), sentTo(), getsNothing(ana),
			anaEmails(email{text: "I am away.", header: "Auto-Submitted: auto-generated"}), sentTo(), getsNothing(ana),
		}},
	})
}

func TestExchangeWhoIsTold(t *testing.T) {
	const (
		secondAddress = "ana42@uni.example"
		followUp      = "And the 1931 ones?"
	)
	untrusted := setting(desk.TrustInternalSetting, "")
	bareNotice := gets(ana, without(anasAnswer), without("Reply above"), without("reply and begin"), without(jon))
	copiesJon := inOrder(alone, anaEmails(email{to: []string{replyAddress, jon}}), sentTo(jon))
	repliesToCopy := func(from, dmarc string) step {
		return answersEmailTo(ana, email{from: from, dmarc: dmarc, direct: true, to: []string{ana}, cc: []string{replyAddress}, text: followUp})
	}

	runExchanges(t, []exchange{
		{"tenant is not trusted", nil, steps{
			alone, untrusted, anaEmails(email{}), isHeld(ana, desk.TrustInternalSetting), bareNotice,
			setting(desk.TrustInternalSetting, desk.SettingOn), anaEmails(email{skip: 1}), isHeld("draft"),
		}},
		{"forged sender", nil, steps{
			alone, untrusted, anaEmails(email{dmarc: "fail"}), isHeld(ana, without(desk.TrustInternalSetting)), bareNotice,
		}},
		{"second address", nil, steps{
			alone, untrusted, anaEmails(email{from: secondAddress}), isHeld(secondAddress, without(desk.TrustInternalSetting)), bareNotice,
		}},
		{"newer message", nil, steps{
			alone, replies(jon, "Kent volume, by the way."),
			anaEmails(email{text: "The scan is attached.", file: "scan.pdf", skip: 1}), isHeld("draft"),
			answersOnPage("ana", ""), sentTo(jon), gets(jon, "scan.pdf"),
		}},
		{"refused address", nil, steps{alone, serverRefuses(jon), anaEmails(email{}), gets(ana, "could not be delivered"), stillWaits}},

		{"patron answers his direct copy", nil, steps{
			copiesJon, repliesToCopy(jon, ""), ticketHas(desk.EntryMailIn, followUp), stillWaits, gets(ana, followUp, without("assigned you")),
			anaEmails(email{text: "Those were lost in a fire."}), sentTo(jon),
		}},
		{"staff token does not vouch for the patron", nil, steps{
			copiesJon, repliesToCopy(jon, "none"), ticketHas(desk.EntryMailIn, followUp), gets(ana, "waiting for review", without(followUp)),
		}},
		{"stranger answers the direct copy", nil, steps{
			copiesJon, repliesToCopy(kim, ""), ticketHas(desk.EntryNote, followUp), sentTo(), gets(ana, kim, without(followUp)),
		}},
	})
}

func TestExchangeClosingText(t *testing.T) {
	const (
		inError = "That overdue email was sent in error, so you can delete it. Nothing is owed."
		address = "County Record Office\n12 High Street\n020 7946 0000"
		ruled   = "--------------------\n" + address
		tagline = "Sent from my iPhone"
	)
	leavesOut := func(name, closing, absent string, want ...string) exchange {
		return exchange{name, nil, steps{
			alone, answersEmailTo(ana, email{program: appleMail, text: anasAnswer + "\n\n" + closing}),
			gets(jon, append(want, anasAnswer, without(absent))...), pageShows("not sent", absent), botShows("not sent"),
		}}
	}
	isEmpty := func(name, text string) exchange {
		return exchange{name, nil, steps{alone, anaEmails(email{text: text}), sentTo(), gets(ana, "no text"), stillWaits}}
	}

	rows := []exchange{
		reachesJon("on both sides of the quote", email{program: gmail, text: "Hi Jon,\n\n" + inError, under: disclaimer}, without("confidential")),
		{"rest of the answer under the quote", nil, steps{
			alone, anaEmails(email{program: thunderbird, text: inError, under: "Best, Ana"}), sentTo(jon),
		}},
		reachesJon("desk in a ruled signature", email{text: anasAnswer + "\n\n" + ruled + "\nEmail: " + theDesk + "<mailto:" + theDesk + ">"}),
		leavesOut("phone tagline", tagline, tagline),
		leavesOut("tagline above the closing paragraph", tagline+"\n\n"+inError, tagline, inError),
		leavesOut("signature", inError+"\n\n-- \n"+address+"\n\n"+disclaimer, "High Street", inError, without("confidential")),
		isEmpty("only a disclaimer", disclaimer),
		isEmpty("only a ruled signature", ruled+"\n\n"+disclaimer),
		{"note under a banner", nil, steps{
			alone, anaEmails(email{text: behindGateway("note: vol 2 is missing.\n\n" + disclaimer)}), sentTo(), getsNothing(ana),
		}},
		{"note under a disclaimer and the quote", nil, steps{
			alone, anaEmails(email{program: thunderbird, text: disclaimer, under: "note: vol 2 is missing."}), sentTo(), getsNothing(ana),
		}},
		{"patron's disclaimer above the notification", nil, steps{
			alone, anaEmails(email{to: []string{replyAddress, jon}}),
			answersEmailTo(ana, email{from: jon, direct: true, program: gmail, to: []string{ana}, cc: []string{replyAddress}, text: "And 1931?\n\n" + disclaimer}),
			gets(ana, "And 1931?", without("confidential")), pageShows(without("not sent")),
		}},
	}
	for name, program := range map[string]mailProgram{"Outlook": outlook, "Gmail": gmail, "Apple Mail": appleMail, "no quote": noQuote} {
		rows = append(rows,
			reachesJon("like a disclaimer in "+name, email{program: program, text: "Hi Jon,\n\n" + inError}),
			reachesJon("under dashes in "+name, email{program: program, text: "Please write to:\n\n" + ruled}),
			reachesJon("under underscores in "+name, email{program: program, text: "Please write to:\n" + strings.Repeat("_", 40) + "\n" + address}))
	}
	runExchanges(t, rows)
}

func TestExchangeForwardedNotification(t *testing.T) {
	const asForward = "held as a forward"
	forward := func(prefix string, to ...string) email { return email{prefix: prefix, text: "For the file.", to: to} }

	runExchanges(t, []exchange{
		heldBack("to the desk", forward("FW:", theDesk), asForward),
		heldBack("to a vendor and the desk", forward("Fwd:", "support@vendor.example", theDesk), asForward),
		heldBack("in German", forward("[EXT] WG:", replyAddress), asForward),
		heldBack("with an edited quote", email{prefix: "Fwd:", to: []string{theDesk}, quote: withAnswers("\n")}, asForward),
		reachesJon("to the patron", forward("FW:", jon, theDesk)),
		reachesJon("reply about a forwarded question", email{prefix: "Re: Fwd:", cc: []string{ben}}),
		{"as a note", nil, steps{alone, anaEmails(email{prefix: "FW:", text: "note: for the file"}), sentTo(), getsNothing(ana)}},
	})
}

func TestExchangeNotices(t *testing.T) {
	const (
		review     = "waiting for review"
		notByEmail = "can’t be answered by email"
		lastNotice = "may be held without"
	)
	bounced := inOrder(alone, serverRefuses(jon), anaAnswers("Floor 2."), gets(ana, "could not be delivered"), serverRefuses(""))
	fromHome := func(e email) step {
		e.from = jonAtHome
		e.text = privateQuestion
		return inOrder(alone, answersEmailTo(jon, e))
	}
	repeat := func(times int, all ...step) step { return inOrder(slices.Repeat(all, times)...) }

	runExchanges(t, []exchange{
		{"reply to a bounce notice", nil, steps{bounced, anaEmails(email{}), isHeld(notByEmail), anaEmails(email{}), sentTo(jon)}},
		{"unquoted reply to a bounce notice", nil, steps{bounced, anaEmails(email{program: noQuote}), isHeld(notByEmail)}},
		{"unthreaded reply to a bounce notice", nil, steps{bounced, anaEmails(email{program: gmail, unthreaded: true}), isHeld(notByEmail)}},
		{"note on a bounce notice", nil, steps{bounced, anaEmails(email{text: "note: I will phone him."}), sentTo(), getsNothing(ana)}},
		reachesJon("unthreaded answer", email{unthreaded: true}),

		{"patron's second address", nil, steps{
			fromHome(email{}), gets(ana, review, without("ADHD"), without(jonAtHome), without("Reply above")),
			anaEmails(email{}), isHeld(notByEmail, without("ADHD")),
			clicks("ben", "/admit"), gets(ana, "ADHD"), anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"unthreaded reply to a review notice", nil, steps{fromHome(email{}), anaEmails(email{unthreaded: true}), isHeld(notByEmail)}},
		{"out-of-office from a second address", nil, steps{fromHome(email{header: outOfOfficeHeader}), getsNothing(ana)}},
		{"forged second address", nil, steps{fromHome(email{dmarc: "fail"}), getsNothing(ana)}},

		{"21st answer", nil, steps{
			alone, repeat(20, anaEmails(email{}), sentTo(jon)), anaEmails(email{}), sentTo(), gets(ana, "more than 20", without(lastNotice)),
			pageShows("too many emails", without("automatic reply")),
		}},
		{"last notice of the hour", nil, steps{
			alone, repeat(9, anaEmails(email{text: "!close"}), gets(ana, without(lastNotice))),
			anaEmails(email{text: "!close"}), gets(ana, lastNotice), anaEmails(email{text: "!close"}), getsNothing(ana),
			anaEmails(email{}), sentTo(jon),
		}},

		{"librarian's Reply all", nil, steps{
			asks(email{cc: []string{ben, ruth}}),
			answersEmailTo(jon, email{from: ben, direct: true, to: []string{jon}, cc: []string{theDesk, ruth}, text: anasAnswer}),
			sentTo(), ticketHas(desk.EntryNote, anasAnswer), stillWaits,
			pageShows("also sent this email to " + jon + " and " + ruth), botShows("also sent this email to " + jon),
		}},
		{"note to the desk alone", nil, steps{alone, anaEmails(email{text: "note: checked."}), pageShows(without("also sent"))}},
	})
}
