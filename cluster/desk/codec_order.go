// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// The largest records declare their fields by meaning, and these lists give their stored order. Append
// a new field to its list, and never move a released one.
const (
	chatOrder = `
		Number ID Token Department State Owner Joined Watching Name Email Locale PageURL PageTitle Tags Offer Opened Queued
		ClaimedAt ClosedAt ClosedBy MissedAt MessageCount PatronSeq Answered Received Shown Rings Attached Detached LostAt
		OwnerLossNotified Since Step Rung RingAcked Declined Silent CloseReason ToTag Fields ContactUntil Promise Score Comment
		Undo NoStore Masked EmailFromPatron Verified Code Partner FollowUp Settled Unrated With Unattended Lapsed OtherNames
		Invited Helped ImportedTicket OutOfReach MailWithheld Undecided Owed ReleasedBy HadStaffEmail OptedOut ClearedSeq LeftSeq
		PatronSeen StaffEmailSeq Danger TranscriptLink WithheldSeq RetiredEmails BeforeAnswer AskedFor`

	ticketOrder = `
		Number Department State Subject Name Email Verified Cc Listed Others Locale Assignee Chat Tags Merged Links Failed By
		Opened Updated ClosedAt Entries Unread Acked Waiting WaitingSince AnsweredAt LeftAs LeftAt NoAnswer OpenFor Check
		SnoozedUntil SnoozedBy Back Spam KeptFor StandsIn Missed With HandedOverBy HandedOverFrom FormerDepartments Channel
		FirstReply WasClosedAt OtherNames CarriedTags CarriedFields Phone PhoneHash Via SplitFrom ImportedChat Parent Forwards
		SubjectFrom Fields Question Parts ReadMarks Erasure Quiet Origin Merge CarriedOwner LastChange Untagged RemindedAt
		AskedFor`

	ticketEntryOrder = `
		Ticket N Seq At Kind From By Name Email Text Truncated Blob BlobSize Files Variants Auto Auth Held Problems MessageID Cc
		Recipients Mail Purpose MailID HoldUntil What Ref References Ended Copies PassedOn CopyOf Aside Others Subject NewSubject
		Inline Answers CardMasked Quote Copied OriginalGone Saved Formatted RemotePictures Target Settled Sent Holding WrittenIn
		Trimmed MayRepeat QuoteMasked BeforeContact Date Unseen MayExpire LateAnswer NewSender DeselectedSeq CharsetAssumed
		SnoozedUntil DraftReply`
)

// exportedFields returns the exported fields of a struct, in stored order.
func exportedFields(t reflect.Type) []reflect.StructField {
	declared := slices.DeleteFunc(slices.Collect(t.Fields()), func(f reflect.StructField) bool { return !f.IsExported() })

	switch t {
	case reflect.TypeFor[Chat]():
		return inStoredOrder(t, declared, chatOrder)
	case reflect.TypeFor[Ticket]():
		return inStoredOrder(t, declared, ticketOrder)
	case reflect.TypeFor[TicketEntry]():
		return inStoredOrder(t, declared, ticketEntryOrder)
	}
	return declared
}

// inStoredOrder sorts the fields of t by a list of their names. It panics unless that has each of them once.
func inStoredOrder(t reflect.Type, fields []reflect.StructField, order string) []reflect.StructField {
	names := strings.Fields(order)
	for _, f := range fields {
		if !slices.Contains(names, f.Name) {
			panic(fmt.Sprintf("desk: %s.%s is missing from the stored order in codec_order.go", t, f.Name))
		}
	}
	if len(names) != len(fields) {
		panic(fmt.Sprintf("desk: the stored order of %s has a name twice, or one that is no exported field", t))
	}

	return slices.SortedFunc(slices.Values(fields), func(a, b reflect.StructField) int {
		return slices.Index(names, a.Name) - slices.Index(names, b.Name)
	})
}
