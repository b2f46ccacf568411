// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
)

// FindByOldName returns the FAQ that was imported with an ID or page name, or the newest of several.
// It considers only those that shown accepts, and returns nil if they belong to different libraries.
func FindByOldName(faqs []*desk.FAQ, name string, shown func(*desk.FAQ) bool) (found *desk.FAQ) {
	for _, q := range faqs {
		if !HadOldName(q, name) || !shown(q) {
			continue
		}
		if found != nil && found.Library != q.Library {
			return nil
		}
		if found == nil || q.Made > found.Made {
			found = q
		}
	}
	return found
}

// BrokenLink is a link to an FAQ page that patrons cannot open.
type BrokenLink struct {
	markdown.Link
	Unpublished *desk.FAQ // its target; nil if that is missing, or hidden from the actor
}

// LinkChecker resolves the links between FAQs as the public pages do. It contacts no address.
type LinkChecker struct {
	rd           desk.Reader
	isPatronHost func(host string) bool
	libraries    []*desk.Library
	published    faqSet
	unpublished  faqSet
}

// faqSet indexes FAQs by the names under which their pages can be opened.
type faqSet struct {
	bySlug    map[string]*desk.FAQ
	byOldName map[string][]*desk.FAQ // by oldNameKey
}

func newFAQSet(bySlug map[string]*desk.FAQ) faqSet {
	set := faqSet{bySlug: bySlug, byOldName: map[string][]*desk.FAQ{}}
	for _, q := range bySlug {
		for _, key := range oldNameKeys(q) {
			set.byOldName[key] = append(set.byOldName[key], q)
		}
	}
	return set
}

// NewLinkChecker returns a LinkChecker that is valid as long as rd is. isPatronHost recognises the
// host names of the help centre.
func NewLinkChecker(rd desk.Reader, isPatronHost func(host string) bool) *LinkChecker {
	published := map[string]*desk.FAQ{}
	unpublished := map[string]*desk.FAQ{}
	for _, q := range rd.FAQs() {
		if q.State == desk.FAQPublished {
			published[q.Slug] = q
		} else {
			unpublished[q.Slug] = q
		}
	}

	return &LinkChecker{
		rd:           rd,
		isPatronHost: isPatronHost,
		libraries:    rd.Libraries(),
		published:    newFAQSet(published),
		unpublished:  newFAQSet(unpublished),
	}
}

// Broken lists the broken links in an FAQ's answer, each once.
func (c *LinkChecker) Broken(faq *desk.FAQ) (broken []BrokenLink) {
	for _, link := range markdown.Links(faq.Answer) {
		page, ok := c.parsePage(faq, link.URL)
		if !ok || c.resolve(c.published, page) != nil {
			continue
		}

		if b := (BrokenLink{link, c.resolve(c.unpublished, page)}); !slices.Contains(broken, b) {
			broken = append(broken, b)
		}
	}
	return broken
}

// BrokenBy lists, by slug, the published FAQs with links that worked until some FAQs were
// unpublished or deleted. withdrawn holds those as they were before.
func (c *LinkChecker) BrokenBy(withdrawn []*desk.FAQ) (faqs []*desk.FAQ) {
	wasPublished := maps.Clone(c.published.bySlug)
	for _, q := range withdrawn {
		wasPublished[q.Slug] = q
	}
	before := newFAQSet(wasPublished)

	for _, slug := range slices.Sorted(maps.Keys(c.published.bySlug)) {
		faq := c.published.bySlug[slug]
		worked := func(link BrokenLink) bool {
			page, _ := c.parsePage(faq, link.URL)
			return c.resolve(before, page) != nil
		}
		if slices.ContainsFunc(c.Broken(faq), worked) {
			faqs = append(faqs, faq)
		}
	}
	return faqs
}

// faqPage is the URL of an FAQ's public page.
type faqPage struct {
	name       string // a slug, or an old ID or page name
	department string
}

// parsePage resolves a link on an FAQ's page. ok is false if it does not lead to an FAQ page of this desk.
func (c *LinkChecker) parsePage(from *desk.FAQ, link string) (page faqPage, ok bool) {
	base := url.URL{Scheme: "https", Path: PagePath + from.Slug}
	u, err := base.Parse(link)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || (u.Host != "" && !c.isPatronHost(u.Host)) {
		return page, false
	}

	name, ok := strings.CutPrefix(u.Path, PagePath)
	page = faqPage{name: strings.TrimSuffix(name, "/"), department: u.Query().Get("department")}
	return page, ok && page.name != ""
}

// resolve returns the FAQ that a page would show if only those in faqs were published, or nil.
func (c *LinkChecker) resolve(faqs faqSet, page faqPage) *desk.FAQ {
	shown := func(q *desk.FAQ) bool { return c.isShown(q, page.department) }

	q := faqs.bySlug[page.name]
	if q == nil {
		return FindByOldName(faqs.byOldName[oldNameKey(page.name)], page.name, shown)
	}
	if !shown(q) {
		return nil
	}
	return q
}

// isShown reports whether the public pages show an FAQ if ?department= has a value. They ignore an
// unknown department.
func (c *LinkChecker) isShown(q *desk.FAQ, department string) bool {
	if q.Library == "" {
		return true
	}

	i := slices.IndexFunc(c.libraries, func(l *desk.Library) bool { return l.ID == q.Library })
	if i < 0 {
		return false
	}

	departments := c.libraries[i].Departments
	if _, err := c.rd.Department(department); err == nil {
		return slices.Contains(departments, department)
	}
	return len(departments) > 0
}
