// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"refdesk/cluster/lib/sandbox"
)

// Subcommand is the argument that makes the sandboxed child process call Serve.
const Subcommand = "read-workbook"

// Resource limits of the child process. They scale with the file size, because a small workbook
// that is expensive to read is probably malicious.
const (
	baseMemory    = 256 << 20
	memoryPerByte = 40
	maxMemory     = 2 << 30
	baseTimeout   = 3 * time.Second
	timeoutPerMiB = 2 * time.Second
)

var childProgram atomic.Pointer[string]

// UseSandbox makes all later workbook parsing run in sandboxed child processes of program. Call it
// before accepting untrusted files.
func UseSandbox(program string) { childProgram.Store(&program) }

// readWorkbook runs convert, in a child process if UseSandbox was called. Each child may use a lot of
// memory, so package importer reads one file at a time.
func readWorkbook(out io.Writer, data []byte, k TableKind) error {
	program := childProgram.Load()
	if program == nil {
		return convert(out, data, k)
	}

	kindJSON, err := json.Marshal(k)
	if err != nil {
		return fmt.Errorf("encode the headings: %w", err)
	}

	task := sandbox.Task{
		Program:    *program,
		Subcommand: Subcommand,
		Memory:     min(baseMemory+memoryPerByte*uint64(len(data)), maxMemory),
		Time:       baseTimeout + timeoutPerMiB*time.Duration(len(data)>>20),
	}

	err = task.Run(context.Background(), io.MultiReader(bytes.NewReader(append(kindJSON, '\n')), bytes.NewReader(data)), out)
	if errors.Is(err, sandbox.ErrFailed) {
		return errors.New("the workbook takes too much memory or time; save it as .csv, or copy what is needed into a new one")
	}
	return err
}

// Serve runs in the child process. Its input is a line with the TableKind as JSON, then the workbook.
func Serve(in io.Reader, out io.Writer) error {
	data, err := io.ReadAll(in)
	if err != nil {
		return fmt.Errorf("read the workbook: %w", err)
	}

	var k TableKind
	line, data, _ := bytes.Cut(data, []byte("\n"))
	if err := json.Unmarshal(line, &k); err != nil {
		return fmt.Errorf("read the headings: %w", err)
	}
	return convert(out, data, k)
}
