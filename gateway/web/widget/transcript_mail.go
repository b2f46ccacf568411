// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// Mailer queues email to addresses entered by patrons. The addresses are unverified, so the email
// must not contain patron-supplied text. QueueOnce returns after the commit. It fails with Invalid
// for a malformed address, and with Busy if the address has reached its daily limit.
type Mailer interface {
	QueueOnce(ctx context.Context, l desk.SystemMail) error
	// IsMailStalled reports whether the desk has no mail account that is switched on.
	IsMailStalled() bool
}

// transcriptTTL is how long an emailed link is valid. Keep it in sync with the email's text.
const transcriptTTL = 7 * 24 * time.Hour

// transcriptRequest is the body of POST /chats/{chat}/transcript.
type transcriptRequest struct {
	Email string `json:"email"`
	ID    string `json:"id"` // optional; a new one sends another email to the same address
}

// mailTranscript handles POST /chats/{chat}/transcript and emails a link to the transcript.
func (s *Service) mailTranscript(r *http.Request, p patron, body transcriptRequest) error {
	email := cleanLine(body.Email)
	if email == "" || len(email) > 254 {
		return web.Invalid("email", "An email address is required.")
	}
	if body.ID != "" {
		if err := validateClientID(body.ID); err != nil {
			return err
		}
	}

	suspended, err := desk.Read(r.Context(), s.store, p.actor(), func(rd desk.Reader) (bool, error) {
		chat, err := rd.Chat(p.chat)
		return err == nil && rd.LibraryMailDisabled(chat.Department), err
	})
	if err != nil {
		return err
	}
	if suspended || s.cfg.Mailer.IsMailStalled() {
		return web.NewProblem(http.StatusConflict, web.CodeNoMail, "This desk is not set up to send email.")
	}
	if err := s.limitMail(r, "Too many emails have been requested from this network."); err != nil {
		return err
	}

	l, err := s.transcriptMail(r.Context(), p.chat, email, body.ID)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(r.Context(), s.limits.CommitTimeout)
	defer cancel()

	err = s.cfg.Mailer.QueueOnce(ctx, l)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return &desk.Error{Code: desk.NoQuorum}
	case errors.Is(err, &desk.Error{Code: desk.Busy}):
		return web.Throttled(24*time.Hour, "This address has reached its daily email limit.")
	case errors.Is(err, &desk.Error{Code: desk.Invalid}):
		return web.Invalid("email", "Email can't be sent to this address.")
	case err != nil:
		return err
	}

	// This comes last, so that a refused request ends no link.
	_, err = s.commit(r.Context(), p.actor(), desk.IdempotencyKey{}, &desk.SetTranscriptAddress{Chat: p.chat, Email: email})
	return err
}

// transcriptMail composes the transcript email. It contains the chat number and a link, but no
// messages.
func (s *Service) transcriptMail(ctx context.Context, number uint64, email, requestID string) (desk.SystemMail, error) {
	chat, library, err := s.readChatAndLibrary(ctx, desk.NodeActor(s.cfg.Node), number)
	if err != nil {
		return desk.SystemMail{}, err
	}
	if chat.NoStore || chat.Masked {
		return desk.SystemMail{}, web.NewProblem(http.StatusConflict, web.CodeConflict,
			"This chat is not kept, so it has no transcript.")
	}

	locale := s.server.Pages().Locale(chat.Locale)
	texts := s.server.Pages().Language(locale).Mail
	id := strconv.FormatUint(number, 10)
	link := transcriptLink{until: s.cfg.Now().Add(transcriptTTL), chat: number, fingerprint: chatFingerprint(chat), locale: locale}
	link.id = desk.TranscriptLinkID(chat, email)
	url := s.publicURL(transcriptPath + link.sign(s.cfg.Links))

	identity := []string{id, chat.Token, strings.ToLower(email)}
	if requestID != "" {
		identity = append(identity, requestID)
	}

	return desk.SystemMail{
		ID:      hex.EncodeToString(s.cfg.Links.MAC("letter", identity...)),
		To:      email,
		Chat:    number,
		Subject: texts.Fill("letter.subject", "library", library),
		Text:    texts.Fill("letter.text", "library", library, "number", id, "link", url),
	}, nil
}
