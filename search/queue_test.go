// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestEventQueueDelays(t *testing.T) {
	type events = []desk.Event
	line := desk.Event{Kind: desk.ChatMessagePosted, Chat: 1}
	entry := desk.Event{Kind: desk.EntryAdded, Ticket: 3}

	for name, tc := range map[string]struct {
		events     events
		after      time.Duration
		search     bool
		due        int
		checkpoint uint64
	}{
		"open chat":         {events: events{{Kind: desk.ChatOpened, Chat: 1}, line}, after: time.Minute},
		"search":            {events: events{line, entry}, search: true, due: 2, checkpoint: 2},
		"chat deadline":     {events: events{line}, after: maxChatDelay, due: 1, checkpoint: 1},
		"many lines":        {events: slices.Repeat(events{line}, maxChatEvents), due: maxChatEvents, checkpoint: maxChatEvents},
		"chat ends":         {events: events{line, {Kind: desk.ChatClosed, Chat: 1}}, after: maxBatchDelay, due: 1, checkpoint: 2},
		"another chat ends": {events: events{line, {Kind: desk.ChatClosed, Chat: 2}}, after: maxBatchDelay, due: 1},
		"entry":             {events: events{entry}},
		"entry deadline":    {events: events{entry, line}, after: maxBatchDelay, due: 1, checkpoint: 1},
		"chat redaction":    {events: events{line, {Kind: desk.ChatMessageRedacted, Chat: 1}}, due: 1, checkpoint: 2},
		"ticket erasure":    {events: events{line, {Kind: desk.TicketChanged, Value: desk.ValueErased}}, due: 1},
		"FAQ":               {events: events{line, {Kind: desk.FAQChanged}}, due: 1},
	} {
		for i := range tc.events {
			tc.events[i].Seq = uint64(i + 1)
		}

		now := time.Unix(0, 0)
		q := eventQueue{othersDue: now.Add(maxBatchDelay)}
		q.add(desk.Batch{Events: tc.events, Cursor: desk.Cursor{Seq: uint64(len(tc.events))}}, now)
		if due := q.take(now.Add(tc.after), tc.search); len(due) != tc.due || q.checkpoint() != tc.checkpoint {
			t.Errorf("%s: got %d events and checkpoint %d, want %d and %d", name, len(due), q.checkpoint(), tc.due, tc.checkpoint)
		}
	}
}
