// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"iter"

	"refdesk/cluster/desk"
)

// replay rebuilds a chat's events from its records, for when the log no longer has all of them.
func (s *Service) replay(ctx context.Context, p patron, reset bool) (eventPage, error) {
	ticket, err := s.ticketOf(ctx, p.chat)
	if err != nil {
		return eventPage{}, err
	}

	return desk.Read(ctx, s.store, p.actor(), func(rd desk.Reader) (eventPage, error) {
		chat, err := rd.Chat(p.chat)
		if err != nil {
			return eventPage{}, err
		}

		final, err := finalEvents(rd, chat, ticket)
		replayed := replayedChat{
			chat:     chat,
			owner:    rd.PublicName(chat.Owner),
			messages: readMessages(ctx, s.store, p, chat.MessageCount, s.messageEvent),
			final:    final,
		}
		return eventPage{Cursor: rd.Cursor(), Events: replayed.events, Reset: reset}, err
	})
}

// replayedChat holds the stored data from which a chat's events are reconstructed.
type replayedChat struct {
	chat     *desk.Chat
	owner    string // public name
	messages iter.Seq2[Event, error]
	final    []Event
}

// events yields the events in order. Messages have their own seq; the others get numbers in between.
func (c replayedChat) events(yield func(Event, error) bool) {
	previous := Event{At: c.chat.Opened.Std()}
	emit := func(e Event) bool {
		e.Seq = max(e.Seq, previous.Seq+1)
		if e.At.IsZero() {
			e.At = previous.At
		}
		previous = e
		return yield(e, nil)
	}

	claim := Event{At: c.chat.ClaimedAt.Std(), Kind: kindClaimed, By: c.owner}
	claimPending := c.chat.ClaimedAt != 0
	for line, err := range c.messages {
		if err != nil {
			yield(Event{}, err)
			return
		}

		first := previous.Kind == "" && line.Seq > 0
		if first && !emit(Event{Seq: line.Seq - 1, Kind: kindWaiting}) {
			return
		}
		if claimPending && (line.At.After(claim.At) || line.From == string(desk.FromStaff)) {
			claimPending = false
			if !emit(claim) {
				return
			}
		}
		if !emit(line) {
			return
		}
	}

	if claimPending && !emit(claim) {
		return
	}
	for _, e := range c.final {
		if !emit(e) {
			return
		}
	}
}

// finalEvents returns the events that follow a chat's last message. At is zero where it is not recorded.
func finalEvents(rd desk.Reader, chat *desk.Chat, ticket uint64) (events []Event, err error) {
	switch {
	case chat.State == desk.Closed && chat.EndedWaiting():
		events = append(events, Event{At: chat.ClosedAt.Std(), Kind: kindMissed})
	case chat.State == desk.Closed, chat.State == desk.Dismissed, chat.State == desk.Ticketed:
		closed := Event{At: chat.ClosedAt.Std(), Kind: kindClosed}
		closed.By, closed.Until, err = closeDetails(rd, chat)
		events = append(events, closed)
	case chat.State == desk.Missed:
		events = append(events, Event{At: chat.MissedAt.Std(), Kind: kindMissed})
	}

	if chat.ContactUntil > 0 {
		events = append(events, Event{Kind: kindContactWanted})
	}
	if ticket > 0 {
		events = append(events, Event{Kind: kindTicket, Number: ticket})
	}
	if chat.Score > 0 {
		events = append(events, Event{Kind: kindRated, Score: chat.Score})
	}
	return events, err
}
