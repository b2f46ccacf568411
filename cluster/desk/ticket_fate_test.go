// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// fates lists the fields of a record by what a command does with them. Every field must be listed once.
type fates map[string]string

// The fates of a ticket's fields when it is merged into an unassigned ticket of the same patron.
var ticketMergeFates = fates{
	"each keeps its own": `Number Department Subject Name Email Verified Cc Listed Others Locale Chat Failed By Opened Acked
		Waiting AnsweredAt NoAnswer OpenFor Check Spam StandsIn Missed With HandedOverBy HandedOverFrom
		FormerDepartments Channel FirstReply WasClosedAt OtherNames Phone PhoneHash Via SplitFrom
		ImportedChat Parent Forwards SubjectFrom Question Erasure Quiet Origin AskedFor LastChange Untagged RemindedAt`,
	"changed in the target":        `Assignee KeptFor CarriedOwner Tags Fields WaitingSince Parts`,
	"changed in the merged ticket": `Merged Merge ClosedAt LeftAs SnoozedUntil SnoozedBy Back CarriedTags CarriedFields ReadMarks`,
	"changed in both":              `State LeftAt Links Updated Entries Unread`,
}

// The fates of a ticket's fields in a ticket that is split from it.
var ticketSplitFates = fates{
	"inherited": `Department With Assignee KeptFor Name Email Verified Locale Acked`,
	"set anew": `Number State Subject Listed Others Links By Opened Updated Entries Unread Waiting WaitingSince
		LeftAs LeftAt Channel SplitFrom Origin`,
	"empty": `Cc Chat Tags Merged Failed ClosedAt AnsweredAt NoAnswer OpenFor Check SnoozedUntil SnoozedBy Back
		Spam StandsIn Missed HandedOverBy HandedOverFrom FormerDepartments FirstReply WasClosedAt OtherNames
		CarriedTags CarriedFields Phone PhoneHash Via ImportedChat Parent Forwards SubjectFrom Fields
		Question Parts ReadMarks Erasure Quiet AskedFor Merge CarriedOwner LastChange Untagged RemindedAt`,
}

// The fates of an entry's fields when its ticket is merged.
var entryMergeFates = fates{
	"unchanged": `Ticket N Seq At Kind From By Name Email Text Truncated Blob BlobSize Files Variants Auto Auth Held
		Problems MessageID Cc Recipients Mail Purpose MailID HoldUntil What Ref References Ended Copies
		PassedOn CopyOf Aside Others Subject NewSubject Inline Answers CardMasked Quote Copied OriginalGone
		Saved Formatted RemotePictures Target Settled Sent Holding WrittenIn Trimmed MayRepeat QuoteMasked
		BeforeContact Date Unseen MayExpire LateAnswer NewSender DeselectedSeq CharsetAssumed SnoozedUntil
		DraftReply`,
}

// The fates of an entry's fields when it is split off, and a link takes its place.
var entrySplitFates = fates{
	"moved": `Kind From By Name Email Text Truncated Blob BlobSize Files Variants Auth Problems MessageID Cc
		Recipients Mail Purpose MailID HoldUntil Ended Copies PassedOn CopyOf Others Subject Inline Answers
		CardMasked Quote Copied OriginalGone Saved Formatted RemotePictures Target Settled Sent Holding
		WrittenIn Trimmed MayRepeat QuoteMasked BeforeContact Date MayExpire LateAnswer NewSender
		DeselectedSeq CharsetAssumed SnoozedUntil DraftReply`,
	"moved, and kept in the link": `At`,
	"set anew":                    `Ticket N Seq`,
	"empty":                       `Auto Held What Ref References Aside NewSubject Unseen`,
}

// checkFates compares the declared fate of each field of T with the one that observe returns for its index.
func checkFates[T any](t *testing.T, declared fates, observe func(field int) string) {
	t.Helper()
	want := map[string]string{}
	for fate, names := range declared {
		for name := range strings.FieldsSeq(names) {
			if _, exists := reflect.TypeFor[T]().FieldByName(name); !exists || want[name] != "" {
				t.Errorf("%s is listed twice, or is no field", name)
			}
			want[name] = fate
		}
	}

	for field := range reflect.TypeFor[T]().Fields() {
		if !field.IsExported() {
			continue
		}

		name := reflect.TypeFor[T]().Name() + "." + field.Name
		switch got := observe(field.Index[0]); want[field.Name] {
		case got:
		case "":
			t.Errorf("%s has no declared fate. Today it is %q: decide whether that is right, and list it", name, got)
		default:
			t.Errorf("%s: got %q, want %q", name, got, want[field.Name])
		}
	}
}

// fillEmpty gives each empty field of a struct a value, except the named ones.
func fillEmpty(v reflect.Value, except ...string) {
	switch v.Kind() {
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() && value.IsZero() && !slices.Contains(except, field.Name) {
				fillEmpty(value)
			}
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillEmpty(v.Index(0))
	case reflect.String:
		v.SetString("filled")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int64:
		v.SetInt(77)
	default:
		v.SetUint(77)
	}
}

