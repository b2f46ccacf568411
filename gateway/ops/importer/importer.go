// SPDX-License-Identifier: Apache-2.0

// Package importer imports FAQs, saved replies, staff, the patron directory, recorded questions,
// rotas, and chats and tickets exported from another system.
//
// The web UI and the CLI use the same steps for all of them. Importer.Plan turns a file into a Plan,
// which shows how the file was parsed, what would change and which rows are skipped. Plan.Apply
// makes the changes, and Importer.Undo reverts them within a day. Each kind of import has its own
// source file and an entry in KindOf.
//
// Chats and tickets are imported in the background by a Worker on the leader, so an import survives
// the loss of the browser or node that started it.
package importer

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/savedreplyfile"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/format/stafffile"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/ops/faqops"
)

// Kind describes one kind of import.
type Kind struct {
	Noun     string         // singular name of an imported item
	Headings sheet.Headings // recognised columns and their headings
	MaxFile  int64          // bytes
	Heads    []string       // column headings for Plan.Rows

	plan func(ctx context.Context, d *Importer, f *File) (*Plan, error)
	undo func(id string) desk.Command // repeated while the result's Value is "more"
}

// KindOf returns the description of k. Chats and tickets share one Kind.
func KindOf(k desk.ImportKind) Kind {
	undoItems := func(id string) desk.Command { return &desk.UndoImportItems{Import: id} }

	switch k {
	case desk.ImportedFAQs:
		return Kind{
			Noun:     "FAQ",
			Headings: faqfile.Headings(),
			MaxFile:  faqfile.MaxFile,
			Heads:    []string{"Question", "Answer", "Status"},
			plan:     planFAQs,
			undo:     faqops.UndoImportCommand,
		}
	case desk.ImportedSavedReplies:
		return Kind{
			Noun:     "reply",
			Headings: savedreplyfile.Headings(),
			MaxFile:  savedreplyfile.MaxFile,
			Heads:    []string{"Name", "Reply"},
			plan:     planReplies,
			undo:     undoItems,
		}
	case desk.ImportedStaff:
		return Kind{
			Noun:     "person",
			Headings: stafffile.Headings(),
			MaxFile:  stafffile.MaxFile,
			Heads:    []string{"Username", "Name", "Email", "Role", "Departments"},
			plan:     planStaff,
			undo:     undoItems,
		}
	case desk.ImportedQuestions:
		return questionsKind()
	case desk.ImportedRota:
		return Kind{Noun: "shift", Headings: rotafile.Headings(), MaxFile: rotafile.MaxFile, plan: planRota}
	case desk.ImportedPatrons:
		return Kind{
			Noun:     "person",
			Headings: directory.Headings(),
			MaxFile:  directory.MaxFile,
			Heads:    []string{"Name", "Email", "Phone", "Library card", "Group"},
			plan:     planPatrons,
		}
	}

	return Kind{
		Noun:     "chat",
		Headings: conversationfile.Headings(),
		MaxFile:  conversationfile.MaxFile,
		Heads:    []string{"Started", "Patron", "Department", "Messages"},
		plan:     planConversations,
		undo:     func(id string) desk.Command { return &desk.UndoImport{ID: id} },
	}
}

// Importer gives an import access to the desk, with the permissions of Actor.
type Importer struct {
	Store   desk.Store
	Actor   desk.Actor
	Do      func(context.Context, desk.Command) (desk.Result, error) // commits a command as Actor
	Patrons Patrons                                                  // nil if there is no directory
	Files   desk.Blobs                                               // stores FAQ images and import files
	Web     *http.Client                                             // downloads FAQ images; see NewPictureClient

	SetRota func(context.Context, *desk.Rota, []desk.Shift) error // see adminops.Manager.SetRota
}

// Patrons is the patron directory.
type Patrons interface {
	File(ctx context.Context, actor desk.Actor, library string) (string, error)
	Replace(ctx context.Context, actor desk.Actor, library string, file []byte) error
}

func (d *Importer) view(ctx context.Context, f func(desk.Reader) error) error {
	return d.Store.View(ctx, d.Actor, f)
}

// File is a file to import. The embedded Import holds the parsing options and need not be stored.
type File struct {
	desk.Import
	Body  io.Reader // ideally a *Body, whose length is known and which waits on disk
	Owner string    // saved replies only: the owning account, or "" for shared replies
	Table bool      // FAQs only: parse as a table instead of detecting the format

	Review bool // the user sees the mapping first, so uncertain values are not preselected

	Library string // patrons only: the target library, or "" for the actor's

	CopyPictures bool // FAQs only: download the images that are on other sites
}

// columnOverrides returns the choices that the user made for columns and values.
func columnOverrides(i *desk.Import) sheet.Overrides { return sheet.OverridesFrom(i.Columns) }

// Body is a file of known size, which lets parsers allocate exactly the memory needed.
type Body struct {
	io.ReadSeekCloser
	Size int64
}

// Len returns the length in bytes.
func (b *Body) Len() int { return int(b.Size) }

// Open opens an import's stored file.
func Open(ctx context.Context, files desk.Blobs, i *desk.Import) (*Body, error) {
	f, size, err := files.Open(ctx, i.File)
	if err != nil {
		return nil, fmt.Errorf("open the file of an import: %w", err)
	}
	return &Body{f, size}, nil
}

// NewID returns a unique import ID. IDs sort chronologically.
func NewID(now time.Time) string {
	return now.UTC().Format("20060102T150405.000") + "-" + rand.Text()[:6]
}

// FileError reports a problem with the file's contents, as opposed to a failure of the desk.
type FileError struct{ err error }

func (e *FileError) Error() string { return e.err.Error() }
func (e *FileError) Unwrap() error { return e.err }

// Plan plans an import without changing anything. On a *FileError that mapping the columns could
// fix, the returned Plan lists the columns. It waits while another file is being read.
func (d *Importer) Plan(ctx context.Context, kind desk.ImportKind, f *File) (*Plan, error) {
	f.ID = cmp.Or(f.ID, NewID(time.Now()))
	p, err := queued(ctx, func() (*Plan, error) { return KindOf(kind).plan(ctx, d, f) })
	return cmp.Or(p, &Plan{}), err
}
