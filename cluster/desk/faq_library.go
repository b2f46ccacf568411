// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// For reports whether an FAQ answers the patrons of one of some libraries: it is such a library's own, or shared.
func (f *FAQ) For(libraries []string) bool {
	return f.Library == "" || slices.Contains(libraries, f.Library)
}

// faqObject describes the FAQs of a library to Can. The shared ones answer everybody's patrons: if the desk has libraries, they are up to the
// administrators and to the leads of departments that belong to none.
func faqObject(src Source, library string) (o Object) {
	all := scan[Library](src, Range{})
	switch i := slices.IndexFunc(all, func(l *Library) bool { return l.ID == library }); {
	case len(all) == 0:
	case library == "":
		o.Departments = outside(src, all)
	case i < 0: // it was removed
		o.Departments = []string{}
	default:
		o = all[i].object()
	}
	return o
}

// authorizeFAQs returns a refusal if the actor may not write the FAQs of all these libraries, or any FAQs at all; "" stands for the shared ones.
func (s *state) authorizeFAQs(libraries ...string) error {
	if err := s.authorize(WriteFAQ, Object{}); err != nil {
		return err
	}
	for _, library := range libraries {
		if s.authorize(WriteFAQ, faqObject(s.tx, library)) != nil {
			return refuseField(NotAllowed, "library")
		}
	}
	return nil
}

// WritesFAQs reports whether the actor may write the FAQs of a library, or the shared ones for "".
func (r Reader) WritesFAQs(library string) bool {
	return Can(*r.who, WriteFAQ, faqObject(r.src, library))
}

// writesFAQ reports whether the actor may write one FAQ.
func (r Reader) writesFAQ(slug string) bool {
	faq := load[FAQ](r.src, faqKey(slug))
	return faq != nil && r.WritesFAQs(faq.Library)
}

// FAQLibraries lists the libraries whose FAQs, beside the shared ones, answer the patron of a chat or a ticket. For 0 it lists those for which the
// actor works, and for an administrator all.
func (r Reader) FAQLibraries(number uint64) []string {
	all := scan[Library](r.src, Range{})
	if len(all) == 0 {
		return nil
	}
	works := func(l *Library) bool { return Can(*r.who, UseRoom, l.object()) }
	if number != 0 {
		department := r.departmentOf(number)
		works = func(l *Library) bool { return slices.Contains(l.Departments, department) }
	}
	var out []string
	for _, l := range all {
		if works(l) {
			out = append(out, l.ID)
		}
	}
	return out
}

// FAQsFor lists the FAQs that answer the patron of a chat or a ticket, or for 0 those of the actor's own work, sorted by slug.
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
