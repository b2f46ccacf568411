// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// ImportKind says what an import contains.
type ImportKind string

// The kinds of import.
const (
	ImportedChats   ImportKind = "chats"
	ImportedTickets ImportKind = "tickets"
	// Files of these kinds are imported by the page itself. Their Import only stores the file while somebody assigns its columns.
	ImportedFAQs    ImportKind = "faqs"
	ImportedPatrons ImportKind = "patrons"
	ImportedStaff   ImportKind = "staff"
	ImportedReplies ImportKind = "replies"
)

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
	MaxImported    = 100_000 // conversations in one import
	importLife     = 24 * time.Hour
	importsAtOnce  = 20 // imports of one library that are ready or running
	importSettings = 500
)

// Import is an import of chats or tickets from another system. The leader reads its file and proposes an ImportConversation for
// each conversation. Their numbers are reserved as one range, First to First+Count-1, in which they are sorted by the time they
// were opened. The record is kept so that this is known when the desk's own numbers have gone on.
type Import struct {
	ID          string // ids sort by time
	Kind        ImportKind
	Name        string  // of the file
	File        string  // hash; "" = no longer needed
	Columns     []Field // what somebody said that columns contain, by heading
	Departments []Field // department for each department in the file; "" = all others
	DayFirst    bool    // how to read ambiguous dates
	MonthFirst  bool
	By          string // account that uploaded the file; "" = an administrator
	At          Time
	State       ImportState
	First       uint64 // number of the first conversation
	Count       uint64 // how many numbers were reserved
	Done        uint64 // conversations imported so far
	Left        uint64 // conversations skipped
	Passed      uint64 // numbers that an undo has processed
	Until       Time   // until when it can be undone or, if it is ready, started
	Failed      string // why it ended early
	Whole       bool   `since:"4"` // an administrator started the import or its undo, which may affect any department
}

const importTable Table = "import"

func (i *Import) table() Table           { return importTable }
func (i *Import) key() key               { return importKey(i.ID) }
func importKey(id string) key            { return key("").word(id) }
func (i *Import) contains(n uint64) bool { return i.Count > 0 && n >= i.First && n-i.First < i.Count }

func (i *Import) entries() []Entry {
	if i.File == "" {
		return nil
	}
	return []Entry{hashEntry(i.File)}
}

// importsFollower is the account name under which nodes follow imports. No member of staff can have it.
const importsFollower = "!imports"

// TopicImports selects the changes of all imports.
func TopicImports() Topic { return TopicAccount(importsFollower) }

// saveImport stores an import and notifies the node that runs it.
func (s *state) saveImport(i *Import) Reply {
	put(s, i)
	return s.emitTo(importsFollower, Event{Kind: ImportChanged, Staff: i.By, Value: i.ID})
}

// endImport ends an import and releases its file.
func (s *state) endImport(i *Import) Reply {
	file := i.File
	i.File, i.Columns, i.Departments = "", nil, nil
	reply := s.saveImport(i)
	s.releaseFiles(file)
	return reply
}

// SetImport prepares an import: it names the file, which a majority of the nodes must have, and says how to read it. It doesn't
// import anything yet.
type SetImport struct {
	ID          string
	Kind        ImportKind
	Name        string
	File        string
	Columns     []Field
	Departments []Field
	DayFirst    bool
	MonthFirst  bool
}

func (x *SetImport) refers() []string { return []string{x.File} }

func (x *SetImport) check() error {
	switch {
	case !plain(x.ID, 64):
		return refuseField(Invalid, "import")
	case !slices.Contains([]ImportKind{ImportedChats, ImportedTickets, ImportedFAQs, ImportedPatrons, ImportedStaff, ImportedReplies}, x.Kind):
		return refuseField(Invalid, "kind")
	case !hexHash(x.File):
		return refuseField(Invalid, "file")
	case len(x.Columns) > importSettings || slices.ContainsFunc(x.Columns, badSetting):
		return refuseField(Invalid, "columns")
	case len(x.Departments) > importSettings || slices.ContainsFunc(x.Departments, badSetting):
		return refuseField(Invalid, "departments")
	}
	return nil
}

func badSetting(f Field) bool {
	return firstError(checkShort(f.Name, "", 300), checkShort(f.Value, "", 64)) != nil
}

