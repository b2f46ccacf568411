// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
	"refdesk/search/query"
)

// ratedKey holds desk.Chat.RatingDepartment.
const ratedKey = "rated-in"

// commentDoc returns the document for the comment on a chat's rating. The comment is not in the
// chat's own document, because fewer people may see it.
func commentDoc(chat *desk.Chat) Doc {
	d := chatMetadata(chat)
	d.ID = commentID(chat.Number)
	d.Kind = ChatMessage
	d.Time = chat.Opened.Std()
	d.Text = chat.Comment
	d.Role = desk.FoundInRating
	d.author.role = d.Role
	return d
}

// ratedDepartments returns Options.ratedIn for an actor.
func ratedDepartments(r desk.Reader, actor desk.Actor) []string {
	if actor.Kind == desk.NodeKind || actor.Kind == desk.AdminKind {
		return nil
	}

	out := []string{}
	for _, d := range r.DepartmentNames() {
		if r.CanSeeStaffStats(d.ID) {
			out = append(out, d.ID)
		}
	}
	return out
}

// ratingRemarks explains why a rating filter matches nothing, if the user may see no ratings.
func ratingRemarks(q query.Query, opts Options) []string {
	seesNone := opts.ratedIn != nil && len(opts.ratedIn) == 0
	if !seesNone || !filtersByRating(q) {
		return nil
	}
	return []string{"Only a department’s leads can search by rating, and only if an admin has enabled per-person statistics."}
}

func filtersByRating(q query.Query) bool {
	isRating := func(f query.Filter) bool { return f.Key == query.Rating || (f.Key == query.Has && f.Value == "rating") }
	return slices.ContainsFunc(q.Filters, isRating) || slices.ContainsFunc(q.AnyOf, filtersByRating)
}

func (o Options) hidesComments() bool { return o.messagesOnly || o.ratedIn != nil }

// withVisibleRating returns those of docs whose rating the user may see. The others count as unrated.
func (s *searcher) withVisibleRating(sg *segmentReader, docs *roaring.Bitmap) *roaring.Bitmap {
	if s.opts.ratedIn == nil {
		return docs
	}
	return roaring.And(docs, sg.docsWithValue(ratedKey, s.opts.ratedIn...))
}

// hiddenComments returns the rating comments that must have no effect on the results.
func (s *searcher) hiddenComments(sg *segmentReader) *roaring.Bitmap {
	comments := sg.docsWithValue("role", desk.FoundInRating)
	if s.opts.messagesOnly {
		return comments
	}
	return roaring.AndNot(comments, s.withVisibleRating(sg, comments))
}

// visibleWithAll is docsWithAll without hidden comments. Otherwise excluding a word would reveal
// which chats have it in their comment.
func (s *searcher) visibleWithAll(words []*concept, sg *segmentReader) *roaring.Bitmap {
	return roaring.AndNot(docsWithAll(words, sg.index), s.hiddenComments(sg))
}
