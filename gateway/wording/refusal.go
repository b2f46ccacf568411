// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// A refusalTemplate is the message for an error code. fields is a space-separated list of the
// desk.Error fields that it applies to, or empty for all. text may contain $variables.
type refusalTemplate struct {
	code   desk.Code
	fields string
	text   string
}

// Refusal explains a desk error as a clause that can follow "Not sent:". All front ends use it. The
// message is more specific if values defines these variables: chat, ticket, number (of the chat or
// ticket), staff (the colleague involved) and role (the user's, with its article).
func Refusal(e *desk.Error, values map[string]string) string {
	vars := map[string]string{}
	if e.Field != "" {
		vars["field"] = cmp.Or(fieldNames[e.Field], e.Field)
	}
	if e.Staff != "" {
		vars["staff"] = e.Staff
	}

	maps.Copy(vars, values)
	for _, x := range refusals {
		if x.code != e.Code || (x.fields != "" && !slices.Contains(strings.Fields(x.fields), e.Field)) {
			continue
		}
		if text, complete := x.expand(vars); complete {
			return text
		}
	}

	return genericRefusal
}

const genericRefusal = "something went wrong on our side"

// RefusalSentence is like Refusal, but returns a complete sentence.
func RefusalSentence(e *desk.Error) string { return Capital(Refusal(e, nil)) + "." }

// expand substitutes the template's variables. complete is false if one of them is undefined.
func (x refusalTemplate) expand(vars map[string]string) (text string, complete bool) {
	complete = true
	text = os.Expand(x.text, func(name string) string {
		value, ok := vars[name]
		complete = complete && ok
		return value
	})
	return text, complete
}

const noQuorumText = "the cluster is temporarily unavailable, so this may not have been saved; please try again in a moment"

