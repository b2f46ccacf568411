// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const (
	alicePatron = "alice@patron.test"
	brunoPatron = "bruno@patron.test"
	impostor    = "impostor@elsewhere.test"
)

// patronDesk is a desk with helpers for tests of ownership.
type patronDesk struct {
	*desktest.Store
	t      rapid.TB
	serial int
}

func newPatronDesk(t rapid.TB, level uint64) *patronDesk {
	d := &patronDesk{Store: desktest.NewStoreAt(level), t: t}
	d.check(d.Library())
	d.check(d.Connect("ana"))
	return d
}

func (d *patronDesk) check(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

func (d *patronDesk) raise(level uint64) { d.check(d.Admin(&desk.RaiseLevel{Level: level})) }

// try applies a command that may be refused.
func (d *patronDesk) try(actor desk.Actor, c desk.Command) (desk.Result, bool) {
	d.t.Helper()
	result, err := d.Do(context.Background(), desk.Request{Actor: actor, Command: c})
	if !errors.As(err, new(*desk.Error)) {
		d.check(err)
	}
	return result, err == nil
}

func (d *patronDesk) do(actor desk.Actor, c desk.Command) desk.Result {
	d.t.Helper()
	result, err := d.Do(context.Background(), desk.Request{Actor: actor, Command: c})
	d.check(err)
	return result
}

func (d *patronDesk) view(f func(desk.Reader) error) {
	d.t.Helper()
	d.check(d.View(context.Background(), desk.Actor{Kind: desk.AdminKind}, f))
}

// uniqueText returns a text that is not part of any other.
func (d *patronDesk) uniqueText() string {
	d.serial++
	return fmt.Sprintf("text-%d-end", d.serial)
}

// mail receives an email that replies to a ticket or, for 0, opens one.
func (d *patronDesk) mail(from, text string, ticket uint64, cc ...string) desk.Result {
	x := &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: fmt.Sprint(d.serial), BodyHash: fmt.Sprint(d.serial),
		From: from, Cc: cc, Subject: "Question", Text: text, Kind: desk.MailHuman, Auth: desk.AuthPass,
	}

	d.serial++
	if ticket != 0 {
		x.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}}
	}
	return d.do(node, x)
}

// abandonedChat is a chat that its patron has left, and that became a ticket.
type abandonedChat struct {
	token        desk.Actor
	chat, ticket uint64
}

func (d *patronDesk) abandonChat(email, question string) (c abandonedChat) {
	c.token = desk.PatronActor(d.uniqueText())
	c.chat = d.do(c.token, &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   question,
		Email:      email,
		Node:       "n0",
	}).Chat

	d.do(c.token, &desk.LeaveChat{Chat: c.chat})
	c.ticket = d.do(ana, &desk.OpenTicket{Chat: c.chat}).Ticket
	return c
}

func (d *patronDesk) ticket(n uint64) (t *desk.Ticket, entries []*desk.TicketEntry) {
	d.t.Helper()
	d.view(func(r desk.Reader) (err error) {
		t, err = r.UnmergedTicket(n)
		if err == nil {
			entries, err = r.Entries(n, 0, 0)
		}
		return err
	})

	return t, entries
}

// export returns the ticket entries of a person's export.
func (d *patronDesk) export(email string) (all []*desk.TicketEntry) {
	d.view(func(r desk.Reader) error {
		_, tickets, err := r.NumbersByEmail(email)
		for _, n := range tickets {
			t, entries, err := r.PersonTicket(email, n)
			d.check(err)
			if t.Email != email && t.Email+t.Name+t.Subject != "" {
				d.t.Errorf("export of %s describes ticket %d of %q", email, n, t.Email)
			}
			all = append(all, entries...)
		}

		return err
	})
	return all
}

func hasEntryText(entries []*desk.TicketEntry, text string) bool {
	return slices.ContainsFunc(entries, func(e *desk.TicketEntry) bool { return e.Text == text })
}

