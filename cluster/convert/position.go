// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"encoding/json"
	"errors"
	"io"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
)

// Position is what a node tells the others about its data. It is sent as JSON.
type Position struct {
	Floor   uint64            // the sender's desk.Floor; 0 up to 0.17.0
	Level   uint64            // feature level of the database
	Applied consensus.EntryID // last entry in the database
	Last    consensus.EntryID // last entry of the log; unset if Running
	Voters  []string          // in the latest configuration, sorted; unset if Running
	Hold    bool
	Orderly bool // see consensus.StoppedNode
	Running bool // Raft runs on this data
}

var errOtherFloor = errors.New("it runs another release, on data that is not converted")

// decodePosition decodes a node's answer. That of another release counts only if its data is converted.
// Otherwise, that node takes no part in this conversion, and may lead with a log that it doesn't report.
func decodePosition(data []byte) (p Position, err error) {
	if err := json.Unmarshal(data, &p); err != nil {
		return Position{}, err
	}
	if p.Floor != desk.Floor && !p.converted() {
		return Position{}, errOtherFloor
	}
	return p, nil
}

// converted reports whether the database is at desk.Floor or above.
func (p Position) converted() bool { return p.Level >= desk.Floor }

// coveredBy reports whether a database that ends with the given entry can replace this node's data.
// The log must not reach beyond it, even with entries of an earlier term, or Raft would keep them.
func (p Position) coveredBy(applied consensus.EntryID) bool {
	beyondLog := applied.Term >= p.Last.Term && applied.Index > p.Last.Index
	return applied.Index > p.Applied.Index && (beyondLog || applied == p.Last)
}

// Responder implements peer.Conversion.
type Responder struct {
	Current   func() Position
	Snapshots *snapshot.Store
}

// Position returns the node's encoded position.
func (r Responder) Position() ([]byte, error) {
	p := r.Current()
	p.Floor = desk.Floor
	return json.Marshal(p)
}

// Copy returns a copy of the node's database, and its size.
func (r Responder) Copy() (io.ReadCloser, int64, error) {
	f, size, _, err := r.Snapshots.CopyDatabase()
	return f, size, err
}
