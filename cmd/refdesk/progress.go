// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"refdesk/cmd/internal/node/jobs"
)

// progress shows the progress of a task on one line, at most four times a second.
type progress struct {
	w     io.Writer
	quiet bool
	last  time.Time
	step  string // step shown on the current line, if any
}

// newProgress creates a progress display. It shows nothing unless w is a terminal.
func newProgress(w io.Writer) progress {
	if f, ok := w.(*os.File); ok {
		if info, err := f.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
			return progress{w: w}
		}
	}
	return progress{w: io.Discard}
}

// quietFlag defines --quiet, which hides the progress display.
func (in *invocation) quietFlag() {
	in.flags.BoolVar(&in.progress.quiet, "quiet", false, "don't show progress")
}

func (p *progress) update(step string, done, total int64) {
	finished := total > 0 && done == total
	if p.quiet || (step == p.step && !finished && time.Since(p.last) < 250*time.Millisecond) {
		return
	}
	if step != p.step {
		p.end()
	}

	p.step, p.last = step, time.Now()
	if total > 0 {
		fmt.Fprintf(p.w, "\r%s: %d %%", step, 100*done/total)
	} else {
		fmt.Fprintf(p.w, "\r%s …", step)
	}
}

// end ends the line, so that something else can be printed.
func (p *progress) end() {
	if p.step != "" {
		fmt.Fprintln(p.w)
	}
	p.step = ""
}

// runJob runs a job on the local node and shows its progress.
func runJob[R any](ctx context.Context, in *invocation, cmd string, args any) (R, error) {
	defer in.progress.end()
	return jobs.Run[R](ctx, in.dir, cmd, args, in.progress.update)
}
