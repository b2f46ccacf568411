// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/account"
	"refdesk/gateway/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// importData is the data of the import page: the form, the plan or result of the last file, and earlier imports.
type importData struct {
	form.Mistake
	Kind     ImportKind
	Name     string         // of the file that was read
	Kept     string         // the import that keeps it; "" = the file has to be chosen again
	Plan     *importer.Plan // nil before a file was read
	Heads    []string
	Remarks  []sheet.Remark // the first of the plan's
	More     int            // remarks
	Columns  []columnChoice
	Shared   bool                   // replies: everybody's
	Question *conversationQuestions // chats and tickets; nil = none
	Imports  []importRow
	Working  bool         // the desk works on one of them
	Patrons  *patronsData // what is in the directory
}

// columnChoice is a column with what it can hold.
type columnChoice struct {
	Heading string
	Choices []form.Choice
}

const (
	shownRemarks = 10
	shownColumns = 60
)

// importDesk returns the desk with the rights of the person. Its commands can be repeated safely, so they need no key.
func (p *Pages) importDesk(who *session.Identity) *importer.Desk {
	return &importer.Desk{Store: p.Store, Actor: who.Actor, Patrons: p.deps.Patrons, Files: p.deps.Files, Do: func(ctx context.Context, c desk.Command) (desk.Reply, error) {
		return p.Do(ctx, who.Actor, desk.Key{}, c)
	}}
}

// ImportPage handles GET /import/KIND, and GET /import/KIND/{id} for a file that the desk keeps until somebody imports or discards it.
func (p *Pages) ImportPage(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	if r.PathValue("id") == "" {
		return p.showImport(w, r, who, &importData{Kind: k}, nil)
	}
	i, err := p.keptImport(r, who, k)
	if err != nil {
		return err
	}
	if i == nil {
		return session.Redirect(w, r, k.Path)
	}
	return p.readKept(w, r, who, k, i, func(f *importer.File, plan *importer.Plan) error {
		return p.showPlan(w, r, who, k, f, plan, nil)
	})
}

// keptImport returns the import in the path if it is of this kind and hasn't begun yet, or nil.
func (p *Pages) keptImport(r *http.Request, who *session.Identity, k ImportKind) (*desk.Import, error) {
	i, err := session.Read(p.Service, r, who, desk.Reader.Import, r.PathValue("id"))
	if session.Refusal(err, desk.NotFound, desk.NotAllowed) != nil || err == nil && (i.State != desk.ImportReady || !k.includes(i)) {
		return nil, nil
	}
	return i, err
}

// readKept plans the import of a file that the desk keeps, and goes on with then. If the file can't be read, the page says why.
func (p *Pages) readKept(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind, i *desk.Import, then func(*importer.File, *importer.Plan) error) error {
	body, err := importer.Open(r.Context(), p.deps.Files, i)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }()
	f := &importer.File{Import: *i, Body: body}
	plan, err := p.readImport(r, who, k, f)
	if err != nil {
		return p.showPlan(w, r, who, k, f, plan, err)
	}
	return then(f, plan)
}

// readImport plans an import. Only one request at a time reads a file, because files can be large.
func (p *Pages) readImport(r *http.Request, who *session.Identity, k ImportKind, f *importer.File) (*importer.Plan, error) {
	done, err := takeTurn(r, p.importing)
	if err != nil {
		return nil, err
	}
	defer done()
	f.Owner = owner(r, who)
	return p.importDesk(who).Read(r.Context(), k.kind, f)
}

// showPlan shows a plan or its result, with the settings that can be changed, and with what is wrong with the file.
func (p *Pages) showPlan(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind, f *importer.File, plan *importer.Plan, formErr error) error {
	data := &importData{Kind: k, Name: f.Name, Plan: plan, Shared: f.Owner == ""}
	if f.File != "" {
		data.Kept = f.ID
	}
	if plan != nil {
		data.Question = questionsOf(who, &f.Import, plan)
	}
	unclear, unfit := (*rota.AmbiguousDates)(nil), (*importer.FileError)(nil)
	switch {
	case errors.As(formErr, &unclear):
		data.Plan, data.Question.Dates, formErr = nil, unclear, nil
	case errors.As(formErr, &unfit):
		data.Plan, formErr = nil, form.Wrong("Nothing was changed: "+unfit.Error()+".", "file").Err()
	case plan == nil:
		return formErr
	}
	if !plan.Applied {
		for _, c := range plan.Columns[:min(len(plan.Columns), shownColumns)] {
			data.Columns = append(data.Columns, columnChoice{c.Heading, form.Choices(c.Holds, append([]string{"", "Nothing to import"}, k.columns...)...)})
		}
	}
	return p.showImport(w, r, who, data, formErr)
}

