// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// Apply applies one command to the state behind tx and returns the result and the events it caused.
//
// A refused command returns a *Error and changes nothing, except that the refusal is recorded under
// its idempotency key. Any other error means that the state is corrupt or that the command is from a
// newer version; the node must stop.
//
// A command that panics is rolled back and refused with Internal, which is not recorded;
// see PanicReporter. A panic in tx or during a rollback is not recovered.
//
// The events are already stored; they are returned for callers that count them.
func Apply(tx Tx, env Envelope) (Result, []Event, error) {
	s := &state{tx: tx, env: env, now: env.Stamp, meta: loadMeta(tx)}

	var result Result
	var err error
	stopOnFailure(tx, func() { result, err = s.applyOrRecover() })
	if failure := tx.Err(); failure != nil {
		return Result{}, nil, fmt.Errorf("apply %s: %w", CommandName(env.Command), failure)
	}
	return result, s.events, err
}

func (s *state) apply() (Result, error) {
	dropLater(&s.env.Command, s.meta.Level)
	if result, err, known := s.recordedResult(); known {
		return result, err
	}
	if s.sessionOver() {
		return Result{}, refuseField(Ended, "session")
	}
	// Front ends treat a lost component link like a stopping node: they report to the sender that
	// the message is unconfirmed.
	if s.linkLost() {
		return Result{}, refuseField(Stopping, "link")
	}

	result, err := s.runUnlessPaused()
	if err == nil {
		result.CardMasked = s.cardMasked
		s.settle()
		result.SnoozeEnded = s.snoozeEnded
	} else {
		s.undo()
		result = Result{}
	}

	result.At = s.now
	dropLater(&result, s.meta.Level)
	s.recordResult(result, err)
	if hook := testHookApplied.Load(); hook != nil {
		(*hook)(s.tx, s.env.Command)
	}

	s.finish()
	return result, err
}

// settle runs the rules that follow from whatever an accepted command has changed.
func (s *state) settle() {
	s.endLapseOnActivity()
	s.recordActivity()

	// The conversion leaves out the rules that are newer than its steps, so that it gives the same
	// records as an upgrade through each release.
	if !s.migrating {
		s.reviewLateAnswers()
	}
	s.moveWaits()
	if !s.migrating {
		s.coverNewlyDue()
		s.recordSnoozeChanges()
	}

	s.storeUndoPoints()
	s.updateQueues()
	s.settleDraftFiles()
	s.flushAuditChanges()
}
