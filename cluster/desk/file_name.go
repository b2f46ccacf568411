// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"strings"
	"unicode"

	"refdesk/cluster/desk/internal/mask"
	"refdesk/cluster/desk/lazyregexp"
)

// SafeFileName makes a file name safe to display and to save on any system. It keeps only the last
// element of a path, removes control and invisible characters (bidi controls make "gpj.exe" look like
// "exe.jpg"), and replaces reserved characters, such as the slash in "Invoice 12/2026.pdf". Long names
// are truncated to 120 bytes, keeping the extension. It returns "" if nothing remains.
func SafeFileName(name string) string {
	return sanitizeFileName(flattenFileName(name), func(name string) (string, bool) { return name, false })
}

// FileName is like SafeFileName, but also masks card numbers, and never returns "".
func FileName(name string) string { return storedFileName(flattenFileName(name)) }

// pathPrefix matches the start of an absolute or explicitly relative path.
var pathPrefix = lazyregexp.New(`^(?:[A-Za-z]:|\.{1,2}|~)?[/\\]`)

// flattenFileName removes invisible characters, and replaces the slashes of a name that is not a path.
// Apply must not call it, because released logs were applied without it.
func flattenFileName(name string) string {
	isPath := pathPrefix().MatchString(strings.TrimSpace(name))
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Cf, r) && !unicode.Is(unicode.Join_Control, r): // Persian needs the joiners
			return -1
		case (r == '/' || r == '\\') && !isPath:
			return '_'
		}
		return r
	}, name)
}

// storedFileName is FileName for Apply, whose names a front end has flattened.
func storedFileName(name string) string { return cleanFileName(name, mask.Cards) }

// cleanFileName is storedFileName with a given rule for card numbers.
func cleanFileName(name string, maskCards func(string) (string, bool)) string {
	return cmp.Or(sanitizeFileName(name, maskCards), "file")
}

func sanitizeFileName(name string, maskCards func(string) (string, bool)) string {
	name = cleanLine(name)
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	name = strings.Map(func(r rune) rune {
		switch {
		case r == 0x061c, r == 0x200e, r == 0x200f, r == 0xfeff,
			r >= 0x202a && r <= 0x202e, r >= 0x2066 && r <= 0x2069, r >= 0x80 && r < 0xa0:
			return -1
		case strings.ContainsRune(`<>:"|?*`, r):
			return '_'
		}
		return r
	}, name)

	name, _ = maskCards(name)
	name = strings.Trim(name, ". ")
	if len(name) > maxFileName {
		ext := ""
		if i := strings.LastIndexByte(name, '.'); i >= 0 && len(name)-i <= 16 {
			ext = name[i:]
		}
		name = strings.TrimRight(CutBytes(name, maxFileName-len(ext)), ". ") + ext
	}
	return name
}
