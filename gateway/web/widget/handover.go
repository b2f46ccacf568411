// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// Browsers partition the chat iframe's storage by embedding site. A handover code carries a chat
// across a link between two configured sites: the first page requests a code, and the second
// exchanges it for the chat's token.
//
// The code travels in a URL, where scripts, logs and redirect targets can read it, and an attacker
// could plant their own code in a victim's link. It is therefore single-use, expires after a
// minute, and is bound to the client's network, user agent and referring site. Only same-origin
// pages may request or redeem it. The desk only records that a code was used.
const (
	handoverPath = "/handover"
	handoverTTL  = time.Minute
)

// handover is the payload of a code. It is encrypted with a cluster-wide key.
type handover struct {
	Until int64 // expiry in Unix milliseconds
	Chat  uint64
	Seq   uint64 // last seq applied by the issuing node
	Read  uint64 // the patron's read position, which is only committed seconds later
	Token [tokenBytes]byte
	Used  int64 // the patron's last use of the chat, in Unix milliseconds by the browser's clock
}

// handoverOffer is the response of POST /handover/{chat}. It also reports what the patron has done
// on other sites.
type handoverOffer struct {
	Code string `json:"code,omitempty"` // none if the patron has left
	Read uint64 `json:"read"`           // last seq that the patron has seen
	Left bool   `json:"left"`           // the patron ended or cleared the chat
	Over bool   `json:"over"`           // the chat has ended, for any reason

	Cleared  bool   `json:"cleared,omitempty"`
	Received uint64 `json:"received,omitempty"` // last seq that any page has acknowledged
}

// handoverResponse is the response of POST /handover. It mirrors the state that the chat page
// stores for a chat it opened itself.
type handoverResponse struct {
	Opening openRequest `json:"opening"`
	Chat    string      `json:"chat"`
	Epoch   uint64      `json:"epoch"`
	Read    uint64      `json:"read"`
	UsedAt  int64       `json:"usedAt,omitempty"`
}

// sameOrigin wraps h to reject cross-origin requests.
func sameOrigin(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := checkSameOrigin(r); err != nil {
			return err
		}
		return h(w, r)
	}
}

// offerHandover handles POST /handover/{chat}. It commits nothing, so pages can keep a code ready
// for the next link.
func (s *Service) offerHandover(w http.ResponseWriter, r *http.Request, p patron) error {
	var body struct {
		Site string `json:"site"` // origin of the embedding page
		Read uint64 `json:"read"`
		Used int64  `json:"used"`
	}

	if err := readBody(r, &body); err != nil {
		return err
	}
	if !s.server.OriginAllowed(r, body.Site) {
		return web.Invalid("site", "This is not one of the desk's allowed websites.")
	}

	var offer handoverOffer
	h := handover{Until: s.cfg.Now().Add(handoverTTL).UnixMilli(), Chat: p.chat, Read: body.Read, Used: body.Used}
	token, _ := bearerToken(r)
	_, _ = base64.RawURLEncoding.Decode(h.Token[:], []byte(token)) // already validated by withChatAuth

	err := s.store.View(r.Context(), p.actor(), func(rd desk.Reader) error {
		chat, err := rd.Chat(p.chat)
		if err != nil {
			return err
		}

		left := staysBehind(chat)
		offer = handoverOffer{Read: chat.Shown, Left: left, Over: left || chat.EndTime() != 0, Cleared: chat.Cleared()}
		offer.Received = chat.Received
		h.Seq = rd.Cursor().Seq
		return nil
	})
	if err != nil {
		return err
	}

	if !offer.Left {
		offer.Code = s.sealHandover(r, body.Site, h)
	}
	return writeJSON(w, http.StatusOK, offer)
}

// staysBehind reports whether the patron is done with a chat, so that no other site may show it.
func staysBehind(chat *desk.Chat) bool { return chat.Left() || chat.Cleared() }

// clearChat handles POST /handover/{chat}/clear. It commits even if the client disconnects meanwhile.
func (s *Service) clearChat(w http.ResponseWriter, r *http.Request, p patron) error {
	if err := s.limitUpdate(p); err != nil {
		return err
	}

	ctx := context.WithoutCancel(r.Context())
	if _, err := s.commit(ctx, p.actor(), desk.IdempotencyKey{}, &desk.ClearChat{Chat: p.chat}); err != nil {
		return err
	}
	return noContent(w)
}

