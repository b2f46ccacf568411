// SPDX-License-Identifier: Apache-2.0

package node_test

import "testing"

const privateQuestion = "I have ADHD, can I get longer loans?"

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
			anaAnswers("Yes, six weeks."), sentTo(jon),
		}},
		{"requester answers the acknowledgement", everyRoute, steps{
			asks(email{cc: []string{ruth}}), assignedToAna, replies(jon, privateQuestion),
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
	})
}
