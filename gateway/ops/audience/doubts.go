// SPDX-License-Identifier: Apache-2.0

package audience

import (
	"strings"

	"refdesk/gateway/wording"
)

// ConfirmationReasons are the reasons to ask the author before a reply is sent.
type ConfirmationReasons struct {
	Passage      string // seems meant for colleagues
	File         string // announces a file, but the reply has none
	Placeholders string // lists those that are not filled in
}

// Question returns the clause that asks the author about all of them, or "" if there are none.
func (d ConfirmationReasons) Question() string {
	var parts []string
	if d.Passage != "" {
		parts = append(parts, "is “"+d.Passage+"” for a colleague?")
	}
	if d.File != "" {
		parts = append(parts, "your message says “"+d.File+"”, but it has no file.")
	}

	switch {
	case d.Placeholders != "" && len(parts) > 0:
		parts = append(parts, "please also fill in "+d.Placeholders+".")
	case d.Placeholders != "":
		parts = append(parts, "please fill in "+d.Placeholders+" first.")
	}

	for i := 1; i < len(parts); i++ {
		parts[i] = wording.Capitalize(parts[i])
	}
	return strings.Join(parts, " ")
}
