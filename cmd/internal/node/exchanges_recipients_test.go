// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

const (
	privateQuestion = "I have ADHD, can I get longer loans?"
	leftOffByJon    = " (not on Jon Reyes’s last email"

	jonAtHome     = "jon@home.example"
	jonAtCollege  = "jon@college.example"
	ruthAtCollege = "ruth@college.example"
)

// Kim asks a question after Jon has left her off.
var (
	kimAsksOpenly    = inOrder(inGroup, replies(jon, "Thursday, thanks!"), replies(kim, "Is there a tripod?", jon, lee))
	kimAsksPrivately = inOrder(
		inGroup, replies(jon, "Thursday."), anaEmails(email{text: "Booked."}), sentTo(jon),
		replies(kim, "Is there step-free access? I use a wheelchair."))
)

// anaMustChoose answers while someone who is not a recipient waits. Only !send needs no choice.
func anaMustChoose(requester, waiting string) step {
	return inOrder(
		anaAnswers("Yes, there is."),
		only(atBot, sentTo(requester), stillWaits),
		only(onPage, sentTo(), answersOnPage("ana", "Yes, there is.", waiting), sentTo(waiting)),
		only(byEmail,
			isHeld("saved as a draft", "open the ticket", waiting, without("send it again")),
			answersOnPage("ana", ""), sentTo(),
			answersOnPage("ana", "", waiting), gets(waiting, "Yes, there is."), sentTo(waiting)))
}

