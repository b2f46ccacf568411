// SPDX-License-Identifier: Apache-2.0

package search

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/search/extract"
)

// Files gives access to uploaded files and email attachments.
type Files interface {
	// Open opens a file that was sent in a chat.
	Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error)
	// Attachment writes an email's attachment with the given zero-based index to w.
	Attachment(ctx context.Context, hash string, file int, w io.Writer) error
}

// Extractor returns the text of a file, or "" if it has none. An error causes a later retry.
type Extractor func(ctx context.Context, name, mediaType string, file []byte) (string, error)

// ReadFiles enables indexing of file contents. It must be called before Run.
//
// A message or entry is first indexed with only its file names and flagged as Unread. The flag is
// stored in the index, so it survives a restart. A background goroutine then extracts the files one
// at a time. Their text becomes part of the same document and is deleted with it.
func (f *Indexer) ReadFiles(files Files, extractor Extractor) {
	f.files = files
	f.extract = extractor
}

// extractRetryDelay is the wait before retrying a failed extraction.
const extractRetryDelay = 5 * time.Minute

// fileSeparator separates the text of a message or entry from the text of its files.
const fileSeparator = "\f"

// pendingDoc identifies a document whose files await extraction.
type pendingDoc struct {
	id     string
	number uint64 // chat or ticket number
}

var extractJob = lifetime.Job{
	Name:   "attachment indexing",
	Impact: "Searches miss the text of some attachments.",
	Grace:  15 * time.Minute,
}

// extractLoop extracts the files of pending documents until ctx is done.
func (f *Indexer) extractLoop(ctx context.Context) {
	type failure struct {
		err     error
		retryAt time.Time
	}

	failures := map[string]failure{}
	for ctx.Err() == nil {
		var failed lifetime.ItemErrors
		waiting, err := f.index.pendingDocs(ctx)
		failed.Add(err)

		for _, doc := range waiting {
			if ctx.Err() == nil && !time.Now().Before(failures[doc.id].retryAt) {
				delete(failures, doc.id)
				if err := f.extractFiles(ctx, doc); err != nil {
					failures[doc.id] = failure{err, time.Now().Add(extractRetryDelay)}
				}
			}
			failed.Add(lifetime.ItemError("chat or ticket", doc.number, failures[doc.id].err))
		}
		extractJob.Report(ctx, f.log, failed.Err())

		select {
		case <-time.After(extractRetryDelay):
		case <-f.filesPending:
		case <-ctx.Done():
		}
	}
}

// extractFiles extracts the files of one document and indexes their text.
func (f *Indexer) extractFiles(ctx context.Context, doc pendingDoc) error {
	b := newBatch(nil)
	b.appendTo = f.index
	listFiles := func(r desk.Reader) ([]fileRef, error) { return messageFile(r, doc) }
	if strings.HasPrefix(doc.id, "e") {
		e, err := desk.Get(ctx, f.store, f.node, doc.entry)
		if e == nil {
			return err // an event will delete the document
		}

		b.entries[e.Ticket] = []uint64{e.N}
		listFiles = func(r desk.Reader) ([]fileRef, error) { return attachments(r, e.Ticket, e.N) }
	} else {
		b.chats[doc.number] = true
	}

	files, err := desk.Read(ctx, f.store, f.node, listFiles)
	if desk.IgnoreHidden(err) != nil {
		return err
	}

	var text strings.Builder
	for _, x := range files {
		s, err := f.textOf(ctx, x)
		if err != nil {
			return err
		}
		if text.Len()+len(s) < maxCombinedText {
			text.WriteString(s + "\n")
		}
	}

	f.indexMu.Lock()
	defer f.indexMu.Unlock()

	// A file may have been redacted meanwhile, so its text counts only if the files are unchanged in
	// the snapshot that is indexed.
	b.fileText = func(r desk.Reader, id, body string) (string, bool, error) {
		if id != doc.id {
			return f.indexedFileText(ctx)(r, id, body)
		}

		current, err := listFiles(r)
		if !slices.Equal(current, files) {
			f.filesPending.Set()
			return "", false, err
		}
		return text.String(), true, err
	}
	defer f.updated.Broadcast()
	return f.applyBatch(ctx, b, 0)
}

// fileRef identifies an upload or an email attachment.
type fileRef struct {
	name, mediaType string
	size            uint64
	hash            string // blob hash of the file, or of the enclosing email
	attachment      int    // index within the email; -1 if the blob is the file itself
	upload          bool   // it has a desk.File record
}

// messageFile returns the file of a chat's message, if it still exists.
func messageFile(r desk.Reader, doc pendingDoc) ([]fileRef, error) {
	files, err := r.ChatFiles(doc.number)
	if err != nil {
		return nil, err
	}

	for _, x := range files {
		m, err := r.ChatMessage(doc.number, x.MessageNumber)
		if err != nil {
			return nil, err
		}
		if messageID(m.Seq) == doc.id && !x.Gone() {
			return []fileRef{uploadRef(x)}, nil
		}
	}

	return nil, nil
}

// entry returns the ticket entry of a document, or nil if it no longer exists.
func (doc pendingDoc) entry(r desk.Reader) *desk.TicketEntry {
	t, err := r.Ticket(doc.number)
	if err != nil {
		return nil
	}

	matches := func(e *desk.TicketEntry) bool { return entryID(e.Seq) == doc.id }
	entries := r.Thread(t, desk.PageRequest{Limit: longThreadEntries}).Rows // it is usually among the newest
	if !slices.ContainsFunc(entries, matches) {
		entries = r.WholeThread(t)
	}

	if i := slices.IndexFunc(entries, matches); i >= 0 {
		return entries[i]
	}
	return nil
}