func (d *patronDesk) erase(x desk.Erase) {
	d.t.Helper()
	d.check(d.Admin(&x))
	for more := true; more; {
		more = d.do(node, &desk.ContinueErasure{}).Value == "more"
	}

	d.check(d.Read(func(src desk.ReadTx) error {
		result, err := desk.Verify(src)
		if len(result.Problems) > 0 {
			d.t.Errorf("Verify after erasure: %v", result.Problems)
		}
		return err
	}))
}

func (d *patronDesk) assertGone(text string) {
	d.t.Helper()
	d.check(d.Read(func(src desk.ReadTx) error {
		desk.RecordsContaining(src, text, func(table desk.Table) { d.t.Errorf("%q is still in table %s", text, table) })
		return nil
	}))
}

// patronHistory builds a random history, and keeps its own record of who wrote what.
type patronHistory struct {
	*patronDesk
	people    []string
	tickets   []uint64
	chats     []abandonedChat
	replies   []desk.Result
	authors   map[string]string // by text
	questions map[string]uint64 // the ticket that a text opened
	followUps map[string]uint64 // the ticket whose requester wrote a text in reply to it

	readdressed bool // a chat or ticket was given another address
}

func (h *patronHistory) open(person string, byChat bool) {
	text := h.uniqueText()
	if byChat {
		c := h.abandonChat(person, text)
		h.chats = append(h.chats, c)
		h.questions[text] = c.ticket
	} else {
		h.questions[text] = h.mail(person, text, 0).Ticket
		h.authors[text] = person
	}

	h.tickets = append(h.tickets, h.questions[text])
}

func (h *patronHistory) step(t *rapid.T) {
	person := rapid.SampledFrom(h.people).Draw(t, "person")
	n := rapid.SampledFrom(h.tickets).Draw(t, "ticket")
	text := h.uniqueText()

	actions := []string{"merge", "follow up", "answer", "cc", "split", "unmerge", "address", "contact", "open"}
	switch rapid.SampledFrom(actions).Draw(t, "action") {
	case "merge":
		h.try(ana, &desk.MergeTickets{Ticket: n, Into: rapid.SampledFrom(h.tickets).Draw(t, "into")})
	case "follow up":
		own, _ := h.ticket(n)
		h.mail(own.Email, text, n, person)
		h.authors[text] = own.Email
		h.followUps[text] = n
	case "answer":
		h.try(ana, &desk.ReplyTicket{Ticket: n, Text: text})
	case "cc":
		h.do(ana, &desk.SetTicketRequester{Ticket: n, AddCc: []string{person}})
		h.replies = append(h.replies, h.mail(person, text, n))
		h.authors[text] = person
	case "split":
		if len(h.replies) == 0 {
			return
		}
		e := rapid.SampledFrom(h.replies).Draw(t, "entry")
		if result, ok := h.try(ana, &desk.SplitTicket{Ticket: e.Ticket, Entry: e.Entry}); ok {
			h.tickets = append(h.tickets, result.Ticket)
		}
	case "unmerge":
		h.try(ana, &desk.UnmergeTicket{Ticket: n})
	case "address":
		h.readdressed = true
		h.do(ana, &desk.SetTicketRequester{Ticket: n, Email: person})
	case "contact":
		h.readdressed = true
		c := rapid.SampledFrom(h.chats).Draw(t, "chat")
		h.do(c.token, &desk.SetContact{Chat: c.chat, Email: person})
	case "open":
		h.open(person, rapid.Bool().Draw(t, "by chat"))
	}
}

