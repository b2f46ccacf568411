// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestQuestionTextIsSearchableUntilItExpires(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", RecordsText: true})
	operator := d.newSearchUser("otto", desk.RoleOperator, "maps")
	outsider := d.newSearchUser("lena", desk.RoleLead, department)

	privacy, _ := d.send(d.newRequest("/privacy", "", nil))
	d.assertShows(privacy, "keep them for up to 90 days")

	operator.page("/record", url.Values{"department": {"maps"}, "question": {"phone:research"}})
	operator.page("/record/"+recordsOf[desk.RecordedQuestion](d)[0].ID, url.Values{"note": {"Tithes of <Quenby>"}})
	for _, path := range []string{"/search?q=tithe", "/search?q=tithe&in=questions"} {
		d.assertShows(operator.page(path, nil), "<mark>Tithes</mark> of &lt;Quenby&gt;", "Recorded questions")
		if strings.Contains(outsider.page(path, nil), "Quenby") {
			t.Errorf("%s shows the text to another department", path)
		}
	}

	d.advance(91 * 24 * time.Hour)
	texts := len(recordsOf[desk.QuestionText](d))
	questions := len(recordsOf[desk.RecordedQuestion](d))
	if texts != 0 || questions != 1 {
		t.Errorf("after retention: got %d texts and %d questions, want 0 and 1", texts, questions)
	}
}
