// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"cmp"
	"path"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// mention adds xyzzy to the text of a field.
func mention(field string, text *string) {
	isAddress := slices.Contains([]string{".Email", ".Cc", ".Listed", ".Failed", ".Recipients"}, path.Ext(field))
	if isAddress || field == "mail-out.To" || field == "department.EmailRules.Sender" {
		*text = xyzzy.Email
	} else {
		add(text, " of "+xyzzy.Name)
	}
}

// completeRecord gives a record that desk.Texts has made up what any real one has.
func completeRecord(r any) {
	switch x := r.(type) {
	case *desk.FAQBefore:
		x.Slug = cmp.Or(x.Slug, "imported")
		x.Was.Slug = x.Slug
	case *desk.FAQVersion:
		if x.Slug == "" && x.Question == "" {
			x.Deleted = 0
		}
	}
}

// fillWithMentions adds a mention of xyzzy to every text field. Either all chats and tickets become that
// person's, or only those that already were.
func fillWithMentions(t *rapid.T, m *desktest.Memory, now desk.Time, decisions map[string]string) {
	own := rapid.Bool().Draw(t, "own")
	err := desk.Texts(m, 2, 3, now, func(r any, field string, text *string) {
		if _, running := r.(*desk.Erasing); running || decisions[field] != "removed" {
			return
		}
		if !own && slices.Contains([]string{"chat.Name", "chat.Email", "ticket.Name", "ticket.Email", "entry.Email"}, field) {
			return
		}

		completeRecord(r)
		switch x := r.(type) {
		case *desk.Ticket:
			x.Erasure = "" // it gets a requester again, which no command allows
		case *desk.Event:
			if x.Kind != desk.ChatTagged && x.Kind != desk.ChatUntagged {
				return // its value is a constant
			}
		case *desk.MailOut:
			switch x.State {
			case "": // it is synthetic
				x.State = desk.OutSent
			case desk.OutClaimed, desk.OutDataSent, desk.OutOutcomeUnknown:
				return // it is being sent, and may need another attempt
			}
		}

		mention(field, text)
	})
	if err != nil {
		t.Fatal(err)
	}
}

// After any history, and any commands during the erasure, no record mentions the person, the records
// pass verification, and the counts for statistics remain.
func TestErasureLeavesNoMentions(t *testing.T) {
	decisions := erasureDecisions(t)
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		var log []desk.Envelope
		for _, env := range envelopes(t) {
			env.Request = withMentions(env.Request)
			log = append(log, env)
		}

		apply(t, m, log)
		now := log[len(log)-1].Stamp
		fillWithMentions(t, m, now, decisions)
		do := func(who desk.Actor, c desk.Command) desk.Result {
			result, err := step(t, m, desk.Envelope{Request: desk.Request{Actor: who, Command: c}, Stamp: now})
			if err != nil {
				t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
			}
			return result
		}

		do(desk.Actor{Kind: desk.AdminKind, ID: "test"}, &desk.Erase{Person: xyzzy})
		for do(desk.NodeActor("n0"), &desk.ContinueErasure{}).Value == "more" {
			env := desk.Envelope{Request: desktest.DrawRequest(t), Stamp: now} // other commands continue
			if env.Actor.ID != "p1" {
				apply(t, m, []desk.Envelope{env})
			}
		}

		desk.RecordsContaining(m, "xyzzy", func(where desk.Table) { t.Errorf("it stands in %s", where) })
		digest(t, m)
		p, err := desk.Verify(m)
		if err != nil {
			t.Fatal(err)
		}

		for _, o := range p.Problems {
			t.Errorf("Verify found a problem after the erasure: %s", o)
		}
	})
}
