// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Library is a tenant of a shared desk. Its own staff answer first, and other libraries' staff help as
// fallbacks. Those can read only the chats that they answered themselves. Departments without a
// library belong to the whole desk, and a desk without libraries has no tenant isolation. See
// library_tenant_scope.go for the rules.
type Library struct {
	ID           string   // slug
	Name         string   // shown to patrons
	Departments  []string `departure:"skip"` // each belongs to one library at most
	Color        string   // for patron pages, such as "#7a1f3d"; "" = the desk's colour
	URL          string   // its website, as CleanWebAddress returns it; "" = none
	RingFallback uint64   `json:"RingBackup"` // seconds; overrides TimeoutRingFallback unless 0

	Profile          string `json:"Card"`                       // the library profile for staff, in Markdown: hours, fees, guest access, contacts
	ProfileConfirmed Time   `json:"CardConfirmed"`              // when the profile was last edited or confirmed; 0 = no profile
	ProfileBy        string `departure:"history" json:"CardBy"` // the account that did so; "" = an admin using the CLI

	Helpline string `since:"5"` // crisis helpline for its patrons; "" = HelplineSetting

	Contacts      []string `since:"5" departure:"skip"` // its contacts for urgent chats; see contactsFor
	Synonyms      string   `since:"5"`                  // in addition to the desk's; same format as SetSynonyms
	NamesPartners bool     `since:"5"`                  // show patrons which library a partner works for
	RemovedAt     Time     `since:"5" json:"Left"`      // when it was removed; the record stays for isolation and statistics

	PrivacyURL string `since:"15"` // its privacy statement, as CleanLink returns it; "" = none
}

// The limits of a library.
const (
	maxLibraries      = MaxDepartments
	MaxLibraryProfile = 10_000 // characters in Profile, and in Synonyms
	maxContacts       = 20
)

// ProfileReviewInterval is how long after the last confirmation leads are reminded to review a library profile.
const ProfileReviewInterval = 182 * 24 * time.Hour

func (l *Library) table() Table { return "library" }
func (l *Library) key() key     { return libraryKey(l.ID) }
func libraryKey(id string) key  { return key("").word(id) }
func (l *Library) object() AccessObject {
	return AccessObject{Departments: append([]string{}, l.Departments...)}
}

func (l *Library) entries() []IndexEntry {
	out := make([]IndexEntry, len(l.Departments))
	for i, d := range l.Departments {
		out[i] = IndexEntry{byDepartment, string(key("").word(d))}
	}
	return out
}

