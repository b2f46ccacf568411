// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

var ticketStates = map[desk.TicketState]sheet.Vocabulary{
	desk.TicketNew: sheet.NewVocabulary("new neu nuevo nueva nouveau unclaimed unassigned"),
	desk.TicketOpen: sheet.NewVocabulary("open reopened inprogress processing claimed assigned active waitingreply overdue " +
		"unresolved offen inbearbeitung zugewiesen ouvert encours attribue abierto abierta " +
		"encurso enproceso enprogreso asignado " +
		"waiting awaiting onhold hold stalled wartend warten wartet angehalten enattente enpause enespera esperando"),
	desk.TicketPending: sheet.NewVocabulary("pending replied answered ausstehend pendiente"),
	desk.TicketClosed: sheet.NewVocabulary("closed resolved solved done completed archived deleted removed rejected merged spam " +
		"geschlossen erfolgreichgeschlossen erfolglosgeschlossen abgeschlossen erledigt " +
		"gelost zusammengefasst ferme clos cloture resolu cerrado cerrada resuelto resuelta " +
		"resueltas"),
}

// waitsForPatron matches a whole folded status such as "waiting on customer" or "pending user reply".
var waitsForPatron = lazyregexp.New(`^(?:on hold |open )?(?:pending|a?waiting|warte(?:n|nd|t)|en attente|en espera|esperando|pendiente) (?:\w+ )*` +
	`(?:customer|patron|user|client|requester|requestor|caller|student|kunden?|nutzer|benutzer|usager|demandeur|utilisateur|cliente|usuario)` +
	`(?: s)?(?: (?:reply|response|answer|feedback|input|info|information|action|confirmation))?$`)

// ticketState maps another system's status to a ticket state by its longest known beginning, as in
// "En cours (Attribué)". A ticket that waits for anyone but the patron is open, because a pending one
// closes automatically. Empty and unknown values mean closed.
func ticketState(status string) (state desk.TicketState, known bool) {
	const maxWords = 3

	if namesPatron(status) {
		return desk.TicketPending, true
	}

	words := sheet.Words(status)
	for n := min(len(words), maxWords); n > 0; n-- {
		for state, names := range ticketStates {
			switch {
			case !names[strings.Join(words[:n], "")]:
			case state == desk.TicketPending && n < len(words): // "pending vendor"
				return desk.TicketOpen, true
			default:
				return state, true
			}
		}
	}
	return desk.TicketClosed, len(words) == 0
}

func namesPatron(status string) bool {
	return waitsForPatron().MatchString(strings.Join(sheet.Words(status), " "))
}

var ticketStatuses = sheet.Target{Name: "Ticket status", Options: []sheet.Option{
	{ID: string(desk.TicketClosed), Label: "Closed"},
	{ID: string(desk.TicketOpen), Label: "Waiting for staff"},
	{ID: string(desk.TicketPending), Label: "Waiting for patron"},
}}

// statusCell returns a row's status and the heading of its column.
func (f *File) statusCell(row sheet.Row) (heading, status string) {
	for heading, cell := range row.Cells("state") {
		if cell != "" {
			return heading, cell
		}
	}
	return f.heading("state"), ""
}

// listStatus adds a ticket's status to the values that the user can map.
func (f *File) listStatus(values *sheet.Mapper, c *conversation, row sheet.Row) {
	heading, status := f.statusCell(row)
	if heading == "" {
		return
	}

	values.StartRow(row.Line, row.Cell("opened"))
	v := values.Map(ticketStatuses, heading, status, func() sheet.Guess {
		state, known := ticketState(status)
		switch {
		case !known:
			return sheet.Suggest(string(desk.TicketOpen))
		case state == desk.TicketNew:
			return sheet.SureGuess(string(desk.TicketOpen))
		}
		return sheet.SureGuess(string(state))
	})
	if !v.Mapped() && !c.inDoubt && !f.notedStatuses[v.Text] {
		f.notedStatuses[v.Text] = true
		f.Warn(row.Line, "the status «%.60s» is unknown, so its tickets are imported as closed; map it to open if they are not", status)
	}
}

// stateOf returns a ticket's state. Systems disagree on whom a bare "Pending" waits for, so it waits
// for the patron only if staff wrote last.
func (f *File) stateOf(c *conversation, row sheet.Row) desk.TicketState {
	heading, status := f.statusCell(row)
	if choice, ok := ticketStatuses.Find(f.opts.Columns[sheet.ValueKey(heading, status)]); ok {
		return desk.TicketState(choice.ID)
	}

	state, _ := ticketState(status)
	if state == desk.TicketPending && !namesPatron(status) && !c.staffWroteLast() {
		c.warn("the status is «%.60s», but the last message is the patron's, so the ticket waits for staff", status)
		return desk.TicketOpen
	}
	return state
}

func (c *conversation) staffWroteLast() bool {
	for _, m := range slices.Backward(c.messages) {
		if !m.note && m.from != desk.FromSystem {
			return m.from == desk.FromStaff || (m.from == "" && !c.isPatron(m.author))
		}
	}
	return false
}
