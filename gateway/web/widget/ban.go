// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// A ban identifies a patron in two ways, which the domain and the API call "marks". One is a token
// that the banned browser stores and sends with each new chat. The other is a keyed hash of the IP
// address, which this node keeps in memory only. It adds that to the ban afterwards, if staff ask.
const (
	banQueueSize = 64
	maxBanTokens = 20 // ban tokens per request
)

// recordClientIP stores the hashed IP address of a chat's patron, in case they are banned later.
func (s *Service) recordClientIP(r *http.Request, chat uint64) {
	s.clientIPs.add(chat, s.clientIPOf(r))
}

// isBanned reports whether the client's IP address or one of its ban tokens is banned from
// department.
func (s *Service) isBanned(r *http.Request, department string, tokens []string) (bool, error) {
	malformed := func(m string) bool { return len(m) > 64 || cleanLine(m) != m }
	if len(tokens) > maxBanTokens || slices.ContainsFunc(tokens, malformed) {
		return false, web.Invalid("ban_marks", "Send at most 20 marks, as received in the events of earlier chats.")
	}

	ip := s.clientIPOf(r)
	return desk.Get(r.Context(), s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) bool {
		return rd.Banned(append(tokens, ip.address.String(), ip.network.String()), department, desk.TimeOf(s.cfg.Now()))
	})
}

// unbannedChat returns the patron's chat, or the error Over if a ban ended it. Call it before
// anything that staff would see.
func (s *Service) unbannedChat(ctx context.Context, p patron) (*desk.Chat, error) {
	chat, err := s.readChat(ctx, p.actor(), p.chat)
	if err == nil && chat.CloseReason == desk.EndedBanned {
		return nil, &desk.Error{Code: desk.Ended}
	}
	return chat, err
}

// addBan adds the ban token and its expiry to a "closed" event, if the ban is still active.
func (s *Service) addBan(rd desk.Reader, chat uint64, out *Event) error {
	b, err := rd.BrowserBan(chat)
	if b != nil && desk.TimeOf(s.cfg.Now()) < b.Until {
		out.Mark = b.Mark
		out.Ends = new(b.Until.Std())
	}
	return err
}

// runBans adds the patron's hashed IP address to each new ban that covers it, until ctx is cancelled.
func (s *Service) runBans(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case chat := <-s.notifier.banned:
			if err := s.extendBan(ctx, chat); err != nil && ctx.Err() == nil {
				s.log.Warn("failed to extend ban to the patron's IP address", "chat", chat, "err", err)
			}
		}
	}
}

func (s *Service) extendBan(ctx context.Context, chat uint64) error {
	ip, ok := s.clientIPs.get(chat)
	if !ok {
		return nil // the patron used another node
	}

	node := desk.NodeActor(s.cfg.Node)
	b, err := desk.Read(ctx, s.store, node, func(rd desk.Reader) (*desk.Ban, error) { return rd.BrowserBan(chat) })
	if err != nil || b == nil {
		return err
	}
	if b.BrowserOnly {
		return nil // the hash must not reach the Raft log either
	}

	_, err = s.commit(ctx, node, desk.IdempotencyKey{}, &desk.BanNetwork{Chat: chat, Mark: ip.address.String()})
	return err
}
