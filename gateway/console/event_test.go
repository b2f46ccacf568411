// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

func TestEventForXMPP(t *testing.T) {
	s, _ := newClaimedDesk(t) // sally has chat 1 of Mia
	s.mustDo(staff("bella"), &desk.JoinChat{Chat: 1})
	for _, c := range []struct {
		e    desk.Event
		to   string
		want string
	}{
		{desk.Event{
			Kind:  desk.ChatClaimed,
			Staff: "ben",
			To:    "sally",
			Value: "transfer",
		}, "sally", "Ben has accepted chat 1."},
		{desk.Event{
			Kind:  desk.ChatClaimed,
			Staff: "ben",
			To:    "sally",
			Value: "transfer",
		}, "bella", "Ben has taken over chat 1 from Sally."},
		{desk.Event{Kind: desk.ChatClaimed, Staff: "ben", To: "sally", Value: "transfer"}, "ben", ""},
		{desk.Event{Kind: desk.ChatClaimed, Staff: "sally"}, "ben", ""},
		{desk.Event{
			Kind:  desk.ChatReleased,
			Staff: "sally",
			Value: "operator-lost",
		}, "sally", "You were offline, so chat 1 is back in the queue.\nClaim it again: !claim 1"},
		{desk.Event{Kind: desk.ChatReleased, Staff: "sally", Value: "released"}, "sally", ""},
		{desk.Event{
			Kind:  desk.ChatReleased,
			Staff: "sally",
			Value: "released",
		}, "bella", "Sally has returned chat 1 to the queue."},
		{desk.Event{Kind: desk.ChatReleased, Staff: "sally", Value: "released"}, "ben", ""},
		{desk.Event{
			Kind:       desk.ChatTransferred,
			Staff:      "sally",
			Department: "digital",
		}, "bella", "Sally has transferred chat 1 to Digital Learning."},
		{desk.Event{Kind: desk.ChatTransferred, Staff: "sally", Department: "digital"}, "sally", ""},
		{desk.Event{Kind: desk.ChatMissed}, "ben", "Chat 1 was missed.\nFollow it up: !missed"},
		{desk.Event{Kind: desk.ChatMissed}, "tom", "Chat 1 was missed."},
		{desk.Event{Kind: desk.ChatMissed, Staff: "sally"}, "sally", ""},
		{desk.Event{Kind: desk.ChatMissed, Staff: "sally"}, "bella", "Sally has closed chat 1 without an answer. It is now a missed chat."},
		{desk.Event{Kind: desk.ChatClosed, Staff: "sally"}, "bella", "Sally has closed chat 1."},
		{desk.Event{Kind: desk.ChatClosed}, "bella", "Chat 1 is closed."},
		{desk.Event{Kind: desk.ChatClosed, Staff: "sally"}, "sally", ""},
		{desk.Event{Kind: desk.ChatReopened, Staff: "sally"}, "sally", "Chat 1 is open again and assigned to you: Mia has written again."},
		{desk.Event{Kind: desk.ChatReopened, Staff: "sally"}, "bella", "Chat 1 is open again: Mia has written again."},
		{desk.Event{Kind: desk.ChatReopened, Staff: "sally"}, "ben", ""},
		{desk.Event{
			Kind:  desk.ChatTagged,
			Staff: "bella",
			Value: "renewals",
		}, "sally", "Bella has tagged chat 1 renewals."},
		{desk.Event{
			Kind:  desk.ChatUntagged,
			Staff: "bella",
			Value: "renewals",
		}, "sally", "Bella has removed the tag renewals from chat 1."},
		{desk.Event{Kind: desk.ChatTagged, Staff: "sally", Value: "renewals"}, "sally", ""},
		{desk.Event{
			Kind:  desk.TransferOffered,
			Staff: "sally",
			To:    "ben",
		}, "ben", "Sally is offering you chat 1 with Mia.\nAccept: !accept 1\nLeave it with Sally: !decline 1"},
		{desk.Event{Kind: desk.TransferOffered, Staff: "sally", To: "ben"}, "sally", ""},
		{desk.Event{
			Kind:  desk.TransferOffered,
			Staff: "sally",
			To:    "dora",
		}, "dora", "Sally is offering you chat 1.\nAccept: !accept 1\nLeave it with Sally: !decline 1"},
		{desk.Event{
			Kind:  desk.TransferDeclined,
			Staff: "sally",
			To:    "ben",
		}, "sally", "Ben has declined chat 1, so it stays with you."},
		{desk.Event{Kind: desk.TransferDeclined, Staff: "sally", To: "ben"}, "ben", ""},
		{desk.Event{
			Kind:  desk.TransferLapsed,
			Staff: "sally",
			To:    "ben",
		}, "sally", "Ben hasn't answered in time, so chat 1 stays with you."},
		{desk.Event{
			Kind:  desk.TransferLapsed,
			Staff: "sally",
			To:    "ben",
		}, "ben", "Chat 1 is no longer offered to you; it stays with Sally."},
		{desk.Event{Kind: desk.StaffJoined, Staff: "bella"}, "sally", "Bella has joined chat 1."},
		{desk.Event{Kind: desk.StaffJoined, Staff: "bella"}, "bella", ""},
		{desk.Event{Kind: desk.StaffLeft, Staff: "ben"}, "sally", "Ben has left chat 1."},
		{desk.Event{Kind: desk.ContactChanged}, "sally", "The patron in chat 1 is Mia, mia@example.org (not verified)."},
		{desk.Event{Kind: desk.ContactChanged}, "ben", ""},
		{desk.Event{Kind: desk.PatronGone, Value: "left"}, "sally", "Mia has left chat 1. You can still write, or close it."},
		{desk.Event{Kind: desk.PatronGone, Value: "silent"}, "bella", "Mia has closed the page of chat 1, or lost the connection. You can still write, or close it."},
		{desk.Event{Kind: desk.PatronGone, Value: "left"}, "ben", ""},
		{desk.Event{Kind: desk.OperatorLost, Staff: "sally"}, "bella", "Sally has gone offline. The patron in chat 1 has been told that someone will be back."},
		{desk.Event{Kind: desk.OperatorBack, Staff: "sally"}, "bella", "Sally is back in chat 1."},
		{desk.Event{Kind: desk.OperatorBack, Staff: "sally"}, "sally", ""},
	} {
		if c.e.Chat == 0 {
			c.e.Chat = 1
		}
		if c.e.Kind == desk.ContactChanged {
			s.mustDo(patronActor("Mia"), &desk.SetContact{Chat: 1, Email: "mia@example.org"})
		}

		s.read(staff(c.to), func(r desk.Reader) error {
			if got := stafftext.EventForXMPP(r, c.to, c.e).Text; got != c.want {
				t.Errorf("%s to %s:\n%q, want\n%q", c.e.Kind, c.to, got, c.want)
			}
			return nil
		})
	}
}

