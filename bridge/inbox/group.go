// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"slices"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

// listPost finds the address in a List-Post field (RFC 2369).
var listPost = lazyregexp.New(`(?i)mailto:([^\s<>?,]+@[^\s<>?,]+)`)

// groupOf returns the posting address of the discussion list that delivered m. It is empty for
// other email, including newsletters.
func groupOf(m *mail.Message) mimeparse.Address {
	from := m.FromAddress()
	post := m.Header.Raw("List-Post")
	id := strings.ToLower(m.Header.Raw("List-Id"))
	if _, via := nameVia(from); via && (id != "" || m.Header.Has("X-Original-From")) {
		return mimeparse.Address{Addr: from.Addr}
	}
	if found := listPost().FindStringSubmatch(post); found != nil {
		return mimeparse.Address{Addr: strings.ToLower(found[1])}
	}
	if post != "" || id == "" || !strings.EqualFold(strings.TrimSpace(m.Header.Raw("Precedence")), "list") {
		return mimeparse.Address{}
	}

	const maxCandidates = 100
	candidates := slices.Concat(m.ReplyTo, m.To, m.Cc)
	for _, a := range candidates[:min(len(candidates), maxCandidates)] {
		named := strings.Contains(id, "<"+strings.ToLower(strings.Replace(a.Addr, "@", ".", 1))+">")
		if !from.Same(a.Addr) && (named || (hasAddress(m.ReplyTo, a) && hasAddress(m.To, a))) {
			return mimeparse.Address{Addr: a.Addr}
		}
	}
	return mimeparse.Address{}
}

// listMatcher returns a function that reports whether an address belongs to the list that delivered
// m. It parses the header only once.
func listMatcher(m *mail.Message) func(mimeparse.Address) bool {
	group := groupOf(m)
	posted := listPost().FindStringSubmatch(m.Header.Raw("List-Post"))

	return func(a mimeparse.Address) bool { return a.Same(group.Addr) || (posted != nil && a.Same(posted[1])) }
}

func hasAddress(list []mimeparse.Address, a mimeparse.Address) bool {
	return slices.ContainsFunc(list, func(o mimeparse.Address) bool { return a.Same(o.Addr) })
}

// nameVia extracts the author from a display name such as "Max via Historians".
func nameVia(from mimeparse.Address) (name string, via bool) {
	name, _, via = strings.Cut(from.Name, " via ")
	return strings.Trim(name, `'"- `), via
}

// posters lists the possible authors of a list message with a rewritten From, most likely first.
// Mailman moves the author to Reply-To or Cc. These can hold other people too, so the name must
// match unless Reply-To has only one candidate.
func posters(m *mail.Message) (all []mimeparse.Address) {
	isList := listMatcher(m)
	name, via := nameVia(m.FromAddress())
	for _, a := range slices.Concat(m.ReplyTo, m.Cc) {
		local, _, _ := strings.Cut(a.Addr, "@")
		matches := strings.EqualFold(a.Name, name) || (a.Name == "" && strings.EqualFold(local, name)) || a.Same(name)
		if via && name != "" && matches {
			all = append(all, a)
		}
	}

	if replyTo := slices.DeleteFunc(slices.Clone(m.ReplyTo), isList); len(replyTo) == 1 {
		all = append(all, replyTo...)
	}
	return slices.DeleteFunc(append(all, m.OriginalFrom()...), isList)
}
