// SPDX-License-Identifier: Apache-2.0

// Package faqfile reads and writes files of FAQs, in refdesk's own text format and as the tables that
// other systems export.
//
// The text format has a "# " heading for each question, then the optional metadata lines "also: …;
// …", "topics: …; …", "slug: …", "language: …", "library: …" and "state: …", then the answer in
// Markdown. An answer line that looks like a heading is escaped with a leading space.
package faqfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/format/slugify"
)

// MaxFile is the maximum file size in bytes.
const MaxFile = 16 << 20

// Read parses the text format if the file starts with a "# " heading, and a table otherwise or if
// o.Table is set. An empty text file is valid, since a desk without FAQs exports one.
func Read(r io.Reader, o Options) (*Table, error) {
	data, err := tableKind(nil).ReadAll(r)
	if err != nil || (len(data) == 0 && !o.Table) {
		return &Table{}, err
	}

	if !o.Table { // readTable reports a file that can't be decoded
		if text, decoding, err := sheet.Decode(data, o.Overrides.Encoding()); err == nil && isQuestion(strings.TrimSpace(text)) {
			t := &Table{}
			decoding.Describe(&t.Report)
			return t, t.readText(text)
		}
	}

	t, err := readTable(bytes.NewBuffer(data), o)
	if err != nil && !o.Table && len(t.Columns) > 0 && len(t.FAQs)+t.Skipped == 0 {
		err = fmt.Errorf("%w; a text file must start with a question, such as \"# How many books can I borrow?\"", err)
	}
	return t, err
}

// ReadText parses the text format in UTF-8. Errors include the line number.
func ReadText(r io.Reader) ([]desk.FAQ, error) {
	data, err := tableKind(nil).ReadAll(r)
	if err != nil {
		return nil, err
	}

	text, _, err := sheet.Decode(data, "")
	if err != nil {
		return nil, err
	}

	var t Table
	if err := t.readText(text); err != nil {
		return nil, err
	}
	return t.FAQs, nil
}

func (t *Table) readText(text string) error {
	slugs := map[string]string{} // slug → question
	var faq *desk.FAQ
	inMetadata := false
	var source Source
	var answer strings.Builder

	finish := func() error {
		if faq == nil {
			return nil
		}

		faq.Answer = strings.TrimSpace(answer.String())
		answer.Reset()
		source.HasSlug = faq.Slug != ""
		faq.Slug = cmp.Or(faq.Slug, slugify.Slug(faq.Question))
		source.Name = faq.Slug
		t.FAQs = append(t.FAQs, *faq)
		t.Sources = append(t.Sources, source)

		if err := validate(faq); err != nil {
			return fmt.Errorf("line %d: %w", source.Line, err)
		}
		if other, taken := slugs[faq.Slug]; taken {
			return fmt.Errorf(
				"line %d: «%.80s» and «%.80s» would have the same page, %s; give one of them a slug of its own",
				source.Line, other, faq.Question, faq.Slug)
		}

		slugs[faq.Slug] = faq.Question
		return nil
	}

	n := 0
	for line := range strings.Lines(text) {
		n++
		line = strings.TrimRight(line, "\n")
		if isQuestion(line) {
			if err := finish(); err != nil {
				return err
			}
			if line[1] != ' ' { // a pasted no-break space; normalize the rest of the line too
				line = textutil.Clean(line)
			}

			faq = &desk.FAQ{Question: strings.TrimSpace(line[1:]), State: desk.FAQPublished}
			inMetadata = true
			source = Source{Line: n}
			continue
		}

		if faq == nil {
			if strings.TrimSpace(line) != "" {
				return fmt.Errorf("line %d: expected a question first, such as \"# How many books can I borrow?\"", n)
			}
			continue
		}

		inMetadata = inMetadata && parseMetadata(faq, &source, line)
		if !inMetadata {
			answer.WriteString(unescapeLine(line))
			answer.WriteByte('\n')
		}
	}

	if err := finish(); err != nil {
		return err
	}

	t.noteNestedQuestions()
	t.noteCommaTopics()
	return nil
}

