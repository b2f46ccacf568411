// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/slugify"
)

// validSlug matches the slugs that the desk accepts.
var validSlug = lazyregexp.New(`^[a-z0-9._-]{1,64}$`)

// parseSlug extracts a slug from a cell that holds a slug or a page URL. Invalid slugs are
// normalized with slugify.Slug. It returns "" if there is none.
func parseSlug(cell string) string {
	name := strings.ToLower(strings.TrimSpace(cell))
	if strings.Contains(name, "/") {
		name, _, _ = strings.Cut(name, "#")
		name, _, _ = strings.Cut(name, "?") // a draft's URL has only an ID in the query, and no slug
		name = strings.TrimRight(name, "/")
		if _, page, ok := strings.Cut(name, "://"); ok {
			_, name, _ = strings.Cut(page, "/")
		}
		name = strings.TrimSuffix(name[strings.LastIndexByte(name, '/')+1:], ".html")
	}

	if plain, err := url.PathUnescape(name); err == nil {
		name = plain
	}
	if validSlug().MatchString(name) {
		return name
	}
	return slugify.Slug(name)
}

// fileSlugs makes the slugs within one table unique, and detects repeated rows.
type fileSlugs struct {
	questions map[string]string // by assigned slug
	suffixes  map[string]int    // the last number appended to a slug
	seen      map[rowIdentity]bool
}

type rowIdentity struct{ slug, id, url, question, library string }

func newFileSlugs() *fileSlugs {
	return &fileSlugs{questions: map[string]string{}, suffixes: map[string]int{}, seen: map[rowIdentity]bool{}}
}

// assign numbers faq.Slug if an earlier row has it, or fails if nothing tells the two rows apart.
// given means that the file names the slug, so only another ID or URL makes a different FAQ.
func (s *fileSlugs) assign(faq *desk.FAQ, given bool) error {
	base := faq.Slug
	byOrigin := rowIdentity{slug: base, id: faq.OldID, url: faq.OldURL}
	byQuestion := byOrigin
	byQuestion.question = faq.Question
	byQuestion.library = faq.Library
	if s.seen[byQuestion] || (given && s.seen[byOrigin]) {
		return fmt.Errorf("«%.80s» has the same short name as «%.80s»", faq.Question, s.questions[base])
	}

	for s.questions[faq.Slug] != "" {
		s.suffixes[base] = max(s.suffixes[base]+1, 2)
		faq.Slug = slugify.SlugFor(strconv.Itoa(s.suffixes[base]), base)
	}

	s.seen[byOrigin] = true
	s.seen[byQuestion] = true
	s.questions[faq.Slug] = faq.Question
	return nil
}
