// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
)

// ImportArgs are the arguments of "import": the file, and how to read it.
type ImportArgs struct {
	Upload     string // upload ID; see UploadPart
	Name       string
	Kind       desk.ImportKind
	Holds      desk.ImportKind // chats or tickets; empty to detect
	Columns    sheet.Overrides
	Department string // of a rota; for chats and tickets the fallback, or empty for the default department
	Library    string // for patrons; empty for the whole desk
	DayFirst   bool
	MonthFirst bool
	Table      bool // parse FAQs as a table instead of detecting the format
	Try        bool // dry run

	CopyPictures bool // see importer.File
}

// ImportResult reports how a file was parsed and what was imported.
type ImportResult struct {
	sheet.Report
	Problem *ctl.Error // why the file was refused; a job's own error would lose the report and the code
	Summary string
	Access  string   // see importer.Plan.Access
	First   []string // the first new or changed items
	Changes int      // total number of new or changed items
	Undo    bool     // the import can be undone

	Holds desk.ImportKind // whether conversations were read as chats or tickets; empty if none is new

	Shifts int          // future shifts in a rota's file
	Rota   *RotaPreview // set by a dry run that has Shifts
}

// RotaPreview is the effect that importing a rota would have.
type RotaPreview = importer.RotaPreview

// Codes of ImportResult.Problem.
const (
	CodeInvalidFile    = "invalid-file"
	CodeAmbiguousDates = "ambiguous-dates" // set ImportArgs.DayFirst or MonthFirst
	CodeOpenQuestions  = "open-questions"  // see sheet.Report.OpenDoubts
)

// failedImport returns a problem with the file as a result, and any other error as it is.
func failedImport(p *importer.Plan, err error) (r ImportResult, _ error) {
	code := CodeInvalidFile
	switch {
	case errors.As(err, new(*rota.AmbiguousDates)):
		code = CodeAmbiguousDates
	case errors.Is(err, sheet.ErrOpenQuestions):
		code = CodeOpenQuestions
	case !errors.As(err, new(*importer.FileError)):
		return r, err
	}

	r = importResult(p)
	r.Problem = &ctl.Error{Code: code, Text: err.Error()}
	return r, nil
}

// ImportHeadings returns the columns that an import of the given kind recognizes.
func ImportHeadings(kind desk.ImportKind) sheet.Headings { return importer.KindOf(kind).Headings }

// MaxImportSize returns the file size limit in bytes for a kind of import.
func MaxImportSize(kind desk.ImportKind) int64 { return importer.KindOf(kind).MaxFile }

// CheckImportSize fails if a file of this size is too large for a kind of import.
func CheckImportSize(kind desk.ImportKind, size int64) error {
	advice := "split it, and import the parts separately"
	switch kind {
	case desk.ImportedPatrons: // each import replaces the directory
		advice = "remove unneeded columns"
	case desk.ImportedRota:
		advice = "export fewer weeks"
	}
	return sheet.TableKind{Bytes: MaxImportSize(kind), Large: advice}.CheckSize(size)
}

// file returns the body as a file to import.
func (a ImportArgs) file(body io.Reader) *importer.File {
	f := &importer.File{
		Body:         body,
		Table:        a.Table,
		CopyPictures: a.CopyPictures,
		Library:      strings.ToLower(a.Library),
		Import: desk.Import{
			ID:         importer.NewID(time.Now()),
			Kind:       a.Holds,
			Name:       a.Name,
			DayFirst:   a.DayFirst,
			MonthFirst: a.MonthFirst,
			At:         desk.TimeOf(time.Now()),
		},
	}

	for heading, holds := range a.Columns {
		f.Columns = append(f.Columns, desk.FieldValue{Name: heading, Value: holds})
	}

	if a.Department != "" {
		f.Departments = []desk.FieldValue{{Value: a.Department}}
	}
	return f
}

// importResult summarises a plan, short enough for the admin socket.
func importResult(p *importer.Plan) ImportResult {
	r := ImportResult{Report: p.Report, Summary: p.Summary(), Access: p.Access(), Changes: p.New + p.Changed}
	r.Undo = p.Undo && r.Changes > 0
	r.Shifts = len(p.Rota.Shifts)
	if p.Conversations != nil && p.Conversations.New > 0 {
		r.Holds = p.Conversations.Kind
	}

	shown := 0
	size := 0
	for _, remark := range r.Remarks {
		size += len(remark.Text)
		if size <= maxRemarkBytes {
			shown++
		}
	}

	r.More += len(r.Remarks) - shown
	r.Remarks = r.Remarks[:shown]
	for _, row := range p.Rows {
		cells := slices.DeleteFunc(slices.Clone(row.Cells[1:]), func(c string) bool { return c == "" })
		r.First = append(r.First, row.Cells[0]+": "+strings.ReplaceAll(strings.Join(cells, ", "), "\n", " "))
	}
	return r
}

// maxRemarkBytes keeps an ImportResult within the socket's response limit, even after JSON escaping.
const maxRemarkBytes = 128 << 10

