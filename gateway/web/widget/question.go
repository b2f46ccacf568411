// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// questionRequest is the body of POST /questions, a question to be answered by mail.
type questionRequest struct {
	ID         string            `json:"id"`
	Department string            `json:"department"`
	Staff      string            `json:"staff"`
	Question   string            `json:"question"`
	Email      string            `json:"email"`
	Name       string            `json:"name"`
	Fields     map[string]string `json:"fields"`
	PageFields map[string]string `json:"page_fields"`
	Locale     string            `json:"locale"`

	// Only forms set these.
	subject, referrer string
	fromForm          bool // it was posted to /form, not to the chat page
	emailOptional     bool
	hosted            bool // the patron sees the response, and can correct a typo
}

// Limits of a question, in code points.
const (
	maxNameLen       = 100
	maxEmailLen      = 254
	maxSubjectLen    = maxFieldValueLen
	maxReferrerLen   = 8000
	ticketSubjectLen = 199 // with an ellipsis, the longest subject that a ticket can have in any script
)

func (q *questionRequest) command(v departmentView) (*desk.AskQuestion, error) {
	if err := validateClientID(q.ID); err != nil {
		return nil, err
	}
	if q.Department == "" || len(q.Department) > 64 {
		return nil, web.Invalid("department", "A department is required.")
	}

	c := &desk.AskQuestion{ID: q.ID, Department: q.Department, Answers: chosenOptions(v.questions, q.Fields)}
	c.Staff = v.asked(q.Staff).Account
	var errs [4]error
	c.Question, errs[0] = longText("question", q.Question)
	c.Email, errs[1] = shortText("email", q.Email, maxEmailLen)
	c.Name, errs[2] = shortText("name", q.Name, maxNameLen)
	c.Locale, errs[3] = shortText("locale", q.Locale, 35)
	if err := cmp.Or(errs[:]...); err != nil {
		return nil, err
	}
	if c.Email == "" && !q.emailOptional {
		return nil, web.Invalid("email", "An email address is required.")
	}
	if c.Email != "" && !desk.ValidEmail(c.Email) {
		return nil, web.Invalid("email", "This is not an email address.")
	}
	if c.Email != "" && q.hosted && !completeEmail(c.Email) {
		return nil, web.Invalid("email", "This email address is incomplete.")
	}
	return c, q.addFields(c, v)
}

// completeEmail is like desk.ValidEmail, but also rejects domains such as "mail" and "mail.".
func completeEmail(address string) bool {
	return desk.ValidEmail(address) && !wording.IncompleteAddress(address)
}

// addFields sets c's subject, and appends the fields and the link, which retention deletes.
func (q *questionRequest) addFields(c *desk.AskQuestion, v departmentView) (err error) {
	subject, errS := shortText("subject", q.subject, maxSubjectLen)
	referrer, errR := shortText("referrer", q.referrer, maxReferrerLen)
	lines, errF := formatFields(v.acceptedIn(q.place()), q.Fields)
	if err := cmp.Or(errS, errR, errF); err != nil {
		return err
	}

	c.Subject = wording.TruncateAtWord(subject, ticketSubjectLen)
	if c.Subject != subject { // such as a long title from a catalogue
		lines += fieldLine("Subject", subject)
	}

	lines += fieldLine("Link", referrer)
	c.Question, c.FieldLines, err = appendFields(c.Question, lines, c.Locale, q.PageFields, fitsEntry)
	c.ExtraLines = extraLines(c.FieldLines, v.questions, q.Fields)
	return err
}

// ask commits a question, for the API and for forms.
func (s *Service) ask(r *http.Request, q *questionRequest, attached []FormFile) (desk.Result, error) {
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return desk.Result{}, err
	}

	c, err := q.command(all.byID(q.Department))
	if err != nil {
		return desk.Result{}, err
	}

	const tooMany = "Too many questions from this network; send this one again with the same id."
	if err := s.limitMail(r, tooMany); err != nil {
		return desk.Result{}, err
	}

	if len(attached) > 0 {
		if err := s.keepFiles(r.Context(), c, attached); err != nil {
			return desk.Result{}, err
		}
	}

	key := desk.IdempotencyKey{Kind: desk.KeyQuestion, Principal: "form", ID: c.ID}
	result, err := s.commit(r.Context(), desk.Actor{}, key, c)
	if errors.Is(err, errNoDepartment) {
		err = web.Invalid("department", "There is no such department.")
	}
	return result, err
}

// questionResponse is the response of POST /questions.
type questionResponse struct {
	Ticket string `json:"ticket"`
}

// postQuestion handles POST /questions.
func (s *Service) postQuestion(w http.ResponseWriter, r *http.Request) error {
	var body questionRequest
	if err := readBody(r, &body); err != nil {
		return err
	}

	result, err := s.ask(r, &body, nil)
	if err != nil {
		return err
	}
	return writeQuestionResponse(w, result)
}

