// SPDX-License-Identifier: Apache-2.0

package router

import (
	"iter"
	"maps"
	"sync"
)

// pushedRoster is the contact list that a member's clients have: a hash of each item, by address. Since colleagues and
// departments are the same for almost everybody, each node keeps one common list, and for each member only the differences.
type pushedRoster struct {
	common map[string]uint64 // never changed
	own    map[string]uint64 // what the common list lacks, or has otherwise; 0 for what only that has
}

// known reports whether there was a list at all.
func (l *pushedRoster) known() bool { return l.common != nil || l.own != nil }

// get returns the hash of an item, or 0 if it isn't on the list.
func (l *pushedRoster) get(jid string) uint64 {
	if hash, ok := l.own[jid]; ok {
		return hash
	}
	return l.common[jid]
}

func (l *pushedRoster) set(jid string, hash uint64) {
	if l.common[jid] == hash {
		delete(l.own, jid)
		return
	}
	if l.own == nil {
		l.own = map[string]uint64{}
	}
	l.own[jid] = hash
}

func (l *pushedRoster) remove(jid string) { l.set(jid, 0) }

// all yields the addresses on the list.
func (l *pushedRoster) all() iter.Seq[string] {
	return func(yield func(string) bool) {
		for jid, hash := range l.own {
			if hash != 0 && !yield(jid) {
				return
			}
		}
		for jid := range l.common {
			if _, other := l.own[jid]; !other && !yield(jid) {
				return
			}
		}
	}
}

// commonRoster is the common list of this node's members.
type commonRoster struct {
	mu    sync.Mutex
	items map[string]uint64 // replaced, never changed
}

// compress stores a complete list as the differences from the common one. If there are many, the list itself, without its
// temporary items, becomes the common one for later members.
func (c *commonRoster) compress(list map[string]uint64, temporary func(jid string) bool) pushedRoster {
	c.mu.Lock()
	defer c.mu.Unlock()
	l := diffRoster(c.items, list)
	differ := 0
	for jid := range l.own {
		if !temporary(jid) {
			differ++
		}
	}
	if differ > 8+len(list)/8 {
		c.items = maps.Clone(list)
		maps.DeleteFunc(c.items, func(jid string, _ uint64) bool { return temporary(jid) })
		l = diffRoster(c.items, list)
	}
	return l
}

func diffRoster(common, list map[string]uint64) pushedRoster {
	l := pushedRoster{common: common, own: map[string]uint64{}}
	for jid := range common {
		l.set(jid, list[jid])
	}
	for jid, hash := range list {
		l.set(jid, hash)
	}
	return l
}
