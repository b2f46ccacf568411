// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"cmp"
	"maps"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/test/desksim"
)

// logLength is the number of generated commands in a log.
const logLength = 600

// logEntry is a Raft log entry as the probe gets it. The probe has its own copies of the types in this file.
type logEntry struct {
	Term uint64
	Data []byte
}

func probeInput(log []desksim.Entry) (entries []logEntry) {
	for _, e := range log {
		entries = append(entries, logEntry{e.Envelope.Term, e.Data})
	}
	return entries
}

var metaRow = desksim.Row{Table: "meta", Key: "desk"}

// result is the encoded reply to a command and the rows it wrote. A deleted row has no data.
type result struct {
	Reply  []byte
	Writes map[desksim.Row][]byte
}

// record decodes a written row, or says why there is no record.
func (r result) record(t *testing.T, row desksim.Row) any {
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
	Reply   desk.Result
	Refusal *desk.Error
}

func decodeOutcome(t *testing.T, data []byte) outcome {
	result, refusal, err := desk.DecodeResult(data)
	if err != nil {
		t.Fatal(err)
	}
	return outcome{result, refusal}
}

func sortedRows(writes map[desksim.Row][]byte) []desksim.Row {
	return slices.SortedFunc(maps.Keys(writes), func(a, b desksim.Row) int {
		return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Key, b.Key))
	})
}
