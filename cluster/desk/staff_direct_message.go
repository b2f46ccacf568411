// SPDX-License-Identifier: Apache-2.0

package desk

// DirectMessage is a message between two members of staff.
type DirectMessage struct {
	Number uint64
	Seq    uint64
	At     Time
	From   string `departure:"history"` // account
	To     string `departure:"history"` // account
	ID     string // message ID chosen by the client
	Body   string `text:"words"`
}

func (m *DirectMessage) table() Table { return "message" }
func (m *DirectMessage) key() key     { return key("").num(m.Number) }

func (m *DirectMessage) entries() []IndexEntry {
	out := []IndexEntry{
		{byAccount, string(key("").word(m.From).num(m.Seq))},
		{byPair, string(key("").word(m.From).word(m.To).num(m.Seq))},
	}

	if m.To != m.From {
		out = append(out,
			IndexEntry{byAccount, string(key("").word(m.To).num(m.Seq))},
			IndexEntry{byPair, string(key("").word(m.To).word(m.From).num(m.Seq))})
	}
	return out
}

// SendDirectMessage sends a message to a colleague, connected or not.
type SendDirectMessage struct {
	To     string
	ID     string
	Body   string
	Resend string // as PostChatMessage.Resend
}

func (x *SendDirectMessage) apply(s *state) (Result, error) {
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return Result{}, err
	}
	if err := checkText(x.Body, "body"); err != nil {
		return Result{}, err
	}
	return x.send(s, nil)
}

// send stores the message, and its stanza unless that is nil, and emits an event for both sides.
// The caller checks the body.
func (x *SendDirectMessage) send(s *state, stanza *Stanza) (Result, error) {
	if err := checkIDs(x.ID, x.Resend); err != nil {
		return Result{}, err
	}
	if !get[Staff](s, staffKey(x.To)).enabled() {
		return Result{}, refuseField(NotFound, FieldTo)
	}
	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}

	m := &DirectMessage{From: s.env.Actor.ID, To: x.To, ID: x.ID, Body: x.Body}
	result := s.addDirectMessage(m, s.env.Actor.Session)
	if stanza != nil {
		stanza.Number = m.Number
		put(s, stanza)
	}

	s.recordResend(x.Resend, result)
	s.addAnswerAsNote(m)
	return result, nil
}

// addDirectMessage numbers, stores and announces a message. session is the client that wrote it, if any.
func (s *state) addDirectMessage(m *DirectMessage, session string) Result {
	s.meta.Message++
	m.Number = s.meta.Message
	m.At = s.now
	result := s.emit(Event{
		Kind: DirectMessageSent, Staff: m.From, To: m.To, Ref: m.Number, Session: session,
		Audience: Audience{Staff: unique([]string{m.From, m.To})},
	})

	m.Seq = result.Seq
	put(s, m)
	return result
}

// AccountData is something that an XMPP client stores on its server: roster, private XML, vCard,
// PEP item, blocklist.
type AccountData struct {
	Account   string `departure:"own"`
	Namespace string
	Item      string
	Data      []byte `text:"words"`
}

// Limits on what an account can store.
const (
	MaxAccountData  = 48 << 10 // bytes per item
	MaxAccountItems = 1000     // items
)

func (d *AccountData) table() Table { return "account-data" }
func (d *AccountData) key() key {
	return key("").word(d.Account).word(d.Namespace).word(d.Item)
}

// SetAccountData stores an item for the actor. Empty Data deletes it.
type SetAccountData struct {
	Namespace string
	Item      string
	Data      []byte
}

func (x *SetAccountData) apply(s *state) (Result, error) {
	me, err := s.ownAccount()
	if err != nil {
		return Result{}, err
	}
	if !isPlainText(x.Namespace, 300) || !isPlainText(x.Item, 1100) {
		return Result{}, refuseField(Invalid, "item")
	}
	if len(x.Data) > MaxAccountData {
		return Result{}, refuseField(Invalid, "data")
	}

	d := &AccountData{Account: me, Namespace: x.Namespace, Item: x.Item, Data: x.Data}
	if len(x.Data) > 0 && exceedsLimit(s, d, staffKey(me), MaxAccountItems) {
		return Result{}, refuseField(Busy, "item")
	}

	putOrRemove(s, d, len(x.Data) > 0)
	return s.emitTo(me, Event{
		Kind:    AccountDataChanged,
		Staff:   me,
		Value:   x.Namespace,
		Session: s.env.Actor.Session,
	}), nil
}

// position is an account's read cursor: the highest event sequence number that any of its clients
// has acknowledged.
type position struct {
	Account string `departure:"own"`
	Seq     uint64
	WebLead uint64 `since:"9"` // how far staff pages have moved Seq beyond the XMPP clients
}

// xmpp returns the highest seq that an XMPP client has acknowledged.
func (p *position) xmpp() uint64 { return p.Seq - p.WebLead }

func (p *position) table() Table { return "position" }
func (p *position) key() key     { return staffKey(p.Account) }

// AdvanceReadPosition records how far an account's clients have read its events. The position never moves back.
type AdvanceReadPosition struct {
	Account string
	Seq     uint64
}

func (x *AdvanceReadPosition) apply(s *state) (Result, error) {
	if !s.movePosition(x.Account, x.Seq, x.Seq) {
		return Result{}, refuseField(Invalid, "seq")
	}
	return Result{}, nil
}

// AdvanceWebReadPosition is AdvanceReadPosition for a staff page. It leaves Reader.XMPPPosition
// unchanged, because a page also acknowledges notifications that its user has not read.
type AdvanceWebReadPosition struct {
	Account string
	Seq     uint64
}

func (x *AdvanceWebReadPosition) apply(s *state) (Result, error) {
	if !s.movePosition(x.Account, x.Seq, 0) {
		return Result{}, refuseField(Invalid, "seq")
	}
	return Result{}, nil
}

// movePosition moves an account's position forward to seq, and that of its XMPP clients to xmppSeq,
// which must not exceed seq. It reports false if there is no such account or event.
func (s *state) movePosition(account string, seq, xmppSeq uint64) bool {
	if seq > s.meta.Seq || get[Staff](s, staffKey(account)) == nil {
		return false
	}

	old := get[position](s, staffKey(account))
	if old != nil {
		seq = max(seq, old.Seq)
		xmppSeq = max(xmppSeq, old.xmpp())
	}

	moved := position{Account: account, Seq: seq, WebLead: seq - xmppSeq}
	if old == nil || *old != moved {
		put(s, &moved)
	}
	return true
}

// AdvanceReadPositions is a batch of AdvanceReadPosition commands. It skips invalid ones.
type AdvanceReadPositions struct{ Positions []AdvanceReadPosition }

func (x *AdvanceReadPositions) apply(s *state) (Result, error) {
	for _, p := range x.Positions {
		s.movePosition(p.Account, p.Seq, p.Seq)
	}
	return Result{}, nil
}
