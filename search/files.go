// SPDX-License-Identifier: Apache-2.0

package search

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
	"refdesk/search/extract"
)

// Files opens the desk's files.
type Files interface {
	// Open opens a file of a chat.
	Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error)
	// Attachment writes the file with the given number, from 0, of a mail.
	Attachment(ctx context.Context, hash string, file int, w io.Writer) error
}

// Extractor extracts the text of a file. A file without any is no error; after an error it is tried again.
type Extractor func(ctx context.Context, name, mediaType string, file []byte) (string, error)

// ReadFiles makes the follower index the text of files. It must be called before Run.
//
// A line or an entry is indexed at once, with the names of its files, and marked in the index as having files to read. They are
// read one after the other beside what else is indexed. Their text is kept with that of the line or entry and leaves the index with
// it. What is marked outlasts a restart.
func (f *Follower) ReadFiles(files Files, extractor Extractor) { f.files, f.extract = files, extractor }

// retryFiles is the pause after which the follower tries again to read a file.
const retryFiles = 5 * time.Minute

// fileMark separates the text of a line or entry from the text of its files.
const fileMark = "\f"

// unread is a document with files to read.
type unread struct {
	id     string
	number uint64 // of the chat or ticket
}

// readFiles reads the files of marked documents until ctx ends.
func (f *Follower) readFiles(ctx context.Context) {
	later := map[string]time.Time{}
	for ctx.Err() == nil {
		waiting, err := f.index.unread(ctx)
		for _, u := range waiting {
			if time.Now().Before(later[u.id]) || ctx.Err() != nil {
				continue
			}
			delete(later, u.id)
			if one := f.readFilesOf(ctx, u); one != nil {
				later[u.id] = time.Now().Add(retryFiles)
				err = one
			}
		}
		if err != nil && ctx.Err() == nil {
			f.log.Warn("files can't be searched yet; they are tried again", "err", err)
		}
		select {
		case <-time.After(retryFiles):
		case <-f.filesCame:
		case <-ctx.Done():
		}
	}
}

// readFilesOf reads the files of one document and indexes its chat or ticket with them.
func (f *Follower) readFilesOf(ctx context.Context, u unread) error {
	b := gather(nil)
	list, of := lineFile, b.chats
	if strings.HasPrefix(u.id, "e") {
		list, of = attachments, b.tickets
	}
	of[u.number] = true
	files, err := desk.Read(ctx, f.store, f.node, func(r desk.Reader) ([]file, error) { return list(r, u) })
	if desk.IgnoreHidden(err) != nil {
		return err
	}
	var text strings.Builder
	for _, x := range files {
		s, err := f.textOf(ctx, x)
		if err != nil {
			return err
		}
		if text.Len()+len(s) < maxWhole {
			text.WriteString(s + "\n")
		}
	}
	f.docs.Lock()
	defer f.docs.Unlock()
	b.texts = f.keptFiles(ctx, u.id, text.String())
	defer f.tell()
	return f.change(ctx, b, 0)
}

// file is the file of a line, or one that is attached to a mail.
type file struct {
	name, mediaType string
	size            uint64
	hash            string // of the file, or of its mail
	attachment      int    // its number in the mail; -1 if it is a line's
}

// lineFile returns the file of a chat's line, if it still exists.
func lineFile(r desk.Reader, u unread) ([]file, error) {
	files, err := r.ChatFiles(u.number)
	if err != nil {
		return nil, err
	}
	for _, x := range files {
		l, err := r.Line(u.number, x.Line)
		if err != nil {
			return nil, err
		}
		if lineID(l.Seq) == u.id && !x.Gone() {
			return []file{{x.Name, x.Type, x.Size, x.Hash, -1}}, nil
		}
	}
	return nil, nil
}

// attachments returns the files of a ticket's entry.
func attachments(r desk.Reader, u unread) (out []file, err error) {
	entries, err := r.Entries(u.number, 0, 0)
	for _, e := range entries {
		if entryID(e.Seq) != u.id {
			continue
		}
		for i, x := range e.Files {
			out = append(out, file{x.Name, x.Type, x.Size, e.Blob, i})
		}
	}
	return out, err
}

func (f *Follower) textOf(ctx context.Context, x file) (string, error) {
	if x.size > extract.MaxFile {
		return "", nil
	}
	var content bytes.Buffer
	if err := f.load(ctx, x, &content); err != nil {
		return "", fmt.Errorf("read a file to search in: %w", err)
	}
	text, err := f.extract(ctx, x.name, x.mediaType, content.Bytes())
	return strings.ReplaceAll(text, fileMark, "\n"), err
}

func (f *Follower) load(ctx context.Context, x file, w io.Writer) error {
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

// keptFiles returns a function that looks up the text of a document's files: what was read just now for one document, and what the index
// has for the others. own is what the document says itself; if that has changed, the files are read again.
func (f *Follower) keptFiles(ctx context.Context, id, text string) func(string, string) (string, bool, error) {
	return func(of, own string) (string, bool, error) {
		if of == id {
			return text, true, nil
		}
		kept, err := f.index.text(ctx, of)
		files, known := strings.CutPrefix(kept, own+fileMark)
		return files, known && err == nil, err
	}
}

// addFiles adds the text of its files to a document, or marks the document as one with unread files. It returns that text.
func (b *batch) addFiles(d *Doc) (string, error) {
	if b.texts != nil {
		text, known, err := b.texts(d.ID, d.Text)
		if err != nil || known {
			d.Text += fileMark + text
			return text, err
		}
	}
	d.Unread = true
	return "", nil
}

// addLineFile does the same for a line with a file that still exists.
func (b *batch) addLineFile(r desk.Reader, l *desk.Line, d *Doc) (string, error) {
	if l.Kind != desk.FileLine {
		return "", nil
	}
	file, err := r.LineFile(l.Chat, l.Line)
	if err != nil || file.Gone() {
		return "", desk.IgnoreHidden(err)
	}
	return b.addFiles(d)
}

// addAttachments does the same for an entry whose mail has files. Their names are found at once.
func (b *batch) addAttachments(e *desk.TicketEntry, d *Doc) (string, error) {
	if len(e.Files) == 0 || e.Blob == "" {
		return "", nil
	}
	var names strings.Builder
	for _, x := range e.Files {
		names.WriteString("\n" + x.Name)
	}
	d.Text += names.String()
	text, err := b.addFiles(d)
	return names.String() + "\n" + text, err
}

// withFiles adds the text of files to a whole chat or ticket, as far as it fits.
func withFiles(d Doc, texts []string) Doc {
	for _, s := range texts {
		if s != "" && len(d.Text)+len(s) < 2*maxWhole {
			d.Text += "\n" + s
		}
	}
	return d
}

// unread lists the documents with unread files.
func (x *Index) unread(ctx context.Context) (out []unread, err error) {
	err = x.view(ctx, func(r *reading) {
		for _, s := range r.segs {
			for doc := range roaring.Values(s.having("unread", "file")) {
				out = append(out, unread{s.id(doc), uint64(s.cols.chats[doc])})
			}
		}
	})
	return out, err
}

// text returns the stored text of a document, or "" if there is none.
func (x *Index) text(ctx context.Context, id string) (text string, err error) {
	err = x.view(ctx, func(r *reading) {
		for _, s := range r.segs {
			for doc := range roaring.Values(s.named(id)) {
				if s.gone == nil || !s.gone.Contains(doc) {
					text = s.stored(doc).text
				}
			}
		}
	})
	return text, err
}
