// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// RedactTicket permanently removes a word, a message or an attachment from a ticket, together with
// its copies in original emails, quotations, forwards, drafts and the ticket's chat. Exactly one of
// Word and Entry is set. A word that doesn't occur is NotFound (Field "word").
type RedactTicket struct {
	Ticket uint64
	Word   string

	Entry    uint64 // of Ticket itself, even if that was merged
	File     uint64 // only this attachment; see EntryFile.N
	Original bool   // only the original email, which may have text that the entry omits
	Trimmed  bool   `since:"9"` // only the trimmed text, and the original email that has it

	WholeWords bool `since:"9"` // keep Word where it is a part of a longer word
	ThisTicket bool `since:"9"` // keep Word in the tickets that were merged with Ticket or split from it
}

// Redactable reports whether an entry is a message that has not been removed as a whole.
func (e *TicketEntry) Redactable() bool {
	isMessage := e.N != 0 && e.Kind != EntrySystem && e.Kind != EntryMailOut
	hasFiles := slices.ContainsFunc(e.Files, func(f MailFile) bool { return f.Size > 0 })
	return isMessage && (hasFiles || e.Trimmed != "" || (e.Text != redactedMask && e.Text != erasedMask))
}

// Redacted reports whether text was removed from the ticket's subject or from one of the entries.
func (t *Ticket) Redacted(entries []*TicketEntry) bool {
	inEntry := func(e *TicketEntry) bool { return strings.Contains(e.Text, redactedMask) }
	return strings.Contains(t.Subject, redactedMask) || slices.ContainsFunc(entries, inEntry)
}

func (x *RedactTicket) apply(s *state) (result Result, err error) {
	root, err := s.ticketOrErased(x.Ticket)
	switch {
	case err != nil:
	case root.Erased():
		err = refuseErased()
	case (x.Entry == 0) == (x.Word == ""):
		err = refuseField(Invalid, FieldEntry)
	case x.Word != "":
		result, err = x.redactWord(s)
	default:
		result, err = x.redactEntry(s)
	}
	if err != nil {
		return Result{}, err
	}

	s.markRedactedImports()
	result.Ticket = hostOf(s.tx, root).Number
	s.auditRedaction(AuditTicket, result.Ticket)
	result.Seq = s.emit(Event{Kind: ContentRemoved}).Seq
	return result, nil
}

func (x *RedactTicket) redactWord(s *state) (Result, error) {
	if !isPlainText(x.Word, 200) || strings.TrimSpace(x.Word) == "" {
		return Result{}, refuseField(Invalid, FieldWord)
	}

	word := mask.Phrase{Text: x.Word, WholeWords: x.WholeWords}
	holders := s.copyHolders(x.Ticket)

	found := false
	for _, t := range holders {
		if first := get[TicketEntry](s, entryKey(t.Number, 1)); first != nil && len(word.Find(first.FullText())) > 0 {
			s.discardOriginalsAfterSplit(t, first)
		}
		found = s.redactWordIn(t, word) || found
	}

	for _, t := range holders {
		chat := get[Chat](s, chatKey(t.Chat))
		if chat == nil {
			continue
		}
		if _, missing := (&RedactChatMessage{Word: x.Word, WholeWords: x.WholeWords}).redactIn(s, chat); missing == nil {
			s.removeFromThread(s.loadTicket(t.Number), func(*TicketEntry) bool { return true }) // any email may quote the chat
			found = true
		}
	}

	if !found {
		return Result{}, refuseField(NotFound, FieldWord)
	}
	return Result{}, nil
}

// redactionSkips reports whether the command is a redaction that is limited to another ticket. A forward
// counts as its parent.
func (s *state) redactionSkips(number uint64) bool {
	x, ok := s.env.Command.(*RedactTicket)
	return ok && x.ThisTicket && x.Word != "" && parentOrSelf(s.tx, number) != parentOrSelf(s.tx, x.Ticket)
}

func parentOrSelf(src ReadTx, ticket uint64) uint64 {
	return cmp.Or(loadOr(src, &Ticket{Number: ticket}).Parent, ticket)
}