// partnersOf returns the fallback departments of a library's department. They cover it while it is
// closed and ring for its unclaimed chats, with their own staff only. Departments outside a library
// have no partners.
func partnersOf(src ReadTx, d *Department) (out []*Department) {
	backups := fallbacksOf(src, d)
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

// Partners returns the departments that cover a library's department while it is closed.
// Departments outside a library have none.
func (r Reader) Partners(d *Department) []*Department { return partnersOf(r.src, d) }

// Employs reports whether a member of staff works for a library.
func (l *Library) Employs(p *Staff) bool { return overlap(l.Departments, p.Departments) }

// foreignDepartments returns a map that is true for the departments of libraries that the actor doesn't work
// for.
func (r Reader) foreignDepartments() map[string]bool {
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
	foreign := r.foreignDepartments()
	return slices.DeleteFunc(r.DepartmentNames(), func(v DepartmentView) bool { return foreign[v.ID] })
}

// mayKeepTicket reports whether a chat's ticket may be assigned to the account that answered the chat.
// Trainees and partners are excluded.
func (s *state) mayKeepTicket(account string, t *Ticket) bool {
	p := get[Staff](s, staffKey(account))
	return p.worksAs(RoleOperator) && !isPartner(s.tx, p, t.Department) && !s.lockedOut(account, t)
}

// backupDepartment resolves a "#id" fallback to its department, with AnsweredBy and Fallbacks cleared.
// It returns nil if the fallback is an account.
func backupDepartment(src ReadTx, backup string) *Department {
	id, ok := strings.CutPrefix(backup, "#")
	if !ok {
		return nil
	}

	d := load[Department](src, departmentKey(id))
	if d != nil {
		d.AnsweredBy = nil
		d.Fallbacks = nil
	}
	return d
}

// SetLibrary creates or updates a library. Its leads can change settings such as the profile,
// appearance and fallback delay. Only admins can create or rename a library or change its departments.
// An edited profile counts as confirmed. An added department, which must belong to no library or to a
// removed one, brings its chats and tickets along.
type SetLibrary struct {
	Library Library
	Adopt   bool `since:"5"` // take over the desk-wide FAQs, saved replies and patron directory
}

func (x *SetLibrary) apply(s *state) (Result, error) {
	l := x.Library
	was := get[Library](s, l.key())
	action := ManageDesk
	if was == nil || l.RemovedAt != was.RemovedAt { // created or restored
		l.RemovedAt = 0
	} else if l.Name == was.Name && slices.Equal(l.Departments, was.Departments) && !x.Adopt {
		action = ManageDepartment
	}

	if err := s.authorize(action, l.object()); err != nil {
		return Result{}, err
	}
	if err := l.check(s); err != nil {
		return Result{}, err
	}
	if exceedsLimit(s, &l, "", maxLibraries) {
		return Result{}, refuseField(Busy, FieldLibrary)
	}

	switch {
	case l.Profile == "":
		l.ProfileConfirmed = 0
		l.ProfileBy = ""
	case was != nil && l.Profile == was.Profile:
		l.ProfileConfirmed = was.ProfileConfirmed
		l.ProfileBy = was.ProfileBy
	default:
		l.ProfileConfirmed = s.now
		l.ProfileBy = s.staffActor()
	}

	for _, other := range find[Library](s, Range{}) {
		if other.ID != l.ID && overlap(other.Departments, l.Departments) { // only a removed library can overlap
			other.Departments = slices.DeleteFunc(other.Departments, func(id string) bool {
				return slices.Contains(l.Departments, id)
			})
			put(s, other)
		}
	}

	put(s, &l)
	s.scheduleProfileReminder(&l)
	if x.Adopt {
		s.moveLibraryData("", l.ID)
	}
	return s.libraryChanged(&l), nil
}

// check validates a library.
func (l *Library) check(s *state) error {
	switch {
	case !validName(l.ID):
		return refuseField(Invalid, FieldID)
	case !isPlainText(l.Name, 200):
		return refuseField(Invalid, FieldName)
	case len(l.Departments) == 0:
		return refuseField(Invalid, FieldDepartments)
	case l.Color != "" && !validColor(l.Color):
		return refuseField(Invalid, FieldColor)
	case l.URL != "" && CleanWebAddress(l.URL) != l.URL:
		return refuseField(Invalid, "url")
	case CleanLink(l.PrivacyURL) != l.PrivacyURL:
		return refuseField(Invalid, FieldPrivacyURL)
	case l.RingFallback != 0 && (l.RingFallback < minDeadline || l.RingFallback > maxDeadline):
		return refuseField(Invalid, FieldRingFallback)
	case l.Profile != cleanText(l.Profile) || utf8.RuneCountInString(l.Profile) > MaxLibraryProfile:
		return refuseField(Invalid, FieldCard)
	case l.Helpline != "" && !isPlainText(l.Helpline, maxHelpline):
		return refuseField(Invalid, "helpline")
	case l.Synonyms != cleanText(l.Synonyms) || utf8.RuneCountInString(l.Synonyms) > MaxLibraryProfile:
		return refuseField(Invalid, "synonyms")
	case len(l.Contacts) > maxContacts,
		slices.ContainsFunc(l.Contacts, func(account string) bool { return !validName(account) }):
		return refuseField(Invalid, "contacts")
	}

	for i, id := range l.Departments {
		d := get[Department](s, departmentKey(id))
		if d == nil || slices.Contains(l.Departments[:i], id) {
			return refuseField(NotFound, FieldDepartment)
		}
		if other := libraryOf(s.tx, id); other != nil && other.ID != l.ID && other.RemovedAt == 0 {
			return refuseField(Exists, FieldDepartments)
		}
	}

	for _, d := range find[Department](s, Range{}) {
		if err := s.checkTenantScope(d, l); err != nil {
			return err
		}
	}
	return nil
}

// checkTenantScope refuses a d.AnsweredBy that includes another library's department, whose staff could
// then read everything in d. If changed is not nil, it takes the place of the stored library with
// its ID.
func (s *state) checkTenantScope(d *Department, changed *Library) error {
	libraryID := func(department string) string {
		if changed != nil && slices.Contains(changed.Departments, department) {
			return changed.ID
		}
		l := libraryOf(s.tx, department)
		if l == nil || (changed != nil && l.ID == changed.ID) {
			return ""
		}
		return l.ID
	}

	own := libraryID(d.ID)
	foreign := func(id string) bool {
		other := libraryID(id)
		return other != "" && other != own
	}
	if own != "" && slices.ContainsFunc(d.AnsweredBy, foreign) {
		return refuseField(Invalid, FieldTenantScope)
	}
	return nil
}

func (s *state) libraryChanged(l *Library) Result {
	s.auditChange("library " + l.ID)
	return s.emit(Event{
		Kind:     LibraryChanged,
		Staff:    s.staffActor(),
		Value:    l.ID,
		Audience: Audience{Departments: l.Departments},
	})
}

// ConfirmLibraryProfile confirms that a library's profile is up to date.
type ConfirmLibraryProfile struct{ Library string }

func (x *ConfirmLibraryProfile) apply(s *state) (Result, error) {
	l := get[Library](s, libraryKey(x.Library))
	if l == nil || l.Profile == "" {
		return Result{}, refuseField(NotFound, FieldCard)
	}
	if err := s.authorize(ManageDepartment, l.object()); err != nil {
		return Result{}, err
	}

	l.ProfileConfirmed = s.now
	l.ProfileBy = s.staffActor()
	put(s, l)
	s.scheduleProfileReminder(l)
	return s.libraryChanged(l), nil
}

// Libraries lists all libraries, including removed ones, sorted by ID. Profile is empty unless the
// actor may answer that library's chats.
func (r Reader) Libraries() []*Library {
	all := scan[Library](r.src, Range{})
	for _, l := range all {
		r.hideProfile(l)
	}
	return all
}

// Library returns a library by its id, as Libraries does.
func (r Reader) Library(id string) (*Library, error) {
	l, err := readOne[Library](r, libraryKey(id), FieldLibrary)
	r.hideProfile(l)
	return l, err
}

// LibraryOf returns the library of a department, as Libraries does; nil if it belongs to none.
func (r Reader) LibraryOf(department string) *Library {
	l := libraryOf(r.src, department)
	r.hideProfile(l)
	return l
}

// LibraryName returns the library name shown to a department's patrons. It falls back to the desk's
// name, which may be empty.
func (r Reader) LibraryName(department string) string {
	l := libraryOf(r.src, department)
	if l == nil {
		return r.Setting(NameSetting)
	}
	return l.Name
}

// LibraryOfChat returns the library of a chat or ticket that the actor may read, or nil if it has
// none. Profile is also included if the actor may write to that patron.
func (r Reader) LibraryOfChat(number uint64) (*Library, error) {
	department := r.departmentOf(number)
	if department == "" {
		return nil, refuseField(NotFound, FieldChat)
	}

	l := libraryOf(r.src, department)
	if chat := load[Chat](r.src, chatKey(number)); chat != nil && !Can(*r.who, WriteInChat, objectOf(chat, nil)) {
		r.hideProfile(l)
	}
	return l, nil
}

// HasLibraries reports whether the desk has any Library records.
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

// answeringObject returns an authorization object that covers everyone who may answer the library's
// chats: its own staff and its fallbacks.
func (l *Library) answeringObject(src ReadTx) AccessObject {
	o := l.object()
	for _, id := range l.Departments {
		d := load[Department](src, departmentKey(id))
		if d == nil {
			continue
		}

		o.Departments = slices.Concat(o.Departments, d.AnsweredBy)
		for _, b := range fallbacksOf(src, d) {
			if other, ok := strings.CutPrefix(b, "#"); ok {
				o.Departments = append(o.Departments, other)
			} else {
				o.Rung = append(o.Rung, b)
			}
		}
	}

	return o
}

// hideProfile clears l.Profile unless the actor may read it. l may be nil.
func (r Reader) hideProfile(l *Library) {
	if l == nil || l.Profile == "" {
		return
	}

	var o AccessObject
	if r.who.Kind == StaffKind { // fallbacks matter only for staff
		o = l.answeringObject(r.src)
	}
	if !Can(*r.who, ReadLibraryProfile, o) {
		l.Profile = ""
	}
}

// answersFor reports whether p may answer the chats of a department's library. It is always true
// for a department outside any library.
func answersFor(src ReadTx, p *Staff, department string) bool {
	l := libraryOf(src, department)
	return l == nil || Can(p.subject(), ReadLibraryProfile, l.answeringObject(src))
}

// CleanWebAddress normalises a URL entered by a user: "WWW.Library.example/north/" becomes
// "https://www.library.example/north/". It returns "" if the URL is invalid.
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
	if !isPlainText(address, maxSiteHostLen) {
		return ""
	}
	return address
}

