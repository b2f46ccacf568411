// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// Apply applies one command to the state behind tx and returns the reply and the events it caused.
//
// A refusal is a *Error: nothing has changed, except that the answer is recorded under the command's key. Any other error means
// that the state is damaged or that the command is from a later program; the node must stop.
//
// The events are already stored; they are returned for callers that count them.
func Apply(tx Tx, env Envelope) (Reply, []Event, error) {
	s := &state{tx: tx, env: env, now: env.Stamp}
	if err := s.begin(); err != nil {
		return Reply{}, nil, err
	}
	dropLater(&env.Command, s.meta.Level)
	if reply, err, known := s.recordedReply(); known {
		return reply, nil, err
	}
	if s.sessionOver() {
		return Reply{}, nil, refuseField(Over, "session")
	}
	if s.linkLost() { // to its front end it is like a node that stops: the writer is told that nothing is confirmed
		return Reply{}, nil, refuseField(Stopping, "link")
	}
	reply, err := env.Command.apply(s)
	if err == nil {
		s.moveWaits()
		s.auditChanges()
	}
	if s.err != nil {
		return Reply{}, nil, fmt.Errorf("apply %s: %w", CommandName(env.Command), s.err)
	}
	if err != nil {
		s.undo()
		reply = Reply{}
	}
	reply.At = s.now
	dropLater(&reply, s.meta.Level)
	s.recordReply(reply, err)
	s.finish()
	if s.err != nil {
		return Reply{}, nil, fmt.Errorf("apply %s: %w", CommandName(env.Command), s.err)
	}
	return reply, s.events, err
}
