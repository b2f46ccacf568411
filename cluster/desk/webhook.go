// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// WebhookKind is the type of receiver, which determines the payload format.
type WebhookKind string

// The kinds of webhook.
const (
	WebhookJSON   WebhookKind = "webhook" // signed JSON (Standard Webhooks)
	WebhookTeams  WebhookKind = "teams"
	WebhookSlack  WebhookKind = "slack"
	WebhookNtfy   WebhookKind = "ntfy"
	WebhookMatrix WebhookKind = "matrix"

	WebhookGoogleChat WebhookKind = "googlechat"
)

// WebhookType is the event type of a webhook message. The values are a public API and must not
// change.
type WebhookType string

// The types of message. An alert's type is WebhookAlert, a dot and its kind.
const (
	ChatWaitingType    WebhookType = "chat.waiting"
	ChatMissedType     WebhookType = "chat.missed"
	ChatClosedType     WebhookType = "chat.closed"
	TicketOpenedType   WebhookType = "ticket.opened"
	TicketAnsweredType WebhookType = "ticket.answered"
	TicketClosedType   WebhookType = "ticket.closed"
	HelpRequestedType  WebhookType = "help.requested"
	WebhookAlert       WebhookType = "alarm"
	WebhookTest        WebhookType = "test"

	ChatUnclaimedType WebhookType = WebhookAlert + ".chat-waits"
	ChatUrgentType    WebhookType = WebhookAlert + ".chat-urgent"
	MailAccountType   WebhookType = WebhookAlert + ".mail-account"
	BackupType        WebhookType = WebhookAlert + ".backup"
	NodesType         WebhookType = WebhookAlert + ".nodes"
)

// IsAlert reports whether a message is an alert.
func (t WebhookType) IsAlert() bool { return strings.HasPrefix(string(t), string(WebhookAlert)+".") }

// WebhookTypes lists the types that a webhook can subscribe to. WebhookAlert covers all alerts.
func WebhookTypes() []WebhookType { return append(DefaultWebhookTypes(), HelpRequestedType) }

// DefaultWebhookTypes lists the types that a new webhook starts with. Staff are told where a request
// for help goes, so an admin has to choose HelpRequestedType for a channel that people read.
func DefaultWebhookTypes() []WebhookType {
	return []WebhookType{
		ChatWaitingType, ChatMissedType, ChatClosedType,
		TicketOpenedType, TicketAnsweredType, TicketClosedType,
		WebhookAlert,
	}
}

// Webhook is an external URL that is notified of events.
type Webhook struct {
	ID         string
	Kind       WebhookKind
	Host       string        // host of the URL; the full URL is secret
	Sealed     []byte        // URL and signing secret, sealed with a key derived from the desk key
	Types      []WebhookType // subscribed types
	Department string        `departure:"own"` // "" = all
	Text       bool          // messages include patrons' text
	Configured bool          // defined in the leader's configuration file
	Made       uint64        // seq of its creation; keeps its messages from a later webhook with the same ID
}

func (w *Webhook) table() Table { return "webhook" }
func (w *Webhook) key() key     { return key("").word(w.ID) }

// wants reports whether the webhook subscribes to a type in a department ("" for desk-wide events).
func (w *Webhook) wants(typ WebhookType, department string) bool {
	if typ.IsAlert() {
		typ = WebhookAlert
	}
	return slices.Contains(w.Types, typ) && (w.Department == "" || w.Department == department)
}

// How long delivery is retried. Programs need every event, but stale notifications are useless to
// people.
const (
	programWebhookTTL = 3 * 24 * time.Hour
	chatWebhookTTL    = time.Hour
)

func (w *Webhook) messageTTL() time.Duration {
	if w.Kind == WebhookJSON && !w.Configured {
		return programWebhookTTL
	}
	return chatWebhookTTL
}

// webhookBackoff returns the delay after the nth failed delivery.
func webhookBackoff(n uint64) time.Duration {
	pauses := []time.Duration{
		5 * time.Second, 30 * time.Second,
		2 * time.Minute, 10 * time.Minute, 30 * time.Minute,
		time.Hour, 3 * time.Hour, 6 * time.Hour,
	}
	return pauses[min(max(n, 1), uint64(len(pauses)))-1]
}

// WebhookMessage is a pending delivery. It contains no user text, which is loaded at send time.
type WebhookMessage struct {
	Webhook uint64 // Webhook.Made
	Seq     uint64 // sequence number of its event, and its own ID
	Type    WebhookType
	Of      uint64 // the chat or ticket, whose messages are delivered in order
	Tries   uint64
	Next    Time // earliest time of the next attempt
	Until   Time // when retries stop
}

const webhookMessageTable Table = "webhook-message"

