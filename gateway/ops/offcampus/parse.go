// SPDX-License-Identifier: Apache-2.0

package offcampus

import (
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// The prefixes, without their scheme. EZproxy's may have other parameters before the target's.
var (
	ezproxyPrefix    = regexp.MustCompile(`(?i)^([^/?#\s]+)/login\?((?:[\w.~%=-]+&)*)q?url=$`)
	openAthensPrefix = regexp.MustCompile(`(?i)^go\.openathens\.net/redirector/([\w.-]+)/?\?url=$`)
)

// ParsePrefix returns the form of a typed prefix that takes a percent-encoded target, or "" if it is
// neither EZproxy's nor OpenAthens'. Patrons sign in there, so it must use HTTPS.
func ParsePrefix(typed string) string {
	rest := strings.TrimSpace(typed)
	if scheme, after, found := strings.Cut(rest, "://"); found && strings.EqualFold(scheme, "https") {
		rest = after
	}

	prefix := ""
	if m := openAthensPrefix.FindStringSubmatch(rest); m != nil {
		prefix = "https://go.openathens.net/redirector/" + m[1] + "?url="
	} else if m := ezproxyPrefix.FindStringSubmatch(rest); m != nil {
		prefix = "https://" + strings.ToLower(m[1]) + "/login?" + m[2] + "qurl=" // "url=" takes the target unencoded
	}

	if !strings.Contains(hostOf(prefix), ".") {
		return ""
	}
	return desk.CleanLink(prefix)
}

// ParseDomains reads one domain per line, and returns them without repeats. A line may also be a URL, or
// start with "*." or ".". badLine is the number of the first line that is none of these, or 0.
func ParseDomains(typed string) (domains []string, badLine int) {
	seen := map[string]bool{}
	for i, line := range strings.Split(typed, "\n") {
		line = strings.TrimLeft(strings.TrimSpace(line), "*.")
		if line == "" {
			continue
		}
		if !strings.Contains(line, "://") {
			line = "https://" + line
		}

		domain := hostOf(line)
		labels := strings.Split(domain, ".")
		if len(labels) < 2 || slices.Contains(labels, "") || len(strings.Fields(line)) > 1 {
			return nil, i + 1
		}
		if !seen[domain] {
			seen[domain] = true
			domains = append(domains, domain)
		}
	}
	return domains, 0
}
