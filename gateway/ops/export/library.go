// SPDX-License-Identifier: Apache-2.0

package export

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/savedreplyfile"
	"refdesk/gateway/format/sheet"
)

// WriteLibrary writes a ZIP archive of the library's data that actor may read: importable CSV
// files, the library profile, attachments and original emails. Times are in UTC.
func (x Exporter) WriteLibrary(ctx context.Context, actor desk.Actor, id string, w io.Writer) (t Tally, err error) {
	z := zip.NewWriter(w)
	var l *desk.Library
	buffered := map[string]*bytes.Buffer{"faqs.csv": {}, "replies.csv": {}, "people.csv": {}}
	err = x.Store.View(ctx, actor, func(rd desk.Reader) (err error) {
		l, err = rd.Library(id)
		if err != nil {
			return err
		}

		buffered["card.md"] = bytes.NewBufferString(l.Profile)
		buffered["synonyms.txt"] = bytes.NewBufferString(l.Synonyms)
		replies, err := rd.LibrarySavedReplies(id)
		return errors.Join(
			err,
			savedreplyfile.Write(buffered["replies.csv"], replies),
			x.writeFAQs(ctx, rd, id, buffered["faqs.csv"]),
			writePeople(rd, l, buffered["people.csv"]),
		)
	})
	if err != nil {
		return t, err
	}

	for name, content := range buffered {
		if err := addToZip(z, name, content); err != nil {
			return t, err
		}
	}

	questions, err := createEntry(z, "questions.csv")
	if err != nil {
		return t, err
	}
	own := func(department string) bool { return slices.Contains(l.Departments, department) }
	allTime := desk.StatsFilter{To: math.MaxInt64, Zone: time.UTC}
	if err := x.WriteQuestions(ctx, actor, allTime, own, false, questions); err != nil {
		return t, err
	}

	files, err := x.writeTable(ctx, actor, z, l, Chats, &t.Chats)
	if err != nil {
		return t, err
	}
	mails, err := x.writeTable(ctx, actor, z, l, Tickets, &t.Tickets)
	if err != nil {
		return t, err
	}

	err = errors.Join(x.copyFiles(ctx, z, append(files, mails...), &t), z.Close())
	return t, err
}

// writeTable adds a table of a library's chats or tickets to the archive, counts them, and returns
// their files.
func (x Exporter) writeTable(
	ctx context.Context, actor desk.Actor, z *zip.Writer, l *desk.Library, kind Kind, count *int,
) (files []archiveFile, err error) {
	w, err := createEntry(z, kind.Name+".csv")
	if err != nil {
		return nil, err
	}

	table := NewCSV(w, time.UTC)
	kind.read = withFiles(kind.read)
	for _, department := range l.Departments {
		filter := desk.StatsFilter{To: math.MaxInt64, Department: department}
		err = errors.Join(err, kind.Each(ctx, x.Store, actor, filter, func(c *Conversation) error {
			*count++
			files = append(files, c.attached...)
			return table.Write(c)
		}))
	}

	return files, errors.Join(err, table.End())
}

// writeFAQs writes a library's FAQs with their images embedded. It omits the library ID and the
// owners, so that any desk can import them.
func (x Exporter) writeFAQs(ctx context.Context, rd desk.Reader, library string, w io.Writer) error {
	var own []desk.FAQ
	for _, q := range rd.FAQs() {
		if q.Library == library {
			q.Library = ""
			q.Owner = ""
			own = append(own, *q)
		}
	}
	return WriteFAQs(ctx, rd, x.Files, w, own)
}

func writePeople(rd desk.Reader, l *desk.Library, w io.Writer) error {
	rows := [][]string{{"\ufeffAccount", "Name", "Public name", "E-mail", "Role", "Departments"}}
	for _, p := range rd.StaffList() {
		own := slices.DeleteFunc(slices.Clone(p.Departments), func(id string) bool { return !slices.Contains(l.Departments, id) })
		if l.Employs(p) && !p.Disabled {
			rows = append(rows, []string{
				p.Account, sheet.EscapeFormulas(p.Name), sheet.EscapeFormulas(p.PublicName), sheet.EscapeFormulas(p.Email),
				p.Role.String(), strings.Join(own, ", "),
			})
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
