// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"fmt"
	"html"
	"strings"

	"github.com/lucasb-eyer/go-colorful"
	"golang.org/x/text/unicode/bidi"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
)

// brand is what makes a ticket's emails look as if they came from its department's library.
type brand struct {
	color   string // such as "#7a1f3d"
	receipt string // desk.Department.ReceiptText
	footer  string // desk.Department.EmailFooter
	locale  string // of those texts, if they are too short to tell; "" = unknown
}

func readBrand(r desk.Reader, t *desk.Ticket) brand {
	b := brand{color: cmp.Or(r.Color(t.Department), desk.DefaultColor)}

	d, err := r.Department(t.Department)
	if err != nil || t.Parent != 0 { // the texts are for patrons, and a forward goes to another team
		return b
	}

	var all strings.Builder
	for _, text := range d.Texts() {
		all.WriteString(*text.Text + "\n")
	}

	b.receipt = d.ReceiptText
	b.footer = d.EmailFooter
	b.locale = cmp.Or(locale.Detect(all.String()), r.Widget(t.Department).Locale)
	return b
}

// bandHTML renders the library's name on its colour. It is a table because classic Outlook pads nothing
// else. The inbox must know its text; see mail.WithHeading.
func (b brand) bandHTML(library string) string {
	const band = `<table role="presentation" width="100%%" border="0" cellpadding="0" cellspacing="0"><tr>` +
		`<td dir="auto" bgcolor="%[1]s" style="background-color:%[1]s;color:%[2]s;padding:16px;font-size:18px;font-weight:bold">` +
		"%[3]s</td></tr></table>\n"
	return fmt.Sprintf(band, b.color, textColorOn(b.color), html.EscapeString(library))
}

// textColorOn returns white, or black if white has less than the contrast of WCAG level AA.
func textColorOn(background string) string {
	const minContrast = 4.5

	c, _ := colorful.Hex(background) // the desk stores only valid colours
	_, luminance, _ := c.Xyz()
	if 1.05/(luminance+0.05) < minContrast {
		return "#000000"
	}
	return "#ffffff"
}

// signatureHTML renders a signature with a rule on the side where its lines start. The rule is a border,
// since a blockquote would be read as a quote. Few email clients support border-inline-start.
func (b brand) signatureHTML(signature string) string {
	side := "left"
	if startsRightToLeft(signature) {
		side = "right"
	}
	return fmt.Sprintf(`<div style="border-%[1]s:3px solid %[2]s;padding-%[1]s:10px">%[3]s</div>`+"\n", side, b.color, asHTML(signature, false, nil))
}

// startsRightToLeft reports the direction that dir="auto" gives to text.
func startsRightToLeft(text string) bool {
	for _, r := range text {
		switch p, _ := bidi.LookupRune(r); p.Class() {
		case bidi.L:
			return false
		case bidi.R, bidi.AL:
			return true
		}
	}
	return false
}

// textHTML renders one of the department's texts, whose language need not be the patron's.
func (b brand) textHTML(text string) string {
	paragraphs := asHTML(text, false, nil)
	if tag := cmp.Or(locale.Detect(text), b.locale); tag != "" {
		return `<div lang="` + html.EscapeString(tag) + `">` + paragraphs + "</div>\n"
	}
	return paragraphs
}
