// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// A server that takes nine minutes to confirm one message causes no resend and does not block other
// mail. The test uses synctest's fake clock.
func TestSlowServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		s := r.script(step{ask: true, took: true, late: 9 * time.Minute, r: smtpclient.Result{QueueID: "slow"}})
		slow := r.desk.Ask("Alice", "alice@patron.test", "?")
		end := r.run()
		time.Sleep(10 * time.Second)
		other := r.desk.Ask("Bob", "bob@patron.test", "?")
		time.Sleep(10 * time.Second)
		if got := r.entry(other, 2).Mail; got != desk.OutSent {
			t.Errorf("the other mail is %s while the server thinks about the first", got)
		}

		time.Sleep(10 * time.Minute)
		if m := r.desk.Mails(slow)[0]; m.State != desk.OutSent || m.QueueID != "slow" || m.Resent || s.calls() != 2 {
			t.Errorf("the slow mail is %+v after %d tries in all", m, s.calls())
		}
		end()
	})
}

// Shutdown does not wait for a pending SMTP response.
func TestShutdownDoesNotWaitForServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.script(step{ask: true, took: true, late: 9 * time.Minute})
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		end := r.run()
		time.Sleep(time.Minute)
		before := time.Now()
		end()
		if d := time.Since(before); d > 2*time.Second {
			t.Errorf("it took %v", d)
		}

		if m := r.desk.Mails(ticket)[0]; m.State != desk.OutDataSent {
			t.Errorf("the mail is %s, want what the next leader looks for", m.State)
		}
	})
}

// After three unconfirmed attempts, a message is marked as doubtful for staff to review.
func TestMailsThatNobodyAnswersFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		never := step{ask: true, took: true, err: &smtpclient.Error{Kind: smtpclient.OutcomeUnknown, Why: "no answer"}}
		s := r.script(slices.Repeat([]step{never}, 20)...)
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		end := r.run()
		time.Sleep(time.Hour)
		if n := len(s.all()); n != 3 || r.entry(ticket, 2).Mail != desk.OutUnconfirmed {
			t.Errorf("it went %d times and is %s; want three times, then staff decide", n, r.entry(ticket, 2).Mail)
		}

		assertEntry(t, r, ticket, "mail-doubtful", "alice@patron.test")
		end()
	})
}