// shiftEvents are the events of tickets, duty, promises and silence, with their expected texts. Ticket
// 3 is sally's and 4 is unassigned; both are in reference.
var shiftEvents = []struct {
	e    desk.Event
	to   string
	want string
}{
	{desk.Event{Kind: desk.DutyChanged, Staff: "sally", Value: "on"}, "sally", "You are online: chats ring for you."},
	{desk.Event{Kind: desk.DutyChanged, Staff: "sally", Value: "on"}, "ben", ""},
	{desk.Event{
		Kind:  desk.DutyChanged,
		Staff: "sally",
		Value: "off",
		At:    1000,
		Ref:   601000,
	}, "sally", "You are offline for 10 min: no chats ring for you. You still have 1 open chat: 1 Mia.\nGo back online: !on"},
	{desk.Event{
		Kind:  desk.DutyChanged,
		Staff: "sally",
		Value: "off-shift",
	}, "sally", "You aren't on the rota now: no chats ring for you. You still have 1 open chat: 1 Mia.\nGo online anyway: !on 2h"},
	{desk.Event{Kind: desk.AlertRaised, Chat: 2, N: 60}, "ben", "Nobody has claimed chat 2 with Noor for 1 min."},
	{desk.Event{Kind: desk.AlertRaised, Chat: 1, N: 60}, "ben", ""},
	{desk.Event{Kind: desk.MissedListSent, Staff: "ben", N: 3}, "ben", "3 missed chats need following up.\nSee the list: !missed"},
	{desk.Event{Kind: desk.MissedListSent, Staff: "ben", Ref: 2}, "ben", "2 missed chats need an email reply.\nSee the list: !missed"},
	{desk.Event{Kind: desk.MissedListSent, Staff: "ben", N: 3}, "sally", ""},
	{desk.Event{
		Kind:  desk.PatronSilent,
		Chat:  1,
		Staff: "sally",
		N:     300,
	}, "sally", "Mia has been idle for 5 min. The chat will close automatically if they don't reply.\nAsk the patron if they're there: !still 1"},
	{desk.Event{Kind: desk.PatronSilent, Chat: 1, Staff: "sally", N: 300}, "ben", ""},
	{desk.Event{Kind: desk.PatronHere, Chat: 1}, "sally", "Mia is still there in chat 1."},
	{desk.Event{
		Kind:  desk.WaitPromised,
		Chat:  2,
		Staff: "ben",
		N:     3,
	}, "sally", "Ben has told the patron in chat 2 it will be about 3 min."},
	{desk.Event{Kind: desk.WaitPromised, Chat: 2, Staff: "ben", N: 3}, "ben", ""},
	{desk.Event{Kind: desk.WaitPromised, Chat: 1, Staff: "sally", N: 3}, "ben", ""},
	{desk.Event{Kind: desk.WaitDue, Chat: 1, Staff: "sally"}, "sally", "Your time is up: the patron in chat 1 expects you now."},
	{desk.Event{
		Kind:  desk.WaitDue,
		Chat:  1,
		Staff: "sally",
		N:     45,
	}, "sally", "Mia in chat 1 expects your answer in 45 s.\nAsk the patron for longer: !wait 1 3"},
	{desk.Event{
		Kind:  desk.WaitDue,
		Chat:  2,
		Staff: "ben",
		N:     45,
	}, "ben", "Noor in chat 2 expects you in 45 s.\nClaim it: !claim 2"},
	{desk.Event{Kind: desk.WaitLapsed, Chat: 2, Staff: "ben"}, "ben", "The time you gave the patron in chat 2 has passed. They have been told, and the chat is ringing again."},
	{desk.Event{Kind: desk.WaitLapsed, Chat: 1, Staff: "sally"}, "ben", ""},
	{desk.Event{Kind: desk.ChatRated, Chat: 1, N: 5}, "sally", "Mia has rated chat 1 5 out of 5."},
	{desk.Event{Kind: desk.ChatMessageRedacted, Chat: 1, Staff: "ben"}, "sally", "Ben has redacted text from chat 1."},
	{desk.Event{Kind: desk.ChatMessageRedacted, Chat: 1, Staff: "sally"}, "sally", ""},
	{desk.Event{Kind: desk.ChatClosed, Chat: 1, Value: "silent"}, "sally", "Chat 1 ended because the patron stopped replying."},
	{desk.Event{Kind: desk.ChatReopened, Chat: 1, Staff: "ben", Seq: 1 << 40}, "sally", "Ben has reopened chat 1."},
	{desk.Event{Kind: desk.ContactWanted, Chat: 1, Staff: "ben"}, "sally", "The patron in chat 1 is being asked for an email address."},
	{desk.Event{
		Kind:  desk.TicketLapsed,
		Chat:  1,
		Staff: "sally",
	}, "sally", "No ticket was created for chat 1: the patron gave no email address."},
	{desk.Event{Kind: desk.TicketOpened, Ticket: 4}, "ben", "New ticket 4 tim@example.org – Scans.\nReply 4 to open it"},
	{desk.Event{Kind: desk.TicketOpened, Ticket: 4, Staff: "ben"}, "ben", ""},
	{desk.Event{Kind: desk.TicketOpened, Ticket: 4}, "dora", ""},
	{desk.Event{Kind: desk.TicketOpened, Ticket: 3}, "ben", ""},
	{desk.Event{Kind: desk.TicketOpened, Ticket: 3, Chat: 1}, "sally", "Chat 1 is now ticket 3: Old maps."},
	{desk.Event{
		Kind:   desk.TicketAssigned,
		Ticket: 3,
		Staff:  "ben",
		To:     "sally",
	}, "sally", "Ben has assigned you ticket 3 Mia."},
	{desk.Event{Kind: desk.TicketAssigned, Ticket: 3, Staff: "sally", To: "sally"}, "sally", ""},
	{desk.Event{
		Kind:     desk.TicketAssigned,
		Ticket:   3,
		Staff:    "lena",
		To:       "sally",
		Audience: desk.Audience{Staff: []string{"ben"}},
	}, "ben", "Ticket 3 is now assigned to Sally."},
	{desk.Event{Kind: desk.TicketAssigned, Ticket: 3, Staff: "lena", To: "sally"}, "ben", ""},
	{desk.Event{
		Kind:   desk.TicketAssigned,
		Ticket: 4,
		Staff:  "dora",
		Value:  "digital",
	}, "ben", "Ticket 4 tim@example.org – Scans is now assigned to your department.\nReply 4 to open it"},
	{desk.Event{
		Kind:   desk.TicketChanged,
		Ticket: 3,
		Staff:  "ben",
		Value:  "state",
		To:     "closed",
	}, "sally", "Ben has set ticket 3 to closed."},
	{desk.Event{
		Kind:   desk.TicketChanged,
		Ticket: 3,
		Staff:  "ben",
		Value:  "subject",
	}, "sally", "Ticket 3 has a new subject: \"Old maps\""},
	{desk.Event{
		Kind:   desk.TicketChanged,
		Ticket: 3,
		Staff:  "ben",
		Value:  "requester",
	}, "sally", "Replies in ticket 3 now go to mia@example.org."},
	{desk.Event{
		Kind:   desk.TicketChanged,
		Ticket: 3,
		Value:  "back",
	}, "sally", "Ticket 3 Mia – Old maps is back on your list. It was snoozed until today."},
	{desk.Event{
		Kind:   desk.TicketChanged,
		Ticket: 3,
		Staff:  "ben",
		Value:  "merged",
		Ref:    4,
	}, "sally", "Ticket 3 has been merged into 4."},
	{desk.Event{Kind: desk.TicketChanged, Ticket: 3, Value: "state", To: "open"}, "sally", ""},
	{desk.Event{Kind: desk.TicketChanged, Ticket: 3, Staff: "ben", Value: "state", To: "closed"}, "ben", ""},
	{desk.Event{Kind: desk.EntryAdded, Ticket: 4, Entry: 2, Value: "mail-in"}, "ben", ""},                   // somebody has read it
	{desk.Event{Kind: desk.EntryAdded, Ticket: 4, Entry: 2, Value: "mail-in", To: "unverified"}, "ben", ""}, // not on duty
	{desk.Event{Kind: desk.EntryAdded, Ticket: 4, Entry: 2, Value: "mail-in", N: 1}, "ben", ""},
	{desk.Event{Kind: desk.EntryAdded, Ticket: 4, Entry: 1, Value: "mail-in"}, "ben", ""},
	{desk.Event{Kind: desk.EntryAdded, Ticket: 3, Entry: 2, Value: "mail-in"}, "ben", ""},
	{desk.Event{
		Kind:   desk.MailStateChanged,
		Ticket: 3,
		Entry:  2,
		Value:  "failed",
	}, "sally", "Your email in ticket 3 Mia – Old maps could not be delivered.\nCheck the address: !who 3"},
	{desk.Event{
		Kind:   desk.MailStateChanged,
		Ticket: 3,
		Entry:  2,
		Value:  "deferred",
	}, "sally", "The email in ticket 3 hasn't been sent yet. The desk will keep trying."},
	{desk.Event{Kind: desk.MailStateChanged, Ticket: 3, Entry: 2, Value: "sent"}, "sally", ""},
	{desk.Event{Kind: desk.MailStateChanged, Ticket: 3, Entry: 2, Value: "failed"}, "ben", ""},
}