// redeemHandover handles POST /handover.
func (s *Service) redeemHandover(w http.ResponseWriter, r *http.Request) error {
	var body struct {
		Code string `json:"code"`
		From string `json:"from"` // origin of the referrer
	}

	if err := readBody(r, &body); err != nil {
		return err
	}

	refusal := web.NewProblem(http.StatusForbidden, web.CodeForbidden, "This code has been used, has expired, or belongs to someone else.")
	h, id, ok := s.openHandover(r, body.From, body.Code)
	if !ok || s.cfg.Now().UnixMilli() >= h.Until {
		return refusal
	}

	token := base64.RawURLEncoding.EncodeToString(h.Token[:])
	p := patron{chat: h.Chat}
	p.hash, _ = hashToken(token)
	if ok, wait := s.messageRate.Take("handover " + p.hash); !ok {
		return web.Throttled(wait, "Too many codes at once.")
	}

	// The command is a no-op; its idempotency key makes the code single-use across the cluster. The
	// key contains a space, so it cannot collide with a message ID.
	result, err := s.commit(r.Context(), p.actor(), p.key("handover "+id), &desk.MarkSeen{Chat: p.chat})
	if err != nil {
		return err
	}
	if result.Replayed {
		return refusal
	}

	_ = s.waitApplied(r.Context(), h.Seq) // if this node is still behind, it may not find the chat
	out := handoverResponse{Chat: strconv.FormatUint(p.chat, 10), Opening: openRequest{Token: token}, UsedAt: h.Used}
	err = s.store.View(r.Context(), p.actor(), func(rd desk.Reader) error {
		chat, err := rd.Chat(p.chat)
		if err != nil {
			return err
		}
		if staysBehind(chat) {
			return refusal
		}

		o := &out.Opening
		o.Department = chat.Department
		if chat.EmailFromPatron || chat.Verified { // staff may have entered another person's
			o.Email = chat.Email
		}
		o.Locale = chat.Locale
		o.KeepTranscript = new(!optedOut(rd, chat))
		out.Read = max(chat.Shown, h.Read)
		out.Epoch = rd.Cursor().Epoch

		first, err := rd.ChatMessages(p.chat, 0, 1)
		for _, m := range first {
			o.ID = m.ID
			o.Question = m.Text
		}

		return err
	})
	if err != nil {
		return err
	}

	return writeJSON(w, http.StatusOK, out)
}

// handoverCipher returns the AEAD for handover codes. It cannot fail, since a MAC is a valid
// AES-128 key.
func handoverCipher(key web.SigningKey) cipher.AEAD {
	block, _ := aes.NewCipher(key.MAC("handover"))
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

// handoverAAD returns the additional authenticated data that binds a code to a client and site.
func (s *Service) handoverAAD(r *http.Request, site string) []byte {
	return fmt.Appendf(nil, "%q %q %q", s.server.NetworkOf(r).Key, r.UserAgent(), site)
}

func (s *Service) sealHandover(r *http.Request, site string, h handover) string {
	plain, _ := binary.Append(nil, binary.BigEndian, h) // its size is fixed
	return base64.RawURLEncoding.EncodeToString(s.handovers.Seal(nil, nil, plain, s.handoverAAD(r, site)))
}

// openHandover decrypts a code. id derives from the decoded bytes, so re-encoding the code does not
// change it.
func (s *Service) openHandover(r *http.Request, site, code string) (h handover, id string, ok bool) {
	sealed, err := base64.RawURLEncoding.DecodeString(code)
	if err != nil {
		return h, "", false
	}

	plain, err := s.handovers.Open(nil, nil, sealed, s.handoverAAD(r, site))
	if err != nil {
		return h, "", false
	}

	_, err = binary.Decode(plain, binary.BigEndian, &h)
	return h, hex.EncodeToString(sealed[:s.handovers.Overhead()/2]), err == nil
}

// optedOut reports whether the patron, rather than only the department, chose not to keep a chat.
func optedOut(rd desk.Reader, chat *desk.Chat) bool {
	if d, err := rd.Department(chat.Department); err == nil && d.NoStore {
		return chat.OptedOut
	}
	return chat.NoStore // OptedOut is unset in chats from before level 12
}
