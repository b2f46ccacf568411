// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/search/faq"
)

// Follower keeps the index of chats and tickets, and the search for FAQs, up to date with the desk. It reads as its node, which may read
// everything; rights are asked for when somebody searches (Finder).
type Follower struct {
	index *Index
	faqs  *FAQs
	store desk.Store
	node  desk.Actor
	log   *slog.Logger
	ready chan struct{} // closed when the index has caught up once
	once  sync.Once
	hurry lifetime.Flag     // somebody waits for what has happened
	moved *lifetime.Changes // of the index

	files     Files // nil: their words aren't indexed
	extract   Extractor
	filesCame lifetime.Flag // there are documents with files to read
	docs      sync.Mutex    // held from reading records until the index has what was read
}

// NewFollower returns a follower for the node with the given id. Run starts it.
func NewFollower(index *Index, faqs *FAQs, store desk.Store, node string, log *slog.Logger) *Follower {
	return &Follower{
		index: index, faqs: faqs, store: store, node: desk.NodeActor(node), log: log, ready: make(chan struct{}),
		hurry: lifetime.NewFlag(), moved: lifetime.NewChanges(), filesCame: lifetime.NewFlag(),
	}
}

// Ready returns a channel that is closed when the index contains everything that had happened before Run.
func (f *Follower) Ready() <-chan struct{} { return f.ready }

// CatchUp waits until the index contains everything that has happened so far, or ctx ends.
func (f *Follower) CatchUp(ctx context.Context) {
	at, err := f.cursor(ctx)
	for err == nil {
		moved := f.moved.Next()
		if f.index.Applied() >= at.Seq {
			return
		}
		f.hurry.Set()
		if !lifetime.Wait(ctx, moved) {
			return
		}
	}
}

// Forget returns when the index's files contain nothing that has left the records so far. Parts of the index in which something was changed
// are written anew for that, so it isn't done at each change.
func (f *Follower) Forget(ctx context.Context) error {
	at, err := f.cursor(ctx)
	if err != nil {
		return err
	}
	if f.CatchUp(ctx); f.index.Applied() < at.Seq {
		return errors.Join(errors.New("the search index is behind what was erased"), ctx.Err())
	}
	return f.index.Erase(ctx)
}

// Run follows the desk until ctx ends. An index of another history, or one that is too far behind for the events, is filled anew from the
// records.
func (f *Follower) Run(ctx context.Context) error {
	beside, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	whenReady := func(work func(context.Context)) {
		if lifetime.Wait(beside, f.Ready()) {
			work(beside)
		}
	}
	wg.Go(func() { whenReady(f.readWords) })
	if f.files != nil {
		wg.Go(func() { whenReady(f.readFiles) })
	}
	defer wg.Wait()
	defer cancel()
	for tooOld := false; ctx.Err() == nil; {
		from, err := f.begin(ctx, tooOld)
		if err == nil {
			err = f.follow(ctx, from)
		}
		if tooOld = errors.Is(err, &desk.Error{Code: desk.TooOld}); tooOld {
			continue
		}
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			return nil
		}
		f.log.Error("the search index does not follow; it is tried again", "err", err)
		lifetime.Sleep(ctx, retryAfter)
	}
	return nil
}

// retryAfter is the pause after a failure, such as a full disk.
const retryAfter = 10 * time.Second

// epochFile is the file that says which history of the desk the index is from.
const epochFile = "epoch"

// readFAQs gives the searches the synonyms and the FAQs of the records.
func (f *Follower) readFAQs(ctx context.Context) error {
	var s *synonyms
	entries, err := desk.Get(ctx, f.store, f.node, func(r desk.Reader) []faq.Entry {
		s = readSynonyms(r)
		return publishedFAQs(r)
	})
	if err != nil {
		return fmt.Errorf("read the FAQs for searching: %w", err)
	}
	f.index.synonyms.Store(s)
	f.faqs.synonyms.Store(s)
	f.faqs.Set(entries)
	return nil
}

// begin returns the cursor from which on to follow. The index is filled anew if it is too old for the events.
func (f *Follower) begin(ctx context.Context, tooOld bool) (desk.Cursor, error) {
	if err := f.readFAQs(ctx); err != nil { // first: patrons ask them while the rest may take minutes
		return desk.Cursor{}, err
	}
	at, err := f.cursor(ctx)
	if err != nil {
		return at, err
	}
	data, err := os.ReadFile(filepath.Join(f.index.cfg.Dir, epochFile))
	known := err == nil && strings.TrimSpace(string(data)) == strconv.FormatUint(at.Epoch, 10)
	if known && !tooOld && f.index.Applied() > 0 && f.index.Applied() <= at.Seq {
		return desk.Cursor{Epoch: at.Epoch, Seq: f.index.Applied()}, nil
	}
	return f.rebuild(ctx)
}

func (f *Follower) cursor(ctx context.Context) (desk.Cursor, error) {
	return desk.Get(ctx, f.store, f.node, desk.Reader.Cursor)
}

