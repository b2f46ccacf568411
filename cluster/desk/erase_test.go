// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// xyzzy is the person whom the tests erase. The word occurs nowhere else.
var xyzzy = desk.Person{Email: "xyzzy@b.example", Name: "Xyzzy Smith"}

// add adds words to a text idempotently, so that a repeated command stays identical.
func add(text *string, words string) {
	if !strings.HasSuffix(*text, words) {
		*text += words
	}
}

// withMentions makes a generated command mention xyzzy: patron p1 is that person, and staff write about
// them.
func withMentions(r desk.Request) desk.Request {
	own := r.Actor.ID == "p1"
	switch x := r.Command.(type) {
	case *desk.OpenChat:
		if own {
			x.Name, x.Email, x.PageURL = xyzzy.Name, xyzzy.Email, "https://library.example/?for="+xyzzy.Email
		}
		add(&x.Question, " ask Xyzzy Smith")
	case *desk.PostChatMessage:
		add(&x.Text, " ("+xyzzy.Email+")")
	case *desk.CorrectChatMessage:
		add(&x.Text, " ("+xyzzy.Email+")")
	case *desk.SetContact:
		if own {
			x.Name = xyzzy.Name
			x.Email = xyzzy.Email
		}
	case *desk.AskQuestion:
		if own {
			x.Name = xyzzy.Name
			x.Email = xyzzy.Email
		}
	case *desk.IngestMail:
		if x.From == "c@b.example" {
			x.From = xyzzy.Email
			x.FromName = xyzzy.Name
			x.MessageID = "<" + xyzzy.Email + ">"
		}
		x.Cc = append(x.Cc, xyzzy.Email)
	case *desk.SendDirectMessage:
		add(&x.Body, " for "+xyzzy.Email)
	case *desk.SendStanza:
		add(&x.Body, " for "+xyzzy.Email)
		add(&x.XML, "<nick>Xyzzy Smith</nick>")
	case *desk.PostRoomMessage:
		add(&x.Body, " for "+xyzzy.Email)
		add(&x.XML, "<nick>Xyzzy Smith</nick>")
	case *desk.SetRoomSubject:
		add(&x.Subject, " with Xyzzy Smith")
	case *desk.AddNote:
		add(&x.Text, " of Xyzzy Smith")
	case *desk.ReplyTicket:
		add(&x.Text, " to "+xyzzy.Email)
	case *desk.AddDraftLine:
		add(&x.Text, " to "+xyzzy.Email)
	case *desk.HoldText:
		add(&x.Text, " to "+xyzzy.Email)
	case *desk.CountFAQMiss:
		add(&x.Query, " xyzzy smith")
	case *desk.SetTicketSubject:
		add(&x.Subject, " Xyzzy Smith")
	case *desk.OpenTicket:
		add(&x.Text, " from "+xyzzy.Email)
	}

	return r
}

// twoChatLog returns the log of a desk on which two patrons chat with staff.
func twoChatLog() (log []desk.Envelope) {
	ana := desk.StaffActor("ana", desktest.SessionID("ana"))
	for _, r := range []desk.Request{
		{Actor: desk.NodeActor("n0"), Command: &desk.OpenSession{
			ID:       ana.Session,
			Account:  "ana",
			FrontEnd: "xmpp",
			Node:     "n0",
			Resource: "desk",
		}},
		{Actor: ana, Command: &desk.SetShow{ID: ana.Session, Show: desk.ShowOnline}},
		{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "A question.",
			Node:       "n0",
		}},
		{Actor: desk.PatronActor("p2"), Command: &desk.OpenChat{
			ID:         "2",
			Department: "reference",
			Question:   "Another.",
			Node:       "n0",
		}},
		{Actor: ana, Command: &desk.ClaimChat{Chat: 1}},
		{Actor: ana, Command: &desk.ClaimChat{Chat: 2}},
		{Actor: ana, Command: &desk.PostChatMessage{Chat: 2, Kind: desk.NoteMessage, Text: "A note."}},
		{Actor: desk.PatronActor("p3"), Command: &desk.AskQuestion{
			ID:         "3",
			Department: "reference",
			Question:   "By mail?",
			Email:      "b@b.example",
		}},
	} {
		log = append(log, desk.Envelope{Request: r, Stamp: desktest.Start})
	}

	return log
}

// A person with very many chats is erased in small batches, and the preview matches the result.
func TestErasureRunsInBatches(t *testing.T) {
	testenv.SkipIfShort(t)
	const many = 600
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))

	for i := range many {
		token := fmt.Sprintf("token-%d", i)
		patron := desk.PatronActor(token)
		email := "xyzzy@b.example"
		if i%3 == 0 {
			email = "other@b.example"
		}

		result, err := do(t, s, desk.Request{Actor: patron, Command: &desk.OpenChat{
			ID: token, Department: "reference", Question: "A question", Email: email, Node: "n0",
		}})

		must(t, err)
		_, err = do(t, s, desk.Request{Actor: patron, Command: &desk.LeaveChat{Chat: result.Chat}})
		must(t, err)
		_, err = do(t, s, desk.Request{Actor: ana, Command: &desk.DismissChat{Chat: result.Chat, Why: "resolved"}})
		must(t, err)
	}

	what := &desk.Erase{Person: desk.Person{Email: "Xyzzy@B.example"}}
	var told desk.ErasureTally
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		plan, err := r.PlanErasure(what)
		told = plan.Tally
		return err
	}))

	// Each chat and its ticket have the question and the dismissal. Three tickets were acknowledged.
	const own = many * 2 / 3
	if want := (desk.ErasureTally{Chats: own, Messages: 2 * own, Tickets: own, Entries: 2*own + 3}); told != want {
		t.Errorf("told %+v, want %+v", told, want)
	}

	must(t, s.Admin(what))
	steps := 1
	for {
		result, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ContinueErasure{}})
		must(t, err)
		if result.Value != "more" {
			break
		}
		steps++
	}

	if steps < 2 {
		t.Errorf("done in %d step", steps)
	}

	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		e, err := r.Erasure(1)
		if err == nil && (e.Tally != told || e.Done == 0) {
			t.Errorf("done %v: %+v, told %+v", e.Done.Std().Format(time.TimeOnly), e.Tally, told)
		}
		return err
	}))
}

