// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/safelink"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/internal/htmltext"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/format/slugify"
)

// tableKind returns the sheet options for FAQ tables.
func tableKind(overrides sheet.Overrides) sheet.TableKind {
	return sheet.TableKind{
		Bytes:     MaxFile,
		Large:     "split it",
		Lines:     5000,
		Overrides: overrides,
		Names:     Headings(),
		Prefixes:  []string{"faq", "kb", "knowledge", "article", "entry", "page"},

		HasColumns: func(t *sheet.Table) bool {
			detectFallbacks(t)
			return missingField(t) == ""
		},
	}
}

// Headings returns the recognised column headings for each field, including those of LibAnswers,
// Zendesk and WordPress, and translations.
func Headings() sheet.Headings {
	return sheet.Headings{
		"question": "question questions frage pregunta | title posttitle articletitle titre titel " +
			"titulo | subject sujet betreff asunto | faq",
		"answer": "answer answers response antwort respuesta reponse | body content text postcontent " +
			"articlebody htmlbody inhalt contenu contenido texte texto solution losung solucion | " +
			"description",
		"short answer": "shortanswer kurzantwort reponsecourte respuestacorta",
		"also": "also keywords variations alternatives otherwordings alternativephrasings stichworte " +
			"schlagworter palabrasclave motscles",
		"topics": "topics topic tags category categories section group groups faqcategory faqcategories " +
			"faqtags posttags postcategories thema themen kategorie temas categoria categorias " +
			"sujets categorie | groupname folder foldername labelnames rubrique tema",
		"slug":     "slug shortname friendlyurl postname | permalink",
		"id":       "id faqid articleid postid questionid oldid originalid",
		"url":      "url htmlurl publicurl link oldurl originalurl",
		"language": "language lang locale sprache idioma langue",
		"library":  "library branch bibliothek biblioteca bibliotheque",
		"views":    "views hits viewcount totalviews pageviews timesviewed aufrufe vistas vues",
		"state": "state status poststatus publishstatus publicationstatus articlestatus faqstatus " +
			"workflow workflowstate zustand estado etat statut | visibility visibleto visibleby " +
			"foldervisibility audience access accesslevel privacy grouptype sichtbarkeit " +
			"sichtbarfur zugriff visibilite acces visibilidad acceso",
		"public": "published publishedat publish public visible visibleinpkb isfaq active enabled live " +
			"approved valid veroffentlicht offentlich sichtbar aktiv freigegeben publie publiee " +
			"actif publicado publicada publico activo validid validity gultig gultigkeit " +
			"validite validez",
		"visible from": "begindate validfrom visiblefrom visiblesince publishfrom publishon gultigab " +
			"sichtbarab sichtbarseit visibledepuis visibledesde embargo embargountil embargodate " +
			"publishup releasedate golivedate",
		"visible until": "enddate validto validuntil visibleuntil expires expiresat expirydate expirationdate " +
			"unpublishon gultigbis sichtbarbis ablaufdatum visiblejusqua visiblejusquau " +
			"visiblehasta publishdown",
		"draft": "draft private internal internalonly staffonly agentsonly hidden unpublished " +
			"restricted restrictedto restrictions confidential archived archivedat deleted " +
			"deletedat disabled loginrequired usersegment usersegments usersegmentid " +
			"usersegmentids password postpassword entwurf intern privat versteckt archiviert " +
			"brouillon interne prive masque borrador interno privado oculto canread cannotread " +
			"canreadusercriteria cannotreadusercriteria",
		"label":          "label labels",
		"owner":          "",
		reviewField:      "",
		sheet.GroupField: "",
	}
}

// These headings are used only if a file has no proper question or answer column.
var (
	fallbackQuestion = lazyregexp.New(`^(?:(?:article|faq|page)?name|shortdescription|headline|q|question(?:text|title))$`)
	fallbackAnswer   = lazyregexp.New(`^(?:fulltext|resolution|html|a|(?:answer|body|content)(?:text|html|body))$`)
)

// detectFallbacks maps the columns that stand in for a missing question or answer.
func detectFallbacks(rows *sheet.Table) {
	rows.Detect(func(heading, _ string) string {
		switch {
		case fallbackQuestion().MatchString(heading) && !rows.Has("question"):
			return "question"
		case fallbackAnswer().MatchString(heading) && !rows.Has("answer"):
			return "answer"
		case heading == "introtext": // Joomla's text before "Read more"
			return "short answer"
		}
		return ""
	})
}

// missingField returns the first required field that has no column, or "".
func missingField(rows *sheet.Table) string {
	switch {
	case !rows.Has("question"):
		return "question"
	case !rows.Has("answer", "short answer"):
		return "answer"
	}
	return ""
}

// Table holds the parsed FAQs and the import report.
type Table struct {
	sheet.Report
	FAQs []desk.FAQ

	// Held has the slugs of the FAQs that are drafts only because a value is not mapped.
	Held map[string]bool

	Sources []Source // one for each of FAQs
}

// Source describes how a file gives an FAQ.
type Source struct {
	Line  int
	Name  string // the slug before it was numbered to make it unique within the file
	Plain bool   // the answer is neither HTML nor known to be Markdown

	// These report which optional fields the file has. The FAQ has defaults for the others.
	HasSlug, HasAlso, HasTopics, HasLanguage, HasState bool
}

