// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// WebhookKind says who reads what a webhook gets.
type WebhookKind string

// The kinds of webhook.
const (
	WebhookProgram WebhookKind = "webhook" // a program, which gets signed JSON (Standard Webhooks)
	WebhookTeams   WebhookKind = "teams"
	WebhookSlack   WebhookKind = "slack"
	WebhookNtfy    WebhookKind = "ntfy"
	WebhookMatrix  WebhookKind = "matrix"
)

// WebhookType says what a message to a webhook is about. Programs read it, so the words stay.
type WebhookType string

// The types of message. An alarm's type is WebhookAlarm, a dot and its kind.
const (
	ChatWaitingType    WebhookType = "chat.waiting"
	ChatMissedType     WebhookType = "chat.missed"
	ChatClosedType     WebhookType = "chat.closed"
	TicketOpenedType   WebhookType = "ticket.opened"
	TicketAnsweredType WebhookType = "ticket.answered"
	TicketClosedType   WebhookType = "ticket.closed"
	WebhookAlarm       WebhookType = "alarm"
	WebhookTest        WebhookType = "test"

	ChatUnclaimedType WebhookType = WebhookAlarm + ".chat-waits"
	ChatUrgentType    WebhookType = WebhookAlarm + ".chat-urgent"
	MailAccountType   WebhookType = WebhookAlarm + ".mail-account"
	BackupType        WebhookType = WebhookAlarm + ".backup"
	NodesType         WebhookType = WebhookAlarm + ".nodes"
)

// IsAlarm reports whether a message is an alarm.
func (t WebhookType) IsAlarm() bool { return strings.HasPrefix(string(t), string(WebhookAlarm)+".") }

// WebhookTypes lists what a webhook can be told of. WebhookAlarm stands for all alarms.
func WebhookTypes() []WebhookType {
	return []WebhookType{ChatWaitingType, ChatMissedType, ChatClosedType, TicketOpenedType, TicketAnsweredType, TicketClosedType, WebhookAlarm}
}

// Webhook is an address outside the desk that is told what happens here.
type Webhook struct {
	ID         string
	Kind       WebhookKind
	Host       string        // of its address, which itself is a secret
	Sealed     []byte        // the address and the secret that signs messages, sealed with a key made of the desk's
	Types      []WebhookType // what it is told of
	Department string        // "" = all
	Text       bool          // messages quote patrons
	Configured bool          // it comes from the configuration of the node that leads
	Made       uint64        // seq of the event that made it: its messages don't go to a later one with the same ID
}

func (w *Webhook) table() Table { return "webhook" }
func (w *Webhook) key() key     { return key("").word(w.ID) }

// wants reports whether a webhook is told of something in a department; "" = of the whole desk.
func (w *Webhook) wants(what WebhookType, department string) bool {
	if what.IsAlarm() {
		what = WebhookAlarm
	}
	return slices.Contains(w.Types, what) && (w.Department == "" || w.Department == department)
}

// How long a message is tried again: people have no use for old news, programs keep count.
const (
	webhookProgramLife = 3 * 24 * time.Hour
	webhookPeopleLife  = time.Hour
)

func (w *Webhook) messageLife() time.Duration {
	if w.Kind == WebhookProgram && !w.Configured {
		return webhookProgramLife
	}
	return webhookPeopleLife
}

// webhookPause returns how long a message rests after it wasn't taken for the nth time.
func webhookPause(n uint64) time.Duration {
	pauses := []time.Duration{5 * time.Second, 30 * time.Second, 2 * time.Minute, 10 * time.Minute, 30 * time.Minute, time.Hour, 3 * time.Hour, 6 * time.Hour}
	return pauses[min(max(n, 1), uint64(len(pauses)))-1]
}

// WebhookMessage is a message that a webhook hasn't taken yet. It contains nobody's words: they are read when it is sent.
type WebhookMessage struct {
	Webhook uint64 // Webhook.Made
	Seq     uint64 // of the event that it tells of, and its own ID
	Type    WebhookType
	Of      uint64 // the chat or ticket; its messages are taken in order
	Tries   uint64
	Next    Time // not before
	Until   Time // then the desk gives up
}

const webhookMessageTable Table = "webhook-message"

