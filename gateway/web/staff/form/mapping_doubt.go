// SPDX-License-Identifier: Apache-2.0

package form

import (
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// doubtChoice is the template data for answering a doubt about a file.
type doubtChoice struct {
	Key, Cause string
	Open       bool
	Choices    []Choice
}

func newDoubtChoice(d sheet.OpenQuestion) doubtChoice {
	options := []string{"", "Choose…"}
	for _, o := range d.Options {
		options = append(options, o.ID, o.Label)
	}

	return doubtChoice{
		Key:     sheet.AnswerKey(d.ID),
		Cause:   wording.Capitalize(d.Cause),
		Open:    d.Choice == "",
		Choices: Choices(d.Choice, options...),
	}
}

// RequireAnswers returns a validation error while a doubt about the file is open.
func RequireAnswers(report *sheet.Report) error {
	if len(report.OpenDoubts()) == 0 {
		return nil
	}
	return Invalid("Nothing was imported. Please choose an answer first.", "file").Err()
}
