// SPDX-License-Identifier: Apache-2.0

package search

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// testDesk is an in-memory desk with an Indexer and an index.
type testDesk struct {
	*desktest.Store
	t        testing.TB
	index    *Index
	faqs     *FAQs
	searcher *Searcher
	files    *fakeFiles
	dir      string
	stop     func()

	follower *Indexer
}

func newTestDesk(t testing.TB) *testDesk {
	t.Helper()
	f := &testDesk{Store: desktest.NewCurrentStore(), t: t, dir: t.TempDir(), files: &fakeFiles{files: map[string]string{}}}
	if err := f.Library(); err != nil {
		t.Fatal(err)
	}

	for _, account := range []string{"ana", "dora"} {
		if err := f.Connect(account); err != nil {
			t.Fatal(err)
		}
	}

	f.start()
	t.Cleanup(func() { f.stop() })
	return f
}

// start opens the index and follows until stop.
func (td *testDesk) start() {
	td.t.Helper()
	x, err := Open(Config{Dir: td.dir})
	if err != nil {
		td.t.Fatal(err)
	}

	td.faqs = NewFAQs(nil)
	follower := NewIndexer(x, td.faqs, td.Store, "n0", slog.New(slog.DiscardHandler))
	follower.ReadFiles(td.files, td.files.text)
	td.follower = follower
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- follower.Run(ctx) }()
	<-follower.Ready()
	td.index, td.searcher = x, NewSearcher(follower)

	td.stop = func() {
		cancel()
		if err := <-done; err != nil {
			td.t.Error(err)
		}
		if err := x.Close(); err != nil {
			td.t.Error(err)
		}
	}
}

func (td *testDesk) do(who desk.Actor, c desk.Command) desk.Result {
	td.t.Helper()
	result, err := td.Do(context.Background(), desk.Request{Actor: who, Command: c})
	if err != nil {
		td.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
	return result
}

// waitIndexed waits until all events are indexed.
func (td *testDesk) waitIndexed() {
	td.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()

	var at desk.Cursor
	if err := td.View(ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		at = r.Cursor()
		return nil
	}); err != nil {
		td.t.Fatal(err)
	}

	if _, stepped := td.follower.store.(*steppedStore); stepped {
		td.follower.catchUpEvents(ctx)
	} else {
		td.follower.CatchUp(ctx)
	}
	if td.index.Applied() < at.Seq {
		td.t.Fatalf("the index is at %d of %d", td.index.Applied(), at.Seq)
	}
}

// find lists the numbers of the chats and tickets that an account finds.
func (td *testDesk) find(account, text string) (out []uint64) {
	td.t.Helper()
	td.waitIndexed()
	page, err := td.searcher.Search(context.Background(), desk.StaffActor(account, ""), text, Options{})
	if err != nil {
		td.t.Fatal(err)
	}

	for _, x := range page.Hits {
		out = append(out, x.Number)
	}
	return out
}

var (
	ana    = desk.StaffActor("ana", desktest.SessionID("ana"))
	patron = desk.PatronActor("p1")
	admin  = desk.Actor{Kind: desk.AdminKind, ID: "test"}
)

func (td *testDesk) chat() {
	td.t.Helper()
	td.do(patron, &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "How do I renew an atlas?",
		Node:       "n0",
		Name:       "Ida",
	})

	td.do(ana, &desk.ClaimChat{Chat: 1})
	td.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "It renews by itself."})
	td.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.NoteMessage, Text: "she has the blue card"})
}

func TestChatMessageIsFoundOnceCommitted(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	for text, want := range map[string][]uint64{
		"atlas":              {1},
		"blue card":          {1}, // a note
		"patron:ida":         {1},
		"staff:ana renews":   {1},
		"is:open atlas":      {1},
		"is:closed atlas":    nil,
		"tag:renewals atlas": nil,
		"telescope":          nil,
	} {
		if got := f.find("ana", text); !cmp.Equal(got, want) {
			t.Errorf("%s: found %v, want %v", text, got, want)
		}
	}

	f.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}})
	for _, text := range []string{"is:closed atlas", "tag:renewals atlas", "atlas card itself"} { // words of different messages
		if got := f.find("ana", text); !cmp.Equal(got, []uint64{1}) {
			t.Errorf("after the close, %s: found %v", text, got)
		}
	}
}