func (m *WebhookMessage) table() Table     { return webhookMessageTable }
func (m *WebhookMessage) key() key         { return key("").num(m.Webhook).num(m.Seq) }
func (m *WebhookMessage) entries() []Entry { return expiry(m.Until) }

// WebhookStatus is what a webhook last answered.
type WebhookStatus struct {
	ID     string
	At     Time
	Answer string // in one line
	Taken  bool
	Since  Time   // since when it has taken nothing; 0 = the last message was taken
	Lost   uint64 // messages that the desk has given up
	LostAt Time
	Tested uint64 // seq of the last test message that was sent
}

func (x *WebhookStatus) table() Table { return "webhook-status" }
func (x *WebhookStatus) key() key     { return key("").word(x.ID) }

// webhookType returns what webhooks are told of an event; "" = nothing.
func webhookType(e *Event) WebhookType {
	switch e.Kind {
	case ChatOpened, ChatReleased, ChatTransferred:
		return ChatWaitingType
	case ChatMissed:
		return ChatMissedType
	case ChatClosed:
		return ChatClosedType
	case TicketOpened:
		return TicketOpenedType
	case EntryAdded:
		if e.Staff != "" && e.N == 0 && e.Value == string(EntryPublic) {
			return TicketAnsweredType
		}
	case TicketChanged:
		if e.Value == "state" && e.To == string(TicketClosed) {
			return TicketClosedType
		}
	case AlarmRaised:
		return ChatUnclaimedType
	case UrgencyChanged:
		if e.Value == "marked" || e.Value == HelpCalled && e.Ref != 0 {
			return ChatUrgentType
		}
	case MailAccountProblem:
		return MailAccountType
	case BackupProblem:
		return BackupType
	}
	return ""
}

// TellsWebhooks reports whether webhooks may have something to be told because of an event.
func TellsWebhooks(e *Event) bool { return e.Kind == WebhookChanged || webhookType(e) != "" }

// tellWebhooks queues messages about an event for the webhooks that want them.
func (s *state) tellWebhooks(e *Event) {
	what := webhookType(e)
	if what == "" || s.meta.Level < level4 {
		return
	}
	for _, w := range find[Webhook](s, Range{}) {
		if w.wants(what, e.Department) {
			s.queueMessage(w, e, what)
		}
	}
}

func (s *state) queueMessage(w *Webhook, e *Event, what WebhookType) {
	put(s, &WebhookMessage{Webhook: w.Made, Seq: e.Seq, Type: what, Of: max(e.Chat, e.Ticket), Next: s.now, Until: s.now.Add(w.messageLife())})
}

// Limits of webhooks.
const (
	MaxWebhooks      = 50 // of those that admins add; as many can come from the configuration
	maxWebhookSealed = 4 << 10
)

func (w *Webhook) check(s *state) error {
	kinds := []WebhookKind{WebhookProgram, WebhookTeams, WebhookSlack, WebhookNtfy, WebhookMatrix}
	switch {
	case !name(w.ID):
		return refuseField(Invalid, "id")
	case !slices.Contains(kinds, w.Kind):
		return refuseField(Invalid, "kind")
	case !plain(w.Host, maxAddress), len(w.Sealed) == 0, len(w.Sealed) > maxWebhookSealed:
		return refuseField(Invalid, "address")
	case len(w.Types) == 0 || slices.ContainsFunc(w.Types, func(t WebhookType) bool { return !slices.Contains(WebhookTypes(), t) }):
		return refuseField(Invalid, "types")
	case w.Department != "" && !w.Configured && get[Department](s, departmentKey(w.Department)) == nil:
		return refuseField(NotFound, "department")
	}
	return nil
}

// AddWebhook adds a webhook.
type AddWebhook struct{ Webhook Webhook }

func (x *AddWebhook) apply(s *state) (Reply, error) {
	w := x.Webhook
	w.Types, w.Configured = slices.Compact(slices.Sorted(slices.Values(w.Types))), false
	if err := w.check(s); err != nil {
		return Reply{}, err
	}
	all := find[Webhook](s, Range{})
	switch own := slices.DeleteFunc(all, func(o *Webhook) bool { return o.Configured }); {
	case get[Webhook](s, w.key()) != nil:
		return Reply{}, refuseField(Exists, "id")
	case len(own) >= MaxWebhooks:
		return Reply{}, refuseField(Busy, "webhook")
	}
	return s.addWebhook(&w), nil
}

