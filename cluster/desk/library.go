// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Library is one of several libraries that share the desk. Its own staff answer first, those of others where its departments have them as
// backups. What patrons write to it stays with it: nobody else's staff can read more than the chats that they answered themselves.
// Departments without a library are the whole desk's. A desk without libraries has no such borders. library_border.go has the rule.
type Library struct {
	ID          string   // slug
	Name        string   // as patrons read it
	Departments []string // each belongs to one library at most
	Color       string   // of its pages for patrons, such as "#7a1f3d"; "" = the desk's
	URL         string   // its website, as CleanWebAddress returns it; "" = none
	RingBackup  uint64   // seconds after which its chats ring for backups too; 0 = the desk's clock

	Card          string // in Markdown: what whoever answers has to know, such as hours, fees, guests' sign-ins and whom to call
	CardConfirmed Time   // when somebody last wrote the card, or said that it is right; 0 = there is none
	CardBy        string // their account; "" = the administrator

	Helpline string `since:"5"` // where its patrons can turn when they are in danger; "" = the desk's, see HelplineSetting

	Contacts      []string `since:"5"` // accounts of its own that are called to its urgent chats, see contactsFor
	Synonyms      string   `since:"5"` // for its patrons' questions, beside the desk's; as in SetSynonyms
	NamesPartners bool     `since:"5"` // its patrons read for which library a partner works
	Left          Time     `since:"5"` // when it was removed; the record stays for its border, and for its name in the figures
}

// The limits of a library.
const (
	MaxLibraries = MaxDepartments
	MaxCard      = 10_000 // characters, as of its synonyms
	maxContacts  = 20
)

// CardLife is how long a card counts as right after somebody has confirmed it. Then its leads are reminded.
const CardLife = 182 * 24 * time.Hour

func (l *Library) table() Table   { return "library" }
func (l *Library) key() key       { return libraryKey(l.ID) }
func libraryKey(id string) key    { return key("").word(id) }
func (l *Library) object() Object { return Object{Departments: append([]string{}, l.Departments...)} }

func (l *Library) entries() []Entry {
	out := make([]Entry, len(l.Departments))
	for i, d := range l.Departments {
		out[i] = Entry{byDepartment, string(key("").word(d))}
	}
	return out
}

// partnersOf returns the departments that keep a library's department open while it is closed itself, and ring when nobody there takes a chat.
// They count with their own staff only. Departments without a library have none.
func partnersOf(src Source, d *Department) (out []*Department) {
	backups := backupsOf(src, d)
	if len(backups) == 0 || libraryOf(src, d.ID) == nil {
		return nil
	}
	for _, b := range backups {
		if other := backupDepartment(src, b); other != nil {
			out = append(out, other)
		}
	}
	return out
}

// Partners returns the departments that keep a library's department open while it is closed itself; none for other departments.
func (r Reader) Partners(d *Department) []*Department { return partnersOf(r.src, d) }

// Employs reports whether a member of staff works for a library.
func (l *Library) Employs(p *Staff) bool { return overlap(l.Departments, p.Departments) }

// elsewhere returns the departments of libraries for which the actor doesn't work; nil on desks without libraries.
func (r Reader) elsewhere() map[string]bool {
	out := map[string]bool{}
	for _, l := range scan[Library](r.src, Range{}) {
		for _, d := range l.Departments {
			out[d] = r.IsPartner(d)
		}
	}
	return out
}

// HomeDepartments is DepartmentNames without those of libraries for which the actor doesn't work.
func (r Reader) HomeDepartments() []DepartmentView {
	foreign := r.elsewhere()
	return slices.DeleteFunc(r.DepartmentNames(), func(v DepartmentView) bool { return foreign[v.ID] })
}

// mayKeep reports whether the ticket that a chat became can go to somebody who has answered there.
func (s *state) mayKeep(account string, t *Ticket) bool {
	p := get[Staff](s, staffKey(account))
	return p.worksAs(RoleOperator) && !isPartner(s.tx, p, t.Department)
}

// backupDepartment returns the department that a backup names, as if only its own staff answered there; nil for an account.
func backupDepartment(src Source, backup string) *Department {
	id, ok := strings.CutPrefix(backup, "#")
	if !ok {
		return nil
	}
	d := load[Department](src, departmentKey(id))
	if d != nil {
		d.AnsweredBy, d.Backups = nil, nil
	}
	return d
}

// SetLibrary creates or changes a library. Its leads decide on its card, its look and when its backups are rung; which libraries there are, and
// which departments they have, is up to administrators. A new card counts as confirmed.
// A department takes its chats and tickets along, whether it belonged to no library or to one that was removed.
type SetLibrary struct {
	Library Library
	Adopt   bool `since:"5"` // the FAQs, the replies and the patron directory that belong to no library become this one's
}

