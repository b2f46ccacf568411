// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"strings"
)

// Canned is a canned reply. It may contain variables, written {name} or {name|fallback}, which are filled in when it is sent. A reply whose
// name ends with a language, such as greeting.es, is the version of another one for patrons who use that language.
type Canned struct {
	Owner string // account; "" = shared by everybody, "#id" = by a library's people
	Name  string
	Text  string
	Uses  uint64 `since:"4"` // how often it was used
}

// MaxCanned is how many canned replies one owner can have.
const MaxCanned = 500

func (c *Canned) table() Table { return "canned" }
func (c *Canned) key() key     { return key("").word(c.Owner).word(c.Name) }

// SetCanned creates or changes a canned reply: the actor's own or, for leads, a shared one.
type SetCanned struct{ Canned Canned }

func (x *SetCanned) apply(s *state) (Reply, error) {
	canned := x.Canned
	canned.Owner = s.keeperOf(canned.Owner)
	if err := s.authorize(WriteCanned, cannedObject(s.tx, canned.Owner)); err != nil {
		return Reply{}, err
	}
	if !name(canned.Name) {
		return Reply{}, refuseField(Invalid, "name")
	}
	if err := checkText(canned.Text, "text"); err != nil {
		return Reply{}, err
	}
	if canned.personal() && get[Staff](s, staffKey(canned.Owner)) == nil {
		return Reply{}, refuseField(NotFound, "owner")
	}
	if isOneTooMany(s, &canned, key("").word(canned.Owner), MaxCanned) {
		return Reply{}, refuseField(Busy, "name")
	}
	canned.Uses = 0
	if was := get[Canned](s, canned.key()); was != nil {
		canned.Uses = was.Uses
	}
	put(s, &canned)
	return s.cannedChanged(&canned), nil
}

func (s *state) cannedChanged(canned *Canned) Reply {
	e := Event{Kind: CannedChanged, Value: canned.Name}
	if canned.personal() {
		e.Staff, e.Audience.Staff = canned.Owner, []string{canned.Owner}
	}
	return s.emit(e)
}

// personal reports whether a reply belongs to one account.
func (c *Canned) personal() bool { return c.Owner != "" && !strings.HasPrefix(c.Owner, "#") }

// keeperOf returns the owner under which a reply is kept: what somebody shares on a desk with libraries is shared within their own one. For
// everybody's replies, see sharedObject.
func keeperOf(src Source, account, owner string) string {
	return cmp.Or(owner, sharedBy(homeOf(src, account)))
}

func (s *state) keeperOf(owner string) string { return keeperOf(s.tx, s.staffActor(), owner) }

// SharesCanned reports whether the actor may share replies and, given a name, whether the shared reply of that name is theirs to delete.
func (r Reader) SharesCanned(name string) bool {
	owner := keeperOf(r.src, r.who.ID, "")
	canned := load[Canned](r.src, (&Canned{Owner: owner, Name: name}).key())
	return (name == "" || canned != nil) && Can(*r.who, WriteCanned, cannedObject(r.src, owner))
}

// cannedObject describes the replies of an owner to Can.
func cannedObject(src Source, owner string) Object {
	id, ok := strings.CutPrefix(owner, "#")
	switch {
	case ok:
		if l := load[Library](src, libraryKey(id)); l != nil {
			return l.object()
		}
	case owner != "":
		return Object{Owner: owner}
	default:
		return sharedObject(src)
	}
	return Object{Departments: []string{}}
}

// sharedBy returns the owner of a library's replies or, for "", of everybody's.
func sharedBy(library string) string {
	if library == "" {
		return ""
	}
	return "#" + library
}

// DeleteCanned removes a canned reply.
type DeleteCanned struct{ Owner, Name string }

func (x *DeleteCanned) apply(s *state) (Reply, error) {
	owner := s.keeperOf(x.Owner)
	if err := s.authorize(WriteCanned, cannedObject(s.tx, owner)); err != nil {
		return Reply{}, err
	}
	canned := get[Canned](s, (&Canned{Owner: owner, Name: x.Name}).key())
	switch {
	case canned != nil:
	case owner != x.Owner && get[Canned](s, (&Canned{Name: x.Name}).key()) != nil: // it is everybody's
		return Reply{}, refuse(NotAllowed)
	default:
		return Reply{}, refuseField(NotFound, "name")
	}
	remove(s, canned)
	return s.cannedChanged(canned), nil
}

// UseCanned counts a use of a canned reply, the actor's own or else a shared one, so that lists can begin with those that are used most.
type UseCanned struct{ Name string }

func (x *UseCanned) apply(s *state) (Reply, error) {
	if err := s.authorize(MessageStaff, Object{}); err != nil {
		return Reply{}, err
	}
	for _, owner := range []string{s.env.Actor.ID, s.keeperOf(""), ""} {
		if canned := get[Canned](s, (&Canned{Owner: owner, Name: x.Name}).key()); canned != nil {
			canned.Uses++
			put(s, canned)
			return Reply{}, nil
		}
	}
	return Reply{}, refuseField(NotFound, "name")
}
