// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway"
	"refdesk/gateway/console"
)

// Config configures a Router.
type Config struct {
	Domain  string           // of the accounts
	Chat    string           // domain of the bot and the chats; "" = chat.Domain
	Node    string           // this node's id
	Version string           // of the program, for XEP-0092
	Rings   int              // rings per minute for one account; further rings are combined. 0 = 30
	IDs     []byte           // key for the ids in archives, the same on all nodes
	Now     func() time.Time // nil = time.Now
	Log     *slog.Logger     // nil discards

	After func(time.Duration) <-chan time.Time // nil = time.After

	Nodes   Nodes           // nil: there are no others
	Files   Files           // nil: no files can be sent
	Console console.Options // without addresses and files, which the router fills in
}

// Events delivers the events of the desk; gateway.Dispatcher implements it.
type Events interface {
	Subscribe(ctx context.Context, account string, s gateway.Subscriber) (at desk.Cursor, unsubscribe func(), err error)
	SubscribeAll(ctx context.Context, s gateway.Subscriber) (at desk.Cursor, err error)
}

// StaffTyping is called when a member of staff starts typing in a chat, and when they stop. It must not block.
type StaffTyping func(chat uint64, on bool)

// Nodes reaches the other nodes of the desk, where colleagues may have sessions.
type Nodes interface {
	// RelayIQ sends a node an iq for one of its sessions. It returns at once; iqs to the same node arrive there in order. The
	// returned function waits for the answer, for at most ten seconds, and must be called once. Its error is Busy if there are
	// too many requests; any other means that there is no answer.
	RelayIQ(node string, q RelayedIQ) (answer func(context.Context) (stanza []byte, err error))
	// Broadcast sends all other nodes a stanza of at most MaxBroadcast bytes. It may get lost. It doesn't block.
	Broadcast(stanza []byte)
}

// RelayedIQ is an iq from a session on one node to a session on another.
type RelayedIQ struct {
	Seq    uint64 // of an event after which both sessions are known
	Stanza []byte // XML with the full addresses of both
}

// MaxBroadcast is the size limit of a stanza that is sent to all nodes, in bytes.
const MaxBroadcast = 4 << 10

// Files stores and serves files; gateway/web/upload implements it.
type Files interface {
	console.Files
	// Known reports whether a URL is that of a file of this desk.
	Known(address string) bool
	// Slot returns an upload slot for a file of an account. The file has to be sent to put within minutes, and can then be read
	// at get. The error is Invalid (Field "size") for a size that isn't allowed, and Busy, with the time of the next slot,
	// after too many requests.
	Slot(ctx context.Context, account, name, kind string, size uint64) (put, get string, err error)
}
