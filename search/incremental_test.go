// SPDX-License-Identifier: Apache-2.0

package search

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// dumpIndex returns the stored values and the terms of every document, by ID. It omits the documents
// of open chats as a whole, which get new messages only when the chat ends.
func (td *testDesk) dumpIndex() map[string][]string {
	td.t.Helper()
	td.waitForFiles()
	if err := td.follower.refreshThreads(td.t.Context()); err != nil {
		td.t.Fatal(err)
	}

	fields := []string{keyField, wordField}
	for f := range nFields {
		fields = append(fields, fieldName(f))
	}

	docs := map[string][]string{}
	err := td.index.view(td.t.Context(), func(snap *snapshot) {
		for _, s := range snap.segments {
			values := map[uint32][]string{}
			for _, field := range fields {
				for term := range s.terms(field, "") {
					for doc := range roaring.Values(bitmapOf(s.postings(field, term))) {
						values[doc] = append(values[doc], field+":"+term)
					}
				}
			}
			for doc := range roaring.Values(s.liveDocs()) {
				docs[s.id(doc)] = append(values[doc], fmt.Sprint(s.cols.chats[doc], s.cols.times[doc], s.stored(doc)))
			}
		}
	})
	if err != nil {
		td.t.Fatal(err)
	}

	maps.DeleteFunc(docs, func(_ string, values []string) bool {
		return slices.Contains(values, "key:kind=chat") && slices.Contains(values, "key:is=open")
	})
	return docs
}

// diffFromRebuilt compares the index with one that is built from the store.
func (td *testDesk) diffFromRebuilt() string {
	td.t.Helper()
	rebuilt := &testDesk{Store: td.Store, t: td.t, dir: td.t.TempDir(), files: td.files}
	rebuilt.start()
	defer rebuilt.stop()
	return cmp.Diff(rebuilt.dumpIndex(), td.dumpIndex())
}

// assertEntriesCurrent checks that a thread's entries have their filter terms, even before a refresh.
func (td *testDesk) assertEntriesCurrent(ticket uint64) {
	td.t.Helper()
	td.waitIndexed()
	want := &batch{}
	if err := td.View(td.t.Context(), td.follower.node, func(r desk.Reader) error { return want.addTicket(r, ticket) }); err != nil {
		td.t.Fatal(err)
	}

	var missing []string
	err := td.index.view(td.t.Context(), func(snap *snapshot) {
		oldestAndNewest := slices.Concat(want.docs[:min(1, len(want.docs))], want.docs[max(0, len(want.docs)-4):])
		for _, d := range oldestAndNewest {
			d.Unread = false
			for _, term := range new(filterValuesOf(&d)).terms() {
				hasTerm := func(s *segmentReader) bool {
					return s.docsWithID(d.ID).Intersects(bitmapOf(s.postings(keyField, term)))
				}
				if d.Kind == Entry && !slices.ContainsFunc(snap.segments, hasTerm) {
					missing = append(missing, d.ID+" "+term)
				}
			}
		}
	})
	if err != nil || len(missing) > 0 {
		td.t.Fatalf("missing terms: got %q, %v; want none", missing, err)
	}
}

// appendedDocs counts the entries that were appended since the last refresh.
func (td *testDesk) appendedDocs() (n int) {
	td.waitIndexed()
	_ = td.index.view(td.t.Context(), func(snap *snapshot) {
		for _, s := range snap.segments {
			n += int(s.docsWithValue(appendedKey, "entry").GetCardinality())
		}
	})
	return n
}

// mailTo returns an email from a patron, in reply to a ticket.
func mailTo(ticket uint64, from, text string) *desk.IngestMail {
	hash := desktest.FileHash(text)
	return &desk.IngestMail{
		Group: "help", Mailbox: "INBOX", Department: "reference", From: from, Text: text,
		Kind: desk.MailHuman, Auth: desk.AuthPass, BodyHash: hash, Blob: hash, DedupeKey: hash,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}},
	}
}

// randomDesk runs random commands, of which the desk refuses many.
type randomDesk struct {
	*testDesk
	rand     *rand.Rand
	chats    []desk.Result // Value is the patron's token
	tickets  []uint64
	last     desk.Result    // of the last command that added an entry
	accepted map[string]int // by command; every command that was tried has a key
}

func (d *randomDesk) word() string {
	return fmt.Sprintf("zq%c%c", 'a'+d.rand.IntN(5), 'a'+d.rand.IntN(5))
}

func (d *randomDesk) try(who desk.Actor, c desk.Command) {
	result, err := d.Do(d.t.Context(), desk.Request{Actor: who, Command: c})
	d.accepted[desk.CommandName(c)] += 0
	if err != nil {
		return
	}

	d.accepted[desk.CommandName(c)]++
	if result.Opened {
		d.chats = append(d.chats, desk.Result{Chat: result.Chat, Value: who.ID})
	}
	if result.Ticket != 0 && !slices.Contains(d.tickets, result.Ticket) {
		d.tickets = append(d.tickets, result.Ticket)
	}
	if result.Entry != 0 {
		d.last = result
	}
}

