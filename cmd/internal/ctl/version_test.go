// SPDX-License-Identifier: Apache-2.0

package ctl

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestOlderCLICannotReplaceRecords(t *testing.T) {
	for _, cmd := range []string{"department set", "library set", "rota set", "status", "backup"} {
		for _, version := range []uint64{0, Version - 1, Version, Version + 1} {
			ran := false
			s := &Server{handlers: map[string]Handler{cmd: func(context.Context, json.RawMessage) (any, error) {
				ran = true
				return nil, nil
			}}}

			line := fmt.Sprintf(`{"cmd":%q,"version":%d}`, cmd, version)
			if version == 0 {
				line = fmt.Sprintf(`{"cmd":%q}`, cmd)
			}
			r := s.handle(t.Context(), strings.NewReader(line+"\n"))

			wantRefused := version < Version && strings.HasSuffix(cmd, " set")
			if refused := r.Code == errOlderCLI.Code; refused != wantRefused || ran == wantRefused {
				t.Errorf("%s: got %+v, handler ran: %t; want refused: %t", line, r, ran, wantRefused)
			}
		}
	}
}

func TestRequire(t *testing.T) {
	dir := t.TempDir()
	start(t, dir, nil)
	if err := require(t.Context(), dir, Version); err != nil {
		t.Errorf("the same version: got %v, want no error", err)
	}
	if err := require(t.Context(), dir, Version+1); Code(err) != errOlderNode.Code {
		t.Errorf("a later version: got %v, want %v", err, errOlderNode)
	}
}

// A record that gains a field must not be sent to the nodes that lack it.
func TestArgumentsSinceCoversRecords(t *testing.T) {
	for cmd, record := range map[string]reflect.Type{
		"department add": reflect.TypeFor[desk.Department](),
		"department set": reflect.TypeFor[desk.Department](),
		"library set":    reflect.TypeFor[desk.Library](),
		"mail add":       reflect.TypeFor[desk.MailAccount](),
		"rota set":       reflect.TypeFor[desk.Shift](),
	} {
		for _, field := range reflect.VisibleFields(record) {
			if field.Name == "EmailRules" { // the CLI can't set them, and only returns what the node gave it
				continue
			}
			if since, _ := strconv.ParseUint(field.Tag.Get("since"), 10, 64); since > argumentsSince[cmd] {
				t.Errorf("argumentsSince[%q] = %d, want %d for %s", cmd, argumentsSince[cmd], since, field.Name)
			}
		}
	}
}