func (m *WebhookMessage) table() Table          { return webhookMessageTable }
func (m *WebhookMessage) key() key              { return key("").num(m.Webhook).num(m.Seq) }
func (m *WebhookMessage) entries() []IndexEntry { return expiry(m.Until) }

// WebhookStatus is the result of a webhook's last delivery attempt.
type WebhookStatus struct {
	ID       string
	At       Time
	Answer   string // one-line summary of the response
	Accepted bool
	Since    Time   // when deliveries began to fail; 0 = the last one succeeded
	Lost     uint64 // number of messages dropped undelivered
	LostAt   Time
	Tested   uint64 // seq of the last test message that was sent
}

// WebhookAccepted is WebhookStatus.Answer after 202 Accepted, with which a Teams workflow responds
// before it runs. It is stored, so it must not change.
const WebhookAccepted = "It was accepted (202), but delivery is not confirmed."

func (x *WebhookStatus) table() Table { return "webhook-status" }
func (x *WebhookStatus) key() key     { return key("").word(x.ID) }

// webhookType returns the webhook type for an event, or "" if it has none.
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
		if e.Value == ValueState && e.To == string(TicketClosed) {
			return TicketClosedType
		}
	case AlertRaised:
		return ChatUnclaimedType
	case UrgencyChanged:
		if e.Value == ValueMarked || (e.Value == HelpCalled && e.Ref != 0) {
			return ChatUrgentType
		}
	case MailAccountProblem:
		return MailAccountType
	case BackupProblem:
		return BackupType
	}
	return ""
}

// isRedundantClose reports whether an event closes a ticket without news for webhooks. Spam either
// arrived as such and was never announced, or MarkSpam reports it with an event of its own.
func (s *state) isRedundantClose(e *Event) bool {
	if e.Kind != TicketChanged || e.Value != ValueState {
		return false
	}
	return e.Ticket == s.reclosing || loadOr(s.tx, &Ticket{Number: e.Ticket}).Spam
}

// MayTriggerWebhooks reports whether an event may have queued a webhook message.
func MayTriggerWebhooks(e *Event) bool {
	mayClose := e.Kind == TicketChanged && (e.Value == ValueMerged || e.Value == ValueSpam)
	return e.Kind == WebhookChanged || e.Kind == HelpRequested || mayClose || webhookType(e) != ""
}

// notifyWebhooks queues messages about an event for the webhooks that want them.
func (s *state) notifyWebhooks(e *Event) {
	typ := webhookType(e)
	if typ == "" || s.silent || s.isForward(e.Ticket) || s.isRedundantClose(e) {
		return
	}
	s.queueForSubscribers(e, typ)
}

// notifyClosed queues ticket.closed for the event, numbered seq, that merged t or marked it as spam. The
// caller omits it if t was closed already, as a quiet ticket always is.
func (s *state) notifyClosed(t *Ticket, seq uint64) {
	s.queueForSubscribers(&Event{Seq: seq, Ticket: t.Number, Department: t.Department}, TicketClosedType)
}

func (s *state) queueForSubscribers(e *Event, typ WebhookType) {
	for _, w := range find[Webhook](s, Range{}) {
		if w.wants(typ, e.Department) {
			s.queueWebhookMessage(w, e, typ)
		}
	}
}

func (s *state) queueWebhookMessage(w *Webhook, e *Event, typ WebhookType) {
	put(s, &WebhookMessage{
		Webhook: w.Made,
		Seq:     e.Seq,
		Type:    typ,
		Of:      max(e.Chat, e.Ticket),
		Next:    s.now,
		Until:   s.now.Add(w.messageTTL()),
	})
}

// Limits of webhooks.
const (
	MaxWebhooks      = 50 // applies separately to added and configured webhooks
	maxWebhookSealed = 4 << 10
)

func (w *Webhook) check(s *state) error {
	kinds := []WebhookKind{WebhookJSON, WebhookTeams, WebhookSlack, WebhookNtfy, WebhookMatrix, WebhookGoogleChat}
	unknownType := func(t WebhookType) bool { return !slices.Contains(WebhookTypes(), t) }

	switch {
	case !validName(w.ID):
		return refuseField(Invalid, FieldID)
	case !slices.Contains(kinds, w.Kind):
		return refuseField(Invalid, "kind")
	case !isPlainText(w.Host, maxNodeAddressLen), len(w.Sealed) == 0, len(w.Sealed) > maxWebhookSealed:
		return refuseField(Invalid, "address")
	case len(w.Types) == 0 || slices.ContainsFunc(w.Types, unknownType):
		return refuseField(Invalid, "types")
	case w.Department != "" && !w.Configured && get[Department](s, departmentKey(w.Department)) == nil:
		return refuseField(NotFound, FieldDepartment)
	}

	return nil
}

// AddWebhook adds a webhook.
type AddWebhook struct{ Webhook Webhook }

