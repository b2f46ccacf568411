// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// Replay describes what today's rules made of the commands that Migrate applied. The release that
// logged them may have decided otherwise.
type Replay struct {
	Refused  []string // names of the refused commands, in order
	Numbered bool     // a command took a chat or ticket number
}

// Migrate applies tail, the logged commands that the records don't reflect yet, and converts records
// from below Floor to that level. At Floor or above, and for a desk that begins there, it only
// applies tail.
//
// The result depends on where the tail begins, so nodes must not convert their own copies of a desk.
// After an error, tx must be rolled back.
func Migrate(tx Tx, tail []Envelope) (Replay, error) {
	m := &migration{tx: tx, level: FeatureLevel(tx)}
	m.converting = m.level < Floor && !BeginsAtFloor(tx, tail)
	number := loadMeta(tx).Number

	if m.converting {
		m.begin()
	}

	for _, env := range tail {
		if err := m.replay(env); err != nil {
			return Replay{}, err
		}
	}

	// The steps emit events. They follow the tail, whose commands refer to sequence numbers.
	if m.converting {
		m.raise(Floor, 0)
	}

	if err := tx.Err(); err != nil {
		return Replay{}, fmt.Errorf("convert the records to feature level %d: %w", Floor, err)
	}
	return Replay{Refused: m.refused, Numbered: loadMeta(tx).Number != number}, nil
}

// IsBlank reports whether no command has been applied yet.
func IsBlank(src ReadTx) bool {
	_, exists := src.Get(metaTable, string(new(meta).key()))
	return !exists
}

// BeginsAtFloor reports whether tail is the whole log of a desk that never had a level below Floor.
func BeginsAtFloor(src ReadTx, tail []Envelope) bool {
	if !IsBlank(src) || len(tail) == 0 {
		return false
	}
	raise, ok := tail[0].Command.(*RaiseLevel)
	return ok && raise.Level >= Floor
}

// migration is the state of one Migrate.
type migration struct {
	tx         Tx
	converting bool   // the records were below Floor
	level      uint64 // the level up to which the steps have run
	refused    []string
}

// begin stores Floor as the level, because there are no rules for a lower one.
func (m *migration) begin() {
	m.step(0, func(s *state) { s.meta.Level = Floor })

	if m.level < 5 { // otherwise a DraftSend in the tail would be refused for lack of recipients
		m.step(0, (*state).migrateDraftRecipients)
	}
}

// replay applies one command of the tail.
func (m *migration) replay(env Envelope) error {
	if m.converting {
		switch x := env.Command.(type) {
		case *CheckDigest:
			return nil // its digest comes from the old rules
		case *Expire:
			if m.level <= lastSweptLevel { // it may remove the entries that summaries are made from
				m.runBatches(0, (*state).summarizeOldTickets)
			}
		case *RaiseLevel:
			if nodesSupport(m.tx, x.Level) {
				m.raise(min(x.Level, Floor), env.Stamp)
			}
		}
	}

	result, _, err := Apply(m.tx, env)
	if _, refused := err.(*Error); !refused { // not errors.As: a wrapped one means that tx failed
		return err
	}

	if !result.Replayed { // otherwise the refusal was recorded earlier
		m.refused = append(m.refused, CommandName(env.Command))
	}
	return nil
}

// raise brings the records up to a level.
func (m *migration) raise(to uint64, at Time) {
	if m.level <= lastSweptLevel && to > lastSweptLevel {
		m.runSteps(lastSweptLevel, at)
		m.runBatches(at, (*state).migrateBatch)
	}
	m.runSteps(to, at)
}

// runBatches repeats batch until it reports that there is no more to do.
func (m *migration) runBatches(at Time, batch func(*state) (more bool)) {
	for more := true; more && m.tx.Err() == nil; {
		m.step(at, func(s *state) { more = batch(s) })
	}
}

// runSteps runs the outstanding steps up to a level, and emits LevelRaised.
func (m *migration) runSteps(to uint64, at Time) {
	if to <= m.level {
		return
	}

	m.step(at, func(s *state) {
		s.migrateRecords(m.level, to)
		s.emit(Event{Kind: LevelRaised, N: to})
	})
	m.level = to
}

// step runs change like a node's RaiseLevel, at the given time or that of the last command,
// whichever is later. Each step has its own state, which limits the size of the undo log.
func (m *migration) step(at Time, change func(*state)) {
	s := &state{tx: m.tx, meta: loadMeta(m.tx), migrating: true}
	s.now = max(at, s.meta.Last)
	s.env = Envelope{Request: Request{Actor: NodeActor("upgrade"), Command: &RaiseLevel{Level: Floor}}, Stamp: s.now}

	stopOnFailure(m.tx, func() {
		change(s)
		s.settle()
		s.finish()
	})
}