func (s *state) addWebhook(w *Webhook) Reply {
	reply := s.emit(Event{Kind: WebhookChanged, Staff: s.staffActor(), Value: w.ID})
	w.Made = reply.Seq
	put(s, w)
	s.auditNew("webhook " + w.ID)
	return reply
}

// RemoveWebhook removes a webhook. What it hasn't taken yet isn't sent any more.
type RemoveWebhook struct{ ID string }

func (x *RemoveWebhook) apply(s *state) (Reply, error) {
	w := get[Webhook](s, key("").word(x.ID))
	switch {
	case w == nil:
		return Reply{}, refuseField(NotFound, "webhook")
	case w.Configured:
		return Reply{}, refuseField(NotAllowed, "configured")
	}
	return s.removeWebhook(w), nil
}

// removeWebhook leaves the webhook's messages to Expire, because there may be many.
func (s *state) removeWebhook(w *Webhook) Reply {
	remove(s, w)
	remove(s, &WebhookStatus{ID: w.ID})
	s.auditNew("webhook " + w.ID)
	return s.emit(Event{Kind: WebhookChanged, Staff: s.staffActor(), Value: w.ID})
}

// ConfigureWebhooks replaces the webhooks that come from the configuration of the node that leads. Those with a known ID stay as they are.
type ConfigureWebhooks struct{ Webhooks []Webhook }

func (x *ConfigureWebhooks) apply(s *state) (Reply, error) {
	if len(x.Webhooks) > MaxWebhooks {
		return Reply{}, refuseField(Busy, "webhook")
	}
	for _, w := range x.Webhooks {
		w.Configured = true
		if err := w.check(s); err != nil {
			return Reply{}, err
		}
	}
	var reply Reply
	for _, w := range find[Webhook](s, Range{}) {
		if w.Configured && !slices.ContainsFunc(x.Webhooks, func(o Webhook) bool { return o.ID == w.ID }) {
			reply = s.removeWebhook(w)
		}
	}
	for _, w := range x.Webhooks {
		if w.Configured = true; get[Webhook](s, w.key()) == nil {
			reply = s.addWebhook(&w)
		}
	}
	return reply, nil
}

// TryWebhook sends a test message to a webhook, once. WebhookStatus has the answer.
type TryWebhook struct{ ID string }

func (x *TryWebhook) apply(s *state) (Reply, error) {
	w := get[Webhook](s, key("").word(x.ID))
	if w == nil {
		return Reply{}, refuseField(NotFound, "webhook")
	}
	e := Event{Kind: WebhookChanged, Staff: s.staffActor(), Value: w.ID}
	reply := s.emit(e)
	e.Seq = reply.Seq
	s.queueMessage(w, &e, WebhookTest)
	return reply, nil
}

// ReportWebhook records what a webhook answered to a message, as the leader of Term found. Skipped is a message that turned out to be about
// nothing, such as a chat with a pretend patron: it was never sent.
type ReportWebhook struct {
	Webhook uint64 // WebhookMessage.Webhook and Seq
	Seq     uint64
	Term    uint64
	Answer  string
	Taken   bool
	Skipped bool
}

func (x *ReportWebhook) apply(s *state) (Reply, error) {
	if x.Term != s.env.Term {
		return Reply{}, refuseField(Conflict, "term")
	}
	if err := checkShort(x.Answer, "answer", maxWhy); err != nil {
		return Reply{}, err
	}
	m := get[WebhookMessage](s, (&WebhookMessage{Webhook: x.Webhook, Seq: x.Seq}).key())
	if m == nil {
		return Reply{}, refuseField(NotFound, "message")
	}
	if x.Skipped {
		remove(s, m)
		return Reply{}, nil
	}
	status := s.webhookStatus(m.Webhook)
	if status != nil {
		status.At, status.Answer, status.Taken = s.now, x.Answer, x.Taken
		if x.Taken {
			status.Since = 0
		} else if status.Since == 0 {
			status.Since = s.now
		}
		if m.Type == WebhookTest {
			status.Tested = m.Seq
		}
		put(s, status)
	}
	if x.Taken || m.Type == WebhookTest {
		remove(s, m)
		return Reply{}, nil
	}
	m.Tries++
	if m.Next = s.now.Add(webhookPause(m.Tries)); m.Next >= m.Until {
		s.loseMessage(m)
		return Reply{}, nil
	}
	put(s, m)
	return Reply{}, nil
}

