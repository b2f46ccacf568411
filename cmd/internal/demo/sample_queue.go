// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/demo/sample"
	"refdesk/cmd/internal/node/adminapi"
)

// addSampleQueue adds E-resources, a tickets-only department whose form routes problem reports.
func addSampleQueue(s *seeder) error {
	const id = "eresources"
	s.add("department "+id, "department add", desk.Department{ID: id, Name: "E-resources"})

	var libraries []desk.Library
	s.call("libraries", "library list", nil, &libraries)
	for _, l := range libraries {
		if l.ID == homeID {
			l.Departments = append(l.Departments, id)
			s.call("library "+l.ID, "library set", l, nil)
		}
	}

	s.call("department "+id, "department set", desk.Department{
		ID:                  id,
		Name:                "E-resources",
		TimeZone:            s.zone.String(),
		AnsweredBy:          []string{sample.Department},
		Tags:                []string{"paywall", "broken link", "other"},
		ResponseTargetHours: 8,
		TicketsOnly:         true,
		TeamEmail:           "eresources-team@willowmere.example",
		EmailOptional:       true,
		FormTitle:           "Report a problem with an e-resource",
		FormPrompt:          "Tell us what happened",
		FormIntro:           "Include the title and the link that you followed, so that we can try it ourselves.",
		OutageNotice:        "Newspaper Archive is unavailable off campus. The supplier is working on it, so there’s no need to report it.",
	}, nil)

	routes := []desk.OptionRoute{
		{Option: "I’m asked to pay", Assignee: "lena", Tag: "paywall"},
		{Option: "The link is broken", Tag: "broken link"},
		{Option: "I can’t sign in", Department: "digital", Tag: "log-in"},
		{Option: "Something else"},
	}
	var problems []string
	for _, r := range routes {
		problems = append(problems, r.Option)
	}

	for _, question := range []adminapi.FieldArgs{
		{Department: id, PreChat: true, Name: "What went wrong?", Required: new(true), Options: &problems, Routes: routes},
		{Department: id, PreChat: true, Name: "Where are you?", Options: &[]string{"Off campus", "On campus"}},
	} {
		s.call("add a question", "department field", question, nil)
	}
	return s.err
}