func TestEventsOfTicketsAndShifts(t *testing.T) {
	s, _ := newClaimedDesk(t)
	addTicket3(s)
	s.mustDo(staff("ben"), &desk.OpenTicket{Department: "reference", Subject: "Scans", Email: "tim@example.org"})
	for _, c := range shiftEvents {
		if c.e.Kind == desk.DutyChanged && c.e.At == 0 {
			c.e.At = s.Now() // within opening hours
		}

		s.read(staff(c.to), func(r desk.Reader) error {
			if got := stafftext.EventForXMPP(r, c.to, c.e).Text; got != c.want {
				t.Errorf("%s to %s:\n%q, want\n%q", c.e.Kind, c.to, got, c.want)
			}
			return nil
		})
	}
}

// TestEventForWeb leaves out what to type, where buttons do it, and nothing of what people have written.
func TestEventForWeb(t *testing.T) {
	s, _ := newClaimedDesk(t)
	addTicket3(s)
	s.mustDo(staff("sally"), &desk.SetTicketSubject{Ticket: 3, Subject: "To open the case: press twice"})
	s.mustDo(staff("sally"), &desk.TransferChat{Chat: 1, To: "ben", Why: "To find it: ask Mia"})

	for _, c := range []struct {
		e    desk.Event
		to   string
		want string
	}{
		{desk.Event{
			Kind:  desk.TransferOffered,
			Chat:  1,
			Staff: "sally",
			To:    "ben",
		}, "ben", "Sally is offering you chat 1 with Mia: \"To find it: ask Mia\"."},
		{desk.Event{Kind: desk.MissedListSent, Staff: "ben", N: 3}, "ben", "3 missed chats need following up."},
		{desk.Event{
			Kind:  desk.PatronSilent,
			Chat:  1,
			Staff: "sally",
			N:     300,
		}, "sally", "Mia has been idle for 5 min. The chat will close automatically if they don't reply."},
		{desk.Event{
			Kind:   desk.TicketAssigned,
			Ticket: 3,
			Staff:  "ben",
			To:     "sally",
		}, "sally", "Ben has assigned you ticket 3 Mia – To open the case: press twice."},
	} {
		s.read(staff(c.to), func(r desk.Reader) error {
			if got := stafftext.EventForWeb(r, c.to, c.e).Text; got != c.want {
				t.Errorf("%s to %s:\n%q, want\n%q", c.e.Kind, c.to, got, c.want)
			}
			return nil
		})
	}
}

