// SPDX-License-Identifier: Apache-2.0

package search

import (
	"hash/maphash"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/search/faq"
)

// replies searches canned replies. Each account has its own, beside those of everybody, so that each has an index: made when it is asked
// for, and again when the replies differ.
type replies struct {
	mu      sync.Mutex
	indexes map[string]*replyIndex
}

// replyIndex is the index of the canned replies that one account can send.
type replyIndex struct {
	of    uint64 // a hash of the replies
	index *faq.Index
}

const (
	maxReplyIndexes = 200 // as many accounts have one at a time
	maxReplyText    = 500 // bytes of a reply that are searched
)

var replySeed = maphash.MakeSeed()

// propose lists the canned replies that an account has for a chat or ticket, and that fit a question.
func (p *replies) propose(r desk.Reader, account string, number uint64, faqs *FAQs, question string) (out []desk.Proposal, err error) {
	all, err := r.CannedFor(number)
	if desk.IgnoreHidden(err) != nil || len(all) == 0 {
		return nil, desk.IgnoreHidden(err)
	}
	for _, m := range faqs.search(p.index(account, all, faqs), question, faq.Options{}).Matches {
		if m.Confidence < minFit(faq.Possible, len(out)) {
			continue
		}
		for _, k := range all {
			if k.Name == m.ID {
				out = append(out, desk.Proposal{Kind: desk.ProposedReply, Title: k.Name, Text: k.Text, Fit: m.Confidence})
			}
		}
	}
	return out, nil
}

func (p *replies) index(account string, all []*desk.Canned, faqs *FAQs) *faq.Index {
	var h maphash.Hash
	h.SetSeed(replySeed)
	entries := make([]faq.Entry, len(all))
	for i, k := range all {
		_, _ = h.WriteString(k.Name + "\x00" + k.Text + "\x00")
		entries[i] = faq.Entry{ID: k.Name, Question: k.Name, Answer: desk.CutBytes(k.Text, maxReplyText)}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if x := p.indexes[account]; x != nil && x.of == h.Sum64() {
		return x.index
	}
	if len(p.indexes) >= maxReplyIndexes {
		clear(p.indexes)
	}
	x := &replyIndex{h.Sum64(), faq.New(entries, faqs.languages)}
	p.indexes[account] = x
	return x.index
}