// redactWordIn removes a word from one ticket or forward, and reports whether it occurred.
func (s *state) redactWordIn(t *Ticket, word mask.Phrase) (found bool) {
	shortened := word
	shortened.Shortened = true
	rewriter := func(in record) func(string) string {
		return func(text string) string {
			text, ok := s.redactText(in, text, shortened)
			found = found || ok
			return text
		}
	}

	t.Subject = rewriter(t)(t.Subject)
	t.Name = rewriter(t)(t.Name)
	for _, f := range s.uploadsIn(t) {
		s.rewriteWords(f, rewriter(f))
		put(s, f)
	}
	inHeaders := found // then any email may have it

	found = s.redactNames(t, t.OtherNames, word) || found
	found = s.redactFields(t, t.Department, t.Fields, word) || found
	put(s, t)

	s.changeDrafts(t, func(d *Draft) bool { return s.rewriteDraft(d, rewriter(d)) })
	if p := get[FAQProposal](s, t.key()); p != nil && s.rewriteWords(p, rewriter(p)) {
		put(s, p)
	}

	inThread := s.removeFromThread(t, func(e *TicketEntry) bool {
		rewrite := rewriter(e)
		name := e.Name
		e.Name = rewrite(name)
		return s.rewriteWords(e, rewrite) || e.Name != name || inHeaders
	})
	if found && !inThread {
		s.contentChanged(t)
	}
	return found
}

func (x *RedactTicket) redactEntry(s *state) (result Result, err error) {
	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if e == nil || e.Kind == EntrySystem || e.Kind == EntryMailOut {
		return Result{}, refuseField(NotFound, FieldEntry)
	}

	switch {
	case x.File != 0:
		files := entryFiles(s.tx, e)
		i := slices.IndexFunc(files, func(f EntryFile) bool { return f.N == x.File })
		if i < 0 {
			return Result{}, refuseField(NotFound, FieldFile)
		}
		s.redactAttachment(e, files[i])
	case x.Trimmed:
		if !e.HasTrimmedText() {
			return Result{}, refuseField(NotFound, FieldEntry)
		}
		if s.redactTrimmed(e) {
			result.Value = ResultFlagged
		}
	case x.Original:
		s.discardOriginal(e)
	default:
		result = s.dropProposalsAfter(e)
		body := messageBody(s.tx, e)
		err = s.redactMessage(e)

		flagged := err == nil && s.flagRepeats(e.Ticket, body)
		if flagged && result.Value == ResultProposalDeleted {
			result.Value = ResultFlaggedProposalDeleted
		} else if flagged {
			result.Value = ResultFlagged
		}
	}

	for _, c := range remainingCopies(s.tx, e) {
		s.contentChanged(s.loadTicket(c.Ticket))
	}
	return result, err
}

// HasTrimmedText reports whether an entry has trimmed text that was not redacted as a whole.
func (e *TicketEntry) HasTrimmedText() bool { return e.Trimmed != "" && e.Trimmed != redactedMask }

// redactTrimmed removes a message's trimmed text and its exact quotations, and reports whether messages
// with some of its words remain.
func (s *state) redactTrimmed(message *TicketEntry) (flagged bool) {
	rewrite := func(text string) string { return mask.ReplaceQuotations(text, message.Trimmed, redactedMask) }

	for _, t := range s.copyHolders(message.Ticket) {
		s.rewriteDrafts(t, rewrite)
		s.removeFromThread(t, func(e *TicketEntry) bool {
			if e.key() == message.key() {
				e.Trimmed = redactedMask
				return true
			}
			return e.At >= message.At && s.rewriteWords(e, rewrite)
		})
	}
	s.discardOriginalsAfterSplit(s.loadTicket(message.Ticket), message)

	// Trimmed text is often itself a quote, which flagRepeats would skip.
	return s.flagRepeats(message.Ticket, strings.ReplaceAll(message.Trimmed, ">", " "))
}

// redactAttachment removes a file of an entry, and the copies that staff have attached elsewhere.
func (s *state) redactAttachment(e *TicketEntry, f EntryFile) {
	s.discardOriginal(e)
	if int(f.N) <= len(e.Files) {
		s.removeMailFile(e, int(f.N-1))
		s.removeContainers(e, int(f.N-1))
	}

	for _, t := range s.copyHolders(e.Ticket) {
		for _, upload := range s.uploadsIn(t) {
			// A file has no hash of its own while it is a part of an email.
			extracted := f.source.Part != 0 && upload.Name == f.Name && upload.Size == f.Size
			if source := (FileSource{Hash: upload.Hash}); source == f.source || extracted {
				s.removeCopiedFiles(t.Number, source)
				s.removeFile(upload)
				s.contentChanged(t)
			}
		}
	}
}