// Only those who manage the desk can read why its backup fails, and only as long as it does.
func TestBackupProblemText(t *testing.T) {
	s, _ := newClaimedDesk(t)
	s.mustDo(desk.Actor{Kind: desk.AdminKind, ID: "local"}, &desk.SetStaff{New: true, Staff: desk.Staff{
		Account:    "rosa",
		Name:       "Rosa",
		PublicName: "Rosa",
		Role:       desk.RoleAdmin,
	}})

	node := desk.NodeActor("n0")
	begun := s.mustDo(node, &desk.BeginBackup{Node: "n0"}).At
	said := func(to string) (text string) {
		s.read(staff(to), func(r desk.Reader) error {
			text = stafftext.EventForXMPP(r, to, desk.Event{Kind: desk.BackupProblem, Node: "n0"}).Text
			return nil
		})
		return text
	}

	if got := said("rosa"); got != "" {
		t.Errorf("all is well: %q", got)
	}

	s.mustDo(node, &desk.ReportBackup{Begun: begun, Problem: "/backups is full"})
	if got := said("rosa"); !strings.Contains(got, "nightly backup has a problem: /backups is full. See the Nodes page") {
		t.Errorf("got %q", got)
	}
	if got := said("sally"); got != "" {
		t.Errorf("an operator reads %q", got)
	}
}