// finishErasures completes the pending erasures and asserts that no record contains word.
func finishErasures(t *testing.T, s *desktest.Store, word string) {
	t.Helper()
	for {
		result, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ContinueErasure{}})
		must(t, err)
		if result.Value != "more" {
			break
		}
	}

	must(t, s.Read(func(src desk.ReadTx) error {
		desk.RecordsContaining(src, word, func(where desk.Table) { t.Errorf("%q stands in %s", word, where) })
		return nil
	}))
}

// An unsent email to another recipient that mentions the person is composed again from its redacted
// entry, even if its body is encoded.
func TestErasureRecomposesQueuedMail(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	asked, err := do(t, s, desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.AskQuestion{
		ID: "q", Department: "reference", Question: "Who has the map?", Email: "ida@b.example",
	}})

	must(t, err)
	ana := desk.StaffActor("ana", "")
	answer, err := do(t, s, desk.Request{Actor: ana, Command: &desk.ReplyTicket{Ticket: asked.Ticket, Text: "Xyzzy Smith has it."}})
	must(t, err)

	_, err = do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ComposeMail{
		Ticket:    asked.Ticket,
		Entry:     answer.Entry,
		MessageID: "<2@library.example>",
		Body:      []byte("X=79zzy S=6Dith has it.\r\n"),
	}})

	must(t, err)
	must(t, s.Admin(&desk.Erase{Person: xyzzy}))
	finishErasures(t, s, "xyzzy")
	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		e, err := r.Entry(asked.Ticket, answer.Entry)
		if err == nil && (e.Mail != desk.OutToCompose || e.MailID != 0 || e.Text != "[redacted] has it.") {
			t.Errorf("the answer is %s, mail %d: %q", e.Mail, e.MailID, e.Text)
		}
		return err
	}))
}

// XML escapes an apostrophe.
func TestErasedNameInMarkup(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	_, err := do(t, s, desk.Request{Actor: desk.StaffActor("ana", desktest.SessionID("ana")), Command: &desk.SendStanza{
		To: "ben", Body: "Call him", XML: "<contact name='Xyzzy O&apos;Hara'/>",
	}})

	must(t, err)
	must(t, s.Admin(&desk.Erase{Person: desk.Person{Name: "Xyzzy O'Hara"}}))
	finishErasures(t, s, "xyzzy")
}

// An erasure that is in progress when the feature level rises resumes where it was, and also searches
// the new level's tables.
func TestErasureResumesAfterLevelRaise(t *testing.T) {
	s := desktest.NewStoreAt(desk.Floor)
	must(t, s.Library())
	must(t, s.Connect("ana"))
	ana := desk.StaffActor("ana", desktest.SessionID("ana"))

	for i := range 300 {
		token := fmt.Sprint(i)
		result, err := do(t, s, desk.Request{Actor: desk.PatronActor(token), Command: &desk.OpenChat{
			ID: token, Department: "reference", Question: "Is Xyzzy Smith there?", Node: "n0",
		}})

		must(t, err)
		if i == 0 {
			_, err = do(t, s, desk.Request{Actor: ana, Command: &desk.ClaimChat{Chat: result.Chat}})
			must(t, err)
			_, err = do(t, s, desk.Request{Actor: ana, Command: &desk.MarkUrgent{Chat: result.Chat, Why: "Xyzzy Smith threatens them"}})
			must(t, err)
		}
	}

	must(t, s.Admin(&desk.SetDepartment{Department: desk.Department{
		ID: "maps", Name: "Maps", StaffNotice: "Xyzzy Smith is barred", StaffNoticeUntil: s.Now().Add(24 * time.Hour),
	}}))

	must(t, s.Admin(&desk.Erase{Person: xyzzy}))
	result, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ContinueErasure{}})
	must(t, err)
	if result.Value != "more" {
		t.Fatal("the erasure is over already")
	}

	must(t, s.Admin(&desk.RaiseLevel{Level: desk.Level}))
	finishErasures(t, s, "xyzzy")
}

// A queued email to a person who is then erased is cancelled, even if the ticket has another requester
// by then.
func TestErasureCancelsMailToPerson(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	ask := &desk.AskQuestion{
		ID:         "q",
		Department: "reference",
		Question:   "Is it open?",
		Name:       xyzzy.Name,
		Email:      xyzzy.Email,
	}

	asked, err := do(t, s, desk.Request{Actor: desk.PatronActor("p1"), Command: ask})
	must(t, err)
	mail := &desk.ComposeMail{
		Ticket:    asked.Ticket,
		Entry:     2,
		MessageID: "<1@library.example>",
		Body:      []byte("We have your question.\r\n"),
	}

	_, err = do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: mail})
	must(t, err)
	must(t, s.Admin(&desk.SetTicketRequester{Ticket: asked.Ticket, Name: "Ida", Email: "ida@b.example"}))
	must(t, s.Admin(&desk.Erase{Person: xyzzy}))
	finishErasures(t, s, "xyzzy")
}
