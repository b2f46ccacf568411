// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Patron is an entry of the patron directory, from the library's own records. All fields except the
// name may be empty, and none has been verified.
type Patron struct {
	Last, First string // a name that isn't split is all in Last
	Email       string
	Phone       string
	ID          string // library card, barcode
	Group       string // such as "student"

	// Lookups also match these.
	PreferredName string
	OtherID       string // such as a campus username
}

// FullName returns the first and last name.
func (p Patron) FullName() string {
	if p.First == "" {
		return p.Last
	}
	return p.First + " " + p.Last
}

// MaxPatrons is how many people the patron directory can contain.
const MaxPatrons = 500_000

// PatronList names the file with a patron directory. The people are not in any record: each node
// searches its own copy of the file, and deleting the file removes them.
type PatronList struct {
	Hash  string // hex SHA-256
	Count uint64 // number of people
	Size  uint64 // bytes
	At    Time   // when it was imported
	By    string `departure:"history"` // account, or the administrator's name

	Library string `since:"5"` // owning library; "" = the whole desk
}

const patronListTable Table = "patron-list"

func (*PatronList) table() Table            { return patronListTable }
func (l *PatronList) key() key              { return patronListKey(l.Library) }
func patronListKey(library string) key      { return key("patrons" + sharedSavedReplyOwner(library)) }
func (l *PatronList) entries() []IndexEntry { return []IndexEntry{hashEntry(l.Hash)} }

// SetPatrons replaces the patron directory by another file, which a majority of the nodes must
// have. Without a hash it removes the directory. The previous file is deleted.
type SetPatrons struct {
	Hash  string
	Count uint64
	Size  uint64
	Was   string // expected current hash (Conflict if it differs); "" = unconditional

	Library string `since:"5"` // owning library; "" = see patronDirectoryFor
}

func (x *SetPatrons) fileHashes() []string { return []string{x.Hash} }

func (x *SetPatrons) apply(s *state) (Result, error) {
	library, previous, o := patronDirectoryFor(s.tx, s.staffActor(), x.Library)
	if err := s.authorize(WritePatrons, o); err != nil {
		return Result{}, err
	}

	list := &PatronList{Hash: x.Hash, Count: x.Count, Size: x.Size, At: s.now, By: s.env.Actor.ID, Library: library}
	switch {
	case x.Hash != "" && !isHexHash(x.Hash):
		return Result{}, refuseField(Invalid, FieldHash)
	case x.Count > MaxPatrons:
		return Result{}, refuseField(Invalid, "count")
	case library != "" && get[Library](s, libraryKey(library)) == nil:
		return Result{}, refuseField(NotFound, FieldLibrary)
	case x.Was != "" && (previous == nil || previous.Hash != x.Was):
		return Result{}, refuseField(Conflict, FieldDirectory)
	case x.Hash != "":
		put(s, list)
	case previous == nil:
		return Result{}, nil
	default:
		remove(s, previous)
	}

	s.auditChange(list.auditName())
	result := s.emit(Event{Kind: PatronsChanged, Staff: s.staffActor(), N: x.Count})
	if previous != nil {
		s.releaseFiles(previous.Hash)
	}
	return result, nil
}

func (l *PatronList) auditName() string {
	return strings.TrimSuffix("patron directory of "+l.Library, " of ")
}

// dropPatrons deletes a directory, which may be nil.
func (s *state) dropPatrons(l *PatronList) {
	if l != nil {
		_, _ = (&SetPatrons{Library: l.Library}).apply(s) // only administrators get here
	}
}

// movePatrons assigns a directory, which may be nil, to a library. If the library already has one,
// l is deleted instead.
func (s *state) movePatrons(l *PatronList, to string) {
	if l == nil || get[PatronList](s, patronListKey(to)) != nil {
		s.dropPatrons(l)
		return
	}
	remove(s, l)
	l.Library = to
	put(s, l)
}

// patronDirectoryFor returns the library whose directory an account would replace, that directory (or
// nil), and its AccessObject for Can. If named is empty, the default is the account's own library. For
// admins, and on a desk without tenant isolation, it is the desk-wide directory.
func patronDirectoryFor(src ReadTx, account, named string) (library string, l *PatronList, o AccessObject) {
	home := homeLibraryOf(src, account)
	own := load[PatronList](src, patronListKey(home))
	isolated := hasTenantIsolation(src)
	library = named
	if named == "" && (isolated || own != nil) {
		library = home
	}

	l = load[PatronList](src, patronListKey(library))
	o = patronsObject(src, library)
	if library == "" && isolated {
		o = sharedObject(src)
	}
	return library, l, o
}

// patronsObject returns the AccessObject for a library's directory. The desk-wide directory is shared
// by all staff until there is a second library. Then, like the shared FAQs, it belongs to the
// departments that are in no library.
func patronsObject(src ReadTx, library string) AccessObject {
	all := librariesWithDepartments(src)
	if len(all) == 0 || (library == "" && len(all) == 1) {
		return AccessObject{}
	}
	return faqObject(src, library)
}

// PatronLists returns the patron directories in which the actor may look people up; NotFound if
// there is none.
func (r Reader) PatronLists() ([]*PatronList, error) {
	if err := r.authorize(LookUpPatrons, AccessObject{}); err != nil {
		return nil, err
	}

	all := slices.DeleteFunc(scan[PatronList](r.src, Range{}), func(l *PatronList) bool {
		return !Can(*r.who, LookUpPatrons, patronsObject(r.src, l.Library))
	})
	if len(all) == 0 {
		return nil, refuseField(NotFound, FieldDirectory)
	}
	return all, nil
}

// PatronList returns the directory that the actor would replace with SetPatrons: NotAllowed if they
// may not, NotFound if there is none yet.
func (r Reader) PatronList(library string) (*PatronList, error) {
	account := ""
	if r.who.Kind == StaffKind {
		account = r.who.ID
	}

	_, l, o := patronDirectoryFor(r.src, account, library)
	if err := r.authorize(WritePatrons, o); err != nil || l == nil {
		return nil, firstError(err, refuseField(NotFound, FieldDirectory))
	}
	return l, nil
}

// PatronListOwners returns the libraries among which the actor must choose for a new directory,
// because no department could search the desk-wide one. It returns nil if no choice is needed.
func (r Reader) PatronListOwners() []*Library {
	_, err := r.PatronList("")
	hasHome := r.who.Kind == StaffKind && homeLibraryOf(r.src, r.who.ID) != ""
	all := librariesWithDepartments(r.src)
	if IgnoreNotFound(err) != nil || hasHome || len(all) < 2 || len(departmentsOutside(r.src, all)) > 0 {
		return nil
	}

	for _, l := range all {
		r.hideProfile(l)
	}
	return all
}
