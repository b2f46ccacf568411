// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// ImportUndo is how long an import can be undone.
const ImportUndo = 24 * time.Hour

// undoAtOnce is how many FAQs one UndoFAQImport restores, so that it doesn't hold up other commands.
const undoAtOnce = 200

// faqBefore is an FAQ as it was before an import changed it.
type faqBefore struct {
	Import  string
	Slug    string
	Was     FAQ  // without a Slug, the FAQ didn't exist
	Left    Time // FAQ.Updated after the import
	By      string
	Expires Time
}

func (b *faqBefore) table() Table     { return "faq-before" }
func (b *faqBefore) key() key         { return key("").word(b.Import).word(b.Slug) }
func (b *faqBefore) entries() []Entry { return expiry(b.Expires) }

// ImportFAQ creates or changes an FAQ like SetFAQ, but keeps the number of views given for a new one. It also stores the previous
// version, so that the whole import can be undone.
type ImportFAQ struct {
	Import string // id of the import; ids sort by time
	FAQ    FAQ
}

func (x *ImportFAQ) apply(s *state) (Reply, error) {
	if !plain(x.Import, 64) {
		return Reply{}, refuseField(Invalid, "import")
	}
	b := &faqBefore{Import: x.Import, Slug: x.FAQ.Slug, Left: s.now, By: s.staffActor(), Expires: s.now.Add(ImportUndo)}
	if old := get[FAQ](s, faqKey(x.FAQ.Slug)); old != nil {
		b.Was = *old
	}
	reply, err := (&SetFAQ{FAQ: x.FAQ}).apply(s)
	if err != nil {
		return reply, err
	}
	if faq := get[FAQ](s, faqKey(x.FAQ.Slug)); faq != nil && b.Was.Slug == "" && x.FAQ.Views > 0 { // how often it was read elsewhere
		faq.Views = x.FAQ.Views
		put(s, faq)
	}
	if first := get[faqBefore](s, b.key()); first != nil { // it is in the import twice
		b.Was = first.Was
	}
	put(s, b)
	return reply, nil
}

// UndoFAQImport restores FAQs as they were before an import, some at a time: the reply's Value is "more" while there are others.
// FAQs that somebody has changed since stay as they are.
type UndoFAQImport struct{ Import string }

func (x *UndoFAQImport) apply(s *state) (Reply, error) {
	if err := s.authorizeFAQs(); err != nil {
		return Reply{}, err
	}
	all := find[faqBefore](s, Range{Prefix: string(key("").word(x.Import)), Limit: undoAtOnce})
	if len(all) == 0 || s.meta.Level >= level4 && !s.actor().owns(all[0].By) {
		return Reply{}, refuseField(NotFound, "import")
	}
	var reply Reply
	for _, b := range all {
		if s.meta.Level >= level5 && !s.actor().owns(b.By) {
			return Reply{}, refuseField(NotFound, "import")
		}
		remove(s, b)
		faq := get[FAQ](s, faqKey(b.Slug))
		switch {
		case faq == nil || faq.Updated != b.Left:
			continue
		case s.meta.Level >= level5 && s.authorizeFAQs(faq.Library) != nil: // they have left that library since
			return Reply{}, refuseField(NotAllowed, "library")
		case b.Was.Slug == "":
			s.removeFAQ(faq)
		default:
			was := b.Was
			was.Up, was.Down, was.Views = faq.Up, faq.Down, faq.Views
			put(s, &was)
			s.keepPictures(faq.Answer, was.Answer)
		}
		reply = reply.and(s.faqChanged(b.Slug))
	}
	reply.Value = ""
	if scanFirst[faqBefore](s.tx, Range{Prefix: string(key("").word(x.Import))}) != nil {
		reply.Value = "more"
	}
	return reply, nil
}
