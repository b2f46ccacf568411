// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"

	"refdesk/gateway/web"
)

// codeOutdatedForm is the problem code for a form that RequireFields has refused.
const codeOutdatedForm = "outdated-form"

// Fields returns the names that the current page always submits with a request's form. Browsers omit
// unticked checkboxes and disabled controls, so those are never among them.
type Fields func(r *http.Request, who *Identity) []string

// RequireFields refuses a parsed form that lacks one of its fields, and otherwise calls h. Such a form comes
// from a page of an earlier release, and saving it would clear the values that the page doesn't know.
func RequireFields(fields Fields, h Handler) Handler {
	return func(w http.ResponseWriter, r *http.Request, who *Identity) error {
		for _, name := range fields(r, who) {
			if !r.PostForm.Has(name) {
				return outdatedForm(name)
			}
		}
		return h(w, r, who)
	}
}

// outdatedForm returns the refusal of a form that lacks a field.
func outdatedForm(field string) error {
	p := web.NewProblem(http.StatusConflict, codeOutdatedForm,
		"Nothing was changed, because the page was opened before the desk was upgraded. Go back, reload it, and make your changes again.")
	p.Field = field
	return p
}
