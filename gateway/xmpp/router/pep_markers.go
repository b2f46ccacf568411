// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"refdesk/cluster/desk"
)

// Clients publish a read marker for each JID (XEP-0490), and never retract it. Every chat and ticket
// has its own JID, so the markers would eventually use up desk.MaxAccountItems.
const (
	nodeMarkers = "urn:xmpp:mds:displayed:0"
	maxMarkers  = 255

	maxConcurrentTrims = 32 // concurrent commands are batched into the log
)

// trimMarkers deletes the read markers beyond maxMarkers, starting with the lowest chat and ticket
// numbers. It spares the marker with the ID keep.
func (m *member) trimMarkers(ctx context.Context, keep string) {
	markers, _ := get(ctx, m, func(r desk.Reader) []*desk.AccountData { return r.AccountItems(nodeNamespace(nodeMarkers)) })
	excess := len(markers) - maxMarkers
	if excess <= 0 {
		return
	}

	rank := map[string]uint64{}
	for _, x := range markers {
		at := m.r.domains.Conversation(x.Item)
		rank[x.Item] = cmp.Or(at.Chat, at.Ticket, math.MaxUint64)
	}
	markers = slices.DeleteFunc(markers, func(x *desk.AccountData) bool { return x.Item == keep })
	slices.SortStableFunc(markers, func(a, b *desk.AccountData) int { return cmp.Compare(rank[a.Item], rank[b.Item]) })

	var failed atomic.Bool
	for chunk := range slices.Chunk(markers[:excess], maxConcurrentTrims) {
		var deletions sync.WaitGroup
		for _, x := range chunk {
			deletions.Go(func() {
				if !m.setAccountData(ctx, itemCommand(nodeMarkers, x.Item, nil)) {
					failed.Store(true)
				}
			})
		}

		deletions.Wait()
		if failed.Load() {
			return // the next call deletes what remains
		}
	}
}