// readTable parses a table with one FAQ per row. HTML answers become Markdown, and list cells are
// split at semicolons, pipes and newlines. Invalid rows are skipped and reported. On error, the
// returned Table still describes any columns found.
func readTable(r io.Reader, o Options) (*Table, error) {
	rows, err := sheet.Read(r, tableKind(o.Overrides))
	if err != nil {
		return &Table{}, err
	}

	detectFallbacks(rows)
	detectReviewColumns(rows)

	if err := rows.CheckDateColumns("visible from", "visible until"); err != nil {
		return &Table{Report: rows.Report()}, err
	}

	t := &Table{Held: map[string]bool{}}
	m := newMapper(rows, o, &t.Report)
	if need := missingField(rows); need != "" {
		t.MissingField = need
		return t, fmt.Errorf("there is no column %q; the headings are %.300q", need, rows.Heads)
	}

	t.noteLinkColumn(rows, o.Overrides)

	shortcodes := isWordPressExport(rows.Heads)
	slugs := newFileSlugs()
	var imported []sheet.RowPosition

	for {
		row, ok := rows.Next()
		if err := t.CheckSkipLimit(); err != nil || !ok {
			rows.AskAboutHidden(&t.Report, imported)
			if !m.ownExport {
				t.noteCommaTopics()
			}
			return t, err
		}
		if !row.Whole {
			t.Skip(row.Line, "%s", row.Defect())
			continue
		}

		faq := t.parseRow(row, shortcodes)
		visibility := m.stateOf(row, faq.Question)
		faq.State = visibility.state
		faq.Owner = m.owners.Account(m.values, row, "owner")
		source := Source{
			Line:        row.Line,
			Name:        cmp.Or(faq.Slug, slugify.Slug(faq.Question)),
			Plain:       !m.ownExport && strings.HasSuffix(faq.Answer, row.Text("answer")) && !htmltext.IsHTML(row.Text("short answer")),
			HasSlug:     faq.Slug != "",
			HasAlso:     rows.Has("also"),
			HasTopics:   rows.Has("topics"),
			HasLanguage: rows.Has("language"),
			HasState:    visibility.explicit,
		}

		faq.Slug = source.Name
		err := validate(&faq)
		if err == nil {
			err = slugs.assign(&faq, source.HasSlug)
		}
		if err != nil {
			t.Skip(row.Line, "%s", err)
			continue
		}

		t.Held[faq.Slug] = visibility.held
		t.FAQs = append(t.FAQs, faq)
		t.Sources = append(t.Sources, source)
		imported = append(imported, row.Position)
	}
}

// parseRow converts a row to an FAQ, removing WordPress shortcodes if requested.
func (t *Table) parseRow(row sheet.Row, shortcodes bool) desk.FAQ {
	answer := row.Text("answer")
	var shortcodeWarnings []string
	if shortcodes {
		answer, shortcodeWarnings = withoutShortcodes(answer)
	}

	question, questionWarnings := htmltext.Text(row.Text("question"))
	answer, answerWarnings := htmltext.Markdown(answer, pageURL(row))
	short, shortWarnings := htmltext.Markdown(row.Text("short answer"), pageURL(row))
	if short != answer && !strings.HasPrefix(answer, short+" ") && short != "" {
		answer = strings.TrimSpace(short + "\n\n" + answer)
	}

	for _, warning := range slices.Concat(questionWarnings, shortcodeWarnings, shortWarnings, answerWarnings) {
		t.Warn(row.Line, "%s", warning)
	}

	faq := desk.FAQ{
		Question: textutil.Clean(question),
		Answer:   answer,
		Also:     splitList(row.Text("also"), ";|\n"),
		Topics:   splitList(row.Text("topics"), ";|\n"),
		Slug:     parseSlug(row.Cell("slug")),
		Language: row.Cell("language"),
		Library:  row.Cell("library"),
	}

	t.readOrigin(row, &faq)
	t.readReviewDate(row, &faq)

	digits := strings.NewReplacer(",", "", ".", "", " ", "").Replace(row.Cell("views"))
	if views, err := strconv.ParseUint(digits, 10, 32); err == nil {
		faq.Views = views
	} else if digits != "" {
		t.Warn(row.Line, "«%.60s» is not a number of views and was ignored", row.Cell("views"))
	}

	return faq
}

// pageURL returns the URL at which the other system published a row's FAQ, or "".
func pageURL(row sheet.Row) string {
	for _, field := range []string{"url", "slug"} {
		for _, cell := range row.Cells(field) {
			if strings.HasPrefix(cell, "http") {
				return cell
			}
		}
	}
	return ""
}

// WriteTable exports FAQs as CSV that Read accepts, escaped against CSV injection. It adds a
// library column if any FAQ belongs to a library, and then the owner and review date if any has one.
// It unwraps Safe Links.
func WriteTable(w io.Writer, faqs []desk.FAQ) error {
	out := csv.NewWriter(w)
	head := []string{"question", "answer", "also", "topics", "slug", "language", "state"}
	libraries := slices.ContainsFunc(faqs, func(faq desk.FAQ) bool { return faq.Library != "" })
	if libraries {
		head = append(head, "library")
	}

	reviews := slices.ContainsFunc(faqs, func(faq desk.FAQ) bool { return faq.Owner != "" || faq.ReviewDue != 0 })
	if reviews {
		head = append(head, "owner", reviewField)
	}

	_ = out.Write(head) // checked through out.Error below
	for _, faq := range faqs {
		row := []string{
			faq.Question, safelink.Unwrap(faq.Answer), strings.Join(faq.Also, "; "), strings.Join(faq.Topics, "; "),
			faq.Slug, faq.Language, string(faq.State),
		}
		if libraries {
			row = append(row, faq.Library)
		}
		if reviews {
			row = append(row, faq.Owner, formatReviewDate(faq.ReviewDue))
		}
		for i, cell := range row {
			row[i] = sheet.EscapeFormulas(cell)
		}
		_ = out.Write(row)
	}

	out.Flush()
	return out.Error()
}
