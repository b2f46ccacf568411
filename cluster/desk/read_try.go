// SPDX-License-Identifier: Apache-2.0

package desk

// Try returns the refusal that a command of the reader's actor would get at a time; nil if it would be applied. It changes nothing. What one
// trial would write, the next one doesn't see.
func (r Reader) Try(c Command, now Time) error {
	s := &state{tx: &trial{Source: r.src, written: map[Table]map[string][]byte{}}, env: Envelope{Request: Request{Actor: r.who.Actor, Command: c}, Stamp: now}, now: now}
	s.meta = loadMeta(s.tx)
	_, err := s.run()
	return err
}

// trial is a transaction that forgets what is written. Until then, Get returns it.
type trial struct {
	Source
	written map[Table]map[string][]byte // nil data = deleted
}

func (t *trial) Get(table Table, k string) ([]byte, bool) {
	if data, ok := t.written[table][k]; ok {
		return data, data != nil
	}
	return t.Source.Get(table, k)
}

func (t *trial) Put(table Table, k string, data []byte, _, _ []Entry) {
	if t.written[table] == nil {
		t.written[table] = map[string][]byte{}
	}
	t.written[table][k] = data
}

func (t *trial) Delete(table Table, k string, _ []Entry) { t.Put(table, k, nil, nil, nil) }
