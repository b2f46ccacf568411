// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// ImportKind is the type of data in an import.
type ImportKind string

// The kinds of import.
const (
	ImportedChats   ImportKind = "chats"
	ImportedTickets ImportKind = "tickets"
	// UndetectedConversations is a staged file of chats or tickets that could not be decoded yet.
	UndetectedConversations ImportKind = ""
	// The web front end imports the following kinds itself. Their Import only holds the file while
	// the user maps its columns.
	ImportedFAQs         ImportKind = "faqs"
	ImportedPatrons      ImportKind = "patrons"
	ImportedStaff        ImportKind = "staff"
	ImportedSavedReplies ImportKind = "replies"
	ImportedRota         ImportKind = "rota"
)

// isKnown reports whether an Import can have this kind.
func (k ImportKind) isKnown() bool {
	switch k {
	case ImportedChats, ImportedTickets, UndetectedConversations, ImportedFAQs, ImportedPatrons, ImportedStaff,
		ImportedSavedReplies, ImportedQuestions, ImportedRota:
		return true
	}
	return false
}

// ImportState is the state of an import.
type ImportState string

// The states of an import, in order. When an undo has finished, the import is deleted.
const (
	ImportReady   ImportState = "ready"
	ImportRunning ImportState = "running"
	ImportDone    ImportState = "done"
	ImportUndoing ImportState = "undoing"
)

// Limits on imports.
const (
	MaxImported          = 100_000 // conversations in one import
	importTTL            = 24 * time.Hour
	maxUnfinishedImports = 20 // ready or running imports per library
	MaxImportMappings    = 500
)

// Import is an import of chats or tickets from another system. The leader reads its file and
// proposes an ImportConversation for each conversation. These are numbered by opening time within a
// reserved range, First to First+Count-1. The record is kept afterwards, because that range is out
// of chronological order with the desk's own numbers.
type Import struct {
	ID          string // ids sort by time
	Kind        ImportKind
	Name        string       // file name
	File        string       // hash; "" = no longer needed
	Columns     []FieldValue // maps column headings, and keys of values, to their meanings
	Departments []FieldValue // maps the file's departments to the desk's; the name "" is the fallback
	DayFirst    bool         // how to read ambiguous dates
	MonthFirst  bool
	By          string `departure:"history"` // account that uploaded the file; "" = an administrator
	At          Time
	State       ImportState
	First       uint64 // number of the first conversation
	Count       uint64 // how many numbers were reserved
	Done        uint64 // conversations imported so far
	Left        uint64 // conversations skipped
	Passed      uint64 // numbers that an undo has processed
	Until       Time   // deadline for undoing it or, in ImportReady, for starting it
	Failed      string // why it ended early
	Whole       bool   `since:"4"` // an administrator started the import or its undo, which may affect any department
}

const importTable Table = "import"

func (i *Import) table() Table           { return importTable }
func (i *Import) key() key               { return importKey(i.ID) }
func importKey(id string) key            { return key("").word(id) }
func (i *Import) contains(n uint64) bool { return i.Count > 0 && n >= i.First && n-i.First < i.Count }

func (i *Import) entries() []IndexEntry {
	if i.File == "" {
		return nil
	}
	return []IndexEntry{hashEntry(i.File)}
}

// importsSubscriber is the reserved account name whose topic carries import events for the nodes.
const importsSubscriber = "!imports"

// TopicImports selects the changes of all imports.
func TopicImports() Topic { return TopicAccount(importsSubscriber) }

// saveImport stores an import and notifies the node that runs it.
func (s *state) saveImport(i *Import) Result {
	put(s, i)
	return s.emitTo(importsSubscriber, Event{Kind: ImportChanged, Staff: i.By, Value: i.ID})
}

// endImport ends an import and releases its file.
func (s *state) endImport(i *Import) Result {
	file := i.File
	i.File = ""
	i.Columns = nil
	i.Departments = nil
	result := s.saveImport(i)
	s.releaseFiles(file)
	return result
}

// SetImport prepares an import with its file and mappings, without starting it. A majority of the
// nodes must have the file.
type SetImport struct {
	ID          string
	Kind        ImportKind
	Name        string
	File        string
	Columns     []FieldValue
	Departments []FieldValue
	DayFirst    bool
	MonthFirst  bool
}

func (x *SetImport) fileHashes() []string { return []string{x.File} }

func (x *SetImport) check() error {
	switch {
	case !isPlainText(x.ID, 64):
		return refuseField(Invalid, FieldImport)
	case !x.Kind.isKnown():
		return refuseField(Invalid, "kind")
	case !isHexHash(x.File):
		return refuseField(Invalid, FieldFile)
	case len(x.Columns) > MaxImportMappings || slices.ContainsFunc(x.Columns, invalidMapping):
		return refuseField(Invalid, "columns")
	case len(x.Departments) > MaxImportMappings || slices.ContainsFunc(x.Departments, invalidMapping):
		return refuseField(Invalid, FieldDepartments)
	}
	return nil
}

func invalidMapping(f FieldValue) bool {
	return firstError(checkShort(f.Name, "", 300), checkShort(f.Value, "", 64)) != nil
}

