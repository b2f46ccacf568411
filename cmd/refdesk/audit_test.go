// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
)

// chanWriter passes on whatever is written to it.
type chanWriter chan string

func (p chanWriter) Write(b []byte) (int, error) {
	p <- string(b)
	return len(b), nil
}

// serveAudit answers for a node whose log has some lines, until stop is called.
func serveAudit(t *testing.T, dir string, lines ...adminapi.AuditLine) (stop func()) {
	t.Helper()
	s, err := ctl.Listen(dir, map[string]ctl.Handler{"audit": func(_ context.Context, raw json.RawMessage) (any, error) {
		var a adminapi.AuditArgs
		err := json.Unmarshal(raw, &a)
		return lines[a.After:], err
	}}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	var serving sync.WaitGroup
	serving.Go(func() { _ = s.Run(t.Context()) })
	return func() {
		_ = s.Close()
		serving.Wait()
	}
}

// TestFollowingTheAuditLog: it begins after an entry, goes on when the node is back, and stops
// where the chain breaks.
func TestFollowingTheAuditLog(t *testing.T) {
	lines := []adminapi.AuditLine{{N: 1, Hash: "a"}, {N: 2, Before: "a", Hash: "b"}, {N: 3, Before: "b", Hash: "c"}, {N: 4, Before: "x", Hash: "d"}}
	dir := t.TempDir()
	out := make(chanWriter, 10)
	done := make(chan error, 1)

	next := func(want string) {
		t.Helper()
		if got := <-out; !strings.Contains(got, want) {
			t.Errorf("printed %q, want %q", got, want)
		}
	}

	stop := serveAudit(t, dir, lines[:2]...)
	go func() { done <- printAudit(t.Context(), &invocation{stdout: out, stderr: out}, dir, 1, true) }()
	next(`"n":2`)
	stop()
	next("Waiting for the node")
	defer serveAudit(t, dir, lines...)()

	next(`"n":3`)
	if err := <-done; err == nil || !strings.Contains(err.Error(), "entry 4 doesn't continue entry 3") {
		t.Errorf("it ends with %v", err)
	}
}

// TestAuditCheck has lines as a desk printed them, so it also pins their hashes.
func TestAuditCheck(t *testing.T) {
	lines := strings.SplitAfter(auditCopy, "\n")
	for want, text := range map[string]string{
		"":                       auditCopy,
		"doesn't match":          strings.Replace(auditCopy, `"to":"admin"`, `"to":"lead"`, 1),
		"is followed by":         lines[0] + lines[2],
		"not an audit log entry": lines[0] + lines[1][:20],
		"the file has no ent":    "",
	} {
		if err := checkAudit(strings.NewReader(text), io.Discard); (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

const auditCopy = `{"n":6,"at":"2026-12-25T22:34:00.151Z","by":"","what":"changed","of":"staff hana","how":"added","changes":[{"field":"role","to":"operator"},{"field":"departments","to":"reference"}],"before":"d0432865d5b78567a8dead005498a560507f117e1c499395da8752cd904c48e2","hash":"2376db54bc07d81d0fdc74ae5279d473b5f3c5908c37539731117b4d59956b31"}
{"n":7,"at":"2026-12-25T22:34:00.246Z","by":"","what":"changed","of":"device of hana","how":"added","before":"2376db54bc07d81d0fdc74ae5279d473b5f3c5908c37539731117b4d59956b31","hash":"330199d4052d9c69a9b2593c108949cc569182083a391441f8968192ab4de564"}
{"n":8,"at":"2026-12-25T22:34:01.135Z","by":"","what":"changed","of":"staff hana","changes":[{"field":"role","from":"operator","to":"admin"},{"field":"name","hidden":true}],"before":"330199d4052d9c69a9b2593c108949cc569182083a391441f8968192ab4de564","hash":"ff05eec0625f5e1dcecd66cea4d80e1f61156ce146127ca2b61dc2527b71d7a6"}
`
