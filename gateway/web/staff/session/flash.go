// SPDX-License-Identifier: Apache-2.0

package session

import (
	"encoding/base64"
	"net/http"
	"strings"
	"unicode/utf8"

	"refdesk/gateway/web/staff/form"
)

// flash is a one-time plain-text message for the next page. It is stored in a cookie, so that any
// node can serve the redirect.
type flash struct {
	Bad  bool
	Text string
}

const (
	flashCookie   = "refdesk-flash"
	maxFlashBytes = 600 // bytes of text
)

// FlashSuccess sets a success flash message.
func (s *Service) FlashSuccess(w http.ResponseWriter, r *http.Request, text string) {
	s.setFlash(w, r, "+", text)
}

// FlashError sets an error flash message.
func (s *Service) FlashError(w http.ResponseWriter, r *http.Request, text string) {
	s.setFlash(w, r, "-", text)
}

// RedirectWithSuccess redirects with a success flash message.
func (s *Service) RedirectWithSuccess(w http.ResponseWriter, r *http.Request, to, text string) error {
	s.FlashSuccess(w, r, text)
	return Redirect(w, r, to)
}

// RedirectWithError redirects with an error flash message.
func (s *Service) RedirectWithError(w http.ResponseWriter, r *http.Request, to, text string) error {
	s.FlashError(w, r, text)
	return Redirect(w, r, to)
}

// NothingChanged redirects with a validation error as the flash message. Any other error is
// returned unchanged.
func (s *Service) NothingChanged(w http.ResponseWriter, r *http.Request, to string, err error) error {
	var wrong form.ValidationError
	if err := wrong.CaptureError(err); err != nil {
		return err
	}
	return s.RedirectWithError(w, r, to, "Nothing was changed. "+wrong.Error)
}

func (s *Service) setFlash(w http.ResponseWriter, r *http.Request, kind, text string) {
	for len(text) > maxFlashBytes {
		_, n := utf8.DecodeLastRuneInString(text)
		text = text[:len(text)-n]
	}
	s.setCookie(w, r, flashCookie, base64.RawURLEncoding.EncodeToString([]byte(kind+text)), 60)
}

// IsRefresh reports whether an open page is refetching itself to show changes.
func IsRefresh(r *http.Request) bool { return r.Header.Get("Refdesk-Refresh") != "" }

// takeFlash returns the pending flash message, if any, and deletes its cookie.
func (s *Service) takeFlash(w http.ResponseWriter, r *http.Request) *flash {
	if IsRefresh(r) { // the message is for a page that is about to load
		return nil
	}

	data := s.takeCookie(w, r, flashCookie)
	if len(data) < 2 || len(data) > maxFlashBytes+1 || !utf8.Valid(data) {
		return nil
	}
	return &flash{Bad: strings.HasPrefix(string(data), "-"), Text: string(data[1:])}
}
