// SPDX-License-Identifier: Apache-2.0

package search

import (
	"errors"
	"fmt"
	"math"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func newCurrentDesk(t *testing.T) *testDesk {
	td := newTestDesk(t)
	return td
}

func (td *testDesk) openTicket(email, text string) uint64 {
	return td.do(ana, &desk.OpenTicket{Department: "reference", Email: email, Text: text}).Ticket
}

// upload stores a text file of Ana's, and returns it as a list of attachments.
func (td *testDesk) upload(name, text string) []string {
	id := desktest.FileID("ana", name)
	td.files.put(desktest.FileHash(name), text)
	td.do(ana, &desk.AddFile{File: id, Hash: desktest.FileHash(name), Name: name, Type: "text/plain", Size: 10})
	return []string{id}
}

// repeat runs a command of the node until it has finished.
func (td *testDesk) repeat(c desk.Command) {
	for td.do(desk.NodeActor("n0"), c).Value == desk.ResultMore {
	}
}

// assertRemoves checks that words are in the index files before remove, and not after it.
func (td *testDesk) assertRemoves(remove func(), words ...string) {
	td.t.Helper()
	assertStored := func(want bool) {
		td.t.Helper()
		for _, word := range words {
			if got, err := td.index.Contains(td.t.Context(), word); err != nil || got != want {
				td.t.Errorf("index contains %q: got %v, %v; want %v", word, got, err, want)
			}
		}
	}

	td.waitForFiles()
	assertStored(true)

	remove()
	td.waitForFiles()
	if err := td.follower.PurgeDeleted(td.t.Context()); err != nil {
		td.t.Fatal(err)
	}
	assertStored(false)
}

func TestFiltersFollowMergedTicket(t *testing.T) {
	td := newCurrentDesk(t)
	root := td.openTicket("ida@example.org", "atlas")
	part := td.openTicket("tom@example.org", "globe")
	td.do(ana, &desk.MergeTickets{Ticket: part, Into: root})
	merged := []string{"globe atlas", "patron:tom", fmt.Sprint("#", part), fmt.Sprint("id:", part)}
	td.assertFound("ben", []uint64{root}, merged...)

	td.do(ana, &desk.AssignTicket{Ticket: root, To: "dora"})
	td.assertFound("dora", []uint64{root}, "globe dept:reference")

	td.do(ana, &desk.AssignTicket{Ticket: root, Department: "digital"})
	td.do(desk.StaffActor("dora", ""), &desk.SetTicketState{Ticket: root, State: desk.TicketClosed, NoAnswer: true})
	td.assertFound("dora", []uint64{root}, "globe is:closed dept:digital")
	td.assertFound("dora", nil, "is:open", "dept:reference")
	td.assertFound("ben", nil, merged...)

	td.stop()
	td.dir = t.TempDir()
	td.start()
	td.assertFound("dora", []uint64{root}, append(merged, `"globe"`)...)
}

func TestPartnerFindsTicketThatItAnswers(t *testing.T) {
	td := newTestDesk(t)
	if err := td.Consortium(); err != nil {
		t.Fatal(err)
	}

	nils := desk.StaffActor("nils", "")
	ticket := td.do(nils, &desk.OpenTicket{Department: "north", Email: "ida@example.org", Text: "atlas"}).Ticket
	td.assertFound("sam", nil, "atlas")

	td.do(nils, &desk.AssignTicket{Ticket: ticket, Department: "south"})
	td.assertFound("sam", []uint64{ticket}, "atlas")
	td.assertFound("eve", nil, "atlas")
}

func TestRemovedTextLeavesIndex(t *testing.T) {
	td := newCurrentDesk(t)
	erase := func(p desk.Person) func() {
		return func() {
			td.do(admin, &desk.Erase{Person: p})
			td.repeat(&desk.ContinueErasure{})
		}
	}
	expire := func(days time.Duration) func() {
		return func() {
			if err := td.Advance(days * 24 * time.Hour); err != nil {
				t.Fatal(err)
			}
			td.repeat(&desk.Expire{})
			td.repeat(&desk.Expire{})
		}
	}

	td.chat()
	td.do(ana, &desk.PostChatMessage{Chat: 1, Text: "zqsecret and zqline"})
	root := td.do(ana, &desk.OpenTicket{Chat: 1, Email: "ida@example.org", Close: true, Force: true, Tags: []string{"renewals"}}).Ticket
	td.do(patron, &desk.RateChat{Chat: 1, Score: 2, Comment: "zqsecret and zqcomment"})
	td.do(ana, &desk.MergeTickets{Ticket: td.openTicket("zqerased@example.org", "zqglobe"), Into: root})
	td.do(ana, &desk.MergeTickets{Ticket: td.openTicket("zqmerged@example.org", "zqmap"), Into: root})
	forward := td.do(ana, &desk.ForwardTicket{Ticket: root, To: []string{"zqteam@example.org"}, Subject: "zqsubject", AsDraft: true}).Ticket
	hash := desktest.FileHash("reply")
	td.do(desk.NodeActor("n0"), &desk.IngestMail{
		Group: "help", Mailbox: "INBOX", Department: "reference", From: "zqteam@example.org", Text: "zqforward",
		Kind: desk.MailHuman, Auth: desk.AuthPass, BodyHash: hash, Blob: hash, DedupeKey: hash,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: forward}},
	})
	td.do(ana, &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: root, Text: "A form"}, Files: td.upload("Bo Zqlind.txt", "Bo Zqlind")})
	result := td.do(ana, &desk.ReplyTicket{Ticket: root, Text: "zqunsent"})

	td.assertRemoves(func() { td.do(ana, &desk.UndoReply{Ticket: result.Ticket, Entry: result.Entry}) }, "zqunsent")
	td.assertRemoves(erase(desk.Person{Name: "Bo Zqlind"}), "zqlind")
	td.assertRemoves(func() { td.do(ana, &desk.RedactChatMessage{Chat: 1, Word: "zqsecret"}) }, "zqsecret")
	td.assertRemoves(erase(desk.Person{Email: "zqerased@example.org"}), "zqerased", "zqglobe")

	td.do(ana, &desk.SetTicketState{Ticket: root, State: desk.TicketClosed, NoAnswer: true})
	td.assertRemoves(expire(100), "zqmerged", "zqteam")
	td.assertRemoves(expire(4000), "zqcomment", "zqline", "zqmap", "zqsubject", "zqforward")
}

