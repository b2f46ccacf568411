// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
)

// URL prefix and signing purpose of transcript links.
const (
	transcriptPath    = "/transcript/"
	transcriptPurpose = "transcript"
)

// transcriptPage handles GET /transcript/{pass} and shows the chat to anyone with the link. Links
// are stateless and reusable, since email clients may prefetch them.
func (s *Service) transcriptPage(w http.ResponseWriter, r *http.Request) error {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Robots-Tag", "noindex, nofollow, noarchive")

	until, f, ok := s.cfg.verifyTranscriptLink(r.PathValue("pass"))
	if !ok {
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound,
			"This link is incomplete. Please copy the whole link from the email.")
	}
	number, err := strconv.ParseUint(f[0], 10, 64)
	if err != nil {
		return err
	}

	page := ui.TranscriptPage{Number: number}
	var text *transcriptText
	var department string
	if s.cfg.Now().Before(until) {
		text, department, err = s.readableTranscript(r.Context(), number, f[1])
		if err != nil {
			return err
		}
		page.Gone = text == nil
	}

	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}
	page.Frame, err = s.frame(r.Context(), all.byID(department), f[2], nil)
	if err != nil {
		return err
	}
	if text == nil {
		return s.writePage(w, http.StatusGone, "transcript", page)
	}

	page.Text = text.pieces
	out := &chunkedResponse{w: w, contentType: "text/html; charset=utf-8"}
	err = s.server.Pages().Render(out, "transcript", page)
	return out.finish(cmp.Or(err, text.err))
}

// readableTranscript returns the transcript that the chat's patron may read, and the chat's
// department; nil if the chat is no longer kept.
func (s *Service) readableTranscript(
	ctx context.Context, number uint64, fingerprint string,
) (text *transcriptText, department string, err error) {
	chat, err := s.readChat(ctx, desk.NodeActor(s.cfg.Node), number)
	if err != nil || chat.Masked || chatFingerprint(chat) != fingerprint {
		return nil, "", desk.IgnoreNotFound(err)
	}
	text, err = s.openTranscript(ctx, patron{chat: number, hash: chat.Token})
	return text, chat.Department, err
}

// chatFingerprint distinguishes chats with the same number. Numbers can be reused after a restore
// from backup.
func chatFingerprint(chat *desk.Chat) string { return chat.Token[:min(len(chat.Token), 16)] }
