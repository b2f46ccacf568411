// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"errors"
	"fmt"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// library is the state that every property starts from.
func library(t *rapid.T) *desktest.Memory {
	m := desktest.NewMemory()
	for i, env := range desktest.CurrentLibraryLog() {
		if _, _, err := desk.Apply(m, env); err != nil {
			t.Fatalf("library command %d: %v", i, err)
		}
	}
	return m
}

// envelopes generates a log of up to 60 commands by a few actors, with monotonic timestamps. Some
// have idempotency keys. They follow twoChatLog, because no chat can open while all staff are offline.
func envelopes(t *rapid.T) []desk.Envelope {
	now := desktest.Start
	log := twoChatLog()
	for i := range rapid.IntRange(1, 60).Draw(t, "length") {
		now = now.Add(time.Duration(rapid.IntRange(0, 40).Draw(t, "seconds")) * time.Second)
		r := desktest.DrawRequest(t)
		if rapid.Bool().Draw(t, "keyed") {
			r.Key = desk.IdempotencyKey{Kind: desk.KeyStanza, Principal: r.Actor.ID, ID: fmt.Sprint(i)}
		}

		log = append(log, desk.Envelope{Request: r, Stamp: now})
		if len(log) > 1 && rapid.IntRange(0, 9).Draw(t, "repeat") == 0 {
			again := log[rapid.IntRange(0, len(log)-1).Draw(t, "which")]
			again.Stamp = now
			log = append(log, again)
		}
	}

	return log
}

// apply runs a log, with the timers that fall due before each command, and fails on anything but a
// refusal.
func apply(t *rapid.T, m *desktest.Memory, log []desk.Envelope) {
	for _, env := range log {
		for {
			timer := desk.NextTimer(m, 1)
			if len(timer) == 0 || timer[0].At > env.Stamp {
				break
			}
			step(t, m, desk.Envelope{
				Request: desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.FireTimer{Timer: timer[0]}},
				Stamp:   timer[0].At,
			})
		}
		step(t, m, env)
	}
}

// step applies a command as a node does, decoding it from its log encoding each time.
func step(t *rapid.T, m *desktest.Memory, env desk.Envelope) (desk.Result, error) {
	data := desk.EncodeEnvelope(nil, env)
	entry, err := desk.DecodeEnvelope(data)
	if err != nil {
		t.Fatalf("decoding the envelope of %s: %v", desk.CommandName(env.Command), err)
	}

	result, _, err := desk.Apply(m, entry)
	var refusal *desk.Error
	if err != nil && !errors.As(err, &refusal) {
		t.Fatalf("command %s returned %v, want nil or a *desk.Error", desk.CommandName(env.Command), err)
	}
	if !bytes.Equal(data, desk.EncodeEnvelope(nil, entry)) {
		t.Fatalf("%s changes itself when it is applied", desk.CommandName(env.Command))
	}

	return result, err
}

func digest(t *rapid.T, m *desktest.Memory) []byte {
	d := desk.Digest(m)
	if sum := desktest.SumOf(m); !bytes.Equal(sum, d) {
		t.Fatalf("the set hash kept is %x, the records' is %x", d, sum)
	}
	return d
}