func (p *Pages) showImport(w http.ResponseWriter, r *http.Request, who *session.Identity, data *importData, formErr error) error {
	k := data.Kind
	data.Heads = importer.KindOf(k.kind).Heads
	if data.Plan != nil {
		if k.kind == desk.ImportedFAQs {
			for _, row := range data.Plan.Rows {
				row.Cells[1] = p.Frame.Pages().PlainText(row.Cells[1])
			}
		}
		all := data.Plan.Remarks
		data.Remarks, data.More = all[:min(len(all), shownRemarks)], data.Plan.More+max(0, len(all)-shownRemarks)
	}
	page := session.Page{Title: k.Title, Section: k.section, Data: data, Err: formErr}
	return p.Show(w, r, who, "import", page, func(rd desk.Reader) error {
		if k.kind == desk.ImportedPatrons {
			data.Patrons = p.patrons(rd, who)
		}
		data.Imports = p.importRows(rd, who, k)
		data.Imports = slices.DeleteFunc(data.Imports, func(i importRow) bool { return i.ID == data.Kept && i.Waits })
		data.Working = slices.ContainsFunc(data.Imports, func(i importRow) bool { return i.Works })
		return nil
	})
}

// ReadImport handles POST /import/KIND: reads a file and shows how it is understood. With do=import, it is imported at once.
func (p *Pages) ReadImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	if owner(r, who) == "" && !who.Lead() { // before anybody reads the file
		return &desk.Error{Code: desk.NotAllowed}
	}
	file, header, err := r.FormFile("file")
	if err != nil || header.Size == 0 {
		return p.showImport(w, r, who, &importData{Kind: k}, form.Wrong("Please choose a file.", "file").Err())
	}
	defer func() { _ = file.Close() }()
	f := &importer.File{Body: &importer.Body{ReadSeekCloser: file, Size: header.Size}, Import: desk.Import{
		ID: importer.NewID(p.Config.Now()), Kind: k.kind, Name: header.Filename, By: who.Account, At: p.Now(), Columns: fieldPairs(r, "heading", "holds"),
	}}
	if k.kind == desk.ImportedChats {
		f.Kind = "" // or tickets
	}
	plan, err := p.readImport(r, who, k, f)
	if unfit := (*importer.FileError)(nil); err != nil && !errors.As(err, &unfit) {
		return err
	}
	if err == nil && r.PostFormValue("do") == "import" && p.maySkipPreview(r, who, k) {
		return p.applyImport(w, r, who, k, f, plan)
	}
	if len(plan.Columns) == 0 || !who.Lead() { // it can't be mended; or they may not keep files, and choose it again
		return p.showPlan(w, r, who, k, f, plan, err)
	}
	if failed := p.keepFile(r, who, f, file); failed != nil {
		if k.kind == desk.ImportedChats {
			return session.OrNoQuorum(failed)
		}
		p.Log.WarnContext(r.Context(), "a file that is being imported isn't kept", "err", failed)
		return p.showPlan(w, r, who, k, f, plan, err)
	}
	return session.Redirect(w, r, previewPath(r, k, f.ID))
}

// maySkipPreview reports whether an upload may be imported at once. Creating staff accounts needs a
// recent authentication, which the preview can ask for without losing the file.
func (p *Pages) maySkipPreview(r *http.Request, who *session.Identity, k ImportKind) bool {
	if k.kind != desk.ImportedStaff {
		return k.kind != desk.ImportedChats
	}

	needed, err := p.ProofForm(r, who, account.NewAccess, "confirm")
	return err == nil && !needed.SignIn && !needed.Code
}

// previewPath returns the page of a file that the desk keeps.
func previewPath(r *http.Request, k ImportKind, id string) string {
	if r.PostFormValue("shared") != "" {
		id += "?shared=1"
	}
	return k.Path + "/" + id
}

