// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// lateNoteLog returns a log that adds a note to a purged chat after its text retention period.
func lateNoteLog(t *testing.T) []Entry {
	s := newScript(t)
	chat := s.must(ana, &desk.StartPractice{Question: s.text()}).Chat
	s.must(ana, &desk.ClaimChat{Chat: chat})
	s.must(ana, &desk.CloseChat{Chat: chat})
	s.pass(day)
	s.pass((desk.DefaultTextYears + 1) * 365 * day)

	note := s.must(desk.StaffActor("root", ""), &desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: s.text()})
	if note.MessageNumber != 1 {
		t.Fatalf("got message %d for the late note, want 1", note.MessageNumber)
	}
	return s.log
}

func TestChatMessagesHaveNoGapsAndOneOwner(t *testing.T) {
	seen := map[desk.EventKind]int{}
	for seed, log := range append(slices.Clone(propertyLogs()), lateNoteLog(t)) {
		state := desktest.NewMemory()
		lines := map[uint64]uint64{}
		owners := map[uint64]string{}

		for _, entry := range log {
			last := desk.CurrentCursor(state).Seq
			_, events, _ := desk.Apply(state, entry.Envelope)
			leavesGap := slices.Contains([]string{"ImportConversation", "RecoverDesk"}, typeName(entry.Envelope.Command))

			for _, e := range events {
				if e.Seq != last+1 && !leavesGap {
					t.Fatalf("seed %d: event %d follows %d in %s", seed, e.Seq, last, entry)
				}
				last = e.Seq
				seen[e.Kind]++

				switch e.Kind {
				case desk.ChatMessagePosted:
					if previous := lines[e.Chat]; previous != 0 && e.MessageNumber != previous+1 {
						t.Fatalf("seed %d: message %d follows %d in %s", seed, e.MessageNumber, previous, entry)
					}
					lines[e.Chat] = e.MessageNumber
				case desk.ConversationGone, desk.ConversationImported: // imported messages have no events
					delete(lines, e.Chat)
				case desk.ChatClaimed:
					if owner := owners[e.Chat]; owner != "" && owner != e.To {
						t.Fatalf("seed %d: %s claims the chat of %s in %s", seed, e.Staff, owner, entry)
					}
					owners[e.Chat] = e.Staff
				case desk.ChatReleased, desk.ChatTransferred, desk.ChatMissed, desk.ChatClosed, desk.ChatDismissed:
					delete(owners, e.Chat)
				case desk.ChatReopened:
					owners[e.Chat] = e.Staff
				}
			}

			// Text retention restarts a chat's numbering. A purged chat has no messages left to remove, so no
			// event announces that.
			if _, expires := entry.Envelope.Command.(*desk.Expire); expires {
				maps.DeleteFunc(lines, func(number, _ uint64) bool {
					chat, err := state.Reader(nodeActor).Chat(number)
					return err == nil && chat.NoStore && chat.Masked && chat.MessageCount == 0
				})
			}
		}
	}

	assertReached(t, "lines", seen[desk.ChatMessagePosted], 100)
	assertReached(t, "claims", seen[desk.ChatClaimed], 30)
}

// timerFits reports whether a chat's timer can still have anything to do.
func timerFits(kind desk.TimerKind, chat *desk.Chat) bool {
	switch kind {
	case desk.TimerRing, desk.TimerRingAck:
		return chat.State == desk.Waiting
	case desk.TimerPatronGone:
		return isOpenChat(chat)
	case desk.TimerTransfer:
		return chat.State == desk.Claimed && chat.Offer.To != ""
	case desk.TimerGrace, desk.TimerRering:
		return chat.State == desk.Claimed && chat.LostAt != 0
	case desk.TimerSilent:
		return chat.State == desk.Claimed
	case desk.TimerPromise:
		return chat.Promise.Until != 0 && isOpenChat(chat)
	case desk.TimerPurge:
		return chat.NoStore
	case desk.TimerAnswer:
		return len(chat.Attached) == 0
	}
	return true
}

func flagsFit(chat *desk.Chat) bool {
	switch chat.State {
	case desk.Claimed:
		return chat.Owner != "" && !chat.ToTag
	case desk.Waiting:
		return chat.Owner == "" && chat.Silent == 0
	}
	return chat.Silent == 0 && chat.Promise.Until == 0
}

func TestTimersAndFlagsFitTheirChats(t *testing.T) {
	testenv.SkipIfShort(t)
	timers := 0
	for seed, log := range propertyLogs() {
		s := newSimulation(0, desk.Level)
		for _, entry := range log {
			s.now = entry.Envelope.Stamp
			s.term = entry.Envelope.Term
			s.apply(entry.Envelope.Request)

			for _, timer := range matching(s, func(timer *desk.Timer) bool { return timer.Chat != 0 }) {
				timers++
				if chat := s.storedChat(timer.Chat); !timerFits(timer.Kind, chat) {
					t.Fatalf("seed %d: chat %d is %s and has the timer %q after %s", seed, timer.Chat, chat.State, timer.Kind, entry)
				}
			}
			if chat := lookUp(s, func(c *desk.Chat) bool { return !flagsFit(c) }); chat.Number != 0 {
				t.Fatalf("seed %d: got chat %s after %s", seed, describe(reflect.ValueOf(*chat)), entry)
			}
		}
	}
	assertReached(t, "timers", timers, 500)
}
