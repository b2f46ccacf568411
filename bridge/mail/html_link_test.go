// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"strings"
	"testing"

	"refdesk/bridge/mail"
)

func TestGmailMapLinkInQuote(t *testing.T) {
	const (
		address = "12 High Street, Leeds"
		earlier = "Dear Mara, we can order the atlas for you.\n\nWillow Library, " + address
		mapLink = "https://www.google.com/maps/search/12+High+Street,+Leeds?entry=gmail&source=g"
		other   = "https://maps.example/leeds"
	)
	linked := func(target string) string { return `<a href="` + target + `">` + address + `</a>` }

	for name, c := range map[string]struct{ own, quoted, kept string }{
		"in the quote":         {"Thanks!", mapLink, ""},
		"in the author's text": {"Thanks! Send it to " + linked(mapLink), mapLink, mapLink},
		"another link":         {"Thanks!", other, other},
	} {
		quote := strings.NewReplacer("\n", "<br>", address, linked(c.quoted)).Replace(earlier)
		m := &mail.Message{
			Text: strings.Replace(c.own, linked(mapLink), address+" <"+mapLink+">", 1) + quoteOf(earlier+"\n<"+c.quoted+">"),
			HTML: `<div>` + c.own + `</div><div class="gmail_quote"><div class="gmail_attr">` + wroteLine +
				`</div><blockquote class="gmail_quote">` + quote + `</blockquote></div>`,
			HTMLWhole: true,
		}

		got := m.ReplyContent(threadOf(earlier))
		if c.quoted == mapLink && got.Trimmed != "" {
			t.Errorf("%s: trimmed text = %q, want none", name, got.Trimmed)
		}
		if !strings.Contains(got.Text+got.Trimmed, c.kept) {
			t.Errorf("%s: got %q and %q, want %s in either", name, got.Text, got.Trimmed, c.kept)
		}
	}
}
