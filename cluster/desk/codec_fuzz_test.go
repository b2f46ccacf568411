// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"testing"

	"refdesk/cluster/desk"
)

func FuzzDecodeEnvelope(f *testing.F) {
	for _, c := range desk.Commands() {
		f.Add(desk.EncodeEnvelope(nil, desk.Envelope{Request: desk.Request{Actor: desk.NodeActor("n0"), Command: c}, Stamp: 1}))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		env, err := desk.DecodeEnvelope(data)
		if err != nil {
			return
		}

		again, err := desk.DecodeEnvelope(desk.EncodeEnvelope(nil, env))
		if err != nil {
			t.Fatalf("what was decoded doesn't decode again: %v", err)
		}
		if !bytes.Equal(desk.EncodeEnvelope(nil, env), desk.EncodeEnvelope(nil, again)) {
			t.Fatal("the encoding isn't canonical")
		}
	})
}
