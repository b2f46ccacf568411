// SPDX-License-Identifier: Apache-2.0

package extract

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"refdesk/cluster/lib/sandbox"
)

// Subcommand is the argument that makes the sandboxed child process call Serve.
const Subcommand = "extract-text"

// Resource limits of the child process. The largest accepted files use much of maxMemory.
const (
	maxTime   = 10 * time.Second
	maxMemory = 768 << 20
)

// header is the first line that the child reads; the file follows.
type header struct {
	Name string `json:"name"`
	Type string `json:"type"`
}

// Process extracts text in a child process.
type Process struct{ Program string }

// Text returns the text of a file. A file that cannot be parsed within the limits yields "" and no
// error. An error means that the caller may retry.
func (p Process) Text(ctx context.Context, name, mediaType string, file []byte) (string, error) {
	if readerFor(name, mediaType, file) == nil {
		return "", nil
	}

	headerLine, err := json.Marshal(header{name, mediaType})
	if err != nil {
		return "", err
	}

	var out bytes.Buffer
	task := sandbox.Task{Program: p.Program, Subcommand: Subcommand, Memory: maxMemory, Time: maxTime}
	err = task.Run(ctx, io.MultiReader(bytes.NewReader(append(headerLine, '\n')), bytes.NewReader(file)), &out)

	refused := sandbox.Refusal("")
	switch {
	case errors.Is(err, sandbox.ErrFailed), errors.As(err, &refused), out.Len() > MaxText:
		return "", nil
	case err != nil:
		return "", err
	}
	return out.String(), nil
}

// Serve is what the child process runs: it reads one file from in, and writes its text to out.
func Serve(in io.Reader, out io.Writer) error {
	r := bufio.NewReader(in)
	headerLine, err := r.ReadBytes('\n')
	if err != nil {
		return fmt.Errorf("read the file's name: %w", err)
	}

	var h header
	if err := json.Unmarshal(headerLine, &h); err != nil {
		return fmt.Errorf("read the file's name: %w", err)
	}

	file, err := io.ReadAll(io.LimitReader(r, MaxFile+1))
	if err != nil {
		return fmt.Errorf("read the file: %w", err)
	}

	text, err := Text(h.Name, h.Type, file)
	if text == "" && err != nil {
		return err
	}

	_, err = io.WriteString(out, text)
	return err
}
