// SPDX-License-Identifier: Apache-2.0

package imports

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/auth"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// importData is the template data for an import page: the upload form, the current plan or result,
// and past imports.
type importData struct {
	form.ValidationError
	Kind     ImportKind
	Name     string         // name of the uploaded file
	Kept     string         // ID of the staged import; "" if the file must be uploaded again
	Plan     *importer.Plan // nil before a file was read
	Heads    []string
	Advice   []sheet.Warning // the first remarks about the whole file, which a review shows at the top
	Remarks  []sheet.Warning // up to maxShownRemarks from the plan
	Folded   []sheet.Warning // the remaining remarks, collapsed
	Mapped   []sheet.Column  // recognised columns, with the labels of their fields
	Columns  []form.ColumnChoice
	Mapping  *form.Mapping
	Review   *importReview              // nil unless the file is staged
	Shared   bool                       // import saved replies as shared
	Question *conversationImportOptions // only for chats, tickets and recorded questions
	Imports  []importRow
	Working  bool         // one of Imports is in progress
	Patrons  *patronsData // only for the patron directory
}

const (
	maxAdvice       = 3
	maxShownRemarks = 10
)

// importerFor returns an importer.Importer that acts as the user. Import commands are idempotent, so
// they need no key.
func (p *Pages) importerFor(who *session.Identity) *importer.Importer {
	return &importer.Importer{
		Store:   p.Store,
		Actor:   who.Actor,
		Patrons: p.deps.Patrons,
		Files:   p.deps.Files,
		Web:     p.deps.PictureClient,
		Do: func(ctx context.Context, c desk.Command) (desk.Result, error) {
			return p.Do(ctx, who.Actor, desk.IdempotencyKey{}, c)
		},
	}
}

// ImportPage handles GET /import/KIND, the upload form, and GET /import/KIND/{id}, the preview of a
// staged file.
func (p *Pages) ImportPage(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	if r.PathValue("id") == "" {
		return p.showImport(w, r, who, &importData{Kind: k}, nil)
	}

	i, err := p.stagedImport(r, who, k)
	if err != nil {
		return err
	}
	if i == nil {
		return session.Redirect(w, r, k.Path)
	}

	return p.withStagedPlan(w, r, who, k, i, func(f *importer.File, plan *importer.Plan) error {
		return p.showPlan(w, r, who, k, f, plan, nil)
	})
}

// stagedImport returns the import named in the path, or nil if it is missing, of another kind or
// already started.
func (p *Pages) stagedImport(r *http.Request, who *session.Identity, k ImportKind) (*desk.Import, error) {
	i, err := session.Read(p.Service, r, who, desk.Reader.Import, r.PathValue("id"))
	missing := session.Refusal(err, desk.NotFound, desk.NotAllowed) != nil
	notStaged := err == nil && (i.State != desk.ImportReady || !k.includes(i))
	if missing || notStaged {
		return nil, nil
	}
	return i, err
}

// withStagedPlan plans the import of a staged file and passes the result to then. If the file
// cannot be parsed, it renders the error instead.
func (p *Pages) withStagedPlan(
	w http.ResponseWriter,
	r *http.Request,
	who *session.Identity,
	k ImportKind,
	i *desk.Import,
	then func(*importer.File, *importer.Plan) error,
) error {
	body, err := importer.Open(r.Context(), p.deps.Files, i)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }()

	f := &importer.File{Import: *i, Body: body, Review: true}
	plan, err := p.planImport(w, r, who, k, f)
	if err != nil {
		return p.showPlan(w, r, who, k, f, plan, err)
	}
	return then(f, plan)
}

// planImport plans an import.
func (p *Pages) planImport(
	w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind, f *importer.File,
) (*importer.Plan, error) {
	f.Owner = session.SavedReplyOwner(r, who)
	if f.Owner == "" && !who.Lead() { // check before parsing the file
		return nil, &desk.Error{Code: desk.NotAllowed}
	}

	session.ExtendImportDeadline(w)
	f.CopyPictures = r.PostFormValue("copy_pictures") != ""

	plan, err := p.importerFor(who).Plan(r.Context(), k.kind, f)
	if choices, added := form.WithPresetEncoding(f.Columns, err); added {
		if _, err := f.Body.(*importer.Body).Seek(0, io.SeekStart); err != nil {
			return nil, err
		}
		f.Columns = choices
		plan, err = p.importerFor(who).Plan(r.Context(), k.kind, f)
	}

	if plan != nil {
		form.OfferEncodings(&plan.Report, err)
	}
	return plan, err
}

