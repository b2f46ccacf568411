// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"bytes"
	"errors"
	"reflect"
	"slices"

	"refdesk/cluster/desk"
)

const erasedAlonePromise = "Erased alone"

// erasedAlone checks that the export and the erasure of an email address cover all of that person and
// nothing of another. The model decides what is whose.
type erasedAlone struct {
	s *simulation

	// What must be true once the current erasure has finished.
	begun     bool
	gone      []string // markers and the address
	goneFiles []string // hashes
	kept      []string // markers
	drafted   []string // markers of joint notes whose text also became a draft
}

// markersOf returns the markers in a message and in the names of its files that can be opened.
func (s *simulation) markersOf(e *desk.TicketEntry) []string {
	if e.Kind == desk.EntrySystem || e.Ref != 0 { // these only repeat other messages
		return nil
	}

	markers := markersIn(e.FullText())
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

	p.expectErasure(x.Person)
	if t := p.s.storedTicket(x.Ticket); t.Email != "" && t.Parent == 0 {
		p.expectErasureOf(t)
	}
}

// expectErasureOf notes that an erasure by number must keep the messages that the erasure of the ticket's
// patron would keep.
func (p *erasedAlone) expectErasureOf(t *desk.Ticket) {
	p.expectErasure(desk.Person{Email: t.Email})
	p.gone = nil
	p.goneFiles = nil

	for _, message := range matching[desk.ChatMessage](p.s, nil) { // a chat goes with its ticket, whoever began it
		p.kept = slices.DeleteFunc(p.kept, func(marker string) bool { return slices.Contains(markersIn(message.Text), marker) })
	}
}

// expectErasure checks a person's export and preview, and notes what their erasure must do.
func (p *erasedAlone) expectErasure(person desk.Person) {
	*p = erasedAlone{s: p.s}
	email := person.Email
	isStaff := lookUp(p.s, func(member *desk.Staff) bool { return member.Email == email && !member.Disabled }).Account != ""
	if email == "" || isStaff { // the desk refuses to erase active staff
		return
	}

	got := p.readReports(email)
	if lookUp(p.s, func(member *desk.Staff) bool { return member.Email == email }).Account == "" {
		p.gone = []string{email} // a disabled account keeps its address
	}
	for _, message := range matching[desk.ChatMessage](p.s, nil) {
		own := p.s.model.owners.ownsChat(email, message.Chat)
		if exported := slices.Contains(got.chats, message.Chat); exported != own {
			p.s.fail(erasedAlonePromise, "chat %d in the export of %s: got %t, want %t", message.Chat, email, exported, own)
		}
		p.expect(markersIn(message.Text), own)
	}
	for _, e := range matching[desk.TicketEntry](p.s, nil) {
		p.expectEntry(e, email, got)
		p.expectFiles(e, email)
	}
	p.expectSubjects(email)

	// A joint note may lose what it repeats of a reply to the person.
	for _, marker := range p.drafted {
		if !slices.Contains(p.gone, marker) {
			p.kept = append(p.kept, marker)
		}
	}
	p.gone = slices.DeleteFunc(p.gone, func(marker string) bool { return slices.Contains(p.drafted, marker) })

	// A reply to merged tickets has a copy for each patron.
	p.gone = slices.DeleteFunc(p.gone, func(marker string) bool { return slices.Contains(p.kept, marker) })
	if person != (desk.Person{Email: email}) {
		p.kept = nil // a name or phone number selects more than the export
	}
}

// personReports is what the desk says about a person.
type personReports struct {
	chats   []uint64               // exported
	entries map[desk.EntryRef]bool // exported

	exportReview, erasureReview []desk.MergedPatronsEntry
}

