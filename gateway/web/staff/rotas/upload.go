// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"bytes"
	"io"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// upload is the import form's file, with the options for reading it. ID is set if the file is staged.
type upload struct {
	desk.Import
	data []byte
}

func (u *upload) open(r *http.Request) *importer.File {
	return &importer.File{Import: u.Import, Body: bytes.NewReader(u.data), Review: r.PostFormValue("review") != ""}
}

// readUpload reads the file that the user chose or, if there is none, the staged one that the form names.
func (p *Pages) readUpload(r *http.Request, who *session.Identity, department string, u *upload) (err error) {
	u.Import = desk.Import{
		Kind:        desk.ImportedRota,
		Columns:     form.ReadMapping(r),
		Departments: []desk.FieldValue{{Value: department}},
		DayFirst:    r.PostFormValue("dates") == "day",
		MonthFirst:  r.PostFormValue("dates") == "month",
		At:          p.Now(),
	}

	var body io.ReadCloser
	if file, header, err := r.FormFile("file"); err == nil {
		u.Name = header.Filename
		body = file
	} else if body, err = p.openStaged(r, who, department, u); err != nil {
		return err
	}
	defer func() { _ = body.Close() }()

	u.data, err = io.ReadAll(body)
	return err
}

// openStaged opens the staged file that the form names, and sets the ID and name of u.
func (p *Pages) openStaged(r *http.Request, who *session.Identity, department string, u *upload) (io.ReadCloser, error) {
	all, err := p.stagedFiles(r, who, department)
	if err != nil {
		return nil, err
	}

	i := slices.IndexFunc(all, func(x *desk.Import) bool { return x.ID == r.PostFormValue("staged") })
	if i < 0 {
		return nil, form.Invalid("Please choose a calendar (.ics) or a spreadsheet (.csv).", "file").Err()
	}

	u.ID = all[i].ID
	u.Name = all[i].Name
	return importer.Open(r.Context(), p.files, all[i])
}

// stagedFiles lists the user's staged files for a department's rota.
func (p *Pages) stagedFiles(r *http.Request, who *session.Identity, department string) ([]*desk.Import, error) {
	all, err := desk.Get(r.Context(), p, who.Actor, desk.Reader.Imports)
	return slices.DeleteFunc(all, func(i *desk.Import) bool {
		isOwnRota := i.Kind == desk.ImportedRota && i.By == who.Account
		return !isOwnRota || !slices.Contains(i.Departments, desk.FieldValue{Value: department})
	}), err
}

// stage stores a new file if the page has something to choose for it, because loading the page clears the
// file input. It replaces the user's earlier file, so that attempts don't use up the library's unfinished
// imports. If it fails, the form asks for the file again.
func (p *Pages) stage(r *http.Request, who *session.Identity, u *upload, report *sheet.Report) {
	hasChoices := len(report.Columns)+len(report.Values)+len(report.Doubts) > 0 || report.EncodingQuestion != nil
	if u.ID != "" || !hasChoices {
		return
	}

	p.discardStaged(r, who, u.Departments[0].Value)

	// The form holds the choices.
	staged := desk.Import{ID: importer.NewID(p.Config.Now()), Kind: u.Kind, Name: u.Name, Departments: u.Departments}
	var err error
	staged.File, _, err = p.files.Put(r.Context(), bytes.NewReader(u.data), int64(len(u.data)))
	if err == nil {
		err = p.importerFor(r, who).SaveSettings(r.Context(), &staged)
	}
	if err != nil {
		p.Log.WarnContext(r.Context(), "failed to store import file", "err", err)
		return
	}
	u.ID = staged.ID
}

// discardStaged deletes the user's staged files for a department's rota. Any that remain expire after a day.
func (p *Pages) discardStaged(r *http.Request, who *session.Identity, department string) {
	all, _ := p.stagedFiles(r, who, department)
	for _, i := range all {
		if _, err := p.importerFor(r, who).Do(r.Context(), &desk.UndoImport{ID: i.ID}); desk.IgnoreHidden(err) != nil {
			p.Log.WarnContext(r.Context(), "failed to discard import file", "err", err)
		}
	}
}