func TestWatchersReadAlong(t *testing.T) {
	s, _ := newClaimedDesk(t)
	s.mustDo(staff("ben"), &desk.JoinChat{Chat: 1, Watch: true})
	s.read(staff("sally"), func(r desk.Reader) error {
		if got := stafftext.EventForXMPP(r, "sally", desk.Event{Kind: desk.StaffJoined, Chat: 1, Staff: "ben"}).Text; got != "Ben is watching chat 1." {
			t.Errorf("EventLine() = %q, want a notice that Ben is watching", got)
		}
		return nil
	})
}

func TestEventForXMPPSkipsEventsRenderedElsewhere(t *testing.T) {
	s, _ := newClaimedDesk(t)
	for _, kind := range []desk.EventKind{
		desk.ChatOpened, desk.ChatRang, desk.ChatMessagePosted, desk.ChatMessageSeen, desk.DirectMessageSent, desk.TextHeld, desk.PatronAttached,
		desk.PatronDetached, desk.SessionOpened, desk.SessionClosed, desk.ShowChanged, desk.AccountDataChanged, desk.NodeIsUp, "unknown",
	} {
		s.read(staff("sally"), func(r desk.Reader) error {
			if got := stafftext.EventForXMPP(r, "sally", desk.Event{Kind: kind, Chat: 1, Staff: "ben", To: "sally"}).Text; got != "" {
				t.Errorf("%s: got %q, want no text", kind, got)
			}
			return nil
		})
	}
}