// isQuestion reports whether a line is a heading. It accepts a no-break space after the #, as
// pasted from word processors and web pages.
func isQuestion(line string) bool {
	return strings.HasPrefix(line, "# ") || strings.HasPrefix(line, "#\u00a0")
}

// parseMetadata applies a "name: value" line to faq and reports whether the name is known, ignoring
// case.
func parseMetadata(faq *desk.FAQ, source *Source, line string) bool {
	name, value, _ := strings.Cut(line, ":")
	value = strings.TrimSpace(value)
	switch strings.ToLower(strings.TrimSpace(name)) {
	case "also":
		source.HasAlso = true
		faq.Also = splitList(value, ";")
	case "topics":
		source.HasTopics = true
		faq.Topics = splitList(value, ";")
	case "slug":
		faq.Slug = value
	case "language":
		source.HasLanguage = true
		faq.Language = value
	case "library":
		faq.Library = value
	case "state":
		source.HasState = true
		if isStaffOnly(value) {
			faq.State = desk.FAQStaffOnly
		} else if faq.State != desk.FAQDraft && faq.State != desk.FAQStaffOnly {
			faq.State = desk.FAQState(strings.ToLower(value))
		}
	case "status", "visibility":
		if !draftStates.Has(value) && !restrictedLabels.Has(value) {
			return false
		}
		source.HasState = true
		faq.State = desk.FAQDraft
	case "draft", "internal", "private":
		if yes, _ := sheet.Bool(value); !yes {
			return false
		}
		source.HasState = true
		faq.State = desk.FAQDraft
	default:
		return false
	}

	return true
}

// unescapeLine is the inverse of escapeLine.
func unescapeLine(line string) string {
	if rest := strings.TrimLeft(line, " "); isQuestion(rest) && rest != line {
		return line[1:]
	}
	return line
}

// escapeLine indents an answer line that would otherwise parse as a heading.
func escapeLine(line string) string {
	if isQuestion(strings.TrimLeft(line, " ")) {
		return " " + line
	}
	return line
}

// splitList splits s at any of the separators, trimming the items and dropping empty ones.
func splitList(s, separators string) (out []string) {
	for w := range strings.FieldsFuncSeq(s, func(r rune) bool { return strings.ContainsRune(separators, r) }) {
		w = strings.TrimSpace(w)
		if w != "" {
			out = append(out, w)
		}
	}
	return out
}

// WriteText writes FAQs in the format that ReadText parses. It unwraps Safe Links.
func WriteText(w io.Writer, faqs []desk.FAQ) error {
	var b bytes.Buffer
	for i, faq := range faqs {
		if i > 0 {
			b.WriteString("\n")
		}

		fmt.Fprintf(&b, "# %s\n", faq.Question)
		for _, h := range []struct{ name, value string }{
			{"also", strings.Join(faq.Also, "; ")},
			{"topics", strings.Join(faq.Topics, "; ")},
			{"slug", faq.Slug},
			{"language", faq.Language},
			{"library", faq.Library},
			{"state", string(faq.State)},
		} {
			if h.value != "" {
				fmt.Fprintf(&b, "%s: %s\n", h.name, h.value)
			}
		}

		b.WriteString("\n")
		for line := range strings.SplitSeq(strings.TrimSpace(safelink.Unwrap(faq.Answer)), "\n") {
			b.WriteString(escapeLine(line) + "\n")
		}
	}

	_, err := w.Write(b.Bytes())
	return err
}

// validate checks an FAQ's required fields and state.
func validate(faq *desk.FAQ) error {
	switch {
	case faq.Question == "":
		return errors.New("there is no question")
	case faq.Answer == "":
		return fmt.Errorf("«%.80s» has no answer", faq.Question)
	case faq.Slug == "":
		return fmt.Errorf("«%.80s» needs a short name for its URL; add a slug column or the line \"slug: some-name\"",
			faq.Question)
	case faq.State != desk.FAQDraft && faq.State != desk.FAQPublished && faq.State != desk.FAQStaffOnly:
		return fmt.Errorf("«%.80s» has the status %q; use draft or published, or staff-only", faq.Question, faq.State)
	}
	return nil
}
