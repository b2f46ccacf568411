// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"log/slog"

	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/danger"
	"refdesk/search"
)

// Miner returns the job that finds frequent questions in past chats. It skips patrons who seem to be
// in danger, because imported chats are never marked as urgent.
func (s *Service) Miner(store *replica.Store, log *slog.Logger) *search.Miner {
	return &search.Miner{FAQs: s.FAQs, Store: store, Node: store.NodeID, Log: log, Exclude: danger.InChat}
}
