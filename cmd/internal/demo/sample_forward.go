// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"fmt"
	"net/smtp"
	"time"

	"refdesk/cmd/internal/demo/sample"
	"refdesk/cmd/internal/node/adminapi"
)

const forwardedQuestion = `From: %s <%s>
To: %s
Subject: %s
Date: %s
Message-ID: <sample.%[2]s>

Hi,

%[6]s
`

// addSampleForward adds a ticket that was forwarded to IT, whose reply is waiting to be passed on, and
// one that still waits.
func (p *plan) addSampleForward(s *seeder) error {
	if err := p.addSampleReferral(s); err != nil {
		return err
	}

	const question = `Whenever I sign in from home, I get "Error 403, missing affiliation". I need two articles by Friday. Can you help?`
	return p.askAndForward(s, "Nneka Okafor", "Can't open journal articles from home", question, adminapi.SampleForwardArgs{
		Account:   "lena",
		Patron:    "n.okafor@uni.example",
		Text:      "Could you check this student’s account? Our subscription is fine.",
		TeamName:  "IT Service Desk",
		TeamEmail: "servicedesk@uni.example",
		TeamReply: "Fixed: we had her down as a leaver. She needs to sign out and in again. Has anyone else reported this?",
	})
}

// addSampleReferral adds a ticket that waits for another team.
func (p *plan) addSampleReferral(s *seeder) error {
	const question = "I paid a fine of £6 on Monday, and my card was charged twice. Could I have one payment back?"
	return p.askAndForward(s, "Tomas Lindqvist", "Charged twice for a fine", question, adminapi.SampleForwardArgs{
		Account:   "lena",
		Patron:    "t.lindqvist@uni.example",
		Text:      "Could you refund the second payment? We see only one fine.",
		TeamEmail: "finance@uni.example",
	})
}

// askAndForward emails a patron's question to the desk, and forwards its ticket.
func (p *plan) askAndForward(s *seeder, name, subject, text string, forward adminapi.SampleForwardArgs) error {
	to := sample.Department + "@" + p.options.Domain
	question := fmt.Appendf(nil, forwardedQuestion, name, forward.Patron, to, subject, time.Now().Format(time.RFC1123Z), text)
	if err := smtp.SendMail(p.members[0].smtp, nil, forward.Patron, []string{to}, question); err != nil {
		return err
	}

	s.call("forward a ticket", "sample forward", forward, nil)
	return s.err
}
