// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strconv"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

const (
	linkStart = `(?:https?|ftp)://|www\.|(?:[a-z\d-]+\.)+[a-z]{2,}(?::\d+)?(?:/|\?\w+=)`

	// Chinese and Japanese text follows a link without a space, so it is part of the link only
	// where a path segment or a value starts.
	cjkLetters = `\p{Han}\p{Hiragana}\p{Katakana}`
	linkRest   = `(?:[/=+][` + cjkLetters + `]+|[^\s\p{Z}<>"“”，。；！？、（）` + cjkLetters + `])+`
)

// linkPattern matches URLs, with or without a scheme. Its first alternative consumes email
// addresses, so that their domains aren't taken for hosts.
var linkPattern = lazyregexp.New(`(?i)[\w.+-]+@[\w.-]+|\b((?:` + linkStart + `)` + linkRest + `)`)

// findLinks returns the URLs in a text, without the punctuation that follows them.
func findLinks(text string) (links []span) {
	for _, link := range findSpans(linkPattern(), text) {
		if link.from >= 0 {
			link.to = link.from + len(strings.TrimRight(link.of(text), ".,;:!?)'"))
			links = append(links, link)
		}
	}
	return links
}

// decodeLink undoes percent-encoding, including the repeated encoding of a URL within a URL.
func decodeLink(link string) decodedText {
	return decodeText(link, func(rest string) (byte, int) {
		b := rest[0]
		size := 1
		for b == '%' && size+2 <= len(rest) {
			n, err := strconv.ParseUint(rest[size:size+2], 16, 8)
			if err != nil {
				break
			}
			b = byte(n)
			size += 2
		}
		return b, size
	})
}

// plusAsSpace returns a text with spaces for the pluses in its URLs.
func plusAsSpace(text string) string {
	if !strings.Contains(text, "+") {
		return text
	}

	spaced := []byte(text)
	for _, link := range findLinks(text) {
		copy(spaced[link.from:], strings.ReplaceAll(link.of(text), "+", " "))
	}
	return string(spaced)
}

// parameterPattern matches the value of a query, fragment or path parameter.
func parameterPattern(name, value string) lazyregexp.Regexp {
	return lazyregexp.New(`(?i)[?&;#](?:` + name + `)=(` + value + `)`)
}

// privateLinkParts match the parts of a decoded URL that identify a person or grant access. An ID
// isn't private for being long or random, since record IDs are too.
var privateLinkParts = []lazyregexp.Regexp{
	// Email addresses and JSON Web Tokens.
	lazyregexp.New(`[\p{L}\d._+'-]+@(?:[\p{L}\d-]+\.)+\p{L}{2,}`),
	lazyregexp.New(`\beyJ[\w-]+\.[\w-]+\.[\w-]*`),

	// Links to the desk's own files.
	lazyregexp.New(`://[^/]+/f/([\w-]{22,64}(?:/[^?#]*)?)`),

	// Parameters that hold secrets. Catalogues use the second set of names too, for short values.
	parameterPattern(`[\w.-]*(?:token|secret|signature|credential|passw(?:or)?d|passcode|sess(?:ion)?[_-]?(?:id)?|`+
		`(?:api|access|auth|reset|session|unique)[_-]?(?:key|code))|auth|authorization|sig|hmac|jwt|otp|nonce|pin|pwd?|pass|`+
		`ticket|pds_handle|saml(?:request|response)`, `[^?&;#]+`),
	parameterPattern(`key|code|sid|hash|state|t|k`, `[\w@-]{16,}`),

	// Parameters and paths that identify a person.
	parameterPattern(`(?:patron|borrower|bor|user|student|member|reader|(?:library|lib)?[_-]?card|(?:tele)?phone|tel|mobile)`+
		`[_-]?(?:id|no|nr|num|number|name|barcode)?|uid|netid|login|e?-?mail|(?:first|last|sur)[_-]?name|dob|ssn`, `[^?&;#]+`),
	lazyregexp.New(`(?i)/(?:patron(?:info)?|borrower|user|student|member|(?:my)?account|card|phone|tel|call)s?(?:~\w+)?/(\+?[a-z]{0,3}\d[\d-]{5,})\b`),
	lazyregexp.New(`(?i)\b(?:wa\.me|t\.me|signal\.me)/(?:#p/)?(\+?\d{7,})`),
	lazyregexp.New(`[=/:](\+\d[\d -]{6,}\d|\d{3}[ +-]\d{3}[ +-]\d{4})(?:$|[&/#])`),
}

var (
	// accessPath matches the path of a link that grants access, up to where its token may start.
	accessPath = lazyregexp.New(`(?i)/(?:(?:password[_-]?)?reset(?:[_-]?password)?|verify|confirm|activate|invit(?:e|ation)|` +
		`unsubscribe|token|magic(?:-link)?|session|transcript)(?:\.\w+)?[/?]`)
	tokenPattern = lazyregexp.New(`[\w.~-]{8,}`)
	// slugPattern matches readable path segments, such as "your-account.html".
	slugPattern = lazyregexp.New(`^[A-Z]?[a-z]{1,15}(?:[._-][A-Z]?[a-z]{1,15})*$`)

	credentialsPattern = lazyregexp.New(`://([^/?#]+)@`)
	hostPattern        = lazyregexp.New(`(?:^(?:\w+://)?|://)[^/?#]*`)

	// patronBarcode matches a value in the usual format of library cards: 14 digits that start
	// with 2. Those that start with 20 are more likely timestamps.
	patronBarcode = lazyregexp.New(`=(2[1-9]\d{12})\b`)
)

// findInLink returns the personal data and tokens in a decoded URL. Record numbers aren't included.
func (m *Masker) findInLink(link string) []span {
	found := findSpans(credentialsPattern(), link)
	link = hideSpans(link, found) // or they would form an email address with the host

	for _, pattern := range privateLinkParts {
		found = append(found, findSpans(pattern(), link)...)
	}
	found = append(found, findSpans(patronBarcode(), link)...)

	path := hideSpans(link, findSpans(hostPattern(), link))
	if at := accessPath().FindStringIndex(path); at != nil {
		for _, token := range findSpans(tokenPattern(), path) {
			if token.from >= at[1] && !slugPattern().MatchString(token.of(path)) {
				found = append(found, token)
			}
		}
	}

	found = append(found, m.findOwnNumbers(path)...)
	return append(found, m.names.findInLink(hideMasks(path))...)
}
