// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// decisionSim follows one chat. Its model never looks at a message: the question is open from each
// message of the patron until a person's explicit decision.
type decisionSim struct {
	*waitSim
	chat uint64
	open bool
}

// text returns an ordinary phrase or random characters.
func (e *decisionSim) text() string {
	phrases := []string{"Hello, how can I help?", "thanks", "I've passed this on", "On floor 2.", "one sec", "谢谢", "👍"}
	if e.r.IntN(2) == 0 {
		return phrases[e.r.IntN(len(phrases))]
	}

	runes := []rune{'x'}
	for range e.r.IntN(30) {
		runes = append(runes, []rune{'!', 'А', 'ء', '一'}[e.r.IntN(4)]+e.r.Int32N(60))
	}
	return string(runes)
}

func (e *decisionSim) pick(commands ...desk.Command) desk.Command {
	return commands[e.r.IntN(len(commands))]
}

func (e *decisionSim) step() {
	n := e.chat
	chat, ticket := e.records(&conversation{chat: n})
	owner := desk.StaffActor(chat.Owner, "")
	colleague := []desk.Actor{ana, ben, lena}[e.r.IntN(3)]

	switch e.r.IntN(16) {
	case 0:
		if e.ok(mia, &desk.PostChatMessage{Chat: n, Text: e.text()}) {
			e.open = true
		}
	case 1, 2:
		e.ok(mia, e.pick(&desk.LeaveChat{Chat: n}, &desk.DetachPatron{Chat: n, Node: "n0"},
			&desk.AttachPatron{Chat: n, Node: "n0"}, &desk.PatronIsHere{Chat: n}, &desk.SetContact{Chat: n, Email: miaAddress}))
	case 3, 4:
		e.ok(colleague, &desk.ClaimChat{Chat: n})
	case 5, 6, 7: // the holding hint is as arbitrary as the text
		e.ok(owner, &desk.PostChatMessage{Chat: n, Text: e.text(), Holding: e.r.IntN(4) == 0})
	case 8:
		e.ok(owner, e.pick(&desk.ReleaseChat{Chat: n}, &desk.TransferChat{Chat: n, To: colleague.ID},
			&desk.TransferChat{Chat: n, Department: "digital"}, &desk.EndShift{Chats: []desk.ChatHandover{{Chat: n}}},
			&desk.EndShift{Chats: []desk.ChatHandover{{Chat: n, Mail: true}}}))
		e.ok(colleague, &desk.AcceptTransfer{Chat: n})
	case 9:
		e.ok(owner, e.pick(&desk.PromiseWait{Chat: n, Minutes: 5}, &desk.AskStillThere{Chat: n}, &desk.ReopenChat{Chat: n},
			&desk.UndoChat{Chat: n}, &desk.FollowUpChat{Chat: n}, &desk.OpenTicket{Chat: n},
			&desk.OpenTicket{Chat: n, Answer: e.text(), State: desk.TicketOpen}))
	case 10:
		if ticket != nil && ticket.Assignee != "ben" && e.ok(lena, &desk.AssignTicket{Ticket: ticket.Number, To: "ben"}) {
			e.ok(lena, &desk.ReplyTicket{Ticket: ticket.Number, Text: e.text()})
			e.open = true
		}
	case 11:
		e.comeAndGo()
	case 12:
		decision := e.pick(&desk.CloseChat{Chat: n, Tags: []string{"renewals"}}, &desk.DismissChat{Chat: n, Why: "Phoned"})
		e.open = !e.ok(colleague, decision) && e.open
	default:
		pause := []time.Duration{30 * time.Second, 100 * time.Second, 16 * time.Minute, 25 * time.Hour}[e.r.IntN(4)]
		e.log = append(e.log, "wait "+pause.String())
		e.advance(pause)
	}
}

// listed reports whether the question is on one of the lists that staff work from.
func (e *decisionSim) listed() bool {
	chat := e.chatNumber(e.chat)
	overdue := func(x sighting) bool { return x.place == desk.WaitInWrapUp && e.Now().Sub(chat.ClosedAt) > day }
	return isOpen(chat) || len(slices.DeleteFunc(e.sightings()[e.chat], overdue)) > 0
}

// firstLostQuestion returns the steps after which a question left every list undecided, or "".
func firstLostQuestion(t *testing.T, seeds uint64) string {
	for seed := range seeds {
		e := &decisionSim{waitSim: newWaitSim(t, seed), open: true}
		opening := &desk.OpenChat{ID: "1", Department: "reference", Question: e.text(), Node: "n0", NoStore: seed%5 == 0}
		if seed%2 == 0 {
			opening.Email = miaAddress
		}
		result, _ := e.try(mia, opening)
		e.chat = result.Chat

		for range 50 {
			e.step()
			if e.open && !e.listed() {
				return strings.Join(e.log, "\n")
			}
		}
	}
	return ""
}

func TestQuestionStaysListedUntilAPersonDecides(t *testing.T) {
	if steps := firstLostQuestion(t, testenv.Size[uint64](40, 400)); steps != "" {
		t.Fatalf("the question is on no list after\n%s", steps)
	}
}
