// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"crypto/sha256"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// refusalProblem starts the description of an account that is at fault (see desk.RefusalRunLength). A
// new leader recognises it in the stored status.
const refusalProblem = "outgoing messages keep being refused"

// IsRefusalProblem reports whether an account's problem was inferred from refused messages, whose
// recipients and text may have come from a visitor.
func IsRefusalProblem(s desk.MailAccountStatus) bool {
	return strings.HasPrefix(s.Problem, refusalProblem)
}

// refusal is a queued message that the server has not accepted.
type refusal struct {
	account   string
	recipient string
	reason    string    // the server's latest reply
	since     time.Time // the first refusal
	order     uint64    // rises with each refusal of any message
	explained bool      // the reply blames the recipient, so it matters only as part of a run

	overtaken bool // the server has since accepted comparable mail
	inRun     bool
}

// accountAtFault reports whether all outcomes so far point to the account.
func (r refusal) accountAtFault() bool { return r.inRun && !r.overtaken }

// messageAtFault reports whether the account has proved to work for other mail.
func (r refusal) messageAtFault() bool { return r.overtaken && !r.inRun }

// refusalTracker judges accounts by the outcomes of their messages, because reply codes do not tell
// "you may not relay" from "I won't take this message". It is safe for concurrent use.
type refusalTracker struct {
	mu     sync.Mutex
	byMail map[uint64]*refusal
	count  uint64 // refusals so far

	// reached holds hashes of the recipients that a server has accepted lately.
	reached map[[sha256.Size]byte]bool
}

// maxReached is the size at which refusalTracker.reached starts afresh.
const maxReached = 10_000

func recipientHash(address string) [sha256.Size]byte {
	return sha256.Sum256([]byte(strings.ToLower(address)))
}

// refused records a failed attempt to send a message, and starts or extends a run.
func (t *refusalTracker) refused(id uint64, attempt refusal) {
	t.mu.Lock()
	defer t.mu.Unlock()

	// A visitor can enter any address, so believe a server that blames one that has never worked.
	if attempt.explained && !t.reached[recipientHash(attempt.recipient)] {
		delete(t.byMail, id)
		return
	}

	if t.byMail == nil {
		t.byMail = map[uint64]*refusal{}
	}
	if known := t.byMail[id]; known == nil || known.account != attempt.account {
		t.byMail[id] = &attempt
	}

	t.count++
	current := t.byMail[id]
	current.order = t.count
	current.reason = attempt.reason
	current.explained = attempt.explained

	var run []*refusal
	recipients := map[string]bool{}
	for _, r := range t.byMail {
		if r.account == attempt.account && !r.messageAtFault() {
			run = append(run, r)
			recipients[strings.ToLower(r.recipient)] = true
		}
	}

	if len(recipients) >= desk.RefusalRunLength {
		for _, r := range append(run, current) {
			r.inRun = true
		}
	}
}

// accepted records that an account's server took a message. A server that denies relaying still
// takes mail for its own domains. Mail within the sender's organisation therefore says nothing about
// other domains, and only mail to a domain that was refused ends a run.
func (t *refusalTracker) accepted(account, from, to string) {
	t.mu.Lock()
	defer t.mu.Unlock()

	if t.reached == nil || len(t.reached) >= maxReached {
		t.reached = map[[sha256.Size]byte]bool{}
	}
	t.reached[recipientHash(to)] = true

	external := !mimeparse.SameOrganisation(domainOf(from), domainOf(to))
	recovered := false
	for id, r := range t.byMail {
		sameDomain := domainOf(r.recipient) == domainOf(to)
		if r.account != account || (!external && !sameDomain) {
			continue
		}

		r.overtaken = true
		recovered = recovered || (r.inRun && sameDomain)
		if r.explained {
			delete(t.byMail, id)
		}
	}

	if recovered {
		maps.DeleteFunc(t.byMail, func(_ uint64, r *refusal) bool { return r.account == account && r.inRun })
	}
}

// get returns what is known about a message, or the zero value.
func (t *refusalTracker) get(id uint64) refusal {
	t.mu.Lock()
	defer t.mu.Unlock()

	if r := t.byMail[id]; r != nil {
		return *r
	}
	return refusal{}
}

// ids lists the tracked messages, oldest first.
func (t *refusalTracker) ids() []uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Sorted(maps.Keys(t.byMail))
}

// forget removes messages that have left the queue.
func (t *refusalTracker) forget(ids ...uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()

	for _, id := range ids {
		delete(t.byMail, id)
	}
}

// quotedAddress matches an email address in a server's reply.
var quotedAddress = regexp.MustCompile(`[^\s<>]+@[^\s<>]+`)

// problem returns an account's problem with the server's latest reply, or the zero value. It omits
// email addresses, because the text goes into alerts and is not covered by erasure.
func (t *refusalTracker) problem(account string, now time.Time) accountProblem {
	var latest refusal
	for _, id := range t.ids() {
		r := t.get(id)
		overdue := !r.explained && now.Sub(r.since) >= desk.MaxRefusalAge
		if r.account == account && (r.inRun || overdue) && r.order > latest.order {
			latest = r
		}
	}
	if latest.order == 0 {
		return accountProblem{}
	}

	reply := quotedAddress.ReplaceAllString(latest.reason, "address")
	return accountProblem{reason: refusalProblem + " (" + reply + ")", permanent: true}
}

func domainOf(address string) string {
	return strings.ToLower(address[strings.LastIndexByte(address, '@')+1:])
}