// redactMessage removes the text and files of an entry, and the chat messages that it shows.
func (s *state) redactMessage(e *TicketEntry) error {
	s.redactDerivedSubjects(e)
	s.removeCopiesOf(e, redactedMask, true)
	s.redactUndoneVersions(e)
	s.redactRefusedVersions(e)

	for _, m := range messagesOfEntry(s.tx, e) {
		if _, err := (&RedactChatMessage{MessageNumber: m.Number}).redactIn(s, get[Chat](s, chatKey(m.Chat))); err != nil {
			return err
		}
	}

	for _, c := range remainingCopies(s.tx, get[TicketEntry](s, e.key())) {
		for _, f := range entryFiles(s.tx, c) {
			s.redactAttachment(c, f)
		}

		c.Text = redactedMask
		c.Trimmed = ""
		c.QuoteMasked = false
		c.Answers = PreChatSpan{}
		c.Truncated = false
		c.Files = nil
		c.Saved = nil
		s.discardOriginal(c)
	}
	return nil
}

// redactUndoneVersions empties the replies that a message's author withdrew before it. They may be
// earlier versions of it, and the thread does not show them, so staff cannot redact them separately.
func (s *state) redactUndoneVersions(message *TicketEntry) {
	for _, t := range s.copyHolders(message.Ticket) {
		for _, e := range find[TicketEntry](s, Range{Prefix: string(t.key())}) {
			if message.From == FromStaff && e.Mail == OutUndone && e.By == message.By && e.Seq < message.Seq {
				e.Text = redactedMask
				e.Trimmed = ""
				put(s, e)
				s.contentChanged(t)
			}
		}
	}
}

// redactRefusedVersions empties the notes whose text their author went on to send as a part of message.
func (s *state) redactRefusedVersions(message *TicketEntry) {
	asLines := func(text string) string { return "\n" + strings.TrimSpace(text) + "\n" }
	for _, t := range s.copyHolders(message.Ticket) {
		s.removeFromThread(t, func(e *TicketEntry) bool {
			earlier := e.becameDraftOf(message.By) && e.Seq < message.Seq
			if !earlier || !strings.Contains(asLines(message.Text), asLines(e.Text)) {
				return false
			}

			e.Text = redactedMask
			e.Trimmed = ""
			return true
		})
	}
}

// redactDerivedSubjects redacts a subject that was taken from the beginning of a message.
func (s *state) redactDerivedSubjects(message *TicketEntry) {
	subject := firstWords(messageBody(s.tx, message))
	current := s.loadTicket(message.Ticket).Subject == subject
	if !current && subject == "" {
		return
	}

	for _, t := range s.copyHolders(message.Ticket) {
		derived := current || t.SubjectFrom == message.Ticket // a forward keeps it when the ticket is renamed
		if derived && strings.TrimPrefix(t.Subject, "Fwd: ") == subject {
			s.replaceSubject(t, redactedMask)
		}

		s.rewriteDrafts(t, func(text string) string {
			if text == ForwardSubject(&Ticket{Subject: subject}) {
				return ForwardSubject(t)
			}
			return text
		})
	}
}

// replaceSubject removes a ticket's subject, which all its emails repeat.
func (s *state) replaceSubject(t *Ticket, subject string) {
	t.Subject = subject
	put(s, t)
	s.removeFromThread(t, func(e *TicketEntry) bool {
		e.Subject = ""
		e.NewSubject = false
		return true
	})
}

// dropProposalsAfter deletes the FAQ proposals that may have an edited copy of a message.
func (s *state) dropProposalsAfter(message *TicketEntry) (result Result) {
	for _, t := range s.copyHolders(message.Ticket) {
		if p := get[FAQProposal](s, t.key()); p != nil && message.At <= p.At {
			remove(s, p)
			result = Result{Value: ResultProposalDeleted, Staff: p.By}
		}
	}
	return result
}
