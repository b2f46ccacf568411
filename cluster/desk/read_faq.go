// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"errors"
	"slices"
	"strings"
)

// canReadFAQ reports whether the actor may read an FAQ. A library's drafts are for its own staff.
func (r Reader) canReadFAQ(faq *FAQ) bool {
	switch {
	case faq.State == FAQPublished:
		return true
	case faq.State == FAQStaffOnly:
		return !faq.hiddenFrom(r.src, *r.who)
	case !Can(*r.who, ReadDirectory, AccessObject{}):
		return false
	case faq.Library == "", r.who.Kind != StaffKind:
		return true
	}
	return faq.For(r.FAQLibraries(0)) || r.WritesFAQs(faq.Library)
}

// FAQLibrary returns the library whose FAQ has a slug, even if that is a draft that the actor may
// not read: all libraries share one namespace of slugs. Another library's staff-only FAQ does not
// count; see vacateSlug. Staff only.
func (r Reader) FAQLibrary(slug string) (library string, exists bool) {
	faq, err := readOneAuthorized[FAQ](r, ReadDirectory, faqKey(slug), FieldFAQ)
	if err != nil || faq.hiddenFrom(r.src, *r.who) {
		return "", false
	}
	return faq.Library, true
}

// FAQs lists all FAQs, sorted by slug. Only staff get unpublished ones.
func (r Reader) FAQs() []*FAQ { return r.FAQsAfter("", 0) }

// FAQsAfter lists up to limit FAQs after a slug, sorted by slug; "" = from the beginning.
func (r Reader) FAQsAfter(slug string, limit int) []*FAQ {
	found := scan[FAQ](r.src, Range{After: string(faqKey(slug)), Limit: limit})
	return slices.DeleteFunc(found, func(faq *FAQ) bool { return !r.canReadFAQ(faq) })
}

// FAQ returns an FAQ by its slug.
func (r Reader) FAQ(slug string) (*FAQ, error) {
	faq, err := readOne[FAQ](r, faqKey(slug), FieldFAQ)
	if err == nil && !r.canReadFAQ(faq) {
		return nil, refuseField(NotFound, FieldFAQ)
	}
	return faq, err
}

// FAQMisses lists searches that found no good FAQ, most frequent first. Admins get all of them,
// leads those on their own library's pages, and other staff none.
func (r Reader) FAQMisses(limit int) []*FAQMiss {
	libraries := slices.DeleteFunc(append(r.FAQLibraries(0), ""), func(library string) bool {
		return !mayReadMiss(r.src, *r.who, []string{library})
	})
	found := slices.DeleteFunc(scanAuthorized[FAQMiss](r, ReadDirectory, Range{}), func(m *FAQMiss) bool {
		return !overlap(missScopes(m.Libraries), libraries)
	})

	slices.SortFunc(found, func(a, b *FAQMiss) int {
		return -cmp.Or(cmp.Compare(a.Count, b.Count), cmp.Compare(a.Last, b.Last))
	})

	if limit > 0 {
		found = firstN(found, limit)
	}
	return found
}

// SavedReplies lists the saved replies that an account can use, sorted by name. If names collide, the
// account's own reply wins over its library's, which wins over the desk-wide one. An empty account
// lists only desk-wide replies. Each owner has at most MaxSavedReplies.
func (r Reader) SavedReplies(account string) ([]*SavedReply, error) {
	action := OwnAccount
	if account == "" {
		action = ReadDirectory
	}
	if err := r.authorize(action, AccessObject{Owner: account}); err != nil {
		return nil, err
	}
	if account == "" {
		return scan[SavedReply](r.src, Range{Prefix: string(key("").word(""))}), nil
	}

	all, err := r.LibrariesOf(account)
	if err != nil && !errors.Is(err, &Error{Code: NotFound}) {
		return nil, err
	}

	var libraries []string
	for _, l := range all {
		libraries = append(libraries, l.ID)
	}
	return r.savedReplies(account, libraries, ""), nil
}

// SavedRepliesFor is like Canned for the actor, but uses the library of a chat or ticket instead of the
// actor's own.
func (r Reader) SavedRepliesFor(number uint64) ([]*SavedReply, error) {
	if department := r.departmentOf(number); department == "" || department == PracticeDepartment {
		return r.SavedReplies(r.who.ID)
	}
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, err
	}
	return r.savedReplies(r.who.ID, r.FAQLibraries(number), ""), nil
}

// HoldingCandidates is like SavedRepliesFor, but returns only the replies whose names start with that of
// a holding reply, which includes its translations. It runs for every staff message, so its cost
// does not depend on the number of other replies.
func (r Reader) HoldingCandidates(number uint64) ([]*SavedReply, error) {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, err
	}
	if r.departmentOf(number) == PracticeDepartment {
		number = 0 // the actor's own libraries
	}

	libraries := r.FAQLibraries(number)
	owners := []string{r.who.ID, ""}
	for _, library := range libraries {
		owners = append(owners, sharedSavedReplyOwner(library))
	}

	var names []string
	for _, owner := range owners {
		for _, savedReply := range scan[SavedReply](r.src, Range{Index: byHolding, Prefix: string(key("").word(owner))}) {
			names = append(names, savedReply.Name)
		}
	}
	slices.Sort(names)

	var found []*SavedReply
	prefix := ""
	for _, name := range names {
		if prefix == "" || !strings.HasPrefix(name, prefix) {
			prefix = name
			found = append(found, r.savedReplies(r.who.ID, libraries, prefix)...)
		}
	}
	return found, nil
}

// LibrarySavedReplies lists a library's saved replies, for its leads.
func (r Reader) LibrarySavedReplies(library string) ([]*SavedReply, error) {
	if err := r.authorize(WriteSavedReplies, savedReplyObject(r.src, sharedSavedReplyOwner(library))); err != nil {
		return nil, err
	}
	return scan[SavedReply](r.src, Range{Prefix: string(key("").word(sharedSavedReplyOwner(library)))}), nil
}

// savedReplies merges the saved replies of an account, the libraries and the desk, in that order of
// precedence. It reads only those whose names start with prefix.
func (r Reader) savedReplies(account string, libraries []string, prefix string) []*SavedReply {
	own := scan[SavedReply](r.src, Range{Prefix: string(key("").word(account)) + prefix})
	for _, library := range append(libraries, "") {
		shared := Range{Prefix: string(key("").word(sharedSavedReplyOwner(library))) + prefix}
		for _, savedReply := range scan[SavedReply](r.src, shared) {
			if !slices.ContainsFunc(own, func(o *SavedReply) bool { return o.Name == savedReply.Name }) {
				savedReply.Owner = "" // mark it as shared
				own = append(own, savedReply)
			}
		}
	}

	slices.SortFunc(own, func(a, b *SavedReply) int { return cmp.Compare(a.Name, b.Name) })
	return own
}
