// SPDX-License-Identifier: Apache-2.0

package desk

// legacyScrubEntry is scrubEntry before featureEraseAlone. It deletes the attachments of a redacted
// entry, and all of a forward that includes a message of the person's.
func (r *eraser) legacyScrubEntry(e *TicketEntry) {
	p := r.work.Person
	t := get[Ticket](r.state, ticketKey(e.Ticket))
	if t == nil {
		return
	}

	if e.What == ForwardCopy && containsAddress(e.Cc, p.Email) { // replies may quote their message
		r.enqueue(t.Number)
		return
	}
	if p.hasAddress(e.Email) || p.ownsEntry(e) {
		if m := r.mailOut(e.MailID); m != nil {
			r.eraseMail(m)
		}
		r.eraseEntry(e)
		r.erasure.Tally.Mentions++
		r.emitTicket(t, Event{Kind: TicketChanged, Value: ValueRedacted})
		return
	}

	if !r.redact(e) {
		return
	}

	files := e.blobHashes()
	r.erasure.Tally.Files += e.originalMailCount()
	e.Blob = ""
	e.BlobSize = 0
	e.Files = nil
	e.Copied = nil
	e.Variants = nil
	putRedacted(r, e)
	r.releaseFiles(files...)
	r.entryRedacted(t, e)
}

// legacyErasedWith is erasedWith before featureOwnership. It finds only direct merges in t.Links.
func legacyErasedWith(src Source, t *Ticket) (numbers []uint64) {
	if t.Erased() {
		return nil
	}
	for _, n := range t.Links {
		if part := load[Ticket](src, ticketKey(n)); part != nil && part.Merged == t.Number {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// legacyChoiceFields is choiceFields before featureCustomFields.
func (r *eraser) legacyChoiceFields(chat *Chat) (out []Field) {
	d := get[Department](r.state, departmentKey(chat.Department))
	for _, f := range chat.Fields {
		for i := 0; d != nil && i < len(d.Fields); i++ {
			if d.Fields[i].Name == f.Name && len(d.Fields[i].Choices) > 0 {
				out = append(out, f)
			}
		}
	}

	return out
}
