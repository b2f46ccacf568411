// SPDX-License-Identifier: Apache-2.0

// Command bench measures a refdesk of one node and one of three beside the last release and the XMPP servers that a library could run
// instead, on this machine, and prints one table and how refdesk stands to its goals. `make bench` installs those servers and runs it.
//
// Every server is measured in turn, several times, alone on the machine, from the same data each time; the table has the
// median of the rounds. The clients run in this process, whose processor time is not counted.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"refdesk/cmd/internal/compat"
	"refdesk/cmd/internal/node"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func run() (err error) {
	short := flag.Bool("quick", false, "one short round, to see that it works")
	only := flag.String("only", "", "servers to measure, as `NAMES` with commas; all by default")
	parts := flag.String("parts", "shift,messages,logins,kill,crowd", "what to measure")
	bin := flag.String("refdesk", "", "the `PROGRAM` to measure; built by default")
	sync := flag.Bool("syncs", false, "only count with strace what three nodes sync to disk")
	write := flag.String("write", "", "also put the tables into a `FILE`, between its marks")
	flag.Parse()
	sc := full()
	if *short {
		sc = quick()
	}
	if *write != "" {
		if _, _, err := place(*write); err != nil {
			return err
		}
	}
	dir, err := os.MkdirTemp("", "refdesk-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if *bin == "" {
		*bin = filepath.Join(dir, "refdesk")
		build := exec.Command("go", "build", "-trimpath", "-o", *bin, "refdesk/cmd/refdesk")
		build.Env = append(os.Environ(), "CGO_ENABLED=0")
		if out, err := build.CombinedOutput(); err != nil {
			return fmt.Errorf("build refdesk: %w\n%s", err, out)
		}
	}
	chosen, err := servers(dir, *bin, *only)
	if err != nil {
		return err
	}
	if *sync {
		d := (&desk{title: threeNodes, nodes: 3}).in(dir, *bin)
		if err := d.prepare(); err != nil {
			return err
		}
		return syncs(d, sc, os.Stdout)
	}
	t := newTable(sc)
	for _, s := range chosen {
		if err := s.prepare(); err != nil {
			return fmt.Errorf("prepare %s: %w", s.name(), err)
		}
	}
	for round := range sc.rounds {
		for _, s := range chosen {
			if time.Since(t.began) > sc.budget {
				break // the rounds before have the servers all alike
			}
			part := func(name string) bool { return strings.Contains(*parts, name) && s.takes(name, round) }
			if part("messages") || part("logins") || part("kill") {
				t.record(s, "speed", func() (figures, error) { return speed(s, sc, part) })
			}
			if round == 0 && part("crowd") {
				t.record(s, "crowd", func() (figures, error) { return idle(s, sc) })
			}
		}
		for _, s := range chosen {
			if d, ok := s.(*desk); ok && strings.Contains(*parts, "shift") && s.takes("shift", round) {
				t.record(s, "shift", func() (figures, error) { return d.shift(sc) })
			}
		}
		slices.Reverse(chosen) // so that no server always follows the same one
	}
	t.print(os.Stdout)
	if *write != "" {
		return t.write(*write)
	}
	return nil
}

// The desks of this program.
const (
	oneNode    = "one node"
	threeNodes = "three nodes"
)

// Desks with an earlier release are named after its commit, and have one node unless they say otherwise.
var (
	lastRelease = compat.LastRelease[:7]    // nothing is to become worse than it
	lastOnThree = lastRelease + " on three" // nor is a desk of three nodes
	baseline    = compat.SecondRelease[:7]  // two goals ask for a gain on it
)

// servers returns what is to be measured: refdesk first.
func servers(dir, bin, only string) ([]server, error) {
	cert, key, both, err := certificate(dir)
	if err != nil {
		return nil, err
	}
	list, missing := peers(dir, cert, key, both)
	var desks []server
	for _, d := range []*desk{
		{title: oneNode, nodes: 1},
		{title: lastRelease, nodes: 1, commit: compat.LastRelease},
		{title: baseline, nodes: 1, commit: compat.SecondRelease},
		{title: threeNodes, nodes: 3},
		{title: lastOnThree, nodes: 3, commit: compat.LastRelease},
	} {
		if d.commit != "" && !compat.HasCommit(".", d.commit) {
			missing = append(missing, d.title+" (the repository's history doesn't reach back to it)")
			continue
		}
		desks = append(desks, d.in(dir, bin))
	}
	for _, m := range missing {
		fmt.Fprintln(os.Stderr, "left out:", m)
	}
	list = slices.DeleteFunc(append(desks, list...), func(s server) bool {
		named := func(name string) bool { return strings.EqualFold(s.name(), strings.TrimSpace(name)) }
		return only != "" && !slices.ContainsFunc(strings.Split(only, ","), named)
	})
	if len(list) == 0 {
		return nil, fmt.Errorf("nothing is called %q here", only)
	}
	return list, nil
}

// certificate creates a certificate for the peers, of the same kind as the demo's for refdesk.
func certificate(dir string) (cert, key, both string, err error) {
	authority, err := node.NewAuthority("bench", time.Now())
	if err != nil {
		return "", "", "", err
	}
	p, err := authority.Server([]string{peerDomain}, time.Now())
	cert, key, both = filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem"), filepath.Join(dir, "both.pem")
	return cert, key, both, errors.Join(err, os.WriteFile(cert, p.Cert, 0o600), os.WriteFile(key, p.Key, 0o600), os.WriteFile(both, append(p.Cert, p.Key...), 0o600))
}
