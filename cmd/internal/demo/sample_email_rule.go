// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"fmt"
	"net/smtp"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/demo/sample"
)

const nightlyReport = `From: Newspaper Archive <%s>
To: %s
Subject: Nightly usage report
Date: %s
Message-ID: <sample.%[1]s>

Your library had 212 searches and 87 article views yesterday.
`

// addSampleEmailRule adds a rule that closes a vendor's nightly report, and one such report.
func (p *plan) addSampleEmailRule(s *seeder) error {
	const vendor = "reports@newspaper-archive.example"
	err := s.editDepartment(sample.Department, func(d *desk.Department) bool {
		if len(d.EmailRules) > 0 {
			return false
		}

		d.EmailRules = []desk.EmailRule{{Number: 1, Sender: vendor, Phrase: "usage report", Close: true}}
		return true
	})
	if err != nil {
		return err
	}

	to := sample.Department + "@" + p.options.Domain
	report := fmt.Appendf(nil, nightlyReport, vendor, to, time.Now().Format(time.RFC1123Z))
	return smtp.SendMail(p.members[0].smtp, nil, vendor, []string{to}, report)
}
