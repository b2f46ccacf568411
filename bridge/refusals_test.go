// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestRefusalsAreJudgedByOutcome(t *testing.T) {
	// "-" is an unexplained refusal, "?" a deferral that blames the recipient, and "+" a success.
	const reached = "+a@x.test +b@y.test +C@z.test "
	const run = "-a@x.test -b@y.test -c@z.test"
	for _, tc := range []struct {
		outcomes string
		age      time.Duration
		want     bool
	}{
		{run, 0, true},
		{"-a@x.test -A@x.test -b@x.test", 0, false},
		{"-a@x.test -b@y.test +d@w.test -c@z.test", 0, false},
		{"-a@x.test -b@y.test +ana@staff.desk.test -c@z.test", 0, true},
		{run + " +d@w.test", 0, true},
		{run + " +d@y.test", time.Hour, false},
		{"-a@x.test", desk.MaxRefusalAge, true},
		{"?a@x.test", desk.MaxRefusalAge, false},
		{"?a@x.test ?b@y.test ?c@z.test", time.Hour, false},
		{"+d@x.test ?a@x.test ?b@x.test ?c@x.test", time.Hour, false},
		{"-a@x.test ?b@y.test ?c@z.test", 0, false},
		{reached + "?a@x.test ?b@y.test ?c@z.test", 0, true},
		{reached + "?a@x.test ?b@y.test ?c@z.test +d@w.test", 0, false},
	} {
		var tracker refusalTracker
		start := time.Now()
		for i, outcome := range strings.Fields(tc.outcomes) {
			if outcome[0] == '+' {
				tracker.accepted("help", "help@desk.test", outcome[1:])
			} else {
				tracker.refused(uint64(i), refusal{account: "help", recipient: outcome[1:], since: start, explained: outcome[0] == '?'})
			}
		}

		if got := tracker.problem("help", start.Add(tc.age)).reason; (got != "") != tc.want {
			t.Errorf("%s after %s: got %q, want a problem = %t", tc.outcomes, tc.age, got, tc.want)
		}
		if got := tracker.problem("other", start.Add(tc.age)).reason; got != "" {
			t.Errorf("%s: got %q for another account, want no problem", tc.outcomes, got)
		}
	}
}

func TestRefusalProblemQuotesLatestReply(t *testing.T) {
	var tracker refusalTracker
	now := time.Now()
	refuse := func(id uint64, to, reply string) {
		tracker.refused(id, refusal{account: "help", recipient: to, reason: reply, since: now})
	}

	refuse(1, "a@x.test", "554 denied")
	refuse(2, "b@y.test", "554 denied")
	refuse(3, "c@z.test", "554 denied")
	refuse(2, "b@y.test", "454 try later")

	if got, want := tracker.problem("help", now).reason, refusalProblem+" (454 try later)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLoneRefusalFailsOnceOtherMailIsAccepted(t *testing.T) {
	r := newRig(t)
	spam := step{err: &smtpclient.Error{Kind: smtpclient.PermanentFailure, Why: "554 spam", Unexplained: true}}
	r.script(spam, took("q"), spam)
	refused := r.desk.Ask("Alice", "alice@patron.test", "?")
	accepted := r.desk.Ask("Bob", "bob@patron.test", "?")
	r.run()
	r.waitForState(accepted, 2, desk.OutSent)

	r.desk.Advance(time.Minute)
	r.waitForState(refused, 2, desk.OutFailed)
	assertEntry(t, r, refused, "mail-failed", "554 spam")
}

func (r *rig) storedProblem() (problem string) {
	r.desk.Read(func(rd desk.Reader) error {
		problem = rd.MailAccountStatus(desk.ConfiguredMail).Problem
		return nil
	})
	return problem
}

func TestPostfixDeniesRelaying(t *testing.T) {
	for code, rule := range map[string]string{"554 5.7.1": "reject_unauth_destination", "454 4.7.1": "defer_unauth_destination"} {
		t.Run(code, func(t *testing.T) {
			r := newReal(t, "smtpd_recipient_restrictions =", "smtpd_relay_restrictions = "+rule, "default_transport = discard")
			r.cfg.Account = LocalAccount{MailAccount: desk.MailAccount{Server: mailtest.Loopback(r.post.MX)}}
			r.newBridge()
			stop := r.run()

			unknown := r.desk.Ask("Nobody", "nobody@patron.test", "?")
			r.waitForState(unknown, 2, desk.OutFailed)

			var tickets []uint64
			for _, to := range []string{"a@one.test", "b@two.test", "c@three.test"} {
				tickets = append(tickets, r.desk.Ask("Patron", to, "?"))
			}
			testenv.Eventually(t, "the account has a problem", func() bool { return r.storedProblem() != "" })
			want := refusalProblem + " (" + code + ": <address>: Relay access denied)"
			if got := r.storedProblem(); got != want {
				t.Errorf("got %q, want %q", got, want)
			}

			// The server takes this reply for its local recipient only.
			result := r.desk.Staff("ana", &desk.ReplyTicket{Ticket: tickets[0], Text: "Yes.", Cc: []string{"bob@patron.test"}})
			r.waitForState(tickets[0], result.Entry, desk.OutDeferred)
			if got := r.desk.Mails(tickets[0])[1].To; !slices.Equal(got, []string{"a@one.test"}) {
				t.Errorf("remaining recipients: got %q, want the patron", got)
			}

			stop()
			r.newBridge()
			r.run()
			testenv.Eventually(t, "the next leader knows the problem", func() bool {
				return r.b.accounts.refusals.problem(desk.ConfiguredMail, r.desk.Now()).reason == want
			})

			r.post.Set("smtpd_relay_restrictions = permit_mynetworks, reject")
			r.desk.Advance(maxRefusedBackoff)
			for _, ticket := range tickets {
				r.waitForState(ticket, 2, desk.OutSent)
			}
			r.waitForState(tickets[0], result.Entry, desk.OutSent)
			testenv.Eventually(t, "the problem is over", func() bool { return r.storedProblem() == "" })
		})
	}
}

// A new leader restores all queued mail as unexplained.
func TestRefusalIsForgottenOnceExplained(t *testing.T) {
	var tracker refusalTracker
	now := time.Now()
	for _, explained := range []bool{false, true} {
		tracker.refused(1, refusal{account: "help", recipient: "a@typo.test", since: now, explained: explained})
	}

	if got := tracker.ids(); len(got) > 0 {
		t.Errorf("tracked messages = %v, want none", got)
	}
}