func (x *SetLibrary) apply(s *state) (Reply, error) {
	l := x.Library
	was := get[Library](s, l.key())
	action := ManageDesk
	if was == nil || l.Left != was.Left { // it is new, or it is back
		l.Left = 0
	} else if l.Name == was.Name && slices.Equal(l.Departments, was.Departments) && !x.Adopt {
		action = RunDepartment
	}
	if err := s.authorize(action, l.object()); err != nil {
		return Reply{}, err
	}
	if err := l.check(s); err != nil {
		return Reply{}, err
	}
	if isOneTooMany(s, &l, "", MaxLibraries) {
		return Reply{}, refuseField(Busy, "library")
	}
	switch {
	case l.Card == "":
		l.CardConfirmed, l.CardBy = 0, ""
	case was != nil && l.Card == was.Card:
		l.CardConfirmed, l.CardBy = was.CardConfirmed, was.CardBy
	default:
		l.CardConfirmed, l.CardBy = s.now, s.staffActor()
	}
	for _, other := range find[Library](s, Range{}) {
		if other.ID != l.ID && overlap(other.Departments, l.Departments) { // it was removed
			other.Departments = slices.DeleteFunc(other.Departments, func(id string) bool { return slices.Contains(l.Departments, id) })
			put(s, other)
		}
	}
	put(s, &l)
	s.keepCardTimer(&l)
	if x.Adopt {
		s.bequeath("", l.ID)
	}
	return s.libraryChanged(&l), nil
}

// check validates a library.
func (l *Library) check(s *state) error {
	switch {
	case !name(l.ID):
		return refuseField(Invalid, "id")
	case !plain(l.Name, 200):
		return refuseField(Invalid, "name")
	case len(l.Departments) == 0:
		return refuseField(Invalid, "departments")
	case l.Color != "" && !validColor(l.Color):
		return refuseField(Invalid, "color")
	case l.URL != "" && CleanWebAddress(l.URL) != l.URL:
		return refuseField(Invalid, "url")
	case l.RingBackup != 0 && (l.RingBackup < minDeadline || l.RingBackup > maxDeadline):
		return refuseField(Invalid, "ring_backup")
	case l.Card != cleanText(l.Card) || utf8.RuneCountInString(l.Card) > MaxCard:
		return refuseField(Invalid, "card")
	case l.Helpline != "" && !plain(l.Helpline, maxHelpline):
		return refuseField(Invalid, "helpline")
	case l.Synonyms != cleanText(l.Synonyms) || utf8.RuneCountInString(l.Synonyms) > MaxCard:
		return refuseField(Invalid, "synonyms")
	case len(l.Contacts) > maxContacts || slices.ContainsFunc(l.Contacts, func(account string) bool { return !name(account) }):
		return refuseField(Invalid, "contacts")
	}
	for i, id := range l.Departments {
		d := get[Department](s, departmentKey(id))
		if d == nil || slices.Contains(l.Departments[:i], id) {
			return refuseField(NotFound, "department")
		}
		if other := libraryOf(s.tx, id); other != nil && other.ID != l.ID && other.Left == 0 {
			return refuseField(Exists, "departments")
		}
	}
	for _, d := range find[Department](s, Range{}) {
		if err := s.checkBorder(d, l); err != nil {
			return err
		}
	}
	return nil
}

// checkBorder refuses that a department of one library answers for another all the time, since its staff could read everything there then.
// changed is a library as it is to be, or nil.
func (s *state) checkBorder(d *Department, changed *Library) error {
	in := func(department string) string {
		if changed != nil && slices.Contains(changed.Departments, department) {
			return changed.ID
		}
		l := libraryOf(s.tx, department)
		if l == nil || changed != nil && l.ID == changed.ID {
			return ""
		}
		return l.ID
	}
	own := in(d.ID)
	if own != "" && slices.ContainsFunc(d.AnsweredBy, func(id string) bool { other := in(id); return other != "" && other != own }) {
		return refuseField(Invalid, "border")
	}
	return nil
}

func (s *state) libraryChanged(l *Library) Reply {
	s.auditNew("library " + l.ID)
	return s.emit(Event{Kind: LibraryChanged, Staff: s.staffActor(), Value: l.ID, Audience: Audience{Departments: l.Departments}})
}

// ConfirmCard says that a library's card is right as it stands.
type ConfirmCard struct{ Library string }

func (x *ConfirmCard) apply(s *state) (Reply, error) {
	l := get[Library](s, libraryKey(x.Library))
	if l == nil || l.Card == "" {
		return Reply{}, refuseField(NotFound, "card")
	}
	if err := s.authorize(RunDepartment, l.object()); err != nil {
		return Reply{}, err
	}
	l.CardConfirmed, l.CardBy = s.now, s.staffActor()
	put(s, l)
	s.keepCardTimer(l)
	return s.libraryChanged(l), nil
}

