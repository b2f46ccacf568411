// SPDX-License-Identifier: Apache-2.0

package session

import (
	"encoding/base64"
	"net/http"
	"strings"
	"unicode/utf8"

	"refdesk/gateway/web/staff/form"
)

// flash is a sentence for the next page: the result of a form. It travels in a cookie, so that it doesn't matter which node
// answers the redirect. It is text and stays text.
type flash struct {
	Bad  bool
	Text string
}

const (
	flashCookie = "refdesk-flash"
	maxFlash    = 600 // bytes of text
)

// Say makes the next page report that something was done.
func (s *Service) Say(w http.ResponseWriter, r *http.Request, text string) {
	s.setFlash(w, r, "+", text)
}

// Warn makes the next page report that something was not done.
func (s *Service) Warn(w http.ResponseWriter, r *http.Request, text string) {
	s.setFlash(w, r, "-", text)
}

// Done redirects to the page that shows a change, with a sentence that says what was done.
func (s *Service) Done(w http.ResponseWriter, r *http.Request, to, text string) error {
	s.Say(w, r, text)
	return Redirect(w, r, to)
}

// NotDone redirects to a page, with a sentence that says what was not done and why.
func (s *Service) NotDone(w http.ResponseWriter, r *http.Request, to, text string) error {
	s.Warn(w, r, text)
	return Redirect(w, r, to)
}

// NothingChanged redirects to a page, with a sentence that says what is wrong with a form. It returns errors other than
// form.Mistake.
func (s *Service) NothingChanged(w http.ResponseWriter, r *http.Request, to string, err error) error {
	var wrong form.Mistake
	if err := wrong.Take(err); err != nil {
		return err
	}
	return s.NotDone(w, r, to, "Nothing was changed. "+wrong.Error)
}

func (s *Service) setFlash(w http.ResponseWriter, r *http.Request, kind, text string) {
	for len(text) > maxFlash {
		_, n := utf8.DecodeLastRuneInString(text)
		text = text[:len(text)-n]
	}
	s.setCookie(w, r, flashCookie, base64.RawURLEncoding.EncodeToString([]byte(kind+text)), 60)
}

// takeFlash returns the sentence and deletes its cookie.
func (s *Service) takeFlash(w http.ResponseWriter, r *http.Request) *flash {
	data := s.takeCookie(w, r, flashCookie)
	if len(data) < 2 || len(data) > maxFlash+1 || !utf8.Valid(data) {
		return nil
	}
	return &flash{Bad: strings.HasPrefix(string(data), "-"), Text: string(data[1:])}
}
