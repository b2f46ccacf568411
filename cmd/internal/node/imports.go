// SPDX-License-Identifier: Apache-2.0

package node

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/importer"
)

// ImportArgs are the arguments of "import": the file, and how to read it.
type ImportArgs struct {
	Upload     string // the file, see UploadPart
	Name       string
	Kind       desk.ImportKind
	Holds      desk.ImportKind // chats or tickets; "" = whatever it looks like
	Columns    sheet.Given
	Department string // of chats and tickets that name none of the desk's; "" = the default department
	Library    string // of patrons; "" = the whole desk
	DayFirst   bool
	MonthFirst bool
	Table      bool // FAQs: it is a table, whatever it begins with
	Try        bool // change nothing
}

// ImportResult says how a file was understood, and what the import has done.
type ImportResult struct {
	sheet.Report
	Summary string
	First   []string // what is new or changed
	Changes int      // how much is
	Undo    bool     // it can be undone
}

// ImportNames returns what the columns of a kind of file can hold.
func ImportNames(kind desk.ImportKind) sheet.Names { return importer.KindOf(kind).Names }

// MaxImport returns the size of the largest file of a kind, in bytes.
func MaxImport(kind desk.ImportKind) int64 { return importer.KindOf(kind).MaxFile }

// file returns the data as a file to import.
func (a ImportArgs) file(data []byte) *importer.File {
	f := &importer.File{Body: bytes.NewBuffer(data), Table: a.Table, Library: strings.ToLower(a.Library), Import: desk.Import{
		ID: importer.NewID(time.Now()), Kind: a.Holds, Name: a.Name, DayFirst: a.DayFirst, MonthFirst: a.MonthFirst, At: desk.At(time.Now()),
	}}
	for heading, holds := range a.Columns {
		f.Columns = append(f.Columns, desk.Field{Name: heading, Value: holds})
	}
	if a.Department != "" {
		f.Departments = []desk.Field{{Value: a.Department}}
	}
	return f
}

// importResult summarises a plan, short enough for the admin socket.
func importResult(p *importer.Plan) ImportResult {
	r := ImportResult{Report: p.Report, Summary: p.Summary(), Changes: p.New + p.Changed, Undo: p.Undo}
	shown := min(len(r.Remarks), shownRemarks)
	r.Remarks, r.More = r.Remarks[:shown], r.More+len(r.Remarks)-shown
	for _, row := range p.Rows {
		cells := slices.DeleteFunc(slices.Clone(row.Cells[1:]), func(c string) bool { return c == "" })
		r.First = append(r.First, row.Cells[0]+": "+strings.ReplaceAll(strings.Join(cells, ", "), "\n", " "))
	}
	return r
}

// shownRemarks limits the remarks in an ImportResult.
const shownRemarks = 100

// importFile imports an uploaded file.
func (n *Node) importFile(ctx context.Context, a ImportArgs, report progress) (r ImportResult, err error) {
	data, err := n.upload.take(a.Upload)
	if err != nil {
		return r, err
	}
	report("read the file", 0, 0)
	d, f := n.importDesk(), a.file(data)
	if a.Kind == desk.ImportedChats && !a.Try { // the leading node reads it again
		if f.File, _, err = n.store.Files.Put(ctx, bytes.NewReader(data), MaxImport(a.Kind)); err != nil {
			return r, err
		}
	}
	p, err := d.Read(ctx, a.Kind, f)
	if _, ok := errors.AsType[*rota.AmbiguousDates](err); ok {
		err = fmt.Errorf("%w; say which with --dates day or --dates month", err)
	}
	if err != nil || a.Try {
		return importResult(p), err
	}
	report("import it", 0, 0)
	err = p.Apply(ctx, d, func(done, of int) { report("import it", done, of) })
	if err == nil && a.Kind == desk.ImportedChats {
		var i *desk.Import
		if i, err = n.awaitImport(ctx, f.ID, report); err != nil {
			return r, err
		}
		if i.Failed != "" {
			err = errors.New(i.Failed)
		}
		p.New, p.Skipped = int(i.Done), int(i.Left)
	}
	return importResult(p), err
}

// importDesk returns the desk with the rights of the local administrator.
func (n *Node) importDesk() *importer.Desk {
	return &importer.Desk{Store: n.store, Actor: adminActor(), Do: n.manager().Do, Patrons: n.directory, Files: n.store.Files}
}

// awaitImport waits until the desk is done with an import of chats or tickets.
func (n *Node) awaitImport(ctx context.Context, id string, report progress) (*desk.Import, error) {
	for {
		i, err := desk.Read(ctx, n.store, adminActor(), func(r desk.Reader) (*desk.Import, error) { return r.Import(id) })
		if err != nil || i.State == desk.ImportDone {
			return i, err
		}
		what := "import it"
		if i.State == desk.ImportUndoing {
			what = "undo it"
		}
		report(what, int(max(i.Done, i.Passed)), int(i.Count))
		if !lifetime.Sleep(ctx, pollEvery) {
			return i, ctx.Err()
		}
	}
}

// UndoArgs are the arguments of "import undo".
type UndoArgs struct{ Kind desk.ImportKind }

// undoImport undoes the last import of a kind.
func (n *Node) undoImport(ctx context.Context, a UndoArgs, report progress) (string, error) {
	all, err := desk.Get(ctx, n.store, adminActor(), func(r desk.Reader) []importer.Done {
		return importer.Undoable(r, a.Kind, desk.At(time.Now()))
	})
	if err == nil && len(all) == 0 {
		err = errors.New("nothing of the kind was imported within the last 24 hours")
	}
	if err != nil {
		return "", err
	}
	said, err := n.importDesk().Undo(ctx, a.Kind, all[0])
	if err == nil && a.Kind == desk.ImportedChats {
		_, err = n.awaitImport(ctx, all[0].ID, report)
		err = desk.IgnoreNotFound(err)
	}
	return said, err
}

// Import imports a file into the desk whose node runs on dir. Chats and tickets are imported even if ctx ends.
func Import(ctx context.Context, dir string, file []byte, a ImportArgs, report Progress) (r ImportResult, err error) {
	a.Upload = rand.Text()
	err = uploadFile(ctx, dir, a.Upload, file, report)
	if errors.Is(err, ctl.ErrNotRunning) && a.Try && a.Kind == desk.ImportedPatrons { // without a desk, everybody is new
		p, err := (&importer.Desk{}).Read(ctx, a.Kind, a.file(file))
		return importResult(p), err
	}
	if err != nil {
		return r, err
	}
	return RunJob[ImportResult](ctx, dir, "import", a, report)
}
