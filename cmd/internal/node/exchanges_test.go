// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// The people of an exchange. Ana and Ben are staff, and Jon is the requester.
const (
	theDesk = "library@uni.example"
	ana     = "ana.lima@uni.example"
	ben     = "ben@uni.example"
	jon     = "jon@uni.example"
	kim     = "kim@uni.example"
	lee     = "lee@uni.example"
	ruth    = "ruth@uni.example"
)

const (
	jonsQuestion = "Hello,\n\nHow do I get the 1921 census volumes?\n\nAnd can I take them home?\n\nThanks,\nJon"
	anasAnswer   = "They are on floor 3."
)

// exchange is a row of the table: what happens in one ticket, and who gets which email.
type exchange struct {
	name   string
	routes []route // the row runs once for each; none = byEmail
	steps  steps
}

// step is an action, or a check of the emails that the latest action caused.
type step func(*exchangeDesk)

type steps []step

// route is the front end that anaAnswers and anaReads use.
type route string

const (
	byEmail route = "email"
	onPage  route = "page"
	atBot   route = "bot"
)

var everyRoute = []route{byEmail, onPage, atBot}

// runExchanges plays each row on a desk of its own.
func runExchanges(t *testing.T, rows []exchange) {
	testenv.SkipIfShort(t)
	for _, row := range rows {
		if row.routes == nil {
			row.routes = []route{byEmail}
		}

		for _, via := range row.routes {
			t.Run(row.name+"/"+string(via), func(t *testing.T) {
				t.Parallel()
				inOrder(row.steps...)(newExchangeDesk(t, via))
			})
		}
	}
}

func inOrder(all ...step) step {
	return func(d *exchangeDesk) {
		for _, s := range all {
			s(d)
		}
	}
}

// only runs steps on one of the row's routes.
func only(via route, all ...step) step {
	return func(d *exchangeDesk) {
		if d.route == via {
			inOrder(all...)(d)
		}
	}
}

// The tickets from which most rows start.
var (
	alone    = inOrder(asks(email{}), assignedToAna)
	withRuth = inOrder(asks(email{cc: []string{ruth}}), assignedToAna, answersOnPage("ana", "Floor 3."), sentTo(jon, ruth))
	inGroup  = inOrder(
		asks(email{text: "Can our group book the media suite?", cc: []string{kim, lee}}),
		assignedToAna, answersOnPage("ana", "For which day?"), sentTo(jon, kim, lee))
)

func assignedToAna(d *exchangeDesk) {
	d.act(func() { d.as("admin", &desk.AssignTicket{Ticket: 1, To: "ana"}) })
}

func setting(name, value string) step {
	return func(d *exchangeDesk) {
		d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: name, Value: value}})
	}
}

// anaAnswers answers by the row's route, and leaves the recipients as they are.
func anaAnswers(text string) step {
	return inOrder(
		only(byEmail, anaEmails(email{text: text})),
		only(onPage, answersOnPage("ana", text)),
		only(atBot, anaTypes(text), anaTypes("!send")))
}

// anaReads checks what the row's route shows before Ana sends: her latest notification, the reply box,
// or the bot's response to a first message.
func anaReads(want ...string) step {
	return inOrder(
		only(byEmail, func(d *exchangeDesk) { d.assertPhrases("the notification", d.lastEmailTo(ana, 0).Text, want...) }),
		only(onPage, replyBoxShows(want...)),
		only(atBot, anaTypes("Hello,", want...), func(d *exchangeDesk) { d.as("ana", &desk.DiscardDraft{Ticket: 1}) }))
}

// sentTo checks that exactly these patrons got the latest answer, whole and without notification text.
func sentTo(want ...string) step {
	return func(d *exchangeDesk) {
		var got []string
		for _, m := range d.newEmails() {
			if m.to != ana && m.to != ben {
				got = append(got, m.to)
				d.assertPhrases("the email to "+m.to, m.Text, d.answer, without("your answer"), without("/tickets/"), without("only staff see"))
			}
		}

		if len(got) != len(want) || !desk.SameAddresses(got, want) {
			d.t.Fatalf("%q: got emails to %v, want %v\n%s", d.answer, got, want, d.newEmails())
		}
	}
}

// gets checks that an address got exactly one email, with these phrases in its text or file names.
func gets(address string, want ...string) step {
	return func(d *exchangeDesk) {
		got := emailsTo(address, d.newEmails())
		if len(got) != 1 {
			d.t.Fatalf("got %d emails to %s, want 1\n%s", len(got), address, d.newEmails())
		}
		d.assertPhrases("the email to "+address, got[0].content(), want...)
	}
}

func getsNothing(address string) step {
	return func(d *exchangeDesk) {
		if got := emailsTo(address, d.newEmails()); len(got) > 0 {
			d.t.Errorf("got emails to %s, want none\n%s", address, got)
		}
	}
}

// isHeld checks that no patron got Ana's email, that the ticket keeps it and still waits, and that she
// is told so with these phrases.
func isHeld(told ...string) step {
	return inOrder(sentTo(), gets(ana, told...), stillWaits, func(d *exchangeDesk) {
		keepsAnswer := func(e *desk.TicketEntry) bool {
			return e.Kind == desk.EntryNote && strings.Contains(unwrapped(e.Text), unwrapped(d.answer))
		}
		if !slices.ContainsFunc(recordsOf[desk.TicketEntry](d.agingDesk), keepsAnswer) {
			d.t.Errorf("got no note with %q", d.answer)
		}
	})
}

func stillWaits(d *exchangeDesk) {
	if got := recordsOf[desk.Ticket](d.agingDesk)[0].State; got != desk.TicketNew && got != desk.TicketOpen {
		d.t.Errorf("got a ticket that is %s, want it open", got)
	}
}

const absentPrefix = "\x00"

// without turns a wanted phrase into one that must be absent.
func without(phrase string) string { return absentPrefix + phrase }

// assertPhrases checks text for phrases, however it is wrapped.
func (d *exchangeDesk) assertPhrases(what, text string, want ...string) {
	d.t.Helper()
	for _, phrase := range want {
		phrase, absent := strings.CutPrefix(phrase, absentPrefix)
		if got := strings.Contains(unwrapped(text), unwrapped(phrase)); got == absent {
			d.t.Errorf("%s contains %q: got %t, want %t\n%s", what, phrase, got, !absent, text)
		}
	}
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }
