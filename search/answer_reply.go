// SPDX-License-Identifier: Apache-2.0

package search

import (
	"hash/maphash"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/search/faq"
)

// replyCache holds one index of saved replies per account, since accounts have personal replies as
// well as shared ones. An index is built on first use and rebuilt when the replies change.
type replyCache struct {
	mu      sync.Mutex
	indexes map[string]*replyIndex
}

// replyIndex indexes the saved replies available to one account.
type replyIndex struct {
	hash  uint64 // detects changes to the replies
	index *faq.Index
}

const (
	maxReplyIndexes = 200 // cache size, in accounts
	maxReplyText    = 500 // bytes of each reply that are indexed
)

var replySeed = maphash.MakeSeed()

// propose returns the saved replies that match a question, among those the account can use in the
// given chat or ticket.
func (c *replyCache) propose(
	r desk.Reader, account string, number uint64, faqs *FAQs, question string,
) (out []desk.SuggestedAnswer, err error) {
	all, err := r.SavedRepliesFor(number)
	if desk.IgnoreHidden(err) != nil || len(all) == 0 {
		return nil, desk.IgnoreHidden(err)
	}

	for _, m := range faqs.search(c.index(account, all, faqs), question, faq.Options{}).Matches {
		if m.Confidence < confidenceThreshold(faq.Possible, len(out)) {
			continue
		}
		for _, reply := range all {
			if reply.Name == m.ID {
				out = append(out, desk.SuggestedAnswer{
					Kind:  desk.SuggestedSavedReply,
					Title: reply.Name,
					Text:  reply.Text,
					Fit:   m.Confidence,
				})
			}
		}
	}

	return out, nil
}

func (c *replyCache) index(account string, all []*desk.SavedReply, faqs *FAQs) *faq.Index {
	var h maphash.Hash
	h.SetSeed(replySeed)
	entries := make([]faq.Entry, len(all))
	for i, reply := range all {
		_, _ = h.WriteString(reply.Name + "\x00" + reply.Text + "\x00")
		entries[i] = faq.Entry{ID: reply.Name, Question: reply.Name, Answer: desk.CutBytes(reply.Text, maxReplyText)}
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	if x := c.indexes[account]; x != nil && x.hash == h.Sum64() {
		return x.index
	}
	if len(c.indexes) >= maxReplyIndexes {
		clear(c.indexes)
	}

	x := &replyIndex{h.Sum64(), faq.New(entries, faqs.languages)}
	c.indexes[account] = x
	return x.index
}
