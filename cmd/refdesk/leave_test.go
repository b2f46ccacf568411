// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"log/slog"
	"strings"
	"testing"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/health"
)

// Whoever removes a node that is running is told what that means, and has to type yes. A dead one
// goes without a question.
func TestLeaveNeedsConfirmation(t *testing.T) {
	status := health.Status{ID: "n0", Nodes: []health.NodeStatus{
		{ID: "n0", Voter: true, Up: true}, {ID: "n1", Voter: true, Up: true, Leader: true}, {ID: "n2", Voter: true, Silent: 600_000}, {ID: "n3", Up: true},
	}}

	dir := t.TempDir()
	s, err := ctl.Listen(dir, map[string]ctl.Handler{"status": func(context.Context, json.RawMessage) (any, error) { return status, nil }}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	ctx, stop := context.WithCancel(t.Context())
	over := make(chan error, 1)
	go func() { over <- s.Run(ctx) }()
	defer func() {
		stop()
		<-over
	}()

	for _, x := range []struct {
		id, answer string
		asks       []string
		goes       bool
	}{
		{"n1", "yes\n", []string{"n1 is running and is the leader.", "Without it, the cluster loses quorum."}, true},
		{"n1", "y\n", []string{"Type yes"}, false},
		{"", "\n", []string{"n0 is running. Removal is permanent"}, false},
		{"n1", "", []string{"Type yes"}, false},
		{"n3", "yes\n", []string{"n3 is running"}, true},
		{"n2", "", nil, true},
		{"n9", "", nil, true}, // the desk says that there is none
	} {
		var out bytes.Buffer
		err := confirmLeave(t.Context(), &prompter{in: bufio.NewReader(strings.NewReader(x.answer)), out: &out}, dir, x.id)
		if (err == nil) != x.goes || (len(x.asks) == 0 && out.Len() > 0) {
			t.Errorf("%q, answered %q: %v after %s", x.id, x.answer, err, out.String())
		}

		for _, part := range x.asks {
			if !strings.Contains(out.String(), part) {
				t.Errorf("%q: it doesn't say %q: %s", x.id, part, out.String())
			}
		}
	}

	status.Nodes[2].Up = true
	if got := leaveWarning(status, "n1"); !strings.Contains(got, "cannot tolerate a node failure") {
		t.Errorf("of three that are up: %s", got)
	}
}
