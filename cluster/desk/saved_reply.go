// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"errors"
	"slices"
	"strings"
)

// SavedReply is a named text that staff can insert in a chat or ticket. It may contain placeholders,
// written {name} or {name|fallback}, which are filled in when it is sent. A name with a language suffix,
// such as greeting.es, marks a translation of the reply without the suffix.
type SavedReply struct {
	Owner string `departure:"own"` // account; "" = shared by the whole desk, "#id" = shared within a library
	Name  string
	Text  string
	Uses  uint64 `since:"4"` // how often it was used

	// Holding marks a holding reply; see ChatMessage.Holding. It also applies to the reply's translations.
	Holding bool `since:"6"`

	// Tags are added to the chat or ticket in which the reply is used; see Department.ResolveTags. Status
	// selects the Send button of a ticket's draft; "" = no choice. Both also apply to the translations.
	Tags   []string    `since:"18"`
	Status TicketState `since:"18"`
}

// MaxSavedReplies is the maximum number of saved replies per owner.
const MaxSavedReplies = 500

func (c *SavedReply) table() Table { return "canned" }
func (c *SavedReply) key() key     { return key("").word(c.Owner).word(c.Name) }

// byHolding is an index of the owners of holding replies.
const byHolding Index = "holding"

func (c *SavedReply) entries() []IndexEntry {
	if !c.Holding {
		return nil
	}
	return []IndexEntry{{byHolding, string(c.key())}}
}

// Validate returns the error with which SetSavedReply would reject the reply's content.
func (c *SavedReply) Validate() error {
	invalidTag := func(tag string) bool { return !isPlainText(tag, 64) }
	settles := c.Status == TicketPending || c.Status == TicketClosed
	switch {
	case !validName(c.Name):
		return refuseField(Invalid, FieldName)
	case len(c.Tags) > MaxTags || slices.ContainsFunc(c.Tags, invalidTag):
		return refuseField(Invalid, FieldTags)
	case settles && c.Holding:
		return refuseField(Conflict, FieldState)
	case !settles && c.Status != TicketOpen && c.Status != "":
		return refuseField(Invalid, FieldState)
	}
	return checkText(c.Text, FieldText)
}

// SetSavedReply creates or updates a saved reply: the actor's own or, for leads, a shared one.
type SetSavedReply struct{ SavedReply SavedReply }

func (x *SetSavedReply) apply(s *state) (Result, error) {
	savedReply := x.SavedReply
	savedReply.Owner = s.savedReplyOwner(savedReply.Owner)
	if err := s.authorize(WriteSavedReplies, savedReplyObject(s.tx, savedReply.Owner)); err != nil {
		return Result{}, err
	}
	if err := savedReply.Validate(); err != nil {
		return Result{}, err
	}

	if savedReply.personal() && get[Staff](s, staffKey(savedReply.Owner)) == nil {
		return Result{}, refuseField(NotFound, "owner")
	}
	if exceedsLimit(s, &savedReply, key("").word(savedReply.Owner), MaxSavedReplies) {
		return Result{}, refuseField(Busy, FieldName)
	}

	savedReply.Uses = 0
	if was := get[SavedReply](s, savedReply.key()); was != nil {
		savedReply.Uses = was.Uses
	}

	put(s, &savedReply)
	return s.savedReplyChanged(&savedReply), nil
}

func (s *state) savedReplyChanged(savedReply *SavedReply) Result {
	e := Event{Kind: SavedReplyChanged, Value: savedReply.Name}
	if savedReply.personal() {
		e.Staff = savedReply.Owner
		e.Audience.Staff = []string{savedReply.Owner}
	}
	return s.emit(e)
}

// personal reports whether a reply belongs to one account.
func (c *SavedReply) personal() bool { return c.Owner != "" && !strings.HasPrefix(c.Owner, "#") }

// savedReplyOwner returns the Owner under which a reply is stored. On a desk with libraries, a shared
// reply belongs to the account's library. For desk-wide replies, see sharedObject.
func savedReplyOwner(src ReadTx, account, owner string) string {
	return cmp.Or(owner, sharedSavedReplyOwner(homeLibraryOf(src, account)))
}

func (s *state) savedReplyOwner(owner string) string {
	return savedReplyOwner(s.tx, s.staffActor(), owner)
}

// SharesSavedReply reports whether the actor may share replies or, if name is set, may delete the
// shared reply with that name.
func (r Reader) SharesSavedReply(name string) bool {
	owner := savedReplyOwner(r.src, r.who.ID, "")
	savedReply := load[SavedReply](r.src, (&SavedReply{Owner: owner, Name: name}).key())
	return (name == "" || savedReply != nil) && Can(*r.who, WriteSavedReplies, savedReplyObject(r.src, owner))
}

