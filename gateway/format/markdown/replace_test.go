// SPDX-License-Identifier: Apache-2.0

package markdown_test

import (
	"testing"

	"refdesk/gateway/format/markdown"
)

func TestLinkAfterExclamationMarkIsNoPicture(t *testing.T) {
	for answer, want := range map[string]string{
		`Wow\![a](https://a.example)`: `Wow\![a](https://a.example)`,
		`C:\\![a](https://a.example)`: `C:\\![a](picture:x)`,
	} {
		if got := markdown.ReplaceRemotePictures(answer, func(string) string { return "x" }); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
