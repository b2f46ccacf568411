// SPDX-License-Identifier: Apache-2.0

package web

import (
	"cmp"
	"net/url"
	"slices"
)

// SharedURLs holds the cluster-wide base URLs, which may reach any node. They have no trailing slash.
// The zero value means that none are configured.
type SharedURLs struct{ Patrons, Staff, Files string }

// SharedURLs returns the cluster-wide base URLs.
func (s *Server) SharedURLs() SharedURLs { return s.env.Load().cfg.shared }

// PatronURL returns the base URL for patron links: the shared URL if there is one, or else nodeURL.
func (s *Server) PatronURL(nodeURL string) string { return cmp.Or(s.SharedURLs().Patrons, nodeURL) }

// StaffURL is PatronURL for the staff pages.
func (s *Server) StaffURL(nodeURL string) string { return cmp.Or(s.SharedURLs().Staff, nodeURL) }

// FilesURL is PatronURL for files.
func (s *Server) FilesURL(nodeURL string) string { return cmp.Or(s.SharedURLs().Files, nodeURL) }

// addHosts adds the host names to a table. Names that are already in it keep their kind.
func (x SharedURLs) addHosts(table map[string]hostKind) {
	for _, h := range []struct {
		kind hostKind
		base string
	}{{patronHost, x.Patrons}, {staffHost, x.Staff}, {filesHost, x.Files}} {
		u, err := url.Parse(h.base)
		if err != nil || u.Host == "" {
			continue
		}
		if name := hostName(u.Host); table[name] == "" {
			table[name] = h.kind
		}
	}
}

// SetAliases makes the server serve patrons under the host names of these URLs too.
func (s *Server) SetAliases(urls []string) error {
	s.envMu.Lock()
	defer s.envMu.Unlock()

	cfg := s.env.Load().cfg
	if slices.Equal(cfg.aliases, urls) {
		return nil
	}
	cfg.aliases = urls
	return s.setEnvironment(cfg)
}
