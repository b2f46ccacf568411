// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"cmp"
	"encoding/csv"
	"html"
	"io"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
	"refdesk/gateway/format/sheet"
)

// PagePath is the path of the public FAQ pages, up to the slug.
const PagePath = "/faq/"

// articleID matches the ID in the page URLs of LibAnswers, Zendesk, Freshdesk and similar systems.
var articleID = regexp.MustCompile(`(?i)/(?:faqs?|articles?|kb)/(\d+)(?:-[^/]*)?/?$`)

// idOf returns the numeric FAQ ID in a page URL, or "".
func idOf(u *url.URL) string {
	if m := articleID.FindStringSubmatch(u.Path); m != nil {
		return m[1]
	}

	query := u.Query()
	if strings.Contains(u.Path, "faq") && query.Has("id") {
		return query.Get("id")
	}
	return cmp.Or(query.Get("qid"), query.Get("faqid"), query.Get("article"))
}

// readOrigin sets an FAQ's ID and URL in the previous system.
func (t *Table) readOrigin(row sheet.Row, faq *desk.FAQ) {
	id := row.Cell("id")
	page := pageURL(row)
	if u, err := url.Parse(page); err == nil {
		id = cmp.Or(id, idOf(u))
	}

	if len(id) > desk.MaxOldFAQID || len(page) > desk.MaxOldFAQURL {
		t.Warn(row.Line, "«%.80s» gets no redirect, because its ID or URL is too long", faq.Question)
		return
	}
	faq.OldID = id
	faq.OldURL = page
}

// HadOldName reports whether name was an FAQ's ID, or the last element of its URL, in the previous system.
func HadOldName(faq *desk.FAQ, name string) bool {
	if strings.EqualFold(faq.OldID, name) {
		return name != ""
	}

	u, err := url.Parse(faq.OldURL)
	if err != nil || faq.OldURL == "" {
		return false
	}
	return idOf(u) == name || (u.RawQuery == "" && strings.EqualFold(path.Base(u.Path), name))
}

// OldNameKey returns the same key for names that differ only in case.
func OldNameKey(name string) string { return strings.ToLower(strings.ToUpper(name)) }

