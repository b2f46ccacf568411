// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"regexp"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// faqCounts counts views of FAQs and searches without a result. They are committed once a minute,
// not at every visit. Counts that were not committed when a node dies are lost, which is acceptable
// for statistics.
type faqCounts struct {
	mu     sync.Mutex
	views  map[string]uint64
	misses []desk.Command
}

const (
	countsInterval = time.Minute
	maxCounted     = 200 // limit on distinct FAQs, and on misses, per commit interval
)

func (c *faqCounts) addView(slug string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.views == nil {
		c.views = make(map[string]uint64)
	}
	if _, ok := c.views[slug]; ok || len(c.views) < maxCounted {
		c.views[slug]++
	}
}

var (
	crawlerName = regexp.MustCompile(`(?i)crawler|spider|bot([^a-z]|$)`)

	// Android browsers name the phone's make, which may end in "bot". A crawler that poses as a phone
	// adds a version, a URL or "compatible".
	androidCrawlerName = regexp.MustCompile(`(?i)crawler|spider|bot/\d|bot.*https?:|compatible.*bot`)
)

// isCrawler reports whether a User-Agent calls itself a bot, crawler or spider.
func isCrawler(userAgent string) bool {
	if strings.Contains(userAgent, "Android") {
		return androidCrawlerName.MatchString(userAgent)
	}
	return crawlerName.MatchString(userAgent)
}

// addMiss records a search without results, unless it may contain personal data. library is "" for
// desk-wide pages.
func (c *faqCounts) addMiss(query, library string, at time.Time) {
	query = cleanLine(query)
	if utf8.RuneCountInString(query) < 3 || utf8.RuneCountInString(query) > 120 || looksPersonal(query) {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	if len(c.misses) < maxCounted {
		c.misses = append(c.misses, &desk.CountFAQMiss{Query: query, Library: library, At: desk.TimeOf(at)})
	}
}

// looksPersonal reports whether a text contains an e-mail address or a long number.
func looksPersonal(s string) bool {
	run := 0
	for _, r := range s {
		if unicode.IsDigit(r) {
			run++
		} else if !strings.ContainsRune(" -/.", r) {
			run = 0
		}
		if run >= 6 || r == '@' {
			return true
		}
	}

	return false
}

// drain resets the counts and returns the commands that commit them.
func (c *faqCounts) drain() (all []desk.Command) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for slug, n := range c.views {
		all = append(all, &desk.CountFAQViews{Slug: slug, Views: n})
	}

	all = append(all, c.misses...)
	c.views = nil
	c.misses = nil
	return all
}

var faqCountsJob = lifetime.Job{
	Name:   "FAQ statistics",
	Impact: "FAQ views and failed searches are not being counted.",
}

// runFAQCounts commits the counts once a minute until ctx ends.
func (s *Service) runFAQCounts(ctx context.Context) {
	for lifetime.Sleep(ctx, countsInterval) {
		s.commitFAQCounts(ctx)
	}
}

// commitFAQCounts commits the counts. Those that are refused are dropped.
func (s *Service) commitFAQCounts(ctx context.Context) {
	var failed lifetime.ItemErrors
	for _, c := range s.faqCounts.drain() {
		_, err := s.commit(ctx, desk.NodeActor(s.cfg.Node), desk.IdempotencyKey{}, c)
		if desk.IsOutcomeUnknown(err) {
			failed.Add(err)
		} else if err != nil {
			s.log.DebugContext(ctx, "failed to save FAQ count", "command", desk.CommandName(c), "err", err)
		}
	}
	faqCountsJob.Report(ctx, s.log, failed.Err())
}