func (x *AddWebhook) apply(s *state) (Result, error) {
	w := x.Webhook
	w.Types = slices.Compact(slices.Sorted(slices.Values(w.Types)))
	w.Configured = false
	if err := w.check(s); err != nil {
		return Result{}, err
	}

	all := find[Webhook](s, Range{})
	switch own := slices.DeleteFunc(all, func(o *Webhook) bool { return o.Configured }); {
	case get[Webhook](s, w.key()) != nil:
		return Result{}, refuseField(Exists, FieldID)
	case len(own) >= MaxWebhooks:
		return Result{}, refuseField(Busy, "webhook")
	}
	return s.addWebhook(&w), nil
}

func (s *state) addWebhook(w *Webhook) Result {
	result := s.emit(Event{Kind: WebhookChanged, Staff: s.staffActor(), Value: w.ID})
	w.Made = result.Seq
	put(s, w)
	s.auditChange("webhook " + w.ID)
	return result
}

// RemoveWebhook removes a webhook. Its pending messages are not sent.
type RemoveWebhook struct{ ID string }

func (x *RemoveWebhook) apply(s *state) (Result, error) {
	w := get[Webhook](s, key("").word(x.ID))
	switch {
	case w == nil:
		return Result{}, refuseField(NotFound, "webhook")
	case w.Configured:
		return Result{}, refuseField(NotAllowed, FieldConfigured)
	}
	return s.removeWebhook(w), nil
}

// removeWebhook leaves the webhook's messages to Expire, because there may be many.
func (s *state) removeWebhook(w *Webhook) Result {
	remove(s, w)
	remove(s, &WebhookStatus{ID: w.ID})
	s.auditChange("webhook " + w.ID)
	return s.emit(Event{Kind: WebhookChanged, Staff: s.staffActor(), Value: w.ID})
}

// ConfigureWebhooks replaces the webhooks defined in the leader's configuration file. Those with a
// known ID are left unchanged.
type ConfigureWebhooks struct{ Webhooks []Webhook }

func (x *ConfigureWebhooks) apply(s *state) (Result, error) {
	if len(x.Webhooks) > MaxWebhooks {
		return Result{}, refuseField(Busy, "webhook")
	}

	for _, w := range x.Webhooks {
		w.Configured = true
		if err := w.check(s); err != nil {
			return Result{}, err
		}
	}

	var result Result
	for _, w := range find[Webhook](s, Range{}) {
		if w.Configured && !slices.ContainsFunc(x.Webhooks, func(o Webhook) bool { return o.ID == w.ID }) {
			result = s.removeWebhook(w)
		}
	}

	for _, w := range x.Webhooks {
		w.Configured = true
		if get[Webhook](s, w.key()) == nil {
			result = s.addWebhook(&w)
		}
	}
	return result, nil
}

// SendTestWebhook sends a test message to a webhook, without retries. The result is in WebhookStatus.
type SendTestWebhook struct{ ID string }

func (x *SendTestWebhook) apply(s *state) (Result, error) {
	w := get[Webhook](s, key("").word(x.ID))
	if w == nil {
		return Result{}, refuseField(NotFound, "webhook")
	}

	e := Event{Kind: WebhookChanged, Staff: s.staffActor(), Value: w.ID}
	result := s.emit(e)
	e.Seq = result.Seq
	s.queueWebhookMessage(w, &e, WebhookTest)
	return result, nil
}

// ReportWebhook records the result of a delivery attempt by the leader of Raft term Term. Skipped
// means that the message was irrelevant, such as one about a practice chat, and was not sent.
type ReportWebhook struct {
	Webhook  uint64 // WebhookMessage.Webhook and Seq
	Seq      uint64
	Term     uint64
	Answer   string
	Accepted bool
	Skipped  bool
}

func (x *ReportWebhook) apply(s *state) (Result, error) {
	if x.Term != s.env.Term {
		return Result{}, refuseField(Conflict, FieldTerm)
	}
	if err := checkShort(x.Answer, "answer", maxMailErrorLen); err != nil {
		return Result{}, err
	}

	m := get[WebhookMessage](s, (&WebhookMessage{Webhook: x.Webhook, Seq: x.Seq}).key())
	if m == nil {
		return Result{}, refuseField(NotFound, "message")
	}
	if x.Skipped {
		remove(s, m)
		return Result{}, nil
	}

	status := s.webhookStatus(m.Webhook)
	if status != nil {
		status.At = s.now
		status.Answer = x.Answer
		status.Accepted = x.Accepted
		if x.Accepted {
			status.Since = 0
		} else if status.Since == 0 {
			status.Since = s.now
		}

		if m.Type == WebhookTest {
			status.Tested = m.Seq
		}
		put(s, status)
	}

	if x.Accepted || m.Type == WebhookTest {
		remove(s, m)
		return Result{}, nil
	}

	m.Tries++
	m.Next = s.now.Add(webhookBackoff(m.Tries))
	if m.Next >= m.Until {
		s.dropWebhookMessage(m)
		return Result{}, nil
	}

	put(s, m)
	return Result{}, nil
}

