// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// Timeout identifies one of the desk's configurable timeouts.
type Timeout uint8

// The timeouts. The function Timeouts lists their names and defaults; the setting "clock.NAME" overrides
// one.
const (
	TimeoutTyping         Timeout = iota // lifetime of a typing indicator
	TimeoutTabHidden                     // delay before "tab hidden" is shown
	TimeoutDetach                        // a patron's stream ended → detached
	TimeoutPoll                          // a patron's last poll → detached
	TimeoutPatronGone                    // detached → gone
	TimeoutResumable                     // an ended chat may be continued by its patron
	TimeoutRingAck                       // ring not received → session counts as lost
	TimeoutRingRepeat                    // ring is repeated
	TimeoutRingFallback                  // fallback staff ring
	TimeoutClaimDeadline                 // everyone rings
	TimeoutStreamResume                  // XEP-0198 resumption window
	TimeoutOperatorGrace                 // operator disconnected → the patron is notified
	TimeoutRering                        // operator disconnected → the chat rings again
	TimeoutTransfer                      // lifetime of a transfer offer
	TimeoutNodeDown                      // node unresponsive → marked down
	TimeoutNumberedList                  // how long a numbered list accepts a choice
	TimeoutInvite                        // lifetime of an invitation
	TimeoutAutoAway                      // away without a status text still counts as available
	TimeoutHeldText                      // lifetime of a HeldText
	TimeoutReopen                        // a patron's message reopens a chat that staff closed
	TimeoutSilentNotify                  // patron silent → the owner is notified
	TimeoutSilentWarn                    // patron silent → the widget asks if they are there
	TimeoutSilentEnd                     // patron silent → the chat ends
	TimeoutMissedReminder                // interval between missed-chat reminders
	TimeoutUndo                          // undo window for chat actions
	TimeoutAddress                       // a ticket waits for its chat's patron to give an address
	TimeoutMailHold                      // undo window for email replies
	timeoutCount
)

// TimeoutInfo holds the setting name and default of a timeout.
type TimeoutInfo struct {
	Timeout Timeout
	Name    string
	Default time.Duration
}

// Timeouts lists all timeouts.
func Timeouts() []TimeoutInfo {
	return []TimeoutInfo{
		{TimeoutTyping, "typing", 8 * time.Second},
		{TimeoutTabHidden, "tab_hidden", 30 * time.Second},
		{TimeoutDetach, "patron_detached", 5 * time.Second},
		{TimeoutPoll, "patron_polled", 45 * time.Second},
		{TimeoutPatronGone, "patron_gone", 90 * time.Second},
		{TimeoutResumable, "patron_resumable", 30 * time.Minute},
		{TimeoutRingAck, "ring_ack", 5 * time.Second},
		{TimeoutRingRepeat, "ring_repeat", 20 * time.Second},
		{TimeoutRingFallback, "ring_backup", 40 * time.Second},
		{TimeoutClaimDeadline, "claim_deadline", 60 * time.Second},
		{TimeoutStreamResume, "stream_resumption", 300 * time.Second},
		{TimeoutOperatorGrace, "operator_grace", 60 * time.Second},
		{TimeoutRering, "operator_rering", 180 * time.Second},
		{TimeoutTransfer, "transfer", 60 * time.Second},
		{TimeoutNodeDown, "node_down", 3 * time.Second},
		{TimeoutNumberedList, "list", 10 * time.Minute},
		{TimeoutInvite, "invite", 7 * 24 * time.Hour},
		{TimeoutAutoAway, "auto_away", 30 * time.Minute},
		{TimeoutHeldText, "held", 10 * time.Minute},
		{TimeoutReopen, "reopen", 2 * time.Minute},
		{TimeoutAddress, "ticket_address", 30 * time.Minute},
		{TimeoutMailHold, "mail_hold", 60 * time.Second},
		{TimeoutSilentNotify, "silent_told", 5 * time.Minute},
		{TimeoutSilentWarn, "silent_warned", 10 * time.Minute},
		{TimeoutSilentEnd, "silent_ended", 15 * time.Minute},
		{TimeoutMissedReminder, "missed_again", time.Hour},
		{TimeoutUndo, "undo", 60 * time.Second},
	}
}

// timeoutTable holds the value of each timeout.
type timeoutTable [timeoutCount]time.Duration

// loadTimeouts returns the timeouts with the desk's settings applied.
func loadTimeouts(src ReadTx) *timeoutTable {
	var t timeoutTable
	for _, i := range Timeouts() {
		t[i.Timeout] = i.Default
	}

	for _, x := range scan[Setting](src, Range{Prefix: TimeoutPrefix}) {
		for _, i := range Timeouts() {
			if d, err := time.ParseDuration(x.Value); TimeoutPrefix+i.Name == x.Name && err == nil {
				t[i.Timeout] = d
			}
		}
	}
	return &t
}

func (s *state) timeoutTable() *timeoutTable {
	if s.timeouts == nil {
		s.timeouts = loadTimeouts(s.tx)
	}
	return s.timeouts
}

func (s *state) timeout(c Timeout) time.Duration { return s.timeoutTable()[c] }

// Timeout returns the configured value of a timeout.
func (r Reader) Timeout(c Timeout) time.Duration {
	return loadTimeouts(r.src)[c]
}
