// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
)

// dropTrailingSlash redirects URLs such as /faq/fines/, which is how WordPress writes them.
func dropTrailingSlash(w http.ResponseWriter, r *http.Request) error {
	target := strings.TrimSuffix(r.URL.EscapedPath(), "/")
	if r.URL.RawQuery != "" {
		target += "?" + r.URL.RawQuery
	}
	http.Redirect(w, r, target, http.StatusMovedPermanently)
	return nil
}

// redirectOldFAQ redirects /faq/OLD-ID to the published FAQ that was imported with that ID. If
// several libraries have one, ?department= must say which.
func (s *Service) redirectOldFAQ(w http.ResponseWriter, r *http.Request) error {
	departments, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	all, err := s.faqCache.get(r.Context(), s.store, faqTTL, desk.Reader.FAQs)
	if err != nil {
		return err
	}

	name := r.PathValue("slug")
	notFound := &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ}
	found := faqops.FindByOldName(all, name, func(q *desk.FAQ) bool {
		_, err := departments.forFAQ(q, r.URL.Query().Get("department"))
		return err == nil
	})
	if found == nil {
		return notFound
	}

	current, err := s.publishedFAQ(r.Context(), found.Slug) // the cache may be stale
	if err != nil {
		return err
	}
	if !faqops.HadOldName(current, name) {
		return notFound
	}

	target := faqops.PagePath + current.Slug
	if r.URL.RawQuery != "" {
		target += "?" + r.URL.RawQuery
	}
	w.Header().Set("Cache-Control", "no-cache") // the import can be undone
	http.Redirect(w, r, target, http.StatusMovedPermanently)
	return nil
}
