// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"strings"

	"refdesk/cluster/desk"
)

// emailRules returns rules that match some of the patrons' email.
func (s *simulation) emailRules() []desk.EmailRule {
	_, domain, _ := strings.Cut(s.email(), "@")
	return someOf(s,
		desk.EmailRule{Number: 1, Sender: s.email(), Phrase: rarely(s, "report"), Close: true},
		desk.EmailRule{
			Number:     2,
			Sender:     oneOf(s, s.email(), domain),
			Department: maybe(s, s.department()),
			Assignee:   oneOf(s, "", "ana", "dora"),
			Tag:        rarely(s, "renewals"),
		},
	)
}

func (s *simulation) emailRuleGenerators() []generator {
	return []generator{
		{4, byAdmin, func() desk.Command {
			d := *s.storedDepartment(oneOf(s, departments[0], s.department()))
			d.EmailRules = s.emailRules()
			return &desk.SetDepartment{Department: d}
		}},
		{4, byNode, func() desk.Command { return s.incoming() }},
		{2, byNode, s.followUp},
	}
}
