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

// fields lists values of desk.Error.Field.
type fields []string

// A refusalTemplate is the message for an error code with one of fields, or with any field if that
// is nil. text may contain $variables.
type refusalTemplate struct {
	code   desk.ErrorCode
	fields fields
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
	if name, custom := strings.CutPrefix(e.Field, "field."); custom && e.Code == desk.Invalid {
		return "the field " + name + " needs one of its current options, or a text of up to 200 bytes"
	}
	if e.Staff != "" {
		vars["staff"] = e.Staff
	}

	maps.Copy(vars, values)
	for _, x := range refusals {
		if x.code != e.Code || (x.fields != nil && !slices.Contains(x.fields, e.Field)) {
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
func RefusalSentence(e *desk.Error) string { return Capitalize(Refusal(e, nil)) + "." }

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
	{desk.Conflict, fields{desk.FieldDraft}, "the draft was changed in another window"},
	{desk.Conflict, fields{desk.FieldForward}, "this is a forward, so please do that in the patron’s ticket"},
	{desk.Busy, fields{desk.FieldForward}, "this ticket can’t have any more forwards; please write in an existing one"},
	{desk.Invalid, fields{desk.FieldForwardPatron}, "a forward can’t go to the patron or to a Cc recipient of their ticket"},
	{desk.Conflict, fields{desk.FieldCampusAdmin}, "this is the last admin with campus sign-in; turn off “Campus sign-in only” first"},
	{desk.NotAllowed, fields{desk.FieldCampusOnly}, "this desk accepts only campus sign-in, so local passwords and reset links don’t work"},
	{desk.NotFound, fields{desk.FieldForwardItem}, "a selected message or file is no longer in the ticket"},
	{desk.Busy, fields{desk.FieldForwardItem}, "the selected messages are too long for one forward; please select fewer"},

	{desk.Conflict, fields{desk.FieldKey}, "this has already been dealt with, so nothing was done this time"},
	{desk.Conflict, fields{desk.FieldInto}, "a ticket can’t be merged into itself"},
	{desk.Conflict, fields{desk.FieldHeld}, "an email in ticket $ticket is on hold; please check it on the staff pages first"},
	{desk.Conflict, fields{desk.FieldHeld}, "an email here is on hold; accept or discard it first"},
	{desk.Conflict, fields{desk.FieldUnanswered}, "someone is still waiting for an answer here; reply, or click “Close without reply”"},
	{desk.Conflict, fields{desk.FieldTo}, "$staff would have two shifts at the same time"},
	{desk.Conflict, fields{desk.FieldEmail}, "the patron’s email address has changed; please check it"},
	{desk.Conflict, fields{desk.FieldRecipients}, "the recipients have changed; please check them"},
	{desk.Conflict, fields{desk.FieldSplit}, "this message can't be split into a new ticket"},
	{desk.Conflict, nil, "$staff got there first"},
	{desk.Conflict, nil, "that has changed in the meantime; please check it again"},

	{desk.Ended, fields{desk.FieldEntry}, "the email has already been sent or cancelled"},
	{desk.Ended, fields{desk.FieldTicket}, "this ticket is past its retention period, so the patron’s name and email address have been removed"},
	{desk.Ended, fields{desk.FieldErased}, "this conversation was erased and can no longer be changed"},
	{desk.Ended, fields{desk.FieldShift}, "that shift has already started"},
	{desk.Ended, nil, "$staff has already closed it"},
	{desk.Ended, nil, "that has already ended"},
	{desk.NewerMessage, nil, "there is a new message that you haven't seen yet; please read it first"},

	{desk.NotAllowed, fields{desk.FieldClaim}, "chat $chat is unassigned"},
	{desk.NotAllowed, fields{desk.FieldWrapUp}, "chat $chat is not one of your chats to wrap up"},
	{desk.NotAllowed, fields{desk.FieldMissed}, "chat $chat is not a missed chat"},
	{desk.NotAllowed, fields{desk.FieldStill}, "urgent chats don't close when the patron is idle; send them a message instead"},
	{desk.NotAllowed, fields{desk.FieldWaiting}, "chat $chat is not waiting"},
	{desk.NotAllowed, fields{desk.FieldClosed}, "chat $chat is not closed"},
	{desk.NotAllowed, fields{desk.FieldPractice}, "chat $chat is only for practice, so nobody else is called"},
	{desk.NotAllowed, fields{desk.FieldUrgentAssignee}, "its chat is urgent, so only safeguarding contacts and admins can read the ticket"},
	{desk.NotAllowed, fields{desk.FieldUrgent}, "only safeguarding contacts and admins can resolve it"},
	{desk.NotAllowed, fields{desk.FieldLibrary}, "you can only edit your own library's FAQs; ask an admin to edit shared ones"},
	{desk.NotAllowed, fields{desk.FieldShared}, "that applies to all libraries on this desk, so please ask an admin"},
	{desk.NotAllowed, fields{desk.FieldPartner}, "the patron's own library answers its tickets; reply in the chat, or leave it to them"},
	{desk.NotAllowed, fields{desk.FieldAnswer}, "trainees can't send email; leave the reply to the department"},
	{desk.NotAllowed, fields{desk.FieldMove}, "only a lead of the ticket's own department can move it, and not while its chat is urgent"},
	{desk.NotAllowed, fields{desk.FieldCall}, "you can't answer your own call for help"},
	{desk.NotAllowed, nil, "$role can't do that here"},
	{desk.NotAllowed, nil, "your role does not allow this; an admin can change it on the Staff page"},

	{desk.Invalid, fields{desk.FieldCommand}, "that is too large to save; please make it smaller"},
	{desk.Invalid, fields{desk.FieldCampusAdmin}, "an admin must first sign in through single sign-on or LDAP"},
	{desk.Invalid, fields{desk.FieldQuestionText}, "the question can have up to 2,000 characters, without control characters"},
	{desk.Invalid, fields{desk.FieldQuestionTextOff}, "this department doesn't store the text of questions; a lead can turn that on"},
	{desk.Invalid, fields{desk.FieldQuestionTextExpired}, "the question is older than the retention period, so its text can't be stored"},
	{desk.Invalid, fields{desk.FieldQuestionTextTicket}, "the question has a ticket, so its text belongs there"},
	{desk.Invalid, fields{desk.FieldAsked}, "the time must be in the past two years"},
	{desk.Invalid, fields{desk.FieldLocation}, "that is not one of the department's locations"},
	{desk.Invalid, fields{desk.FieldFreeText}, "free text can't be stored on recorded questions, or after the retention period"},
	{desk.NotFound, fields{desk.FieldRecorded}, "that question is no longer recorded"},

	{desk.Invalid, fields{desk.FieldSMSOptOut}, "the patron has opted out of texts; you can reply once they text START"},
	{desk.Invalid, fields{desk.FieldSMSRestored}, "a restore from backup may have lost a STOP; you can reply once the patron texts again"},
	{desk.Invalid, fields{desk.FieldSMSNoPhone}, "this ticket has no phone number that can receive texts"},
	{desk.Invalid, fields{desk.FieldSMSNumber}, "the number that the patron texted is no longer connected"},
	{desk.Invalid, fields{desk.FieldSMSLength}, "a text can have up to 1,600 characters"},
	{desk.Invalid, fields{desk.FieldSMSCap}, "the daily cap on texts was reached"},
	{desk.Invalid, fields{desk.FieldSMSExpired}, "it could not be handed to the gateway within an hour"},
	{desk.Invalid, fields{desk.FieldSMSOnly}, "an SMS ticket can't have email recipients; forward it or create a new ticket instead"},
	{desk.Invalid, fields{desk.FieldSMSMerge}, "an SMS ticket can be merged only with texts between the same two numbers"},

	{desk.NeedsEmail, nil, "ticket $ticket has no email address"},
	{desk.NeedsEmail, nil, "the ticket needs the patron's email address first"},
	{desk.NeedsTag, nil, "chat $chat needs a tag first"},
	{desk.NeedsTag, nil, "the chat needs a tag first"},
	{desk.Offline, fields{desk.FieldTo}, "$staff is not online"},
	{desk.Offline, fields{desk.FieldTo}, "that colleague is not online"},
	{desk.Offline, fields{desk.FieldTicketsOnly}, "that department takes only tickets, so an operator has to create a ticket for it"},
	{desk.Offline, nil, "nobody is on duty there right now"},

	{desk.Busy, fields{desk.FieldTo}, "$staff is busy with a patron and can't take another chat"},
	{desk.Busy, fields{desk.FieldTo}, "that colleague is busy with a patron and can't take another chat"},
	{desk.Busy, fields{desk.FieldTag}, "$number already has $tags tags, which is the limit"},
	{desk.Busy, fields{desk.FieldCode}, "the patron has already been sent several codes"},
	{desk.Busy, fields{desk.FieldEmail}, "they have been asked several times today"},
	{desk.Busy, fields{desk.FieldFiles}, "chat $chat has reached its file limit, or you have too many unsent uploads"},
	{desk.Busy, fields{desk.FieldReplyFiles}, "a reply can have up to 20 files, 50 MB in total"},
	{desk.Busy, fields{desk.FieldAttached}, "a reply can have up to 20 files, 10 MB in total"},
	{desk.Busy, fields{desk.FieldParts}, "that ticket can’t have any more tickets merged into it"},
	{desk.Busy, fields{desk.FieldImports}, "too many of your library's files are waiting to be imported; import or discard some first, or ask the colleague who uploaded them"},
	{desk.Busy, fields{desk.FieldDraft}, "the draft has reached its maximum length"},
	{desk.Busy, fields{desk.FieldShifts}, "the rota is full; a lead can import a file of only the current and future shifts, which replaces all others"},
	{desk.Busy, fields{desk.FieldDepartment}, fmt.Sprintf("the desk has reached its limit of %d departments",
		desk.MaxDepartments)},
	{desk.Busy, fields{desk.FieldDevice}, fmt.Sprintf("the account has reached its limit of %d devices; remove one first",
		desk.MaxDevices)},
	{desk.Busy, fields{desk.FieldCc}, fmt.Sprintf("a ticket can have up to %d Cc addresses", desk.MaxCc)},
	{desk.Busy, nil, "the desk has reached a limit; please try again in a minute"},

	{desk.NotFound, fields{desk.FieldChat, desk.FieldTicket}, "$field $number doesn't exist, or you don't have access to it"},
	{desk.NotFound, fields{desk.FieldChat, desk.FieldTicket}, "there is no such $field, or you don't have access to it"},
	{desk.NotFound, fields{desk.FieldDraft}, "there is no draft here"},
	{desk.NotFound, fields{desk.FieldUndo}, "nothing you did in chat $chat recently can be undone"},
	{desk.NotFound, fields{desk.FieldWord}, "chat $chat doesn't contain that"},
	{desk.NotFound, fields{desk.FieldHeld}, "there is no held message; held messages expire after 10 min"},
	{desk.NotFound, fields{desk.FieldOffer}, "chat $chat is not currently offered to you"},
	{desk.NotFound, fields{desk.FieldOffer}, "that request is no longer open"},
	{desk.NotFound, fields{desk.FieldUrgent}, "chat $chat is not marked as urgent"},
	{desk.NotFound, fields{desk.FieldCall}, "nobody is calling you for help in chat $chat"},
	{desk.NotFound, fields{desk.FieldJoined}, "you have not joined chat $chat"},
	{desk.NotFound, fields{desk.FieldTag}, "$number does not have that tag"},
	{desk.NotFound, fields{desk.FieldTo}, "$staff can't have tickets; choose an operator, lead or admin"},
	{desk.NotFound, fields{desk.FieldTo}, "no colleague of that name can take chat $chat"},
	{desk.NotFound, fields{desk.FieldTo}, "that colleague doesn't work for this department"},
	{desk.NotFound, fields{desk.FieldShift}, "that shift isn't on the rota any more"},
	{desk.NotFound, fields{desk.FieldFAQ}, "there is no such FAQ; it may have been deleted"},
	{desk.NotFound, fields{desk.FieldFile}, "the file is no longer available"},
	{desk.NotFound, nil, "there is no such $field"},
	{desk.NotFound, nil, "that no longer exists"},
	{desk.Exists, fields{desk.FieldDepartments}, "one of these departments belongs to another library"},
	{desk.Exists, fields{desk.FieldVerified}, "the email address is already verified"},
	{desk.Exists, fields{desk.FieldEmail}, "the patron has left an email address; create a ticket to reply"},
	{desk.Exists, nil, "that $field already exists"},
	{desk.Exists, nil, "that already exists"},

	{desk.Invalid, fields{desk.FieldArchived}, "that department is archived"},
	{desk.Invalid, fields{desk.FieldOtherLibrary}, "they work for a library that isn't a partner of the patron's"},
	{desk.Invalid, fields{desk.FieldForeign}, "that department belongs to a library that yours doesn't help"},
	{desk.Invalid, fields{desk.FieldMerge}, "the two tickets belong to different libraries"},
	{desk.Invalid, fields{desk.FieldMove}, "that department doesn't belong to another library; within a library, assign the ticket"},
	{desk.Invalid, fields{desk.FieldTenantScope}, "another library's department can't answer here all the time; add it as fallback staff instead"},
	{desk.Invalid, fields{desk.FieldDepartments}, "a library needs at least one department"},
	{desk.Invalid, fields{"markdown"}, "the formatting is too complex to show; use smaller tables, fewer links and less emphasis, or fewer levels of lists and quotations"},
	{desk.Invalid, fields{desk.FieldCard}, fmt.Sprintf("the library profile can have at most %d characters", desk.MaxLibraryProfile)},
	{desk.Invalid, fields{desk.FieldColor}, "enter the colour as a hex code, such as #7a1f3d"},
	{desk.Invalid, fields{desk.FieldRingFallback}, "the delay before a chat rings for fallback staff must be between 10 seconds and an hour"},
	{desk.Invalid, fields{desk.FieldText}, "it is empty, too long, or contains a character that can't be sent"},
	{desk.Invalid, fields{desk.FieldWhy}, "the reason must be one line of at most 500 bytes"},
	{desk.Invalid, fields{desk.FieldTag}, "that is not one of the department's tags"},
	{desk.Invalid, fields{desk.FieldEmail}, "that is not an email address"},
	{desk.Invalid, fields{desk.FieldOwnAddress}, "one of this desk’s own email addresses can’t be the patron’s or on Cc"},
	{desk.Invalid, fields{desk.FieldUntil}, "choose a day after today, within a year"},
	{desk.Invalid, fields{desk.FieldRecipients}, "no recipient is selected, or a selected recipient is no longer on the ticket; please check the recipients on the ticket's page"},
	{desk.Invalid, fields{desk.FieldCc}, "one of the Cc addresses is not a valid email address"},
	{desk.Invalid, fields{desk.FieldName}, "that name is missing, too long, or contains characters that can't be used"},
	{desk.Invalid, fields{desk.FieldSubject}, "the subject is missing, or too long"},
	{desk.Invalid, fields{desk.FieldMinutes}, "please enter 1 to $minutes minutes"},
	{desk.Invalid, fields{desk.FieldFor}, "it can be at most 24 h"},
	{desk.Invalid, fields{desk.FieldState}, "a ticket's status must be new, open, pending or closed"},
	{desk.Invalid, fields{desk.FieldTo}, "they already have chat $chat"},
	{desk.Invalid, fields{desk.FieldDepartment}, "chat $chat is already in that department"},
	{desk.Invalid, nil, "the $field is not valid"},
	{desk.Invalid, nil, "the request is not valid"},

	{desk.NoQuorum, fields{desk.FieldDisk}, "the leader node's disk is nearly full (cluster.reserve); free up space on it"},
	{desk.NoQuorum, fields{desk.FieldVersion}, "this works " + AfterUpgrade},
	{desk.NoQuorum, nil, noQuorumText},
	{desk.Stopping, nil, noQuorumText},
	{desk.TooOld, nil, noQuorumText},
}

// fieldNames maps command field names to user-facing names, where they differ.
var fieldNames = map[string]string{
	desk.FieldPublicName: "name for patrons",
	desk.FieldEmail:      "email address",
	desk.FieldSlug:       "short name",
	desk.FieldAlso:       "list of alternative phrasings",
	desk.FieldTopics:     "list of topics",
	desk.FieldTags:       "list of tags",
	desk.FieldHours:      "list of opening hours",
	desk.FieldAnsweredBy: "list of answering departments",
	desk.FieldFallbacks:  "list of fallback staff",
	desk.FieldID:         "short name",
	desk.FieldRetention:  "retention period",
	desk.FieldTo:         "recipient",
}
