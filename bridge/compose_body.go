// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"strconv"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/lib/richtext"
	"refdesk/cluster/lib/safelink"
)

// emailBody is the content of a ticket's email, in both alternatives.
type emailBody struct{ text, html string }

func (b *emailBody) add(text, html string) {
	b.text += "\n\n" + text
	b.html += html
}

// writeBody sets the text and the HTML of d, whose Files must be set.
func (t *thread) writeBody(d *mail.Draft, lang *locale.Language) {
	var body emailBody
	quote := ""
	if t.entry.Purpose == desk.MailAck {
		body = t.acknowledgementBody(lang)
	} else {
		body = t.answerBody(lang, d.EmbedPicture)
		quote = cmp.Or(t.forwardedText(), t.quoteText())
	}

	if t.brand.footer != "" && !t.repliesToDigest {
		body.add(t.brand.footer, t.brand.textHTML(t.brand.footer))
	}
	if t.needsFooter() {
		number := strconv.FormatUint(t.entry.Ticket, 10)
		reference := lang.Mail.Fill("answer.foot", "number", number, "library", t.library) + "\n" + t.keys.RefTag(t.entry.Ticket)
		body.add(reference, `<div style="font-size:12px">`+asHTML(reference, false, nil)+"</div>\n")
	}

	d.LiteralLines = strings.Count(body.text, "\n") + 1
	if quote != "" { // last, because clients treat text below a quote as new
		body.add(quote, quoteHTML(quote))
	}

	d.Text = body.text
	d.HTML = htmlDocument(lang, body.html)
}

// answerBody returns a staff member's text, linked files and signature.
func (t *thread) answerBody(lang *locale.Language, picture func(name string) string) emailBody {
	e := t.entry
	text := safelink.Unwrap(e.Text) // a link pasted from Outlook or Teams has the address of its recipient
	body := emailBody{richtext.Text(text, e.Formatted), asHTML(text, e.Formatted, picture)}
	if len(t.linked) > 0 {
		parts := []string{lang.Mail.Fill("answer.links")}
		for _, f := range t.linked {
			parts = append(parts, f.name+"\n"+f.url)
		}
		links := strings.Join(parts, "\n\n")
		body.add(links, asHTML(links, false, nil))
	}
	if t.author == "" {
		return body
	}

	closing := signature(t.ownSignature, t.author, t.library)
	if signedByClient := e.Blob != "" && endsWithLines(e.Text, closing); !signedByClient {
		body.add(closing, t.brand.signatureHTML(closing))
	}
	return body
}

// acknowledgementBody returns the acknowledgement, under a band if it is for a patron.
func (t *thread) acknowledgementBody(lang *locale.Language) emailBody {
	text := t.acknowledgement(lang)
	if t.repliesToDigest {
		return emailBody{text, asHTML(text, false, nil)}
	}

	html := asHTML(text, false, nil)
	if above, below, found := strings.Cut(text, "\n\n"+t.brand.receipt+"\n\n"); found && t.brand.receipt != "" {
		html = asHTML(above, false, nil) + t.brand.textHTML(t.brand.receipt) + asHTML(below, false, nil)
	}
	return emailBody{text, t.brand.bandHTML(t.library) + html}
}
