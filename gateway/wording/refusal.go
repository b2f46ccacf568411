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

const noQuorumText = "the desk's nodes can't agree at the moment, so this may not have been saved; please try again in a moment"

// refusals is searched in order, so specific templates must precede general ones.
var refusals = []refusalTemplate{
	{desk.Conflict, "key", "this has already been dealt with, so nothing was done this time"},
	{desk.Conflict, "into", "a ticket can’t be merged into itself"},
	{desk.Conflict, "held", "an e-mail in ticket $ticket is on hold; please check it on the staff pages first"},
	{desk.Conflict, "held", "an e-mail here is on hold; accept it or leave it out first"},
	{desk.Conflict, "unanswered", "somebody is still waiting for an answer here; answer, or press “No answer needed”"},
	{desk.Conflict, "to", "$staff would have two shifts at the same time"},
	{desk.Conflict, "email", "the patron’s address has changed; please look at it again"},
	{desk.Conflict, "", "$staff was first"},
	{desk.Conflict, "", "that has changed in the meantime; please look at it again"},

	{desk.Over, "entry", "the e-mail has left already, or was stopped"},
	{desk.Over, "ticket", "this ticket is so old that its patron’s name and address are gone"},
	{desk.Over, "erased", "this conversation was erased and can no longer be changed"},
	{desk.Over, "shift", "that shift has begun already"},
	{desk.Over, "", "$staff has closed it already"},
	{desk.Over, "", "that was over already"},
	{desk.NewerLine, "", "something has come in that you haven't seen yet; please read it first"},

	{desk.NotAllowed, "claim", "nobody has chat $chat at the moment"},
	{desk.NotAllowed, "missed", "chat $chat is not a missed chat"},
	{desk.NotAllowed, "still", "an urgent chat never ends because its patron is silent; write to them in your own words"},
	{desk.NotAllowed, "waiting", "chat $chat is not waiting"},
	{desk.NotAllowed, "closed", "chat $chat is not closed"},
	{desk.NotAllowed, "practice", "chat $chat is only for practice, so nobody else is called"},
	{desk.NotAllowed, "urgent", "only your safeguarding contacts and the admins can settle it"},
	{desk.NotAllowed, "library", "you can write your own library's FAQs, and the admins those that all libraries share"},
	{desk.NotAllowed, "shared", "that applies to all libraries of the desk, so please ask an admin"},
	{desk.NotAllowed, "partner", "the patron's own library answers its tickets; say it in the chat, or leave it to them"},
	{desk.NotAllowed, "move", "only a lead of the ticket's own department can move it, and not while its chat is urgent"},
	{desk.NotAllowed, "call", "you called for help yourself, and somebody else has to answer"},
	{desk.NotAllowed, "", "$role can't do that here"},
	{desk.NotAllowed, "", "your role does not allow this; an admin can change it on the page People"},

	{desk.NeedsEmail, "", "ticket $ticket has no e-mail address"},
	{desk.NeedsEmail, "", "the ticket needs the patron's e-mail address first"},
	{desk.NeedsTag, "", "chat $chat needs a tag first"},
	{desk.NeedsTag, "", "the chat needs a tag first"},
	{desk.Offline, "to", "$staff is not online"},
	{desk.Offline, "to", "that colleague is not online"},
	{desk.Offline, "", "nobody is on duty there right now"},

	{desk.Busy, "to", "$staff is busy with a patron and can't take another chat"},
	{desk.Busy, "to", "that colleague is busy with a patron and can't take another chat"},
	{desk.Busy, "tag", "$number already has $tags tags, which is the limit"},
	{desk.Busy, "code", "the patron has had several codes already"},
	{desk.Busy, "email", "they have been asked several times today"},
	{desk.Busy, "files", "chat $chat has reached its limit of files, or you have too many that were never sent"},
	{desk.Busy, "attached", "up to 20 files can go with an answer, 10 MB altogether"},
	{desk.Busy, "parts", "that ticket can’t have any more tickets merged into it"},
	{desk.Busy, "imports", "too many of your library's files are waiting to be imported; import or discard some first, or ask the colleague who uploaded them"},
	{desk.Busy, "draft", "the draft can't get any longer"},
	{desk.Busy, "shifts", "the rota is full; remove shifts that are over, or let shifts repeat"},
	{desk.Busy, "department", fmt.Sprintf("the desk has %d departments already, which is as many as it can have",
		desk.MaxDepartments)},
	{desk.Busy, "device", fmt.Sprintf("the account has %d devices, which is as many as it can have; remove one first",
		desk.MaxDevices)},
	{desk.Busy, "", "the desk is at one of its limits; please try again in a minute"},

	{desk.NotFound, "chat ticket", "there is no $field $number for you to answer"},
	{desk.NotFound, "chat ticket", "there is no such $field, or it belongs to a department that you don't work for"},
	{desk.NotFound, "draft", "there is no draft here"},
	{desk.NotFound, "undo", "nothing you did in chat $chat recently can be undone"},
	{desk.NotFound, "word", "chat $chat doesn't contain that"},
	{desk.NotFound, "held", "there is no text waiting here; held text is kept for 10 min"},
	{desk.NotFound, "offer", "chat $chat is not offered to you, or no longer"},
	{desk.NotFound, "offer", "that request is no longer open"},
	{desk.NotFound, "urgent", "chat $chat is not marked as urgent"},
	{desk.NotFound, "call", "nobody is calling you for help in chat $chat"},
	{desk.NotFound, "joined", "you have not joined chat $chat"},
	{desk.NotFound, "tag", "$number does not have that tag"},
	{desk.NotFound, "to", "no colleague of that name takes chat $chat"},
	{desk.NotFound, "to", "that colleague doesn't work for this department"},
	{desk.NotFound, "shift", "that shift isn't on the rota any more"},
	{desk.NotFound, "file", "the file isn't here any more"},
	{desk.NotFound, "", "there is no such $field"},
	{desk.NotFound, "", "that isn't here any more"},
	{desk.Exists, "departments", "one of these departments belongs to another library"},
	{desk.Exists, "verified", "the address is verified already"},
	{desk.Exists, "email", "the patron has left an address; to answer there, make a ticket"},
	{desk.Exists, "", "that $field exists already"},
	{desk.Exists, "", "that exists already"},

	{desk.Invalid, "stranger", "they work for a library that isn't a partner of the patron's"},
	{desk.Invalid, "foreign", "that department belongs to a library that yours doesn't help"},
	{desk.Invalid, "merge", "the two tickets belong to different libraries"},
	{desk.Invalid, "move", "that department doesn't belong to another library; within a library, assign the ticket"},
	{desk.Invalid, "border", "a department of another library can't answer here all the time; make it a helper instead"},
	{desk.Invalid, "departments", "a library needs at least one department"},
	{desk.Invalid, "card", fmt.Sprintf("the card can have at most %d characters", desk.MaxCard)},
	{desk.Invalid, "color", "write the colour as six digits, such as #7a1f3d"},
	{desk.Invalid, "ring_backup", "a chat can ring at its own library for 10 seconds to an hour before it rings for the helpers"},
	{desk.Invalid, "text", "it is empty, too long, or contains a character that can't be sent"},
	{desk.Invalid, "why", "the reason must be one line of at most 500 bytes"},
	{desk.Invalid, "tag", "that is not one of the department's tags"},
	{desk.Invalid, "email", "that is not an e-mail address"},
	{desk.Invalid, "until", "choose a day after today, within a year"},
	{desk.Conflict, "recipients", "it would go to other people than before; please check who gets it"},
	{desk.Conflict, "split", "this message can't become a ticket of its own"},
	{desk.Busy, "cc", "a ticket can't have that many recipients"},
	{desk.Invalid, "recipients", "nobody is ticked, or somebody who was ticked is no longer on the ticket; please check the ticks on its page"},
	{desk.Invalid, "cc", "one of the extra addresses is not an e-mail address"},
	{desk.Invalid, "name", "that name is missing, too long, or contains characters that can't be used"},
	{desk.Invalid, "subject", "the subject is missing, or too long"},
	{desk.Invalid, "minutes", "please give 1 to $minutes minutes"},
	{desk.Invalid, "for", "it can be at most 24 h"},
	{desk.Invalid, "state", "a ticket's state is new, open, pending or closed"},
	{desk.Invalid, "to", "they already have chat $chat"},
	{desk.Invalid, "department", "chat $chat is already in that department"},
	{desk.Invalid, "", "the $field can't be used as it is"},
	{desk.Invalid, "", "the desk couldn't make sense of it"},

	{desk.NoQuorum, "disk", "the disk of the leading node is nearly full (cluster.reserve); make room there"},
	{desk.NoQuorum, "version", "that works once all nodes of the desk are upgraded"},
	{desk.NoQuorum, "", noQuorumText},
	{desk.Stopping, "", noQuorumText},
	{desk.TooOld, "", noQuorumText},
}

// fieldNames maps command field names to user-facing names, where they differ.
var fieldNames = map[string]string{
	"public_name": "name for patrons",
	"email":       "e-mail address",
	"slug":        "short name",
	"also":        "list of other wordings",
	"topics":      "list of topics",
	"tags":        "list of tags",
	"hours":       "list of opening hours",
	"answered_by": "list of who else answers",
	"backups":     "list of helpers",
	"id":          "short name",
	"retention":   "number of days that names are kept",
	"to":          "recipient",
}