// webhookStatus returns the status of the webhook that was made at a seq; nil if it is gone.
func (s *state) webhookStatus(made uint64) *WebhookStatus {
	for _, w := range find[Webhook](s, Range{}) {
		if w.Made == made {
			return loadOr(s.tx, &WebhookStatus{ID: w.ID})
		}
	}
	return nil
}

// loseMessage gives up a message, and counts it for those who manage the desk.
func (s *state) loseMessage(m *WebhookMessage) {
	remove(s, m)
	if x := s.webhookStatus(m.Webhook); x != nil && m.Type != WebhookTest {
		x.Lost++
		x.LostAt = s.now
		put(s, x)
	}
}

// WebhookView is a webhook with what is known of it.
type WebhookView struct {
	Webhook
	Status  WebhookStatus
	Waiting int  // messages that it hasn't taken, at most webhookAhead
	Testing bool // one of them is a test, which goes first
}

// webhookAhead is how many of a webhook's messages are looked at. If so many are waiting, it isn't a single one that it refuses.
const webhookAhead = 200

// Webhooks lists the webhooks by ID. Those who manage the desk only.
func (r Reader) Webhooks() (out []WebhookView) {
	for _, w := range scanFor[Webhook](r, ManageDesk, Range{}) {
		out = append(out, r.viewWebhook(w))
	}
	return out
}

// Webhook returns one webhook. Those who manage the desk only.
func (r Reader) Webhook(id string) (WebhookView, error) {
	w, err := oneFor[Webhook](r, ManageDesk, key("").word(id), "webhook")
	if err != nil {
		return WebhookView{}, err
	}
	return r.viewWebhook(w), nil
}

func (r Reader) viewWebhook(w *Webhook) WebhookView {
	v := WebhookView{Webhook: *w, Status: *loadOr(r.src, &WebhookStatus{ID: w.ID})}
	for range r.src.Scan(webhookMessageTable, Range{Prefix: string(key("").num(w.Made)), Limit: webhookAhead}) {
		v.Waiting++
	}
	v.Testing = v.Waiting > 0 && r.webhookTest(w) != nil
	return v
}

// webhookTest returns the test message that waits for a webhook; nil if there is none. Somebody waits for the answer, so it is among the newest.
func (r Reader) webhookTest(w *Webhook) *WebhookMessage {
	newest := scan[WebhookMessage](r.src, Range{Prefix: string(key("").num(w.Made)), Desc: true, Limit: 20})
	if i := slices.IndexFunc(newest, func(m *WebhookMessage) bool { return m.Type == WebhookTest }); i >= 0 {
		return newest[i]
	}
	return nil
}

// WebhookMessage returns the message that a webhook should get next, with its event; nil if none is due. Then it returns when the next one
// will be; 0 = none waits. A message that has to wait holds up the later ones about the same chat or ticket, and no others. Nodes only.
func (r Reader) WebhookMessage(w *Webhook, now Time) (due *WebhookMessage, of *Event, next Time, err error) {
	if err := r.can(RunNode, Object{}); err != nil {
		return nil, nil, 0, err
	}
	if test := r.webhookTest(w); test != nil {
		of, err = one[Event](r, (&Event{Seq: test.Seq}).key(), "event")
		return test, of, 0, err
	}
	waiting := scan[WebhookMessage](r.src, Range{Prefix: string(key("").num(w.Made)), Limit: webhookAhead})
	held := map[uint64]bool{}
	for _, m := range waiting {
		if m.Of != 0 && held[m.Of] {
			continue
		}
		if m.Next > now {
			held[m.Of] = true
			if next == 0 || m.Next < next {
				next = m.Next
			}
			continue
		}
		of, err = one[Event](r, (&Event{Seq: m.Seq}).key(), "event")
		return m, of, 0, err
	}
	return nil, nil, next, nil
}

// NewWebhook is a webhook as somebody types it.
type NewWebhook struct {
	ID          string // "" = made of its address
	Kind        WebhookKind
	URL         string
	Room, Token string // of Matrix
	Types       []WebhookType
	Department  string
	Text        bool
}
