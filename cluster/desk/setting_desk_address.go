// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
	"strings"
)

// maxHost is the length of the longest host name that still works in DNS after the longest prefix,
// "staff.", is added.
const maxHost = 253 - 6

// ValidAddress reports whether s can be the desk's public URL: a scheme, a host name and an
// optional port, without a trailing slash. IP addresses are rejected, because staff pages and files
// are served from subdomains.
func ValidAddress(s string) bool {
	scheme, host, _ := strings.Cut(s, "://")
	host, port, hasPort := strings.Cut(host, ":")
	if (scheme != "https" && scheme != "http") || (hasPort && !validPort(port)) || len(host) > maxHost {
		return false
	}

	labels := strings.Split(host, ".")
	for _, l := range labels {
		if l == "" || len(l) > 63 || l[0] == '-' || l[len(l)-1] == '-' || !onlyOf(l, lowerLetters+digitsOnly+"-") {
			return false
		}
	}
	return !onlyOf(labels[len(labels)-1], digitsOnly)
}

// CleanAddress normalises a URL entered by a user: "Desk.example/" becomes "https://desk.example".
func CleanAddress(typed string) string {
	s := strings.ToLower(strings.TrimRight(strings.TrimSpace(typed), "/"))
	if s != "" && !strings.Contains(s, "://") {
		s = "https://" + s
	}
	return s
}

// validPort reports whether s is a valid TCP port.
func validPort(s string) bool {
	_, err := strconv.ParseUint(s, 10, 16)
	return err == nil && s[0] != '0'
}

// formerURLsSetting keeps the result of PublicURLs across a restore, separated by spaces.
const formerURLsSetting = "desk.former-urls"

// PublicURLs returns the URLs of all nodes, including removed ones and those from before a restore.
// Embed code and links in emails may use any of them. The founding nodes' URLs come first.
func PublicURLs(src ReadTx) []string {
	var founding, joined, urls []string
	for _, n := range scan[Node](src, Range{}) {
		if n.Key == "" {
			founding = append(founding, n.URL)
		} else {
			joined = append(joined, n.URL)
		}
	}

	for _, u := range slices.Concat(founding, joined, strings.Fields(settingOf(src, formerURLsSetting))) {
		if u != "" && !slices.Contains(urls, u) {
			urls = append(urls, u)
		}
	}
	return urls
}