// Each change of the index costs several syncs, as many as the log needs for all messages that come in the meantime, and a
// segment that has to be merged later. So the next waits until enough has come for one, which is ten seconds at most; whoever searches
// doesn't wait for it (CatchUp). With more at once messages would have to wait for it. Whoever is far behind takes many batches of events
// at once.
const (
	minGatherTime = 400 * time.Millisecond // at least
	maxGatherTime = 10 * time.Second
	enoughEvents  = 200  // events
	maxEvents     = 2048 // in one change
)

// follow indexes what happens after a cursor.
func (f *Follower) follow(ctx context.Context, from desk.Cursor) error {
	var waiting []desk.Event
	imported := 0 // lines that came with them
	for b, err := range f.store.Follow(ctx, f.node, desk.TopicAll(), from) {
		if err != nil {
			return err
		}
		waiting = append(waiting, b.Events...)
		imported += importedLines(b.Events)
		newest, err := f.cursor(ctx)
		if err != nil {
			return err
		}
		more := b.Cursor.Seq < newest.Seq
		if more && len(waiting)+imported < maxEvents {
			continue // they come at once
		}
		if err := f.take(ctx, desk.Batch{Cursor: b.Cursor, Events: waiting}); err != nil {
			return err
		}
		waiting, imported = nil, 0
		f.tell()
		if !more {
			f.pause(ctx, b.Cursor)
		}
	}
	return ctx.Err()
}

// pause waits until the next change of the index is due. The last one ended at a cursor.
func (f *Follower) pause(ctx context.Context, at desk.Cursor) {
	look := time.NewTicker(minGatherTime)
	defer look.Stop()
	for range maxGatherTime / minGatherTime {
		select {
		case <-look.C:
		case <-f.hurry:
			return
		case <-ctx.Done():
			return
		}
		if f.due(ctx, at) {
			return
		}
	}
}

// due reports whether to index at once what has happened since a cursor: there is enough of it, or patrons search for it.
func (f *Follower) due(ctx context.Context, at desk.Cursor) bool {
	for b, err := range f.store.Follow(ctx, f.node, desk.TopicAll(), at) { // the first batch comes at once
		return err != nil || len(b.Events) >= enoughEvents || slices.ContainsFunc(b.Events, changesFAQs)
	}
	return true
}

// changesFAQs reports whether an event changes what the search for FAQs finds.
func changesFAQs(e desk.Event) bool {
	return e.Kind == desk.FAQChanged || e.Kind == desk.LibraryChanged || e.Kind == desk.SettingChanged && e.Value == desk.SynonymsSetting
}

// importedLines counts the lines that imports have added.
func importedLines(events []desk.Event) (n int) {
	for _, e := range events {
		if e.Kind == desk.ConversationImported {
			n += int(e.N)
		}
	}
	return n
}

// tell wakes those who wait for the index.
func (f *Follower) tell() {
	f.moved.Tell()
	f.once.Do(func() { close(f.ready) })
}

// batch is what has to be indexed after some events.
type batch struct {
	lines     map[[2]uint64]bool // chat, line
	chats     map[uint64]bool    // with all their lines
	tickets   map[uint64]bool    // with all their entries
	ticketsOf []uint64           // chats whose tickets are among them
	faqs      bool               // an FAQ or the synonyms were changed

	docs []Doc
	gone []string

	// texts looks up the text of a document's files by its id and its own text; nil: none is known.
	texts func(id, own string) (text string, known bool, err error)
}

func gather(events []desk.Event) *batch {
	b := &batch{lines: map[[2]uint64]bool{}, chats: map[uint64]bool{}, tickets: map[uint64]bool{}}
	for _, e := range events {
		b.faqs = b.faqs || changesFAQs(e)
		switch e.Kind {
		case desk.LinePosted:
			b.lines[[2]uint64{e.Chat, e.Line}] = true
		case desk.LineRedacted, desk.ChatMasked, desk.ChatOpened, desk.ChatClosed, desk.ChatMissed, desk.ChatReopened, desk.ChatDismissed, desk.ChatClaimed, desk.ChatTransferred,
			desk.ChatTagged, desk.ChatUntagged, desk.ContactChanged, desk.ChatRated:
			b.chats[e.Chat] = true
		case desk.UrgencyChanged:
			b.chats[e.Chat], b.ticketsOf = true, append(b.ticketsOf, e.Chat)
		case desk.EntryAdded, desk.TicketOpened, desk.TicketChanged, desk.TicketAssigned:
			b.tickets[e.Ticket] = true
		case desk.ConversationImported:
			if e.Ticket != 0 {
				b.tickets[e.Ticket] = true
			} else {
				b.chats[e.Chat] = true
			}
		case desk.ConversationGone:
			b.forget(e)
		}
	}
	return b
}

// forget removes a conversation whose import was undone.
func (b *batch) forget(e desk.Event) {
	of, line := chatID(e.Chat), lineID
	if e.Ticket != 0 {
		of, line = ticketID(e.Ticket), entryID
	}
	b.gone = append(b.gone, of)
	for n := range e.N {
		b.gone = append(b.gone, line(e.Ref+n))
	}
}

