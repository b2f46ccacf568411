// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/transcript"
	"refdesk/cluster/lifetime"
)

// Worker imports chats and tickets, and undoes such imports, as the desk's records say.
type Worker struct {
	desk *Desk // with the rights of the node
	log  *slog.Logger
}

// NewWorker returns the worker of a node.
func NewWorker(store desk.Store, files desk.Blobs, node string, log *slog.Logger) *Worker {
	d := &Desk{Store: store, Actor: desk.NodeActor(node), Files: files}
	d.Do = func(ctx context.Context, c desk.Command) (desk.Reply, error) {
		return store.Do(ctx, desk.Request{Actor: d.Actor, Command: c})
	}
	return &Worker{d, log}
}

// retryAfter is the pause after a failure, such as a file that isn't on this node yet.
const retryAfter = 10 * time.Second

// Run works on all imports until ctx ends. One node at a time may run it.
func (w *Worker) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		err := w.follow(ctx)
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			return nil
		}
		w.log.WarnContext(ctx, "an import rests; it goes on soon", "err", err)
		lifetime.Sleep(ctx, retryAfter)
	}
	return nil
}

// follow does what there is to do, and again whenever an import changes.
func (w *Worker) follow(ctx context.Context) error {
	from, err := desk.Get(ctx, w.desk.Store, w.desk.Actor, desk.Reader.Cursor)
	if err != nil {
		return err
	}
	for _, err := range w.desk.Store.Follow(ctx, w.desk.Actor, desk.TopicImports(), from) { // the first batch comes at once
		if errors.Is(err, &desk.Error{Code: desk.TooOld}) {
			return w.follow(ctx)
		}
		if err == nil {
			err = w.work(ctx)
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// work runs and undoes the imports for which somebody has asked.
func (w *Worker) work(ctx context.Context) error {
	all, err := desk.Get(ctx, w.desk.Store, w.desk.Actor, desk.Reader.Imports)
	for _, i := range all {
		if err != nil {
			return err
		}
		switch i.State {
		case desk.ImportRunning:
			err = ignoreGone(w.importFile(ctx, i))
		case desk.ImportUndoing:
			err = ignoreGone(w.desk.repeat(ctx, &desk.ContinueUndo{ID: i.ID}))
		}
	}
	return err
}

// ignoreGone drops the error that says that an import is over.
func ignoreGone(err error) error {
	if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "import"}) {
		return nil
	}
	return err
}

// importFile reads an import's file and proposes its conversations. It skips those that the desk has already.
func (w *Worker) importFile(ctx context.Context, i *desk.Import) error {
	body, err := Open(ctx, w.desk.Files, i)
	if err != nil {
		return err
	}
	f, err := w.desk.readTranscript(ctx, i, body)
	_ = body.Close()
	if wrong, ok := errors.AsType[*FileError](err); ok {
		_, err = w.desk.Do(ctx, &desk.EndImport{ID: i.ID, Failed: wrong.Error()})
		return err
	}
	if err != nil {
		return err
	}
	if _, err := w.desk.Do(ctx, &desk.ReserveImport{ID: i.ID, Count: uint64(f.Len()), Left: uint64(f.Skipped)}); err != nil {
		return err
	}
	i, err = desk.Read(ctx, w.desk.Store, w.desk.Actor, func(r desk.Reader) (*desk.Import, error) { return r.Import(i.ID) })
	if err != nil {
		return err
	}
	left, err := w.propose(ctx, i, f)
	if err == nil {
		_, err = w.desk.Do(ctx, &desk.EndImport{ID: i.ID, Left: uint64(left)})
	}
	return err
}

// propose proposes the conversations that the desk doesn't have yet, and returns how many it refuses.
func (w *Worker) propose(ctx context.Context, i *desk.Import, f *transcript.File) (left int, err error) {
	var refusals atomic.Int64
	err = parallel(ctx, min(f.Len(), int(i.Count)), func(ctx context.Context, n int) error {
		err := w.importConversation(ctx, i, f, n)
		if refused, ok := errors.AsType[*desk.Error](err); ok && (refused.Code == desk.Invalid || refused.Code == desk.NotFound && refused.Field != "import") {
			w.log.DebugContext(ctx, "a conversation is left out", "import", i.ID, "number", n, "err", err)
			refusals.Add(1)
			return nil
		}
		return err
	})
	return int(refusals.Load()), err
}

// commandBytes bounds the text of one command: a long conversation needs several.
const commandBytes = desk.MaxCommand * 2 / 3

// importConversation proposes one conversation, as far as the desk doesn't have it.
func (w *Worker) importConversation(ctx context.Context, i *desk.Import, f *transcript.File, n int) error {
	c, lines := f.At(n)
	have, err := w.countLines(ctx, i, n)
	if err != nil {
		return err
	}
	for have < len(lines) {
		end, size := have, 0
		for end < len(lines) && (end == have || size+len(lines[end].Text) < commandBytes) {
			size += len(lines[end].Text) + 64
			end++
		}
		_, err := w.desk.Do(ctx, &desk.ImportConversation{
			Import: i.ID, At: uint64(n), After: uint64(have), Last: end == len(lines), Conversation: c, Said: lines[have:end],
		})
		if len(c.Cc) > 0 && errors.Is(err, &desk.Error{Code: desk.NoQuorum, Field: "version"}) { // a node of an earlier release knows no copies
			c.Cc = nil
			continue
		}
		if err != nil {
			return err
		}
		have = end
	}
	return nil
}

// countLines returns how many lines of a conversation the desk has already.
func (w *Worker) countLines(ctx context.Context, i *desk.Import, n int) (have int, err error) {
	if i.Done == 0 {
		return 0, nil // none is sent again
	}
	err = w.desk.view(ctx, func(r desk.Reader) error {
		number := i.First + uint64(n)
		if i.Kind == desk.ImportedTickets {
			t, err := r.Ticket(number)
			if err == nil {
				have = int(t.Entries)
			}
			return err
		}
		chat, err := r.Chat(number)
		if err == nil {
			have = int(chat.Lines)
		}
		return err
	})
	return have, desk.IgnoreNotFound(err)
}