// keepFile stores a file on the desk until it is imported.
func (p *Pages) keepFile(r *http.Request, who *session.Identity, f *importer.File, body io.ReadSeeker) error {
	_, err := body.Seek(0, io.SeekStart)
	if err == nil {
		f.File, _, err = p.deps.Files.Put(r.Context(), body, f.Body.(*importer.Body).Size)
	}
	if err == nil {
		err = p.importDesk(who).Keep(r.Context(), &f.Import)
	}
	if err != nil {
		f.File = ""
	}
	return err
}

// ChangeImport handles POST /import/KIND/{id}: imports a file that the desk keeps, reads it again as the form says, or discards it.
func (p *Pages) ChangeImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	i, err := p.keptImport(r, who, k)
	if err != nil {
		return err
	}
	if i == nil {
		return p.Done(w, r, k.Path, "Somebody has imported this file, or discarded it.")
	}
	do := r.PostFormValue("do")
	if do == "drop" {
		return p.UndoImport(w, r, who, k)
	}
	i.Columns = fieldPairs(r, "heading", "holds")
	if k.kind == desk.ImportedChats {
		answerQuestions(r, i)
	}
	if err := p.importDesk(who).Keep(r.Context(), i); err != nil {
		return err
	}
	if do != "import" {
		return session.Redirect(w, r, previewPath(r, k, i.ID))
	}
	if k.kind == desk.ImportedChats {
		return p.beginImport(w, r, who, k, i)
	}
	return p.readKept(w, r, who, k, i, func(f *importer.File, plan *importer.Plan) error {
		return p.applyImport(w, r, who, k, f, plan)
	})
}

// fieldPairs reads pairs of fields, such as a heading and what its column holds.
func fieldPairs(r *http.Request, name, value string) (out []desk.Field) {
	names, values := r.PostForm[name], r.PostForm[value]
	for n := range min(len(names), len(values)) {
		out = append(out, desk.Field{Name: form.Line(names[n]), Value: values[n]})
	}
	return out
}

// applyImport imports a file and shows what became of it.
func (p *Pages) applyImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind, f *importer.File, plan *importer.Plan) error {
	d := p.importDesk(who)
	if err := plan.Apply(r.Context(), d, func(int, int) {}); err != nil {
		return session.OrNoQuorum(err)
	}
	if f.File != "" {
		if _, err := d.Do(r.Context(), &desk.UndoImport{ID: f.ID}); desk.IgnoreHidden(err) != nil { // its file isn't needed any more
			return err
		}
		f.File = ""
	}
	return p.showPlan(w, r, who, k, f, plan, nil)
}

// importRow is an import that is done, running or waiting for somebody.
type importRow struct {
	ID, Name, By, Failed string
	At                   session.Moment
	Says                 string // how it stands
	Waits, Works         bool   // for somebody; the desk works on it
	Passed, Count        uint64
	Undo, Sure           string // the button that takes it back, and what it asks; "" = it can't be
}

// importRows lists the imports of a kind that the reader can work on.
func (p *Pages) importRows(rd desk.Reader, who *session.Identity, k ImportKind) (out []importRow) {
	names := rd.StaffNames()
	if who.Lead() {
		for _, i := range rd.Imports() {
			if k.includes(i) {
				row := p.importRow(i)
				row.By = names(i.By)
				out = append(out, row)
			}
		}
	}
	if k.kind == desk.ImportedChats {
		return out
	}
	for _, x := range importer.Undoable(rd, k.kind, p.Now()) {
		out = append(out, importRow{ID: x.ID, Name: x.What, By: names(x.By), At: p.Moment(x.At), Undo: "Undo", Sure: "Undo this import?"})
	}
	return out
}

// UndoImport handles POST /import/KIND/{id}/undo: undoes an import, or discards a file that waits.
func (p *Pages) UndoImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	id, d := r.PathValue("id"), p.importDesk(who)
	all, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []importer.Done { return importer.Undoable(rd, k.kind, p.Now()) })
	if err != nil {
		return err
	}
	for _, x := range all {
		if x.ID == id && k.kind != desk.ImportedChats {
			said, err := d.Undo(r.Context(), k.kind, x)
			if err != nil {
				return err
			}
			return p.Done(w, r, k.Path, said)
		}
	}
	_, err = d.Do(r.Context(), &desk.UndoImport{ID: id})
	if session.Refusal(err, desk.NotFound, desk.NotAllowed) != nil {
		return p.Done(w, r, k.Path, "Nothing was undone. The import is more than a day old, or somebody has undone it already.")
	}
	if err != nil {
		return err
	}
	return session.Redirect(w, r, k.Path)
}
