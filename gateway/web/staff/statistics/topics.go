// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"errors"
	"net/http"
	"net/url"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/stats"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// topicForm is a department's list of topics on the annual summary.
type topicForm struct {
	stats.DepartmentTopics
	MayChange bool
	Pending   bool // a topic with questions is unclassified
	Omitted   int  // rarely used topics beyond desk.MaxClassifiedTopics
}

func topicForms(report *stats.Report, who *session.Identity) (forms []topicForm) {
	pending := func(t stats.Topic) bool { return t.Class == desk.UnclassifiedTopic && t.Questions > 0 }
	for _, list := range report.Topics() {
		omitted := max(0, len(list.Topics)-desk.MaxClassifiedTopics)
		list.Topics = list.Topics[:len(list.Topics)-omitted]
		mayChange := who.Role >= desk.RoleLead && who.Manages(list.Department.ID)
		forms = append(forms, topicForm{list, mayChange, slices.ContainsFunc(list.Topics, pending), omitted})
	}
	return forms
}

// Number formats a count.
func (*annualData) Number(n int) string { return wording.Number(n) }

// ClassifyTopics handles POST /departments/{id}/topics, and returns to the annual summary. It applies
// only the rows that the user changed, which keeps colleagues' changes to the others.
func (p *Pages) ClassifyTopics(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	if !who.Manages(d.ID) {
		return &desk.Error{Code: desk.NotAllowed}
	}

	topics := r.PostForm["topic"]
	before := r.PostForm["was"]
	classes := r.PostForm["class"]
	if len(topics) > desk.MaxClassifiedTopics || len(before) != len(topics) || len(classes) != len(topics) {
		return web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, "The form could not be read. Please open the page again.")
	}

	for i, topic := range topics {
		if classes[i] != before[i] {
			d.SetTopicClass(d.CurrentTag(topic), desk.TopicClass(classes[i]))
		}
	}

	query := url.Values{}
	for _, name := range []string{"month", "year", "department"} {
		query.Set(name, form.Field(r, name))
	}
	page := "/figures/annual?" + query.Encode()

	_, err := p.FormManager(r, who).SetDepartment(r.Context(), *d, nil)
	if invalid, ok := errors.AsType[*adminops.ValidationError](err); ok {
		return p.RedirectWithError(w, r, page, invalid.Text)
	}
	if err != nil {
		return err
	}
	return p.RedirectWithSuccess(w, r, page, "Topics saved.")
}
