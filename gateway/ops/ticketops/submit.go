// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Submission is a ticket from another system.
type Submission desk.SubmitTicket

// Submit creates a ticket in d for another system. x.Fields may include answers to d's questions
// for patrons, which are stored as if they came from its web form. attach stores the files, and
// references them in the question.
func (o Ops) Submit(
	ctx context.Context, d *desk.Department, x Submission, attach func(*desk.AskQuestion) error,
) (desk.Result, error) {
	if err := o.checkAddresses(ctx, x.Form.Email); err != nil {
		return desk.Result{}, err
	}

	x.Form.Department = d.ID
	x.Tags = spellTags(x.Tags, d.Tags)
	moveAnswersToForm(d, &x)
	if err := attach(&x.Form); err != nil {
		return desk.Result{}, err
	}
	return o.Commit(ctx, "", (*desk.SubmitTicket)(&x))
}

// moveAnswersToForm appends the answers to the text, in the format of desk.PreChatSpan, and leaves
// only staff fields in x.Fields.
func moveAnswersToForm(d *desk.Department, x *Submission) {
	var lines string
	x.Fields = slices.Clone(x.Fields)

	for _, question := range d.Questions {
		i := slices.IndexFunc(x.Fields, func(f desk.FieldValue) bool { return f.Name == question.Name })
		if i < 0 {
			continue
		}

		answer := x.Fields[i]
		x.Fields = slices.Delete(x.Fields, i, i+1)
		lines += "\n" + wording.LabelledValue(question.Title(), strings.ReplaceAll(answer.Value, "\n", "\n  "))
		if len(question.Choices) > 0 {
			x.Form.Answers = append(x.Form.Answers, answer)
		}
	}

	if lines != "" {
		x.Form.Question += "\n" + lines
		x.Form.FieldLines = uint64(strings.Count(lines, "\n"))
	}
}
