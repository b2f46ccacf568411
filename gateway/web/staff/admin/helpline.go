// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// proposedHelpline is true in every country. A library does better with its local numbers.
const proposedHelpline = "In danger, or thinking of ending your life? Call your emergency number now, or find someone to talk to at https://findahelpline.com"

// helplineTooLong explains why the desk refuses a helpline.
const helplineTooLong = "The helpline is too long. Please keep it to a sentence or two."

// helplineTask is done if patrons in danger read where to turn.
func helplineTask(line string) task {
	return task{
		Name: "A helpline for patrons in danger", Later: true, Path: "/urgent#helpline", Page: "Urgent chats", Done: line != "",
		Text: cmp.Or(line, "Somebody may write in despair while the chat is closed. Tell them where to turn, for example: “"+proposedHelpline+"”"),
	}
}

// SetHelpline handles POST /urgent/helpline: where the desk's patrons can turn when they are in danger.
func (p *Pages) SetHelpline(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	line, done := wording.OneLine(r.PostFormValue("helpline")), "Saved. Patrons read your helpline from now on."
	if line == "" {
		done = "Saved. The desk has no helpline."
	}
	err := p.Perform(w, r, who, &desk.SetSetting{Setting: desk.Setting{Name: desk.HelplineSetting, Value: line}}, "/urgent", done)
	if session.Refusal(err, desk.Invalid) != nil {
		return p.NotDone(w, r, "/urgent", helplineTooLong)
	}
	return err
}
