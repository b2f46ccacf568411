// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// For reports whether the FAQ is shared or belongs to one of the libraries.
func (f *FAQ) For(libraries []string) bool {
	return f.Library == "" || slices.Contains(libraries, f.Library)
}

// faqObject returns the authorization object for a library's FAQs, or the shared ones for "". On a
// desk with libraries, shared FAQs are managed by admins and by leads of departments outside any
// library.
func faqObject(src ReadTx, library string) (o AccessObject) {
	all := scan[Library](src, Range{})
	switch i := slices.IndexFunc(all, func(l *Library) bool { return l.ID == library }); {
	case len(all) == 0:
	case library == "":
		o.Departments = departmentsOutside(src, all)
	case i < 0: // the library was removed
		o.Departments = []string{}
	default:
		o = all[i].object()
	}

	return o
}

// authorizeFAQs checks that the actor may edit FAQs in general, and those of each given library. ""
// means the shared FAQs.
func (s *state) authorizeFAQs(libraries ...string) error {
	if err := s.authorize(WriteFAQ, AccessObject{}); err != nil {
		return err
	}

	for _, library := range libraries {
		if s.authorize(WriteFAQ, faqObject(s.tx, library)) != nil {
			return refuseField(NotAllowed, FieldLibrary)
		}
	}
	return nil
}

// CanWriteFAQs reports whether the actor may write the FAQs of a library, or the shared ones for "".
func (r Reader) CanWriteFAQs(library string) bool {
	return Can(*r.who, WriteFAQ, faqObject(r.src, library))
}

// writesFAQ reports whether the actor may write one FAQ.
func (r Reader) writesFAQ(slug string) bool {
	faq := load[FAQ](r.src, faqKey(slug))
	return faq != nil && r.CanWriteFAQs(faq.Library)
}

// FAQLibraries lists the libraries whose FAQs apply to a chat or ticket, in addition to the shared
// FAQs. For number 0 it lists the actor's libraries, which for an admin is all of them.
func (r Reader) FAQLibraries(number uint64) []string {
	all := scan[Library](r.src, Range{})
	if len(all) == 0 {
		return nil
	}

	applies := func(l *Library) bool { return Can(*r.who, UseRoom, l.object()) }
	if number != 0 {
		department := r.departmentOf(number)
		applies = func(l *Library) bool { return slices.Contains(l.Departments, department) }
	}

	var out []string
	for _, l := range all {
		if applies(l) {
			out = append(out, l.ID)
		}
	}
	return out
}

// FAQsFor lists the shared FAQs and those of FAQLibraries(number), sorted by slug.
func (r Reader) FAQsFor(number uint64) []*FAQ {
	libraries := r.FAQLibraries(number)
	return slices.DeleteFunc(r.FAQs(), func(faq *FAQ) bool { return !faq.For(libraries) })
}

// departmentOf returns the department of a chat or a ticket that the actor may read, "" if there is none.
func (r Reader) departmentOf(number uint64) string {
	if chat, err := r.Chat(number); err == nil {
		return chat.Department
	}
	if t, err := r.Ticket(number); err == nil {
		return t.Department
	}
	return ""
}
