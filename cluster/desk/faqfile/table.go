// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"encoding/csv"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/JohannesKaufmann/html-to-markdown/v2/converter"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/base"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/commonmark"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/table"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// tableKind returns the sheet options for FAQ tables.
func tableKind(given sheet.Given) sheet.Kind {
	return sheet.Kind{Bytes: MaxFile, Large: "split it", Lines: 5000, Given: given, Names: Names()}
}

// Names returns the recognised column headings for each field, including those of LibAnswers,
// Zendesk and WordPress, and translations.
func Names() sheet.Names {
	return sheet.Names{
		"question": "question questions title faq posttitle articletitle frage pregunta titre titel titulo",
		"answer":   "answer answers response body content text postcontent articlebody antwort respuesta reponse",
		"also":     "also keywords variations alternatives otherwordings stichworte palabrasclave motscles",
		"topics":   "topics topic tags category categories section group groups faqcategory faqcategories faqtags posttags postcategories thema themen kategorie temas categoria categorias sujets categorie",
		"slug":     "slug shortname friendlyurl postname permalink",
		"language": "language lang locale sprache idioma langue",
		"library":  "library branch bibliothek biblioteca bibliotheque",
		"views":    "views hits viewcount totalviews pageviews timesviewed aufrufe vistas vues",
		"state":    "state status published visibility poststatus zustand estado etat",
	}
}

// Table holds the parsed FAQs and the import report.
type Table struct {
	sheet.Report
	FAQs []desk.FAQ
}

// ReadTable parses a table with one FAQ per row. HTML answers become Markdown, and list cells are
// split at semicolons, pipes and newlines. Invalid rows are skipped and reported. On error, the
// returned Table still describes any columns found.
func ReadTable(r io.Reader, given sheet.Given) (*Table, error) {
	rows, err := sheet.Read(r, tableKind(given))
	if err != nil {
		return &Table{}, err
	}

	t := &Table{Report: rows.Report()}
	for _, need := range []string{"question", "answer"} {
		if !rows.Has(need) {
			return t, fmt.Errorf("there is no column %q; the headings are %.300q", need, rows.Heads)
		}
	}

	shortcodes := isWordPressExport(rows.Heads)
	slugs := map[string]string{}     // slug → question
	libraries := map[string]string{} // slug → library; two libraries may have the same question
	last := map[string]int{}         // slug → last numeric suffix used to make it unique

	for {
		row, ok := rows.Next()
		if err := t.GiveUp(); err != nil || !ok {
			return t, err
		}
		if !row.Whole {
			t.Skip(row.Line, "its quotation marks don't match")
			continue
		}

		faq := t.parseRow(row, shortcodes)
		given := faq.Slug != ""
		if !given {
			faq.Slug = Slug(faq.Question)
		}
		if err := validate(&faq); err != nil {
			t.Skip(row.Line, "%s", err)
			continue
		}

		other, taken := slugs[faq.Slug]
		sameFAQ := other == faq.Question && libraries[faq.Slug] == faq.Library
		if taken && (given || sameFAQ) {
			t.Skip(row.Line, "«%.80s» has the same short name as «%.80s»", faq.Question, other)
			continue
		}

		for slug := faq.Slug; slugs[faq.Slug] != ""; {
			last[slug] = max(last[slug]+1, 2)
			faq.Slug = fmt.Sprint(slug, "-", last[slug])
		}

		slugs[faq.Slug] = faq.Question
		libraries[faq.Slug] = faq.Library
		t.FAQs = append(t.FAQs, faq)
	}
}

