// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// Index updates are batched. Each one costs several fsyncs, about as many as the Raft log needs for
// all messages in the same period, and creates a segment to merge later. A search ends all of these
// delays, so the sizes also limit how long it has to wait.
const (
	minBatchDelay     = 400 * time.Millisecond
	maxBatchDelay     = 10 * time.Second
	targetBatchEvents = 200
	maxBatchEvents    = 2048 // per update, when working through a backlog

	// The end of a chat changes all its documents, so an open chat waits longer. A search must be able
	// to index maxChatEvents within defaultCatchUpTimeout, which BenchmarkCatchUp measures.
	maxChatDelay  = 15 * time.Minute
	maxChatEvents = 10_000

	// Waiting chats are indexed in updates of about this many events. That limits an update's memory,
	// and how long it can delay a removal.
	chatBatchEvents = 500
)

// eventQueue holds the events that are not indexed yet, and decides when they are due.
type eventQueue struct {
	cursor    desk.Cursor // after the last event added
	others    []desk.Event
	othersDue time.Time

	chats      []*waitingChat // ordered by seq
	byChat     map[uint64]*waitingChat
	chatEvents int    // in all of chats
	flushSeq   uint64 // chats with an event up to here are due
}

// waitingChat holds a chat's events for which canWaitForChatEnd is true.
type waitingChat struct {
	number uint64
	seq    uint64 // of the first event
	due    time.Time
	events []chatEvent
}

// chatEvent is what newBatch needs of a waiting event, at a tenth of the size.
type chatEvent struct {
	kind    desk.EventKind
	message uint64
}

func (q *eventQueue) add(b desk.Batch, now time.Time) {
	q.cursor = b.Cursor
	for _, e := range b.Events {
		switch {
		case e.Kind == desk.ChatMessageSeen: // frequent, and irrelevant
		case canWaitForChatEnd(e):
			q.addToChat(e, now)
		default:
			q.others = append(q.others, e)
		}
	}
}

func (q *eventQueue) addToChat(e desk.Event, now time.Time) {
	if q.byChat == nil {
		q.byChat = map[uint64]*waitingChat{}
	}

	chat := q.byChat[e.Chat]
	if chat == nil {
		chat = &waitingChat{number: e.Chat, seq: e.Seq, due: now.Add(maxChatDelay)}
		q.byChat[e.Chat] = chat
		q.chats = append(q.chats, chat)
	}

	chat.events = append(chat.events, chatEvent{e.Kind, e.MessageNumber})
	q.chatEvents++
}

// take removes and returns the events for the next update. With flush, all queued events become due,
// but chats can need further calls, for as long as chatsDue is true.
func (q *eventQueue) take(now time.Time, flush bool) (due []desk.Event) {
	if flush {
		q.flushSeq = q.cursor.Seq
	}

	othersDue := len(q.others) >= targetBatchEvents || !now.Before(q.othersDue) || slices.ContainsFunc(q.others, cannotWait)
	if !flush && !othersDue && !q.chatsDue(now) {
		return nil
	}

	due = q.others
	q.others = nil
	for number := range newBatch(due).chats { // these are reindexed whole
		q.forget(number)
	}
	q.chats = slices.DeleteFunc(q.chats, func(chat *waitingChat) bool { return q.byChat[chat.number] == nil })
	if q.chatsDue(now) {
		due = append(due, q.takeOldestChats()...)
	}

	if len(due) > 0 {
		q.othersDue = now.Add(maxBatchDelay)
	}
	return due
}

// chatsDue reports whether the oldest waiting chat must be indexed.
func (q *eventQueue) chatsDue(now time.Time) bool {
	if len(q.chats) == 0 {
		return false
	}

	oldest := q.chats[0]
	return oldest.seq <= q.flushSeq || !now.Before(oldest.due) || q.chatEvents >= maxChatEvents
}

// takeOldestChats removes enough chats to fill an update and to get below maxChatEvents. It never
// splits a chat, because one of its events can cause all its messages to be indexed.
func (q *eventQueue) takeOldestChats() (events []desk.Event) {
	for len(q.chats) > 0 && (len(events) < chatBatchEvents || q.chatEvents >= maxChatEvents) {
		chat := q.chats[0]
		q.chats[0] = nil
		q.chats = q.chats[1:]
		q.forget(chat.number)

		for _, e := range chat.events {
			events = append(events, desk.Event{Kind: e.kind, Chat: chat.number, MessageNumber: e.message})
		}
	}
	return events
}

// forget removes a chat from byChat and chatEvents, if it is waiting.
func (q *eventQueue) forget(number uint64) {
	if chat := q.byChat[number]; chat != nil {
		q.chatEvents -= len(chat.events)
		delete(q.byChat, number)
	}
}

func (q *eventQueue) empty() bool { return len(q.chats)+len(q.others) == 0 }

// checkpoint returns the sequence number before the oldest queued event. A restart resumes there.
func (q *eventQueue) checkpoint() uint64 {
	seq := q.cursor.Seq
	if len(q.chats) > 0 {
		seq = min(seq, q.chats[0].seq-1)
	}
	if len(q.others) > 0 {
		seq = min(seq, q.others[0].Seq-1)
	}
	return seq
}

// canWaitForChatEnd reports whether e only adds to a chat. A file cannot wait, because extracting its
// text takes longer than a search waits.
func canWaitForChatEnd(e desk.Event) bool {
	isText := e.Kind == desk.ChatMessagePosted && e.Value != string(desk.FileMessage)
	isFirstClaim := e.Kind == desk.ChatClaimed && e.To == ""
	return isText || isFirstClaim || e.Kind == desk.ChatOpened
}

// cannotWait reports whether e removes text from search, or affects FAQ search, which does not call
// CatchUp.
func cannotWait(e desk.Event) bool {
	switch e.Kind {
	case desk.ChatMessageRedacted, desk.ChatMasked, desk.UrgencyChanged, desk.ContentRemoved, desk.ErasureDone, desk.ConversationGone:
		return true
	case desk.TicketChanged:
		return e.Value == desk.ValueRedacted || e.Value == desk.ValueMasked || e.Value == desk.ValueErased
	case desk.MailStateChanged:
		return e.Value == string(desk.OutUndone)
	}
	return changesFAQs(e)
}