func TestFormatChatMessage(t *testing.T) {
	s, _ := newClaimedDesk(t)
	for _, c := range []struct {
		line desk.ChatMessage
		want string
	}{
		{desk.ChatMessage{From: desk.FromPatron, Kind: desk.TextMessage, Text: "a\nb"}, "a\nb"},
		{desk.ChatMessage{From: desk.FromStaff, By: "sally", Kind: desk.TextMessage, Text: "a"}, "a"},
		{desk.ChatMessage{From: desk.FromStaff, By: "ben", Kind: desk.TextMessage, Text: "a"}, "[Desk] Ben: a"},
		{desk.ChatMessage{From: desk.FromStaff, By: "gone", Kind: desk.TextMessage, Text: "a"}, "[Desk] gone: a"},
		{desk.ChatMessage{
			From: desk.FromStaff,
			By:   "ben",
			Kind: desk.NoteMessage,
			Text: "a",
		}, "[Desk] Note by Ben, only staff see it: a"},
		{desk.ChatMessage{
			From: desk.FromStaff,
			By:   "sally",
			Kind: desk.NoteMessage,
			Text: "a",
		}, "[Desk] Note, only staff see it: a"},
		{desk.ChatMessage{From: desk.FromSystem, Kind: desk.TextMessage, Text: "a"}, `[Desk] To the patron: "a"`},
	} {
		s.read(staff("sally"), func(r desk.Reader) error {
			if got := stafftext.FormatChatMessage(r, "sally", &c.line); got != c.want {
				t.Errorf("%q, want %q", got, c.want)
			}
			return nil
		})
	}
}

func TestBanScopeText(t *testing.T) {
	for mark, want := range map[string]string{"": "browser only, because many people share their network", "home": "browser and IP address"} {
		s, _ := newClaimedDesk(t)
		s.mustDo(staff("sally"), &desk.BanPatron{Chat: 1, Address: true})
		s.mustDo(desk.NodeActor("n0"), &desk.BanNetwork{Chat: 1, Mark: mark})
		all := s.events(0)

		s.read(staff("sally"), func(r desk.Reader) error {
			if got := stafftext.EventForXMPP(r, "sally", all[len(all)-1]).Text; !stafftext.DeliveryOf("sally", all[len(all)-1]).MayHaveText || !strings.Contains(got, want) {
				t.Errorf("she reads %q, want %q", got, want)
			}
			return nil
		})
	}
}
