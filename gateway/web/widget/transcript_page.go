// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
)

// transcriptPath begins the path of links to transcripts; transcriptPurpose is the purpose of the signed part after it.
const (
	transcriptPath    = "/transcript/"
	transcriptPurpose = "transcript"
)

// transcriptPage handles GET /transcript/{pass}: the chat as text for anyone who has the link. Links are not stored and can be
// opened any number of times, since mail programs open them as well.
func (s *Service) transcriptPage(w http.ResponseWriter, r *http.Request) error {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Robots-Tag", "noindex, nofollow, noarchive")
	until, f, ok := s.cfg.verifyTranscriptLink(r.PathValue("pass"))
	if !ok {
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound, "This address is incomplete. Please copy it from the e-mail again, from http to the last letter.")
	}
	number, err := strconv.ParseUint(f[0], 10, 64)
	if err != nil {
		return err
	}
	page, department := ui.TranscriptPage{Number: number}, ""
	if s.cfg.Now().Before(until) {
		if page.Text, department, err = s.readableTranscript(r.Context(), number, f[1]); err != nil {
			return err
		}
		page.Gone = page.Text == ""
	}
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}
	if page.Frame, err = s.frame(r.Context(), all.named(department), f[2], nil); err != nil {
		return err
	}
	status := http.StatusOK
	if page.Text == "" {
		status = http.StatusGone
	}
	return s.writePage(w, status, "transcript", page)
}

// readableTranscript returns the transcript that the chat's patron may read, and the chat's department; "" if the chat is no longer kept.
func (s *Service) readableTranscript(ctx context.Context, number uint64, tag string) (text, department string, err error) {
	chat, err := s.readChat(ctx, desk.NodeActor(s.cfg.Node), number)
	if err != nil || chat.Masked || chatTag(chat) != tag {
		return "", "", desk.IgnoreNotFound(err)
	}
	text, err = desk.Read(ctx, s.store, desk.PatronActor(chat.Token), func(rd desk.Reader) (string, error) { return s.transcriptText(rd, number) })
	return text, chat.Department, err
}

// chatTag identifies a chat beside its number, which another chat may get after the desk was restored from a backup.
func chatTag(chat *desk.Chat) string { return chat.Token[:min(len(chat.Token), 16)] }
