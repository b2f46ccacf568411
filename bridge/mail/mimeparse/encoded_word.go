// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"encoding/hex"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// encodedWord matches an encoded word (RFC 2047 §2). It tolerates spaces in the text, and a
// language after the charset (RFC 2231 §5).
var encodedWord = lazyregexp.New(`=\?([^?\s]{1,60})\?([bBqQ])\?([^?]*)\?=`)

// maxEncodedWords is how many words of a field are decoded, more than the longest subject has.
const maxEncodedWords = 1000

// decodeWords returns the text from decodeField.
func decodeWords(s string) string {
	text, _ := decodeField(s)
	return text
}

// decodeField decodes the encoded words in a field. Adjacent words with the same charset are joined
// first, because many senders split multibyte characters. assumed is as for decodeCharset.
func decodeField(s string) (text string, assumed bool) {
	if !strings.Contains(s, "=?") {
		return decodeRaw(s)
	}

	var out strings.Builder
	write := func(part string, partAssumed bool) {
		out.WriteString(part)
		assumed = assumed || partAssumed
	}

	var pending []byte
	label := ""
	flush := func() {
		if len(pending) > 0 {
			write(decodeCharset(pending, label))
			pending = nil
		}
	}

	at := 0
	for _, m := range encodedWord().FindAllStringSubmatchIndex(s, maxEncodedWords) {
		between := s[at:m[0]]
		charset, _, _ := strings.Cut(strings.ToLower(s[m[2]:m[3]]), "*")
		if strings.TrimSpace(between) != "" || at == 0 {
			flush()
			write(decodeRaw(between))
		} else if charset != label {
			flush()
		}

		label = charset
		pending = append(pending, decodeWord(s[m[4]:m[5]], s[m[6]:m[7]])...)
		at = m[1]
	}

	flush()
	write(decodeRaw(s[at:]))
	return out.String(), assumed
}

func decodeWord(encoding, text string) []byte {
	if strings.EqualFold(encoding, "b") {
		return decodeBase64([]byte(text))
	}
	return decodeQuoted([]byte(strings.ReplaceAll(text, "_", " ")))
}

// decodeQuoted decodes =XX escapes and leaves invalid ones unchanged.
func decodeQuoted(b []byte) []byte {
	out := make([]byte, 0, len(b))
	for i := 0; i < len(b); i++ {
		c := b[i]
		if decoded, ok := unhex(b[i+1:]); ok && c == '=' {
			c = decoded
			i += 2
		}
		out = append(out, c)
	}

	return out
}

// unhex decodes the first two bytes of b as hexadecimal.
func unhex(b []byte) (byte, bool) {
	var c [1]byte
	n, _ := hex.Decode(c[:], b[:min(len(b), 2)])
	return c[0], n == 1
}