func (p *erasedAlone) readReports(email string) personReports {
	r := p.s.state.Reader(cliActor)
	chats, tickets, err := r.NumbersByEmail(email)
	joint, jointErr := r.JointEntries(email, tickets)
	plan, planErr := r.PlanErasure(&desk.Erase{Person: desk.Person{Email: email}})

	got := personReports{chats, map[desk.EntryRef]bool{}, joint, plan.Review.Joint}
	for _, number := range tickets {
		_, found, readErr := r.PersonTicket(email, number)
		err = errors.Join(err, readErr)
		for _, e := range found {
			got.entries[entryRef(e.Ticket, e.N)] = true
		}
	}

	if err := errors.Join(err, jointErr, planErr); err != nil {
		p.s.fail(erasedAlonePromise, "the export or preview fails: %v", err)
	}
	return got
}

func (p *erasedAlone) expect(markers []string, gone bool) {
	if gone {
		p.gone = append(p.gone, markers...)
	} else {
		p.kept = append(p.kept, markers...)
	}
}

func (p *erasedAlone) expectEntry(e *desk.TicketEntry, email string, got personReports) {
	markers := p.s.markersOf(e)
	if len(markers) == 0 {
		return
	}

	want := p.s.model.owners.verdict(email, e)
	becameDraft := e.What == string(desk.NotSentNewer) || e.What == string(desk.NotSentRecipients)
	if want.joint && !want.erased && becameDraft {
		p.drafted = append(p.drafted, markers...)
	} else {
		p.expect(markers, want.erased)
	}

	at := entryRef(e.Ticket, e.N)
	assertIn := func(where string, got, want bool) {
		if got != want {
			p.s.fail(erasedAlonePromise, "message %v in the "+where+" of %s: got %t, want %t", at, email, got, want)
		}
	}

	assertIn("export", got.entries[at], want.exported)
	if !want.exported { // their own message may be in a forward that is listed
		covers := func(j desk.MergedPatronsEntry) bool { return j.Entry == at || j.Forward == e.Ticket }
		assertIn("export's review list", slices.ContainsFunc(got.exportReview, covers), want.joint)
		assertIn("erasure's review list", slices.ContainsFunc(got.erasureReview, covers), want.joint && !want.erased)
	}
}

func (p *erasedAlone) expectFiles(e *desk.TicketEntry, email string) {
	s := p.s
	if e.Blob != "" && len(matching(s, func(o *desk.TicketEntry) bool { return o.Blob == e.Blob })) > 1 {
		return // another entry may keep the same content
	}
	if e.Blob != "" && e.HasSenderOrRecipient(email) {
		p.goneFiles = append(p.goneFiles, e.Blob)
	}
	for i := range e.Files {
		if e.Email == email {
			p.goneFiles = append(p.goneFiles, e.FileSource(i).Hash)
		} else if e.HasSenderOrRecipient(email) && !s.model.owners.verdict(email, e).exported && len(matching[desk.Library](s, nil)) > 1 {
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
		fromOthersChat := t.Chat != 0 && !p.s.model.owners.ownsChat(email, t.Chat)
		if t.Email == email && !wasSplit && !fromOthersChat {
			p.expect(markersIn(t.Subject), true)
		}
	}
}

func (p *erasedAlone) after(o outcome) {
	if _, ok := o.Command.(*desk.Erase); ok {
		p.begun = true
	}
}

func (p *erasedAlone) check(at phase) {
	if at == queuesDrained { // many histories erase no one
		p.expectErasure(desk.Person{Email: people[0].email})
	}
	if !p.begun {
		return
	}

	s := p.s
	p.begun = false
	s.saveAttachments()
	s.assertRemoved(erasedAlonePromise, p.gone)
	s.assertFilesGone(erasedAlonePromise, append(p.goneFiles, s.model.originalsWith(p.gone)...)...)

	var left []string
	for _, e := range matching[desk.TicketEntry](s, nil) {
		left = append(left, s.markersOf(e)...)
	}
	for _, message := range matching[desk.ChatMessage](s, nil) {
		left = append(left, markersIn(message.Text)...)
	}
	for _, marker := range p.kept {
		if !slices.Contains(left, marker) {
			s.fail(erasedAlonePromise, "%s was erased, but is not theirs alone", marker)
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
