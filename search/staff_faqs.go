// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"hash/maphash"
	"slices"
	"strings"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/search/faq"
)

// staffFAQCache holds one search for each set of staff-only FAQs that readers may see. Those FAQs are
// in no shared index, where their words would affect other readers' ranking and spelling corrections.
type staffFAQCache struct {
	mu       sync.Mutex
	searches map[uint64]*FAQs // by a hash of the content
}

const maxStaffFAQSearches = 64

var staffFAQSeed = maphash.MakeSeed()

// get returns a search over all, with the languages and synonyms of the public one.
func (c *staffFAQCache) get(all []*desk.FAQ, public *FAQs) *FAQs {
	var h maphash.Hash
	h.SetSeed(staffFAQSeed)
	entries := make([]faq.Entry, len(all))
	for i, q := range all {
		_, _ = h.WriteString(q.Slug + "\x00" + q.Language + "\x00" + searchableText(q) + "\x00")
		entries[i] = faq.Entry{ID: q.Slug, Question: q.Question, Also: q.Also, Answer: q.Answer, Language: q.Language}
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	if c.searches == nil || len(c.searches) > maxStaffFAQSearches {
		c.searches = map[uint64]*FAQs{}
	}

	search := c.searches[h.Sum64()]
	if search == nil {
		search = NewFAQs(public.plain)
		search.Set(entries)
		c.searches[h.Sum64()] = search
	}
	search.synonyms.Store(public.synonyms.Load())
	return search
}

// clear drops all searches, so that the text of a changed or deleted FAQ does not stay in memory.
func (c *staffFAQCache) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.searches = nil
}

func searchableText(q *desk.FAQ) string {
	return strings.Join(append([]string{q.Question, q.Answer}, q.Also...), "\n")
}

// StaffFAQs searches the staff-only FAQs that actor may read. If number is not 0, they must also
// apply to the library of that chat or ticket.
func (f *Searcher) StaffFAQs(ctx context.Context, actor desk.Actor, number uint64, text string) ([]desk.FAQHit, error) {
	return desk.Get(ctx, f.store, actor, func(r desk.Reader) []desk.FAQHit { return f.staffFAQs(r, number, text) })
}

// staffFAQs returns the staff-only FAQs that may answer text, or that contain all of its words.
func (f *Searcher) staffFAQs(r desk.Reader, number uint64, text string) (hits []desk.FAQHit) {
	all := r.StaffFAQs()
	if len(all) == 0 {
		return nil
	}

	libraries := r.FAQLibraries(number)
	all = slices.DeleteFunc(all, func(q *desk.FAQ) bool { return !q.For(libraries) })
	words := strings.Fields(strings.ToLower(text))
	search := f.follower.staffFAQs.get(all, f.follower.faqs)

	for _, hit := range search.Answer(text, FAQOptions{Limit: maxFAQs, Libraries: libraries}).Hits {
		q := all[slices.IndexFunc(all, func(q *desk.FAQ) bool { return q.Slug == hit.Slug })]
		content := strings.ToLower(searchableText(q))
		literal := !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(content, w) })
		if literal || hit.Score >= faq.Possible {
			hit.StaffOnly = true
			hit.Likely = hit.Likely || literal
			hits = append(hits, hit)
		}
	}
	return hits
}

// proposeStaffFAQs suggests staff-only FAQs without their answers, so that no client can insert one
// into a reply.
func (f *Searcher) proposeStaffFAQs(r desk.Reader, number uint64, question string) (out []desk.SuggestedAnswer) {
	for _, hit := range f.staffFAQs(r, number, question) {
		out = append(out, desk.SuggestedAnswer{Kind: desk.SuggestedStaffFAQ, Title: hit.Question.Text, Slug: hit.Slug, Fit: hit.Score})
	}
	return out
}
