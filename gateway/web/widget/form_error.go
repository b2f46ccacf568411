// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/ui"
)

// writeFormError shows the hosted form with all that was posted, and each error beside its field.
func (s *Service) writeFormError(
	w http.ResponseWriter, r *http.Request, v departmentView, q *questionRequest, posted *postedForm, cause error,
) error {
	problem := web.AsProblem(cause)
	if problem.Code == web.CodeInternal {
		return cause
	}

	query := r.URL.Query()
	query.Set("lang", s.server.Pages().Locale(q.Locale))
	p, err := s.newFormPage(withQuery(r, query), v, q)
	if err != nil {
		return err
	}

	inputs := []*ui.FormInput{&p.Subject, &p.Link, &p.Message, &p.Email, &p.Name}
	for _, questions := range [][]ui.FormInput{p.Before, p.After, p.Extra} {
		for i := range questions {
			inputs = append(inputs, &questions[i])
		}
	}

	p.Files.Error = fileError(p, posted.fileName, problem)
	marked := p.Files.Error != ""
	for _, in := range inputs {
		in.Error = inputError(p.T, *in)
		if in.Error == "" && in.Name == problem.Field { // within its limit in characters, but not in bytes
			in.Error = p.T.Fill("form.shorten", "name", in.Label)
		}
		marked = marked || in.Error != ""
	}

	ownForm := !query.Has(hostedParam) || query.Has(warnedParam)
	if address := cleanLine(q.Email); ownForm && desk.ValidEmail(address) && !completeEmail(address) {
		p.Email.Error = p.T["email.short"]
		p.Action += "&" + warnedParam + "=1"
	}

	switch {
	case errors.Is(problem, files.ErrTextTooLarge):
		p.Error = p.T["form.cut"]
	case marked && problem.Code != web.CodeThrottled:
		p.Error = p.T["form.check"]
	default:
		p.Error = p.T[formProblem(problem)]
	}

	restUnread := posted.fileErr != nil || errors.Is(problem, files.ErrTextTooLarge)
	if restUnread && (len(posted.uploads) == 0 || p.Files.Error == "") {
		p.Files.Error = strings.TrimSpace(p.Files.Error + " " + p.T["form.files.again"])
	}
	return s.writeFormWithFiles(w, problem.Status, p, posted.uploads)
}

// inputError explains what is wrong with an input's value, or returns "".
func inputError(t ui.Texts, in ui.FormInput) string {
	blank := isBlank(in.Value)
	switch {
	case in.Value == "" && !in.Required:
	case in.Name == "email" && !completeEmail(in.Value):
		return t["need.address"]
	case len(in.Choices) > 0 && !slices.Contains(in.Choices, in.Value):
		return t.Fill("form.choose", "name", in.Label)
	case blank && in.Required:
		return t.Fill("form.required", "name", in.Label)
	case tooLong(in.Value, in.Max):
		return t.Fill("form.long", "name", in.Label, "max", strconv.Itoa(in.Max))
	}
	return ""
}

// fileError explains why the named file was rejected, or returns "" if problem is not about it.
func fileError(p *ui.FormPage, name string, problem *web.Problem) string {
	switch {
	case errors.Is(problem, files.ErrTooLarge):
		return p.T.Fill("file.large", "name", name)
	case errors.Is(problem, errAttachmentsFull):
		return p.T.Fill("form.files.full", "name", name, "max", strconv.Itoa(p.MaxFiles))
	case problem.Field == fileField:
		return p.T.Fill("file.damaged", "name", name)
	}
	return ""
}

// askFieldError explains the first invalid answer on the chat page's form, or returns "".
func askFieldError(t ui.Texts, fields []ui.AskField) (message string) {
	for _, f := range fields {
		in := ui.FormInput{Label: f.Label, Value: f.Value, Choices: f.Choices, Required: f.Required, Max: maxFieldValueLen}
		message = cmp.Or(message, inputError(t, in))
	}
	return message
}
