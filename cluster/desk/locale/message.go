// SPDX-License-Identifier: Apache-2.0

package locale

import "refdesk/cluster/lib/richtext"

// MessageHTML renders an untrusted ticket message for a page or an email, in either text direction.
// Formatted text (see desk.TicketEntry) becomes paragraphs and lists, and literal text becomes inline
// content that keeps its newlines. picture, which may be nil, returns the URL for the placeholder
// "[picture: NAME]", or "" to leave it as text.
func MessageHTML(text string, formatted bool, picture func(name string) string) string {
	return IsolatePhones(richtext.HTML(richtext.Message{Text: text, Formatted: formatted, Picture: picture}))
}

// MessageText returns a ticket message as plain text, without the markup of a formatted one.
func MessageText(text string, formatted bool) string {
	if formatted {
		return richtext.Plain(text)
	}
	return text
}

// MessageMarkdown returns a message as Markdown for an FAQ, escaped so that it reads the same.
func MessageMarkdown(text string, formatted bool) string {
	return richtext.Markdown(richtext.Message{Text: text, Formatted: formatted})
}

// TextPart is a run of plain text or a URL.
type TextPart = richtext.Part

// SplitLinks splits plain text into URLs and the text between them. It recognises the punctuation of
// all patron languages.
func SplitLinks(text string) []TextPart { return richtext.SplitLinks(text) }
