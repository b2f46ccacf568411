// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"strings"
)

// Canned is a saved reply. It may contain placeholders, written {name} or {name|fallback}, which
// are filled in when it is sent. A name with a language suffix, such as greeting.es, marks a
// translation of the reply without the suffix.
type Canned struct {
	Owner string `departure:"own"` // account; "" = shared by the whole desk, "#id" = shared within a library
	Name  string
	Text  string
	Uses  uint64 `since:"4"` // how often it was used

	// Holding marks a holding reply; see ChatMessage.Holding. It also applies to the reply's translations.
	Holding bool `since:"6"`
}

// MaxCanned is the maximum number of saved replies per owner.
const MaxCanned = 500

func (c *Canned) table() Table { return "canned" }
func (c *Canned) key() key     { return key("").word(c.Owner).word(c.Name) }

// byHolding is an index of the owners of holding replies.
const byHolding Index = "holding"

func (c *Canned) entries() []IndexEntry {
	if !c.Holding {
		return nil
	}
	return []IndexEntry{{byHolding, string(c.key())}}
}

// Validate returns the error with which SetCanned would reject the reply's name or text.
func (c *Canned) Validate() error {
	if !validName(c.Name) {
		return refuseField(Invalid, FieldName)
	}
	return checkText(c.Text, FieldText)
}

// SetCanned creates or updates a saved reply: the actor's own or, for leads, a shared one.
type SetCanned struct{ Canned Canned }

func (x *SetCanned) apply(s *state) (Result, error) {
	canned := x.Canned
	canned.Owner = s.cannedOwner(canned.Owner)
	if err := s.authorize(WriteCanned, cannedObject(s.tx, canned.Owner)); err != nil {
		return Result{}, err
	}
	if err := canned.Validate(); err != nil {
		return Result{}, err
	}

	if canned.personal() && get[Staff](s, staffKey(canned.Owner)) == nil {
		return Result{}, refuseField(NotFound, "owner")
	}
	if exceedsLimit(s, &canned, key("").word(canned.Owner), MaxCanned) {
		return Result{}, refuseField(Busy, FieldName)
	}

	canned.Uses = 0
	if was := get[Canned](s, canned.key()); was != nil {
		canned.Uses = was.Uses
	}

	put(s, &canned)
	return s.cannedChanged(&canned), nil
}

func (s *state) cannedChanged(canned *Canned) Result {
	e := Event{Kind: CannedChanged, Value: canned.Name}
	if canned.personal() {
		e.Staff = canned.Owner
		e.Audience.Staff = []string{canned.Owner}
	}
	return s.emit(e)
}

// personal reports whether a reply belongs to one account.
func (c *Canned) personal() bool { return c.Owner != "" && !strings.HasPrefix(c.Owner, "#") }

// cannedOwner returns the Owner under which a reply is stored. On a desk with libraries, a shared
// reply belongs to the account's library. For desk-wide replies, see sharedObject.
func cannedOwner(src ReadTx, account, owner string) string {
	return cmp.Or(owner, sharedCannedOwner(homeLibraryOf(src, account)))
}

func (s *state) cannedOwner(owner string) string { return cannedOwner(s.tx, s.staffActor(), owner) }

// SharesCanned reports whether the actor may share replies or, if name is set, may delete the
// shared reply with that name.
func (r Reader) SharesCanned(name string) bool {
	owner := cannedOwner(r.src, r.who.ID, "")
	canned := load[Canned](r.src, (&Canned{Owner: owner, Name: name}).key())
	return (name == "" || canned != nil) && Can(*r.who, WriteCanned, cannedObject(r.src, owner))
}

// cannedObject returns the authorization object for an owner's saved replies.
func cannedObject(src ReadTx, owner string) AccessObject {
	id, ok := strings.CutPrefix(owner, "#")
	switch {
	case ok:
		if l := load[Library](src, libraryKey(id)); l != nil {
			return l.object()
		}
	case owner != "":
		return AccessObject{Owner: owner}
	default:
		return sharedObject(src)
	}

	return AccessObject{Departments: []string{}}
}

// sharedCannedOwner returns the Canned.Owner of a library's shared replies, or of desk-wide ones for "".
func sharedCannedOwner(library string) string {
	if library == "" {
		return ""
	}
	return "#" + library
}

// DeleteCanned removes a saved reply.
type DeleteCanned struct{ Owner, Name string }

func (x *DeleteCanned) apply(s *state) (Result, error) {
	owner := s.cannedOwner(x.Owner)
	if err := s.authorize(WriteCanned, cannedObject(s.tx, owner)); err != nil {
		return Result{}, err
	}

	canned := get[Canned](s, (&Canned{Owner: owner, Name: x.Name}).key())
	switch {
	case canned != nil:
	case owner != x.Owner && get[Canned](s, (&Canned{Name: x.Name}).key()) != nil: // a desk-wide reply
		return Result{}, refuse(NotAllowed)
	default:
		return Result{}, refuseField(NotFound, FieldName)
	}

	remove(s, canned)
	return s.cannedChanged(canned), nil
}

// UseCanned increments the usage count of a saved reply, so that lists can sort by it. The actor's
// own reply takes precedence over a shared one with the same name.
type UseCanned struct{ Name string }

func (x *UseCanned) apply(s *state) (Result, error) {
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return Result{}, err
	}

	for _, owner := range []string{s.env.Actor.ID, s.cannedOwner(""), ""} {
		if canned := get[Canned](s, (&Canned{Owner: owner, Name: x.Name}).key()); canned != nil {
			canned.Uses++
			put(s, canned)
			return Result{}, nil
		}
	}
	return Result{}, refuseField(NotFound, FieldName)
}
