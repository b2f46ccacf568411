// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/wording"
)

// patch returns the fields that the file has for an existing FAQ.
func (row *faqRow) patch() faqops.Patch {
	return faqops.Patch{
		Question: &row.Question,
		Answer:   &row.Answer,
		Also:     onlyIf(row.source.HasAlso, row.Also),
		Topics:   onlyIf(row.source.HasTopics, row.Topics),
		Language: onlyIf(row.source.HasLanguage, row.Language),
		State:    onlyIf(row.source.HasState, row.State),
		OldID:    onlyIf(row.OldID != "", row.OldID),
		OldURL:   onlyIf(row.OldURL != "", row.OldURL),
	}
}

func onlyIf[T any](present bool, value T) *T {
	if !present {
		return nil
	}
	return &value
}

// mergeFAQ replaces row.FAQ with the stored FAQ as the row changes it. It returns false if the row is
// skipped.
func (p *Plan) mergeFAQ(r desk.Reader, row *faqRow) bool {
	stored := row.stored
	line := row.source.Line
	patch := row.patch()
	refusal := faqops.CheckImportedState(stored, row.State)
	changes := !faqops.SameContent(*stored, patch.Apply(*stored))

	switch {
	case row.held && stored.State == desk.FAQPublished && changes: // the new text may be restricted
		p.Skip(line, "«%.80s» stays published with its current text until its group is mapped", row.Question)
		return false
	case row.State == desk.FAQDraft && patch.State == nil && stored.State == desk.FAQPublished && changes:
		p.Warn(line, "«%.80s» stays published, with the file's text; the default of Draft applies only to new FAQs", row.Question)
	case row.State != desk.FAQPublished:
	case errors.Is(refusal, faqops.ErrStaysStaffOnly):
		p.Warn(line, "«%.80s» stays staff only; to publish it, edit it on its page", row.Question)
	case refusal != nil:
		p.Warn(line, "«%.80s» stays a draft, because staff withdrew it; to publish it, edit it on its page", row.Question)
	case stored.State == desk.FAQDraft && patch.State == nil:
		p.Warn(line, "«%.80s» stays a draft, because the file gives it no status", row.Question)
	}

	if refusal != nil {
		patch.State = nil
	}
	if conflicts(stored.OldID, row.OldID) {
		p.Warn(line, "«%.80s» (ID %s) replaces the FAQ with the ID %s, which has the same short name; "+
			"to keep both, give it another short name", row.Question, row.OldID, stored.OldID)
	}

	row.FAQ = patch.Apply(*stored)
	return true
}

// overwritten names and quotes the values of old that updated replaces.
func overwritten(old, updated *desk.FAQ) (values []string) {
	const quoteLen = 80

	for _, f := range []struct{ name, before, after string }{
		{"question", old.Question, updated.Question},
		{"answer", safelink.Unwrap(old.Answer), updated.Answer},
		{"alternative phrasings", strings.Join(old.Also, "; "), strings.Join(updated.Also, "; ")},
		{"topics", strings.Join(old.Topics, "; "), strings.Join(updated.Topics, "; ")},
		{"language", old.Language, updated.Language},
		{"status", string(old.State), string(updated.State)},
		{"original ID", old.OldID, updated.OldID},
		{"original URL", old.OldURL, updated.OldURL},
	} {
		if f.before != "" && f.before != f.after {
			values = append(values, f.name+" «"+wording.FirstWords(f.before, quoteLen)+"»")
		}
	}
	return values
}
