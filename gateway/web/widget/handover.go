// SPDX-License-Identifier: Apache-2.0

package widget

import (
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

// Browsers keep what the chat page stores apart for each website that shows it. A hand-over code takes a chat along a link from one listed
// site to another: the page at the first asks for it, and the page at the second gets the chat's token for it.
//
// The code stands in an address, where scripts, logs and the targets of redirects can read it, and anybody can put their own code into a link
// for somebody else. So it works once, within a minute, for the same network and browser, and only for a page that was reached from the site
// that it was made on. Only the desk's own pages may ask for it or use it. The desk stores nothing of it but that it was used.
const (
	handoverPath = "/handover"
	handoverLife = time.Minute
)

// handover is what a code holds, encrypted with a key that all nodes have.
type handover struct {
	Until int64 // in milliseconds since 1970
	Chat  uint64
	Seq   uint64 // how far the node that made it had got
	Read  uint64 // how far the patron had read, which the desk hears some seconds later
	Token [tokenBytes]byte
}

// handoverOffer is the answer of POST /handover/{chat}. It also tells the page what the patron has done on other sites.
type handoverOffer struct {
	Code string `json:"code,omitempty"` // none if the patron has left
	Read uint64 `json:"read"`           // up to this seq they have seen the chat
	Left bool   `json:"left"`           // they have ended it
	Over bool   `json:"over"`           // they, or anything else, have ended it
}

// handedChat is the answer of POST /handover: what the chat page has saved of a chat that it has started itself.
type handedChat struct {
	Opening openRequest `json:"opening"`
	Chat    string      `json:"chat"`
	Epoch   uint64      `json:"epoch"`
	Read    uint64      `json:"read"`
}

// ofOwnPage is for the calls that only the desk's own pages may make.
func ofOwnPage(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := ownPage(r); err != nil {
			return err
		}
		return h(w, r)
	}
}

// offerHandover handles POST /handover/{chat}. It commits nothing, so pages can keep a code ready for the next link.
func (s *Service) offerHandover(w http.ResponseWriter, r *http.Request, p patron) error {
	var body struct {
		Site string `json:"site"` // origin of the page around the chat
		Read uint64 `json:"read"`
	}
	if err := readBody(r, &body); err != nil {
		return err
	}
	if !s.server.OriginAllowed(r, body.Site) {
		return web.Invalid("site", "This is none of the desk's sites.")
	}
	var offer handoverOffer
	h := handover{Until: s.cfg.Now().Add(handoverLife).UnixMilli(), Chat: p.chat, Read: body.Read}
	token, _ := bearer(r)
	_, _ = base64.RawURLEncoding.Decode(h.Token[:], []byte(token)) // it is authorised, so it has this form
	err := s.store.View(r.Context(), p.actor(), func(rd desk.Reader) error {
		chat, err := rd.Chat(p.chat)
		if err != nil {
			return err
		}
		offer = handoverOffer{Read: chat.Shown, Left: chat.Left(), Over: chat.Left() || chat.EndTime() != 0}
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

// takeHandover handles POST /handover.
func (s *Service) takeHandover(w http.ResponseWriter, r *http.Request) error {
	var body struct {
		Code string `json:"code"`
		From string `json:"from"` // origin of the page with the link, as the browser names it
	}
	if err := readBody(r, &body); err != nil {
		return err
	}
	refusal := web.NewProblem(http.StatusForbidden, web.CodeForbidden, "This code is used, too old, or somebody else's.")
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
	// The command changes nothing. Its key is used once in the whole desk, and has a blank, which no message's id can have.
	reply, err := s.commit(r.Context(), p.actor(), p.key("handover "+id), &desk.MarkSeen{Chat: p.chat})
	if err != nil {
		return err
	}
	if reply.Again {
		return refusal
	}
	_ = s.waitFor(r.Context(), h.Seq) // if this node is still behind, it may not find the chat
	out := handedChat{Chat: strconv.FormatUint(p.chat, 10), Opening: openRequest{Token: token}}
	err = s.store.View(r.Context(), p.actor(), func(rd desk.Reader) error {
		chat, err := rd.Chat(p.chat)
		if err != nil {
			return err
		}
		if chat.Left() {
			return refusal
		}
		o := &out.Opening
		o.Department, o.Email, o.Locale, o.KeepTranscript = chat.Department, chat.Email, chat.Locale, new(!chat.NoStore)
		out.Read, out.Epoch = max(chat.Shown, h.Read), rd.Cursor().Epoch
		first, err := rd.Lines(p.chat, 0, 1)
		for _, l := range first {
			o.ID, o.Question = l.ID, l.Text
		}
		return err
	})
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, out)
}

// handoverCipher returns the cipher of codes. It can't fail, since a MAC has the size of a key of AES.
func handoverCipher(key web.SigningKey) cipher.AEAD {
	block, _ := aes.NewCipher(key.MAC("handover"))
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

// boundTo returns what a code is bound to.
func (s *Service) boundTo(r *http.Request, site string) []byte {
	return fmt.Appendf(nil, "%q %q %q", s.server.NetworkOf(r).Key, r.UserAgent(), site)
}

func (s *Service) sealHandover(r *http.Request, site string, h handover) string {
	plain, _ := binary.Append(nil, binary.BigEndian, h) // its size is fixed
	return base64.RawURLEncoding.EncodeToString(s.handovers.Seal(nil, nil, plain, s.boundTo(r, site)))
}

// openHandover reads a code. Its id is the same for all spellings of it.
func (s *Service) openHandover(r *http.Request, site, code string) (h handover, id string, ok bool) {
	sealed, err := base64.RawURLEncoding.DecodeString(code)
	if err != nil {
		return h, "", false
	}
	plain, err := s.handovers.Open(nil, nil, sealed, s.boundTo(r, site))
	if err != nil {
		return h, "", false
	}
	_, err = binary.Decode(plain, binary.BigEndian, &h)
	return h, hex.EncodeToString(sealed[:s.handovers.Overhead()/2]), err == nil
}