func TestExchangeRecipients(t *testing.T) {
	runExchanges(t, []exchange{
		{"requester alone", everyRoute, steps{
			alone,
			anaReads(jon, without("last email"), without("latest email")),
			anaAnswers(anasAnswer), sentTo(jon), getsNothing(ana),
		}},
		{"reply all", everyRoute, steps{
			inGroup, replies(jon, "Thursday please.", kim, lee),
			anaReads(kim, lee, without("last email"), without("latest email")),
			anaAnswers("Booked."), sentTo(jon, kim, lee),
		}},
		{"reply all with the others in To", everyRoute, steps{
			inGroup, answersEmailTo(jon, email{text: "Thursday please.", to: []string{replyAddress, "Kim@Uni.example", lee}}),
			anaAnswers("Booked."), sentTo(jon, kim, lee),
		}},
		{"requester omits the Cc", everyRoute, steps{
			withRuth, replies(jon, privateQuestion),
			anaReads(ruth + leftOffByJon),
			anaAnswers("Yes, six weeks."), sentTo(jon),
		}},
		{"requester answers the acknowledgement", everyRoute, steps{
			asks(email{cc: []string{ruth}}), assignedToAna, replies(jon, privateQuestion),
			anaReads(ruth + leftOffByJon),
			anaAnswers("Yes, six weeks."), sentTo(jon),
		}},
		{"requester adds the others back", everyRoute, steps{
			inGroup, replies(jon, "Thursday please."), replies(jon, "Sorry, adding Kim and Lee back.", kim, lee),
			anaAnswers("Booked."), sentTo(jon, kim, lee),
		}},
		{"out-of-office unticks no one", everyRoute, steps{
			inGroup, answersEmailTo(jon, email{text: "I am away.", header: outOfOfficeHeader}),
			anaAnswers("Thursday is free."), sentTo(jon, kim, lee),
		}},
		{"two private questions", []route{onPage}, steps{
			withRuth, replies(jon, privateQuestion), replies(ruth, "Is volume 2 there too?"),
			answersOnPage("ana", "It is.", ruth), sentTo(ruth), gets(ruth, without("ADHD")),
			anaAnswers("Yes, six weeks."), sentTo(jon), gets(jon, without("volume 2")),
		}},
		{"unticked Cc asks everyone", everyRoute, steps{
			kimAsksOpenly, gets(ana, "Kim Park ("+kim+") has written in", without("your answer goes to the patron")),
			anaReads(kim+" has written, and is waiting", without("without the patron"), without("seen")),
			anaMustChoose(jon, kim),
		}},
		{"unticked Cc asks privately", everyRoute, steps{
			kimAsksPrivately,
			anaReads(kim + " has written without the patron"),
			anaMustChoose(jon, kim),
		}},
		{"Ana chooses the requester once", everyRoute, steps{
			kimAsksOpenly, answersOnPage("ana", "Booked.", jon), sentTo(jon), replies(jon, "From when?"),
			anaAnswers("From ten."), sentTo(jon),
		}},
		{"answer to the notification before the Cc's question", nil, steps{
			kimAsksOpenly, anaEmails(email{skip: 1}), isHeld("open the ticket", without("send it again")),
			anaEmails(email{}), isHeld("open the ticket"),
		}},
		{"held answer is sent from the bot", nil, steps{
			kimAsksOpenly, anaEmails(email{}), isHeld(),
			anaTypes("!send", "Not sent:", "!cc "+kim, "Send it to "+jon), anaTypes("!send"), sentTo(jon),
		}},
		{"held answer is read at the bot", nil, steps{
			kimAsksOpenly, anaEmails(email{}), isHeld(),
			anaTypes("!reply", kim+" has written", "!cc "+kim), anaTypes("!cc " + kim),
			anaTypes("!reply", without("waiting")), anaTypes("!send"), sentTo(jon, kim),
		}},
		{"ticked Cc writes privately", everyRoute, steps{
			withRuth, replies(ruth, "Is volume 2 there too?"),
			anaReads("not on the latest email"),
			anaAnswers("It is."), sentTo(jon, ruth),
		}},
		{"requester writes from home", everyRoute, steps{
			withRuth, answersEmailTo(jon, email{from: jonAtHome, text: privateQuestion}),
			clicks("ben", "/admit", "will receive future replies"),
			anaReads(ruth + " (not on the email from " + jonAtHome),
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"requester replies to all from home", everyRoute, steps{
			withRuth, answersEmailTo(jon, email{from: jonAtHome, text: "And 1931?", cc: []string{ruth}}), clicks("ben", "/admit"),
			anaAnswers("That too."), sentTo(jon, jonAtHome, ruth),
		}},
		{"unverified Cc is accepted", everyRoute, steps{
			asks(email{from: jonAtCollege, cc: []string{ruthAtCollege}, dmarc: "none"}), assignedToAna,
			answersEmailTo(jonAtCollege, email{
				from: ruthAtCollege, to: []string{theDesk}, cc: []string{jonAtCollege}, dmarc: "none", direct: true, text: "Is there an index?",
			}),
			clicks("ben", "/admit", "only receive replies if you tick"),
			anaReads("copied on an unverified email"),
			anaMustChoose(jonAtCollege, ruthAtCollege),
		}},
		{"undo after the requester omits the Cc", []route{onPage, atBot}, steps{
			asks(email{cc: []string{ruth}}), assignedToAna, setting("clock.mail_hold", "10m"),
			anaAnswers(anasAnswer), replies(jon, "Just between us, it is my diagnosis."),
			only(onPage, clicks("ana", "/undo")),
			only(atBot, anaTypes("!undo"), anaTypes("!send", "diagnosis")),
			setting("clock.mail_hold", "1ms"), anaAnswers("Get well soon."), sentTo(jon),
		}},
		{"Cc is added during a draft", []route{onPage, atBot}, steps{
			alone, anaAnswers(anasAnswer), anaTypes("Shelf 12."), replies(jon, "Adding my tutor.", ruth),
			only(onPage, replyBoxShows(ruth+" Cc added since"), answersOnPage("ana", "")),
			only(atBot, anaTypes("!send", "now goes to", ruth), anaTypes("!send")),
			sentTo(jon, ruth),
		}},
		{"colleague answered the previous question", nil, steps{
			asks(email{}), answersOnPage("ben", "Floor 3."), assignedToAna, gets(ana, "already replied"),
			replies(jon, "And the 1931 ones?"), gets(ana, without("already replied")),
		}},
	})
}

func TestExchangeCcCommand(t *testing.T) {
	runExchanges(t, []exchange{
		{"add someone who asked", []route{atBot, onPage}, steps{
			kimAsksOpenly, anaTypes("!cc", "goes to "+jon, "Unticked: "+lee+leftOffByJon),
			anaTypes("Yes, there is.", "!cc "+kim), anaTypes("!cc Kim@uni.example.", "now goes to", kim),
			anaTypes("It is free.", without("waiting")),
			only(atBot, anaTypes("!send")), only(onPage, answersOnPage("ana", "")), sentTo(jon, kim),
		}},
		{"answer private questions", []route{atBot}, steps{
			kimAsksPrivately, anaTypes("Yes, there is.", "!cc "+kim+" -"+jon),
			anaTypes("!cc "+kim+" -"+jon, without("to the patron")), anaTypes("!send"), sentTo(kim),
			replies(kim, "And a lift?"), anaTypes("That too."),
			anaTypes("!cc " + kim + " -" + jon), anaTypes("!send"), sentTo(kim),
			anaAnswers("See you on Thursday."), sentTo(), anaTypes("!send patron"), sentTo(jon),
		}},
		{"refusals change nothing", []route{atBot}, steps{
			withRuth, anaTypes("!cc -"+ruth, "no draft yet"), anaTypes("Shelf 12."),
			anaTypes("!cc -"+ruth+" "+kim, "not on this ticket"), anaTypes("!cc -"+ruth+" -"+jon, "at least one"),
			anaTypes("!send", "changed nothing", ruth), sentTo(), anaTypes("!send"), sentTo(jon, ruth),
		}},
		{"mistyped command", []route{atBot}, steps{
			withRuth, anaTypes("Shelf 12."), anaTypes("! cc -"+ruth, "Not added"), anaTypes("!send", "was not added to your draft", ruth), sentTo(),
			anaTypes("!cc -" + ruth), anaTypes("!send"), sentTo(jon),
		}},
		{"a refusal does not hold the next reply", []route{atBot}, steps{
			alone, anaTypes("Shelf 12."), anaTypes("!cc "+kim, "not on this ticket"), answersOnPage("ana", ""), sentTo(jon),
			anaTypes("Or shelf 13."), anaTypes("!send"), sentTo(jon),
		}},
		{"by email", nil, steps{
			withRuth, anaEmails(email{text: "!cc -" + ruth}), sentTo(), gets(ana, "nothing was run"),
		}},
		{"the name stays text", []route{atBot}, steps{
			alone, anaTypes("CC", "Draft to"), anaTypes("Cc: "+ruth, "2 lines"), anaTypes("1cc is enough.\n/cc tutor", "3 lines"),
			anaTypes("!send"), sentTo(jon),
		}},
	})
}

func TestExchangeForwardedQuestion(t *testing.T) {
	const warning = ben + " is a staff member, and forwarded an email from " + jon
	const text = "Can you help?\n\n---------- Forwarded message ---------\nFrom: Jon Reyes <" + jon + ">\n" +
		"Date: Sat, Jan 2, 2027 at 10:40 AM\nSubject: Census\n\n" + jonsQuestion
	forwards := func(from string, cc ...string) step {
		return inOrder(asks(email{from: from, cc: cc, prefix: "Fwd:", text: text}), assignedToAna)
	}
	benGetsAnswer := inOrder(getsNothing(jon), gets(ben, anasAnswer))

	runExchanges(t, []exchange{
		{"by a librarian", everyRoute, steps{
			forwards(ben), anaReads(warning),
			only(byEmail, anaAnswers(anasAnswer), isHeld("draft", warning, without("written too")), getsNothing(ben), answersOnPage("ana", "")),
			only(onPage, anaAnswers(anasAnswer)),
			only(atBot, anaTypes(anasAnswer, "!email "+jon, without("!cc")), anaTypes("!email "+jon), anaTypes("!send", jon)),
			sentTo(), getsNothing(ben),
			only(atBot, anaTypes("!send")), only(onPage, answersOnPage("ana", anasAnswer, jon)), only(byEmail, answersOnPage("ana", "", jon)),
			sentTo(jon), getsNothing(ben),
			replies(jon, "And 1931?"), anaReads(without("staff member")), anaAnswers("Lost in a fire."), sentTo(jon),
		}},
		{"Ana answers the librarian", everyRoute, steps{
			forwards(ben), answersOnPage("ana", anasAnswer, ben), benGetsAnswer,
			replies(ben, "Which floor again?"), anaReads(without("staff member")), anaAnswers(anasAnswer), benGetsAnswer,
		}},
		{"the bot says whom !send answers", []route{atBot}, steps{
			forwards(ben), anaTypes(anasAnswer, "Send it to "+ben+": !send", without("to the patron: !send")),
			anaTypes("!reply", "Send it to "+ben+": !send"), anaTypes("!send"), benGetsAnswer,
			anaTypes("One more thing.", "Send it to the patron: !send"),
		}},
		{"the first reply is undone", []route{onPage}, steps{
			forwards(ben), setting("clock.mail_hold", "10m"), answersOnPage("ana", anasAnswer, ben), clicks("ana", "/undo"), anaReads(warning),
		}},
		{"under a new subject", nil, steps{asks(email{from: ben, text: text}), assignedToAna, anaReads(warning)}},
		{"with the patron in Cc", nil, steps{forwards(ben, jon), anaAnswers(anasAnswer), sentTo(jon), gets(ben)}},
		{"by a patron", everyRoute, steps{forwards(kim), anaReads(without("staff member")), anaAnswers(anasAnswer), sentTo(kim)}},
		{"a librarian's own question", everyRoute, steps{asks(email{from: ben}), assignedToAna, anaAnswers(anasAnswer), benGetsAnswer}},
	})
}

func TestExchangeForwardedReply(t *testing.T) {
	const vendor = "support@vendor.example"
	message := func(from, to, text string) quotedEmail {
		return quotedEmail{from: mimeparse.Address{Name: displayNames[from], Addr: from}, to: to, subject: "Re: Census", text: text}
	}
	replyTo := func(q quotedEmail, program mailProgram) quotedEmail {
		quote, _ := program(q)
		return message(q.to, q.from.Addr, "I will ask the desk."+quote)
	}
	forwards := func(from string, q quotedEmail) step {
		text := "Can you help?\n\n---------- Forwarded message ---------\n" + q.headerBlock() + "\n" + q.text
		return inOrder(asks(email{from: from, prefix: "Fwd:", text: text}), assignedToAna)
	}
	offersJon := func(by string) step {
		return inOrder(
			anaReads(by+" is a staff member, and forwarded an email from "+jon),
			anaAnswers(anasAnswer), isHeld("draft"), answersOnPage("ana", "", jon), sentTo(jon))
	}
	answersBen := inOrder(replyBoxShows(without(vendor), without("staff member")), anaAnswers(anasAnswer), sentTo(), gets(ben, anasAnswer))
	toBen := message(jon, ben, jonsQuestion)

	runExchanges(t, []exchange{
		{"own reply from Outlook", nil, steps{forwards(ben, replyTo(toBen, outlook)), offersJon(ben)}},
		{"own reply from Gmail", nil, steps{forwards(ben, replyTo(toBen, gmail)), offersJon(ben)}},
		{"a colleague's reply", nil, steps{forwards(ben, replyTo(message(jon, ana, jonsQuestion), appleMail)), offersJon(ben)}},
		{"From has only the name", nil, steps{
			asks(email{from: ben, prefix: "FW:", text: "Can you help?\n\n" + strings.Replace(replyTo(toBen, outlook).headerBlock(), " <"+ben+">", "", 1) +
				"\n" + replyTo(toBen, outlook).text}),
			assignedToAna, offersJon(ben),
		}},
		{"email to a vendor", nil, steps{forwards(ben, message(ben, vendor, "Is the census site down?")), answersBen}},
		{"reminder to a vendor", nil, steps{
			forwards(ben, message(ben, vendor, "Any news?\n\n"+message(ben, vendor, "").headerBlock()+"\nIs the site down?")), answersBen,
		}},
		{"reply to the desk", nil, steps{forwards(ben, replyTo(message(theDesk, ben, "We open at nine."), gmail)), answersBen}},
		{"forwarded by a patron", nil, steps{forwards(kim, replyTo(toBen, gmail)), replyBoxShows(without(jon)), anaAnswers(anasAnswer), sentTo(kim)}},
	})
}

func TestExchangeHeldAnswerInDraft(t *testing.T) {
	ticksOnly := func(address string) step {
		return func(d *exchangeDesk) {
			d.as("ana", &desk.SaveDraft{Ticket: 1, To: []string{address}, Options: desk.ReplyOptions{Chosen: true}})
		}
	}

	runExchanges(t, []exchange{
		{"only a Cc was ticked", nil, steps{
			kimAsksPrivately, ticksOnly(kim), anaEmails(email{}), isHeld("draft"),
			answersOnPage("ana", ""), sentTo(), anaTypes("!send"), sentTo(), answersOnPage("ana", "", kim), sentTo(kim),
		}},
		{"the same recipients were ticked", nil, steps{
			alone, replies(jon, "Kent, by the way."), ticksOnly(jon), anaEmails(email{skip: 1}), isHeld("draft"),
			answersOnPage("ana", ""), sentTo(jon),
		}},
	})
}
