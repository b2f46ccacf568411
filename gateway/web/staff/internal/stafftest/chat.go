// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"

	"refdesk/cluster/desk"
)

// PatronActor returns the actor for the named patron.
func PatronActor(n string) desk.Actor { return desk.PatronActor("patron-" + n) }

// OpenChat starts a patron's chat and returns its number. It connects Ben through XMPP, so that the
// desk is open.
func (v *Library) OpenChat(patron, name, question string) uint64 {
	v.T.Helper()
	if len(v.SessionsOf("ben")) == 0 {
		if err := v.Store.Connect("ben"); err != nil {
			v.T.Fatal(err)
		}
	}

	r, err := v.Store.Do(context.Background(), desk.Request{Actor: PatronActor(patron), Command: &desk.OpenChat{
		ID: "q-" + patron, Department: "reference", Question: question, Name: name, Node: "n0", PageURL: "https://library.example/renew?x=1",
	}})
	if err != nil {
		v.T.Fatal(err)
	}
	return r.Chat
}

// PostAsPatron posts a patron's chat message.
func (v *Library) PostAsPatron(patron string, chat uint64, id, text string) desk.Result {
	v.T.Helper()
	r, err := v.Store.Do(context.Background(), desk.Request{
		Actor: PatronActor(patron), Command: &desk.PostChatMessage{Chat: chat, ID: id, Kind: desk.TextMessage, Text: text},
	})
	if err != nil {
		v.T.Fatal(err)
	}
	return r
}

// Chat reads a chat as the node.
func (v *Library) Chat(n uint64) (chat *desk.Chat) {
	v.T.Helper()
	v.Read(func(rd desk.Reader) (err error) {
		chat, err = rd.Chat(n)
		return err
	})
	return chat
}

// Transcript returns a chat's messages, each prefixed with its sender or "note".
func (v *Library) Transcript(n uint64) (out []string) {
	v.T.Helper()
	v.Read(func(rd desk.Reader) error {
		messages, err := rd.ChatMessages(n, 0, 0)
		for _, m := range messages {
			s := string(m.From) + ": " + m.Text
			if m.Kind == desk.NoteMessage {
				s = "note: " + m.Text
			}
			out = append(out, s)
		}

		return err
	})

	return out
}

// SessionsOf returns an account's desk sessions.
func (v *Library) SessionsOf(account string) (out []*desk.Session) {
	v.T.Helper()
	v.Read(func(rd desk.Reader) error {
		out = rd.Sessions(account)
		return nil
	})
	return out
}

// LibAnswersChats is a LibAnswers export with two chats, one of them past the retention period for
// names.
const LibAnswersChats = `ID,Name,Contact Info,Department,Answerer,Timestamp,Duration (seconds),Initial Question,Transcript,Colour
1,Mia,mia@patron.test,Reference,Ana Lima,2026-01-02 10:00:00,60,,"10:00:00 - Mia: Where is the atlas?
10:00:20 - Ana: Upstairs.",red
2,Bo,bo@patron.test,Maps,Gone Person,2020-01-02 10:00:00,60,,"10:00:00 - Bo: Write to bo@patron.test
10:00:20 - Gone Person: Done.",red
3,,,,,,,,,
`

// OpenMissedChat opens a chat and lets it be missed.
func (l *Library) OpenMissedChat(patron, name, question string) uint64 {
	l.T.Helper()
	n := l.OpenChat(patron, name, question)
	if _, err := l.Store.Do(context.Background(), desk.Request{Actor: PatronActor(patron), Command: &desk.LeaveChat{Chat: n}}); err != nil {
		l.T.Fatal(err)
	}
	if s := l.Chat(n).State; s != desk.Missed {
		l.T.Fatalf("state = %s, want %s", s, desk.Missed)
	}

	return n
}

// AskNorth opens a chat with the northern library.
func AskNorth(l *Library) uint64 {
	l.T.Helper()
	result, err := l.Store.Do(l.T.Context(), desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
		ID:         "p1",
		Department: "north",
		Question:   "What are the fees?",
		Node:       "n0",
	}})
	if err != nil {
		l.T.Fatal(err)
	}

	return result.Chat
}