func (h *patronHistory) assertExport(person string) {
	entries := h.export(person)
	for text, author := range h.authors {
		if author == person && !hasEntryText(entries, text) {
			h.t.Errorf("export of %s lacks their message %s", person, text)
		}
	}

	for text, n := range h.questions {
		t, _ := h.ticket(n)
		want := t.Email == person || h.authors[text] == person
		if want && t.Chat != 0 && h.readdressed {
			continue // it depends on whose the chat is; see rules/privacy/ownership.txt
		}
		if got := hasEntryText(entries, text); got != want {
			h.t.Errorf("export of %s has the question of ticket %d: got %t, want %t", person, n, got, want)
		}
	}

	for text, n := range h.followUps {
		t, _ := h.ticket(n)
		if t.Email != person && h.authors[text] != person && hasEntryText(entries, text) {
			h.t.Errorf("export of %s has %s from ticket %d of %s", person, text, n, t.Email)
		}
	}
}

func (h *patronHistory) assertTokenConfined(c abandonedChat) {
	snapshot := func() (others []any) {
		for _, n := range h.tickets {
			if t, entries := h.ticket(n); n != c.ticket {
				others = append(others, t.Name, t.Email, t.Cc, t.Verified, fmt.Sprint(len(entries)))
				for _, e := range entries {
					others = append(others, e.Recipients, e.Mail)
				}
			}
		}
		return others
	}

	before := snapshot()
	h.do(c.token, &desk.SetContact{Chat: c.chat, Name: "Impostor", Email: impostor})
	if diff := cmp.Diff(before, snapshot()); diff != "" {
		h.t.Errorf("token of chat %d changed other tickets (-before +after):\n%s", c.chat, diff)
	}
}

func (h *patronHistory) assertErasure(person string) {
	exported := h.export(person)
	survivors := map[string]string{} // requesters' own messages in other patrons' tickets
	for _, texts := range []map[string]uint64{h.questions, h.followUps} {
		for text, n := range texts {
			if t, _ := h.ticket(n); t.Chat == 0 && t.Email != person && t.Email == h.authors[text] {
				survivors[text] = t.Email
			}
		}
	}

	h.erase(desk.Erase{Person: desk.Person{Email: person}})

	h.assertGone(person)
	for _, e := range exported {
		if _, entries := h.ticket(e.Ticket); entries[e.N-1].Text != "[erased]" {
			h.t.Errorf("exported entry %d of ticket %d is %q, want it erased", e.N, e.Ticket, entries[e.N-1].Text)
		}
	}
	for text, author := range survivors {
		if !hasEntryText(h.export(author), text) {
			h.t.Errorf("erasing %s removed %s of %s", person, text, author)
		}
	}
}

func TestOwnershipInRandomHistories(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		h := &patronHistory{
			patronDesk: newPatronDesk(t, rapid.Uint64Range(desk.Floor, desk.Level).Draw(t, "first level")),
			people:     []string{alicePatron, brunoPatron, "carla@patron.test"},
			authors:    map[string]string{},
			questions:  map[string]uint64{},
			followUps:  map[string]uint64{},
		}
		h.open(alicePatron, true)
		for _, person := range h.people {
			h.open(person, false)
		}

		for range 2 { // before and after an upgrade
			for range 9 {
				h.step(t)
			}
			for _, person := range h.people {
				h.assertExport(person)
			}
			h.raise(desk.Level)
		}

		h.assertTokenConfined(rapid.SampledFrom(h.chats).Draw(t, "token"))
		h.assertErasure(rapid.SampledFrom(h.people).Draw(t, "erased"))
	})
}

