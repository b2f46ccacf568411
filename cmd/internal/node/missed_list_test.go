// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// greetAndLosePatron plays a chat whose patron reads Ana's greeting and leaves.
func greetAndLosePatron(d *agingDesk, question, email string) uint64 {
	d.t.Helper()
	who := desk.PatronActor(d.newID())
	n := d.do(who, &desk.OpenChat{
		ID: d.newID(), Department: department, Question: question, Email: email, Node: d.node.ReplicatedStore().NodeID,
	}).Chat

	d.as("ana", &desk.ClaimChat{Chat: n})
	d.as("ana", &desk.PostChatMessage{Chat: n, Text: "Hello"})
	d.do(who, &desk.LeaveChat{Chat: n})
	return n
}

func TestChatAnsweredInItsTicketIsNotMissed(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")

	answered := greetAndLosePatron(d, "Tithes?", studentAddress)
	d.as("ana", &desk.OpenTicket{Chat: answered, Answer: "In the Quenby room."})
	unsent := greetAndLosePatron(d, "Globes?", "leo@patron.test")
	d.as("ana", &desk.PostChatMessage{Chat: unsent, Text: "We have none."})
	d.as("ana", &desk.UndoChat{Chat: unsent})

	d.advance(2 * time.Minute)
	d.awaitReplies(studentAddress + " sent")
	d.as("ana", &desk.EndShift{Chats: []desk.ChatHandover{{Chat: answered}, {Chat: unsent}}})

	page := d.staffPage("/missed", nil)
	if strings.Contains(page, "Tithes?") || !strings.Contains(page, "Globes?") {
		t.Errorf("want only the chat about globes under Missed chats, got:\n%s", page)
	}
}

func TestTranscriptsFollowMissedList(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	n := greetAndLosePatron(d, "Tithes?", "")

	dismissed := regexp.MustCompile(`(?s)<details id="dismissed".*?</details>`)
	badge := regexp.MustCompile(`class="search-status"><span class="badge[^>]*>([^<]*)`)
	awaitStatus := func(want string) {
		t.Helper()
		d.must(testenv.Poll(func() error {
			has := func(path string) bool { return strings.Contains(d.staffPage(path, nil), fmt.Sprintf(`/chats/%d`, n)) }
			status := badge.FindStringSubmatch(d.staffPage("/search", nil))
			listed := strings.Contains(dismissed.ReplaceAllString(d.staffPage("/missed", nil), ""), "Tithes?")
			found := has("/search?q=" + url.QueryEscape("hello is:missed"))
			missed := want == "Missed"
			if status == nil || status[1] != want || listed != missed || found != missed || has("/search?status=closed") == missed {
				return fmt.Errorf("got status %q, listed = %t, is:missed = %t; want %s", status, listed, found, want)
			}
			return nil
		}))
	}

	d.as("ana", &desk.EndShift{Chats: []desk.ChatHandover{{Chat: n}}})
	awaitStatus("Missed")
	if got := recordsOf[desk.Chat](d)[0].State; got != desk.Closed {
		t.Errorf("got state %s, want closed", got)
	}

	d.as("ben", &desk.DismissChat{Chat: n, Why: "Phoned"})
	awaitStatus("Closed")
	d.as("ben", &desk.UndoChat{Chat: n})
	awaitStatus("Missed")

	// The chat stays listed until its ticket is answered.
	ticket := d.as("ben", &desk.OpenTicket{Chat: n, Email: studentAddress}).Ticket
	awaitStatus("Missed")
	result := d.as("ben", &desk.ReplyTicket{Ticket: ticket, Text: "In the Quenby room."})
	awaitStatus("Closed")
	d.as("ben", &desk.UndoReply{Ticket: ticket, Entry: result.Entry})
	awaitStatus("Missed")
}
