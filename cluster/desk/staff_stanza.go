// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
	"unicode/utf8"
)

const (
	MaxStanza   = 60 << 10            // the largest message between staff, in bytes
	MaxPresence = 8 << 10             // the largest presence, in bytes
	messageTTL  = 30 * 24 * time.Hour // how long a message between staff is kept
)

// Stanza is the original XML of a message between staff, without the body. It has the same Number
// as its DirectMessage.
type Stanza struct {
	Number  uint64
	Session string // the only session that gets it; "" = all clients of the recipient
	XML     string `text:"words"`
}

func (x *Stanza) table() Table { return "stanza" }
func (x *Stanza) key() key     { return key("").num(x.Number) }

// SendStanza is like SendDirectMessage, but also stores the client's original XML.
type SendStanza struct {
	To       string
	Resource string // recipient's resource; if empty or not connected, all their clients get it
	ID       string
	Body     string // may be empty
	Resend   string // as PostChatMessage.Resend
	XML      string // without the body
}

func (x *SendStanza) apply(s *state) (Result, error) {
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return Result{}, err
	}
	if err := checkStanza(x.Body, x.XML); err != nil {
		return Result{}, err
	}

	stanza := &Stanza{XML: x.XML}
	if x.Resource != "" {
		all := sessionsOf(s.tx, x.To)
		if i := slices.IndexFunc(all, func(session *Session) bool { return session.Live() && session.Resource == x.Resource }); i >= 0 {
			stanza.Session = all[i].ID
		}
	}
	return (&SendDirectMessage{To: x.To, ID: x.ID, Body: x.Body, Resend: x.Resend}).send(s, stanza)
}

// checkStanza refuses a message of an XMPP client that is too long, or not UTF-8.
func checkStanza(body, xml string) error {
	if !utf8.ValidString(body) || !utf8.ValidString(xml) || len(body)+len(xml) > MaxStanza {
		return refuseField(Invalid, "body")
	}
	return nil
}

// removeMessage removes a message between staff with its stanza.
func (s *state) removeMessage(m *DirectMessage) {
	remove(s, m)
	remove(s, &Stanza{Number: m.Number})
}

// Stanza returns the Stanza of a message between staff; nil if it didn't come from an XMPP client,
// or is older than feature level 3.
func (r Reader) Stanza(number uint64) (*Stanza, error) {
	if _, err := r.DirectMessage(number); err != nil {
		return nil, err
	}
	return load[Stanza](r.src, key("").num(number)), nil
}

// Presence is the payload of a session's XMPP presence, which is relayed to colleagues. It is
// removed with the session.
type Presence struct {
	Session string
	XML     string `text:"words"` // the content of the stanza
}

func (p *Presence) table() Table { return "presence" }
func (p *Presence) key() key     { return key("").word(p.Session) }

// SetPresence sets the presence of a session like SetShow, and stores everything else that the
// client sent with it.
type SetPresence struct {
	ID       string
	Show     PresenceShow
	Status   bool // as SetShow.Status
	Priority int64
	XML      string
}

func (x *SetPresence) apply(s *state) (Result, error) {
	if !utf8.ValidString(x.XML) || len(x.XML) > MaxPresence {
		return Result{}, refuseField(Invalid, "xml")
	}

	result, err := (&SetShow{ID: x.ID, Show: x.Show, Status: x.Status, Priority: x.Priority}).apply(s)
	if err != nil {
		return Result{}, err
	}

	putOrRemove(s, &Presence{Session: x.ID, XML: x.XML}, x.XML != "")
	return result, nil
}

// MarkSessionLost records that a session's client is gone but may come back. SetShow and SetPresence
// undo this.
type MarkSessionLost struct{ ID string }

func (x *MarkSessionLost) apply(s *state) (Result, error) {
	session := get[Session](s, key("").word(x.ID))
	if session == nil || session.Ended != 0 {
		return Result{}, refuseField(NotFound, FieldID)
	}
	if session.Lost {
		return Result{}, nil
	}
	return s.loseSession(session, s.operatorOffline), nil
}

// Presence returns the XML of a session's presence; "" if there is none.
func (r Reader) Presence(session string) string {
	if !r.require(ReadDirectory) {
		return ""
	}
	return loadOr(r.src, &Presence{Session: session}).XML
}
