// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"

	"refdesk/bridge/mail/mimeparse"
)

// Parse parses a message. It never fails, and reports errors in Message.Problems instead. Memory
// use is bounded regardless of the message size.
func Parse(ctx context.Context, r io.Reader) *Message {
	return parseAndExtract(ctx, r, mimeparse.Discard)
}

// parseAndExtract is like Parse, but also copies out attachments.
func parseAndExtract(ctx context.Context, r io.Reader, to mimeparse.Destination) *Message {
	return newMessage(mimeparse.Parse(ctx, r, to), to)
}

// newMessage renders a parsed message. to is nil for an attached message, whose pictures in data
// URLs are not listed.
func newMessage(parsed *mimeparse.Result, to mimeparse.Destination) *Message {
	m := &Message{Message: parsed.Message, charsetAssumed: parsed.CharsetAssumed}
	for _, attached := range parsed.Forwarded {
		m.Forwarded = append(m.Forwarded, newMessage(attached, nil))
	}

	if !slices.Contains(m.Problems, mimeparse.ProblemCrash) {
		m.setBody(parsed, to)
	}
	return m
}

// setBody joins the sections into Text and HTML. It recovers from panics, as the parser does.
func (m *Message) setBody(parsed *mimeparse.Result, to mimeparse.Destination) {
	defer func() {
		if recover() != nil {
			m.AddProblem(mimeparse.ProblemCrash)
		}
	}()

	var html, texts, displayed, replaced []string
	whole := true
	for _, s := range parsed.Sections {
		switch {
		case len(bytes.TrimSpace(s.Plain)) > 0:
			text, display := chooseAlternative(string(s.Plain), string(s.HTML))
			if text != strings.TrimRight(string(s.Plain), "\n") {
				replaced = append(replaced, string(s.Plain))
			}
			texts = append(texts, text)
			displayed = append(displayed, display)
			whole = whole && s.HasHTML
		case s.HasHTML:
			text := htmlText(string(s.HTML))
			texts = append(texts, text)
			displayed = append(displayed, text)
		}
		if s.HasHTML {
			html = append(html, string(s.HTML))
		}
	}

	m.replaced = strings.Join(replaced, "\n\n")
	m.Text = strings.Join(texts, "\n\n")
	m.HTML = strings.Join(html, "\n")
	m.HTMLWhole = whole && len(html) > 0
	if strings.TrimSpace(m.Text) == "" && to != nil {
		m.useOutlookBody(parsed.Outlook)
	}
	if to != nil {
		m.addDataPictures(to)
	}

	m.Text = m.namePictures(m.Text)
	if !slices.Equal(displayed, texts) && !slices.Contains(m.Problems, mimeparse.ProblemText) { // the HTML may be cut off
		m.display = m.namePictures(strings.Join(displayed, "\n\n"))
	}
	if strings.TrimSpace(m.Text) == "" {
		text, assumed := firstAttachedText(parsed.AttachedTexts)
		m.Text = text
		m.charsetAssumed = m.charsetAssumed || assumed
	}
}

func (m *Message) useOutlookBody(body mimeparse.OutlookBody) {
	m.Text = strings.TrimSpace(body.Text)
	m.charsetAssumed = m.charsetAssumed || body.CharsetAssumed
	if m.Text == "" && body.HTML != "" {
		m.Text = htmlText(body.HTML)
		m.HTML = body.HTML
		m.HTMLWhole = true
	}
}

// firstAttachedText renders the first attachment that has any text.
func firstAttachedText(attached []mimeparse.AttachedText) (text string, charsetAssumed bool) {
	for _, a := range attached {
		switch a.Type {
		case "text/html":
			text = htmlText(a.Text)
		case "text/calendar":
			text = calendarText(a.Text)
		default:
			text = a.Text
		}

		charsetAssumed = a.CharsetAssumed
		if text != "" {
			break
		}
	}
	return text, charsetAssumed
}

// CharsetAssumed reports whether characters may be wrong in the text, subject or sender of the message
// or of one that it forwards.
func (m *Message) CharsetAssumed() bool {
	return m.charsetAssumed || m.HeaderCharsetAssumed() || slices.ContainsFunc(m.Forwarded, (*Message).CharsetAssumed)
}
