// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

const (
	maxChatSpan = 12 * time.Hour
	promptReply = 10 * time.Minute
)

// turn summarises a row, as evidence of which rows belong together.
type turn struct {
	place  sheet.RowPosition
	at     time.Time
	timed  bool   // the row has a time of day
	sender string // normalized; "" if anonymous
	staff  bool   // or the system
	asks   bool   // it has a question mark
}

// thread holds rows with the same ID, in chronological order.
type thread []turn

// readThreads returns a thread for each group.
func (f *File) readThreads(groups []rowGroup) []thread {
	dated := *f
	if f.opts.Dates == rota.UnknownOrder {
		dated.opts.Dates = f.likelyDateOrder()
	}

	threads := make([]thread, len(groups))
	for i, g := range groups {
		var previous time.Time
		for _, place := range g.rows {
			x := dated.readTurn(f.table.At(place), previous)
			previous = x.at
			threads[i] = append(threads[i], x)
		}
		slices.SortStableFunc(threads[i], func(a, b turn) int { return a.at.Compare(b.at) })
	}

	markRepliers(threads, f.Kind)
	return threads
}

// likelyDateOrder guesses if the dates are ambiguous, which scan reports later.
func (f *File) likelyDateOrder() rota.DateOrder {
	var dates rota.DateSamples
	for row := range f.table.Peek() {
		dates.Add(row.Line, openedAt(row))
		if len(dates) == maxDateSamples {
			break
		}
	}

	order, _ := dates.Order()
	return cmp.Or(order, rota.DayFirst)
}

// readTurn summarises a row. One without a date gets the previous row's.
func (f *File) readTurn(row sheet.Row, previous time.Time) turn {
	author := desk.CutBytes(cmp.Or(row.Cell("author"), row.Cell("author id")), 200)
	side := cmp.Or(sideNamed(row.Cell("author role")), sideNamed(author))
	x := turn{
		place: row.Position,
		at:    previous,
		staff: side != desk.FromPatron && (side != "" || f.staff.proves(author)),
		asks:  strings.Contains(row.Text(textColumn(f.table)), "?"),
	}

	if !patronNames.Has(author) {
		x.sender = sheet.Key(author)
	}
	if at, ok := f.sentAt(row); ok {
		x.at = at
		x.timed = !isMidnight(at)
	}
	return x
}

// markRepliers counts as staff the senders who take part in several conversations, reply in at least one,
// and are not the first under any ID.
func markRepliers(threads []thread, kind desk.ImportKind) {
	opens := map[string]bool{"": true}
	replies := map[string]bool{}
	appearances := map[string]int{}
	for _, t := range threads {
		opens[t[0].sender] = true
		parts := []thread{t}
		if kind == desk.ImportedChats {
			parts = t.sessions()
		}

		for _, part := range parts {
			for sender := range part.patrons() {
				appearances[sender]++
				replies[sender] = replies[sender] || sender != part[0].sender
			}
		}
	}

	for _, t := range threads {
		// A regular patron whom staff greet first is no replier.
		greeted := t[0].staff
		for i, x := range t {
			t[i].staff = x.staff || (!greeted && appearances[x.sender] > 1 && replies[x.sender] && !opens[x.sender])
		}
	}
}

// patrons returns the senders who are not known to be staff.
func (t thread) patrons() map[string]bool {
	senders := map[string]bool{}
	for _, x := range t {
		if !x.staff {
			senders[x.sender] = true
		}
	}
	return senders
}

// sessions splits a thread into parts of at most maxChatSpan.
func (t thread) sessions() (parts []thread) {
	start := 0
	for i, x := range t {
		if x.at.Sub(t[start].at) > maxChatSpan {
			parts = append(parts, t[start:i:i])
			start = i
		}
	}
	return append(parts, t[start:])
}

// chats is like sessions, but a late reply from staff or from the same patron stays with its chat.
func (t thread) chats() (chats []thread) {
	var known map[string]bool
	for i, session := range t.sessions() {
		isStranger := func(x turn) bool { return !x.staff && (x.sender == "" || !known[x.sender]) }
		if i == 0 || slices.ContainsFunc(session, isStranger) {
			chats = append(chats, session)
			known = session.patrons()
		} else {
			chats[len(chats)-1] = append(chats[len(chats)-1], session...)
		}
	}
	return chats
}

// isDialogue reports whether the rows read as one patron's conversation. Librarians may have no account,
// so a prompt reply, an answer to a question, and taking turns count like a reply from staff.
func (t thread) isDialogue() bool {
	const maxUnknown = 3 // the patron, and two librarians

	patrons := len(t.patrons())
	if len(t) == 1 || patrons > maxUnknown {
		return false
	}

	turns := slices.CompactFunc(slices.Clone(t), func(a, b turn) bool { return a.sender == b.sender && a.staff == b.staff })
	switch {
	case slices.ContainsFunc(t, func(x turn) bool { return x.staff }), len(turns) > patrons:
		return true
	case patrons == maxUnknown:
		return t[0].asks && !turns[1].asks && !turns[2].asks
	}
	return t.isPrompt() || (t[0].asks && !t[len(t)-1].asks)
}

func (t thread) isPrompt() bool {
	return len(t) > 1 && t[0].timed && t[1].at.Sub(t[0].at) <= promptReply
}

// hasDialogues reports whether most conversations with a repeated ID are dialogues, and whether an ID
// belongs to several chats.
func (f *File) hasDialogues() (dialogues, reusesIDs bool) {
	trial := f.readAs(f.table, true)
	groups, err := trial.groupRows()
	if err != nil {
		return false, false // the other reading reports it
	}

	balance := 0
	for _, t := range f.readThreads(groups) {
		if len(t) == 1 {
			continue
		}

		parts := []thread{t}
		if f.Kind == desk.ImportedChats {
			parts = t.chats()
		}

		reusesIDs = reusesIDs || len(parts) > 1
		for _, part := range parts {
			balance += f.vote(part)
		}
	}
	return balance > 0, reusesIDs
}

// vote returns 1 if a conversation speaks for joining the file's rows, -1 if against, and otherwise 0.
func (f *File) vote(t thread) int {
	id := f.table.At(t[0].place).Cell("id")
	monologue := len(t) > 1 && len(t.patrons()) == 1

	switch {
	case sheet.IsScientific(id), id == "0" && !t.isPrompt(): // rounded, or a placeholder
		return -1
	case t.isDialogue(), monologue && f.Kind == desk.ImportedTickets:
		return 1
	case monologue && t[0].sender != "":
		return 0
	}
	return -1
}

// splitReused splits the groups whose ID belongs to several conversations.
func (f *File) splitReused(groups []rowGroup) (out []rowGroup) {
	asChats := *f
	asChats.Kind = desk.ImportedChats
	for _, t := range asChats.readThreads(groups) {
		for _, chat := range t.chats() {
			var g rowGroup
			for _, x := range chat {
				g.rows = append(g.rows, x.place)
			}
			out = append(out, g)
		}
	}
	return out
}
