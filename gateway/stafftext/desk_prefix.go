// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"refdesk/gateway/wording"
)

// deskName is the display name for system messages.
const deskName = "[Desk]"

// DeskPrefix is the prefix that distinguishes the desk's messages from the patron's in a chat or ticket.
const DeskPrefix = deskName + " "

// StripDeskPrefix strips DeskPrefix and its lookalikes from the start of each line, so that a patron can't
// impersonate the desk.
func StripDeskPrefix(text string) string {
	var b strings.Builder
	for text != "" {
		end := strings.IndexFunc(text, wording.IsLineBreak)
		if end < 0 {
			end = len(text)
		}

		line := text[:end]
		for rest, ok := cutDeskPrefix(line); ok; rest, ok = cutDeskPrefix(line) {
			line = rest
		}

		b.WriteString(line)
		text = text[end:]
		if text != "" {
			_, n := utf8.DecodeRuneInString(text)
			b.WriteString(text[:n])
			text = text[n:]
		}
	}

	return b.String()
}

// cutDeskPrefix removes one bracketed word that resembles deskName from the start of line. It
// ignores invisible characters and accepts known homoglyphs. Up to two of the letters may be any
// non-ASCII character.
func cutDeskPrefix(line string) (rest string, ok bool) {
	const name = "desk"
	pos := -1 // letters of name consumed; -1 before the opening bracket
	matches := 0
	for i, r := range line {
		for _, c := range norm.NFKD.String(string(r)) {
			switch {
			case wording.IsInvisible(c) || unicode.Is(unicode.M, c):
			case pos < 0:
				if !strings.ContainsRune("<|", c) && !unicode.In(c, unicode.Ps, unicode.Pi) {
					return "", false
				}
				pos = 0
			case pos < len(name):
				switch {
				case homoglyphOf(c) == name[pos]:
					matches++
				case c < utf8.RuneSelf:
					return "", false
				}
				pos++
			case matches >= 2 && (strings.ContainsRune(">|", c) || unicode.In(c, unicode.Pe, unicode.Pf)):
				return strings.TrimLeftFunc(line[i+utf8.RuneLen(r):], wording.IsInvisible), true
			default:
				return "", false
			}
		}
	}

	return "", false
}

// homoglyphOf returns the letter of "desk" that r resembles, or 0.
func homoglyphOf(r rune) byte {
	r = unicode.ToLower(r)
	for _, same := range []string{"dԁɗđᴅꭰꓓժ", "eеєҽεɛᴇ℮ꭼꓰ", "sѕꜱʂꮪꓢ", "kкκĸᴋқꮶꓗƙ"} {
		if strings.ContainsRune(same, r) {
			return same[0]
		}
	}
	return 0
}
