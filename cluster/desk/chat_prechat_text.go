// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// PreChatSpan locates the fields that the widget appends to the patron's question as paragraphs of
// Labelled lines: answers to pre-chat questions and, from level 7, extra fields from forms, the
// API and the embedding page. They often identify the patron, so retention
// deletes them. The span is stored because labels can change, and counts lines instead of bytes so
// that it survives redaction.
type PreChatSpan struct {
	Line  uint64 // index of the first answer's line, from 0
	Count uint64 // 0 = no answers

	// NameLines has bit i set if line i of the span answers a field with PersonNameYes. It still applies
	// after the field is relabelled or the conversation is transferred.
	NameLines uint64 `since:"8"`

	Extra uint64 `since:"8"` // how many of its last lines are extra fields, not pre-chat answers
}

// locateAnswers finds the fields in a new question. They are its last fieldLines lines, after a blank
// one. Without that count, only the department's pre-chat questions are recognised, by their labels.
func (s *state) locateAnswers(department, text string, fieldLines, extraLines uint64) PreChatSpan {
	if !strings.Contains(text, "\n\n") {
		return PreChatSpan{}
	}

	d := loadOr(s.tx, &Department{ID: department})
	lines := strings.Split(text, "\n")
	if total := uint64(len(lines)); fieldLines != 0 && fieldLines < total-1 && lines[total-fieldLines-1] == "" {
		return PreChatSpan{Line: total - fieldLines, Count: fieldLines, Extra: min(extraLines, fieldLines)}.withNames(d, text)
	}

	isAnswer := func(line string) bool {
		return slices.ContainsFunc(d.Questions, func(q CustomField) bool { return strings.HasPrefix(line, q.Title()+": ") })
	}

	for first := len(lines) - 1; first > 1; first-- {
		if lines[first-1] != "" || !isAnswer(lines[first]) {
			continue
		}

		end := first + 1
		for end < len(lines) && isAnswer(lines[end]) {
			end++
		}
		return PreChatSpan{Line: uint64(first), Count: uint64(end - first)}.withNames(d, text)
	}
	return PreChatSpan{}
}

// lines returns the lines of text that the span covers.
func (a PreChatSpan) lines(text string) []string {
	if a.Count == 0 {
		return nil
	}

	lines := strings.Split(text, "\n")
	end := min(int(a.Line+a.Count), len(lines))
	return lines[min(int(a.Line), end):end]
}

// split returns each answer in text with its label. The further lines of an answer are indented.
func (a PreChatSpan) split(text string) (answers []string) {
	lines := strings.Split(text, "\n")
	if a.Line+a.Count > uint64(len(lines)) {
		return nil
	}

	for _, line := range lines[a.Line : a.Line+a.Count] {
		if strings.HasPrefix(line, " ") && len(answers) > 0 {
			answers[len(answers)-1] += "\n" + line
		} else if line != "" {
			answers = append(answers, line)
		}
	}
	return answers
}

// removeFrom returns text without the answers and the blank line before them.
func (a PreChatSpan) removeFrom(text string) string {
	if a.Count == 0 {
		return text
	}

	lines := strings.Split(text, "\n")
	end := int(a.Line + a.Count)
	if end > len(lines) { // the whole text was redacted or erased
		return text
	}
	return strings.Join(slices.Delete(lines, int(a.Line)-1, end), "\n")
}

// KeepExtraFields returns text with its extra fields, but without the answers to pre-chat questions.
// For a text from before level 8, which does not tell them apart, it removes both.
func (a PreChatSpan) KeepExtraFields(text string) string {
	a.Count -= a.Extra
	return a.removeFrom(text)
}

// Body returns the text without the appended fields, for subjects, previews and searches
// for similar questions.
func (m *ChatMessage) Body() string { return m.Answers.removeFrom(m.Text) }

// Body is like ChatMessage.Body.
func (e *TicketEntry) Body() string { return e.Answers.removeFrom(e.Text) }

// bodyOf is like textOf, but leaves out the appended fields and the names of files, which retention
// could not recognise in a copy.
func bodyOf(messages []*ChatMessage) string {
	bodies := make([]string, len(messages))
	for i, m := range messages {
		bodies[i] = m.Body()
		if m.Kind == FileMessage {
			bodies[i] = "[file]"
		}
	}
	return strings.Join(bodies, "\n")
}

func (m *ChatMessage) dropAnswers() {
	m.Text = m.Body()
	m.Answers = PreChatSpan{}
}

// dropAnswers also gives an entry that refers to chat messages its own copy of their text.
func (e *TicketEntry) dropAnswers(src ReadTx) {
	e.Text = e.Body()
	e.Answers = PreChatSpan{}
	if messages := messagesOfEntry(src, e); len(messages) > 0 {
		e.Text = bodyOf(messages)
	}
}