// OldNameKeys returns the distinct keys of all names for which HadOldName can be true.
func OldNameKeys(faq *desk.FAQ) []string {
	names := []string{faq.OldID}
	if u, err := url.Parse(faq.OldURL); err == nil && faq.OldURL != "" {
		names = append(names, idOf(u), path.Base(u.Path))
	}

	for i, name := range names {
		names[i] = OldNameKey(name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WriteRedirects writes a CSV that maps the old URLs of published FAQs to their pages under base.
func WriteRedirects(w io.Writer, faqs []desk.FAQ, base string) error {
	rows := [][]string{{"old_url", "new_url", "old_id"}}
	for _, faq := range faqs {
		if faq.State == desk.FAQPublished && faq.OldID+faq.OldURL != "" {
			page := strings.TrimSuffix(base, "/") + PagePath + faq.Slug
			rows = append(rows, []string{sheet.EscapeFormulas(faq.OldURL), page, sheet.EscapeFormulas(faq.OldID)})
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}

// Links resolves the previous system's URLs to FAQs.
type Links struct {
	targets map[string]*desk.FAQ // by pageKey, and by idKey
	hosts   map[string]bool
}

// NewLinks indexes FAQs by their old IDs and URLs. Later FAQs take precedence.
func NewLinks(faqs []*desk.FAQ) *Links {
	l := &Links{targets: map[string]*desk.FAQ{}, hosts: map[string]bool{}}
	for _, faq := range faqs {
		u, err := url.Parse(faq.OldURL)
		if err != nil {
			continue
		}

		if u.Host != "" {
			l.hosts[hostOf(u)] = true
			l.targets[pageKey(u)] = faq
		}
		if id := cmp.Or(idOf(u), faq.OldID); id != "" {
			l.targets[idKey(hostOf(u), id)] = faq
		}
	}
	return l
}

func hostOf(u *url.URL) string     { return strings.TrimPrefix(strings.ToLower(u.Hostname()), "www.") }
func idKey(host, id string) string { return host + " " + id }

// pageKey identifies a page regardless of scheme, case, fragment, trailing slash and tracking parameters.
func pageKey(u *url.URL) string {
	query := u.Query()
	for name := range query {
		if strings.HasPrefix(name, "utm_") {
			query.Del(name)
		}
	}
	return hostOf(u) + strings.ToLower(strings.TrimRight(u.Path, "/")) + "?" + query.Encode()
}

// OldPage identifies an FAQ's page in the previous system, however its URL is written. It returns ""
// if the FAQ has no old URL.
func OldPage(faq *desk.FAQ) string {
	u, err := url.Parse(faq.OldURL)
	if err != nil || faq.OldURL == "" {
		return faq.OldURL
	}

	// Some systems append the title to the ID, so the URL changes with the question.
	if m := articleID.FindStringSubmatchIndex(u.Path); m != nil {
		u.Path = u.Path[:m[3]]
	}
	return pageKey(u)
}

// minGlobalID is the length from which an ID identifies an FAQ whose old host is unknown.
const minGlobalID = 5

func (l *Links) find(u *url.URL) *desk.FAQ {
	id := idOf(u)
	faq := cmp.Or(l.targets[pageKey(u)], l.targets[idKey(hostOf(u), id)])
	if faq == nil && len(id) >= minGlobalID {
		return l.targets[idKey("", id)]
	}
	return faq
}

// linkPattern matches, in this order: an inline link or image (groups 1 to 3: opening, destination,
// rest), a reference definition (4 and 5), an autolink (6) and a bare URL (7). A link's text may
// hold an image.
var linkPattern = regexp.MustCompile(`(!?\[(?:\\.|!\[[^\]]*\]\([^)]*\)|[^\[\]\\])*\]\()` + destination + `((?:\s+"[^"\n]*")?\))` +
	`|(?m:^)( {0,3}\[[^\]\n]+\]: *)(\S+)` +
	`|<(https?://[^\s<>]+)>` +
	`|(` + richtext.URLPattern + `)|` + escapedMark)

// escapedMark is matched only to be skipped, so that the link in \![a](b) is not read as an image.
const escapedMark = `\\[\\!]`

const destination = `<?((?:\\.|[^\s()<>]|\([^\s()<>]*\))+)>?`

var (
	picturePattern = regexp.MustCompile(`(!\[(?:\\.|[^\[\]\\])*\]\()` + destination + `(?:\s+"[^"\n]*")?\)|` + escapedMark)
	markupPattern  = regexp.MustCompile("[\\\\\\[\\]*_`<]")
	entityPattern  = regexp.MustCompile(`&#?\w+;`)
)

func unescapeURL(markdown string) string {
	return entityPattern.ReplaceAllStringFunc(strings.ReplaceAll(markdown, `\`, ""), html.UnescapeString)
}

// Rewrite returns an FAQ's answer with its links to other imported FAQs pointing to their new pages.
// remaining lists the other links to the previous system.
func (l *Links) Rewrite(faq *desk.FAQ) (answer string, remaining []string) {
	if !strings.Contains(faq.Answer, "]") && !strings.Contains(faq.Answer, "://") { // it has no link
		return faq.Answer, nil
	}

	base, err := url.Parse(faq.OldURL)
	if err != nil {
		base = &url.URL{}
	}

	answer = linkPattern.ReplaceAllStringFunc(faq.Answer, func(match string) string {
		m := linkPattern.FindStringSubmatch(match)
		bare := strings.TrimRight(m[7], "*.") // without the end of an emphasis
		link := unescapeURL(m[2] + m[5] + m[6] + bare)
		u, err := base.Parse(link)
		if err != nil || link == "" || match[0] == '!' || strings.HasPrefix(link, "#") {
			return match
		}

		target := l.find(u)
		if target == nil {
			if l.hosts[hostOf(u)] {
				remaining = append(remaining, link)
			}
			return match
		}

		page, title := newLink(target)
		showsURL := u.Host != "" && !strings.Contains(m[1], "![") && strings.Contains(strings.ToLower(m[1]), hostOf(u))
		switch {
		case m[4] != "":
			return m[4] + page
		case m[1] != "" && !showsURL:
			return m[1] + page + m[3]
		}
		return "[" + markupPattern.ReplaceAllString(title, `\$0`) + "](" + page + ")" + m[7][len(bare):]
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

// ReplaceRemotePictures calls stored with the URL of each image that an answer loads from another
// site. If it returns a file ID, the answer uses that file instead.
func ReplaceRemotePictures(answer string, stored func(url string) (id string)) string {
	return picturePattern.ReplaceAllStringFunc(answer, func(match string) string {
		m := picturePattern.FindStringSubmatch(match)
		u, err := url.Parse(unescapeURL(m[2]))
		if err != nil || (u.Scheme != "http" && u.Scheme != "https") {
			return match
		}

		if id := stored(u.String()); id != "" {
			return m[1] + desk.PictureScheme + id + ")"
		}
		return match
	})
}