// savedReplyObject returns the authorization object for an owner's saved replies.
func savedReplyObject(src ReadTx, owner string) AccessObject {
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

// sharedSavedReplyOwner returns the SavedReply.Owner of a library's shared replies, or of desk-wide ones
// for "".
func sharedSavedReplyOwner(library string) string {
	if library == "" {
		return ""
	}
	return "#" + library
}

// DeleteSavedReply removes a saved reply.
type DeleteSavedReply struct{ Owner, Name string }

func (x *DeleteSavedReply) apply(s *state) (Result, error) {
	owner := s.savedReplyOwner(x.Owner)
	if err := s.authorize(WriteSavedReplies, savedReplyObject(s.tx, owner)); err != nil {
		return Result{}, err
	}

	savedReply := get[SavedReply](s, (&SavedReply{Owner: owner, Name: x.Name}).key())
	switch {
	case savedReply != nil:
	case owner != x.Owner && get[SavedReply](s, (&SavedReply{Name: x.Name}).key()) != nil: // a desk-wide reply
		return Result{}, refuse(NotAllowed)
	default:
		return Result{}, refuseField(NotFound, FieldName)
	}

	remove(s, savedReply)
	return s.savedReplyChanged(savedReply), nil
}

// UseSavedReply increments the usage count of a saved reply, so that lists can sort by it. The actor's
// own reply takes precedence over a shared one with the same name.
type UseSavedReply struct{ Name string }

func (x *UseSavedReply) apply(s *state) (Result, error) {
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return Result{}, err
	}

	for _, owner := range []string{s.env.Actor.ID, s.savedReplyOwner(""), ""} {
		if savedReply := get[SavedReply](s, (&SavedReply{Owner: owner, Name: x.Name}).key()); savedReply != nil {
			savedReply.Uses++
			put(s, savedReply)
			return Result{}, nil
		}
	}
	return Result{}, refuseField(NotFound, FieldName)
}

// SavedReplies lists the saved replies that an account can use, sorted by name. If names collide, the
// account's own reply wins over its library's, which wins over the desk-wide one. An empty account
// lists only desk-wide replies. Each owner has at most MaxSavedReplies.
func (r Reader) SavedReplies(account string) ([]*SavedReply, error) {
	action := OwnAccount
	if account == "" {
		action = ReadDirectory
	}
	if err := r.authorize(action, AccessObject{Owner: account}); err != nil {
		return nil, err
	}
	if account == "" {
		return scan[SavedReply](r.src, Range{Prefix: string(key("").word(""))}), nil
	}

	all, err := r.LibrariesOf(account)
	if err != nil && !errors.Is(err, &Error{Code: NotFound}) {
		return nil, err
	}

	var libraries []string
	for _, l := range all {
		libraries = append(libraries, l.ID)
	}
	return r.savedReplies(account, libraries, ""), nil
}

// SavedRepliesFor is like SavedReplies for the actor, but uses the library of a chat or ticket instead of
// the actor's own.
func (r Reader) SavedRepliesFor(number uint64) ([]*SavedReply, error) {
	if department := r.departmentOf(number); department == "" || department == PracticeDepartment {
		return r.SavedReplies(r.who.ID)
	}
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, err
	}
	return r.savedReplies(r.who.ID, r.FAQLibraries(number), ""), nil
}

// HoldingReplyCandidates is like SavedRepliesFor, but returns only the replies whose names start with that of
// a holding reply, which includes its translations. It runs for every staff message, so its cost
// does not depend on the number of other replies.
func (r Reader) HoldingReplyCandidates(number uint64) ([]*SavedReply, error) {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, err
	}
	if r.departmentOf(number) == PracticeDepartment {
		number = 0 // the actor's own libraries
	}

	libraries := r.FAQLibraries(number)
	owners := []string{r.who.ID, ""}
	for _, library := range libraries {
		owners = append(owners, sharedSavedReplyOwner(library))
	}

	var names []string
	for _, owner := range owners {
		for _, savedReply := range scan[SavedReply](r.src, Range{Index: byHolding, Prefix: string(key("").word(owner))}) {
			names = append(names, savedReply.Name)
		}
	}
	slices.Sort(names)

	var found []*SavedReply
	prefix := ""
	for _, name := range names {
		if prefix == "" || !strings.HasPrefix(name, prefix) {
			prefix = name
			found = append(found, r.savedReplies(r.who.ID, libraries, prefix)...)
		}
	}
	return found, nil
}

// LibrarySavedReplies lists a library's saved replies, for its leads.
func (r Reader) LibrarySavedReplies(library string) ([]*SavedReply, error) {
	if err := r.authorize(WriteSavedReplies, savedReplyObject(r.src, sharedSavedReplyOwner(library))); err != nil {
		return nil, err
	}
	return scan[SavedReply](r.src, Range{Prefix: string(key("").word(sharedSavedReplyOwner(library)))}), nil
}

// savedReplies merges the saved replies of an account, the libraries and the desk, in that order of
// precedence. It reads only those whose names start with prefix.
func (r Reader) savedReplies(account string, libraries []string, prefix string) []*SavedReply {
	own := scan[SavedReply](r.src, Range{Prefix: string(key("").word(account)) + prefix})
	for _, library := range append(libraries, "") {
		shared := Range{Prefix: string(key("").word(sharedSavedReplyOwner(library))) + prefix}
		for _, savedReply := range scan[SavedReply](r.src, shared) {
			if !slices.ContainsFunc(own, func(o *SavedReply) bool { return o.Name == savedReply.Name }) {
				savedReply.Owner = "" // mark it as shared
				own = append(own, savedReply)
			}
		}
	}

	slices.SortFunc(own, func(a, b *SavedReply) int { return cmp.Compare(a.Name, b.Name) })
	return own
}