// webhookStatus returns the status of the webhook with this Webhook.Made, or nil if it was removed.
func (s *state) webhookStatus(made uint64) *WebhookStatus {
	for _, w := range find[Webhook](s, Range{}) {
		if w.Made == made {
			return loadOr(s.tx, &WebhookStatus{ID: w.ID})
		}
	}
	return nil
}

// dropWebhookMessage drops an undelivered message and counts it in WebhookStatus.Lost.
func (s *state) dropWebhookMessage(m *WebhookMessage) {
	remove(s, m)
	if x := s.webhookStatus(m.Webhook); x != nil && m.Type != WebhookTest {
		x.Lost++
		x.LostAt = s.now
		put(s, x)
	}
}

// WebhookView is a webhook with its delivery status.
type WebhookView struct {
	Webhook
	Status  WebhookStatus
	Waiting int  // pending messages, at most webhookLookahead
	Testing bool // one of them is a test, which goes first
}

// webhookLookahead limits how many pending messages are examined. A longer backlog means that the
// receiver is failing in general, not rejecting one message.
const webhookLookahead = 200

// Webhooks lists the webhooks by ID. It requires ManageDesk.
func (r Reader) Webhooks() (out []WebhookView) {
	for _, w := range scanAuthorized[Webhook](r, ManageDesk, Range{}) {
		out = append(out, r.viewWebhook(w))
	}
	return out
}

// Webhook returns one webhook. It requires ManageDesk.
func (r Reader) Webhook(id string) (WebhookView, error) {
	w, err := readOneAuthorized[Webhook](r, ManageDesk, key("").word(id), "webhook")
	if err != nil {
		return WebhookView{}, err
	}
	return r.viewWebhook(w), nil
}

func (r Reader) viewWebhook(w *Webhook) WebhookView {
	v := WebhookView{Webhook: *w, Status: *loadOr(r.src, &WebhookStatus{ID: w.ID})}
	for range r.src.Scan(webhookMessageTable, Range{Prefix: string(key("").num(w.Made)), Limit: webhookLookahead}) {
		v.Waiting++
	}
	v.Testing = v.Waiting > 0 && r.webhookTest(w) != nil
	return v
}

// webhookTest returns a webhook's pending test message, or nil. Tests are interactive, so it
// searches only the newest messages.
func (r Reader) webhookTest(w *Webhook) *WebhookMessage {
	newest := scan[WebhookMessage](r.src, Range{Prefix: string(key("").num(w.Made)), Desc: true, Limit: 20})
	if i := slices.IndexFunc(newest, func(m *WebhookMessage) bool { return m.Type == WebhookTest }); i >= 0 {
		return newest[i]
	}
	return nil
}

// WebhookMessage returns a webhook's next due message and its event. If none is due, it returns the
// time of the next attempt, or 0 if nothing is pending. A message in backoff blocks only later ones
// about the same chat or ticket, and so does one in inFlight, which is itself skipped. Nodes only.
func (r Reader) WebhookMessage(
	w *Webhook, now Time, inFlight []*WebhookMessage,
) (due *WebhookMessage, event *Event, next Time, err error) {
	if err := r.authorize(NodeOperations, AccessObject{}); err != nil {
		return nil, nil, 0, err
	}

	sending := map[uint64]bool{} // by Seq
	blocked := map[uint64]bool{} // by chat or ticket
	for _, m := range inFlight {
		sending[m.Seq] = true
		blocked[m.Of] = true
	}

	if test := r.webhookTest(w); test != nil && !sending[test.Seq] {
		event, err = readOne[Event](r, (&Event{Seq: test.Seq}).key(), "event")
		return test, event, 0, err
	}

	waiting := scan[WebhookMessage](r.src, Range{Prefix: string(key("").num(w.Made)), Limit: webhookLookahead})
	for _, m := range waiting {
		if sending[m.Seq] || (m.Of != 0 && blocked[m.Of]) {
			continue
		}

		if m.Next > now {
			blocked[m.Of] = true
			if next == 0 || m.Next < next {
				next = m.Next
			}
			continue
		}

		event, err = readOne[Event](r, (&Event{Seq: m.Seq}).key(), "event")
		return m, event, 0, err
	}

	return nil, nil, next, nil
}

// NewWebhook is the user input for creating a webhook.
type NewWebhook struct {
	ID          string // "" = derived from the URL
	Kind        WebhookKind
	URL         string
	Room, Token string // Matrix only
	Types       []WebhookType
	Department  string
	Text        bool
}