func TestRatingsFollowPerPersonStatistics(t *testing.T) {
	td := newCurrentDesk(t)
	td.chat()
	td.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"printing"}, Force: true})
	td.do(patron, &desk.RateChat{Chat: 1, Score: 2, Comment: "very brusque"})

	assertSees := func(account string, sees bool) {
		t.Helper()
		td.waitIndexed()
		for text, ifSeen := range map[string]bool{
			"brusque": true, "brusqeu": true, "brus*": true, `"very brusque"`: true,
			"rating:2": true, "has:rating": true, "stars:<3": true, "zebra OR rating:2": true,
			"atlas -brusque": false, `atlas -"very brusque"`: false, "-rating:2": false, "-has:rating": false,
		} {
			page, err := td.searcher.Search(t.Context(), desk.StaffActor(account, ""), text, Options{})
			if want := ifSeen == sees; err != nil || (page.Total > 0) != want {
				t.Errorf("%s searches %s: got %d results, %v; want a result: %v", account, text, page.Total, err, want)
			}
		}
	}

	assertSees("lena", false)
	td.do(admin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffStatsSetting, Value: desk.SettingOn}})
	assertSees("lena", true)
	assertSees("ana", false)

	// The staff API filters by rating, and searches neither comments nor details.
	for text, want := range map[string]int{"rating:2": 1, "brusque": 0, "printing": 0, "atlas -printing -brusque": 1} {
		search := desk.OpenedSearch{Text: text}
		search.Departments = []string{"reference"}
		search.To = math.MaxInt64
		if page, err := td.searcher.SearchOpened(t.Context(), search); err != nil || len(page.Hits) != want {
			t.Errorf("API search for %s: got %d hits, %v; want %d", text, len(page.Hits), err, want)
		}
	}

	td.do(patron, &desk.RateChat{Chat: 1, Score: 4})
	td.assertFound("lena", nil, "brusque")
}

func TestPartnersRatingIsNotSearchable(t *testing.T) {
	td := newTestDesk(t)
	if err := errors.Join(td.Consortium(), td.Connect("sam")); err != nil {
		t.Fatal(err)
	}
	td.do(admin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffStatsSetting, Value: desk.SettingOn}})

	sam := desk.StaffActor("sam", "")
	chat := td.do(patron, &desk.OpenChat{ID: "1", Department: "north", Question: "atlas", Node: "n0"}).Chat
	td.do(sam, &desk.ClaimChat{Chat: chat})
	td.do(sam, &desk.PostChatMessage{Chat: chat, Text: "Upstairs."})
	td.do(sam, &desk.CloseChat{Chat: chat, Force: true})
	td.do(patron, &desk.RateChat{Chat: chat, Score: 2, Comment: "brusque"})

	td.assertFound("nora", []uint64{chat}, "staff:sam")
	td.assertFound("nora", nil, "rating:2", "brusque")
}

func TestPhoneNumberSpellings(t *testing.T) {
	td := newCurrentDesk(t)
	const library = "+12025550100"
	td.do(admin, &desk.SetSMSNumber{New: true, Sealed: []byte("sealed"), Settings: desk.SMSSettings{
		Number: library, Display: library, Gateway: desk.SMSKannel, Department: "reference", DailyCap: 4,
	}})
	text := func(from, body string) []uint64 {
		sms := &desk.IngestSMS{Number: library, ID: from, Phone: from, PhoneHash: desktest.FileHash(from), Text: body}
		return []uint64{td.do(desk.NodeActor("n0"), sms).Ticket}
	}

	american := text("+12025550143", "atlas")
	british := text("+442079460958", "or call (312) 555-0199")
	for _, filter := range []string{"", "patron:"} {
		for _, number := range []string{"555-0143", "555 0143", "202-555-0143", "202.555.0143", "(202) 555-0143", "+1 202 555 0143"} {
			td.assertFound("ana", american, filter+number, filter+number+" atlas")
		}
		td.assertFound("ana", british, filter+"020 7946 0958", filter+"7946 0958")
	}
	td.assertFound("ana", british, "555-0199")
	td.assertFound("ana", nil, "patron:312-555-0143", "patron:555-0199")
}
