// SPDX-License-Identifier: Apache-2.0

package desk

// unimportAtOnce is how many conversations one ContinueUndo removes, so that it doesn't hold up other commands.
const unimportAtOnce = 25

// UndoImport starts to undo an import, within a day. An import that hasn't started is deleted.
type UndoImport struct{ ID string }

func (x *UndoImport) apply(s *state) (Reply, error) {
	if err := s.authorize(ImportRecords, Object{}); err != nil {
		return Reply{}, err
	}
	i := s.ownImport(x.ID)
	switch {
	case i == nil, i.State == ImportDone && i.Until <= s.now:
		return Reply{}, refuseField(NotFound, "import")
	case i.State == ImportUndoing:
		return Reply{}, nil
	case i.Count == 0:
		remove(s, i)
		s.releaseFiles(i.File)
		return Reply{}, nil
	}
	s.auditChange("earlier " + string(i.Kind))
	i.State, i.Passed = ImportUndoing, 0
	s.noteStarter(i)
	return s.endImport(i), nil
}

// ContinueUndo removes some conversations of an import that is being undone: the reply's Value is "more" while there are others.
// Conversations that somebody has worked on since stay, and so do those in departments for which the person who undoes the import
// has no rights.
type ContinueUndo struct{ ID string }

func (x *ContinueUndo) apply(s *state) (Reply, error) {
	i := get[Import](s, importKey(x.ID))
	if i == nil || i.State != ImportUndoing {
		return Reply{}, refuseField(NotFound, "import")
	}
	for n := 0; n < unimportAtOnce && i.Passed < i.Count; n++ {
		number := i.First + i.Passed
		if i.Kind == ImportedTickets {
			s.removeImportedTicket(i, number)
		} else {
			s.removeImportedChat(i, number)
		}
		i.Passed++
	}
	if i.Passed < i.Count {
		put(s, i)
		return Reply{Value: "more"}, nil
	}
	if i.Done == 0 {
		remove(s, i)
	} else { // the numbers of what is left are still its own
		i.State = ImportDone
		if i.Whole || s.meta.Level < level4 { // an administrator can still take back what others may not
			i.Until = s.now
		}
		put(s, i)
	}
	return s.emitTo(importsFollower, Event{Kind: ImportChanged, Staff: i.By, Value: i.ID, N: 1}), nil
}

func (s *state) mayUndoIn(i *Import, department string) bool {
	d := get[Department](s, departmentKey(department))
	return d == nil || s.mayImportInto(i, d)
}

// removeImportedChat removes an imported chat, unless somebody has written in it or it has a ticket.
func (s *state) removeImportedChat(i *Import, number uint64) {
	chat := get[Chat](s, chatKey(number))
	if chat == nil || !s.mayUndoIn(i, chat.Department) {
		return
	}
	lines := find[Line](s, Range{Prefix: string(chatKey(number))})
	t := ticketOf(s.tx, number)
	if t != nil || s.urgent(number) != nil || len(lines) == 0 || lines[len(lines)-1].At > i.At {
		return
	}
	for _, l := range lines {
		remove(s, l)
	}
	remove(s, chat)
	i.Done--
	s.emit(Event{Kind: ConversationGone, Chat: number, Department: chat.Department, Ref: lines[0].Seq, N: uint64(len(lines))})
}

// removeImportedTicket removes an imported ticket, unless somebody has changed it.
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
	remove(s, t)
	i.Done--
	s.emit(Event{Kind: ConversationGone, Ticket: number, Department: t.Department, Ref: entries[0].Seq, N: uint64(len(entries))})
}
