// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"net/http"
	"net/url"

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
// are reusable, since email clients may prefetch them.
func (s *Service) transcriptPage(w http.ResponseWriter, r *http.Request) error {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Robots-Tag", "noindex, nofollow, noarchive")

	link, ok := s.cfg.verifyTranscriptLink(r.PathValue("pass"))
	if !ok {
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound,
			"This link is incomplete. Please copy the whole link from the email.")
	}

	chat, reason, err := s.linkedChat(r.Context(), link)
	if err != nil {
		return err
	}

	page := ui.TranscriptPage{Number: link.chat, Reason: reason}
	var text *transcriptText
	var department string
	if chat != nil {
		department = chat.Department
		text, err = s.openTranscript(r.Context(), patron{chat: chat.Number, hash: chat.Token})
		if err != nil {
			return err
		}
	}

	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	query := url.Values{"lang": {cmp.Or(r.URL.Query().Get("lang"), link.locale)}}
	page.Frame, err = s.helpFrame(withQuery(r, query), all.byID(department))
	if err != nil {
		return err
	}

	page.Help.NoWidget = true // it would pass the link on to staff, as the page on which a chat began
	if text == nil {
		return s.writePage(w, http.StatusGone, "transcript", page)
	}

	page.Text = text.pieces
	out := &chunkedResponse{w: w, contentType: "text/html; charset=utf-8"}
	err = s.server.Pages().Render(out, "transcript", page)
	return out.finish(cmp.Or(err, text.err))
}

// linkedChat returns the chat that a link opens, or else the key of the text that says why not.
func (s *Service) linkedChat(ctx context.Context, link transcriptLink) (chat *desk.Chat, reason string, err error) {
	if !s.cfg.Now().Before(link.until) {
		return nil, "transcript.over", nil
	}

	// A replaced link counts as not found, so that a lagging node catches up before it refuses one.
	chat, err = desk.ReadLatest(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) (*desk.Chat, error) {
		reason = "transcript.gone"
		chat, err := rd.Chat(link.chat)
		if err != nil || chat.Masked || chatFingerprint(chat) != link.fingerprint {
			return nil, err
		}
		if link.replaced(chat) {
			reason = "transcript.replaced"
			return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldChat}
		}

		reason = ""
		return chat, nil
	})
	return chat, reason, desk.IgnoreNotFound(err)
}

// chatFingerprint distinguishes chats with the same number. Numbers can be reused after a restore
// from backup.
func chatFingerprint(chat *desk.Chat) string { return chat.Token[:min(len(chat.Token), 16)] }