func (x *SetImport) apply(s *state) (Result, error) {
	if !s.actor().mayStage(x.Kind) {
		return Result{}, refuse(NotAllowed)
	}
	if err := x.check(); err != nil {
		return Result{}, err
	}
	if err := s.checkImportTargets(x.Departments); err != nil {
		return Result{}, err
	}

	i := get[Import](s, importKey(x.ID))
	switch {
	case i != nil && s.ownImport(x.ID) == nil:
		return Result{}, refuseField(NotFound, FieldImport)
	case i != nil && i.State != ImportReady:
		return Result{}, refuseField(Conflict, FieldImport)
	case i == nil && s.unfinishedImports(x.Kind) >= maxUnfinishedImports:
		return Result{}, refuseField(Busy, FieldImports)
	case i == nil:
		i = &Import{ID: x.ID, State: ImportReady, By: s.staffActor()}
	}

	was := i.File
	i.Kind = x.Kind
	i.Name = cleanFileName(x.Name, s.maskLiveCards)
	i.File = x.File
	i.Columns = x.Columns
	i.Departments = x.Departments
	i.DayFirst = x.DayFirst
	i.MonthFirst = x.MonthFirst
	i.At = s.now
	i.Until = s.now.Add(importTTL)
	result := s.saveImport(i)
	if was != i.File {
		s.releaseFiles(was)
	}
	return result, nil
}

// unfinishedImports counts the imports of the actor's library that still hold their files. Staff
// outside any library share one count. Saved replies are counted apart and by uploader, so that staff
// cannot use up the leads' imports.
func (s *state) unfinishedImports(kind ImportKind) (n int) {
	byUploader := func(k ImportKind) bool { return k == ImportedSavedReplies }
	own := homeLibraryOf(s.tx, s.staffActor())
	for _, i := range find[Import](s, Range{}) {
		switch {
		case i.File == "" || byUploader(i.Kind) != byUploader(kind):
		case byUploader(kind) && i.By == s.staffActor(), !byUploader(kind) && homeLibraryOf(s.tx, i.By) == own:
			n++
		}
	}
	return n
}

// BeginImport makes the leader import the file.
type BeginImport struct{ ID string }

func (x *BeginImport) apply(s *state) (Result, error) {
	if err := s.authorize(ImportRecords, AccessObject{}); err != nil {
		return Result{}, err
	}

	i := s.ownImport(x.ID)
	switch {
	case i == nil:
		return Result{}, refuseField(NotFound, FieldImport)
	case i.Kind != ImportedChats && i.Kind != ImportedTickets:
		return Result{}, refuseField(Invalid, "kind")
	case i.State != ImportReady:
		return Result{}, nil // already started
	}

	if err := s.checkImportTargets(i.Departments); err != nil {
		return Result{}, err
	}

	s.auditChange("earlier " + string(i.Kind))
	i.State = ImportRunning
	i.At = s.now
	i.Until = 0
	s.recordImportStarter(i)
	return s.saveImport(i), nil
}

// ReserveImport reserves numbers for the conversations of an import. The leader proposes it once it
// has read the file.
type ReserveImport struct {
	ID    string
	Count uint64
	Left  uint64 // rows skipped
}

func (x *ReserveImport) apply(s *state) (Result, error) {
	i, err := s.runningImport(x.ID)
	switch {
	case err != nil:
		return Result{}, err
	case x.Count == 0 || x.Count > MaxImported:
		return Result{}, refuseField(Invalid, "count")
	case i.Count != 0:
		return Result{}, nil
	}

	i.First = s.meta.Number + 1
	i.Count = x.Count
	i.Left = x.Left
	s.meta.Number += x.Count
	return s.saveImport(i), nil
}

// runningImport returns an import that is running.
func (s *state) runningImport(id string) (*Import, error) {
	i := get[Import](s, importKey(id))
	if i == nil || i.State != ImportRunning {
		return nil, refuseField(NotFound, FieldImport)
	}
	return i, nil
}

// EndImport marks a running import as done.
type EndImport struct {
	ID     string
	Left   uint64 // conversations that were refused
	Failed string // why it ended early
}

func (x *EndImport) apply(s *state) (Result, error) {
	if err := checkShort(x.Failed, "failed", 1000); err != nil {
		return Result{}, err
	}

	i, err := s.runningImport(x.ID)
	if err != nil {
		return Result{}, err
	}

	i.State = ImportDone
	i.Until = s.now.Add(importTTL)
	i.Failed = x.Failed
	i.Left += x.Left
	return s.endImport(i), nil
}

// dropImports deletes the unstarted imports that expire at or before until, and returns their
// number.
func (s *state) dropImports(until Time) (n int) {
	for _, i := range find[Import](s, Range{}) {
		if i.State == ImportReady && i.Until <= until {
			remove(s, i)
			s.releaseFiles(i.File)
			n++
		}
	}
	return n
}

// expireImports deletes imports that were not started in time.
func (s *state) expireImports() int { return s.dropImports(s.now) }

// Imports lists the imports that the actor may manage, newest first.
func (r Reader) Imports() []*Import {
	if !r.who.mayStage(ImportedSavedReplies) && !r.require(ImportRecords) {
		return nil
	}

	all := scan[Import](r.src, Range{Desc: true})
	return slices.DeleteFunc(all, func(i *Import) bool { return !r.managesImport(i) })
}

// Import returns an import that the actor may manage.
func (r Reader) Import(id string) (*Import, error) {
	if i := load[Import](r.src, importKey(id)); i != nil && r.managesImport(i) {
		return i, nil
	}
	if err := r.authorize(ImportRecords, AccessObject{}); err != nil {
		return nil, err
	}
	return nil, refuseField(NotFound, FieldImport)
}
