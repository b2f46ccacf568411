// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Correspondents keep their copy of what was redacted or erased, and quote it in later emails. The mail
// bridge compares those quotes with RemovedContent. This file also stores its findings.

// RemovedContent describes what redaction and erasure have taken from a ticket, and from those that were
// merged with it or split from it.
type RemovedContent struct {
	Any      bool     // text, a file or an original email was removed
	Files    bool     // an email lost an attachment
	Texts    []string // the messages that have placeholders
	Subjects []string // the subjects that have placeholders
}

// RemovalPlaceholders returns the texts that redaction and erasure leave in place of what they remove.
func RemovalPlaceholders() []string { return []string{redactedMask, erasedMask} }

func lacksPlaceholder(text string) bool {
	return !slices.ContainsFunc(RemovalPlaceholders(), func(p string) bool { return strings.Contains(text, p) })
}

// RemovedContent returns the removals from the given tickets. Only nodes may call it.
func (r Reader) RemovedContent(tickets ...*Ticket) (out RemovedContent, err error) {
	if err := r.authorize(NodeOperations, AccessObject{}); err != nil {
		return out, err
	}
	return removalsFrom(r.src, tickets...), nil
}

func removalsFrom(src ReadTx, tickets ...*Ticket) (out RemovedContent) {
	for _, t := range tickets {
		for _, related := range relatedTickets(src, t) {
			out.add(related, withText(src, scan[TicketEntry](src, Range{Prefix: string(related.key())})))
			for m := range each[ChatMessage](src, Range{Prefix: string(chatKey(related.Chat))}) {
				if m.From == FromPatron && m.Redacted && m.Number > 1 { // replies quote it, though it is no entry
					out.Texts = append(out.Texts, m.Text)
				}
			}
		}
	}

	out.Texts = slices.DeleteFunc(out.Texts, lacksPlaceholder)
	out.Subjects = slices.DeleteFunc(out.Subjects, lacksPlaceholder)
	out.Any = out.Any || len(out.Texts)+len(out.Subjects) > 0
	return out
}

func (x *RemovedContent) add(t *Ticket, entries []*TicketEntry) {
	if len(entries) == 0 || entries[0].Blob == "" || entries[0].Subject != t.Subject {
		x.Subjects = append(x.Subjects, t.Subject)
	}

	for _, e := range entries {
		neverEmailed := e.Kind == EntryNote && e.Email == ""
		if neverEmailed || e.Blob != "" { // with its original intact, the sender typed any placeholder
			continue
		}

		x.Any = x.Any || e.OriginalGone
		x.Files = x.Files || slices.Contains(e.Files, MailFile{Name: redactedMask})
		x.Texts = append(x.Texts, e.FullText())
		x.Subjects = append(x.Subjects, e.Subject)
	}
}

// settleRedactedQuote discards the original of a newly filed email that quotes a ticket with removals.
// If that would lose something, or would not be enough, it flags the entry. before is the last event
// before the email was filed.
func (s *state) settleRedactedQuote(x *IngestMail, before uint64) {
	if !isHexHash(x.Blob) {
		return
	}

	for _, e := range entriesWithFile(s.tx, x.Blob) {
		if e.Seq <= before {
			continue
		}

		storedWhole := !x.Truncated && len(x.Problems) == 0 && x.RemotePictures == 0 && !x.CharsetAssumed
		quoteRemains := x.QuotesRedacted && (!storedWhole || slices.ContainsFunc(x.Files, MailFile.isContainer))
		redactedMeanwhile := x.ThreadSeq != 0 && redactedSince(s.tx, e.Ticket, x.ThreadSeq)
		if quoteRemains || redactedMeanwhile || x.mayRestoreErased(s.tx, e) {
			e.MayRepeat = true
			put(s, e)
		}

		if x.QuoteMasked {
			e.QuoteMasked = true
			e.MayRepeat = e.MayRepeat || !x.QuotesRedacted // its original is kept
			put(s, e)
		}

		if x.QuotesRedacted && storedWhole {
			s.discardOriginal(e)
		}
		if len(e.Saved) > 0 {
			s.emit(Event{Kind: ContentRemoved}) // prompts the bridge to save the attachments
		}
	}
}