// Libraries lists the libraries that share the desk or have Left it, sorted by id; none on most desks. Only those who may answer a library's
// chats get its card.
func (r Reader) Libraries() []*Library {
	all := scan[Library](r.src, Range{})
	for _, l := range all {
		r.hideCard(l)
	}
	return all
}

// Library returns a library by its id, as Libraries does.
func (r Reader) Library(id string) (*Library, error) {
	l, err := one[Library](r, libraryKey(id), "library")
	r.hideCard(l)
	return l, err
}

// LibraryOf returns the library of a department, as Libraries does; nil if it belongs to none.
func (r Reader) LibraryOf(department string) *Library {
	l := libraryOf(r.src, department)
	r.hideCard(l)
	return l
}

// LibraryName returns what a department's patrons know the library by: the name of its own one, or that of the desk; "" if that isn't set.
func (r Reader) LibraryName(department string) string {
	l := libraryOf(r.src, department)
	if l == nil {
		return r.Setting(NameSetting)
	}
	return l.Name
}

// LibraryOfChat returns the library of a chat or a ticket that the actor may read; nil if it belongs to none. Whoever writes to its patron gets
// the card.
func (r Reader) LibraryOfChat(number uint64) (*Library, error) {
	department := r.departmentOf(number)
	if department == "" {
		return nil, refuseField(NotFound, "chat")
	}
	l := libraryOf(r.src, department)
	if chat := load[Chat](r.src, chatKey(number)); chat != nil && !Can(*r.who, WriteInChat, objectOf(chat, nil)) {
		r.hideCard(l)
	}
	return l, nil
}

// HasLibraries reports whether several libraries share the desk.
func (r Reader) HasLibraries() bool {
	return len(scan[Library](r.src, Range{Limit: 1})) > 0
}

// LibrariesOf lists the libraries in whose departments a member of staff works, as Libraries does.
func (r Reader) LibrariesOf(account string) ([]*Library, error) {
	p, err := r.StaffMember(account)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(r.Libraries(), func(l *Library) bool { return !l.Employs(p) }), nil
}

// answering describes a library to Can with everybody who may answer its chats: its own people, and the backups.
func (l *Library) answering(src Source) Object {
	o := l.object()
	for _, id := range l.Departments {
		d := load[Department](src, departmentKey(id))
		if d == nil {
			continue
		}
		o.Departments = slices.Concat(o.Departments, d.AnsweredBy)
		for _, b := range backupsOf(src, d) {
			if other, ok := strings.CutPrefix(b, "#"); ok {
				o.Departments = append(o.Departments, other)
			} else {
				o.Rung = append(o.Rung, b)
			}
		}
	}
	return o
}

// hideCard removes the card from a library, which may be nil, if the actor may not read it.
func (r Reader) hideCard(l *Library) {
	if l == nil || l.Card == "" {
		return
	}
	var o Object
	if r.who.Kind == StaffKind { // for others the backups don't matter
		o = l.answering(r.src)
	}
	if !Can(*r.who, ReadCard, o) {
		l.Card = ""
	}
}

// answersFor reports whether a member of staff may answer the chats of a department's library. Without libraries everybody may be called there.
func answersFor(src Source, p *Staff, department string) bool {
	l := libraryOf(src, department)
	return l == nil || Can(p.subject(), ReadCard, l.answering(src))
}

// CleanWebAddress returns the address of a web page that somebody has typed or copied: "WWW.Library.example/north/" becomes
// "https://www.library.example/north/". It returns "" if that is none.
func CleanWebAddress(typed string) string {
	site := CleanSite(typed)
	if site == "" || strings.Contains(site, "*") {
		return ""
	}
	if !strings.Contains(typed, "://") {
		typed = "https://" + strings.TrimSpace(typed)
	}
	u, err := url.Parse(strings.TrimSpace(typed))
	if err != nil {
		return ""
	}
	address := site + u.EscapedPath()
	if u.RawQuery != "" {
		address += "?" + u.RawQuery
	}
	if !plain(address, maxSite) {
		return ""
	}
	return address
}

// validColor reports whether s is a colour such as "#7a1f3d".
func validColor(s string) bool {
	return len(s) == 7 && s[0] == '#' && strings.Trim(s[1:], "0123456789abcdef") == ""
}

// maxHelpline is the longest helpline of a library, in bytes: as long as a setting.
const maxHelpline = maxSetting

// Helpline returns the helpline for a department's patrons: that of its library, or else the desk's; "" if there is none.
func (r Reader) Helpline(department string) string {
	if l := libraryOf(r.src, department); l != nil && l.Helpline != "" {
		return l.Helpline
	}
	return r.Setting(HelplineSetting)
}
