// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// To prevent SSRF, a mail account may connect to loopback or private addresses only for servers set
// in the configuration or with the CLI. A server that was only typed on a web page must be public,
// or in a network that the configuration allows. Servers stored before feature level 5 are trusted.

// servers returns the hosts and URLs that the account connects to.
func (a *MailAccount) servers() []string {
	return slices.DeleteFunc([]string{a.Server, a.IMAP, a.Relay, a.TokenURL, a.DeviceURL}, func(s string) bool { return s == "" })
}

// typedServers returns the servers of a new or changed account that are restricted to public
// addresses, for MailAccount.UntrustedServers.
func (s *state) typedServers(a *MailAccount) []string {
	if s.staffActor() == "" { // a change from the CLI lifts no restriction on a server that stays
		if len(a.UntrustedServers) == 0 {
			return nil
		}
		return slices.DeleteFunc(a.servers(), func(server string) bool { return !slices.Contains(a.UntrustedServers, server) })
	}

	typed := a.servers()
	for _, other := range find[MailAccount](s, Range{}) { // includes the stored version of a
		for _, named := range other.servers() {
			if !slices.Contains(other.UntrustedServers, named) {
				typed = slices.DeleteFunc(typed, func(server string) bool { return mailHost(server) == mailHost(named) })
			}
		}
	}

	if len(typed) == 0 {
		return nil
	}
	return typed
}

// mailHost normalises the standard mail ports to one value, so that trusting a host on one of them
// covers the others.
func mailHost(server string) string {
	for _, port := range []string{"25", "143", "465", "587", "993"} {
		if host, ok := strings.CutSuffix(server, ":"+port); ok {
			return strings.ToLower(host) + ":mail"
		}
	}
	return server
}
