// SPDX-License-Identifier: Apache-2.0

// Package confined reads files from outside in a child process of the same program. Every such file may be hostile, and the libraries that
// read them can panic, loop or ask for any amount of memory. The child has the file as its standard input and nothing else: so much memory
// and time, no files, no environment. Whatever becomes of it, the desk goes on.
package confined

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"strconv"
	"time"
)

// Task is work for a child process. The program does it when its first argument is Subcommand: it calls Serve then.
type Task struct {
	Program    string
	Subcommand string
	Memory     uint64        // bytes, on Linux; less where the machine hasn't as much left
	Time       time.Duration // of a processor; ten times that may pass on a busy machine until it has had it
}

// ErrFailed means that the child ended without saying why: the file needs more memory or time than it may have, or the library can't read
// it.
var ErrFailed = errors.New("the file needs too much memory or time")

// Refusal is the reason that the child gave for not reading a file.
type Refusal string

// Error returns the refusal as it is.
func (r Refusal) Error() string { return string(r) }

// maxRefusal limits the length of a Refusal, in bytes.
const maxRefusal = 2000

// Run starts the child, which reads from in and writes to out. An error is ErrFailed, a Refusal, the context's, or says that no child could
// be started.
func (w Task) Run(ctx context.Context, in io.Reader, out io.Writer) error {
	limited, cancel := context.WithTimeout(ctx, 10*w.Time)
	defer cancel()
	var said head
	cmd := exec.CommandContext(limited, w.Program, w.Subcommand, fmt.Sprint(min(w.Memory, available())), w.Time.String())
	cmd.Env = []string{} // the node's may hold secrets
	cmd.Dir = "/"
	cmd.Stdin, cmd.Stdout, cmd.Stderr = in, out, &said
	cmd.WaitDelay = time.Second
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start a process that reads files: %w", err)
	}
	err := cmd.Wait()
	ended, exited := errors.AsType[*exec.ExitError](err)
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return ctx.Err()
	case exited && ended.ExitCode() == exitRefused && len(said) > 0:
		return Refusal(said)
	}
	return ErrFailed
}

// head keeps the first maxRefusal bytes of what is written to it.
type head []byte

func (h *head) Write(p []byte) (int, error) {
	*h = append(*h, p[:min(len(p), maxRefusal-len(*h))]...)
	return len(p), nil
}

// exitRefused is the exit code of a child that says why it failed. Go's own for a panic, or for too little memory, is 2.
const exitRefused = 1

// Serve is what the child process runs: it gives up for good what the work doesn't need, does the work, and returns the exit code. The
// arguments are the program's.
func Serve(args []string, work func(in io.Reader, out io.Writer) error) int {
	err := enter(args)
	if err == nil {
		err = work(os.Stdin, os.Stdout)
	}
	if err == nil {
		return 0
	}
	fmt.Fprint(os.Stderr, err)
	return exitRefused
}

// The limits if the arguments name none: after an upgrade, a program of the first releases has started this one.
const (
	defaultMemory = 768 << 20
	defaultTime   = 20 * time.Second
)

// maxProcessors limits the threads of the child. In a program that was built with cgo, each takes 8 MB of its memory.
const maxProcessors = 4

// enter applies the limits to this process.
func enter(args []string) (err error) {
	memory, most := uint64(defaultMemory), defaultTime
	if len(args) == 4 {
		memory, err = strconv.ParseUint(args[2], 10, 63)
		if err == nil {
			most, err = time.ParseDuration(args[3])
		}
	}
	if err == nil {
		err = limit(memory, most)
	}
	if err != nil {
		return fmt.Errorf("limit the process: %w", err)
	}
	debug.SetMemoryLimit(int64(memory / 4 * 3)) // collects garbage more often before the limit is reached
	runtime.GOMAXPROCS(min(maxProcessors, runtime.GOMAXPROCS(0)))
	return nil
}