// importFile imports an uploaded file.
func (s *Server) importFile(ctx context.Context, a ImportArgs, report jobs.Reporter) (r ImportResult, err error) {
	body, err := s.uploads.take(a.Upload)
	if err != nil {
		return r, err
	}
	defer func() { _ = body.Close() }()

	report("read the file", 0, 0)
	d := s.adminImporter()
	f := a.file(body)
	if a.Kind == desk.ImportedChats && !a.Try { // the leader imports it in the background
		f.File, _, err = s.Store.Files.Put(ctx, body, MaxImportSize(a.Kind))
		if err == nil {
			_, err = body.Seek(0, io.SeekStart)
		}
		if err != nil {
			return r, err
		}
	}

	p, err := d.Plan(ctx, a.Kind, f)
	if err != nil {
		return failedImport(p, err)
	}

	if !a.CopyPictures {
		for _, picture := range p.Pictures {
			p.WarnAbout(sheet.RemotePicture, "", 0, "the picture %.300s is still on the old service", picture)
		}
	}
	if a.Try {
		noteOverwrites(p)
		r = importResult(p)
		if r.Shifts > 0 {
			r.Rota, err = p.PreviewRota(ctx)
		}
		return r, err
	}

	report("import it", 0, 0)
	err = p.Apply(ctx, d, func(done, of int) { report("import it", done, of) })
	if err != nil {
		return failedImport(p, err)
	}
	if a.Kind == desk.ImportedChats {
		if err := p.ReleaseFile(); err != nil {
			return r, err
		}

		var i *desk.Import
		i, err = s.awaitImport(ctx, f.ID, report)
		if err != nil {
			return r, err
		}
		if i.Failed != "" {
			err = errors.New(i.Failed)
		}

		p.New, p.Skipped = int(i.Done), int(i.Left)
	}

	return importResult(p), err
}

// noteOverwrites lists the stored values that an import would replace.
func noteOverwrites(p *importer.Plan) {
	for _, row := range p.RowsWith("") {
		if len(row.Overwrites) > 0 {
			p.Warn(0, "«%.80s» overwrites the %s", row.Cells[0], strings.Join(row.Overwrites, ", "))
		}
	}
}

// adminImporter returns an import target that acts as the local admin.
func (s *Server) adminImporter() *importer.Importer {
	return &importer.Importer{
		Store:   s.Store,
		Actor:   replica.Admin(),
		Do:      s.manager().Do,
		Patrons: s.Directory,
		Files:   s.Store.Files,
		Web:     s.PictureClient,
		SetRota: s.manager().SetRota,
	}
}

// awaitImport waits for a background import of chats or tickets to finish.
func (s *Server) awaitImport(ctx context.Context, id string, report jobs.Reporter) (*desk.Import, error) {
	for {
		i, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.Import, error) {
			return r.Import(id)
		})
		if err != nil || i.State == desk.ImportDone {
			return i, err
		}

		what := "import it"
		if i.State == desk.ImportUndoing {
			what = "undo it"
		}

		report(what, int(max(i.Done, i.Passed)), int(i.Count))
		if !lifetime.Sleep(ctx, jobs.PollInterval) {
			return i, ctx.Err()
		}
	}
}

// UndoArgs are the arguments of "import undo".
type UndoArgs struct{ Kind desk.ImportKind }

// undoImport undoes the last import of a kind.
func (s *Server) undoImport(ctx context.Context, a UndoArgs, report jobs.Reporter) (string, error) {
	all, err := desk.Get(ctx, s.Store, replica.Admin(), func(r desk.Reader) []importer.AppliedImport {
		return importer.Undoable(r, a.Kind, desk.TimeOf(s.Store.Now()))
	})
	if err == nil && len(all) == 0 {
		err = errors.New("there is no such import from the last 24 hours to undo")
	}
	if err != nil {
		return "", err
	}

	response, err := s.adminImporter().Undo(ctx, a.Kind, all[0])
	if err == nil && a.Kind == desk.ImportedChats {
		_, err = s.awaitImport(ctx, all[0].ID, report)
		err = desk.IgnoreNotFound(err)
	}
	return response, err
}

// Import sends a file to the node running in dir and imports it. An import of chats or tickets
// continues even if ctx is cancelled. If the node refuses the file, the error is the result's Problem.
func Import(
	ctx context.Context, dir string, file []byte, a ImportArgs, report jobs.Progress,
) (r ImportResult, err error) {
	a.Upload = rand.Text()
	err = uploadFile(ctx, dir, a.Upload, file, report)
	// A dry run for patrons works without a node, and treats every patron as new.
	if errors.Is(err, ctl.ErrNotRunning) && a.Try && a.Kind == desk.ImportedPatrons {
		p, err := (&importer.Importer{}).Plan(ctx, a.Kind, a.file(bytes.NewReader(file)))
		return importResult(p), err
	}
	if err != nil {
		return r, err
	}

	r, err = jobs.Run[ImportResult](ctx, dir, "import", a, report)
	if r.Problem != nil {
		return r, r.Problem
	}
	return r, err
}
