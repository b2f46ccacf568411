// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"sync"

	"refdesk/cluster/desk"
	"refdesk/gateway/danger"
)

// inDanger reports whether a waiting patron has written that they are in danger, in the ticket or
// its chat.
func inDanger(rd desk.Reader, t *desk.Ticket) (bool, error) {
	if t.WaitingSince == 0 || t.Spam {
		return false, nil
	}
	return danger.InTicket(rd, t)
}

// maxDangerCache is the size at which a dangerCache is emptied.
const maxDangerCache = 10_000

// dangerCache memoizes inDanger, so that sorting the list does not rescan every waiting ticket. The
// zero value is ready for use, and it is safe for concurrent use.
type dangerCache struct {
	mu      sync.Mutex
	results map[ticketVersion]bool
}

// ticketVersion changes whenever a ticket is updated or gets an entry.
type ticketVersion struct {
	number, entries uint64
	updated         desk.Time
}

func (c *dangerCache) inDanger(rd desk.Reader, t *desk.Ticket) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	version := ticketVersion{t.Number, t.Entries, t.Updated}
	if result, ok := c.results[version]; ok {
		return result, nil
	}

	result, err := inDanger(rd, t)
	if err != nil {
		return false, err
	}

	if c.results == nil || len(c.results) >= maxDangerCache {
		c.results = map[ticketVersion]bool{}
	}
	c.results[version] = result
	return result, nil
}