// refusals is searched in order, so specific templates must precede general ones.
var refusals = []refusalTemplate{
	{desk.Conflict, "key", "this has already been dealt with, so nothing was done this time"},
	{desk.Conflict, "into", "a ticket can’t be merged into itself"},
	{desk.Conflict, "held", "an email in ticket $ticket is on hold; please check it on the staff pages first"},
	{desk.Conflict, "held", "an email here is on hold; accept or discard it first"},
	{desk.Conflict, "unanswered", "someone is still waiting for an answer here; reply, or click “Close without reply”"},
	{desk.Conflict, "to", "$staff would have two shifts at the same time"},
	{desk.Conflict, "email", "the patron’s email address has changed; please check it"},
	{desk.Conflict, "", "$staff got there first"},
	{desk.Conflict, "", "that has changed in the meantime; please check it again"},

	{desk.Over, "entry", "the email has already been sent or cancelled"},
	{desk.Over, "ticket", "this ticket is past its retention period, so the patron’s name and email address have been removed"},
	{desk.Over, "erased", "this conversation was erased and can no longer be changed"},
	{desk.Over, "shift", "that shift has already started"},
	{desk.Over, "", "$staff has already closed it"},
	{desk.Over, "", "that has already ended"},
	{desk.NewerLine, "", "there is a new message that you haven't seen yet; please read it first"},

	{desk.NotAllowed, "claim", "chat $chat is unassigned"},
	{desk.NotAllowed, "missed", "chat $chat is not a missed chat"},
	{desk.NotAllowed, "still", "urgent chats don't close when the patron is idle; send them a message instead"},
	{desk.NotAllowed, "waiting", "chat $chat is not waiting"},
	{desk.NotAllowed, "closed", "chat $chat is not closed"},
	{desk.NotAllowed, "practice", "chat $chat is only for practice, so nobody else is called"},
	{desk.NotAllowed, "urgent", "only safeguarding contacts and admins can resolve it"},
	{desk.NotAllowed, "library", "you can only edit your own library's FAQs; ask an admin to edit shared ones"},
	{desk.NotAllowed, "shared", "that applies to all libraries on this desk, so please ask an admin"},
	{desk.NotAllowed, "partner", "the patron's own library answers its tickets; reply in the chat, or leave it to them"},
	{desk.NotAllowed, "move", "only a lead of the ticket's own department can move it, and not while its chat is urgent"},
	{desk.NotAllowed, "call", "you can't answer your own call for help"},
	{desk.NotAllowed, "", "$role can't do that here"},
	{desk.NotAllowed, "", "your role does not allow this; an admin can change it on the Staff page"},

	{desk.NeedsEmail, "", "ticket $ticket has no email address"},
	{desk.NeedsEmail, "", "the ticket needs the patron's email address first"},
	{desk.NeedsTag, "", "chat $chat needs a tag first"},
	{desk.NeedsTag, "", "the chat needs a tag first"},
	{desk.Offline, "to", "$staff is not online"},
	{desk.Offline, "to", "that colleague is not online"},
	{desk.Offline, "", "nobody is on duty there right now"},

	{desk.Busy, "to", "$staff is busy with a patron and can't take another chat"},
	{desk.Busy, "to", "that colleague is busy with a patron and can't take another chat"},
	{desk.Busy, "tag", "$number already has $tags tags, which is the limit"},
	{desk.Busy, "code", "the patron has already been sent several codes"},
	{desk.Busy, "email", "they have been asked several times today"},
	{desk.Busy, "files", "chat $chat has reached its file limit, or you have too many unsent uploads"},
	{desk.Busy, "attached", "a reply can have up to 20 files, 10 MB in total"},
	{desk.Busy, "parts", "that ticket can’t have any more tickets merged into it"},
	{desk.Busy, "imports", "too many of your library's files are waiting to be imported; import or discard some first, or ask the colleague who uploaded them"},
	{desk.Busy, "draft", "the draft has reached its maximum length"},
	{desk.Busy, "shifts", "the rota is full; remove past shifts, or use repeating shifts"},
	{desk.Busy, "department", fmt.Sprintf("the desk has reached its limit of %d departments",
		desk.MaxDepartments)},
	{desk.Busy, "device", fmt.Sprintf("the account has reached its limit of %d devices; remove one first",
		desk.MaxDevices)},
	{desk.Busy, "", "the desk has reached a limit; please try again in a minute"},

	{desk.NotFound, "chat ticket", "$field $number doesn't exist, or you don't have access to it"},
	{desk.NotFound, "chat ticket", "there is no such $field, or it belongs to a department that you don't work for"},
	{desk.NotFound, "draft", "there is no draft here"},
	{desk.NotFound, "undo", "nothing you did in chat $chat recently can be undone"},
	{desk.NotFound, "word", "chat $chat doesn't contain that"},
	{desk.NotFound, "held", "there is no held message; held messages expire after 10 min"},
	{desk.NotFound, "offer", "chat $chat is not currently offered to you"},
	{desk.NotFound, "offer", "that request is no longer open"},
	{desk.NotFound, "urgent", "chat $chat is not marked as urgent"},
	{desk.NotFound, "call", "nobody is calling you for help in chat $chat"},
	{desk.NotFound, "joined", "you have not joined chat $chat"},
	{desk.NotFound, "tag", "$number does not have that tag"},
	{desk.NotFound, "to", "no colleague of that name can take chat $chat"},
	{desk.NotFound, "to", "that colleague doesn't work for this department"},
	{desk.NotFound, "shift", "that shift isn't on the rota any more"},
	{desk.NotFound, "file", "the file is no longer available"},
	{desk.NotFound, "", "there is no such $field"},
	{desk.NotFound, "", "that no longer exists"},
	{desk.Exists, "departments", "one of these departments belongs to another library"},
	{desk.Exists, "verified", "the email address is already verified"},
	{desk.Exists, "email", "the patron has left an email address; create a ticket to reply"},
	{desk.Exists, "", "that $field already exists"},
	{desk.Exists, "", "that already exists"},

	{desk.Invalid, "stranger", "they work for a library that isn't a partner of the patron's"},
	{desk.Invalid, "foreign", "that department belongs to a library that yours doesn't help"},
	{desk.Invalid, "merge", "the two tickets belong to different libraries"},
	{desk.Invalid, "move", "that department doesn't belong to another library; within a library, assign the ticket"},
	{desk.Invalid, "border", "another library's department can't answer here all the time; add it as fallback staff instead"},
	{desk.Invalid, "departments", "a library needs at least one department"},
	{desk.Invalid, "card", fmt.Sprintf("the library profile can have at most %d characters", desk.MaxCard)},
	{desk.Invalid, "color", "enter the colour as a hex code, such as #7a1f3d"},
	{desk.Invalid, "ring_backup", "the delay before a chat rings for fallback staff must be between 10 seconds and an hour"},
	{desk.Invalid, "text", "it is empty, too long, or contains a character that can't be sent"},
	{desk.Invalid, "why", "the reason must be one line of at most 500 bytes"},
	{desk.Invalid, "tag", "that is not one of the department's tags"},
	{desk.Invalid, "email", "that is not an email address"},
	{desk.Invalid, "until", "choose a day after today, within a year"},
	{desk.Conflict, "recipients", "the recipients have changed; please check them"},
	{desk.Conflict, "split", "this message can't be split into a new ticket"},
	{desk.Busy, "cc", "a ticket can't have that many recipients"},
	{desk.Invalid, "recipients", "no recipient is selected, or a selected recipient is no longer on the ticket; please check the recipients on the ticket's page"},
	{desk.Invalid, "cc", "one of the Cc addresses is not a valid email address"},
	{desk.Invalid, "name", "that name is missing, too long, or contains characters that can't be used"},
	{desk.Invalid, "subject", "the subject is missing, or too long"},
	{desk.Invalid, "minutes", "please enter 1 to $minutes minutes"},
	{desk.Invalid, "for", "it can be at most 24 h"},
	{desk.Invalid, "state", "a ticket's status must be new, open, pending or closed"},
	{desk.Invalid, "to", "they already have chat $chat"},
	{desk.Invalid, "department", "chat $chat is already in that department"},
	{desk.Invalid, "", "the $field is not valid"},
	{desk.Invalid, "", "the request is not valid"},

	{desk.NoQuorum, "disk", "the leader node's disk is nearly full (cluster.reserve); free up space on it"},
	{desk.NoQuorum, "version", "this requires all nodes to be upgraded"},
	{desk.NoQuorum, "", noQuorumText},
	{desk.Stopping, "", noQuorumText},
	{desk.TooOld, "", noQuorumText},
}

// fieldNames maps command field names to user-facing names, where they differ.
var fieldNames = map[string]string{
	"public_name": "name for patrons",
	"email":       "email address",
	"slug":        "short name",
	"also":        "list of alternative phrasings",
	"topics":      "list of topics",
	"tags":        "list of tags",
	"hours":       "list of opening hours",
	"answered_by": "list of answering departments",
	"backups":     "list of fallback staff",
	"id":          "short name",
	"retention":   "retention period",
	"to":          "recipient",
}