func (d *randomDesk) changeChat(id, text, email string) {
	if len(d.chats) == 0 || d.rand.IntN(10) == 0 {
		d.try(desk.PatronActor(id), &desk.OpenChat{ID: id, Department: "reference", Question: text, Node: "n0"})
		return
	}

	opened := d.chats[max(0, len(d.chats)-1-d.rand.IntN(2))]
	chat := opened.Chat
	if d.rand.IntN(2) == 0 {
		d.try(ana, &desk.ClaimChat{Chat: chat})
	}

	byPatron := []desk.Command{
		&desk.PostChatMessage{Chat: chat, ID: id, Text: text},
		&desk.PostChatMessage{Chat: chat, ID: id, Text: text},
		&desk.SetContact{Chat: chat, Name: d.word(), Email: email},
		&desk.RateChat{Chat: chat, Score: 3, Comment: text},
		&desk.LeaveChat{Chat: chat},
	}
	byStaff := []desk.Command{
		&desk.PostChatMessage{Chat: chat, Text: text},
		&desk.PostChatMessage{Chat: chat, Kind: desk.NoteMessage, Text: text},
		&desk.CloseChat{Chat: chat, Tags: []string{"renewals"}, Force: true},
		&desk.RedactChatMessage{Chat: chat, MessageNumber: 1 + d.rand.Uint64N(3)},
		&desk.ReleaseChat{Chat: chat},
		&desk.OpenTicket{Chat: chat},
	}
	if d.rand.IntN(2) == 0 {
		d.try(desk.PatronActor(opened.Value), byPatron[d.rand.IntN(len(byPatron))])
	} else {
		d.try(ana, byStaff[d.rand.IntN(len(byStaff))])
	}
}

func (d *randomDesk) changeTicket(id, text, email string) {
	other := d.tickets[d.rand.IntN(len(d.tickets))]
	ticket := d.tickets[d.rand.IntN(2)*d.rand.IntN(len(d.tickets))] // mostly the long one
	changes := []desk.Command{
		&desk.OpenTicket{Department: "reference", Email: email, Text: text},
		&desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true},
		&desk.TagTicket{Ticket: ticket, Tags: []string{"printing"}},
		&desk.AssignTicket{Ticket: ticket, To: "ben"},
		&desk.MergeTickets{Ticket: other, Into: ticket},
		&desk.UnmergeTicket{Ticket: other},
		&desk.SplitTicket{Ticket: d.last.Ticket, Entry: d.last.Entry},
		&desk.UndoReply{Ticket: d.last.Ticket, Entry: d.last.Entry},
		&desk.RedactTicket{Ticket: ticket, Word: d.word()},
		&desk.MarkSpam{Ticket: other, Not: d.rand.IntN(2) == 0},
		&desk.ForwardTicket{Ticket: ticket, To: []string{"team@example.org"}, Subject: text, AsDraft: true},
	}

	switch d.rand.IntN(8) {
	case 0:
		d.try(desk.NodeActor("n0"), mailTo(ticket, "ida@example.org", text))
	case 1:
		d.try(desk.NodeActor("n0"), mailTo(ticket, email, text))
	case 2:
		d.try(ana, &desk.ReplyTicket{Ticket: ticket, Text: text, Cc: []string{email}[:d.rand.IntN(2)]})
	case 3:
		d.try(ana, &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: ticket, Text: text}, Files: d.upload(id+".txt", d.word())})
	default:
		d.try(ana, changes[d.rand.IntN(len(changes))])
	}
}

var indexSeeds = flag.Uint64("seeds", 4, "how many seeds TestIncrementalIndexEqualsRebuilt runs")

func TestIncrementalIndexEqualsRebuilt(t *testing.T) {
	testenv.SkipIfShort(t)
	accepted := map[string]int{}
	for seed := range *indexSeeds {
		d := &randomDesk{testDesk: newTestDesk(t), rand: rand.New(rand.NewPCG(seed, 0)), accepted: accepted}
		d.tickets = []uint64{d.openLongTicket()}

		for step := 1; step <= 240; step++ {
			id := fmt.Sprint("id", step)
			text := d.word() + " " + d.word() + " " + id
			email := fmt.Sprintf("p%d@example.org", d.rand.IntN(5))

			switch n := d.rand.IntN(100); {
			case n == 0:
				d.stop()
				d.start()
			case n == 1:
				d.try(admin, &desk.Erase{Person: desk.Person{Email: email}})
				d.repeat(&desk.ContinueErasure{})
			case n < 5:
				if err := d.Advance(20 * time.Minute); err != nil {
					t.Fatal(err)
				}
			case n < 45:
				d.changeChat(id, text, email)
			default:
				d.changeTicket(id, text, email)
			}

			if d.rand.IntN(2) == 0 {
				accepted["appended entry"] += d.appendedDocs()
				d.assertEntriesCurrent(d.tickets[0])
			}
			if step%30 == 0 {
				if diff := d.diffFromRebuilt(); diff != "" {
					t.Errorf("seed %d, step %d (-rebuilt +incremental):\n%s", seed, step, diff)
					break
				}
			}
		}

		d.stop()
		d.stop = func() {}
	}

	for name, n := range accepted {
		if n == 0 {
			t.Errorf("never reached: %s", name)
		}
	}
}
