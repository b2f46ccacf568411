// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"bytes"
	"strings"
	"testing"
)

func TestAdjacentListsSurviveExportAndImport(t *testing.T) {
	for _, answer := range []string{
		"<ol><li>Sign in</li></ol><ol><li>Renew</li></ol>",
		"<h2>Steps</h2><ul><li><b>Card</b> or a_b</li></ul><ul><li>Type &lt;b&gt;</li></ul>",
		"<blockquote><ul><li>Maps<ul><li>Old</li></ul><ul><li>New</li></ul></li></ul></blockquote>",
	} {
		imported, err := Read(strings.NewReader("question,answer\nHow?,"+answer+"\n"), Options{Table: true})
		if err != nil || len(imported.FAQs) != 1 || !strings.Contains(imported.FAQs[0].Answer, "<!--") {
			t.Fatalf("%s: got %s, want an answer with a comment between its lists", answer, formatResult(imported, err))
		}

		var export bytes.Buffer
		if err := WriteTable(&export, imported.FAQs); err != nil {
			t.Fatal(err)
		}
		if got, want := formatResult(Read(&export, Options{Table: true})), formatResult(imported, nil); got != want {
			t.Errorf("%s:\n got %s\nwant %s", answer, got, want)
		}
	}
}
