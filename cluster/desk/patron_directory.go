// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Patron is an entry of the patron directory, from the library's own records. All fields except the name may be empty, and none has
// been verified.
type Patron struct {
	Last, First string // a name that isn't split is all in Last
	Email       string
	Phone       string
	ID          string // library card, barcode
	Group       string // such as "student"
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

// PatronList names the file with a patron directory. The people are not in any record: each node searches its own copy of the
// file, and deleting the file removes them.
type PatronList struct {
	Hash  string // hex SHA-256
	Count uint64 // number of people
	Size  uint64 // bytes
	At    Time   // when it was imported
	By    string // account, or the administrator's name

	Library string `since:"5"` // whose patrons they are; "" = the whole desk's
}

const patronListTable Table = "patron-list"

func (*PatronList) table() Table       { return patronListTable }
func (l *PatronList) key() key         { return patronListKey(l.Library) }
func patronListKey(library string) key { return key("patrons" + sharedBy(library)) }
func (l *PatronList) entries() []Entry { return []Entry{hashEntry(l.Hash)} }

// SetPatrons replaces the patron directory by another file, which a majority of the nodes must have. Without a hash it removes the
// directory. The previous file is deleted.
type SetPatrons struct {
	Hash  string
	Count uint64
	Size  uint64
	Was   string // the file that this one is based on: the refusal is Conflict if another one is the directory now; "" = any

	Library string `since:"5"` // whose directory it is; "" = see patronsKeeper
}

func (x *SetPatrons) refers() []string { return []string{x.Hash} }

func (x *SetPatrons) apply(s *state) (Reply, error) {
	library, was, o := patronsKeeper(s.tx, s.staffActor(), x.Library)
	if err := s.authorize(WritePatrons, o); err != nil {
		return Reply{}, err
	}
	now := &PatronList{Hash: x.Hash, Count: x.Count, Size: x.Size, At: s.now, By: s.env.Actor.ID, Library: library}
	switch {
	case x.Hash != "" && !hexHash(x.Hash):
		return Reply{}, refuseField(Invalid, "hash")
	case x.Count > MaxPatrons:
		return Reply{}, refuseField(Invalid, "count")
	case library != "" && get[Library](s, libraryKey(library)) == nil:
		return Reply{}, refuseField(NotFound, "library")
	case x.Was != "" && (was == nil || was.Hash != x.Was):
		return Reply{}, refuseField(Conflict, "directory")
	case x.Hash != "":
		put(s, now)
	case was == nil:
		return Reply{}, nil
	default:
		remove(s, was)
	}
	s.auditChange(now.auditName())
	reply := s.emit(Event{Kind: PatronsChanged, Staff: s.staffActor(), N: x.Count})
	if was != nil {
		s.releaseFiles(was.Hash)
	}
	return reply, nil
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

// movePatrons gives a directory, which may be nil, to a library. If that has one, it keeps its own and the other one is deleted.
func (s *state) movePatrons(l *PatronList, to string) {
	if l == nil || get[PatronList](s, patronListKey(to)) != nil {
		s.dropPatrons(l)
		return
	}
	remove(s, l)
	l.Library = to
	put(s, l)
}

// settlePatrons gives a directory from before level 5 to the first library for which its importer works, if a border runs through the desk.
func (s *state) settlePatrons() {
	l, all := get[PatronList](s, patronListKey("")), find[Library](s, Range{})
	if free := outside(s.tx, all); l == nil || len(all) == 1 && len(free) == 0 { // bordered would read the level before
		return
	}
	p := get[Staff](s, staffKey(l.By))
	if i := slices.IndexFunc(all, func(library *Library) bool { return p != nil && library.Employs(p) }); i >= 0 {
		s.movePatrons(l, all[i].ID)
	}
}

// patronsKeeper returns whose directory somebody replaces, that directory if there is one, and how Can sees it. Unless they name a library it is
// their own one's; that of administrators, and of everybody on a desk without a border, is the whole desk's.
func patronsKeeper(src Source, account, named string) (library string, l *PatronList, o Object) {
	home := homeOf(src, account)
	own := load[PatronList](src, patronListKey(home))
	border := bordered(src)
	if library = named; named == "" && (border || own != nil) {
		library = home
	}
	l = load[PatronList](src, patronListKey(library))
	if o = patronsObject(src, library, l); library == "" && border {
		o = sharedObject(src)
	}
	return library, l, o
}

// patronsObject describes the directory l of a library to Can. The whole desk's is everybody's until there is a second library; then, like the
// shared FAQs, it is that of the departments outside all. Below level 5 it belongs to the libraries for which its importer works.
func patronsObject(src Source, library string, l *PatronList) (o Object) {
	level := FeatureLevel(src)
	all := librariesWithBorders(src)
	switch {
	case len(all) == 0:
		return o
	case level >= level5 && (library != "" || len(all) > 1):
		return faqObject(src, library)
	case level >= level5 || l == nil:
		return o
	}
	p := load[Staff](src, staffKey(l.By))
	o.Departments = []string{}
	for _, library := range all {
		if p != nil && library.Employs(p) {
			o.Departments = append(o.Departments, library.Departments...)
		}
	}
	return o
}

// PatronLists returns the patron directories in which the actor may look people up; NotFound if there is none.
func (r Reader) PatronLists() ([]*PatronList, error) {
	if err := r.can(LookUpPatrons, Object{}); err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(scan[PatronList](r.src, Range{}), func(l *PatronList) bool {
		return !Can(*r.who, LookUpPatrons, patronsObject(r.src, l.Library, l))
	})
	if len(all) == 0 {
		return nil, refuseField(NotFound, "directory")
	}
	return all, nil
}

// PatronList returns the directory that the actor would replace with SetPatrons: NotAllowed if they may not, NotFound if there is none yet.
func (r Reader) PatronList(library string) (*PatronList, error) {
	account := ""
	if r.who.Kind == StaffKind {
		account = r.who.ID
	}
	_, l, o := patronsKeeper(r.src, account, library)
	if err := r.can(WritePatrons, o); err != nil || l == nil {
		return nil, firstError(err, refuseField(NotFound, "directory"))
	}
	return l, nil
}
