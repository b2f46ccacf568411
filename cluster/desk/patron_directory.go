// SPDX-License-Identifier: Apache-2.0

package desk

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

// PatronList names the file with the patron directory. The people are not in any record: each node searches its own copy of the
// file, and deleting the file removes them.
type PatronList struct {
	Hash  string // hex SHA-256
	Count uint64 // number of people
	Size  uint64 // bytes
	At    Time   // when it was imported
	By    string // account, or the administrator's name
}

const patronListTable Table = "patron-list"

func (*PatronList) table() Table       { return patronListTable }
func (*PatronList) key() key           { return key("patrons") }
func (l *PatronList) entries() []Entry { return []Entry{hashEntry(l.Hash)} }

// SetPatrons replaces the patron directory by another file, which a majority of the nodes must have. Without a hash it removes the
// directory. The previous file is deleted.
type SetPatrons struct {
	Hash  string
	Count uint64
	Size  uint64
	Was   string // the file that this one is based on: the refusal is Conflict if another one is the directory now; "" = any
}

func (x *SetPatrons) refers() []string { return []string{x.Hash} }

func (x *SetPatrons) apply(s *state) (Reply, error) {
	was := get[PatronList](s, (*PatronList)(nil).key())
	o, err := was.object(s.tx)
	if s.fail(err) {
		return Reply{}, nil
	}
	if err := s.authorize(WritePatrons, o); err != nil {
		return Reply{}, err
	}
	switch {
	case x.Hash != "" && !fileHash(x.Hash):
		return Reply{}, refuseField(Invalid, "hash")
	case x.Count > MaxPatrons:
		return Reply{}, refuseField(Invalid, "count")
	}
	switch {
	case x.Was != "" && (was == nil || was.Hash != x.Was):
		return Reply{}, refuseField(Conflict, "directory")
	case x.Hash != "":
		put(s, &PatronList{Hash: x.Hash, Count: x.Count, Size: x.Size, At: s.now, By: s.env.Actor.ID})
	case was == nil:
		return Reply{}, nil
	default:
		remove(s, was)
	}
	s.auditChange("patron directory")
	reply := s.emit(Event{Kind: PatronsChanged, Staff: s.staffActor(), N: x.Count})
	if was != nil {
		s.releaseFiles(was.Hash)
	}
	return reply, nil
}

// PatronList returns which file is the patron directory, or NotFound.
func (r Reader) PatronList() (*PatronList, error) {
	if err := r.can(LookUpPatrons, Object{}); err != nil {
		return nil, err
	}
	l, err := one[PatronList](r, (*PatronList)(nil).key(), "directory")
	if err != nil {
		return nil, err
	}
	o, err := l.object(r.src)
	if err == nil && !Can(*r.who, LookUpPatrons, o) {
		err = refuseField(NotFound, "directory")
	}
	if err != nil {
		return nil, err
	}
	return l, nil
}

// WritesPatrons reports whether the actor may replace the patron directory.
func (r Reader) WritesPatrons() (bool, error) {
	l, err := load[PatronList](r.src, (*PatronList)(nil).key())
	o, errObject := l.object(r.src)
	return Can(*r.who, WritePatrons, o), firstError(err, errObject)
}

// object describes the directory to Can. On a desk with libraries it belongs to those for which its importer works, or to the administrators.
func (l *PatronList) object(src Source) (o Object, err error) {
	if l == nil {
		return o, nil
	}
	all, errLibraries := scan[Library](src, Range{})
	p, errStaff := load[Staff](src, staffKey(l.By))
	if len(all) == 0 {
		return o, firstError(errLibraries, errStaff)
	}
	o.Departments = []string{}
	for _, library := range all {
		if p != nil && library.employs(p) {
			o.Departments = append(o.Departments, library.Departments...)
		}
	}
	return o, firstError(errLibraries, errStaff)
}
