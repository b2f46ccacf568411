// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"maps"
	"slices"
	"strings"
)

// LongerNames returns the value for Person.Except: the names of staff, other patrons and other senders
// that contain the person's. It reads all chats and tickets, which is too slow for Apply.
func (r Reader) LongerNames(p Person) (string, error) {
	level := FeatureLevel(r.src)
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil || p.Name == "" {
		return "", err
	}

	names := map[string]bool{}
	for member := range each[Staff](r.src, Range{}) {
		if !p.hasAddress(member.Email) {
			names[member.Name] = true
		}
	}
	for chat := range each[Chat](r.src, Range{}) {
		if !p.owns(chat.Name, chat.Email) {
			names[chat.Name] = true
		}
	}
	for t := range each[Ticket](r.src, Range{}) {
		if !p.hasAddress(t.Email) && !p.ownsTicket(r.src, t) {
			names[t.Name] = true
		}
	}
	for e := range each[TicketEntry](r.src, Range{}) {
		if e.Email != "" && !p.hasAddress(e.Email) {
			names[e.Name] = true
		}
	}

	matcher := p.matcher(level)
	maps.DeleteFunc(names, func(name string, _ bool) bool { return !matcher.IsPartOf(name) })
	return strings.Join(slices.Sorted(maps.Keys(names)), "\n"), nil
}
