// SPDX-License-Identifier: Apache-2.0

package web

import (
	"context"
	"net/http"

	"refdesk/gateway/web/ui"
)

// SetEmbedSettings sets the function that reads the settings for an embed script that is requested
// with ?for=DEPARTMENT. If it fails, the script is served without them. Call it before Handler or Run.
func (s *Server) SetEmbedSettings(read func(ctx context.Context, department string) (ui.EmbedSettings, error)) {
	s.embedSettings = read
}

// embedScript handles GET /widget.js, /inline.js and /faq.js. Without ?for=, they are static, because
// websites may pin their hashes.
func (s *Server) embedScript(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	if !query.Has("for") || s.embedSettings == nil {
		s.pages.Assets().ServeHTTP(w, r)
		return
	}

	settings, err := s.embedSettings(r.Context(), query.Get("for"))
	if err != nil {
		s.log.DebugContext(r.Context(), "embed script served without settings", "error", err)
		s.pages.ServeEmbedScript(w, r, nil)
		return
	}
	s.pages.ServeEmbedScript(w, r, &settings)
}