func writeQuestionResponse(w http.ResponseWriter, result desk.Result) error {
	return writeJSON(w, createdStatus(result.Replayed), questionResponse{Ticket: strconv.FormatUint(result.Ticket, 10)})
}

// newForm returns a department's question form, prefilled from q.
func (s *Service) newForm(v departmentView, q *questionRequest) ui.AskForm {
	f := ui.AskForm{Department: v.ID, Staff: v.asked(q.Staff), Question: q.Question, Person: q.Name, Email: q.Email}
	f.ID, f.Stamp = s.forms.issue("ask " + v.ID)
	for _, x := range v.shownIn(desk.AskInWidget, q.Fields) {
		f.Fields = append(f.Fields, ui.AskField{
			Name:      x.Name,
			Label:     x.Label,
			Choices:   x.Choices,
			Required:  x.Required,
			Multiline: x.Multiline,
			Value:     q.Fields[x.Name],
		})
	}

	return f
}

// fieldPrefix is the prefix of custom fields' form input names.
const fieldPrefix = "field."

// askPage handles POST /chat/{department}, the question form of browsers without scripts. A form
// with an error is shown again with everything that was filled in.
func (s *Service) askPage(w http.ResponseWriter, r *http.Request) error {
	v, err := s.department(r.Context(), r.PathValue("department"))
	if err != nil {
		return err
	}
	if v.removed {
		return errLibraryRemoved
	}
	if err := readForm(r); err != nil {
		return err
	}

	form := r.PostForm
	locale := s.server.Pages().Locale(form.Get("lang"), r.Header.Get("Accept-Language"))
	q := &questionRequest{
		ID:         form.Get("id"),
		Department: v.ID,
		Staff:      form.Get(staffParam),
		Question:   form.Get("question"),
		Email:      form.Get("email"),
		Name:       form.Get("name"),
		Locale:     locale,
		Fields:     map[string]string{},
		hosted:     form.Has(hostedParam),
	}

	for name := range form {
		if own, ok := strings.CutPrefix(name, fieldPrefix); ok {
			q.Fields[own] = form.Get(name)
		}
	}

	p, err := s.newAskPage(r.Context(), v, q, locale)
	if err != nil {
		return err
	}

	stamp := form.Get("stamp")
	ok, tooFast := s.forms.check("ask "+v.ID, q.ID, stamp)
	retryForm := s.newForm(v, q)
	if ok {
		retryForm.ID = q.ID
		retryForm.Stamp = stamp
	}

	if !ok || tooFast {
		retryForm.Problem = "form.again"
		p.Form = retryForm
		return s.writeAsk(w, http.StatusUnprocessableEntity, p)
	}

	result, err := s.ask(r, q, nil)
	if err == nil {
		p.Email = cleanLine(q.Email)
		p.Number = result.Ticket
		return s.writeAsk(w, http.StatusOK, p)
	}

	if web.AsProblem(err).Status == http.StatusUnprocessableEntity { // the corrected question needs another id
		retryForm.ID, retryForm.Stamp = s.forms.renew("ask "+v.ID, stamp)
	}
	return s.writeAskError(w, p, retryForm, err)
}

// newAskPage returns the response page for a question form. The caller adds the form or the
// confirmation.
func (s *Service) newAskPage(ctx context.Context, v departmentView, q *questionRequest, locale string) (ui.AskPage, error) {
	frame, err := s.frame(ctx, v, locale, nil)
	return ui.AskPage{Frame: frame, Name: v.title(), Department: v.ID, Staff: v.asked(q.Staff)}, err
}

// writeAskError redisplays the form with an error message.
func (s *Service) writeAskError(w http.ResponseWriter, p ui.AskPage, form ui.AskForm, err error) error {
	problem := web.AsProblem(err)
	if problem.Code == web.CodeInternal {
		return err
	}
	form.Problem = formProblem(problem)
	form.Bad = problem.Field
	if strings.HasPrefix(problem.Field, "fields.") {
		form.Message = askFieldError(p.T, form.Fields)
	}

	p.Form = form
	return s.writeAsk(w, problem.Status, p)
}

// formProblem returns the translation key of the error message for p.
func formProblem(p *web.Problem) string {
	switch {
	case p.Code == web.CodeThrottled:
		return "ask.throttled"
	case p.Code == web.CodeReused:
		return "form.again"
	case p.Field == "fields":
		return "form.total"
	case p.Field == "email":
		return "need.address"
	case p.Field == "question":
		return "need.question.fit"
	case strings.HasPrefix(p.Field, "fields."):
		return "need.field"
	}
	return "ask.failed"
}

func (s *Service) writeAsk(w http.ResponseWriter, status int, p ui.AskPage) error {
	w.Header().Set("Cache-Control", "no-store")
	return s.writePage(w, status, "ask", p)
}

// chatPath returns the path of a department's chat page.
func chatPath(department string) string { return "/chat/" + url.PathEscape(department) }
