// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// A mail account may connect to the desk's own machine or a private network only where somebody with access to a node has named the server: in
// the configuration or on the command line. What was only typed on a page has to be public, or in a network that the configuration allows.
// Servers that accounts had before feature level 5 count as named.

// servers returns where an account connects.
func (a *MailAccount) servers() []string {
	return slices.DeleteFunc([]string{a.Server, a.IMAP, a.TokenURL, a.DeviceURL}, func(s string) bool { return s == "" })
}

// typedServers returns those servers of a new or changed account that count as typed on a page.
func (s *state) typedServers(a *MailAccount) []string {
	if s.has(featureKeepTypedServers) && s.staffActor() == "" && len(a.Typed) > 0 {
		return slices.DeleteFunc(a.servers(), func(server string) bool { return !slices.Contains(a.Typed, server) })
	}
	if s.meta.Level < level5 || s.staffActor() == "" {
		return nil
	}
	typed := a.servers()
	for _, other := range find[MailAccount](s, Range{}) { // the account as it was is among them
		for _, named := range other.servers() {
			if !slices.Contains(other.Typed, named) {
				typed = slices.DeleteFunc(typed, func(server string) bool { return mailHost(server) == mailHost(named) })
			}
		}
	}
	if len(typed) == 0 {
		return nil
	}
	return typed
}

// mailHost returns a server without its port, if that is one for mail: whoever names one of these means the others, too.
func mailHost(server string) string {
	for _, port := range []string{"25", "143", "465", "587", "993"} {
		if host, ok := strings.CutSuffix(server, ":"+port); ok {
			return strings.ToLower(host) + ":mail"
		}
	}
	return server
}