// showPlan renders an import's plan or result, its options and any error in the file.
func (p *Pages) showPlan(
	w http.ResponseWriter,
	r *http.Request,
	who *session.Identity,
	k ImportKind,
	f *importer.File,
	plan *importer.Plan,
	formErr error,
) error {
	data := &importData{Kind: k, Name: f.Name, Plan: plan, Shared: f.Owner == ""}
	if f.File != "" {
		data.Kept = f.ID
	}
	if plan != nil {
		data.Question = newConversationImportOptions(who, &f.Import, plan)
	}

	var ambiguous *rota.AmbiguousDates
	var fileErr *importer.FileError
	switch {
	case errors.As(formErr, &ambiguous):
		data.Plan = nil
		data.Question.Dates = ambiguous
		formErr = nil
	case errors.As(formErr, &fileErr):
		data.Plan = nil
		formErr = form.Invalid("Nothing was changed: "+fileErr.Error()+".", "file").Err()
	case plan == nil:
		return formErr
	}

	if !plan.Applied {
		data.Mapping = form.NewMapping(&plan.Report, k.columns, f.Columns)
		data.Columns = data.Mapping.Columns
		if data.Kept != "" {
			data.Review = newImportReview(r, data)
		}
	}
	return p.showImport(w, r, who, data, formErr)
}

func (p *Pages) showImport(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data *importData, formErr error,
) error {
	k := data.Kind
	data.Heads = importer.KindOf(k.kind).Heads
	if data.Plan != nil {
		if k.kind == desk.ImportedFAQs {
			rows := data.Plan.Rows
			if data.Review != nil && data.Review.Tab != "" {
				rows = data.Review.Items
			}
			for _, row := range rows {
				row.Cells[1] = p.Server.Pages().PlainText(row.Cells[1])
			}
		}

		var all []sheet.Warning
		for _, remark := range data.Plan.Remarks {
			if data.Review != nil && remark.Line == 0 && len(data.Advice) < maxAdvice {
				data.Advice = append(data.Advice, remark)
			} else {
				all = append(all, remark)
			}
		}
		data.Remarks = all[:min(len(all), maxShownRemarks)]
		data.Folded = all[len(data.Remarks):]
		data.Mapped = k.labelColumns(data.Plan.Columns)
	}

	page := session.Page{Title: k.Title, Section: k.section, Data: data, Err: formErr}
	return p.Show(w, r, who, "import", page, func(rd desk.Reader) error {
		if k.kind == desk.ImportedPatrons {
			data.Patrons = p.readPatronsData(rd, who)
		}
		data.Imports = p.importRows(rd, who, k)
		data.Imports = slices.DeleteFunc(data.Imports, func(i importRow) bool { return i.ID == data.Kept && i.Waits })
		data.Working = slices.ContainsFunc(data.Imports, func(i importRow) bool { return i.Works })
		return nil
	})
}

// ReadImport handles POST /import/KIND, which parses an upload and shows a preview. do=import skips
// the preview where that is allowed.
func (p *Pages) ReadImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	file, header, err := r.FormFile("file")
	if err != nil || header.Size == 0 {
		return p.showImport(w, r, who, &importData{Kind: k}, form.Invalid("Please choose a file.", "file").Err())
	}
	defer func() { _ = file.Close() }()

	f := &importer.File{Body: &importer.Body{ReadSeekCloser: file, Size: header.Size}, Import: desk.Import{
		ID:      importer.NewID(p.Config.Now()),
		Kind:    k.kind,
		Name:    header.Filename,
		By:      who.Account,
		At:      p.Now(),
		Columns: form.ReadMapping(r),
	}}

	if k.kind == desk.ImportedChats {
		f.Kind = desk.UndetectedConversations
	}

	plan, err := p.planImport(w, r, who, k, f)
	var fileErr *importer.FileError
	if err != nil && !errors.As(err, &fileErr) {
		return err
	}
	settled := err == nil && len(plan.OpenDoubts()) == 0 && form.RequireEncoding(r, &plan.Report) == nil
	if settled && r.PostFormValue("do") == "import" && p.maySkipPreview(r, who, k) {
		return p.applyImport(w, r, who, k, f, plan)
	}

	// Do not keep a refused file if no choice on the page can correct it.
	usable := err == nil || len(plan.Columns) > 0 || plan.EncodingQuestion != nil
	if !usable {
		return p.showPlan(w, r, who, k, f, plan, err)
	}

	if stageErr := p.stageFile(r, who, f, file); stageErr != nil {
		if k.kind == desk.ImportedChats {
			return session.OrNoQuorum(stageErr)
		}
		p.Log.WarnContext(r.Context(), "failed to store import file", "err", stageErr)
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

	needed, err := p.ReauthForm(r, who, auth.ChangeGrantsAccess, "confirm")
	return err == nil && !needed.SignIn && !needed.Code
}

// previewPath returns the path of a staged import's preview.
func previewPath(r *http.Request, k ImportKind, id string) string {
	if r.PostFormValue("shared") != "" {
		id += "?shared=1"
	}
	return k.Path + "/" + id
}

