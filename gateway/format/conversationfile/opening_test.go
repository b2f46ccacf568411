// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestRepeatedQuestionKeepsOpening(t *testing.T) {
	for transcript, want := range map[string]int{
		"10:00:20 - Ana Ruiz : Hello\n10:00:50 - Mia : Are you open?": 3,
		"10:01 Ana Ruiz: Hello\n10:02 Mia: are you open?":             3,
		"10:00:00 - Mia : Are you open?\n10:00:20 - Ana Ruiz : Yes":   2,
		"10:00 Ana Ruiz: Hello\n10:00 Mia: Are you open?":             3,
		"Ana Ruiz: Hello\nMia: Are you open?\nAna Ruiz: Yes":          4,
		"Ana Ruiz: Are you open?\nMia: That is my question.":          3,
		"Mia: Are you open?\nAna Ruiz: Hello\nMia: Are you open?":     3,
	} {
		text := "Name,Answerer,Timestamp,Initial Question,Transcript\nMia,Ana Ruiz,2024-03-13 10:00:00,Are you open?,\"" + transcript + "\"\n"
		f, err := Read(strings.NewReader(text), options())
		if err != nil {
			t.Fatal(err)
		}

		c, messages := f.At(0)
		if len(messages) != want || messages[0].From != desk.FromPatron || messages[0].At != c.Opened {
			t.Errorf("got %+v, want %d lines that begin with the question", messages, want)
		}
	}
}
