// SPDX-License-Identifier: Apache-2.0

package console

import (
	"math"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestOnlyFirstAnswerBecomesNote(t *testing.T) {
	for name, write := range map[string]func(string) desk.Command{
		"web":  func(body string) desk.Command { return &desk.SendDirectMessage{To: "sally", Body: body} },
		"xmpp": func(body string) desk.Command { return &desk.SendStanza{To: "sally", Body: body, XML: "<message/>"} },
	} {
		t.Run(name, func(t *testing.T) {
			s, _ := newRoleDesk(t, desk.RoleOperator)
			s.mustDo(staff("sally"), &desk.SendDirectMessage{To: "kim", ID: desk.QuestionID(1, "q"), Body: "Is the limit 20?"})
			s.mustDo(staff("kim"), &desk.SendStanza{To: "sally", XML: "<message/>"}) // a reaction
			s.mustDo(staff("kim"), &desk.SendDirectMessage{To: "sally", ID: desk.MentionIDPrefix + "0-0-a", Body: "I mentioned you."})
			s.mustDo(staff("kim"), write("Yes."))
			s.mustDo(staff("kim"), write("Tomi was late again."))

			got, err := desk.Get(t.Context(), s, staff("sally"), func(r desk.Reader) (texts []string) {
				messages, _ := r.ChatMessages(1, 0, 100)
				for _, m := range messages {
					if m.By == "kim" {
						texts = append(texts, m.Text)
					}
				}
				for m := range r.DirectMessages("", math.MaxUint64) {
					if m.To == "kim" && strings.Contains(m.Body, "saved as a note in chat 1") {
						texts = append(texts, "told")
					}
				}
				return texts
			})
			if want := []string{"Yes.", "told"}; err != nil || !slices.Equal(got, want) {
				t.Errorf("got %q, %v, want %q", got, err, want)
			}
		})
	}
}
