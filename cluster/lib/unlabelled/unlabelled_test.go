// SPDX-License-Identifier: Apache-2.0

package unlabelled

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"
)

// Whatever a banner holds, the result is valid, and the UTF-8 question below it is intact.
func FuzzDecode(f *testing.F) {
	for _, banner := range []string{"", "Exp\xe9diteur", "Zoë\x92s", "\xe2\x82", "gro\xdf\x93 \xff", "\x1b$B$3"} {
		f.Add([]byte(banner))
	}

	f.Fuzz(func(t *testing.T, banner []byte) {
		const question = "\nOù est la bibliothèque ?"

		hasBOM := bytes.HasPrefix(banner, []byte{0xff, 0xfe}) || bytes.HasPrefix(banner, []byte{0xfe, 0xff})
		for _, decode := range []func([]byte) (string, bool){Decode, DecodeUTF8} {
			got, assumed := decode([]byte(string(banner) + question))
			if !utf8.ValidString(got) {
				t.Errorf("got %q, want valid UTF-8", got)
			}
			if !hasBOM && (!strings.HasSuffix(got, question) || (!assumed && !utf8.Valid(banner))) {
				t.Errorf("got %q, %t, want the question intact and any assumption reported", got, assumed)
			}
		}
	})
}