// attachments returns the files of a ticket's entry.
func attachments(r desk.Reader, ticket, n uint64) ([]fileRef, error) {
	e, err := r.Entry(ticket, n)
	if err != nil {
		return nil, err
	}
	return entryFiles(r, e), nil
}

// entryFiles returns the stored files of an entry: those of its email, then those that staff attached.
func entryFiles(r desk.Reader, e *desk.TicketEntry) (out []fileRef) {
	for i, x := range e.Files {
		if from := e.FileSource(i); from.Hash != "" {
			out = append(out, fileRef{name: x.Name, mediaType: x.Type, size: x.Size, hash: from.Hash, attachment: int(from.Part) - 1})
		}
	}
	if e.Kind == desk.EntrySystem {
		return out
	}

	uploads, _ := r.AttachedFiles(e.Ticket, e.N) // r has read the entry, so it may read these
	for _, x := range uploads {
		out = append(out, uploadRef(x))
	}
	return out
}

func uploadRef(f *desk.File) fileRef {
	return fileRef{name: f.Name, mediaType: f.Type, size: f.Size, hash: f.Hash, attachment: -1, upload: true}
}

// fileNames returns the names of files, each after a line break.
func fileNames(files []fileRef) string {
	var names strings.Builder
	for _, f := range files {
		names.WriteString("\n" + f.name)
	}
	return names.String()
}

func (f *Indexer) textOf(ctx context.Context, x fileRef) (string, error) {
	if x.size > extract.MaxFile {
		return "", nil
	}

	var content bytes.Buffer
	if err := f.load(ctx, x, &content); err != nil {
		return "", fmt.Errorf("read file for indexing: %w", err)
	}

	text, err := f.extract(ctx, x.name, x.mediaType, content.Bytes())
	return strings.ReplaceAll(text, fileSeparator, "\n"), err
}

func (f *Indexer) load(ctx context.Context, x fileRef, w io.Writer) error {
	if x.attachment >= 0 {
		return f.files.Attachment(ctx, x.hash, x.attachment, w)
	}

	r, _, err := f.files.Open(ctx, x.hash)
	if err != nil {
		return err
	}

	_, err = io.Copy(w, r)
	return errors.Join(err, r.Close())
}

// indexedFileText returns a function for batch.fileText that yields previously indexed text. If a
// document's body has changed, its file text counts as unknown and is extracted again.
func (f *Indexer) indexedFileText(ctx context.Context) func(desk.Reader, string, string) (string, bool, error) {
	return func(_ desk.Reader, docID, body string) (string, bool, error) {
		kept, err := f.index.storedText(ctx, docID)
		files, known := strings.CutPrefix(kept, body+fileSeparator)
		return files, known && err == nil, err
	}
}

// addFiles appends the extracted file text to d and returns it. If the text is not available yet,
// it flags d as Unread.
func (b *batch) addFiles(r desk.Reader, d *Doc) (string, error) {
	if b.fileText != nil {
		text, known, err := b.fileText(r, d.ID, d.Text)
		if err != nil || known {
			d.Text += fileSeparator + text
			return text, err
		}
	}

	d.Unread = true
	return "", nil
}

// addMessageFile calls addFiles if the message has a file that still exists.
func (b *batch) addMessageFile(r desk.Reader, m *desk.ChatMessage, d *Doc) (string, error) {
	if m.Kind != desk.FileMessage {
		return "", nil
	}
	file, err := r.ChatMessageFile(m.Chat, m.Number)
	if err != nil || file.Gone() {
		return "", desk.IgnoreHidden(err)
	}
	return b.addFiles(r, d)
}

// addAttachments calls addFiles if the entry has attachments. Their names are indexed immediately.
func (b *batch) addAttachments(r desk.Reader, files []fileRef, d *Doc, namesOnly bool) (string, error) {
	names := fileNames(files)
	d.Text += names
	if namesOnly || len(files) == 0 {
		return names, nil
	}

	text, err := b.addFiles(r, d)
	return names + "\n" + text, err
}

// withFiles appends file texts to a chat or ticket document, skipping any that would exceed the
// size limit.
func withFiles(d Doc, texts []string) Doc {
	for _, s := range texts {
		if s != "" && len(d.Text)+len(s) < 2*maxCombinedText {
			d.Text += "\n" + s
		}
	}
	return d
}

// pendingDocs lists the documents flagged as Unread.
func (x *Index) pendingDocs(ctx context.Context) (out []pendingDoc, err error) {
	err = x.view(ctx, func(snap *snapshot) {
		for _, s := range snap.segments {
			for doc := range roaring.Values(s.docsWithValue("unread", "file")) {
				out = append(out, pendingDoc{s.id(doc), uint64(s.cols.chats[doc])})
			}
		}
	})
	return out, err
}

// storedText returns the stored text of a document, or "" if there is none.
func (x *Index) storedText(ctx context.Context, id string) (text string, err error) {
	err = x.view(ctx, func(snap *snapshot) {
		for _, s := range snap.segments {
			for doc := range roaring.Values(s.docsWithID(id)) {
				if s.deleted == nil || !s.deleted.Contains(doc) {
					text = s.stored(doc).text
				}
			}
		}
	})
	return text, err
}
