// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"reflect"
	"slices"
	"time"
)

// state is the context of one Apply: the transaction, the counters, and an undo log in case the
// command is rejected.
type state struct {
	tx       Tx
	guard    guardedTx // see applyOrRecover
	env      Envelope
	now      Time
	meta     *meta
	timeouts *timeoutTable

	tickets       map[uint64]*Ticket       // see loadTicket
	movedChats    []uint64                 // chats whose wait needs updating; see chat_waiting_move.go
	answeredChats []uint64                 // see reviewLateAnswers
	leavers       []string                 // accounts whose shift ends with this command; see endWrapUps
	changed       []AuditEntry             // see flushAuditChanges
	changes       map[string][]AuditChange // by AuditEntry.Of; see trackAuditFields
	events        []Event
	undoLog       []func()

	cardMasked bool   // see Result.CardMasked
	silent     bool   // see silently
	migrating  bool   // a step of Migrate is running, not a command
	reclosing  uint64 // a ticket that webhooks already know as closed; see UnmergeTicket

	preview    *previewBuilder // nil except in Reader.PreviewRedaction
	movedFiles []string        // see trackDraftFiles

	ticketChanges []ticketChange // see updateQueues
	queuePolicy   queuePolicy
	pendingUndos  []pendingUndo // see beginChange
	uncovered     []uint64      // see skipCover
	snoozeEnded   Time          // see Result.SnoozeEnded
}

// meta holds the desk's counters. It is the only record that isn't part of the set hash, which it
// contains.
type meta struct {
	Seq     uint64 // last event
	Number  uint64 // last chat or ticket
	Message uint64 // last message between staff
	Epoch   uint64
	Sum     setHash
	Mark    uint64  // number of digest checks
	MarkSum setHash // the digest at the last check
	Last    Time    // time of the last command
	Mail    uint64  // last MailOut
	Level   uint64  // feature level

	AuditGone uint64 `since:"4"` // number of audit entries removed by retention

	AlwaysMaskedNames bool `since:"8"` // see Reader.AlwaysMaskedNames

	ReadMarkersSince uint64 `since:"9"` // see Reader.ReadMarkersSince

	DeletedFAQ uint64 `since:"16"` // last DeletedFAQ.ID
}

const metaTable Table = "meta"

func (m *meta) table() Table { return metaTable }
func (m *meta) key() key     { return "desk" }

func loadMeta(src ReadTx) *meta {
	return loadOr(src, &meta{Epoch: 1})
}

// CurrentCursor returns the seq of the last event and the desk's epoch.
func CurrentCursor(src ReadTx) Cursor {
	m := loadMeta(src)
	return Cursor{Epoch: m.Epoch, Seq: m.Seq}
}

// LastStamp returns the time of the last command applied. A new leader must not stamp commands earlier,
// except after a JumpTime.
func LastStamp(src ReadTx) Time {
	return loadMeta(src).Last
}

func (s *state) finish() {
	s.meta.Last = max(s.meta.Last, s.now)
	s.tx.Put(metaTable, string(s.meta.key()), encode(nil, s.meta), nil, nil)
}

// get reads a record, which the caller may change and put; nil if there is none.
func get[T any, P recordPointer[T]](s *state, k key) P {
	return load[T, P](s.tx, k)
}

// find reads the records of a range.
func find[T any, P recordPointer[T]](s *state, r Range) []P {
	return scan[T, P](s.tx, r)
}

// put stores a record, updates the set hash, and records how to undo the write.
func put(s *state, r record) {
	dropLater(r, s.meta.Level)
	if t, ok := r.(*Ticket); ok {
		s.markIfNotErased(t)
		s.shareTicket(t)
		s.trackTicket(t.Number)
	}

	t := r.table()
	k := string(r.key())
	old, exists := s.tx.Get(t, k)
	if !exists {
		add(s, r)
		return
	}

	data := encode(nil, r)
	if string(old) == string(data) {
		return
	}

	previous := newRecordLike(r)
	if !decodeCached(s.tx, key(k), old, previous) {
		return
	}

	s.trackLateAddition(previous, r)
	s.trackDraftFiles(previous, r)
	s.trackAuditFields(previous, false)
	s.trackAuditFields(r, true)
	s.overwrite(t, k, slices.Clone(old), data, indexEntries(previous), indexEntries(r))
}