func (x *SetImport) apply(s *state) (Reply, error) {
	if err := s.authorize(ImportRecords, Object{}); err != nil {
		return Reply{}, err
	}
	if err := x.check(); err != nil {
		return Reply{}, err
	}
	if err := s.checkTargets(x.Departments); err != nil {
		return Reply{}, err
	}
	i := get[Import](s, importKey(x.ID))
	switch {
	case i != nil && s.ownImport(x.ID) == nil:
		return Reply{}, refuseField(NotFound, "import")
	case i != nil && i.State != ImportReady:
		return Reply{}, refuseField(Conflict, "import")
	case i == nil && s.unfinishedImports() >= importsAtOnce:
		return Reply{}, refuseField(Busy, "imports")
	case i == nil:
		i = &Import{ID: x.ID, State: ImportReady, By: s.staffActor()}
	}
	was := i.File
	i.Kind, i.Name, i.File, i.Columns, i.Departments = x.Kind, FileName(x.Name), x.File, x.Columns, x.Departments
	i.DayFirst, i.MonthFirst, i.At, i.Until = x.DayFirst, x.MonthFirst, s.now, s.now.Add(importLife)
	reply := s.saveImport(i)
	if was != i.File {
		s.releaseFiles(was)
	}
	return reply, nil
}

// unfinishedImports counts the imports of the actor's library that still have their files. Those of people who work for none count together.
func (s *state) unfinishedImports() (n int) {
	own := homeOf(s.tx, s.staffActor())
	for _, i := range find[Import](s, Range{}) {
		if i.File != "" && (s.meta.Level < level5 || homeOf(s.tx, i.By) == own) {
			n++
		}
	}
	return n
}

// BeginImport makes the leader import the file.
type BeginImport struct{ ID string }

func (x *BeginImport) apply(s *state) (Reply, error) {
	if err := s.authorize(ImportRecords, Object{}); err != nil {
		return Reply{}, err
	}
	i := s.ownImport(x.ID)
	switch {
	case i == nil:
		return Reply{}, refuseField(NotFound, "import")
	case i.Kind != ImportedChats && i.Kind != ImportedTickets:
		return Reply{}, refuseField(Invalid, "kind")
	case i.State != ImportReady:
		return Reply{}, nil // somebody has begun it
	}
	if err := s.checkTargets(i.Departments); err != nil {
		return Reply{}, err
	}
	s.auditChange("earlier " + string(i.Kind))
	i.State, i.At, i.Until = ImportRunning, s.now, 0
	s.noteStarter(i)
	return s.saveImport(i), nil
}

// ReserveImport reserves numbers for the conversations of an import. The leader proposes it once it has read the file.
type ReserveImport struct {
	ID    string
	Count uint64
	Left  uint64 // rows skipped
}

func (x *ReserveImport) apply(s *state) (Reply, error) {
	i, err := s.runningImport(x.ID)
	switch {
	case err != nil:
		return Reply{}, err
	case x.Count == 0 || x.Count > MaxImported:
		return Reply{}, refuseField(Invalid, "count")
	case i.Count != 0:
		return Reply{}, nil
	}
	i.First, i.Count, i.Left = s.meta.Number+1, x.Count, x.Left
	s.meta.Number += x.Count
	return s.saveImport(i), nil
}

// runningImport returns an import that is running.
func (s *state) runningImport(id string) (*Import, error) {
	i := get[Import](s, importKey(id))
	if i == nil || i.State != ImportRunning {
		return nil, refuseField(NotFound, "import")
	}
	return i, nil
}

// EndImport ends an import when everything possible was imported.
type EndImport struct {
	ID     string
	Left   uint64 // conversations that were refused
	Failed string // why it ended early
}

func (x *EndImport) apply(s *state) (Reply, error) {
	if err := checkShort(x.Failed, "failed", 1000); err != nil {
		return Reply{}, err
	}
	i, err := s.runningImport(x.ID)
	if err != nil {
		return Reply{}, err
	}
	i.State, i.Until, i.Failed = ImportDone, s.now.Add(importLife), x.Failed
	i.Left += x.Left
	return s.endImport(i), nil
}

// dropImports deletes imports that nobody has started and that had to be started by the given time.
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

// expireImports deletes imports that nobody has started in time.
func (s *state) expireImports() int { return s.dropImports(s.now) }

// Imports lists the imports that the actor may manage, newest first.
func (r Reader) Imports() []*Import {
	return slices.DeleteFunc(scanFor[Import](r, ImportRecords, Range{Desc: true}), func(i *Import) bool { return !r.who.owns(i.By) })
}

// Import returns an import that the actor may manage.
func (r Reader) Import(id string) (*Import, error) {
	i, err := oneFor[Import](r, ImportRecords, importKey(id), "import")
	if err == nil && !r.who.owns(i.By) {
		return nil, refuseField(NotFound, "import")
	}
	return i, err
}
