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

	// The end of a chat changes all its documents, so an open chat waits longer.
	maxChatDelay  = 15 * time.Minute
	maxChatEvents = 500
)

// eventQueue holds the events that are not indexed yet, and decides when they are due.
type eventQueue struct {
	cursor    desk.Cursor  // after the last event added
	chats     []desk.Event // see canWaitForChatEnd
	others    []desk.Event
	chatsDue  time.Time
	othersDue time.Time
}

func (q *eventQueue) add(b desk.Batch, now time.Time) {
	q.cursor = b.Cursor
	if len(q.chats) == 0 {
		q.chatsDue = now.Add(maxChatDelay)
	}

	for _, e := range b.Events {
		switch {
		case e.Kind == desk.ChatMessageSeen: // frequent, and irrelevant
		case canWaitForChatEnd(e):
			q.chats = append(q.chats, e)
		default:
			q.others = append(q.others, e)
		}
	}
}

// take removes and returns the events that are due, or all of them.
func (q *eventQueue) take(now time.Time, all bool) (due []desk.Event) {
	chatsDue := all || len(q.chats) >= maxChatEvents || (len(q.chats) > 0 && !now.Before(q.chatsDue))
	othersDue := len(q.others) >= targetBatchEvents || !now.Before(q.othersDue) || slices.ContainsFunc(q.others, cannotWait)
	if !chatsDue && !othersDue {
		return nil
	}

	due = q.others
	q.others = nil
	reindexed := newBatch(due).chats
	q.chats = slices.DeleteFunc(q.chats, func(e desk.Event) bool { return reindexed[e.Chat] })
	if chatsDue {
		due = append(due, q.chats...)
		q.chats = nil
	}

	if len(due) > 0 {
		q.othersDue = now.Add(maxBatchDelay)
	}
	return due
}

func (q *eventQueue) empty() bool { return len(q.chats)+len(q.others) == 0 }

// checkpoint returns the sequence number before the oldest queued event. A restart resumes there.
func (q *eventQueue) checkpoint() uint64 {
	seq := q.cursor.Seq
	for _, events := range [][]desk.Event{q.chats, q.others} {
		if len(events) > 0 {
			seq = min(seq, events[0].Seq-1)
		}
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