// parseRow converts a row to an FAQ, removing WordPress shortcodes if requested.
func (t *Table) parseRow(row sheet.Row, shortcodes bool) desk.FAQ {
	answer := row.Text("answer")
	if shortcodes {
		answer = withoutShortcodes(answer)
	}

	faq := desk.FAQ{
		Question: sheet.Clean(stripTags(row.Text("question"))),
		Answer:   Markdown(answer),
		Also:     splitList(row.Text("also"), ";|\n"),
		Topics:   splitList(row.Text("topics"), ";|\n"),
		Slug:     parseSlug(row.Cell("slug")),
		Language: row.Cell("language"),
		Library:  row.Cell("library"),
	}

	digits := strings.NewReplacer(",", "", ".", "", " ", "").Replace(row.Cell("views"))
	if views, err := strconv.ParseUint(digits, 10, 32); err == nil {
		faq.Views = views
	}

	known := false
	faq.State, known = parseState(row.Cell("state"))
	if !known {
		t.Note(row.Line, "«%.80s» has the state «%.40s», which isn't known here; it is a draft",
			faq.Question, row.Cell("state"))
	}
	return faq
}

// parseState maps a status cell to an FAQ state. An empty cell means published, and an unknown
// value draft.
func parseState(word string) (s desk.FAQState, known bool) {
	switch sheet.Key(word) {
	case "", "published", "publish", "public", "publiclyvisible", "visible", "active", "live", "online",
		"yes", "1", "true", "x", "veroffentlicht", "offentlich", "ja",
		"publicado", "publicada", "publico", "publica", "si", "publie", "publiee", "oui":
		return desk.FAQPublished, true
	case "draft", "drafts", "private", "internal", "unpublished", "notpublished", "pending", "inreview",
		"future", "scheduled", "trash", "bin", "deleted", "archived", "hidden", "inactive",
		"offline", "no", "0", "false", "entwurf", "intern", "nein", "borrador", "interno", "brouillon", "interne", "non":
		return desk.FAQDraft, true
	}
	return desk.FAQDraft, false
}

// htmlTag matches the common tags that identify an answer as HTML.
var htmlTag = regexp.MustCompile(`(?i)</?(p|br|div|span|ul|ol|li|a|b|i|u|strong|em|h[1-6]|table|img|blockquote)(\s[^>]*)?/?>`)

// Limits for HTML conversion. A longer answer could not be stored, and the converter rescans the
// remaining text at every "[".
const (
	maxHTML     = 16 * desk.MaxBody
	maxBrackets = 300
)

// Markdown converts an HTML answer to Markdown, keeping images and links. Other text is returned
// unchanged.
func Markdown(answer string) string {
	if !htmlTag.MatchString(answer) {
		return answer
	}
	if len(answer) > maxHTML || strings.Count(answer, "[") > maxBrackets {
		return strings.TrimSpace(stripTags(answer))
	}

	plugins := converter.WithPlugins(base.NewBasePlugin(), commonmark.NewCommonmarkPlugin(), table.NewTablePlugin())
	text, err := converter.NewConverter(plugins).ConvertString(answer)
	if err != nil {
		return answer
	}
	return strings.TrimSpace(text)
}

// stripTags removes HTML tags and decodes entities.
func stripTags(line string) string {
	return html.UnescapeString(htmlTag.ReplaceAllString(line, " "))
}

// WriteTable exports FAQs as CSV that ReadTable accepts, escaped against CSV injection. It adds a
// library column if any FAQ belongs to a library.
func WriteTable(w io.Writer, faqs []desk.FAQ) error {
	out := csv.NewWriter(w)
	head := []string{"question", "answer", "also", "topics", "slug", "language", "state"}
	libraries := slices.ContainsFunc(faqs, func(faq desk.FAQ) bool { return faq.Library != "" })
	if libraries {
		head = append(head, "library")
	}

	_ = out.Write(head) // checked through out.Error below
	for _, faq := range faqs {
		row := []string{
			faq.Question, faq.Answer, strings.Join(faq.Also, "; "), strings.Join(faq.Topics, "; "),
			faq.Slug, faq.Language, string(faq.State),
		}
		if libraries {
			row = append(row, faq.Library)
		}
		for i, cell := range row {
			row[i] = sheet.EscapeFormulas(cell)
		}
		_ = out.Write(row)
	}

	out.Flush()
	return out.Error()
}