// stageFile stores an upload until it is imported or discarded.
func (p *Pages) stageFile(r *http.Request, who *session.Identity, f *importer.File, body io.ReadSeeker) error {
	_, err := body.Seek(0, io.SeekStart)
	if err == nil {
		f.File, _, err = p.deps.Files.Put(r.Context(), body, f.Body.(*importer.Body).Size)
	}
	if err == nil {
		err = p.importerFor(who).SaveSettings(r.Context(), &f.Import)
	}
	if err != nil {
		f.File = ""
	}

	return err
}

// ChangeImport handles POST /import/KIND/{id}. It imports a staged file, previews it with new
// options, or discards it.
func (p *Pages) ChangeImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	i, err := p.stagedImport(r, who, k)
	if err != nil {
		return err
	}
	if i == nil {
		return p.RedirectWithSuccess(w, r, k.Path, "This file has already been imported or discarded.")
	}

	do := r.PostFormValue("do")
	if do == "drop" {
		return p.UndoImport(w, r, who, k)
	}

	i.Columns = form.ReadMapping(r)
	if len(i.Columns) > desk.MaxImportMappings {
		message := fmt.Sprintf("An import can have %d column and value choices. Please split the file.", desk.MaxImportMappings)
		return p.RedirectWithError(w, r, previewPath(r, k, i.ID), message)
	}
	if k.kind == desk.ImportedChats || k.kind == desk.ImportedQuestions {
		applyImportOptions(r, i)
	}
	if err := p.importerFor(who).SaveSettings(r.Context(), i); err != nil {
		return err
	}
	if do != "import" {
		return session.Redirect(w, r, previewPath(r, k, i.ID))
	}

	return p.withStagedPlan(w, r, who, k, i, func(f *importer.File, plan *importer.Plan) error {
		return p.applyImport(w, r, who, k, f, plan)
	})
}

// applyImport runs an import and shows the result.
func (p *Pages) applyImport(
	w http.ResponseWriter,
	r *http.Request,
	who *session.Identity,
	k ImportKind,
	f *importer.File,
	plan *importer.Plan,
) error {
	if formErr := form.RequireAnswers(&plan.Report); formErr != nil {
		return p.showPlan(w, r, who, k, f, plan, formErr)
	}
	if k.kind == desk.ImportedChats {
		return p.beginImport(w, r, who, k, f, plan)
	}

	if f.CopyPictures { // not every ResponseWriter supports deadlines
		_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(2 * importer.CopyTimeout))
	}

	d := p.importerFor(who)
	if err := plan.Apply(r.Context(), d, func(int, int) {}); err != nil {
		return session.OrNoQuorum(err)
	}

	if f.File != "" {
		// Discard the staged file.
		if _, err := d.Do(r.Context(), &desk.UndoImport{ID: f.ID}); desk.IgnoreHidden(err) != nil {
			return err
		}
		f.File = ""
	}
	return p.showPlan(w, r, who, k, f, plan, nil)
}

// importRow is a staged, running or finished import.
type importRow struct {
	ID, Name, By, Failed string
	At                   session.DisplayTime
	Says                 string // status text
	Waits, Works         bool   // staged; in progress
	Passed, Count        uint64
	Undo, Sure           string // label and confirmation of the undo button; "" for no button
}

// importRows lists the imports of kind k that the user can manage.
func (p *Pages) importRows(rd desk.Reader, who *session.Identity, k ImportKind) (out []importRow) {
	names := rd.StaffNames()
	for _, i := range rd.Imports() {
		if k.includes(i) {
			row := p.importRow(rd, i)
			row.By = names(i.By)
			out = append(out, row)
		}
	}

	if k.kind == desk.ImportedChats {
		return out
	}

	for _, x := range importer.Undoable(rd, k.kind, p.Now()) {
		out = append(out, importRow{
			ID:   x.ID,
			Name: x.What,
			By:   names(x.By),
			At:   p.MomentFor(rd, "", x.At),
			Undo: "Undo",
			Sure: "Undo this import?",
		})
	}

	return out
}

// UndoImport handles POST /import/KIND/{id}/undo, which undoes an import or discards a staged file.
func (p *Pages) UndoImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	id := r.PathValue("id")
	d := p.importerFor(who)
	all, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []importer.AppliedImport {
		return importer.Undoable(rd, k.kind, p.Now())
	})
	if err != nil {
		return err
	}

	for _, x := range all {
		if x.ID == id && k.kind != desk.ImportedChats {
			message, err := d.Undo(r.Context(), k.kind, x)
			if err != nil {
				return err
			}
			return p.RedirectWithSuccess(w, r, k.Path, message)
		}
	}

	_, err = d.Do(r.Context(), &desk.UndoImport{ID: id})
	if session.Refusal(err, desk.NotFound, desk.NotAllowed) != nil {
		message := "Nothing was undone. The import is more than a day old, or has already been undone."
		return p.RedirectWithSuccess(w, r, k.Path, message)
	}
	if err != nil {
		return err
	}
	return session.Redirect(w, r, k.Path)
}