// fateDesk has two tickets of one patron. Ticket 1 and its entry 2 have a value in every field that does
// not rule out a merge or a split, or make it another kind of record. The rule tables cover the exceptions.
func fateDesk(t *testing.T) *testStore {
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Library())
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{
		ID: "reference", Name: "Reference", Default: true, Fields: []desk.CustomField{{Name: "shelf", Choices: []string{"B12"}}},
	}})

	for i, candidates := range [][]desk.MailCandidate{nil, {{Kind: desk.ByToken, Ticket: 1}}, nil} {
		id := fmt.Sprintf("%064x", i)
		s.Jump(time.Hour)
		s.do(node, &desk.IngestMail{
			Group: "help", Department: "reference", DedupeKey: id, BodyHash: id, Kind: desk.MailHuman, Auth: desk.AuthPass, Silent: true,
			From: "bea@patron.test", FromName: "Bea", Subject: fmt.Sprint("Subject ", i), Text: fmt.Sprint("Question ", i), Candidates: candidates,
		})
	}
	s.Jump(time.Hour)

	must(t, s.Read(func(tx desk.ReadTx) error {
		desk.Rewrite(tx.(desk.Tx), func(_ desk.Table, r any) bool {
			if x, ok := r.(*desk.Ticket); ok && x.Number == 1 {
				x.State = desk.TicketOpen
				x.LeftAs = desk.TicketPending
				x.Channel = desk.ChannelForm
				x.Entries = 9
				x.Listed = []string{"cy@patron.test"}
				x.Others = []desk.OtherAddress{{Email: "dee@patron.test"}}
				x.Assignee = "ben"
				x.KeptFor = "ana"
				x.With = "digital"
				x.SnoozedUntil = s.Now().Add(time.Hour)
				x.Fields = []desk.FieldValue{{Name: "shelf", Value: "B12"}}
				fillEmpty(reflect.ValueOf(x).Elem(), "Merged", "Parts", "Parent", "Erasure", "Phone", "PhoneHash", "Via", "Spam", "Quiet")
			}
			if x, ok := r.(*desk.TicketEntry); ok && x.Ticket == 1 && x.N == 2 {
				fillEmpty(reflect.ValueOf(x).Elem(), "Held", "Ref", "What", "Auto", "Unseen")
			}
			return true
		})
		return nil
	}))
	return s
}

// storedValues returns a ticket and one of its entries, whatever their fields say about access.
func storedValues(t *testing.T, s *testStore, number, n uint64) (ticket, entry reflect.Value) {
	must(t, s.Clone().Read(func(tx desk.ReadTx) error {
		desk.Rewrite(tx.(desk.Tx), func(_ desk.Table, r any) bool {
			if x, ok := r.(*desk.Ticket); ok && x.Number == number {
				ticket = reflect.ValueOf(*x)
			}
			if x, ok := r.(*desk.TicketEntry); ok && x.Ticket == number && x.N == n {
				entry = reflect.ValueOf(*x)
			}
			return true
		})
		return nil
	}))
	return ticket, entry
}

func sameField(a, b reflect.Value, i int) bool {
	return reflect.DeepEqual(a.Field(i).Interface(), b.Field(i).Interface())
}

func TestEveryFieldHasAFateInAMerge(t *testing.T) {
	s := fateDesk(t)
	source, entry := storedValues(t, s, 1, 2)
	target, _ := storedValues(t, s, 2, 1)
	s.do(staffOf("lena"), &desk.MergeTickets{Ticket: 1, Into: 2})
	sourceAfter, entryAfter := storedValues(t, s, 1, 2)
	targetAfter, _ := storedValues(t, s, 2, 1)

	checkFates[desk.Ticket](t, ticketMergeFates, func(i int) string {
		switch sourceSame, targetSame := sameField(source, sourceAfter, i), sameField(target, targetAfter, i); {
		case sourceSame && targetSame:
			return "each keeps its own"
		case sourceSame:
			return "changed in the target"
		case targetSame:
			return "changed in the merged ticket"
		}
		return "changed in both"
	})

	checkFates[desk.TicketEntry](t, entryMergeFates, func(i int) string {
		if sameField(entry, entryAfter, i) {
			return "unchanged"
		}
		return "changed"
	})
}

func TestEveryFieldHasAFateInASplit(t *testing.T) {
	s := fateDesk(t)
	source, entry := storedValues(t, s, 1, 2)
	result := s.do(staffOf("lena"), &desk.SplitTicket{Ticket: 1, Entry: 2})
	_, link := storedValues(t, s, 1, 2)
	split, moved := storedValues(t, s, result.Ticket, result.Entry)

	checkFates[desk.Ticket](t, ticketSplitFates, func(i int) string {
		switch {
		case split.Field(i).IsZero():
			return "empty"
		case sameField(source, split, i):
			return "inherited"
		}
		return "set anew"
	})

	checkFates[desk.TicketEntry](t, entrySplitFates, func(i int) string {
		switch {
		case moved.Field(i).IsZero():
			return "empty"
		case !sameField(entry, moved, i):
			return "set anew"
		case sameField(entry, link, i):
			return "moved, and kept in the link"
		}
		return "moved"
	})
}
