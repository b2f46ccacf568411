// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// replyGaps has saved replies, and what is still to be filled in once the patron's name is.
var replyGaps = map[string]string{
	"Hi {name}, we close at {until}.":                         "{until}",
	"Hi {%customer.firstName%}, it is ready. {%user.name%}":   "{%customer.firstName%} {%user.name%}",
	"Hi {%customer.firstName,fallback=there%}.":               "{%customer.firstName,fallback=there%}",
	"Dear %%HESK_NAME%%, it is closed.":                       "%%HESK_NAME%%",
	"Hello #{ticket.customer.firstname}.":                     "#{ticket.customer.firstname}",
	"On { $Ticket->Subject() }, %customer-name%.":             "{ $Ticket->Subject() } %customer-name%",
	"Hello {$Ticket->id}.":                                    "{$Ticket->id}",
	"Hello {{name}}, this is {{ agent.name }}.":               "{{name}} {{ agent.name }}",
	"Hello %{name}, ${Customer.Name}, *|FNAME|*, {FirstName}": "%{name} ${Customer.Name} *|FNAME|* {FirstName}",
	"Hello [name], see [insert link]. [Your Name]":            "[name] [insert link] [Your Name]",
	"It is due on ______.":                                    "___",
	"Hi {name}, this is #{number|1}{suffix|}.":                "",
	`Use the filter {"year": 2020} or {"a": {"b": 1}}.`:       "",
	`Write \textbf{bold}, \frac{a}{b} or x^{n} in LaTeX.`:     "",
	`\usepackage[utf8]{inputenc} \textbf{{\em so}}`:           "",
	"Click [Renew], search smith[name] or read [name](x).":    "",
	"Search for 100%% or %cat%, a_b, or $5 {or so}.":          "",
	"Regards\n________\nThe library":                          "",
}

func TestFindPlaceholders(t *testing.T) {
	for text, want := range replyGaps {
		filled := expandPlaceholders(text, map[string]string{"name": "Ida {the_great}"})
		if got := strings.Join(remainingPlaceholders(filled, &desk.SavedReply{Text: text}), " "); got != want {
			t.Errorf("%q has the gaps %q, want %q", text, got, want)
		}
	}
}

func FuzzGaps(f *testing.F) {
	for text := range replyGaps {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, gap := range findPlaceholders(text) {
			if !strings.Contains(text, gap) {
				t.Errorf("%q is not in %q", gap, text)
			}
		}
		if filled := expandPlaceholders(text, nil); filled != text && !strings.Contains(text, "|") {
			t.Errorf("without values, %q becomes %q", text, filled)
		}
	})
}
