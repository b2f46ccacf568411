// SPDX-License-Identifier: Apache-2.0

// Package desk is the domain of a chat desk: its records, everything that can happen to them, and
// who may do it. It imports only the standard library.
//
// A [Command] is a proposed change, such as ClaimChat. The cluster appends it to its replicated
// log, in an [Envelope] that names the [Actor] and carries the leader's time. Every node then calls
// [Apply] for every entry of the log, in the same order. Apply checks the actor's permissions ([Can]),
// changes records, and returns a [Reply] or a refusal, which is an *[Error].
//
// The desk's data are records: a [Chat], a [Line], a [Ticket], a member of [Staff]. [Tables] lists
// their types and indexes. An [Event] is a record too: it describes a change and its audience, but
// never contains message text. Apply reads and writes records through a [Tx], a transaction of the
// node's store.
//
// Other packages don't see transactions. They use a [Store]: Do proposes a command, View
// reads, Follow yields the events of a [Topic] as they are applied. Within View, a [Reader] answers
// queries on one consistent state, limited to what its actor may read.
//
// # Determinism
//
// Nodes that have applied the same log must hold the same records, byte for byte; [CheckDigest]
// stops a node that doesn't. Apply therefore uses no clock, no randomness, no goroutines and no
// I/O. Its only time is the envelope's, and anything random or looked up elsewhere comes with the
// command.
//
// During an upgrade, nodes of two versions apply the same log. A change in what Apply does with an
// existing command must therefore wait for a higher feature level ([Level]), which the desk reaches
// once every node supports it. The same is true of a new field: it is tagged with its level and empty
// below it.
package desk

import "time"

// Time is a time in milliseconds since the Unix epoch. The leader stamps every command with one,
// and Apply knows no other time. Zero means "never" or "not yet".
type Time int64

// At converts a time.Time.
func At(t time.Time) Time { return Time(t.UnixMilli()) }

// Std converts t to a time.Time in UTC.
func (t Time) Std() time.Time { return time.UnixMilli(int64(t)).UTC() }

// OrNil is like Std, but returns nil for the zero Time. It suits optional fields.
func (t Time) OrNil() *time.Time {
	if t == 0 {
		return nil
	}
	return new(t.Std())
}

// Add returns t+d.
func (t Time) Add(d time.Duration) Time { return t + Time(d/time.Millisecond) }

// Sub returns t-u.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t-u) * time.Millisecond }

// MaxText is the longest line, note or question, in Unicode code points.
const MaxText = 4000

// Size limits of an encoded command, in bytes. Larger ones don't enter the log.
const (
	MaxCommand      = 64 << 10  // fits at every feature level
	MaxLargeCommand = 128 << 10 // from level 8; older nodes can't read frames of this size
)

// CommandLimit returns the size limit of an encoded command at a feature level.
func CommandLimit(level uint64) int {
	if featureLargeCommands.enabledAt(level) {
		return MaxLargeCommand
	}
	return MaxCommand
}
