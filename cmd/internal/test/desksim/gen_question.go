// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

func (s *simulation) channel() desk.Channel {
	return oneOf(s, desk.ChannelDesk, desk.ChannelPhone, desk.ChannelVideo, desk.ChannelChat, desk.ChannelOther)
}

func (s *simulation) questionDetails() desk.QuestionDetails {
	return desk.QuestionDetails{
		Fields:       someOf(s, desk.FieldValue{Name: "effort", Value: maybe(s, s.id())}),
		Spent:        oneOf(s, 0, desk.TimeSpentShort, desk.TimeSpentLong),
		Consultation: s.flip(),
	}
}

func (s *simulation) importedQuestion() desk.RecordedQuestion {
	details := s.questionDetails()
	return desk.RecordedQuestion{
		ID:           oneOf(s, s.id(), s.newID()),
		At:           s.now.Add(-oneOf(s, day, 400*day)),
		Channel:      s.channel(),
		Tag:          oneOf(s, "", "renewals", ifUntidy(s, s.name(), "printing")),
		Refs:         someOf[desk.SourceRef](s, 1, 2),
		Linked:       s.chance(20),
		Cells:        someOf[uint32](s, 1, 2),
		Location:     maybe(s, "Annex"),
		Fields:       details.Fields,
		Spent:        details.Spent,
		Consultation: details.Consultation,
		By:           maybe(s, s.account),
	}
}

func (s *simulation) recordedQuestionGenerators() []generator {
	return []generator{
		{4, byStaff, func() desk.Command {
			return &desk.RecordQuestion{
				Department:      s.department(),
				At:              maybe(s, s.now.Add(-day)),
				Channel:         s.channel(),
				Tag:             rarely(s, "renewals"),
				Location:        rarely(s, "Lobby"),
				QuestionDetails: s.questionDetails(),
				Text:            maybe(s, s.personalValue(s.name())),
			}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.SetQuestionDetails{
				ID:              pickAny[desk.RecordedQuestion](s).ID,
				QuestionDetails: s.questionDetails(),
				SetText:         s.flip(),
				Text:            maybe(s, s.personalValue(s.name())),
			}
		}},
		{1, byStaff, func() desk.Command { return &desk.DeleteQuestion{ID: pickAny[desk.RecordedQuestion](s).ID} }},
		{2, byLead, func() desk.Command {
			questions := []desk.RecordedQuestion{s.importedQuestion(), s.importedQuestion()}
			return &desk.ImportQuestions{Import: s.id(), Department: s.department(), Questions: questions}
		}},
		{1, byLead, func() desk.Command { return &desk.UndoQuestionImport{Import: s.id()} }},
	}
}
