// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
)

// Limits holds the limits and timeouts of API v1. Rate limits are token buckets with a burst size
// and a refill interval. Zero selects the default, given in parentheses.
type Limits struct {
	Messages       int           // message burst per chat (20)
	MessageEvery   time.Duration // refill interval for Messages (500 ms)
	ChatLength     int           // messages after which the patron can send no more (5,000)
	Chats          int           // burst of new chats per network (60)
	ChatEvery      time.Duration // refill interval for Chats (1 s)
	Questions      int           // burst of submitted email addresses per network; see limitMail (20)
	QuestionEvery  time.Duration // refill interval for Questions (15 s)
	Files          int           // upload burst per chat and per network (20)
	FileEvery      time.Duration // refill interval for Files (15 s)
	NetworkFiles   int           // daily upload quota per network in MB (500)
	AllFiles       int           // daily upload quota of this node in MB (5,000)
	Votes          int           // vote burst per network and FAQ (5)
	VoteEvery      time.Duration // refill interval for Votes (10 min)
	Sockets        int           // concurrent WebSockets, streams and long polls per network (2,000)
	SeenEvery      time.Duration // minimum interval between a chat's read receipt commits (5 s)
	DetachAfter    time.Duration // how long a patron stays present after their last stream ends (5 s)
	PollingFor     time.Duration // how long a patron stays present after a plain request (45 s)
	AuthTimeout    time.Duration // timeout for a WebSocket's auth frame (5 s)
	CatchUpTimeout time.Duration // timeout for this node to reach a cursor from another node (2 s)
	CommentEvery   time.Duration // interval of SSE keepalive comments (15 s)
	CommitTimeout  time.Duration // commit timeout, after which the request fails with 503 (5 s)
}

func (l Limits) withDefaults() Limits {
	l.Messages = cmp.Or(l.Messages, 20)
	l.ChatLength = max(cmp.Or(l.ChatLength, 5000), l.Messages) // a chat holds at least one burst
	l.Chats = cmp.Or(l.Chats, 60)
	l.Sockets = cmp.Or(l.Sockets, 2000)
	l.Questions = cmp.Or(l.Questions, 20)
	l.Files = cmp.Or(l.Files, 20)
	l.FileEvery = cmp.Or(l.FileEvery, 15*time.Second)
	l.NetworkFiles = cmp.Or(l.NetworkFiles, 500)
	l.AllFiles = cmp.Or(l.AllFiles, 5000)
	l.Votes = cmp.Or(l.Votes, 5)
	l.QuestionEvery = cmp.Or(l.QuestionEvery, 15*time.Second)
	l.VoteEvery = cmp.Or(l.VoteEvery, 10*time.Minute)
	l.MessageEvery = cmp.Or(l.MessageEvery, 500*time.Millisecond)
	l.ChatEvery = cmp.Or(l.ChatEvery, time.Second)
	l.SeenEvery = cmp.Or(l.SeenEvery, 5*time.Second)
	l.DetachAfter = cmp.Or(l.DetachAfter, 5*time.Second)
	l.PollingFor = cmp.Or(l.PollingFor, 45*time.Second)
	l.AuthTimeout = cmp.Or(l.AuthTimeout, 5*time.Second)
	l.CatchUpTimeout = cmp.Or(l.CatchUpTimeout, 2*time.Second)
	l.CommentEvery = cmp.Or(l.CommentEvery, 15*time.Second)
	l.CommitTimeout = cmp.Or(l.CommitTimeout, 5*time.Second)
	return l
}

// callRate returns the limit on a network's chat API calls. It grows with the limits on sockets and
// chats, so that all of the network's clients can reconnect together after a failover.
func (l Limits) callRate() (every time.Duration, burst int) {
	clients := max(l.Sockets, l.Chats, 2000)
	return time.Second / time.Duration(clients), 5 * clients
}

// limitNetwork applies a rate limit to the network of a request, separately for each key.
func (s *Service) limitNetwork(r *http.Request, rate *limit.Buckets, key, detail string) error {
	network := s.server.NetworkOf(r)
	if ok, wait := rate.TakeShare(network.Key+" "+key, network.Share); !ok {
		return web.Throttled(wait, detail)
	}
	return nil
}

// limitMail counts a request that can make the desk email an unverified address: a question, a
// transcript link, or an address in a chat, which becomes a ticket when its patron leaves. Campus
// networks are exempt; the domain still limits the emails to each address.
func (s *Service) limitMail(r *http.Request, detail string) error {
	network := s.server.NetworkOf(r)
	if network.Campus {
		return nil
	}

	if ok, wait := s.mailRate.Take(network.Key); !ok {
		return web.Throttled(wait, detail)
	}
	return nil
}

// refundMail undoes limitMail if err shows that the request was definitely rejected.
func (s *Service) refundMail(r *http.Request, err error) {
	network := s.server.NetworkOf(r)
	if err != nil && !desk.IsOutcomeUnknown(err) && !network.Campus {
		s.mailRate.Refund(network.Key, 1)
	}
}

// limitUpdate applies a chat's rate limit for commands other than messages. It has its own bucket,
// so a patron who has sent many messages can still leave.
func (s *Service) limitUpdate(p patron) error {
	if ok, wait := s.messageRate.Take("update " + p.hash); !ok {
		return web.Throttled(wait, "Too many changes to this chat at once.")
	}
	return nil
}

// limitLength rejects the message or file with the given ID if the chat has reached its maximum
// length. A retry of one of the last messages passes, so that it gets its original reply.
func (s *Service) limitLength(ctx context.Context, p patron, id string) error {
	const retryWindow = 20 // messages

	return s.store.View(ctx, p.actor(), func(rd desk.Reader) error {
		maxLines := s.chatLength.Load()
		chat, err := rd.Chat(p.chat)
		if err != nil || chat.MessageCount < maxLines {
			return err
		}

		last, err := rd.ChatMessages(p.chat, chat.MessageCount-min(chat.MessageCount, retryWindow), retryWindow)
		if err != nil {
			return err
		}
		for _, message := range last {
			if id != "" && message.ID == id && message.From == desk.FromPatron {
				return nil
			}
		}
		return web.Invalid("messages", fmt.Sprintf("A chat can have up to %d messages. Please start a new one.", maxLines))
	})
}
