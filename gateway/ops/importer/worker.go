// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/conversationfile"
)

// Worker runs and undoes imports of chats and tickets, driven by the state of desk.Import records.
type Worker struct {
	desk *Importer // acts as the node
	log  *slog.Logger
}

// NewWorker returns the worker of a node.
func NewWorker(store desk.Store, files desk.Blobs, node string, log *slog.Logger) *Worker {
	d := &Importer{Store: store, Actor: desk.NodeActor(node), Files: files}
	d.Do = func(ctx context.Context, c desk.Command) (desk.Result, error) {
		return store.Do(ctx, desk.Request{Actor: d.Actor, Command: c})
	}
	return &Worker{d, log}
}

// retryDelay is the pause after a failure, such as a file that hasn't been replicated to this node
// yet.
const retryDelay = 10 * time.Second

var importJob = lifetime.Job{
	Name:   "imports",
	Impact: "These imports cannot finish. Undo them on the Import page, and upload the files again.",
}

// Run processes imports until ctx is cancelled. It must run on only one node at a time.
func (w *Worker) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		err := w.follow(ctx)
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			return nil
		}
		importJob.Report(ctx, w.log, err)
		lifetime.Sleep(ctx, retryDelay)
	}
	return nil
}

// follow processes pending imports, initially and whenever an import changes.
func (w *Worker) follow(ctx context.Context) error {
	from, err := desk.Get(ctx, w.desk.Store, w.desk.Actor, desk.Reader.Cursor)
	if err != nil {
		return err
	}

	// Subscribe yields a first batch immediately.
	for _, err := range w.desk.Store.Subscribe(ctx, w.desk.Actor, desk.TopicImports(), from) {
		if errors.Is(err, &desk.Error{Code: desk.TooOld}) {
			return w.follow(ctx)
		}
		if err == nil {
			err = w.processPending(ctx)
		}
		if err != nil {
			return err
		}
		importJob.Report(ctx, w.log, nil)
	}

	return ctx.Err()
}

// processPending continues every import that is running or being undone.
func (w *Worker) processPending(ctx context.Context) error {
	all, err := desk.Get(ctx, w.desk.Store, w.desk.Actor, desk.Reader.Imports)
	if err != nil {
		return err
	}

	var failed lifetime.ItemErrors
	for _, i := range all {
		var err error
		switch i.State {
		case desk.ImportRunning:
			err = ignoreGone(w.importFile(ctx, i))
		case desk.ImportUndoing:
			err = ignoreGone(w.desk.repeat(ctx, &desk.ContinueUndo{ID: i.ID}))
		}
		failed.Add(lifetime.ItemError("import", i.ID, err))
	}

	return failed.Err()
}

// ignoreGone returns nil if err means that the import no longer exists.
func ignoreGone(err error) error {
	if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldImport}) {
		return nil
	}
	return err
}

// importFile imports the conversations in i's file, skipping those that are already imported.
func (w *Worker) importFile(ctx context.Context, i *desk.Import) error {
	body, err := Open(ctx, w.desk.Files, i)
	if err != nil {
		return err
	}

	f, err := queued(ctx, func() (*conversationfile.File, error) { return w.desk.readTranscript(ctx, i, body, false) })
	_ = body.Close()
	if fileErr, ok := errors.AsType[*FileError](err); ok {
		_, err = w.desk.Do(ctx, &desk.EndImport{ID: i.ID, Failed: fileErr.Error()})
		return err
	}
	if err != nil {
		return err
	}

	reserve := &desk.ReserveImport{ID: i.ID, Count: uint64(f.Len()), Left: uint64(f.Skipped)}
	if _, err := w.desk.Do(ctx, reserve); err != nil {
		return err
	}

	i, err = desk.Read(ctx, w.desk.Store, w.desk.Actor, func(r desk.Reader) (*desk.Import, error) { return r.Import(i.ID) })
	if err != nil {
		return err
	}

	skipped, err := w.importAll(ctx, i, f)
	if err == nil {
		_, err = w.desk.Do(ctx, &desk.EndImport{ID: i.ID, Left: uint64(skipped)})
	}
	return err
}

