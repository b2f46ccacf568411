// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"context"
	"io"
	"iter"
)

// ActorKind is the kind of an actor.
type ActorKind uint8

// The kinds of actor.
const (
	NoActor    ActorKind = iota // anonymous; can read only public data
	PatronKind                  // a patron; ID is the hex SHA-256 of the chat's token
	StaffKind                   // a member of staff; ID is the account (localpart)
	NodeKind                    // a desk node itself: sessions, timers, digests; ID is the node's id
	AdminKind                   // an administrator at a node's local socket; ID is the system user
	APIKeyKind                  // another system; see APIKey.Actor
)

// Actor identifies the sender of a command or query.
type Actor struct {
	Kind    ActorKind
	ID      string
	Session string // staff only: the session in which they act
}

// PatronActor returns the patron with a token.
func PatronActor(tokenHash string) Actor { return Actor{Kind: PatronKind, ID: tokenHash} }

// StaffActor returns a member of staff who acts in one of their sessions.
func StaffActor(account, session string) Actor {
	return Actor{Kind: StaffKind, ID: account, Session: session}
}

// NodeActor returns a node as an actor.
func NodeActor(id string) Actor { return Actor{Kind: NodeKind, ID: id} }

// IdempotencyKey makes a command idempotent: repeating the same key and command gives the same answer on any
// node, even after a failover. The same key with another command is a Conflict (Field "key").
// Commands with the zero IdempotencyKey aren't recorded.
type IdempotencyKey struct {
	Kind      string // "patron", "stanza", "web", "mail", "admin"
	Principal string `departure:"history"` // token hash; stream-management id; web session; mailbox group; admin run
	ID        string // the sender's own id, at most 64 bytes; for stanzas StanzaID(n)
}

// Request is a proposed change.
type Request struct {
	Actor   Actor
	Key     IdempotencyKey
	Command Command
}

// Blobs stores files on the desk's nodes, under the SHA-256 of their content in hexadecimal.
type Blobs interface {
	// Put stores a file and returns when a majority of the nodes has it. If it has more than limit
	// bytes, the refusal is Invalid (Field "size").
	Put(ctx context.Context, r io.Reader, limit int64) (hash string, size int64, err error)
	// Open opens a file, whichever node has it, and returns its size.
	Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error)
}

// Envelope is a request in the log, stamped with the leader's time.
type Envelope struct {
	Request
	Stamp Time
	Term  uint64 // the raft term of the log entry, filled in at Apply
}

// Result is the outcome of an accepted command. It encodes to at most 1 KiB and never contains a
// secret.
type Result struct {
	Seq           uint64 // seq of the event that the command caused, such as a chat message's; 0 if nothing changed
	Chat          uint64 // the chat concerned
	MessageNumber uint64 `json:"Line"` // number of the message within its chat
	At            Time   // when the command was first applied
	Value         string `departure:"history"`   // command-specific, e.g. a session's resource, or "masked" for a removed card number
	Staff         string `departure:"history"`   // the colleague concerned, such as the one a transfer was offered to
	Replayed      bool   `desk:"-" json:"Again"` // replayed for a repeated idempotency key; nothing was applied
	Opened        bool   // OpenChat only: a new chat was opened instead of continuing one
	Ticket        uint64 // the ticket concerned
	Entry         uint64 // number of the entry within its ticket
	Mail          uint64 // the outgoing mail concerned

	// CardMasked is set if a payment card number was removed from the command's text.
	CardMasked bool `since:"7"`

	// SnoozeEnded is set if the command ended a ticket's snooze, which would have lasted until then.
	SnoozeEnded Time `since:"18" json:"-" rewind:"keep"`
}

// and merges two results. Non-zero fields of later take precedence.
func (r Result) and(later Result) Result {
	return Result{
		Seq:           cmp.Or(later.Seq, r.Seq),
		Chat:          cmp.Or(later.Chat, r.Chat),
		MessageNumber: cmp.Or(later.MessageNumber, r.MessageNumber),
		Value:         cmp.Or(later.Value, r.Value),
		Staff:         cmp.Or(later.Staff, r.Staff),
		Opened:        later.Opened || r.Opened,
		Ticket:        cmp.Or(later.Ticket, r.Ticket),
		Entry:         cmp.Or(later.Entry, r.Entry),
		Mail:          cmp.Or(later.Mail, r.Mail),
	}
}

// Cursor is a position in the history of events. The zero Cursor is before the oldest stored event.
type Cursor struct {
	Epoch uint64 // the desk's epoch, raised by a restore; 0 stands for the current one
	Seq   uint64
}

// Batch is a list of events, sorted by seq. Cursor is the subscriber's position after them.
type Batch struct {
	Events []Event
	Cursor Cursor
}

// Store is the cluster as a front end sees it.
type Store interface {
	// Do proposes a command and returns after a majority has committed it and the leader has
	// applied it. A refusal is a *Error. With NoQuorum the outcome may be unknown: repeat the
	// command with the same key, on any node.
	Do(ctx context.Context, r Request) (Result, error)
	Viewer
	// Subscribe yields the events of a topic after the cursor as they are applied on this node, until
	// ctx ends (its error is the last element) or the cursor is TooOld. It reads from the store, so
	// a slow subscriber blocks nothing. The first batch comes immediately, even if empty, so that
	// the subscriber learns its cursor.
	Subscribe(ctx context.Context, actor Actor, topic Topic, after Cursor) iter.Seq2[Batch, error]
	// WaitApplied returns when this node has applied the event with the given seq, or ctx has ended.
	WaitApplied(ctx context.Context, seq uint64) error
	// Sync waits until this node has applied every command that was acknowledged before the call.
	// It returns NoQuorum if that takes too long.
	Sync(ctx context.Context) error
}

// Leader runs tasks on the Raft leader only.
type Leader interface {
	// Lead runs f whenever this node leads, until ctx ends or the node stops; then it returns nil.
	// The context of f ends with the term.
	Lead(ctx context.Context, f func(ctx context.Context, term Term) error) error
}

// Term is a Raft term in which this node is the leader.
type Term struct {
	Number uint64
	// Start is the cursor before the term's first event. Overdue timers fire immediately, often
	// before a front end has subscribed.
	Start Cursor
}

// Viewer is the read-only part of a Store.
type Viewer interface {
	// View calls f with one consistent state of this node, limited to what the actor may read. The
	// Reader must not be used after f returns.
	View(ctx context.Context, actor Actor, f func(Reader) error) error
}

// Read calls read in one View and returns its result, or the zero value and an error.
func Read[T any](ctx context.Context, v Viewer, actor Actor, read func(Reader) (T, error)) (T, error) {
	var found, none T
	err := v.View(ctx, actor, func(r Reader) (err error) {
		found, err = read(r)
		return err
	})
	if err != nil {
		return none, err
	}

	return found, nil
}

// Get is like Read for a function that returns no error.
func Get[T any](ctx context.Context, v Viewer, actor Actor, get func(Reader) T) (T, error) {
	return Read(ctx, v, actor, func(r Reader) (T, error) { return get(r), nil })
}

// ReadLatest is like Read, for a record that another node may have just created. Before it reports
// NotFound, it lets this node catch up and reads again.
func ReadLatest[T any](ctx context.Context, s Store, actor Actor, read func(Reader) (T, error)) (T, error) {
	found, err := Read(ctx, s, actor, read)
	if !IsNotFound(err) {
		return found, err
	}

	if err := s.Sync(ctx); err != nil {
		return found, err
	}
	return Read(ctx, s, actor, read)
}
