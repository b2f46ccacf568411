// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// Libraries can post questions from their own HTML forms. docs/reference/api.md lists the field names.
const (
	formPath      = "/form/"
	honeypotField = "homepage" // hidden from people, so only bots fill it in
	fileField     = "file"
)

// maxFormFiles is how many forms have their files in memory at a time. The others wait on disk.
const maxFormFiles = 2

// FormFile is a file that came with a question.
type FormFile struct {
	Name, Type string
	Data       []byte
}

// FileStore stores the attachments of questions.
type FileStore interface {
	// StoreFiles stores files on a quorum and adds references to them to q.
	StoreFiles(ctx context.Context, q *desk.AskQuestion, files []FormFile) error
}

// maxQuestionFiles is how many files a question can have.
const maxQuestionFiles = 10

// maxAttachments is maxQuestionFiles, or 0 without a Config.Keeper.
func (s *Service) maxAttachments() int {
	if s.cfg.Keeper == nil {
		return 0
	}
	return maxQuestionFiles
}

// siteForm handles POST /form/{department}, a question from the hosted form or a library's own. It
// redirects to the form's thank-you URL if that is on a configured site, and otherwise shows its
// own confirmation. On a validation error it shows the hosted form, prefilled.
func (s *Service) siteForm(w http.ResponseWriter, r *http.Request) error {
	v, err := s.department(r.Context(), r.PathValue("department"))
	if err != nil {
		return err
	}
	if v.removed {
		return errLibraryRemoved
	}
	if v.form.off {
		return errFormOff
	}

	// Browsers send "null" for sites with a no-referrer policy.
	if origin := r.Header.Get("Origin"); origin != "" && origin != "null" && !s.server.OriginAllowed(r, origin) {
		s.server.RefuseSite(origin)
		return web.NewProblem(http.StatusForbidden, web.CodeOrigin,
			"This website isn't allowed to send forms to the desk. An admin can add it on the Widget page.")
	}

	var posted postedForm
	defer posted.close()

	hosted := r.URL.Query().Has(hostedParam)
	fromBrowser := hosted || strings.Contains(r.Header.Get("Accept"), "text/html")
	err = s.readSiteForm(r, &posted)
	if err != nil && !(fromBrowser && errors.Is(err, files.ErrTextTooLarge)) {
		return err
	}

	form := posted.values
	q := questionOf(v, form)
	q.hosted = (hosted || showsResponse(r)) && !r.URL.Query().Has(warnedParam)
	q.Locale = cmp.Or(q.Locale, s.server.Locale(r))
	q.Staff = cmp.Or(q.Staff, r.URL.Query().Get(staffParam))

	var result desk.Result
	if err == nil && form.Get(honeypotField) == "" { // bots get the same confirmation, but no ticket
		result, err = s.askWithFiles(r, q, &posted)
	}
	if err != nil {
		return s.writeFormError(w, r, v, q, &posted, err)
	}

	if thanks := s.thanksPage(r, form.Get("thanks")); thanks != "" {
		w.Header().Set("Cache-Control", "no-store")
		http.Redirect(w, r, thanks, http.StatusSeeOther)
		return nil
	}

	if hosted || isBlank(q.Email) {
		return s.writeFormSent(w, r, v, q, result)
	}

	p, err := s.newAskPage(r.Context(), v, q, s.server.Pages().Locale(q.Locale))
	if err != nil {
		return err
	}
	p.Email = cleanLine(q.Email)
	p.Number = max(result.Ticket, 1)
	return s.writeAsk(w, http.StatusOK, p)
}

// showsResponse reports whether a person will see the response as a page. Scripts and hidden frames
// would lose a question that is sent back.
func showsResponse(r *http.Request) bool { return r.Header.Get("Sec-Fetch-Dest") == "document" }

// askWithFiles commits the question of a form, with its files. A question without an ID gets one from
// its content.
func (s *Service) askWithFiles(r *http.Request, q *questionRequest, posted *postedForm) (desk.Result, error) {
	if posted.fileErr != nil {
		return desk.Result{}, posted.fileErr
	}

	if posted.spool != nil {
		select {
		case s.formFiles <- struct{}{}:
			defer func() { <-s.formFiles }()
		case <-r.Context().Done():
			return desk.Result{}, r.Context().Err()
		}
	}

	attached, err := posted.loadFiles()
	if err != nil {
		return desk.Result{}, err
	}
	if q.ID == "" {
		q.ID = contentID(q, attached)
	}
	return s.ask(r, q, attached)
}

// thanksPage returns the form's thank-you URL, or "" if it is not on a configured site. This
// prevents open redirects.
func (s *Service) thanksPage(r *http.Request, page string) string {
	u, ok := web.ParseURL(page)
	if !ok || u.User != nil || !s.server.OriginAllowed(r, page) {
		return ""
	}
	return u.String()
}

// questionOf builds a question from form values. Unknown fields become custom fields.
func questionOf(v departmentView, form url.Values) *questionRequest {
	q := &questionRequest{
		Department: v.ID,
		Staff:      v.asked(joinValues(form[staffParam])).Account,
		Question:   form.Get("question"),
		Email:      form.Get("email"),
		Name:       form.Get("name"),
		Locale:     form.Get("lang"),
		Fields:     map[string]string{},

		subject:       joinValues(form["subject"]),
		referrer:      joinValues(form["referrer"]),
		fromForm:      true,
		emailOptional: v.form.emailOptional,
	}

	known := []string{"question", "email", "name", "lang", "subject", "referrer", "thanks", honeypotField, fileField}
	if q.Staff != "" { // otherwise it may be the library's own field, such as "Are you staff?"
		known = append(known, staffParam)
	}

	for input, values := range form {
		name, prefixed := strings.CutPrefix(input, fieldPrefix)
		isField := !slices.Contains(known, name) || hasField(v.questions, name)
		value := strings.Join(values, ", ")
		if value != "" && (prefixed || (isField && !form.Has(fieldPrefix+name))) {
			q.Fields[name] = value
		}
	}
	return q
}

// joinValues joins the non-blank values of inputs that share a name, such as checkboxes.
func joinValues(values []string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(values), isBlank), ", ")
}

// contentID derives an idempotency key from the question's content, so a double submit creates one
// ticket.
func contentID(q *questionRequest, attached []FormFile) string {
	h := sha256.New()
	fmt.Fprintf(h, "%q", []string{q.Department, q.Question, q.Email, q.Name, q.Locale, q.subject, q.referrer})
	for _, name := range slices.Sorted(maps.Keys(q.Fields)) {
		fmt.Fprintf(h, " %q %q", name, q.Fields[name])
	}

	for _, file := range attached {
		h.Write(file.Data)
	}
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}

// keepFiles stores the files of a question, which isn't committed yet.
func (s *Service) keepFiles(ctx context.Context, q *desk.AskQuestion, attached []FormFile) error {
	if s.cfg.Keeper == nil {
		return web.Unavailable(time.Minute, "The desk can't accept files at the moment. Please send the question without one.")
	}

	return s.cfg.Keeper.StoreFiles(ctx, q, attached)
}
