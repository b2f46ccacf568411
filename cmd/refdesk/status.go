// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/health"
	"refdesk/gateway/wording"
)

// statusReport is the output of "status --json".
type statusReport struct {
	health.Status
	Running bool `json:"running"` // the node responded
}

func runStatus(in *invocation) action {
	asJSON := in.flags.Bool("json", false, "print the result as JSON")
	readyOnly := in.flags.Bool("ready", false,
		"for health checks: succeed if the node is serving and has a quorum, even if it lists problems")

	return func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 20*time.Second) // longer than the node's own timeout
		defer cancel()

		var s health.Status
		err := in.call(ctx, "status", nil, &s)
		if errors.Is(err, ctl.ErrNotRunning) {
			err = explainNotRunning(in.dir, in.nodeConfigFile(), err)
		}

		if err != nil && *asJSON {
			s = health.Status{Problems: []string{err.Error()}, Nodes: []health.NodeStatus{}, Error: err.Error()}
			return errors.Join(in.printJSON(statusReport{Status: s}), err)
		}
		if err != nil {
			return err
		}

		verdict := problemsError(s)
		if *readyOnly {
			verdict = readinessError(s)
		}

		switch {
		case *asJSON:
			return errors.Join(in.printJSON(statusReport{Status: s, Running: true}), verdict)
		case *readyOnly:
			return verdict
		}
		return cmp.Or(printStatus(in, s), verdict)
	}
}

func readinessError(s health.Status) error {
	if s.Ready && s.Quorum {
		return nil
	}
	return errors.New("the node is not ready: " + s.Summary)
}

func printStatus(in *invocation, s health.Status) error {
	fmt.Fprintln(in.stdout, s.Summary)
	if s.Converting {
		return nil
	}

	for _, p := range s.Problems {
		if p != s.Summary {
			fmt.Fprintln(in.stdout, p)
		}
	}

	if len(s.Waiting) > 0 {
		fmt.Fprintln(in.stdout, adminapi.RestartNotice(s.Waiting))
	}
	if s.Address != nil && !slices.Contains(s.Problems, s.Address.Summary) {
		fmt.Fprintln(in.stdout, s.Address.Summary)
	}
	for _, x := range s.Unclosed {
		fmt.Fprintln(in.stdout, x.Summary)
	}
	for _, x := range s.UnlistedPush {
		fmt.Fprintln(in.stdout, x.Summary)
	}
	if len(s.Orphaned) > 0 {
		fmt.Fprintf(in.stdout, "These accounts are linked only to a directory or provider that was removed, so they stay enabled "+
			"when their owners leave: %s. Disable or unlink each one.\n", strings.Join(s.Orphaned, ", "))
	}
	for _, warning := range s.SharedMailboxes {
		fmt.Fprintln(in.stdout, warning)
	}
	if s.Mail != nil {
		fmt.Fprintln(in.stdout, s.Mail.Summary)
	}

	switch {
	case s.Backup != nil:
		fmt.Fprintln(in.stdout, s.Backup.Summary)
	case s.Error != "":
	case s.BackupConfigured:
		fmt.Fprintln(in.stdout, "Nightly backups are configured. The first has not started yet.")
	default:
		fmt.Fprintln(in.stdout, "This node knows of no nightly backup. Once backup.dir is set in refdesk.toml, run refdesk reload.")
	}

	if s.Indexing != "" {
		fmt.Fprintln(in.stdout, s.Indexing)
	}
	fmt.Fprintln(in.stdout, s.SearchModelSummary())

	fmt.Fprintf(in.stdout, "Reporting node: %s. Leader: %s. Term %d, feature level %d, event %d of epoch %d, refdesk %s.\n\n",
		s.ID, cmp.Or(s.Leader, "nobody"), s.Term, s.Level, s.Seq, s.Epoch, s.Version)
	w := in.table("NODE\tROLE\tSTATE\tBEHIND\tLEVEL\tDISK FREE\tADDRESS\tVERSION")
	for _, n := range s.Nodes {
		role := "catches up"
		state := "up"
		disk := "?"
		switch {
		case n.Leader:
			role = "leads"
		case n.Voter:
			role = "votes"
		}

		switch {
		case n.Up:
		case n.Silent < 0:
			state = "not heard yet"
		default:
			state = "silent " + (time.Duration(n.Silent) * time.Millisecond).Round(time.Second).String()
		}

		if n.DiskFree > 0 {
			disk = wording.DiskSpace(n.DiskFree)
		}

		version := cmp.Or(n.Version, "unknown")
		if n.Hold {
			version += " (on hold)"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%d\t%d\t%s\t%s\t%s\n",
			n.ID, role, state, n.Lag, n.Level, disk, cmp.Or(n.Address, "-"), version)
	}

	if err := w.Flush(); err != nil {
		return err
	}
	if s.Error != "" {
		return fmt.Errorf("the node could not report everything: %s", s.Error)
	}
	return nil
}

// problemsError returns an error if the status lists problems, so that the exit status is 1.
func problemsError(s health.Status) error {
	if len(s.Problems) == 0 {
		return nil
	}
	return fmt.Errorf("the desk needs attention; problems: %d", len(s.Problems))
}

// explainNotRunning diagnoses a stopped node from its files. It binds no port, because the service
// manager may be starting the node right now.
func explainNotRunning(dir, file string, notRunning error) error {
	var why []string
	if failure := datadir.LastFailure(dir); failure != "" {
		why = append(why, failure)
	}

	if _, err := os.Stat(file); err == nil {
		if _, err := checkFiles(file); err != nil && !strings.HasSuffix(strings.Join(why, ""), err.Error()) {
			why = append(why, "refdesk check reports: "+err.Error())
		}
	}

	if len(why) == 0 {
		return notRunning
	}
	return fmt.Errorf("%s: no desk is running there.\n%s\nFix the problem and restart the node; see docs/operations/troubleshooting.md",
		dir, strings.Join(why, "\n"))
}