func TestChatCannotRedirectAnotherPatronsAnswers(t *testing.T) {
	// In each history, ticket 1 is Alice's. Ticket 3 is from a chat that only claims to be hers.
	answer := &desk.ReplyTicket{Ticket: 3, Text: "Private.", State: desk.TicketPending}
	for name, history := range map[string][]desk.Command{
		"merged into hers": {&desk.MergeTickets{Ticket: 3, Into: 1}, answer},
		"hers merged in":   {&desk.MergeTickets{Ticket: 1, Into: 3}, answer},
		"merge undone":     {&desk.MergeTickets{Ticket: 1, Into: 3}, answer, &desk.UnmergeTicket{Ticket: 1}},
		"other requester":  {&desk.SetTicketRequester{Ticket: 3, Email: brunoPatron}, answer},
	} {
		t.Run(name, func(t *testing.T) {
			d := newPatronDesk(t, desk.Level)
			d.do(ana, &desk.OpenTicket{Department: "reference", Text: "My fines?", Email: alicePatron})
			c := d.abandonChat(alicePatron, "Me again.")
			for _, command := range history {
				d.do(ana, command)
			}

			d.do(c.token, &desk.SetContact{Chat: c.chat, Email: impostor})

			for _, n := range []uint64{1, c.ticket} {
				ticket, entries := d.ticket(n)
				mailed := slices.ContainsFunc(entries, func(e *desk.TicketEntry) bool { return slices.Contains(e.Recipients, impostor) })
				if mailed || ticket.HasParticipant(impostor) {
					t.Errorf("ticket %d reaches the impostor", n)
				}
			}
			isProposal := func(e *desk.TicketEntry) bool { return e.What == desk.RequesterKept }
			if _, entries := d.ticket(c.ticket); !slices.ContainsFunc(entries, isProposal) {
				t.Errorf("got no %q entry, want one", desk.RequesterKept)
			}
		})
	}
}

func TestRequesterChangesAppearInThread(t *testing.T) {
	d := newPatronDesk(t, desk.Level)
	c := d.abandonChat("typo@patron.test", "Hello?")
	d.do(c.token, &desk.SetContact{Chat: c.chat, Email: alicePatron})
	d.do(ana, &desk.SetTicketRequester{Ticket: c.ticket, Email: brunoPatron})
	d.do(ana, &desk.SetTicketRequester{Ticket: c.ticket, Name: "Bruno"})

	var got []string
	_, entries := d.ticket(c.ticket)
	for _, e := range entries {
		if e.Kind == desk.EntrySystem {
			got = append(got, strings.TrimSpace(e.What+" "+e.Text))
		}
	}
	want := []string{
		"requester-corrected typo@patron.test → alice@patron.test",
		"requester-changed alice@patron.test → bruno@patron.test",
		"requester-renamed",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	d.erase(desk.Erase{Person: desk.Person{Email: brunoPatron}})
	d.assertGone("typo@patron.test")
	d.assertGone(brunoPatron)
}

func TestErasureRemovesTranscriptMail(t *testing.T) {
	d := newPatronDesk(t, desk.Level)
	c := d.abandonChat(alicePatron, "Hello?")
	d.do(node, &desk.QueueSystemMail{
		Chat:      c.chat,
		To:        "second@home.test",
		MessageID: "<1@desk.test>",
		Body:      []byte("A link"),
	})

	d.erase(desk.Erase{Person: desk.Person{Email: alicePatron}})
	d.assertGone("second@home.test")
}

func TestErasedConversationIsReadOnly(t *testing.T) {
	d := newPatronDesk(t, desk.Level)
	c := d.abandonChat(alicePatron, "Hello?")
	other := d.mail(brunoPatron, "Hello.", 0).Ticket
	d.erase(desk.Erase{Ticket: c.ticket})

	writes := []desk.Command{
		&desk.AddNote{Ticket: c.ticket, Text: "afterthought"},
		&desk.PostChatMessage{Chat: c.chat, Kind: desk.NoteMessage, Text: "afterthought"},
		&desk.SetTicketSubject{Ticket: c.ticket, Subject: "Alice"},
		&desk.SetTicketRequester{Ticket: c.ticket, Email: alicePatron},
		&desk.MergeTickets{Ticket: other, Into: c.ticket},
		&desk.OpenTicket{Chat: c.chat, Text: "afterthought"},
	}
	for _, command := range writes {
		if _, ok := d.try(lena, command); ok {
			t.Errorf("%s was accepted, want it refused", desk.CommandName(command))
		}
	}
	if got := d.mail(alicePatron, "Again.", c.ticket).Ticket; got == c.ticket {
		t.Error("a reply joined the erased ticket, want a new ticket")
	}
}
