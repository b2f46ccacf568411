// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestAnswersListAllSavedReplies(t *testing.T) {
	const count = 55
	l := stafftest.NewLibrary(t)
	for i := range count {
		l.Do("lena", &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: fmt.Sprintf("topic-%02d", i), Text: "See our website."}})
	}
	ticket := l.OpenTicket("Atlas?", "mia@patron.example")
	chat := l.OpenChat("p1", "Mia", "Atlas?")

	for _, query := range []string{fmt.Sprint("chat=", ticket), fmt.Sprint("chat=", chat), "q=topic"} {
		var list struct{ Answers []struct{ Title string } }
		if err := json.Unmarshal([]byte(l.As("ana").Get("/answers?replies=1&"+query).Body), &list); err != nil {
			t.Fatal(err)
		}
		if got := len(list.Answers); got != count {
			t.Errorf("%s: got %d answers, want %d", query, got, count)
		}
	}
}
