// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"bytes"
	"cmp"
	"errors"
	"reflect"
	"slices"

	"refdesk/cluster/desk"
)

const erasedAlonePromise = "Erased alone"

// erasedAlone checks that the erasure of an email address removes all of that person and nothing of
// another, and that their export had exactly what was removed.
type erasedAlone struct {
	s *simulation

	// What must be true once the current erasure has finished.
	begun     bool
	gone      []string // markers and the address
	goneFiles []string // hashes
	kept      []string // markers
	optional  []string // markers that may go or stay
}

// markersOf returns the markers in a message and in the names of its files that can be opened.
func (s *simulation) markersOf(e *desk.TicketEntry) []string {
	if e.Kind == desk.EntrySystem || e.Ref != 0 { // these only repeat other messages
		return nil
	}

	markers := markersIn(e.Text)
	for _, f := range s.reader().EntryFiles(e) {
		markers = append(markers, markersIn(f.Name)...)
	}
	return markers
}

func (p *erasedAlone) before(request desk.Request) {
	x, ok := request.Command.(*desk.Erase)
	if !ok {
		return
	}

	*p = erasedAlone{s: p.s}
	email := x.Person.Email
	if email == "" {
		return
	}

	chats, exported := p.export(email)
	p.gone = []string{email}
	for _, line := range matching[desk.Line](p.s, nil) {
		p.expect(markersIn(line.Text), slices.Contains(chats, line.Chat))
	}
	for _, e := range matching[desk.TicketEntry](p.s, nil) {
		p.expectEntry(e, email, exported[entryRef(e.Ticket, e.N)])
	}
	p.expectSubjects(email)

	// A reply to merged tickets has a copy for each patron.
	p.gone = slices.DeleteFunc(p.gone, func(marker string) bool {
		return slices.Contains(p.kept, marker) || slices.Contains(p.optional, marker)
	})
	if x.Person != (desk.Person{Email: email}) {
		p.kept = nil // a name or phone number selects more than the export
	}
}

// export returns the chats and ticket entries of a person's export.
func (p *erasedAlone) export(email string) (chats []uint64, entries map[desk.EntryRef]bool) {
	r := p.s.state.Reader(cliActor)
	chats, tickets, err := r.NumbersByEmail(email)

	entries = map[desk.EntryRef]bool{}
	for _, number := range tickets {
		_, found, readErr := r.PersonTicket(email, number)
		err = errors.Join(err, readErr)
		for _, e := range found {
			entries[entryRef(e.Ticket, e.N)] = true
		}
	}

	if err != nil {
		p.s.fail(erasedAlonePromise, "the export fails: %v", err)
	}
	return chats, entries
}

func (p *erasedAlone) expect(markers []string, gone bool) {
	if gone {
		p.gone = append(p.gone, markers...)
	} else {
		p.kept = append(p.kept, markers...)
	}
}

func (p *erasedAlone) expectEntry(e *desk.TicketEntry, email string, exported bool) {
	s := p.s
	t := s.storedTicket(cmp.Or(s.storedTicket(e.Ticket).Parent, e.Ticket))
	inOwnTicket := cmp.Or(t.Email, s.storedChat(t.Chat).Email) == email
	wrote := e.Email == email

	switch {
	case wrote && !exported:
		s.fail(erasedAlonePromise, "the export of %s lacks their message %d/%d", email, e.Ticket, e.N)
	case exported && !wrote && !inOwnTicket && (e.From != desk.FromStaff || !e.KnownTo(email)):
		s.fail(erasedAlonePromise, "the export of %s has another's message %d/%d", email, e.Ticket, e.N)
	}

	// After a merge, a reply that another patron received too may move to that patron's ticket.
	toOthers := len(e.Recipients)+len(e.Cc) > 1 || (e.CopyOf.Ticket != 0 && !hasAddress(e.Recipients, email))
	shared := e.From == desk.FromStaff && len(t.Links) > 0 && toOthers

	// A third party's message goes with the person's ticket. After a merge the export withholds it, because
	// it may be about the other patron.
	otherPatrons := matching(s, func(other *desk.Ticket) bool {
		return other.Parent == 0 && other.Email != email && s.thread(other.Number) == s.thread(t.Number) &&
			(other.Email == e.Email || hasAddress(e.Recipients, other.Email)) && other.Email != ""
	})
	withheld := inOwnTicket && !exported && len(t.Links) > 0 && len(otherPatrons) == 0

	if shared && e.CopyOf.Ticket != 0 {
		p.optional = append(p.optional, s.markersOf(e)...)
	}
	if !withheld && (!exported || !shared) {
		p.expect(s.markersOf(e), exported)
	}

	if e.Blob != "" && len(matching(s, func(o *desk.TicketEntry) bool { return o.Blob == e.Blob })) > 1 {
		return // another entry may keep the same content
	}
	if e.Blob != "" && e.KnownTo(email) {
		p.goneFiles = append(p.goneFiles, e.Blob)
	}
	for i := range e.Files {
		if wrote {
			p.goneFiles = append(p.goneFiles, e.FileSource(i).Hash)
		} else if !exported && e.KnownTo(email) && len(matching[desk.Library](s, nil)) > 1 {
			s.reached[erasedAlonePromise]++ // only the hardest case counts
		}
	}
}

// expectSubjects expects the subjects of the person's tickets to go, unless a message that was split off
// has taken one along.
func (p *erasedAlone) expectSubjects(email string) {
	tickets := matching(p.s, func(t *desk.Ticket) bool { return t.Parent == 0 })
	for _, t := range tickets {
		wasSplit := slices.ContainsFunc(tickets, func(other *desk.Ticket) bool { return other.SplitFrom != 0 && other.Subject == t.Subject })
		if t.Email == email && !wasSplit {
			p.expect(markersIn(t.Subject), true)
		}
	}
}

func (p *erasedAlone) after(o outcome) {
	if _, ok := o.Command.(*desk.Erase); ok {
		p.begun = true
	}
}

func (p *erasedAlone) check(phase) {
	if !p.begun {
		return
	}

	s := p.s
	p.begun = false
	s.saveAttachments()
	s.assertRemoved(erasedAlonePromise, p.gone)
	for _, hash := range p.goneFiles {
		if desk.FileReferenced(s.state, hash) {
			s.fail(erasedAlonePromise, "the file or original email %.8s is still stored", hash)
		}
	}

	var left []string
	for _, e := range matching[desk.TicketEntry](s, nil) {
		left = append(left, s.markersOf(e)...)
	}
	for _, line := range matching[desk.Line](s, nil) {
		left = append(left, markersIn(line.Text)...)
	}
	for _, marker := range p.kept {
		if !slices.Contains(left, marker) {
			s.fail(erasedAlonePromise, "%s was erased, but not exported", marker)
		}
	}
}

// assertRemoved fails a promise if a record has one of the words. An email that is being delivered
// keeps its content until that has ended.
func (s *simulation) assertRemoved(promise string, words []string) {
	for _, info := range desk.Tables() {
		for _, data := range s.state.Scan(info.Table, desk.Range{}) {
			i := slices.IndexFunc(words, func(word string) bool { return bytes.Contains(data, []byte(word)) })
			if i < 0 || slices.Contains(libraryTables, info.Table) {
				continue
			}

			record, _ := desk.Decode(info.Table, data) // the desk has just stored it
			if m, ok := record.(*desk.MailOut); !ok || !m.Redacted {
				s.fail(promise, "%q remains in table "+string(info.Table)+": %s", words[i], describe(reflect.ValueOf(record).Elem()))
			}
		}
	}
}
