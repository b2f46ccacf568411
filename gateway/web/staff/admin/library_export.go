// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/csv"
	"errors"
	"io"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/cannedfile"
	"refdesk/cluster/desk/faqfile"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/importer"
	"refdesk/gateway/web/staff/session"
)

// LibraryFile handles GET /libraries/{id}/export.zip.
func (p *Pages) LibraryFile(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	p.NoteExport(r.Context(), who, "library")
	download(w, l.ID+".zip", "application/zip")
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Hour)) // recorders in tests have none
	if _, err := (Export{Store: p.Store, Files: p.deps.Files}).WriteLibrary(r.Context(), who.Actor, l.ID, w); err != nil {
		p.abortExport(r, who, "library", err)
	}
	return nil
}

// WriteLibrary writes an archive of what is a library's, as far as the actor may read it: tables that the desk's imports read, the card, and the
// files and original e-mails of its chats and tickets. The times are in UTC.
func (x Export) WriteLibrary(ctx context.Context, actor desk.Actor, id string, w io.Writer) (t ExportTally, err error) {
	z := zip.NewWriter(w)
	var l *desk.Library
	small := map[string]*bytes.Buffer{"faqs.csv": {}, "replies.csv": {}, "people.csv": {}}
	err = x.Store.View(ctx, actor, func(rd desk.Reader) (err error) {
		if l, err = rd.Library(id); err != nil {
			return err
		}
		small["card.md"], small["synonyms.txt"] = bytes.NewBufferString(l.Card), bytes.NewBufferString(l.Synonyms)
		replies, err := rd.LibraryCanned(id)
		return errors.Join(err, cannedfile.Write(small["replies.csv"], replies), x.writeFAQs(ctx, rd, id, small["faqs.csv"]), writePeople(rd, l, small["people.csv"]))
	})
	if err != nil {
		return t, err
	}
	for name, content := range small {
		if err := archive(z, name, content); err != nil {
			return t, err
		}
	}
	files, err := x.writeTable(ctx, actor, z, l, exportedChats, &t.Chats)
	if err != nil {
		return t, err
	}
	mails, err := x.writeTable(ctx, actor, z, l, exportedTickets, &t.Tickets)
	if err != nil {
		return t, err
	}

	err = errors.Join(x.copyFiles(ctx, z, append(files, mails...), &t), z.Close())
	return t, err
}

// writeTable adds a table of a library's chats or tickets to the archive, counts them, and returns their files.
func (x Export) writeTable(ctx context.Context, actor desk.Actor, z *zip.Writer, l *desk.Library, kind conversationKind, count *int) (files []archived, err error) {
	w, err := z.Create(kind.name + ".csv")
	if err != nil {
		return nil, err
	}
	table := newConversationTable(w, time.UTC)
	kind.read = withFiles(kind.read)
	for _, department := range l.Departments {
		err = errors.Join(err, kind.each(ctx, x.Store, actor, desk.FiguresFilter{To: math.MaxInt64, Department: department}, func(c *conversation) error {
			*count++
			files = append(files, c.attached...)
			return table.write(c)
		}))
	}
	return files, errors.Join(err, table.end())
}

// writeFAQs writes a library's own FAQs with their pictures. They name no library, so that any desk takes them.
func (x Export) writeFAQs(ctx context.Context, rd desk.Reader, library string, w io.Writer) error {
	picture := func(id string) ([]byte, error) {
		f, err := session.Optional(rd.File(id))
		if f == nil || f.Gone() {
			return nil, err
		}
		content, _, err := x.Files.Open(ctx, f.Hash)
		if err != nil {
			return nil, err
		}
		defer func() { _ = content.Close() }()
		return io.ReadAll(content)
	}
	var own []desk.FAQ
	var err error
	for _, q := range rd.FAQs() {
		if q.Library == library && err == nil {
			q.Library = ""
			q.Answer, err = importer.EmbedPictures(q.Answer, picture)
			own = append(own, *q)
		}
	}
	return errors.Join(err, faqfile.WriteTable(w, own))
}

func writePeople(rd desk.Reader, l *desk.Library, w io.Writer) error {
	rows := [][]string{{"\ufeffAccount", "Name", "Public name", "E-mail", "Role", "Departments"}}
	for _, p := range colleaguesOf(rd, l) {
		own := slices.DeleteFunc(p.Departments, func(id string) bool { return !slices.Contains(l.Departments, id) })
		if !p.Disabled {
			rows = append(rows, []string{p.Account, sheet.Plain(p.Name), sheet.Plain(p.PublicName), sheet.Plain(p.Email), p.Role.String(), strings.Join(own, ", ")})
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
