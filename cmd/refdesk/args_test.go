// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"log/slog"
	"strings"
	"testing"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
)

// Flags may stand anywhere around the arguments. Only --dir and -c may precede a command's name.
func TestFlagsInAnyPosition(t *testing.T) {
	dir := t.TempDir()
	var got adminapi.AddressArgs
	s, err := ctl.Listen(dir, map[string]ctl.Handler{"staff address": func(_ context.Context, args json.RawMessage) (any, error) {
		return adminapi.AddressResult{Address: "ana@library.example"}, json.Unmarshal(args, &got)
	}}, slog.New(slog.DiscardHandler))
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

	for _, line := range []string{
		"staff address ana --usual --dir DIR", "staff address --usual ana --dir DIR", "staff address --dir DIR --usual ana", "staff --dir DIR address ana --usual",
		"--dir nowhere staff --dir=DIR address -usual ana", "--dir nowhere staff address ana --usual -dir DIR",
	} {
		got = adminapi.AddressArgs{}
		var out, errs bytes.Buffer
		code := run(t.Context(), strings.Fields(strings.ReplaceAll(line, "DIR", dir)), &out, &errs)
		if want := (adminapi.AddressArgs{Account: "ana", Usual: true}); code != 0 || got != want {
			t.Errorf("%s: exit %d, %s; the node was asked %+v", line, code, errs.String(), got)
		}
	}

	for _, line := range []string{
		"staff address --usual", "staff address ana ben", "staff address --everybody --what", "staff --dir DIR",
		"staff --usual address ana", "--dir DIR version",
	} {
		var out, errs bytes.Buffer
		if code := run(t.Context(), strings.Fields(line), &out, &errs); code != 2 {
			t.Errorf("%s: exit %d, %s", line, code, errs.String())
		}
	}
}
