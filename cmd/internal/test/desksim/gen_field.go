// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

func (s *simulation) fieldName() string { return oneOf(s, "effort", "year", "card") }

func (s *simulation) tagName() string { return oneOf(s, "renewals", "Renewals", "printing", "loans") }

// preChatAnswers answers the pre-chat questions that setCustomField creates.
func (s *simulation) preChatAnswers() []desk.FieldValue {
	return someOf(s, desk.FieldValue{Name: "year", Value: s.id()}, desk.FieldValue{Name: "card", Value: s.personalValue("21234000567890")})
}

// question returns an opening question, to which the widget may have appended pre-chat answers.
func (s *simulation) question() string {
	return s.text() + maybe(s, "\n\nyear: one\ncard: 21234000567890")
}

func (s *simulation) setCustomField() desk.Command {
	name := s.fieldName()
	return &desk.SetCustomField{
		Department: s.department(),
		Field: desk.CustomField{
			Name:      name,
			Label:     rarely(s, "Level"),
			Choices:   oneOf(s, nil, []string{"one", "two"}, []string{"one", "three"}),
			Required:  s.chance(10),
			HoldsName: maybe(s, oneOf(s, desk.PersonNameYes, desk.PersonNameNo)),
			Multiline: s.chance(10),
			Ask:       maybe(s, oneOf(s, desk.AskInWidget, desk.AskOnForm)),
			Levels:    rarely(s, []desk.OptionLevel{{Option: "one", Level: 2}}),
		},
		PreChat: name != "effort",
		Renamed: rarely(s, []desk.FormerChoice{{Was: "two", Now: "three"}}),
	}
}

func (s *simulation) customFieldGenerators() []generator {
	return []generator{
		{4, byLead, s.setCustomField},
		{1, byLead, func() desk.Command {
			return &desk.RemoveCustomField{Department: s.department(), Name: s.fieldName()}
		}},
		{1, byLead, func() desk.Command {
			return &desk.MoveCustomField{Department: s.department(), Name: s.fieldName(), Index: s.upTo(3) - 1}
		}},
		{3, byLead, func() desk.Command {
			return &desk.RenameTag{Department: s.department(), Was: s.tagName(), Now: s.tagName(), InUse: s.flip()}
		}},
		{2, byLead, func() desk.Command {
			return &desk.SeparateTag{Department: s.department(), Name: s.tagName()}
		}},
		{2, byStaff, func() desk.Command {
			field := desk.FieldValue{Name: s.fieldName(), Value: oneOf(s, "", s.id(), s.personalValue(s.text()))}
			return &desk.SetTicketFields{Ticket: s.ticket(), Fields: []desk.FieldValue{field}}
		}},
	}
}
