// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// AuditCount counts occurrences of an action in an hour or a day. Actions that are frequent, or
// that anonymous users can trigger, get one audit entry at the end of each period.
type AuditCount struct {
	Since, Until Time
	What         string // AuditRefused, AuditSearched or AuditFetched
	Account      string `departure:"history"` // "" = no account
	Count        uint64
}

func (c *AuditCount) table() Table { return "audit-count" }
func (c *AuditCount) key() key     { return key("").num(uint64(c.Until)).word(c.What).word(c.Account) }

// AuditCountEvery is the interval at which nodes report their counts.
const AuditCountEvery = time.Minute

// due returns the time by which every node should have reported the period.
func (c *AuditCount) due() Time { return c.Until.Add(2 * AuditCountEvery) }

// AddAuditCounts adds a node's counts and writes the audit entries of finished periods. Counts for
// unknown accounts are dropped.
type AddAuditCounts struct{ Counts []AuditCount }

func (x *AddAuditCounts) apply(s *state) (Result, error) {
	for _, c := range x.Counts {
		if (c.What != AuditRefused && c.What != AuditSearched && c.What != AuditFetched) || c.Count == 0 {
			return Result{}, refuseField(Invalid, "counts")
		}
		if c.Account != "" && get[Staff](s, staffKey(c.Account)) == nil && apiKeyOf(s.tx, c.Account) == nil {
			continue
		}
		if was := get[AuditCount](s, c.key()); was != nil {
			c.Count += was.Count
		}

		put(s, &c)
	}

	s.flushAuditCounts()
	return Result{}, nil
}

// flushAuditCounts turns the counts of periods that are over into entries, and returns how many.
func (s *state) flushAuditCounts() int {
	return expireWith(ByKey, func(_ *state, c *AuditCount) Time { return c.due() }, func(s *state, c *AuditCount) {
		remove(s, c)
		s.audit(AuditEntry{By: c.Account, What: c.What, Count: c.Count, Since: c.Since})
	})(s)
}

// AuditCountsDue reports whether a period is over and has no entry yet.
func (r Reader) AuditCountsDue(now Time) bool {
	first := scanAuthorized[AuditCount](r, NodeOperations, Range{Limit: 1})
	return len(first) > 0 && first[0].due() <= now
}
