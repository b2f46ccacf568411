// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// action holds the actor and arguments of a scenario line, pre-split for the different verbs.
type action struct {
	who, rest    string // the actor, and everything after the verb
	first, text  string // the first argument, and everything after it
	second, tail string // the second argument, and everything after it
	n, m         uint64 // first and text as numbers, or 0
}

// verbs maps each verb to its command. Comments in capitals name the arguments.
type verbs map[string]desk.Command

// parseRequest converts a scenario action to a request. The names p0-p9 are patrons (the name is
// also the token hash), n0-n9 are nodes, "desk" is the admin, and all others are staff.
func parseRequest(name, verb, rest string) (desk.Request, error) {
	a := action{who: name, rest: rest}
	a.first, a.text, _ = strings.Cut(rest, " ")
	a.second, a.tail, _ = strings.Cut(a.text, " ")
	a.n = parseNumber(a.first)
	a.m = parseNumber(a.text)
	r := desk.Request{Actor: actor(name)}

	switch r.Actor.Kind {
	case desk.PatronKind:
		r.Command = a.patronVerbs()[verb]
	case desk.NodeKind:
		r.Command = cmp.Or(a.nodeVerbs()[verb], a.fileVerbs()[verb], a.eraseVerbs()[verb], a.adminCommand(verb))
	default:
		r.Command = cmp.Or(a.staffVerbs()[verb], a.chatVerbs()[verb], a.ticketVerbs()[verb],
			a.fileVerbs()[verb], a.eraseVerbs()[verb], a.adminCommand(verb))
	}

	if r.Command == nil {
		return r, fmt.Errorf("nobody like %s does %q", name, verb)
	}

	switch verb {
	case "connect", "disconnect", "quit", "browser", "page":
		r.Actor = desk.NodeActor("n0")
	}
	return r, nil
}

func actor(name string) desk.Actor {
	if name == "desk" {
		return desk.Actor{Kind: desk.AdminKind, ID: "test"}
	}

	if len(name) == 2 && name[1] >= '0' && name[1] <= '9' {
		switch name[0] {
		case 'p':
			return desk.PatronActor(name)
		case 'n':
			return desk.NodeActor(name)
		}
	}

	return desk.StaffActor(name, SessionID(name))
}

func (a action) patronVerbs() verbs {
	return verbs{
		"open":    &desk.OpenChat{ID: "id-" + a.first, Department: a.first, Question: a.text, Node: "n0"},
		"say":     &desk.PostChatMessage{Chat: a.n, ID: "id", Kind: desk.TextMessage, Text: a.text},
		"file":    a.postFile(),
		"leave":   &desk.LeaveChat{Chat: a.n},
		"attach":  &desk.AttachPatron{Chat: a.n, Node: a.text},
		"detach":  &desk.DetachPatron{Chat: a.n, Node: a.text},
		"contact": &desk.SetContact{Chat: a.n, Email: a.text},
		"name":    &desk.SetContact{Chat: a.n, Name: a.text},
		"seen":    &desk.MarkSeen{Chat: a.n, Seq: a.m, Shown: true},
		"here":    &desk.PatronIsHere{Chat: a.n},
		"rate":    &desk.RateChat{Chat: a.n, Score: parseNumber(a.second), Comment: a.tail},
		"ask":     &desk.AskQuestion{ID: "q1", Department: a.first, Email: a.second, Question: a.tail},
		"vote":    &desk.VoteFAQ{Slug: a.first, Up: a.text == "up"},
	}
}

// staffVerbs returns the commands for sessions, duty, direct messages and rooms.
func (a action) staffVerbs() verbs {
	session := SessionID(a.who)
	return verbs{
		"connect":    &desk.OpenSession{ID: session, Account: a.who, FrontEnd: "xmpp", Node: "n0", Resource: "desk"},
		"disconnect": &desk.CloseSession{ID: session},
		"quit":       &desk.CloseSession{ID: session, SignedOff: true},
		"browser":    &desk.OpenWebSession{Hash: FileHash(a.who), Account: a.who},
		"page": &desk.OpenSession{
			ID:       session + "-page",
			Account:  a.who,
			FrontEnd: desk.WebFrontEnd,
			Node:     "n0",
			Resource: "board",
		},
		"sign-out":  &desk.CloseWebSession{Hash: FileHash(a.who), Chats: parseHandovers(a.rest)},
		"show":      &desk.SetShow{ID: session, Show: desk.PresenceShow(a.rest)},
		"show-page": &desk.SetShow{ID: session + "-page", Show: desk.PresenceShow(a.rest)},
		"on":        &desk.SetDuty{On: true, For: parseDuration(a.rest)},
		"off":       &desk.SetDuty{For: parseDuration(a.rest)},
		"mode":      &desk.SetSlotMode{Fixed: a.rest == "lines"},
		"disable":   &desk.DisableStaff{Account: a.rest},

		"message": &desk.SendDirectMessage{To: a.first, Body: a.text},
		"ask":     &desk.SendDirectMessage{To: a.second, ID: desk.QuestionID(a.n, "id"), Body: a.tail}, // CHAT WHOM QUESTION
		"stanza": &desk.SendStanza{
			To:       a.first,
			Resource: "desk",
			Body:     a.text,
			XML:      "<message><subject>" + a.text + "</subject></message>",
		},

		"enter":        &desk.JoinRoom{Department: a.rest, Secret: make([]byte, 32)},
		"leave-room":   &desk.LeaveRoom{Department: a.rest},
		"tell":         &desk.PostRoomMessage{Department: a.first, Body: a.text, XML: "<message/>"},
		"room-subject": &desk.SetRoomSubject{Department: a.first, Subject: a.text},
	}
}

// parseHandovers parses a list of chats and their destinations, such as "1 mail, 2 ben, 3 queue".
func parseHandovers(text string) (out []desk.ChatHandover) {
	for _, one := range splitList(text) {
		chat, what, _ := strings.Cut(one, " ")
		p := desk.ChatHandover{Chat: parseNumber(chat), Mail: what == "mail"}
		if !p.Mail && what != "queue" {
			p.To = what
		}
		out = append(out, p)
	}
	return out
}

func splitList(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, ", ")
}

// parseNumber returns word as a number, or 0 if it is invalid.
func parseNumber(word string) uint64 {
	n, _ := strconv.ParseUint(word, 10, 64)
	return n
}

// parseDuration returns word as a duration, or 0 if it is invalid.
func parseDuration(word string) time.Duration {
	d, _ := time.ParseDuration(word)
	return d
}

// accountOrDepartment parses "ana" or "#reference".
func accountOrDepartment(word string) (account, department string) {
	if id, ok := strings.CutPrefix(word, "#"); ok {
		return "", id
	}
	return word, ""
}