// validColor reports whether s is a colour such as "#7a1f3d".
func validColor(s string) bool {
	return len(s) == 7 && s[0] == '#' && strings.Trim(s[1:], "0123456789abcdef") == ""
}

// maxHelpline is the size limit of Library.Helpline, in bytes.
const maxHelpline = maxSettingLen

// Helpline returns the helpline for a department's patrons: that of its library, or else the
// desk's; "" if there is none.
func (r Reader) Helpline(department string) string { return helplineOf(r.src, department) }

func helplineOf(src ReadTx, department string) string {
	if l := libraryOf(src, department); l != nil && l.Helpline != "" {
		return l.Helpline
	}
	return settingOf(src, HelplineSetting)
}

// StaffProfileReview is the notice that asks a library's leads to review its profile, since an outdated one
// causes wrong answers.
const StaffProfileReview StaffNoticeKind = "card"

// scheduleProfileReminder schedules the review reminder for a library's profile, or cancels it if there is no
// profile. The timer is stored, so it survives downtime.
func (s *state) scheduleProfileReminder(l *Library) {
	putOrRemove(s, &Timer{Kind: TimerProfileReview, Name: l.ID, At: l.ProfileConfirmed.Add(ProfileReviewInterval)}, l.Profile != "")
}

// profileReviewDue sends the review reminder for an outdated profile and schedules the next one. It goes to
// the library's leads or, if none has an email address, to the admins.
func (s *state) profileReviewDue(id string) Result {
	l := get[Library](s, libraryKey(id))
	if l == nil || !l.profileOutdated(s.now) {
		return Result{}
	}

	put(s, &Timer{Kind: TimerProfileReview, Name: id, At: s.now.Add(ProfileReviewInterval)})
	var leads, admins []string
	for _, p := range find[Staff](s, Range{}) {
		switch {
		case p.Disabled || p.Email == "":
		case p.Role >= RoleLead && l.Employs(p):
			leads = append(leads, p.Account)
		case p.Role >= RoleAdmin:
			admins = append(admins, p.Account)
		}
	}

	if len(leads) == 0 {
		leads = admins
	}

	for _, account := range leads {
		put(s, &StaffNotice{Account: account, Kind: StaffProfileReview, Library: id, At: s.now})
	}
	return s.emit(Event{Kind: LibraryChanged, Value: id, Audience: Audience{Departments: slices.Clone(l.Departments)}})
}

