// SPDX-License-Identifier: Apache-2.0

// Package sandbox parses untrusted files in a resource-limited child process, because parsers can
// panic, loop or exhaust memory. The child runs the same binary and reads the file from stdin. It
// has limited memory and CPU time, an empty environment, and cannot open files.
package sandbox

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

// Task describes a child process. Program must call Serve when its first argument is Subcommand.
type Task struct {
	Program    string
	Subcommand string
	Memory     uint64        // limit in bytes (Linux only), capped by the available memory
	Time       time.Duration // CPU time limit; the wall-clock limit is ten times as long
}

// ErrFailed means that the child exceeded a limit or crashed.
var ErrFailed = errors.New("the file needs too much memory or time")

// Refusal is an error message from the child.
type Refusal string

// Error implements error.
func (r Refusal) Error() string { return string(r) }

// maxRefusal limits the length of a Refusal, in bytes.
const maxRefusal = 2000

// Run runs the child with the given stdin and stdout. It returns ErrFailed, a Refusal, ctx's error,
// or an error from starting the process.
func (t Task) Run(ctx context.Context, in io.Reader, out io.Writer) error {
	limited, cancel := context.WithTimeout(ctx, 10*t.Time)
	defer cancel()

	var stderr prefixBuffer
	cmd := exec.CommandContext(limited, t.Program, t.Subcommand, fmt.Sprint(min(t.Memory, available())), t.Time.String())
	cmd.Env = []string{} // the parent's environment may hold secrets
	cmd.Dir = "/"
	cmd.Stdin = in
	cmd.Stdout = out
	cmd.Stderr = &stderr
	cmd.WaitDelay = time.Second
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start file parser process: %w", err)
	}

	err := cmd.Wait()
	exitErr, exited := errors.AsType[*exec.ExitError](err)
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return ctx.Err()
	case exited && exitErr.ExitCode() == exitRefused && len(stderr) > 0:
		return Refusal(stderr)
	}

	return ErrFailed
}

// prefixBuffer keeps the first maxRefusal bytes of what is written to it.
type prefixBuffer []byte

func (h *prefixBuffer) Write(p []byte) (int, error) {
	*h = append(*h, p[:min(len(p), maxRefusal-len(*h))]...)
	return len(p), nil
}

// exitRefused is the exit code of a child that wrote an error to stderr. The Go runtime exits with
// 2 on a panic or when out of memory.
const exitRefused = 1

// Serve is the child's entry point. It irreversibly applies the limits in args (os.Args), calls
// work and returns the exit code.
func Serve(args []string, work func(in io.Reader, out io.Writer) error) int {
	err := applyLimits(args)
	if err == nil {
		err = work(os.Stdin, os.Stdout)
	}
	if err == nil {
		return 0
	}

	fmt.Fprint(os.Stderr, err)
	return exitRefused
}

// maxProcessors caps the child's GOMAXPROCS. In a cgo build, each thread's stack counts 8 MB
// against the memory limit.
const maxProcessors = 4

// applyLimits applies the limits to this process.
func applyLimits(args []string) error {
	if len(args) != 4 {
		return errors.New("expected a memory limit and a time limit as arguments")
	}

	memory, errMemory := strconv.ParseUint(args[2], 10, 63)
	cpuTime, errTime := time.ParseDuration(args[3])
	err := errors.Join(errMemory, errTime)
	if err == nil {
		err = limit(memory, cpuTime)
	}
	if err != nil {
		return fmt.Errorf("set process limits: %w", err)
	}

	debug.SetMemoryLimit(int64(memory / 4 * 3)) // collects garbage more often before the limit is reached
	runtime.GOMAXPROCS(min(maxProcessors, runtime.GOMAXPROCS(0)))
	return nil
}
