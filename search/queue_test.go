// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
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

// queueMessages adds n messages to q, in chats of ten with numbers from firstChat.
func queueMessages(q *eventQueue, firstChat uint64, n int, now time.Time) {
	for i := range uint64(n) {
		queueEvent(q, desk.Event{Kind: desk.ChatMessagePosted, Chat: firstChat + i/10, MessageNumber: i%10 + 1}, now)
	}
}

func queueEvent(q *eventQueue, e desk.Event, now time.Time) {
	e.Seq = q.cursor.Seq + 1
	q.add(desk.Batch{Events: []desk.Event{e}, Cursor: desk.Cursor{Seq: e.Seq}}, now)
}

func TestFullQueueIndexesOnlyOldestChats(t *testing.T) {
	var q eventQueue
	now := time.Unix(0, 0)
	queueMessages(&q, 1, maxChatEvents-10, now)
	if got := len(q.take(now, false)); got != 0 {
		t.Errorf("below the limit: got %d events, want 0", got)
	}

	queueMessages(&q, maxChatEvents, 10, now)
	if got := len(q.take(now, false)); got != chatBatchEvents || q.checkpoint() != chatBatchEvents {
		t.Errorf("at the limit: got %d events and checkpoint %d, want %d for both", got, q.checkpoint(), chatBatchEvents)
	}

	queueMessages(&q, 2*maxChatEvents, maxBatchEvents, now)
	q.take(now, false)
	if q.chatEvents >= maxChatEvents {
		t.Errorf("after a backlog: %d events wait, want fewer than %d", q.chatEvents, maxChatEvents)
	}
}

func TestRemovalOvertakesFlush(t *testing.T) {
	var q eventQueue
	now := time.Unix(0, 0)
	queueMessages(&q, 1, 4*chatBatchEvents, now)
	q.take(now, true)

	queueEvent(&q, desk.Event{Kind: desk.ErasureDone}, now)
	queueMessages(&q, maxChatEvents, 10, now)
	if due := q.take(now, false); len(due) != 1+chatBatchEvents || due[0].Kind != desk.ErasureDone {
		t.Errorf("second update: got %d events, want the erasure and %d messages", len(due), chatBatchEvents)
	}

	for q.chatsDue(now) {
		q.take(now, false)
	}
	if q.chatEvents != 10 {
		t.Errorf("after the flush: %d events wait, want the 10 that came later", q.chatEvents)
	}
}

// postInOpenChats opens chats and posts the texts of messages in them, in turns.
func (td *testDesk) postInOpenChats(chats int, messages []Doc) {
	td.t.Helper()
	numbers := make([]uint64, chats)
	for i, m := range messages {
		who := desk.PatronActor(fmt.Sprint("crowd", i%chats))
		id := fmt.Sprint(i)
		if i < chats {
			numbers[i] = td.do(who, &desk.OpenChat{ID: id, Department: "reference", Question: m.Text, Node: "n0"}).Chat
		} else {
			td.do(who, &desk.PostChatMessage{Chat: numbers[i%chats], ID: id, Kind: desk.TextMessage, Text: m.Text})
		}
	}
}

func TestSearchFindsChatsOfSeveralUpdates(t *testing.T) {
	const chats = 30
	td := newTestDesk(t)
	messages := syntheticMessages(3*chatBatchEvents, 1)
	for i := range chats {
		messages[len(messages)-1-i].Text = "astrolabe"
	}
	td.postInOpenChats(chats, messages)

	td.waitIndexed()
	page, err := td.searcher.Search(t.Context(), desk.StaffActor("ana", ""), "astrolabe", Options{Limit: chats})
	if err != nil || len(page.Hits) != chats {
		t.Errorf("got %d hits (%v), want %d", len(page.Hits), err, chats)
	}
}

func TestRemovalsDoNotWaitForOpenChats(t *testing.T) {
	td := newTestDesk(t)
	td.chat()
	td.waitIndexed()
	td.do(ana, &desk.RedactChatMessage{Chat: 1, MessageNumber: 2})
	td.postInOpenChats(1, syntheticMessages(2, 1))
	at, err := td.follower.cursor(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	testenv.Eventually(t, "the redaction is indexed", func() bool { return td.follower.hasRemoved(at) })
	if err := td.follower.PurgeDeleted(t.Context()); err != nil {
		t.Fatal(err)
	}
}

// BenchmarkCatchUp measures the CPU time that a search waits for if the queue is nearly full.
func BenchmarkCatchUp(b *testing.B) {
	for _, chats := range []int{128, 1000} {
		b.Run(fmt.Sprint(chats, "-chats"), func(b *testing.B) {
			var total float64
			for b.Loop() {
				td := newTestDesk(b)
				td.postInOpenChats(chats, syntheticMessages(maxChatEvents-chats-1, 1)) // opening is an event too
				ms, _ := measureCost(td.waitIndexed)
				total += ms
			}
			b.ReportMetric(total/float64(b.N), "cpu-ms")
		})
	}
}
