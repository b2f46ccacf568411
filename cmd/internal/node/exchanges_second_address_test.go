// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"testing"
)

// Jon has replied to all from home, and Ben has accepted that address.
var acceptedWithRuth = inOrder(
	withRuth, answersEmailTo(jon, email{from: jonAtHome, text: "And 1931?", cc: []string{ruth}}), clicks("ben", "/admit"),
	answersOnPage("ana", "That too."), sentTo(jon, jonAtHome, ruth))

func TestExchangeSecondAddress(t *testing.T) {
	const leftOffAtHome = " (not on the email from " + jonAtHome
	unverified := answersEmailTo(jonAtHome, email{text: privateQuestion, dmarc: "fail"})
	undo := inOrder(
		only(onPage, clicks("ana", "/undo")),
		only(atBot, anaTypes("!undo"), anaTypes("!send", "ADHD")),
		setting("clock.mail_hold", "1ms"))

	runExchanges(t, []exchange{
		{"omits the Cc", everyRoute, steps{
			acceptedWithRuth, replies(jonAtHome, privateQuestion),
			anaReads(ruth + leftOffAtHome),
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"omits the Cc during a draft", []route{onPage}, steps{
			acceptedWithRuth, anaTypes("Yes, six weeks."), anaTypes("!cc -" + jon), anaTypes("!cc " + jon), replies(jonAtHome, privateQuestion),
			answersOnPage("ana", ""), sentTo(jon, jonAtHome),
		}},
		{"omits the Cc in a held email", []route{onPage}, steps{
			acceptedWithRuth, unverified, replyBoxShows(without(leftOffAtHome)), clicks("ben", "/admit"),
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"omits the Cc after it was unticked itself", []route{onPage}, steps{
			acceptedWithRuth, replies(jon, "Thanks.", ruth), replies(jonAtHome, privateQuestion),
			replyBoxShows(ruth + leftOffAtHome),
		}},
		{"omits the Cc after its first email was split off", []route{onPage}, steps{
			acceptedWithRuth, clicks("ana", "/split"), replies(jonAtHome, privateQuestion),
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"undo after it omits the Cc", []route{onPage, atBot}, steps{
			acceptedWithRuth, setting("clock.mail_hold", "10m"), anaAnswers(anasAnswer), replies(jonAtHome, privateQuestion), undo,
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"undo of a reply that unticked the Cc", []route{onPage}, steps{
			acceptedWithRuth, setting("clock.mail_hold", "10m"), answersOnPage("ana", anasAnswer, jon, jonAtHome),
			replies(jonAtHome, privateQuestion), undo, discardsDraft,
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},
		{"undo after an older email was accepted", []route{onPage}, steps{
			acceptedWithRuth, unverified, setting("clock.mail_hold", "10m"), answersOnPage("ana", anasAnswer, jon, jonAtHome),
			clicks("ben", "/admit"), undo, discardsDraft,
			anaAnswers("Yes, six weeks."), sentTo(jon, jonAtHome),
		}},

		{"replies to all", []route{onPage}, steps{
			acceptedWithRuth, replies(jonAtHome, "And 1939?", ruth), anaAnswers("No."), sentTo(jon, jonAtHome, ruth),
		}},
		{"is out of office", []route{onPage}, steps{
			acceptedWithRuth, answersEmailTo(jonAtHome, email{text: "I am away.", header: outOfOfficeHeader}),
			anaAnswers("Noted."), sentTo(jon, jonAtHome, ruth),
		}},
		{"an ordinary Cc unticks no one", []route{onPage}, steps{
			acceptedWithRuth, replies(ruth, "Is volume 2 there too?"), anaAnswers("It is."), sentTo(jon, jonAtHome, ruth),
		}},
		{"cannot tick the Cc again", []route{onPage}, steps{
			withRuth, answersEmailTo(jon, email{from: jonAtHome, text: privateQuestion}), clicks("ben", "/admit"),
			anaAnswers("Yes, six weeks."), replies(jonAtHome, "And 1939?", ruth), anaAnswers("No."), sentTo(jon, jonAtHome),
		}},
		{"undo restores a Cc whom staff had ticked again", []route{onPage}, steps{
			acceptedWithRuth, replies(jonAtHome, "Thanks."), answersOnPage("ana", "You are welcome.", jon, jonAtHome, ruth),
			setting("clock.mail_hold", "10m"), answersOnPage("ana", anasAnswer, jon), undo, discardsDraft,
			anaAnswers("Floor 4, sorry."), sentTo(jon, jonAtHome, ruth),
		}},
		{"a forward may go to an unticked Cc only", []route{onPage}, steps{
			withRuth, forwards(url.Values{"to": {ruth}, "text": {"Is he yours?"}}), getsNothing(ruth),
			replies(jon, "Thanks."), forwards(url.Values{"to": {ruth}, "text": {"Is he yours?"}}), gets(ruth, "Is he yours?"),
		}},
	})
}
