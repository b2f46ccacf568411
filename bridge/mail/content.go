// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Thread is what the desk knows about the conversation that a message continues.
type Thread struct {
	Texts    []string // earlier messages, oldest first
	Own      []string // the desk's names and addresses
	Headers  []string // the subjects, and the correspondents' names and addresses
	Subjects []string // of the emails that are not flagged
	Removals desk.RemovedContent
	Flagged  bool // one of Texts may repeat removed text

	// For StaffContent.
	Notification string   // the text of the notification that is answered, if it is still stored
	Messages     []string // those of Texts that patrons and staff wrote to each other
}

// Content is the text that a ticket stores of a message. Each of the message's lines is in Text, is in
// Trimmed, or belongs to a quote of the thread. Quotes have placeholders where the thread has them.
type Content struct {
	Subject string
	Text    string
	Trimmed string
	Inline  bool // Text has replies between quoted lines

	QuoteMasked    bool // placeholders have replaced text; without QuotesRedacted, it may have been the author's
	QuotesRedacted bool // the message quotes a thread that has removals, so its original should go
	MayRepeat      bool // removed text may remain in Subject, Text, Trimmed or an attachment
}

// BodyContent returns the content with Body as its text.
func (m *Message) BodyContent(t Thread) Content {
	text := m.displayText()
	if !trimmable(text) {
		return m.uncheckedContent(t, m.Body())
	}

	c := compare(textLines(text), nil, t)
	if c.masked {
		text = joinLines(c.lines)
	}
	return m.content(c, m.bodyOf(text))
}

// ReplyContent returns the content with Reply as its text.
func (m *Message) ReplyContent(t Thread) Content {
	lines, whole := replyLines(m.displayText(), m.wholeHTML())
	if lines == nil {
		return m.uncheckedContent(t, m.namePictures(whole))
	}

	c := compare(lines, nil, t)
	reply := m.replyIn(c.lines, TrimOptions{Known: t.Texts, Own: t.Own})
	if strings.TrimSpace(reply.Text) == "" && reply.Shown != ShownNone {
		return m.BodyContent(t)
	}

	content := m.content(c, reply.Text)
	content.Inline = reply.Shown == ShownInline
	return content
}

// uncheckedContent is for a text that is too long to be compared with the thread.
func (m *Message) uncheckedContent(t Thread, text string) Content {
	c := &comparison{thread: t, subjectGaps: findSubjectGaps(t)}
	subject := c.checkSubject(m.Subject).text
	return Content{Subject: subject, Text: text, QuoteMasked: subject != m.Subject, MayRepeat: t.Removals.Any}
}

// content accounts for the lines that shown lacks. It does not depend on why they were left out, so a
// mistake in trimming cannot lose them.
func (m *Message) content(c *comparison, shown string) Content {
	trimmed, unverified := c.remainder(shown)
	extra := m.onlyInAlternative(c.words)
	links := m.omittedLinks(shown + trimmed + extra)
	subject := c.checkSubject(m.Subject)

	removals := c.thread.Removals
	doubtfulFiles := len(m.Forwarded) > 0 || (removals.Files && len(m.Attachments) > 0)
	doubtfulText := unverified || c.resemblesRemoved || extra != "" || c.hasNewReference(links)
	masked := c.masked || subject.text != m.Subject
	quotesThread := masked || slices.Contains(c.origins, originThread)

	// What a placeholder replaced may be a correction, which is then only in the original.
	corrected := subject.unconfirmed || (masked && c.mayHaveEditedQuote())

	return Content{
		Subject: subject.text,
		Text:    shown,
		Trimmed: m.namePictures(strings.TrimSpace(trimmed + "\n\n" + strings.TrimSpace(extra+"\n"+links))),

		QuoteMasked:    masked,
		QuotesRedacted: removals.Any && quotesThread && !corrected,
		MayRepeat:      removals.Any && (doubtfulText || subject.doubtful || doubtfulFiles),
	}
}
