// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"refdesk/cmd/internal/config"
)

// stopTimeout limits how long a node may take to stop before it is killed.
const stopTimeout = 10 * time.Second

// spawn starts a child process for each node. The children exit when this process dies, even if it
// is killed: each watches a pipe whose only write end is held here. Nodes are not restarted, and
// the demo ends once all have exited.
func (p *plan) spawn(ctx context.Context, ended chan<- error) error {
	read, write, err := os.Pipe()
	if err != nil {
		return fmt.Errorf("create pipe: %w", err)
	}

	var all sync.WaitGroup
	running := &runningNodes{out: p.options.Log, nodes: slices.Clone(p.members)}
	exitErrs := make([]error, len(p.members))
	for i := range p.members {
		cmd, err := p.startNode(ctx, &p.members[i], read)
		if err != nil {
			write.Close()
			all.Wait()
			return err
		}
		all.Go(func() {
			exitErrs[i] = p.wait(ctx, cmd, p.members[i])
			if ctx.Err() == nil {
				running.reportExit(p.members[i].id, cmd.Args)
			}
		})
	}

	read.Close()
	go func() {
		all.Wait()
		write.Close()
		if ctx.Err() != nil {
			clear(exitErrs)
		}
		ended <- cmp.Or(exitErrs...)
	}()

	return nil
}

// startNode starts one node, which logs to node.log in its directory.
func (p *plan) startNode(ctx context.Context, m *member, pipe *os.File) (*exec.Cmd, error) {
	log, err := os.OpenFile(filepath.Join(m.dir, "node.log"), os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the log of %s: %w", m.id, err)
	}
	defer log.Close()

	argv := p.startCommand(*m)
	cmd := exec.CommandContext(ctx, argv[0], argv[1:]...)
	cmd.Stdout = log
	cmd.Stderr = log
	cmd.ExtraFiles = []*os.File{pipe}
	cmd.Env = append(config.WithoutEnv(os.Environ()), ParentEnv+"=3")
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = stopTimeout
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C must not reach the nodes directly
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", m.id, err)
	}

	m.pid = cmd.Process.Pid
	return cmd, nil
}

// wait waits for a node to exit. If it failed by itself, the error contains its last log line.
// The error is shown only once all nodes have exited.
func (p *plan) wait(ctx context.Context, cmd *exec.Cmd, m member) error {
	err := cmd.Wait()
	if err == nil || ctx.Err() != nil {
		return nil
	}

	if exit, ok := errors.AsType[*exec.ExitError](err); ok && !exit.Exited() {
		return fmt.Errorf("node %s was killed, and the others that the demo started have stopped too; "+
			"run the demo again to continue with the same data", m.id)
	}

	output, readErr := os.ReadFile(filepath.Join(m.dir, "node.log"))
	if readErr != nil || len(output) == 0 {
		return fmt.Errorf("node %s: %w", m.id, err)
	}

	lines := bytes.Split(bytes.TrimSpace(output), []byte("\n"))
	return fmt.Errorf("node %s: %s", m.id, strings.TrimPrefix(string(lines[len(lines)-1]), "refdesk serve: "))
}
