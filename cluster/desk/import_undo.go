// SPDX-License-Identifier: Apache-2.0

package desk

// undoConversationBatchSize is the batch size of ContinueUndo, so that it doesn't block other commands.
const undoConversationBatchSize = 25

// UndoImport starts undoing an import, up to a day after it finished. An unstarted import is
// deleted.
type UndoImport struct{ ID string }

func (x *UndoImport) apply(s *state) (Result, error) {
	i := s.ownImport(x.ID)
	if i == nil || !s.actor().mayStage(i.Kind) {
		if err := s.authorize(ImportRecords, AccessObject{}); err != nil {
			return Result{}, err
		}
	}

	switch {
	case i == nil, i.State == ImportDone && i.Until <= s.now:
		return Result{}, refuseField(NotFound, FieldImport)
	case i.State == ImportUndoing:
		return Result{}, nil
	case i.Count == 0:
		remove(s, i)
		s.releaseFiles(i.File)
		return Result{}, nil
	}

	s.auditChange("earlier " + string(i.Kind))
	i.State = ImportUndoing
	i.Passed = 0
	s.recordImportStarter(i)
	return s.endImport(i), nil
}

// ContinueUndo removes one batch of an import's conversations. The result's Value is "more" if others
// remain. It skips conversations changed, redacted or erased since the import, and departments for
// which the person who started the undo lacks permission.
type ContinueUndo struct{ ID string }

func (x *ContinueUndo) apply(s *state) (Result, error) {
	i := get[Import](s, importKey(x.ID))
	if i == nil || i.State != ImportUndoing {
		return Result{}, refuseField(NotFound, FieldImport)
	}

	for n := 0; n < undoConversationBatchSize && i.Passed < i.Count; n++ {
		number := i.First + i.Passed
		switch {
		case isErased(s.tx, number): // see erasedImport
		case loadOr(s.tx, &importOrigin{Number: number}).isRedacted():
		case i.Kind == ImportedTickets:
			s.removeImportedTicket(i, number)
		default:
			s.removeImportedChat(i, number)
		}
		i.Passed++
	}

	if i.Passed < i.Count {
		put(s, i)
		return Result{Value: ResultMore}, nil
	}

	if i.Done == 0 {
		remove(s, i)
	} else { // keep the record for the remaining conversations' number range
		i.State = ImportDone
		if i.Whole { // otherwise an admin can still undo the rest
			i.Until = s.now
		}
		put(s, i)
	}

	return s.emitTo(importsSubscriber, Event{Kind: ImportChanged, Staff: i.By, Value: i.ID, N: 1}), nil
}

func (s *state) mayUndoIn(i *Import, department string) bool {
	d := get[Department](s, departmentKey(department))
	return d == nil || s.mayImportInto(i, d)
}

// removeImportedChat removes an imported chat, unless it has new messages, has or awaits a ticket, or is urgent.
func (s *state) removeImportedChat(i *Import, number uint64) {
	chat := get[Chat](s, chatKey(number))
	if chat == nil || !s.mayUndoIn(i, chat.Department) {
		return
	}

	messages := find[ChatMessage](s, Range{Prefix: string(chatKey(number))})
	t := ticketOf(s.tx, number)
	if t != nil || s.urgent(number) != nil || len(messages) == 0 || messages[len(messages)-1].At > i.At {
		return
	}
	if get[PendingTicket](s, chatKey(number)) != nil {
		return
	}

	for _, m := range messages {
		remove(s, m)
	}

	remove(s, chat)
	s.removeOrigin(number)
	i.Done--
	s.emit(Event{
		Kind:       ConversationGone,
		Chat:       number,
		Department: chat.Department,
		Ref:        messages[0].Seq,
		N:          uint64(len(messages)),
	})
}

// removeImportedTicket removes an imported ticket, unless it has changed since the import.
func (s *state) removeImportedTicket(i *Import, number uint64) {
	t := get[Ticket](s, ticketKey(number))
	if t == nil || t.Updated > i.At || !s.mayUndoIn(i, t.Department) {
		return
	}

	entries := find[TicketEntry](s, Range{Prefix: string(ticketKey(number))})
	if len(entries) == 0 {
		return
	}

	for _, e := range entries {
		remove(s, e)
	}

	s.forgetDrafts(t)
	remove(s, t)
	s.removeOrigin(number)
	i.Done--
	s.emit(Event{
		Kind:       ConversationGone,
		Ticket:     number,
		Department: t.Department,
		Ref:        entries[0].Seq,
		N:          uint64(len(entries)),
	})
}
