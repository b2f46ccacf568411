// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// logEntry is a Raft log entry and what the current code made of it. Only the exported fields are
// sent to the probe, which has its own copies of the types in this file.
type logEntry struct {
	Term uint64
	Data []byte

	envelope  desk.Envelope
	level     uint64 // the feature level before the entry was applied
	result    result
	effective bool // the command was accepted and changed the state
}

func (e logEntry) String() string {
	env := e.envelope
	return fmt.Sprintf("%s at level %d by %v with key %v: %.1000s",
		desk.CommandName(env.Command), e.level, env.Actor, env.Key, fmt.Sprintf("%+v", env.Command))
}

// result is the encoded reply to a command and the rows it wrote. A deleted row has no data.
type result struct {
	Reply  []byte
	Writes map[rowID][]byte
}

// record decodes a written row, or says why there is no record.
func (r result) record(t *testing.T, row rowID) any {
	data, written := r.Writes[row]
	if !written {
		return "not written"
	}
	if len(data) == 0 {
		return "deleted"
	}

	record, err := desk.Decode(row.Table, data)
	if err != nil {
		t.Fatal(err)
	}
	return record
}

type outcome struct {
	Reply   desk.Reply
	Refusal *desk.Error
}

func decodeOutcome(t *testing.T, data []byte) outcome {
	reply, refusal, err := desk.DecodeReply(data)
	if err != nil {
		t.Fatal(err)
	}
	return outcome{reply, refusal}
}

type rowID struct {
	Table desk.Table
	Key   string
}

var metaRow = rowID{"meta", "desk"}

func sortedRows(writes map[rowID][]byte) []rowID {
	return slices.SortedFunc(maps.Keys(writes), func(a, b rowID) int {
		return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Key, b.Key))
	})
}

// recorder is a desk.Tx that notes the last value written to each row.
type recorder struct {
	*desktest.Memory
	writes map[rowID][]byte
}

func (r recorder) Put(t desk.Table, key string, data []byte, drop, add []desk.Entry) {
	r.writes[rowID{t, key}] = bytes.Clone(data)
	r.Memory.Put(t, key, data, drop, add)
}

func (r recorder) Delete(t desk.Table, key string, drop []desk.Entry) {
	r.writes[rowID{t, key}] = nil
	r.Memory.Delete(t, key, drop)
}
