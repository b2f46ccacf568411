// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"html/template"
	"io"
	"net/http"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// minThumbnailBytes filters out the icons and logos in email signatures.
const minThumbnailBytes = 8 << 10

// render sets Content from the stored text, so no sender's HTML enters the thread. Pictures that the
// text shows are removed from Attached, and the others get thumbnails. Held and spam email gets
// neither links nor pictures.
func (x *entryView) render(spam bool) {
	if x.System || x.TicketEntry.Held != desk.NotHeld || (spam && !x.Staff) {
		x.Content = template.HTML(template.HTMLEscapeString(x.Text))           //nolint:gosec // escaped
		x.TrimmedContent = template.HTML(template.HTMLEscapeString(x.Trimmed)) //nolint:gosec // escaped
		return
	}

	blocks := []textBlock{{Text: x.Text}}
	if x.Inline {
		blocks = x.Stretches()
	}

	placed := make([]bool, len(x.Attached))
	var content strings.Builder
	for _, block := range blocks {
		fragment := locale.MessageHTML(block.Text, x.Formatted, func(name string) string { return x.placePicture(name, placed) })
		if block.Quoted {
			fragment = `<span class="muted">` + fragment + "</span>"
		}
		content.WriteString(fragment)
	}
	x.Content = template.HTML(content.String())                                 //nolint:gosec // MessageHTML escapes the text
	x.TrimmedContent = template.HTML(locale.MessageHTML(x.Trimmed, false, nil)) //nolint:gosec // likewise

	var below []attachmentView
	for i, a := range x.Attached {
		if placed[i] && len(x.Chat) == 0 { // a transcript is shown instead of Content
			continue
		}

		below = append(below, a)
		a.Link = x.pictureURL(i)
		if a.Link != "" && a.Size >= minThumbnailBytes {
			x.Pictures = append(x.Pictures, a)
		}
	}
	x.Attached = below
}

// placePicture returns the URL of the next unplaced picture with a name, or "". Mail clients often give
// all pasted pictures the same name.
func (x *entryView) placePicture(name string, placed []bool) string {
	name = desk.SafeFileName(name)
	for i, a := range x.Attached {
		if !placed[i] && a.Name == name && x.pictureURL(i) != "" {
			placed[i] = true
			return x.pictureURL(i)
		}
	}
	return ""
}

// pictureURL returns the URL that displays attachment i, or "" if it is not a picture.
func (x *entryView) pictureURL(i int) string {
	a := x.Attached[i]
	switch {
	case a.Link == "" || a.Flagged || !files.IsPicture(a.Type):
		return ""
	case i < len(x.Files): // a part of the original email
		return fmt.Sprintf("/tickets/%d/entries/%d/pictures/%d", x.Ticket, x.N, i+1)
	}
	return a.Link
}

// Content returns a chat message with its URLs as links.
func (l transcriptMessage) Content() template.HTML {
	return template.HTML(locale.MessageHTML(l.Text, false, nil)) //nolint:gosec // MessageHTML escapes the text
}

// isFormatted reports whether a submitted reply has formatting switched on.
func isFormatted(r *http.Request) bool { return r.PostFormValue("formatted") != "" }

// Preview handles POST /tickets/preview, which renders a formatted reply as an HTML fragment.
func (p *Pages) Preview(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	text := desk.CutBytes(form.Text(r.PostFormValue("text")), desk.MaxBody)
	setSandboxHeaders(w, "text/html; charset=utf-8")
	_, err := io.WriteString(w, locale.MessageHTML(text, true, nil))
	return err
}

// QuoteMaskedHint tells staff that parts of the email's quote were replaced.
func (x entryView) QuoteMaskedHint() string { return wording.QuoteMasked(x.TicketEntry) }

// maxTrimmedLineRunes tells a line from an unwrapped paragraph, such as a legal footer.
const maxTrimmedLineRunes = 120

// TrimmedIsOneLine reports whether the trimmed text is too short to be worth collapsing.
func (x entryView) TrimmedIsOneLine() bool {
	line := strings.TrimSpace(x.Trimmed)
	return line != "" && !strings.Contains(line, "\n") && utf8.RuneCountInString(line) <= maxTrimmedLineRunes
}
