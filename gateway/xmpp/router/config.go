// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/dispatch"
)

// Config configures a Router.
type Config struct {
	Domain  string           // domain of staff JIDs
	Chat    string           // domain of the bot and the chats; "" = chat.Domain
	Node    string           // this node's id
	Version string           // software version, for XEP-0092
	Rings   int              // rings per minute for one account; further rings are combined. 0 = 30
	IDs     []byte           // key for MAM IDs; must be the same on all nodes
	Now     func() time.Time // nil = time.Now
	Log     *slog.Logger     // nil discards

	After func(time.Duration) <-chan time.Time // nil = time.After

	Nodes   Nodes           // nil if there are no other nodes
	Files   Files           // nil disables uploads
	Push    Push            // nil disables push notifications
	Console console.Options // New sets the address functions and Files

	// AdminNotice returns a message for admins who come online, or "". It may be nil.
	AdminNotice func(context.Context) string
}

// Events delivers the events of the desk; dispatch.Dispatcher implements it.
type Events interface {
	Subscribe(ctx context.Context, account string, s dispatch.Subscriber) (at desk.Cursor, unsubscribe func(), err error)
	SubscribeAll(ctx context.Context, s dispatch.Subscriber) (at desk.Cursor, err error)
}

// StaffTyping is called when a member of staff starts typing in a chat, and when they stop. It must
// not block.
type StaffTyping func(chat uint64, on bool)

// Nodes relays stanzas to the other nodes of the cluster.
type Nodes interface {
	// RelayIQ sends an IQ to a session on another node without blocking. IQs to one node arrive in
	// order. The caller must call the returned function once; it waits up to ten seconds for the
	// response. It fails with Busy if too many requests are pending; any other error means no
	// response.
	RelayIQ(node string, q RelayedIQ) (answer func(context.Context) (stanza []byte, err error))
	// Broadcast sends a stanza of at most MaxBroadcast bytes to all other nodes, best effort. It
	// does not block.
	Broadcast(stanza []byte)
}

// RelayedIQ is an IQ from a session on one node to a session on another.
type RelayedIQ struct {
	Seq    uint64 // the receiver must have applied this event to know both sessions
	Stanza []byte // XML, with full JIDs in from and to
}

// MaxBroadcast is the size limit of a stanza that is sent to all nodes, in bytes.
const MaxBroadcast = 4 << 10

// Files stores and serves files; gateway/web/upload implements it.
type Files interface {
	console.Files
	// IsOwnURL reports whether a URL points to a file stored on this desk.
	IsOwnURL(address string) bool
	// Slot returns an upload slot. The put URL expires within minutes; the file is then served at
	// get. It fails with Invalid (Field "size") for a disallowed size, and with Busy and a retry
	// time if the account is rate limited.
	Slot(account, name, kind string, size uint64) (put, get string, err error)
}
