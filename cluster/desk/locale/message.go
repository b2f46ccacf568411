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