// overwrite replaces a record's encoding and index rows, without put's hooks. It retains old.
func (s *state) overwrite(t Table, k string, old, data []byte, before, after []IndexEntry) {
	drop := withoutEntries(before, after)
	fresh := withoutEntries(after, before)

	s.meta.Sum.subtract(rowHash(t, k, old))
	s.meta.Sum.add(rowHash(t, k, data))
	s.tx.Put(t, k, data, drop, fresh)
	s.undoLog = append(s.undoLog, func() { s.tx.Put(t, k, old, fresh, drop) })
}

// add is like put for a key that is known to be new, and skips the lookup.
func add(s *state, r record) {
	dropLater(r, s.meta.Level)
	t := r.table()
	k := string(r.key())
	s.trackDraftFiles(nil, r)
	s.trackAuditFields(r, true)
	data := encode(nil, r)
	entries := indexEntries(r)

	s.meta.Sum.add(rowHash(t, k, data))
	s.tx.Put(t, k, data, nil, entries)
	s.undoLog = append(s.undoLog, func() { s.tx.Delete(t, k, entries) })
}

// remove deletes a record if it exists.
func remove(s *state, r record) {
	t := r.table()
	k := string(r.key())
	old, exists := s.tx.Get(t, k)
	if !exists {
		return
	}

	previous := newRecordLike(r)
	if !decodeRecord(s.tx, old, previous) {
		return
	}

	s.trackDraftFiles(previous, nil)
	s.trackAuditFields(previous, false)
	old = slices.Clone(old)
	s.meta.Sum.subtract(rowHash(t, k, old))
	s.tx.Delete(t, k, indexEntries(previous))
	s.undoLog = append(s.undoLog, func() { s.tx.Put(t, k, old, nil, indexEntries(previous)) })
}

// newRecordLike returns an empty record of the same type as r. Using reflection here keeps put and
// remove from being generic, which would compile them once for each record type.
func newRecordLike(r record) record {
	return reflect.New(reflect.TypeOf(r).Elem()).Interface().(record)
}

// exceedsLimit reports whether r is new and prefix already has limit records.
func exceedsLimit[T any, P recordPointer[T]](s *state, r P, prefix key, limit int) bool {
	return get[T, P](s, r.key()) == nil && len(find[T, P](s, Range{Prefix: string(prefix), Limit: limit})) == limit
}

// putOrRemove stores r if wanted is true, and otherwise deletes it.
func putOrRemove(s *state, r record, wanted bool) {
	if wanted {
		put(s, r)
	} else {
		remove(s, r)
	}
}

// removeAll deletes the records of a range, and returns how many there were.
func removeAll[T any, P recordPointer[T]](s *state, r Range) int {
	found := find[T, P](s, r)
	for _, x := range found {
		remove(s, x)
	}
	return len(found)
}

// undo reverts everything that the command has written, newest first, including events and numbers.
func (s *state) undo() {
	s.guard.unfinished++
	for _, rewind := range slices.Backward(s.undoLog) {
		rewind()
	}

	s.undoLog = nil
	s.events = nil
	s.meta = loadMeta(s.tx) // only finish stores it
	s.guard.unfinished--
}

// emit appends an event to the history and returns a result with its sequence number. Commands
// return the result of their main effect, and discard those of side effects such as ringing the next
// chat.
func (s *state) emit(e Event) Result {
	s.meta.Seq++
	e.Seq = s.meta.Seq
	e.At = s.now
	add(s, &e)
	s.events = append(s.events, e)
	s.notifyWebhooks(&e)
	s.expectWake(&e)
	return Result{Seq: e.Seq}
}

// emitTo emits an event to a member of staff.
func (s *state) emitTo(account string, e Event) Result {
	e.Audience = toStaff(account)
	return s.emit(e)
}

// toStaff returns an audience of some accounts.
func toStaff(accounts ...string) Audience { return Audience{Staff: accounts} }

