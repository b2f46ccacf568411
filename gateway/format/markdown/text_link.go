// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"cmp"
	"net/url"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

// A label may spell its link's address in another way, and plain text then gives that address once.
// gateway/web/ui/src/staff/faqformatted/addresses.ts recognises the same labels in the editor.

// minPhoneDigits is the length from which the end of a phone number is taken for its local form.
const minPhoneDigits = 6

var (
	labelWord = lazyregexp.New(`\S+`)
	webPrefix = lazyregexp.New(`^(?:https?://)?(?:www\.)?`)
)

// phoneText returns a link to a phone number as text.
func phoneText(label string, u *url.URL) string {
	number := strings.TrimSpace(decodeURL(cmp.Or(u.Opaque, u.Host+u.Path)))
	label = strings.TrimPrefix(label, "tel:")
	if label == "" {
		return number
	}

	shown := significantDigits(label)
	dialled := significantDigits(number)
	isLocalForm := len(shown) >= minPhoneDigits && strings.HasSuffix(dialled, shown)
	hasNumber := len(dialled) >= minPhoneDigits && strings.Contains(shown, dialled)
	if (shown == dialled && shown != "") || isLocalForm || hasNumber || number == "" {
		return label
	}
	return label + " (" + number + ")"
}

// significantDigits returns the digits of a phone number in ASCII, without a trunk prefix.
func significantDigits(number string) string {
	digits := strings.Map(func(r rune) rune {
		if !unicode.IsDigit(r) {
			return -1
		}
		return '0' + r%16 // also right for Arabic, Persian and full-width digits
	}, strings.ReplaceAll(number, "(0)", ""))
	return strings.TrimLeft(digits, "0")
}

// addressText returns a link to a web or email address as text. A web address in its label becomes the
// full URL, which can be clicked.
func addressText(label string, u *url.URL) string {
	target := u.String()
	spellings := map[string]bool{}
	if u.Scheme == "mailto" {
		spellings[bareAddress(u.Opaque)] = true
	} else if u.IsAbs() {
		withoutFragment, _, _ := strings.Cut(target, "#")
		withoutQuery, _, _ := strings.Cut(withoutFragment, "?")
		for _, spelling := range []string{target, withoutFragment, withoutQuery} {
			spellings[bareAddress(spelling)] = true
		}
	}

	for _, at := range labelWord().FindAllStringIndex(label, -1) {
		word := label[at[0]:at[1]]
		if !spellings[bareAddress(word)] {
			word = strings.Trim(word, `.,;:!?()<>"“”`)
		}
		if word == "" || !spellings[bareAddress(word)] {
			continue
		}

		if u.Scheme == "mailto" {
			return label
		}
		return label[:at[0]] + strings.Replace(label[at[0]:], word, target, 1)
	}
	return label + " (" + target + ")"
}

// bareAddress removes what differs between the spellings of an address.
func bareAddress(address string) string {
	return strings.TrimSuffix(webPrefix().ReplaceAllString(strings.ToLower(decodeURL(address)), ""), "/")
}