func TestFindEnforcesPermissions(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	if got := f.find("dora", "atlas"); got != nil {
		t.Errorf("dora, of another department, found %v", got)
	}
	if got := f.find("lena", "atlas"); !cmp.Equal(got, []uint64{1}) {
		t.Errorf("lena found %v", got)
	}
	if got := f.find("nobody", "atlas"); got != nil {
		t.Errorf("nobody found %v", got)
	}

	f.do(admin, &desk.SetStaff{Staff: desk.Staff{
		Account: "lena", Name: "Lena", PublicName: "Lena", Role: desk.RoleTrainee, Departments: []string{"reference"},
	}})

	if got := f.find("lena", "atlas"); got != nil {
		t.Errorf("a trainee found %v", got)
	}
}

// An urgent chat and its ticket are found by nobody until they are settled: colleagues would learn
// from a count that there is one.
func TestUrgentChatsAreFoundOnceSettled(t *testing.T) {
	f := newTestDesk(t)
	f.do(admin, &desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "lena"}})
	f.chat()
	f.do(ana, &desk.OpenTicket{Chat: 1, Subject: "Atlas of Kent"})
	f.do(patron, &desk.SetContact{Chat: 1, Email: "ida@example.org"})

	check := func(want []uint64) {
		t.Helper()
		for _, who := range []string{"ana", "lena"} {
			if got := f.find(who, "atlas"); !cmp.Equal(got, want) {
				t.Errorf("%s found %v, want %v", who, got, want)
			}
		}
	}

	both := f.find("ana", "atlas")
	if len(both) != 2 {
		t.Fatalf("found %v before", both)
	}

	f.do(ana, &desk.MarkUrgent{Chat: 1})
	check(nil)
	f.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "The atlas can wait."})
	f.do(ana, &desk.TagChat{Chat: 1, Tags: []string{"renewals"}})
	check(nil)
	f.do(desk.StaffActor("lena", ""), &desk.ResolveUrgent{Chat: 1})
	check(both)
}

func TestFollowerResumesFromCheckpoint(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.waitIndexed()
	f.stop()
	f.do(patron, &desk.PostChatMessage{Chat: 1, ID: "2", Kind: desk.TextMessage, Text: "And the telescope?"})
	f.start()
	if got := f.find("ana", "telescope atlas"); !cmp.Equal(got, []uint64{1}) {
		t.Errorf("found %v", got)
	}
}

func TestLostIndexIsRebuilt(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.do(admin, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "borrow",
		Question: "How many books can I borrow?",
		Answer:   "Twenty.",
		State:    desk.FAQPublished,
	}})

	f.waitIndexed()
	f.stop()
	if err := os.RemoveAll(f.dir); err != nil {
		t.Fatal(err)
	}
	if err := f.Advance(8 * 24 * time.Hour); err != nil {
		t.Fatal(err)
	}

	f.do(desk.NodeActor("n0"), &desk.Expire{})
	f.start()
	if got := f.find("ana", "atlas"); !cmp.Equal(got, []uint64{1}) {
		t.Errorf("found %v", got)
	}
	if a := f.faqs.Answer("how many books may I borrow", FAQOptions{}); len(a.Hits) != 1 || !a.Good {
		t.Errorf("FAQs: %+v", a)
	}
}

// What was redacted is in no file of the index.
func TestRedactedTextIsGoneFromTheFiles(t *testing.T) {
	testPurge(t, func(f *testDesk) { f.do(ana, &desk.RedactChatMessage{Chat: 1, Word: "xylophonist77"}) })
}

// So is what was erased, with the ticket that was made of it.
func TestErasedTextIsGoneFromTheFiles(t *testing.T) {
	testPurge(t, func(f *testDesk) {
		f.do(ana, &desk.OpenTicket{
			Chat:    1,
			Subject: "xylophonist77",
			Email:   "xylophonist77@b.example",
			Text:    "xylophonist77",
		})

		f.waitIndexed()
		f.do(admin, &desk.Erase{Chat: 1})
		f.do(desk.NodeActor("n0"), &desk.ContinueErasure{})
	})
}

// So is an address whose term is over.
func TestMaskedAddressIsGoneFromTheFiles(t *testing.T) {
	testPurge(t, func(f *testDesk) {
		f.do(ana, &desk.RedactChatMessage{Chat: 1, Word: "xylophonist77"})
		f.do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "We write to xylophonist77@b.example."})
		f.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}, Force: true})
		f.assertFound("ana", []uint64{1}, "xylophonist77")
		if err := f.Advance(91 * 24 * time.Hour); err != nil {
			t.Fatal(err)
		}
		f.do(desk.NodeActor("n0"), &desk.Expire{})
	})
}