// importAll imports the remaining conversations and returns how many the desk refused.
func (w *Worker) importAll(ctx context.Context, i *desk.Import, f *conversationfile.File) (skipped int, err error) {
	erased, err := desk.Get(ctx, w.desk.Store, w.desk.Actor, func(r desk.Reader) erasedRows { return findErasedRows(r, f) })
	if err != nil {
		return 0, err
	}

	byStart, err := desk.Get(ctx, w.desk.Store, w.desk.Actor, func(r desk.Reader) startMatches {
		return findStartMatches(r, f, erased, i.First)
	})
	if err != nil {
		return 0, err
	}

	addChanged := addsChanged(i)
	var refusals atomic.Int64
	err = parallel(ctx, min(f.Len(), int(i.Count)), func(ctx context.Context, n int) error {
		err := w.importConversation(ctx, i, f, n, erased.contains(f, n), byStart.repeatOf(n, addChanged) != notRepeated)
		refused, ok := errors.AsType[*desk.Error](err)
		if !ok {
			return err
		}

		badReference := refused.Code == desk.NotFound && refused.Field != desk.FieldImport
		if refused.Code == desk.Invalid || badReference || errors.Is(err, errErased) {
			w.log.DebugContext(ctx, "conversation skipped", "import", i.ID, "number", n, "err", err)
			refusals.Add(1)
			return nil
		}
		return err
	})

	return int(refusals.Load()), err
}

// maxChunkBytes limits the text in one command. Longer conversations are split across several.
const maxChunkBytes = desk.MaxCommand * 2 / 3

// errErased means that a conversation was imported before and then erased.
var errErased = &desk.Error{Code: desk.Ended, Field: desk.FieldErased}

// isWanted reports whether conversation n is neither erased nor added by an earlier import. c has its
// content ref. Asking first keeps erased text out of the Raft log, which stores refused commands too.
func (w *Worker) isWanted(ctx context.Context, i *desk.Import, n int, c *desk.Conversation) (bool, error) {
	return desk.Read(ctx, w.desk.Store, w.desk.Actor, func(r desk.Reader) (bool, error) {
		switch r.ErasedImport(i.Kind, c) {
		case 0:
			first := r.FirstImportedWith(c, c.Refs[0])
			return first == 0 || first >= i.First, nil
		case i.First + uint64(n): // this import has already counted it
			return false, nil
		}
		return false, errErased
	})
}

// isKnownByID reports whether the desk had conversation n, according to matchID, before the import.
// It leaves erased imports to isWanted, which counts them as skipped.
func (w *Worker) isKnownByID(ctx context.Context, i *desk.Import, f *conversationfile.File, n int, c *desk.Conversation) (bool, error) {
	id := f.IdentityAt(n)
	addChanged := addsChanged(i)
	return desk.Get(ctx, w.desk.Store, w.desk.Actor, func(r desk.Reader) bool {
		number := matchID(r, f, n, id, addChanged).number
		return number != 0 && number < i.First && r.ErasedImport(i.Kind, c) == 0
	})
}

// importConversation imports conversation n if it is wanted, resuming after any messages that are already
// stored. hasErasedRow keeps it out, unless this import has already counted it. So does knownByStart.
func (w *Worker) importConversation(
	ctx context.Context, i *desk.Import, f *conversationfile.File, n int, hasErasedRow, knownByStart bool,
) error {
	c, messages := withContentRef(f, n)
	if legacy := withLegacyRef(f, n, c.Refs[0]); legacy != nil {
		if wanted, err := w.isWanted(ctx, i, n, legacy); !wanted {
			return err
		}
	}

	stored, err := w.countMessages(ctx, i, n)
	if err != nil {
		return err
	}

	if hasErasedRow && stored == 0 {
		return w.desk.view(ctx, func(r desk.Reader) error {
			if r.ErasedImport(i.Kind, &c) == i.First+uint64(n) {
				return nil
			}
			return errErased
		})
	}

	if stored == 0 {
		if known, err := w.isKnownByID(ctx, i, f, n, &c); known || knownByStart || err != nil {
			return err
		}
	}

	for stored < len(messages) {
		if wanted, err := w.isWanted(ctx, i, n, &c); !wanted {
			return err
		}

		end := stored
		size := 0
		for end < len(messages) && (end == stored || size+len(messages[end].Text) < maxChunkBytes) {
			size += len(messages[end].Text) + 64
			end++
		}

		_, err := w.desk.Do(ctx, &desk.ImportConversation{
			Import:       i.ID,
			At:           uint64(n),
			After:        uint64(stored),
			Last:         end == len(messages),
			Conversation: c,
			Messages:     messages[stored:end],
		})
		if err != nil {
			return err
		}
		stored = end
	}

	return nil
}

// countMessages returns the number of messages of conversation n that are already stored.
func (w *Worker) countMessages(ctx context.Context, i *desk.Import, n int) (stored int, err error) {
	if i.Done == 0 {
		return 0, nil // not a resumed import
	}

	err = w.desk.view(ctx, func(r desk.Reader) error {
		number := i.First + uint64(n)
		if i.Kind == desk.ImportedTickets {
			t, err := r.Ticket(number)
			if err == nil {
				stored = int(t.Entries)
			}
			return err
		}

		chat, err := r.Chat(number)
		if err == nil {
			stored = int(chat.MessageCount)
		}
		return err
	})

	return stored, desk.IgnoreNotFound(err)
}
