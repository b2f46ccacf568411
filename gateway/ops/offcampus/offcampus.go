// SPDX-License-Identifier: Apache-2.0

// Package offcampus converts links to licensed resources into links through a library's EZproxy or
// OpenAthens redirector. It only transforms text, and never contacts the proxy or a publisher.
package offcampus

import (
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/idna"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
	"refdesk/cluster/lib/safelink"
)

const openAthens = "openathens.net"

// Convert replaces each link to a licensed domain with its off-campus link. It also returns the new
// links, without repeats. Converting the result again changes nothing.
func Convert(p desk.LinkProxy, text string) (converted string, links []string) {
	if p.Prefix == "" {
		return text, nil
	}

	licensed := setOf(p.Domains...)

	// EZproxy rewrites hosts to subdomains of its own name, which may be under a licensed domain. With a
	// wildcard certificate, it signs patrons in at one of them.
	proxied := setOf(openAthens, strings.TrimPrefix(hostOf(p.Prefix), "login."))

	var out strings.Builder
	seen := map[string]bool{}
	inBold := false
	parts := richtext.SplitLinksAndWWW(text)
	for i, part := range parts {
		link := part.Text
		if inBold {
			link = strings.TrimSuffix(link, "**")
		}
		inBold = inBold != (strings.Count(part.Text, "**")%2 == 1)
		if !part.Link {
			out.WriteString(part.Text)
			continue
		}

		isLabel := !strings.Contains(link, "://") && strings.HasPrefix(parts[i+1].Text, "](")
		target := safelink.Unwrap(richtext.LinkTarget(parts[i-1].Text, link))
		if host := hostOf(target); isLabel || !covers(licensed, host) || covers(proxied, host) {
			out.WriteString(part.Text)
			continue
		}

		offCampus := p.Prefix + url.QueryEscape(target)
		out.WriteString(offCampus + part.Text[len(link):])
		if !seen[offCampus] {
			seen[offCampus] = true
			links = append(links, offCampus)
		}
	}
	return out.String(), links
}

// TestLink returns an off-campus link with which an admin can try p, or "" if there is none.
func TestLink(p desk.LinkProxy) string {
	domains := p.Domains
	if i := slices.IndexFunc(domains, func(d string) bool { return d != "doi.org" }); i > 0 {
		domains = domains[i:] // its home page shows nothing licensed
	}
	if len(domains) == 0 {
		return ""
	}
	return p.Prefix + url.QueryEscape("https://"+domains[0]+"/")
}

func setOf(domains ...string) map[string]bool {
	set := make(map[string]bool, len(domains))
	for _, d := range domains {
		set[d] = true
	}
	return set
}

// covers reports whether host is one of the domains, or a subdomain of one.
func covers(domains map[string]bool, host string) bool {
	for host != "" && !domains[host] {
		_, host, _ = strings.Cut(host, ".")
	}
	return host != ""
}

// maxHostLen is the size limit of a host name in bytes.
const maxHostLen = 253

// hostOf returns a URL's host name in lower-case ASCII, or "" if it has none. It ignores the path, in
// which publishers use escapes that url.Parse refuses.
func hostOf(link string) string {
	_, authority, _ := strings.Cut(link, "://")
	if end := strings.IndexAny(authority, "/?#"); end >= 0 {
		authority = authority[:end]
	}

	u, err := url.Parse("//" + authority)
	if err != nil || u.User != nil || len(u.Hostname()) > maxHostLen {
		return ""
	}

	host, err := idna.Lookup.ToASCII(strings.TrimSuffix(u.Hostname(), "."))
	if err != nil || len(host) > maxHostLen {
		return ""
	}
	return host
}
