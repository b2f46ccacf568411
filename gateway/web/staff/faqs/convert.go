// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"errors"
	"fmt"
	"html/template"
	"net/http"

	"refdesk/gateway/format/htmlparse"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// editorContent is an answer as the formatted editor shows it.
type editorContent struct {
	HTML     template.HTML
	Obstacle markdown.EditorObstacle
}

func newEditorContent(answer string) editorContent {
	page, obstacle := markdown.ToEditor(answer, files.StaffPicturesBase)
	return editorContent{HTML: template.HTML(page), Obstacle: obstacle} //nolint:gosec // sanitised
}

// AnswerToHTML handles POST /faqs/editor/html, which converts Markdown for the formatted editor.
func (p *Pages) AnswerToHTML(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	answer := form.Text(r.PostFormValue("answer"))
	if len(answer) > markdown.MaxEditorHTML {
		return errAnswerTooLong()
	}

	content := newEditorContent(answer)
	return writeFragment(w, fmt.Sprintf(`<div id="formatted" data-obstacle="%s">%s</div>`, content.Obstacle, content.HTML))
}

// AnswerToMarkdown handles POST /faqs/editor/markdown, which converts the formatted editor's HTML.
func (p *Pages) AnswerToMarkdown(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	page := r.PostFormValue("html")
	if len(page) > markdown.MaxEditorHTML {
		return errAnswerTooLong()
	}

	answer, exact, err := markdown.FromEditor(page)
	if errors.Is(err, htmlparse.ErrTooComplex) {
		return web.NewProblem(http.StatusUnprocessableEntity, web.CodeTooLarge, "The answer’s formatting is too complex.")
	}
	if err != nil {
		return errAnswerTooLong()
	}

	return session.WriteJSON(w, struct {
		Answer string `json:"answer"`
		Exact  bool   `json:"exact"`
	}{answer, exact})
}

func errAnswerTooLong() error {
	return web.NewProblem(http.StatusRequestEntityTooLarge, web.CodeTooLarge, form.TooLong)
}
