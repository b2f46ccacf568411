// SPDX-License-Identifier: Apache-2.0

// Package savedreplyfile imports saved replies from the spreadsheet exports of other help desks, and
// exports them as CSV.
package savedreplyfile

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/format/internal/htmltext"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/format/slugify"
)

// MaxFile is the maximum file size in bytes.
const MaxFile = 4 << 20

// Headings returns the recognised column headings for each field.
func Headings() sheet.Headings {
	return sheet.Headings{
		"name": "name title shortcut shortname keyword label titel nombre nom titre 名称 标题 | shortcode " +
			"macroname templatename subject titulo atajo raccourci intitule kurzel bezeichnung",
		"text": "text reply response answer body message content macro antwort respuesta reponse " +
			"texte texto 内容 文本 回复 | contenthtml html messagetext cannedresponse cannedmessage " +
			"savedreply nachricht inhalt textbaustein contenu mensaje contenido",
	}
}

// Table is the result of Read.
type Table struct {
	sheet.Report
	Replies []desk.SavedReply // shared replies, with unique names
}

// ownerHeading names an informational column that Write adds and Read ignores.
const ownerHeading = "For"

// Read parses a table with a name and a text in each row. It converts names to slugs and HTML to
// plain text. On error, the returned Table still describes any columns found.
func Read(r io.Reader, overrides sheet.Overrides) (*Table, error) {
	rows, err := sheet.Read(r, sheet.TableKind{
		Bytes:     MaxFile,
		Large:     "split it",
		Lines:     200,
		Overrides: overrides,
		Names:     Headings(),
		Prefixes:  strings.Fields("canned saved quick response reply message macro template snippet"),

		HasColumns: func(t *sheet.Table) bool { return t.Has("name") && t.Has("text") },
	})
	if err != nil {
		return &Table{}, err
	}

	t := &Table{Report: rows.Report()}
	t.Unread = slices.DeleteFunc(t.Unread, func(h string) bool { return h == ownerHeading })
	for _, field := range []string{"name", "text"} {
		if !rows.Has(field) {
			t.MissingField = field
			return t, rows.Missing(field, "each reply needs a name and a text, but the "+field+" column is missing")
		}
	}

	rows.WarnOfDiscarded(&t.Report)

	var imported []sheet.RowPosition
	texts := map[string]string{}
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := t.CheckSkipLimit(); err != nil {
			return t, err
		}

		savedReply, err := t.parseReply(row)
		if err == nil && texts[savedReply.Name] == savedReply.Text {
			err = fmt.Errorf("«%s» is in the file twice", savedReply.Name)
		}

		// Other systems allow duplicate names, so add a numeric suffix.
		for n, name := 2, savedReply.Name; err == nil && texts[savedReply.Name] != ""; n++ {
			savedReply.Name = fmt.Sprint(name, "-", n)
		}

		if err == nil && len(t.Replies) == desk.MaxSavedReplies {
			return t, fmt.Errorf(
				"there are more than %d replies in the file, which is the limit; remove some",
				desk.MaxSavedReplies)
		}
		if err != nil {
			t.Skip(row.Line, "%s", err)
			continue
		}

		texts[savedReply.Name] = savedReply.Text
		t.Replies = append(t.Replies, savedReply)
		imported = append(imported, row.Position)
	}

	rows.AskAboutHidden(&t.Report, imported)
	if len(t.Replies) == 0 {
		return t, t.NoRowsError("the file has no replies to import")
	}
	return t, nil
}

// validName matches a name that needs no conversion to a slug.
var validName = regexp.MustCompile(`^[a-z0-9._-]{1,60}$`)

// parseReply parses and validates one row.
func (t *Table) parseReply(row sheet.Row) (desk.SavedReply, error) {
	text, warnings := htmltext.Text(row.Text("text"))
	for _, warning := range warnings {
		t.Warn(row.Line, "%s", warning)
	}

	savedReply := desk.SavedReply{
		Name: strings.ToLower(row.Cell("name")),
		Text: safelink.Unwrap(text),
	}
	if !validName.MatchString(savedReply.Name) {
		savedReply.Name = slugify.Slug(savedReply.Name)
	}

	switch length := utf8.RuneCountInString(savedReply.Text); {
	case !row.Whole:
		return savedReply, errors.New(row.Defect())
	case savedReply.Name == "" && savedReply.Text == "":
		return savedReply, errors.New("it has neither a name nor a text")
	case savedReply.Name == "":
		return savedReply, errors.New("it has no name")
	case length == 0:
		return savedReply, fmt.Errorf("«%s» has no text", savedReply.Name)
	case length > desk.MaxText:
		return savedReply, fmt.Errorf("«%s» has %d characters; the limit is %d", savedReply.Name, length, desk.MaxText)
	}

	return savedReply, nil
}

// Write exports replies as CSV that Read accepts. Cells are escaped against CSV injection, and
// Safe Links are unwrapped.
func Write(w io.Writer, replies []*desk.SavedReply) error {
	out := csv.NewWriter(w)
	_ = out.Write([]string{"\ufeffName", "Text", ownerHeading}) // checked through out.Error below
	for _, savedReply := range replies {
		owner := "everybody"
		if savedReply.Owner != "" {
			owner = "me"
		}

		text := safelink.Unwrap(savedReply.Text)
		_ = out.Write([]string{sheet.EscapeFormulas(savedReply.Name), sheet.EscapeFormulas(text), owner})
	}

	out.Flush()
	return out.Error()
}
