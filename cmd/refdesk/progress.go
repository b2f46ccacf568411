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
	what  string // on the line that is being written; "" = there is none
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

// quietFlag defines the flag that turns the display off.
func (in *invocation) quietFlag() {
	in.flags.BoolVar(&in.progress.quiet, "quiet", false, "don't show progress")
}

func (p *progress) tell(what string, done, total int64) {
	if p.quiet || what == p.what && time.Since(p.last) < 250*time.Millisecond {
		return
	}
	if what != p.what {
		p.end()
	}
	p.what, p.last = what, time.Now()
	if total > 0 {
		fmt.Fprintf(p.w, "\r%s: %d %%", what, 100*done/total)
	} else {
		fmt.Fprintf(p.w, "\r%s …", what)
	}
}

// end ends the line, so that something else can be printed.
func (p *progress) end() {
	if p.what != "" {
		fmt.Fprintln(p.w)
	}
	p.what = ""
}

// runJob has the node on this machine do a long task, and shows its progress.
func runJob[R any](ctx context.Context, in *invocation, cmd string, args any) (R, error) {
	defer in.progress.end()
	return jobs.Run[R](ctx, in.dir, cmd, args, in.progress.tell)
}
