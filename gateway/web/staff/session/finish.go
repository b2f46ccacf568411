// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
)

// Finish redirects to page and flashes message, or the validation error if err is one.
func (s *Service) Finish(w http.ResponseWriter, r *http.Request, page, message string, err error) error {
	if err != nil {
		return s.NothingChanged(w, r, page, err)
	}
	return s.RedirectWithSuccess(w, r, page, message)
}

// FinishDelete redirects to page after a deletion. NotFound counts as success.
func (s *Service) FinishDelete(w http.ResponseWriter, r *http.Request, page, message string, err error) error {
	if err != nil && Refusal(err, desk.NotFound) == nil {
		return OrNoQuorum(err)
	}
	return s.RedirectWithSuccess(w, r, page, message)
}

// DoneWithWarnings is like RedirectWithSuccess, for a form that was saved but may not say what the user meant.
// Empty warnings are ignored.
func (s *Service) DoneWithWarnings(w http.ResponseWriter, r *http.Request, page, message string, warnings ...string) error {
	warning := strings.TrimSpace(strings.Join(warnings, " "))
	if warning == "" {
		return s.RedirectWithSuccess(w, r, page, message)
	}
	return s.RedirectWithError(w, r, page, message+" "+warning)
}