// take indexes a batch of events.
func (f *Follower) take(ctx context.Context, events desk.Batch) error {
	f.docs.Lock()
	defer f.docs.Unlock()
	b := gather(events.Events)
	b.texts = f.keptFiles(ctx, "", "")
	if b.faqs {
		if err := f.readFAQs(ctx); err != nil {
			return err
		}
	}
	err := f.change(ctx, b, events.Cursor.Seq)
	if slices.ContainsFunc(b.docs, func(d Doc) bool { return d.Unread }) {
		f.filesCame.Set()
	}
	return err
}

// change reads the documents of a batch, and gives them to the index.
func (f *Follower) change(ctx context.Context, b *batch, seq uint64) error {
	if err := f.store.View(ctx, f.node, b.read); err != nil {
		return fmt.Errorf("read for the search index: %w", err)
	}
	return f.index.Change(ctx, b.docs, b.gone, seq)
}

// read finds the documents of the batch, and those that are gone. Records that can't be found any more are passed over.
func (b *batch) read(r desk.Reader) error {
	for number := range b.chats {
		if err := b.chat(r, number); desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	for at := range b.lines {
		if b.chats[at[0]] {
			continue
		}
		if err := b.line(r, at[0], at[1]); desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	for _, chat := range b.ticketsOf {
		t, err := r.TicketOf(chat)
		if err == nil {
			b.tickets[t.Number] = true
		}
		if desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	for number := range b.tickets {
		if err := b.ticket(r, number); desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	return nil
}

// chat adds the documents of a chat and all its lines.
func (b *batch) chat(r desk.Reader, number uint64) error {
	chat, err := r.Chat(number)
	if err != nil {
		return err
	}
	lines, err := r.Lines(number, 0, 0)
	if err != nil {
		return err
	}
	if chat.NoStore {
		b.gone = append(b.gone, chatID(number))
		return nil
	}
	urgent, err := isUrgent(r, number)
	if err != nil {
		return err
	}
	if chat.Erased() || urgent {
		b.gone = append(b.gone, chatID(number))
		for _, l := range lines {
			b.gone = append(b.gone, lineID(l.Seq))
		}
		return nil
	}
	files, redacted := make([]string, len(lines)), anyRedacted(chat, lines)
	for i, l := range lines {
		d := lineDoc(chat, l)
		if !redacted {
			if files[i], err = b.addLineFile(r, l, &d); err != nil {
				return err
			}
		}
		b.docs = append(b.docs, d)
	}
	b.docs = append(b.docs, withFiles(chatDoc(chat, lines), files))
	return nil
}

// isUrgent reports whether a chat is urgent. It isn't found then, and neither is its ticket: its contacts have a list.
func isUrgent(r desk.Reader, chat uint64) (bool, error) {
	if chat == 0 {
		return false, nil
	}
	_, err := r.Urgent(chat)
	return err == nil, desk.IgnoreHidden(err)
}

// anyRedacted reports whether a word was redacted in a chat. Its files may have that word, too, and nobody knows any more which it was:
// then what they say isn't indexed.
func anyRedacted(chat *desk.Chat, lines []*desk.Line) bool {
	return chat.Redacted() || slices.ContainsFunc(lines, func(l *desk.Line) bool { return l.Redacted })
}

func (b *batch) line(r desk.Reader, chat, line uint64) error {
	c, l, err := r.ChatAndLine(chat, line)
	if err != nil || c.NoStore || c.Erased() {
		return err
	}
	if urgent, err := isUrgent(r, chat); urgent || err != nil {
		return err
	}
	if l.Kind == desk.FileLine {
		return b.chat(r, chat) // what was redacted before decides whether its words are indexed
	}
	b.docs = append(b.docs, lineDoc(c, l))
	return nil
}

// ticket adds the documents of a ticket and all its entries.
func (b *batch) ticket(r desk.Reader, number uint64) error {
	t, err := r.Ticket(number)
	if err != nil {
		return err
	}
	entries, err := r.Entries(number, 0, 0)
	if err != nil {
		return err
	}
	urgent, err := isUrgent(r, t.Chat)
	if err != nil {
		return err
	}
	if t.Erased() || urgent {
		b.gone = append(b.gone, ticketID(number))
		for _, e := range entries {
			b.gone = append(b.gone, entryID(e.Seq))
		}
		return nil
	}
	files := make([]string, len(entries))
	for i, e := range entries {
		d := entryDoc(t, e)
		if files[i], err = b.addAttachments(e, &d); err != nil {
			return err
		}
		b.docs = append(b.docs, d)
	}
	if t.Number != number { // merged: its entries are found as those of the ticket that goes on
		b.gone = append(b.gone, ticketID(number))
		return nil
	}
	b.docs = append(b.docs, withFiles(ticketDoc(t, entries), files))
	return nil
}
