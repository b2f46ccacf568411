// SPDX-License-Identifier: Apache-2.0

package desk

// DryRun tries a command as the reader's actor at now, and returns the error that Apply would. It
// changes nothing, so one call does not see the writes of another.
func (r Reader) DryRun(c Command, now Time) error {
	_, err := r.dryRun(c, now).run()
	return err
}

// dryRun returns a state whose writes are never committed.
func (r Reader) dryRun(c Command, now Time) *state {
	s := &state{
		tx:  &dryRunTx{ReadTx: r.src, written: map[Table]map[string][]byte{}},
		env: Envelope{Request: Request{Actor: r.who.Actor, Command: c}, Stamp: now},
		now: now,
	}
	s.meta = loadMeta(s.tx)
	return s
}

// dryRunTx is a transaction that is never committed. Its writes are visible only to its own Get.
type dryRunTx struct {
	ReadTx
	written map[Table]map[string][]byte // nil data = deleted
}

func (t *dryRunTx) Get(table Table, k string) ([]byte, bool) {
	if data, ok := t.written[table][k]; ok {
		return data, data != nil
	}
	return t.ReadTx.Get(table, k)
}

func (t *dryRunTx) Put(table Table, k string, data []byte, _, _ []IndexEntry) {
	if t.written[table] == nil {
		t.written[table] = map[string][]byte{}
	}
	t.written[table][k] = data
}

func (t *dryRunTx) Delete(table Table, k string, _ []IndexEntry) { t.Put(table, k, nil, nil, nil) }