// profileOutdated reports whether the library's profile was last confirmed at least ProfileReviewInterval ago.
func (l *Library) profileOutdated(now Time) bool {
	return l.Profile != "" && now.Sub(l.ProfileConfirmed) >= ProfileReviewInterval
}

// FieldPrivacyURL is the [Error.Field] for Library.PrivacyURL.
const FieldPrivacyURL = "privacy_url"

// CleanLink trims a URL entered by a user, and adds https if it has no scheme. Unlike CleanWebAddress
// it keeps the rest, including the fragment. It returns "" if the URL is invalid.
func CleanLink(typed string) string {
	link := strings.TrimSpace(typed)
	if host, _, _ := strings.Cut(link, "/"); strings.Contains(host, ".") {
		link = "https://" + link
	}

	if len(link) > maxSettingLen || !validPartnerURL(link) {
		return ""
	}
	return link
}

func normalizeLink(input string) (string, bool) {
	link := CleanLink(input)
	return link, link != ""
}

// PrivacyURL returns the privacy statement for a department's patrons, or "" if there is none. A
// library's patrons never get the desk's, which may describe another organisation.
func (r Reader) PrivacyURL(department string) string {
	if l := libraryOf(r.src, department); l != nil {
		return l.PrivacyURL
	}
	return r.Setting(PrivacySetting)
}