// keyRecord stores a command's result under its idempotency key.
type keyRecord struct {
	Key     IdempotencyKey
	Payload []byte // sha-256 of the command
	Reply   Result
	Refusal Error // Code "" = accepted
	Expires Time  // 0 = removed with its chat
}

const keyTable Table = "key"

// keyTTL is how long idempotency keys are kept, except those of patrons.
const keyTTL = 24 * time.Hour

func keyOf(k IdempotencyKey) key           { return key("").word(k.Kind).word(k.Principal).word(k.ID) }
func (k *keyRecord) table() Table          { return keyTable }
func (k *keyRecord) key() key              { return keyOf(k.Key) }
func (k *keyRecord) entries() []IndexEntry { return expiry(k.Expires) }

func expiry(t Time) []IndexEntry {
	if t == 0 {
		return nil
	}
	return []IndexEntry{{byExpiry, string(key("").num(uint64(t)))}}
}

// recordedResult returns the stored result if the command's idempotency key was used before.
func (s *state) recordedResult() (Result, error, bool) {
	k := s.env.Key
	if k == (IdempotencyKey{}) {
		return Result{}, nil, false
	}
	if !validKey(k) {
		return Result{}, refuseField(Invalid, FieldKey), true
	}

	r := get[keyRecord](s, keyOf(k))
	if r == nil {
		return Result{}, nil, false
	}
	if string(r.Payload) != string(payloadHash(s.env)) {
		return Result{}, refuseField(Conflict, FieldKey), true
	}

	result := r.Reply
	result.Replayed = true
	if r.Refusal.Code != "" {
		return result, &r.Refusal, true
	}
	return result, nil, true
}

// recordResult stores the command's result under its idempotency key.
func (s *state) recordResult(result Result, err error) {
	if s.env.Key == (IdempotencyKey{}) {
		return
	}

	r := &keyRecord{Key: s.env.Key, Payload: payloadHash(s.env), Reply: result}
	if refusal, ok := err.(*Error); ok {
		r.Refusal = *refusal
	} else if err != nil {
		s.tx.Fail(err)
		return
	}

	// A patron's key is removed with its chat instead of expiring.
	if s.env.Key.Kind != KeyPatron || r.Reply.Chat == 0 {
		r.Expires = s.now.Add(keyTTL)
	}
	put(s, r)
}

// The kinds of idempotency key.
const (
	KeyPatron  = "patron"  // principal: the chat's token hash; kept as long as the chat
	KeyStanza  = "stanza"  // principal: the stream management ID, which is the session ID; id: StanzaID
	KeySession = "session" // principal: the session; id: a number from its node, also for opening the session
	KeyWeb     = "web"     // principal: the staff web session
	KeyAdmin   = "admin"   // principal: one invocation of the CLI
)

func validKey(k IdempotencyKey) bool {
	return isPlainText(k.Kind, 16) && isPlainText(k.Principal, 128) && isPlainText(k.ID, 64)
}

// sessionOver reports whether the command is a stanza of a session that has ended. A client that
// resumed the session was told how many stanzas were handled (XEP-0198 §5) and resends the rest, so
// accepting a late one would duplicate it.
func (s *state) sessionOver() bool {
	if s.env.Key.Kind != KeyStanza {
		return false
	}
	o := get[Session](s, key("").word(s.env.Key.Principal))
	return o != nil && o.Ended != 0
}

// rerouted is a command with fields that the proposing node fills in. asSent returns it without
// them, as its sender sent it.
type rerouted interface{ asSent() Command }

// payloadHash returns the hash of what the sender asked for, which doesn't depend on the node that
// proposed it.
func payloadHash(env Envelope) []byte {
	sent := env.Command
	if r, ok := sent.(rerouted); ok {
		sent = r.asSent()
	}

	h := sha256.New()
	h.Write([]byte{byte(env.Actor.Kind)})
	h.Write([]byte(env.Actor.ID))
	h.Write([]byte{0})
	h.Write(encodeFirst(make([]byte, 0, 256), &encodedCommand{sent}))
	return h.Sum(nil)
}
