// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"cmp"
	"net/url"
	"path"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/articleurl"
	"refdesk/gateway/format/markdown"
)

// LinkRewriter resolves the previous system's URLs to FAQs.
type LinkRewriter struct {
	targets map[string]*desk.FAQ // by pageKey, and by idKey
	hosts   map[string]bool
}

// NewLinkRewriter indexes FAQs by their old IDs and URLs. Later FAQs take precedence.
func NewLinkRewriter(faqs []*desk.FAQ) *LinkRewriter {
	l := &LinkRewriter{targets: map[string]*desk.FAQ{}, hosts: map[string]bool{}}
	for _, faq := range faqs {
		u, err := url.Parse(faq.OldURL)
		if err != nil {
			continue
		}

		if u.Host != "" {
			l.hosts[hostOf(u)] = true
			l.targets[pageKey(u)] = faq
		}
		if id := cmp.Or(articleurl.ID(u), faq.OldID); id != "" {
			l.targets[idKey(hostOf(u), id)] = faq
		}
	}
	return l
}

func idKey(host, id string) string { return host + " " + id }

// minGlobalID is the length from which an ID identifies an FAQ whose old host is unknown.
const minGlobalID = 5

func (l *LinkRewriter) find(u *url.URL) *desk.FAQ {
	id := articleurl.ID(u)
	faq := cmp.Or(l.targets[pageKey(u)], l.targets[idKey(hostOf(u), id)])
	if faq == nil && len(id) >= minGlobalID {
		return l.targets[idKey("", id)]
	}
	return faq
}

// Rewrite returns an FAQ's answer with its links to other imported FAQs pointing to their new pages.
// remaining lists the other links to the previous system.
func (l *LinkRewriter) Rewrite(faq *desk.FAQ) (answer string, remaining []string) {
	base, err := url.Parse(faq.OldURL)
	if err != nil {
		base = &url.URL{}
	}

	answer = markdown.ReplaceLinks(faq.Answer, func(link string) (markdown.LinkTarget, bool) {
		u, err := base.Parse(link)
		if err != nil {
			return markdown.LinkTarget{}, false
		}

		target := l.find(u)
		if target == nil {
			if l.hosts[hostOf(u)] {
				remaining = append(remaining, link)
			}
			return markdown.LinkTarget{}, false
		}

		page, title := newLink(target)
		return markdown.LinkTarget{URL: page, Title: title, OldHost: hostOf(u)}, true
	})
	return answer, remaining
}

// newLink returns the path and title for a link to an imported FAQ. A link to an unpublished one
// reveals neither its slug nor its question: it uses the old name, which redirects once the FAQ is
// published.
func newLink(faq *desk.FAQ) (page, title string) {
	if faq.State == desk.FAQPublished {
		return PagePath + faq.Slug, faq.Question
	}

	name := faq.OldID
	if u, err := url.Parse(faq.OldURL); err == nil && name == "" {
		name = path.Base(u.Path)
	}
	page = PagePath + url.PathEscape(name)
	return page, page
}
