// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// This file finds a name whose words a URL joins, as in ?q=Ada+Byron and /people/ada-byron.

var (
	// joinersAsSpaces preserves byte offsets.
	joinersAsSpaces = strings.NewReplacer("+", " ", "-", " ")

	localPartAfter = lazyregexp.New(`^[\w.+-]*@`)
	slugAfter      = lazyregexp.New(`^[-_+.][\pL\d]`)
)

// nameOnly returns p without the address and the numbers.
func (p Person) nameOnly() Person {
	p.Email = ""
	p.Card = ""
	p.Phones = nil
	return p
}

// linkPath returns a decoded URL with its host hidden.
func linkPath(link string) decodedText {
	url := decodeLink(link)
	url.text = hideSpans(url.text, findSpans(hostPattern(), url.text))
	return url
}

// findJoinedInLinks returns the joined names to remove from a text's URLs, and the doubtful ones.
func (p Person) findJoinedInLinks(text string) (sure, doubtful []span) {
	if p.Name == "" || !mayHaveJoinedLink(text) {
		return nil, nil
	}

	for _, link := range findLinks(text) {
		url := linkPath(link.of(text))
		whole, longer := p.nameOnly().findJoined(url.text)
		sure = append(sure, url.original(whole, link.from)...)
		doubtful = append(doubtful, url.original(longer, link.from)...)
	}
	return sure, doubtful
}

func mayHaveJoinedLink(text string) bool {
	return strings.ContainsAny(text, "/?") && strings.ContainsAny(text, "+-%")
}

// findJoined is findJoinedInLinks for one decoded URL. A plus stands for a space. A name with hyphens
// must fill its path segment or value, because mary-ada-byron is another person.
func (p Person) findJoined(url string) (sure, doubtful []span) {
	add := func(s span, joiner string, certain bool) {
		switch {
		case !strings.Contains(s.of(url), joiner):
		case certain && !localPartAfter().MatchString(s.after(url)):
			sure = append(sure, s)
		default:
			doubtful = append(doubtful, s)
		}
	}

	whole, longer := p.findNameAndCard(strings.ReplaceAll(url, "+", " "))
	for _, s := range whole {
		add(s, "+", true)
	}
	for _, s := range longer {
		add(s, "+", false)
	}

	p.Name = joinersAsSpaces.Replace(p.Name)
	for _, s := range p.findName(joinersAsSpaces.Replace(url)) {
		starts := strings.ContainsRune("/=#", lastRune(s.before(url)))
		ends := !slugAfter().MatchString(s.after(url)) || extensionAfter().MatchString(s.after(url))
		add(s, "-", starts && ends)
	}
	return sure, doubtful
}

// joinedInLinksFilter is the part of Filter for findJoinedInLinks.
func (p Person) joinedInLinksFilter() func(data []byte) bool {
	p = p.nameOnly()
	p.Name = joinersAsSpaces.Replace(p.Name)
	filter := p.prefiltered(p.filter())
	hasName := func(text string) bool { return filter([]byte(joinersAsSpaces.Replace(text))) }

	return func(data []byte) bool {
		text := string(data)
		if p.Name == "" || !mayHaveJoinedLink(text) {
			return false
		}

		// Finding the links is slow, so first rule out most records.
		if !hasName(text) && (!percentEscape().MatchString(text) || !hasName(decodeLink(text).text)) {
			return false
		}

		for _, link := range findLinks(text) {
			if hasName(linkPath(link.of(text)).text) {
				return true
			}
		}
		return false
	}
}
