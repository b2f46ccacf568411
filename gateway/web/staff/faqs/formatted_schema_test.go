// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"strings"

	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/files"
)

var (
	// everyInline has each style and kind of link, alone and combined, and whitespace that counts.
	everyInline = []string{
		"**b** *i* ~~d~~ `c  c` ***bi*** ~~***`all`***~~",
		"[a **b** `c`](/faq/a?x=1&y=2#z) [one](/faq/1)[two](/faq/2) **[bold](https://a.example/)**",
		"[lib.test/a](http://www.lib.test/a/) [Call 555-0100.](tel:+15550100) [a@lib.test](mailto:a@lib.test?subject=Hi) www.lib.test",
		`![A "map" \<1>](picture:A1) ![](picture:B2) [![Logo](picture:C3)](/faq/a) [![Logo](picture:C3) lib.test](https://lib.test/)`,
		"a\u00a0\u00a0 b &lt;b> &amp;amp; كتب 请 📚",
	}

	everyBlock = []string{
		"a\n\u00a0\u00a0b\n\nc",
		"# a\n\n## b\n\n### c",
		"***",
		"> a\n>\n> b\n>\n> > c",
		"```\n\n  a\tb\n\n\n<c>\n```",
		"| a | |\n| --- | --- |\n| b<br>c<br><br>d | e |\n| | |",
		"- a\n- b\n\n+ c",
		"- - a\n  - b\n- 1. c",
		"0. a\n1. b\n\n7) c\n\nd\n\n8. e\n\nf\n\n1. g\n\n1) h",
		"1. a\n\n![b](picture:A1)\n\n2. c",
	}
)

// everyAnswer returns answers that have everything that markdown.ToEditor writes: each inline element in
// each kind of line, and each block alone, and first and last in each container.
func everyAnswer() (answers []string) {
	for _, inline := range everyInline {
		answers = append(answers, fmt.Sprintf("%s\n\n# x %[1]s\n\n- x %[1]s\n\n| x %[1]s |\n| --- |\n| x %[1]s |", inline))
	}

	for _, block := range everyBlock {
		within := func(first, rest string) string { return first + strings.ReplaceAll(block, "\n", "\n"+rest) }
		places := []string{block, within("> ", "> "), within("- ", "  "), within("3. ", "   "), within("- x\n\n  ", "  ")}
		answers = append(answers, strings.Join(places, "\n\nand\n\n"))
	}
	return answers
}

// ProseMirror silently drops what its schema lacks, so an edit in one place must leave all the rest as it was.
func checkEverythingSurvives(p editorPage) {
	var all strings.Builder
	for _, answer := range everyAnswer() {
		source := "Top\n\n" + answer
		page, obstacle := markdown.ToEditor(source, files.StaffPicturesBase)
		if obstacle != markdown.NoObstacle {
			p.t.Errorf("%q: got obstacle %q, want none", source, obstacle)
			continue
		}
		all.WriteString(page)

		want, _, err := markdown.FromEditor(strings.Replace(page, "Top", "xTop", 1))
		p.must(err)

		p.start(source)
		p.play("x")
		if got := p.source(); got != want {
			p.t.Errorf("%s:\n got %q\nwant %q", page, got, want)
		}
	}

	for tag := range strings.FieldsSeq("div br h2 h3 h4 hr blockquote pre ul ol li table tr td a b i del code img") {
		if !strings.Contains(all.String(), "<"+tag+">") && !strings.Contains(all.String(), "<"+tag+" ") {
			p.t.Errorf("no answer has <%s>", tag)
		}
	}
}
