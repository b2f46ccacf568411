// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// Clock identifies one of the desk's configurable timeouts.
type Clock uint8

// The timeouts. Clocks lists their names and defaults; the setting "clock.NAME" overrides one.
const (
	ClockTyping        Clock = iota // lifetime of a typing indicator
	ClockTabHidden                  // delay before "tab hidden" is shown
	ClockDetach                     // a patron's stream ended → detached
	ClockPoll                       // a patron's last poll → detached
	ClockGone                       // detached → gone
	ClockResumable                  // an ended chat may be continued by its patron
	ClockRingAck                    // ring not received → session counts as lost
	ClockRingRepeat                 // ring is repeated
	ClockRingBackup                 // backups ring
	ClockClaimDeadline              // everyone rings
	ClockStreamResume               // XEP-0198 resumption window
	ClockOperatorGrace              // operator disconnected → the patron is notified
	ClockRering                     // operator disconnected → the chat rings again
	ClockTransfer                   // lifetime of a transfer offer
	ClockNodeDown                   // node unresponsive → marked down
	ClockList                       // how long a numbered list accepts a choice
	ClockInvite                     // lifetime of an invitation
	ClockAutoAway                   // away without a status text still counts as available
	ClockHeld                       // lifetime of a HeldText
	ClockReopen                     // a patron's line reopens a chat that staff closed
	ClockSilentTold                 // patron silent → the owner is notified
	ClockSilentWarned               // patron silent → the widget asks if they are there
	ClockSilentEnded                // patron silent → the chat ends
	ClockMissedAgain                // interval between missed-chat reminders
	ClockUndo                       // undo window for chat actions
	ClockAddress                    // a ticket waits for its chat's patron to give an address
	ClockMailHold                   // undo window for email replies
	clockCount
)

// ClockInfo holds the setting name and default of a timeout.
type ClockInfo struct {
	Clock   Clock
	Name    string
	Default time.Duration
}

// Clocks lists all timeouts.
func Clocks() []ClockInfo {
	return []ClockInfo{
		{ClockTyping, "typing", 8 * time.Second},
		{ClockTabHidden, "tab_hidden", 30 * time.Second},
		{ClockDetach, "patron_detached", 5 * time.Second},
		{ClockPoll, "patron_polled", 45 * time.Second},
		{ClockGone, "patron_gone", 90 * time.Second},
		{ClockResumable, "patron_resumable", 30 * time.Minute},
		{ClockRingAck, "ring_ack", 5 * time.Second},
		{ClockRingRepeat, "ring_repeat", 20 * time.Second},
		{ClockRingBackup, "ring_backup", 40 * time.Second},
		{ClockClaimDeadline, "claim_deadline", 60 * time.Second},
		{ClockStreamResume, "stream_resumption", 300 * time.Second},
		{ClockOperatorGrace, "operator_grace", 60 * time.Second},
		{ClockRering, "operator_rering", 180 * time.Second},
		{ClockTransfer, "transfer", 60 * time.Second},
		{ClockNodeDown, "node_down", 3 * time.Second},
		{ClockList, "list", 10 * time.Minute},
		{ClockInvite, "invite", 7 * 24 * time.Hour},
		{ClockAutoAway, "auto_away", 30 * time.Minute},
		{ClockHeld, "held", 10 * time.Minute},
		{ClockReopen, "reopen", 2 * time.Minute},
		{ClockAddress, "ticket_address", 30 * time.Minute},
		{ClockMailHold, "mail_hold", 60 * time.Second},
		{ClockSilentTold, "silent_told", 5 * time.Minute},
		{ClockSilentWarned, "silent_warned", 10 * time.Minute},
		{ClockSilentEnded, "silent_ended", 15 * time.Minute},
		{ClockMissedAgain, "missed_again", time.Hour},
		{ClockUndo, "undo", 60 * time.Second},
	}
}

// timeoutTable holds the value of each timeout.
type timeoutTable [clockCount]time.Duration

// loadTimeouts returns the timeouts with the desk's settings applied.
func loadTimeouts(src ReadTx) *timeoutTable {
	var t timeoutTable
	for _, i := range Clocks() {
		t[i.Clock] = i.Default
	}

	for _, x := range scan[Setting](src, Range{Prefix: ClockPrefix}) {
		for _, i := range Clocks() {
			if d, err := time.ParseDuration(x.Value); ClockPrefix+i.Name == x.Name && err == nil {
				t[i.Clock] = d
			}
		}
	}
	return &t
}

func (s *state) timeoutTable() *timeoutTable {
	if s.clocks == nil {
		s.clocks = loadTimeouts(s.tx)
	}
	return s.clocks
}

func (s *state) timeout(c Clock) time.Duration { return s.timeoutTable()[c] }