// testPurge runs assertPurged on a new desk with one chat.
func testPurge(t *testing.T, remove func(f *testDesk)) {
	f := newTestDesk(t)
	f.chat()
	f.do(patron, &desk.PostChatMessage{Chat: 1, ID: "2", Kind: desk.TextMessage, Text: "My word is xylophonist77."})
	if got := f.find("ana", "xylophonist77"); !cmp.Equal(got, []uint64{1}) {
		t.Fatalf("found %v", got)
	}
	f.assertPurged(remove)
}

func TestForgetClearsStemCaches(t *testing.T) {
	td := newTestDesk(t)
	languages := slices.Concat(td.index.langs, td.faqs.languages)
	for _, l := range languages {
		l.Stem("xylophonists")
	}

	if err := td.follower.PurgeDeleted(t.Context()); err != nil {
		t.Fatal(err)
	}
	td.stop()
	td.stop = func() {}

	for _, l := range languages {
		cache := reflect.ValueOf(l).Elem().FieldByName("stems")
		if cache.MapIndex(reflect.ValueOf("xylophonists")).IsValid() {
			t.Errorf("%s: got the word in the cache, want it gone", l.Code)
		}
	}
}

// assertPurged calls remove and checks that the word is gone from both search results and index
// files.
func (td *testDesk) assertPurged(remove func(td *testDesk)) {
	t := td.t
	t.Helper()
	remove(td)
	if got := td.find("ana", "xylophonist77"); got != nil {
		t.Errorf("found %v", got)
	}
	if err := td.follower.PurgeDeleted(t.Context()); err != nil {
		t.Fatal(err)
	}

	td.stop()
	err := filepath.WalkDir(td.dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		if bytes.Contains(data, []byte("xylophonist77")) {
			t.Errorf("it stands in %s", d.Name())
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}

	td.start()
}

func TestFAQsAreFoundWhilePublished(t *testing.T) {
	f := newTestDesk(t)
	q := desk.FAQ{Slug: "borrow", Question: "How many books can I borrow?", Answer: "Twenty.", State: desk.FAQPublished}
	ask := func() int {
		f.waitIndexed()
		return len(f.faqs.Answer("borow books", FAQOptions{}).Hits)
	}

	f.do(admin, &desk.SetFAQ{FAQ: q})
	if n := ask(); n != 1 {
		t.Errorf("published: %d", n)
	}

	q.State = desk.FAQDraft
	f.do(admin, &desk.SetFAQ{FAQ: q})
	if n := ask(); n != 0 {
		t.Errorf("a draft: %d", n)
	}
	if got := f.find("ana", "borrow"); got != nil {
		t.Errorf("among the chats: %v", got)
	}
}

// Whoever searches finds what was done just before, although changes of the index are gathered.
func TestFindWaitsForRecentChanges(t *testing.T) {
	f := newTestDesk(t)
	f.searcher.catchUpTimeout = time.Minute // a slow machine may need longer than people wait
	f.chat()
	for i := range 5 {
		word := fmt.Sprintf("marvel%d", i)
		f.do(patron, &desk.PostChatMessage{Chat: 1, ID: word, Kind: desk.TextMessage, Text: "About " + word})
		page, err := f.searcher.Search(t.Context(), desk.StaffActor("ana", ""), word, Options{})
		if err != nil || len(page.Hits) != 1 {
			t.Errorf("Search(%q) = %+v, %v, want 1 hit", word, page.Hits, err)
		}
	}
}

// What nobody searches for is indexed too, so that the first search of the day has little to wait for.
func TestFollowerIndexesWithoutCatchUp(t *testing.T) {
	t.Parallel()
	f := newTestDesk(t)
	f.chat()
	f.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}})
	at, err := f.follower.cursor(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, "the index has the chat", func() bool { return f.index.Applied() >= at.Seq })
}

func TestStaffSynonymsApply(t *testing.T) {
	f := newTestDesk(t)
	f.chat()
	f.do(admin, &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "borrow",
		Question: "How many books can I borrow?",
		Answer:   "Twenty.",
		State:    desk.FAQPublished,
	}})

	check := func(what string, chats []uint64, answered bool) {
		t.Helper()
		if got := f.find("ana", "zibaldone"); !cmp.Equal(got, chats) {
			t.Errorf("%s: found %v, want %v", what, got, chats)
		}
		if a := f.faqs.Answer("zibaldones?", FAQOptions{}); a.Good != answered {
			t.Errorf("%s: the FAQs answer %+v", what, a)
		}
	}

	check("no list", nil, false)
	f.do(admin, &desk.SetSynonyms{Text: "zibaldone = atlas = borrow books"})
	check("a list of one's own", []uint64{1}, true)
	f.stop()
	f.start()
	check("after a start", []uint64{1}, true)
	f.do(admin, &desk.SetSynonyms{})
	check("an empty list again", nil, false)
}
