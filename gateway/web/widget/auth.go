// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// tokenBytes is the length of a token before encoding. In base64url without padding it has 43 characters.
const tokenBytes = 32

// patron is an authorised client: a chat and the hash of the token that gives access to it.
type patron struct {
	chat         uint64
	hash         string
	requestStart time.Time // when the request began
}

func (p patron) actor() desk.Actor { return desk.PatronActor(p.hash) }

// key returns the idempotency key of a command with the client's id.
func (p patron) key(id string) desk.IdempotencyKey {
	return desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: p.hash, ID: id}
}

// hashToken returns the SHA-256 of a token's bytes in hex; ok is false if the token is malformed.
func hashToken(token string) (hash string, ok bool) {
	raw, err := base64.RawURLEncoding.Strict().DecodeString(token)
	if err != nil || len(raw) != tokenBytes {
		return "", false
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:]), true
}

// rejectTokenInURL refuses a request with a token in its URL, since URLs end up in logs and browser histories.
func rejectTokenInURL(r *http.Request) error {
	for name := range r.URL.Query() {
		switch strings.ToLower(name) {
		case "token", "access_token", "bearer", "authorization":
			return web.NewProblem(http.StatusBadRequest, web.CodeTokenInURL,
				"A token belongs in the Authorization header, never in a URL.")
		}
	}
	return nil
}

// bearerToken returns the token from the Authorization header.
func bearerToken(r *http.Request) (token string, ok bool) {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	return strings.TrimSpace(token), strings.EqualFold(scheme, "Bearer")
}

// chatHandler handles a request from an authenticated patron.
type chatHandler func(w http.ResponseWriter, r *http.Request, p patron) error

// withChatAuth requires the bearer token of the chat in the path. It responds with 401 for a
// missing or malformed token, 404 for an unknown chat and 403 for another chat's token. It does not
// mark the patron as present: submitting an email address or a rating is not a return to the chat.
func (s *Service) withChatAuth(h chatHandler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		token, ok := bearerToken(r)
		if !ok {
			return web.NewProblem(http.StatusUnauthorized, web.CodeUnauthorized,
				"The call needs the chat's token as Authorization: Bearer.")
		}

		p, err := s.authenticate(r.Context(), r.PathValue("chat"), token)
		if err != nil {
			return err
		}

		s.recordClientIP(r, p.chat)
		return h(w, r, p)
	}
}

// jsonAction adapts a handler that takes a JSON body and responds with 204 No Content.
func jsonAction[B any](do func(r *http.Request, p patron, body B) error) chatHandler {
	return func(w http.ResponseWriter, r *http.Request, p patron) error {
		var body B
		if err := readBody(r, &body); err != nil {
			return err
		}
		if err := do(r, p, body); err != nil {
			return err
		}
		return noContent(w)
	}
}

// authenticate verifies that token grants access to chat.
func (s *Service) authenticate(ctx context.Context, chat, token string) (patron, error) {
	hash, ok := hashToken(token)
	if !ok {
		return patron{}, web.NewProblem(http.StatusUnauthorized, web.CodeUnauthorized, "This is not a valid chat token.")
	}

	number, err := strconv.ParseUint(chat, 10, 63)
	if err != nil || strconv.FormatUint(number, 10) != chat {
		return patron{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldChat}
	}

	p := patron{chat: number, hash: hash, requestStart: time.Now()}
	_, err = s.readChat(ctx, p.actor(), number)
	if !desk.IsNotFound(err) {
		return p, err
	}

	// The domain hides other patrons' chats as NotFound. Read as the node to choose between 403 and
	// 404.
	_, err = desk.ReadLatest(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) (*desk.Chat, error) {
		return rd.Chat(number)
	})
	if err != nil {
		return p, err
	}

	_, err = s.readChat(ctx, p.actor(), number) // the chat may have just been replicated
	if desk.IsNotFound(err) {
		err = &desk.Error{Code: desk.NotAllowed}
	}
	return p, err
}

func (s *Service) readChat(ctx context.Context, actor desk.Actor, number uint64) (*desk.Chat, error) {
	return desk.Read(ctx, s.store, actor, func(rd desk.Reader) (*desk.Chat, error) { return rd.Chat(number) })
}
