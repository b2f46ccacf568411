// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestEditsOfNotesAndFiles(t *testing.T) {
	const (
		note    = "sally@1 (id a): !note Her PIN is 4471"
		file    = "sally@1 (id a): {sally/4471.pdf}"
		retract = "sally@1 (retracts a): -"
	)
	for name, tc := range map[string]struct {
		script []string
		answer []string
		stays  bool
	}{
		"retracted note":       {[]string{note, retract}, []string{"note is removed"}, false},
		"retracted short note": {[]string{"sally@1 (id a): >>Her PIN is 4471", retract}, []string{"note is removed"}, false},
		"retracted question":   {[]string{"sally@1 (id a): !ask Is 4471 right?", retract}, []string{"not your message to colleagues"}, false},
		"retracted reason":     {[]string{"sally@1 (id a): !transfer ben PIN 4471", retract}, []string{"Not removed:", "stays", "!redact"}, true},
		"colleague's note":     {[]string{note, "ben@1 (retracts a): -"}, []string{"Not removed:"}, true},
		"corrected note":       {[]string{note, "sally@1 (corrects a): !note Never mind"}, []string{"Not corrected:", "stays", "!redact last"}, true},
		"corrected older note": {[]string{note, "sally@1: Hello", "sally@1 (corrects a): Oops"}, []string{"stays", "!redact"}, true},

		"retracted file":           {[]string{file, retract}, nil, false},
		"retracted file with text": {[]string{"sally@1 (id a): PIN 4471 {sally/4471.pdf}", retract}, nil, false},
		"text before a file":       {[]string{"sally@1: PIN 4471", file, retract}, nil, true},
		"file corrected to text":   {[]string{file, "sally@1 (corrects a): Sorry, wrong file"}, []string{"Not corrected:", "still has", "!redact last"}, true},
		"file corrected to a note": {[]string{file, "sally@1 (corrects a): !note wrong file"}, []string{"still has", "!redact last"}, true},
		"corrected older file":     {[]string{file, "sally@1: Hello", "sally@1 (corrects a): Oops"}, []string{"still has", "!redact"}, true},
		"corrected removed file":   {[]string{file, retract, "sally@1 (corrects a): Oops"}, []string{"already been removed"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			sr := newRemarkDesk(t, append([]string{"sally uploads 4471.pdf"}, tc.script...)...)
			for _, want := range tc.answer {
				if got := sr.last.ForXMPP(); !strings.Contains(got, want) {
					t.Errorf("got %q, want it to contain %q", got, want)
				}
			}

			stays := false
			sr.s.read(staff("sally"), func(r desk.Reader) error {
				messages, err := r.ChatMessages(1, 0, 0)
				for _, m := range messages {
					stays = stays || strings.Contains(m.Text, "4471")
				}
				return err
			})
			if stays != tc.stays {
				t.Errorf("got stays = %t, want %t", stays, tc.stays)
			}
		})
	}
}
