// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// topicScope is what renaming the topic of a filter affects. Of the other filters, only the library counts.
type topicScope struct {
	Name     string      // as the FAQs spell it
	Editable []*desk.FAQ // those with the topic that the user may edit
	Locked   int         // the others with the topic
}

func readTopicScope(rd desk.Reader, all []*desk.FAQ, f faqFilter) (scope topicScope) {
	if f["topic"] == "" || f["topic"] == noValue {
		return scope
	}

	library := faqFilter{"library": f["library"]}
	for _, q := range all {
		switch {
		case !faqops.HasTopic(q, f["topic"]) || !library.accepts(q):
		case rd.CanWriteFAQs(q.Library):
			scope.Editable = append(scope.Editable, q)
		default:
			scope.Locked++
		}
	}

	scope.Name = faqops.FindTopic(scope.Editable, f["topic"])
	return scope
}

// Total returns the number of FAQs that a rename changes, with its noun.
func (s topicScope) Total() string { return wording.Count(len(s.Editable), "FAQ") }

// RenameTopic handles POST /faqs/bulk/rename-topic. The form has the new name, and the parameters of
// the list, which name the topic.
func (p *Pages) RenameTopic(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	filter := parseFAQFilter(r.PostForm)
	back := filter.With("page", "")
	name := form.Field(r, "name")
	if name == "" || name == noValue {
		return p.RedirectWithError(w, r, back, "Nothing was changed. Enter the topic’s new name.")
	}

	var scope topicScope
	var existing string // another topic with the new name
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		all := listedFAQs(rd, who)
		scope = readTopicScope(rd, all, filter)
		if !strings.EqualFold(name, scope.Name) {
			existing = findTopicFor(all, scope.Editable, name)
		}
		return nil
	})
	if err != nil {
		return err
	}
	if len(scope.Editable) == 0 {
		return p.RedirectWithError(w, r, back, "Nothing was changed. None of the FAQs that you can edit has this topic.")
	}

	name = cmp.Or(existing, name)
	ops := faqops.Ops{Commit: p.AdminManager(who.Actor).Do}
	result, err := p.changeEachFAQ(r, who, slugsOf(scope.Editable), func(stored *desk.FAQ) error {
		return ops.RenameTopic(r.Context(), stored, scope.Name, name)
	})
	if err != nil {
		return err
	}
	if len(result.changed) == 0 {
		return p.RedirectWithError(w, r, back, "Nothing was changed."+result.skipped())
	}

	from := "“" + wording.Truncate(scope.Name, 40) + "”"
	to := "“" + wording.Truncate(name, 40) + "”"
	message := "Renamed " + from + " to " + to
	if existing != "" {
		message = "Merged " + from + " into " + to
	}
	message += " in " + wording.Count(len(result.changed), "FAQ") + "." + result.skipped()
	if scope.Locked > 0 {
		message += " The old name stays on " + wording.Count(scope.Locked, "shared FAQ") + " that you can’t edit."
	}
	return p.RedirectWithSuccess(w, r, filter.With("topic", strings.ToLower(name)), message)
}

// findTopicFor returns a topic as it is already spelled in the help centres that show the changed
// FAQs, or "" if it is new to them.
func findTopicFor(all, changed []*desk.FAQ, topic string) string {
	var libraries []string
	for _, q := range changed {
		libraries = append(libraries, q.Library)
	}

	if !slices.Contains(libraries, "") { // a shared FAQ appears in every help centre
		all = slices.DeleteFunc(slices.Clone(all), func(q *desk.FAQ) bool { return !q.For(libraries) })
	}
	return faqops.FindTopic(all, topic)
}

func slugsOf(faqs []*desk.FAQ) (slugs []string) {
	for _, q := range faqs {
		slugs = append(slugs, q.Slug)
	}
	return slugs
}
